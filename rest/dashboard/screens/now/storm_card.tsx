import {Merge} from 'lucide';
import type {VNode} from 'preact';

import {send} from '../../api/client';
import {mayWrite} from '../../api/session';
import {rowsWith} from '../../live/fleet';
import {severityOf, type Storm} from '../../live/storms';
import {Acknowledgement} from '../../parts/acknowledgement';
import {Button, Link} from '../../parts/controls';
import {Severity} from '../../parts/marks';
import {say} from '../../parts/notices';
import {Lasting, Text} from '../../parts/text';
import {Troubles} from '../../parts/troubles';
import {w} from '../../words/current';
import {isolated} from '../../words/format';
import {titleOf} from '../incidents/title';

/** An open incident, or several that look like one. */
export function StormCard({storm}: {storm: Storm}): VNode {
  const {incidents, shared} = storm;
  const [first, ...others] = incidents;
  const affected = rowsWith([...new Set(incidents.flatMap((one) => one.affected_monitor_ids))]);
  const isTaken = incidents.every((one) => one.acknowledged_at);
  const merge = async (): Promise<void> => {
    await send(
      'post',
      '/api/incidents/{id}/merge',
      {id: first.id},
      {incident_ids: others.slice(0, 999).map((one) => one.id)},
    );
    say(w.merged);
  };
  return (
    <section class="card storm">
      <div class="card-head">
        <div class="grows">
          <h2>
            {others.length > 0 ? (
              <Link to="/incidents?status=open" class="plain">
                {w.storm(affected.length, isolated(shared[0] ?? ''))}
              </Link>
            ) : (
              <Link to={`/incidents/${first.id}`} class="plain">
                <Text of={titleOf(first)} />
              </Link>
            )}
          </h2>
          <p class="line quiet small">
            <Severity of={severityOf(storm)} />
            <Lasting from={first.started_at} within={isTaken ? w.openFor : w.untakenFor} />
          </p>
        </div>
        <div class="actions">
          {mayWrite.value && others.length === 0 && (
            <Link to={`/incidents/${first.id}`} class="button">
              {w.writeUpdate}
            </Link>
          )}
          <Acknowledgement of={incidents} />
        </div>
      </div>
      <Troubles rows={affected} most={4} />
      {others.length > 0 && (
        <p class="hint">
          <span class="grows">{w.stormHint(incidents.length)}</span>
          {mayWrite.value && (
            <Button look="subtle" icon={Merge} act={merge}>
              {w.merge}
            </Button>
          )}
        </p>
      )}
    </section>
  );
}
