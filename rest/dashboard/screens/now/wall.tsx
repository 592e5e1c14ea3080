import type {VNode} from 'preact';

import {Comb} from '../../charts/comb';
import {now} from '../../live/connection';
import {inState, isLoaded, rows} from '../../live/fleet';
import {usePulses} from '../../live/pulses';
import {Link} from '../../parts/controls';
import {problemsIn, useCoverage} from '../../parts/coverage';
import {Head} from '../../parts/layout';
import {Loading} from '../../parts/loaded';
import {Lasting, Text} from '../../parts/text';
import {whyOf} from '../../parts/troubles';
import {clock} from '../../words/format';
import {cellsMax, groupsOf, worstOf} from './hive';
import {verdict} from './verdict';

const Clock = (): VNode => (
  <Link to="/" class="plain">
    {clock(now.value)}
  </Link>
);

function FirstDown(): VNode {
  const shown = inState('down').slice(0, 6);
  const pulses = usePulses(shown);
  return (
    <ul>
      {shown.map((row) => (
        <li key={row.id}>
          <b class="cut">
            <Text of={row.name} />
          </b>
          <span>
            {whyOf(row, pulses.get(row.id))} · <Lasting from={row.since} />
          </span>
        </li>
      ))}
    </ul>
  );
}

/** For a screen across the room: nothing but state, as large as it goes. */
export function Wall(): VNode {
  const report = useCoverage().data;
  if (!isLoaded.value) return <Loading />;
  const problems = report && problemsIn(report).slice(0, 3);
  const all = groupsOf(rows.value).flatMap(([, group]) => group);
  const perCell = Math.max(1, Math.ceil(all.length / cellsMax));
  const states = Array.from({length: Math.ceil(all.length / perCell)}, (_, at) =>
    worstOf(all.slice(at * perCell, (at + 1) * perCell)),
  );
  return (
    <div class="wall">
      <Head
        {...verdict()}
        below={problems?.length ? problems.map(({title}) => <span class="toned degraded">{title}</span>) : undefined}>
        <Clock />
      </Head>
      <FirstDown />
      <Comb
        states={states}
        columns={Math.max(1, Math.round(Math.sqrt((1.25 * states.length * innerWidth) / innerHeight)))}
      />
    </div>
  );
}
