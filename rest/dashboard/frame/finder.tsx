import {Keyboard, LayoutGrid, LogOut, Pause, Plus, SunMoon} from 'lucide';
import type {VNode} from 'preact';
import {useState} from 'preact/hooks';

import {mayWrite, signOut} from '../api/session';
import {isHeld} from '../live/connection';
import {rows} from '../live/fleet';
import {shortTarget} from '../live/rows';
import {search} from '../live/search';
import {Dialog} from '../parts/dialog';
import {Icon, Mark} from '../parts/marks';
import {complain} from '../parts/notices';
import {Text} from '../parts/text';
import {w} from '../words/current';
import {overlay} from './keys';
import {go} from './navigation';
import {destinations} from './places';
import {switchTheme} from './preferences';

interface Finding {
  picture: VNode;
  word: string;
  more?: string;
  act: () => unknown;
}

function findings(q: string): Finding[] {
  const places = [
    ...(mayWrite.value ? [{to: '/monitors/new', icon: Plus, word: w.newMonitor}] : []),
    ...destinations(),
    {to: '/wall', icon: LayoutGrid, word: w.wall},
  ];
  const commands: Finding[] = [
    ...places.map(({to, icon, word}): Finding => ({picture: <Icon of={icon} />, word, act: () => go(to)})),
    {
      picture: <Icon of={Pause} />,
      word: w.hold,
      act: () => {
        isHeld.value = true;
      },
    },
    {picture: <Icon of={SunMoon} />, word: w.switchTheme, act: switchTheme},
    {
      picture: <Icon of={Keyboard} />,
      word: w.keyboard,
      act: () => {
        overlay.value = 'keys';
      },
    },
    {picture: <Icon of={LogOut} />, word: w.signOut, act: () => signOut().catch(complain)},
  ];
  const monitors = search(rows.value, q ? {q} : {state: 'down'})
    .slice(0, q ? 7 : 2)
    .map((row): Finding => ({
      picture: <Mark state={row.state} />,
      word: row.name,
      more: shortTarget(row.target),
      act: () => go(`/monitors/${row.id}`),
    }));
  return [...monitors, ...commands.filter(({word}) => word.toLowerCase().includes(q.toLowerCase()))];
}

/** Monitors and commands in one place. */
export function Finder(): VNode {
  const [q, setQ] = useState('');
  const [at, setAt] = useState(0);
  const found = findings(q.trim());
  const choose = (one?: Finding): void => {
    overlay.value = null;
    one?.act();
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const by = {ArrowDown: 1, ArrowUp: found.length - 1}[event.key];
    if (by !== undefined) setAt((at + by) % found.length);
    else if (event.key === 'Enter') choose(found[at]);
    else return;
    event.preventDefault();
  };
  return (
    <Dialog title={w.findOrDo} close={() => choose()}>
      <input
        type="text"
        role="combobox"
        aria-expanded="true"
        aria-controls="found"
        aria-label={w.findOrDo}
        autofocus={!matchMedia('(pointer: coarse)').matches}
        aria-activedescendant={found[at] && `found-${at}`}
        placeholder={w.findHint}
        autocomplete="off"
        onKeyDown={onKeyDown}
        onInput={(event) => {
          setQ(event.currentTarget.value);
          setAt(0);
        }}
      />
      <ul id="found" class="found" role="listbox" aria-label={w.findOrDo}>
        {found.map((one, place) => (
          <li id={`found-${place}`} role="option" aria-selected={place === at} onClick={() => choose(one)}>
            {one.picture}
            <span class="cut">
              <Text of={one.word} />
            </span>
            <span class="grows cut quiet small">{one.more}</span>
          </li>
        ))}
      </ul>
    </Dialog>
  );
}
