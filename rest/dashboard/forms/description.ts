import {exchange} from '../api/http';
import {language} from '../frame/preferences';
import type {Sentences} from '../words/sentences';

/** A field of a body, as rest/documents/forms.cpp writes it. */
export interface Described {
  name: string;
  /** Of a list: that of its elements. */
  type: 'text' | 'integer' | 'boolean' | 'choice' | 'id' | 'time' | 'object';
  help: string;
  list?: boolean;
  required?: boolean;
  nullable?: boolean;
  secret?: boolean;
  rare?: boolean;
  lines?: boolean;
  /** Each character counts, line breaks too. */
  exact?: boolean;
  low?: number;
  high?: number;
  default?: unknown;
  choices?: readonly string[];
  members?: Described[];
  /** Where only some types of monitors have it. */
  check_types?: string[];
}

export type Values = Record<string, unknown>;

type Descriptions = Record<string, Described[]> & {sentences: Sentences};

let asked: Promise<Descriptions> | undefined;

export async function descriptions(): Promise<Descriptions> {
  asked ??= exchange('get', `/app/forms/${language.value}`).then((answer) => answer.json() as Promise<Descriptions>);
  try {
    return await asked;
  } catch (thrown) {
    asked = undefined;
    throw thrown;
  }
}

/** `route` is such as `PUT /api/monitors/:id`. */
export const fieldsOf = async (route: string): Promise<Described[]> => (await descriptions())[route] ?? [];
