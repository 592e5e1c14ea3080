import {Pencil, Plus, RotateCw, Send} from 'lucide';
import type {VNode} from 'preact';
import {useState} from 'preact/hooks';

import {send} from '../../api/client';
import {mayWrite} from '../../api/session';
import type {Schemas, State} from '../../api/types';
import {useApi} from '../../api/use_api';
import {Allow, allowTarget} from '../../parts/allow';
import {Choice, IconButton} from '../../parts/controls';
import {Problems, problemsIn, useCoverage} from '../../parts/coverage';
import {Dialog} from '../../parts/dialog';
import {Delete} from '../../parts/grave';
import {Card, Head, Titled} from '../../parts/layout';
import {Loaded} from '../../parts/loaded';
import {Mark} from '../../parts/marks';
import {complain, say} from '../../parts/notices';
import {Opener} from '../../parts/opener';
import {Paged, usePaging} from '../../parts/paged';
import {Text, When} from '../../parts/text';
import {w} from '../../words/current';
import {isolated, took} from '../../words/format';
import {withoutCommands} from '../../words/hints';
import {ChannelForm, NewChannel, Warnings} from './channel_form';
import {testChannel} from './channel_test';
import {Preview} from './preview';
import type {Channel} from './routing';
import {Rules} from './rules';

type Sent = Schemas['Notification'];

const marks: Record<Sent['state'], State> = {
  accepted: 'up',
  failed: 'down',
  waiting: 'pending',
  gathered: 'unknown',
  superseded: 'unknown',
};

const formFor =
  (title: string, again: () => void, stored?: Channel) =>
  (close: () => void): VNode => {
    const done = (): void => {
      close();
      again();
    };
    // Saving clears the channel's last failure, so settings that have just failed a test are tested again.
    const saved = ({id}: Channel, hasTestFailed: boolean): void => {
      done();
      if (hasTestFailed) testChannel({id}).then(say, complain).finally(again);
    };
    return (
      <Dialog title={title} close={done}>
        {stored ? <ChannelForm stored={stored} done={saved} /> : <NewChannel done={done} />}
      </Dialog>
    );
  };

function ChannelLine({channel, isFailing, again}: {channel: Channel; isFailing: boolean; again: () => void}): VNode {
  const {id, name, broken, active} = channel;
  const recent = useApi('/api/notifications', {channel_id: id, limit: 10}, {every: 0, after: channel}).data
    ?.notifications;
  const latest = recent?.[0];
  // The newest messages may wait behind the one that was tried.
  const attempt = recent?.find(({attempts}) => attempts.length > 0)?.attempts.at(-1);
  const editing = w.labelled(w.edit, isolated(name));
  const test = (): Promise<void> => testChannel({id}).then(say).finally(again);
  return (
    <li>
      <Mark state={!active ? 'paused' : broken || isFailing ? 'down' : latest ? marks[latest.state] : 'unknown'} />
      <Titled title={<Text of={name} />}>
        {channel.type}
        {!active && ` · ${w.turnedOff}`}
        {active && latest && (
          <>
            {' '}
            · {w.deliveries[latest.state]}, <When at={latest.created_at} />
          </>
        )}
        {broken && (
          <>
            {' '}
            · <Text of={withoutCommands(broken)} />
          </>
        )}
      </Titled>
      {mayWrite.value && (
        <>
          <IconButton icon={Send} label={w.labelled(w.sendTest, isolated(name))} act={test} />
          <Opener look="bare" icon={Pencil} label={editing} opens={formFor(editing, again, channel)} />
          <Delete name={name} loss={w.lossOfChannel} act={() => send('delete', '/api/channels/{id}', {id}).then(again)}>
            <Preview routing={(saved) => ({...saved, channels: saved.channels.filter((one) => one.id !== id)})} />
          </Delete>
        </>
      )}
      <div class="remarks">
        <Warnings of={channel} />
        {isFailing && (
          <Allow
            said={attempt?.words ?? ''}
            address={attempt?.blocked_address}
            allow={(address) => allowTarget(address).then(test)}
          />
        )}
      </div>
    </li>
  );
}

function Deliveries({after}: {after: unknown}): VNode {
  const [state, setState] = useState<Sent['state']>();
  const paging = usePaging(state, 15);
  const asked = useApi('/api/notifications', {state, ...paging.page}, {every: 10, after});
  const among = [
    [undefined, w.all],
    ['waiting', w.deliveries.waiting],
    ['failed', w.deliveries.failed],
  ] as const;
  return (
    <Card
      isFlush
      title={w.whatWasSent}
      beside={<Choice<typeof state> label={w.whatWasSent} among={among} value={state} set={setState} />}>
      <Loaded from={asked}>
        {({notifications, total}) => (
          <Paged by={paging} total={total} empty={w.nothingSent}>
            {notifications.map((one) => (
              <li key={one.id}>
                {one.state !== 'accepted' && <Mark state={marks[one.state]} isSaid />}
                <Titled title={<Text of={one.title} />}>
                  <Text of={one.channel_name} /> · {w.deliveries[one.state]} ·{' '}
                  <Text
                    of={
                      one.latency_ms === null
                        ? withoutCommands(one.attempts.at(-1)?.words ?? '–')
                        : took(one.latency_ms)
                    }
                  />
                </Titled>
                {mayWrite.value && (one.state === 'failed' || one.state === 'waiting') && (
                  <IconButton
                    icon={RotateCw}
                    label={w.tryAgain}
                    act={() => send('post', '/api/notifications/{id}/retry', {id: one.id}).then(asked.again)}
                  />
                )}
                <span class="length quiet">
                  <When at={one.created_at} />
                </span>
              </li>
            ))}
          </Paged>
        )}
      </Loaded>
    </Card>
  );
}

export function Alerts(): VNode {
  const paging = usePaging(undefined, 10);
  const {offset, limit} = paging.page;
  // An account has no more channels than this, and rules need the names of all.
  const asked = useApi('/api/channels', {limit: 100});
  const coverage = useCoverage();
  const failing = new Set(coverage.data?.coverage.failing_channels.map(({id}) => id));
  const again = (): void => {
    asked.again();
    coverage.again();
  };
  return (
    <>
      <Head title={w.alerts}>
        {mayWrite.value && (
          <Opener look="main" icon={Plus} opens={formFor(w.newChannel, again)}>
            {w.newChannel}
          </Opener>
        )}
      </Head>
      <Loaded from={coverage}>
        {(report) =>
          problemsIn(report).length > 0 && (
            <Card title={w.needsAttention}>
              <Problems of={problemsIn(report)} />
            </Card>
          )
        }
      </Loaded>
      <div class="pairs">
        <Card isFlush title={w.channels}>
          <Loaded from={asked}>
            {({channels}) => (
              <Paged by={paging} total={channels.length} empty={w.noChannels}>
                {channels.slice(offset, offset + limit).map((one) => (
                  <ChannelLine key={one.id} channel={one} isFailing={failing.has(one.id)} again={again} />
                ))}
              </Paged>
            )}
          </Loaded>
        </Card>
        <Rules channels={asked.data?.channels ?? []} changed={coverage.again} />
      </div>
      <Deliveries after={asked.data} />
    </>
  );
}
