import {Plus} from 'lucide';
import type {VNode} from 'preact';
import {useState} from 'preact/hooks';

import {get, send} from '../../api/client';
import {isAdmin} from '../../api/session';
import type {Schemas, State} from '../../api/types';
import {useApi, useAsked} from '../../api/use_api';
import {language} from '../../frame/preferences';
import {Button, Link} from '../../parts/controls';
import {Card, Facts, Head} from '../../parts/layout';
import {Loaded} from '../../parts/loaded';
import {Secret} from '../../parts/secret';
import {Prose, Text, When} from '../../parts/text';
import {w} from '../../words/current';
import {bytes, count} from '../../words/format';
import {withoutCommands} from '../../words/hints';
import {Audit} from '../settings/audit';
import {isFilling, type Member, NodeCard} from './node';

const often = {every: 3};

function verdict({tolerated_failures: spare, voters, voters_up: up, is_healthy: isHealthy}: Schemas['Health']): {
  title: string;
  state: State;
} {
  if (2 * up <= voters) return {title: w.noMajority, state: 'down'};
  if (spare > 0) return {title: w.survives(spare), state: isHealthy ? 'up' : 'degraded'};
  return {title: w.survivesNothing, state: 'degraded'};
}

function AddNode({members}: {members: readonly Member[]}): VNode {
  const [command, setCommand] = useState('');
  const make = async (): Promise<void> => {
    const {
      join_token: {token},
    } = await send('post', '/api/cluster/join-tokens', {}, {});
    const address = members.find((one) => one.state === 'up' && one.address)?.address;
    setCommand(`statushived --data-dir data --cluster HOST:7400 --join ${address} --join-token ${token}`);
  };
  return (
    <>
      <Button icon={Plus} act={make}>
        {w.addNode}
      </Button>
      {command && <Secret title={w.addNode} says={w.joinHelp} text={command} close={() => setCommand('')} />}
    </>
  );
}

function Shards({members}: {members: readonly Member[]}): VNode {
  const asked = useApi('/api/cluster/shards', {}, often);
  const sign = (id: string, title?: string): VNode => {
    const at = members.findIndex((one) => one.id === id);
    return (
      <i class={`owner-${at % 5}`} title={title}>
        {at < 0 ? '?' : (at + 10).toString(36)}
      </i>
    );
  };
  return (
    <Card
      title={w.whoChecksWhat}
      beside={
        asked.data && (
          <p class="quiet small">
            {w.shardsKept(asked.data.total, Math.min(...asked.data.shards.map((one) => one.in_sync.length)))}
          </p>
        )
      }>
      <Loaded from={asked}>
        {({shards}) => (
          <p class="shards" aria-hidden="true">
            {shards.map((one) => sign(one.owner, `${one.number}: ${one.owner_name}`))}
          </p>
        )}
      </Loaded>
      <p class="owners">
        {members.map((one) => (
          <span class="line">
            {sign(one.id)}
            <Text of={one.name} />
          </span>
        ))}
      </p>
    </Card>
  );
}

function Storage(): VNode {
  return (
    <Card title={w.storageHere}>
      <Loaded from={useApi('/api/cluster/storage', {})}>
        {({storage}) => (
          <Facts
            of={[
              [w.history, bytes(storage.heartbeat_files_bytes)],
              [w.stateAndLog, bytes(storage.control_files_bytes)],
              [w.allFilesRead, storage.verified_at ? <When at={storage.verified_at} /> : w.notSinceStart],
              [w.damagedParts, count(storage.damaged)],
            ]}
          />
        )}
      </Loaded>
      <p class="hint">
        <span>
          <Prose of={w.backupHint} />
        </span>
      </p>
    </Card>
  );
}

function Nodes(): VNode {
  const asked = useAsked(
    '',
    () => Promise.all([get('/api/cluster/health', {}), get('/api/cluster/members', {})]),
    often,
  );
  const {data, failure} = useApi('/api/cluster/loads', {}, often);
  const loads = failure ? [] : data?.loads;
  return (
    <Loaded from={asked}>
      {([{health}, {members}]) => (
        <>
          <Head
            {...verdict(health)}
            below={w.nodesUp(members.filter((one) => one.state === 'up').length, members.length)}>
            <AddNode members={members} />
          </Head>
          {health.reasons.length > 0 && (
            <section class="verdict degraded" lang="en">
              <div class="grows">
                {health.reasons.map((reason) => (
                  <h2>
                    <Text of={reason} />
                  </h2>
                ))}
                <p>
                  <Prose of={withoutCommands(health.next_step ?? '')} />
                </p>
              </div>
              {health.next_step?.includes('allow_targets') && (
                <Link to="/settings/cluster" class="button">
                  <span lang={language.value}>{w.fields.allow_targets}</span>
                </Link>
              )}
            </section>
          )}
          {members.length < 3 && <p class="verdict unknown">{w.needsThree}</p>}
          {new Set(members.flatMap((one) => one.version || [])).size > 1 && (
            <p class="verdict unknown">{w.versionsDiffer}</p>
          )}
          {members
            .filter(({id}) => loads?.some((one) => one.member_id === id && isFilling(one)))
            .map((one) => (
              <p class="verdict degraded">{w.diskFills(one.name)}</p>
            ))}
          <ul class="nodes">
            {members.map((node) => (
              <NodeCard
                key={node.id}
                node={node}
                load={loads?.find((one) => one.member_id === node.id)}
                reasons={health.reasons}
                isAlone={members.length === 1}
                again={asked.again}
              />
            ))}
          </ul>
          <div class="columns even-height">
            <Shards members={members} />
            <Storage />
          </div>
          <Audit title={w.whatChanged} perPage={5} isOfCluster />
        </>
      )}
    </Loaded>
  );
}

/** Does it survive the next failure, and what is to be done about it. */
export const Cluster = (): VNode => (isAdmin.value ? <Nodes /> : <Head title={w.errors.role_too_low} />);
