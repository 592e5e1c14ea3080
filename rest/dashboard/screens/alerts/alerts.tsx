import {Pencil, Plus, RotateCw, Send} from 'lucide';
import type {VNode} from 'preact';
import {useState} from 'preact/hooks';

import {send} from '../../api/client';
import {mayWrite} from '../../api/session';
import type {Schemas, State} from '../../api/types';
import {useApi} from '../../api/use_api';
import {Choice, IconButton} from '../../parts/controls';
import {Dialog} from '../../parts/dialog';
import {Delete} from '../../parts/grave';
import {Card, Head, Titled} from '../../parts/layout';
import {Loaded} from '../../parts/loaded';
import {Mark} from '../../parts/marks';
import {say} from '../../parts/notices';
import {Opener} from '../../parts/opener';
import {Paged, usePaging} from '../../parts/paged';
import {Text, When} from '../../parts/text';
import {w} from '../../words/current';
import {isolated, took} from '../../words/format';
import {ChannelForm, testChannel} from './channel_form';
import {Rules} from './rules';
import type {Channel} from './told';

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
    return (
      <Dialog title={title} close={done}>
        <ChannelForm stored={stored} done={done} />
      </Dialog>
    );
  };

function ChannelLine({channel, again}: {channel: Channel; again: () => void}): VNode {
  const {id, name, broken, active} = channel;
  const latest = useApi('/api/notifications', {channel_id: id, limit: 1}, {every: 0, after: channel}).data
    ?.notifications[0];
  const editing = w.labelled(w.edit, isolated(name));
  return (
    <li>
      <Mark state={broken ? 'down' : !active ? 'paused' : latest ? marks[latest.state] : 'unknown'} />
      <Titled title={<Text of={name} />}>
        {channel.type}
        {latest && (
          <>
            {' '}
            · {w.deliveries[latest.state]}, <When at={latest.created_at} />
          </>
        )}
        {broken && (
          <>
            {' '}
            · <Text of={broken} />
          </>
        )}
      </Titled>
      {mayWrite.value && (
        <>
          <IconButton
            icon={Send}
            label={w.labelled(w.sendTest, isolated(name))}
            act={() => testChannel(id).then(say).finally(again)}
          />
          <Opener look="bare" icon={Pencil} label={editing} opens={formFor(editing, again, channel)} />
          <Delete
            name={name}
            loss={w.lossOfChannel}
            act={() => send('delete', '/api/channels/{id}', {id}).then(again)}
          />
        </>
      )}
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
                  <Text of={one.latency_ms === null ? (one.attempts.at(-1)?.words ?? '–') : took(one.latency_ms)} />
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
  return (
    <>
      <Head title={w.alerts}>
        {mayWrite.value && (
          <Opener look="main" icon={Plus} opens={formFor(w.newChannel, asked.again)}>
            {w.newChannel}
          </Opener>
        )}
      </Head>
      <div class="pairs">
        <Card isFlush title={w.channels}>
          <Loaded from={asked}>
            {({channels}) => (
              <Paged by={paging} total={channels.length} empty={w.noChannels}>
                {channels.slice(offset, offset + limit).map((one) => (
                  <ChannelLine key={one.id} channel={one} again={asked.again} />
                ))}
              </Paged>
            )}
          </Loaded>
        </Card>
        <Rules channels={asked.data?.channels ?? []} />
      </div>
      <Deliveries after={asked.data} />
    </>
  );
}
