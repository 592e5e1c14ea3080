import {useState} from 'preact/hooks';

import {request, write} from '../api/client';
import {asFailure} from '../api/http';
import {type Asked, useAsked} from '../api/use_api';
import {type Described, fieldsOf, type Values} from './description';
import {useDraft} from './drafts';
import {type Submission, useSubmission} from './form';

export interface Editing<T> {
  /** `POST /api/monitors`; with `PUT`, what is there is read first. */
  route: string;
  id?: string;
  /** What a creation has before anything is typed. */
  start?: Values;
  /** Makes the body of what was changed. */
  finish?: (changes: Values) => Values;
  /** Runs before each attempt to save. If it fails, nothing is saved. */
  prepare?: () => Promise<unknown>;
  /** What was typed outlasts a look at another screen. */
  isKept?: boolean;
  done: (saved: T) => unknown;
}

interface Version {
  values: Values;
  revision?: string;
}

export interface Editor extends Submission {
  loaded: Asked<unknown>;
  fields: Described[];
  /** As stored, with the changes. */
  values: Values;
  changes: Values;
  set: (changes: Values) => void;
  discard: () => void;
  /** What somebody else saved first. */
  theirs?: Values;
  closeConflict: () => void;
}

/** The resource is the first member of its answers. */
async function versionIn(response: Response): Promise<Version> {
  return {
    values: Object.values((await response.json()) as object)[0] as Values,
    revision: response.headers.get('ETag') ?? undefined,
  };
}

/** Sends only what was changed, and only if nobody changed the resource since the first key was typed. */
export function useEditor<T = Values>({route, id = '', start, finish, prepare, isKept, done}: Editing<T>): Editor {
  const [method = '', path = ''] = route.replace(':id', id).split(' ');
  const read = async (): Promise<Version> => (method === 'PUT' ? versionIn(await request('get', path)) : {values: {}});
  const loaded = useAsked(path, () => Promise.all([fieldsOf(route), read()]), {every: 0});
  const [fields = [], first = {values: {}}] = loaded.data ?? [];
  const [newer, setNewer] = useState<Version>();
  const [isConflict, setConflict] = useState(false);
  const [draft, setDraft] = useDraft<{base: Version; changes: Values}>(isKept ? path : undefined);
  const base = draft?.base ?? newer ?? first;
  const changes = {...start, ...draft?.changes};
  const defaults = Object.fromEntries(fields.map((one) => [one.name, one.default]));
  const discard = (): void => {
    setConflict(false);
    setDraft(() => undefined);
  };
  const submission = useSubmission(async () => {
    setConflict(false);
    await prepare?.();
    try {
      const saved = await versionIn(
        await write(method, path, finish?.(changes) ?? changes, (isConflict ? newer : base)?.revision),
      );
      if (method === 'PUT') setNewer(saved);
      await done(saved.values as T);
      // What was typed while it was under way stays.
      setDraft((now) => (now === draft || !now || method !== 'PUT' ? undefined : {...now, base: saved}));
    } catch (thrown) {
      if (asFailure(thrown).code !== 'if_match_failed') throw thrown;
      setNewer(await read());
      setConflict(true);
    }
  });
  return {
    ...submission,
    loaded,
    fields,
    changes,
    discard,
    values: {...defaults, ...base.values, ...changes},
    set: (more) => setDraft((before) => ({base, changes: {...before?.changes, ...more}})),
    theirs: isConflict ? {...defaults, ...newer?.values} : undefined,
    closeConflict: () => setConflict(false),
  };
}
