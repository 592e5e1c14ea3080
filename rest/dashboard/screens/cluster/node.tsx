import type {VNode} from 'preact';

import {send} from '../../api/client';
import type {Schemas} from '../../api/types';
import {Button} from '../../parts/controls';
import {Grave} from '../../parts/grave';
import {Facts, Meter} from '../../parts/layout';
import {Mark} from '../../parts/marks';
import {Text} from '../../parts/text';
import {w} from '../../words/current';
import {bytes, count, lasting, took} from '../../words/format';

export type Member = Schemas['Member'];

export const isFilling = (load: Schemas['Load']): boolean => load.disk_free_bytes < load.disk_total_bytes / 5;

function Disk({load}: {load: Schemas['Load']}): VNode {
  const {disk_free_bytes: free, disk_total_bytes: total} = load;
  return (
    <p class="hint disk">
      {w.diskFree(bytes(free), bytes(total))}
      <Meter share={1 - free / total} isHigh={isFilling(load)} />
    </p>
  );
}

export function NodeCard({
  node,
  load,
  reasons,
  isAlone,
  again,
}: {
  node: Member;
  load?: Schemas['Load'];
  /** Why the cluster is unhealthy. The card shows those that are about its node. */
  reasons: readonly string[];
  isAlone: boolean;
  again: () => void;
}): VNode {
  const act = (verb: 'drain' | 'resume' | 'remove') => (): Promise<void> =>
    send('post', `/api/cluster/members/{member}/${verb}`, {member: node.id}).then(again);
  const role = node.is_leaving ? 'leaving' : node.is_draining ? 'draining' : node.role;
  // A node that is stalled or runs twice still answers, so its state is `up`.
  const own = reasons.filter((one) => one.startsWith(`${node.name} `));
  return (
    <li class="card">
      <div class="card-head">
        <Mark state={node.state === 'up' && own.length > 0 ? 'degraded' : node.state} />
        <h2 class="grows">
          <Text of={node.name} />{' '}
          <small>
            <Text of={node.zone} />
          </small>
        </h2>
        <span class={`badge ${role}`}>{w.roles[role]}</span>
      </div>
      {own.map((reason) => (
        <p class="reason toned degraded" lang="en">
          <Text of={reason} />
        </p>
      ))}
      <Facts
        of={[
          [w.checksAMinute, load ? count(load.checks_per_minute) : '–'],
          [w.startWithin, took(load?.checks_per_minute ? load.schedule_lag_ms_p99 : null)],
          [w.shards, count(node.shards)],
          [w.history, load ? bytes(load.heartbeat_files_bytes) : '–'],
          [
            w.heardFrom,
            node.last_seen_ms === null ? '–' : node.last_seen_ms < 2000 ? w.justNow : w.ago(lasting(node.last_seen_ms)),
          ],
          [w.version, node.version],
        ]}
      />
      {load && <Disk load={load} />}
      {!isAlone && (
        <div class="actions">
          {node.is_draining ? (
            <Button act={act('resume')}>{w.resume}</Button>
          ) : (
            <Grave verb={w.drain} name={node.name} loss={w.lossOfDrain} act={act('drain')} />
          )}
          <Grave
            verb={w.remove}
            looks={{look: 'subtle', children: w.remove}}
            name={node.name}
            loss={w.lossOfNode}
            act={act('remove')}
          />
        </div>
      )}
    </li>
  );
}
