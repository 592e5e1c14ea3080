import {Pencil, Plus} from 'lucide';
import type {VNode} from 'preact';

import {Dialog} from '../parts/dialog';
import {Loaded} from '../parts/loaded';
import {Opener} from '../parts/opener';
import {w} from '../words/current';
import {isolated} from '../words/format';
import {Conflict} from './conflict';
import {type Editing, useEditor} from './editor';
import {Fields} from './field';
import {Form, Submit} from './form';

interface FormProps<T> extends Editing<T> {
  /** The fields in sight; the others are folded. Without it all are in sight. */
  first?: readonly string[];
  but?: readonly string[];
  verb?: string;
}

/** The whole form of a route. */
export function RouteForm<T>({first, but = [], verb = w.save, ...editing}: FormProps<T>): VNode {
  const editor = useEditor(editing);
  const others = [...but, ...(first ?? [])];
  // The form that holds `allow_targets` gets the address itself: a change behind its back would be a conflict.
  const allowed = editor.values.allow_targets as string[] | undefined;
  const allow =
    allowed && ((address: string): void => editor.set({allow_targets: [...new Set([...allowed, address])]}));
  return (
    <Loaded from={editor.loaded}>
      {() => (
        <Form of={editor}>
          <Fields of={editor} only={first} but={but} />
          {first && editor.fields.some(({name}) => !others.includes(name)) && (
            <details>
              <summary>{w.moreSettings}</summary>
              <div class="stack">
                <Fields of={editor} but={others} />
              </div>
            </details>
          )}
          <Submit of={editor} allow={allow}>
            {verb}
          </Submit>
          <Conflict of={editor} />
        </Form>
      )}
    </Loaded>
  );
}

function dialogFor<T>(title: string, form: FormProps<T>): (close: () => void) => VNode {
  return (close) => (
    <Dialog title={title} close={close}>
      <RouteForm<T>
        {...form}
        done={(saved) => {
          close();
          form.done(saved);
        }}
      />
    </Dialog>
  );
}

export function Create<T>({title, isMain, ...form}: FormProps<T> & {title: string; isMain?: boolean}): VNode {
  return (
    <Opener icon={Plus} look={isMain ? 'main' : undefined} opens={dialogFor(title, {verb: w.create, ...form})}>
      {title}
    </Opener>
  );
}

export function Edit<T>({name, shortcut, ...form}: FormProps<T> & {name: string; shortcut?: string}): VNode {
  const title = w.labelled(w.edit, isolated(name));
  return <Opener icon={Pencil} look="bare" label={title} shortcut={shortcut} opens={dialogFor(title, form)} />;
}
