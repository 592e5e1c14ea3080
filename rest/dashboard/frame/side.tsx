import {Ellipsis, Search, SunMoon} from 'lucide';
import type {VNode} from 'preact';

import {mayWrite, user} from '../api/session';
import {connection, isHeld, isOld} from '../live/connection';
import {nodeName} from '../live/fleet';
import {IconButton, Link} from '../parts/controls';
import {Avatar, Brand, Icon} from '../parts/marks';
import {Text} from '../parts/text';
import {w} from '../words/current';
import {count} from '../words/format';
import {overlay} from './keys';
import {place} from './navigation';
import {destinations} from './places';
import {switchTheme} from './preferences';

/** On a phone the first four places stay, as tabs; the others are found behind the fifth. */
export function Side(): VNode {
  const section = `/${place.value.path.split('/')[1]}`;
  const email = user.value?.email ?? '';
  const find = (): void => {
    overlay.value = 'finder';
  };
  return (
    <aside class="side">
      <Link to="/" class="plain">
        <Brand />
      </Link>
      <button type="button" class="find" onClick={find}>
        <Icon of={Search} />
        <span class="grows">{w.findOrDo}</span>
        <kbd aria-hidden="true">Ctrl K</kbd>
      </button>
      <nav>
        {destinations().map(({to, icon, word, wrong = 0}) => (
          <Link key={to} to={to} isCurrent={to === section}>
            <Icon of={icon} />
            <span>{word}</span>
            {wrong > 0 && <b class="wrong">{count(wrong)}</b>}
          </Link>
        ))}
        <button type="button" onClick={find}>
          <Icon of={Ellipsis} />
          <span>{w.more}</span>
        </button>
      </nav>
      <button
        type="button"
        class="live"
        data-old={isOld.value}
        data-key="h"
        title={w.hold}
        aria-pressed={isHeld.value}
        onClick={() => {
          isHeld.value = !isHeld.value;
        }}>
        <b>{isHeld.value ? w.held : w.connection[connection.value]}</b>
        {!isOld.value && <Text of={nodeName.value} />}
      </button>
      <p class="line small quiet">
        <Avatar of={email} />
        <span class="grows cut">
          <Text of={email} />
        </span>
        {!mayWrite.value && <span class="badge">{w.readOnly}</span>}
        <IconButton icon={SunMoon} label={w.switchTheme} act={switchTheme} />
      </p>
    </aside>
  );
}
