import type {VNode} from 'preact';

import type {Monitor} from '../../api/types';
import {useApi} from '../../api/use_api';
import {Link} from '../../parts/controls';
import {Card} from '../../parts/layout';
import {Loaded} from '../../parts/loaded';
import {Mark} from '../../parts/marks';
import {Text} from '../../parts/text';
import {w} from '../../words/current';
import {exactly} from '../../words/format';

/** The channels that an outage of the monitor reaches, and when. */
export function Recipients({monitor}: {monitor: Monitor}): VNode {
  const after = JSON.stringify([monitor.tags, monitor.incident_severity]);
  const asked = useApi('/api/alert-coverage', {monitor_id: monitor.id}, {after});
  const link = (
    <Link to="/alerts" class="further">
      {w.rules}
    </Link>
  );
  return (
    <Card title={w.whoIsAlerted} beside={link}>
      <Loaded from={asked}>
        {({coverage: {recipients, failing_channels: failing}}) =>
          recipients.length === 0 ? (
            <p class="line">
              <Mark state="degraded" isSaid />
              <b>{w.nobodyIsAlerted}</b>
            </p>
          ) : (
            <ul class="stack close recipients">
              {recipients.map(({id, name, after_seconds: wait}) => (
                <li class="line">
                  <span class="grows">
                    <Text of={name} />
                  </span>
                  {failing.some((one) => one.id === id) && <span class="badge down">{w.failing}</span>}
                  <span class="quiet">{wait > 0 ? w.afterWait(exactly(wait)) : w.atOnce}</span>
                </li>
              ))}
            </ul>
          )
        }
      </Loaded>
    </Card>
  );
}
