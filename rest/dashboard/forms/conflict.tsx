import type {VNode} from 'preact';

import {rowsById} from '../live/fleet';
import {Button} from '../parts/controls';
import {Dialog} from '../parts/dialog';
import {Text} from '../parts/text';
import {w, wordFor} from '../words/current';
import type {Values} from './description';
import type {Editor} from './editor';
import {isSame} from './typing';

function shown(value: unknown): string {
  if (value === null || value === undefined) return '';
  if (typeof value === 'boolean') return value ? w.yes : w.no;
  if (typeof value === 'object') return Object.values(value).map(shown).filter(Boolean).join(', ');
  return rowsById.peek().get(String(value))?.name ?? String(value).replace(/^(.{300}).+/su, '$1…');
}

/** Two versions side by side: the fields in which they differ. */
export function Differences({
  names,
  heads,
  one,
  other,
}: {
  names: string[];
  heads: [string, string];
  one: Values;
  other: Values;
}): VNode {
  return (
    <table class="differences">
      <thead>
        <tr>
          <td />
          {heads.map((head) => (
            <th scope="col">{head}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {names
          .filter((name) => !isSame(one[name], other[name]))
          .map((name) => (
            <tr>
              <th scope="row">{wordFor(w.fields, name)}</th>
              {[one, other].map((of) => (
                <td>
                  <Text of={shown(of[name]) || '–'} />
                </td>
              ))}
            </tr>
          ))}
      </tbody>
    </table>
  );
}

export function Conflict({of}: {of: Editor}): VNode | null {
  if (!of.theirs) return null;
  const names = of.fields.filter((one) => !one.secret).map((one) => one.name);
  return (
    <Dialog title={w.errors.if_match_failed} close={of.closeConflict}>
      <div class="stack">
        <Differences names={names} heads={[w.theirs, w.yours]} one={of.theirs} other={of.values} />
        <p class="quiet">{w.conflictHelp}</p>
        <div class="actions">
          <Button look="main" act={of.submit}>
            {w.saveMine}
          </Button>
          <Button act={of.discard}>{w.keepTheirs}</Button>
        </div>
      </div>
    </Dialog>
  );
}
