import type {VNode} from 'preact';

import {send} from '../../api/client';
import {mayWrite} from '../../api/session';
import {useApi} from '../../api/use_api';
import {Dialog} from '../../parts/dialog';
import {Delete} from '../../parts/grave';
import {Titled} from '../../parts/layout';
import {Opener} from '../../parts/opener';
import {Paged, usePaging} from '../../parts/paged';
import {Text, When} from '../../parts/text';
import {w} from '../../words/current';

export function Subscribers({id}: {id: string}): VNode | null {
  const paging = usePaging();
  const {data, again} = useApi('/api/status-pages/{id}/subscribers', {id, ...paging.page});
  if (!data) return null;
  const list = (close: () => void): VNode => (
    <Dialog title={w.subscribers(data.total)} close={close}>
      <Paged by={paging} total={data.total} empty={w.noSubscribers}>
        {data.subscribers.map(({email, confirmed, asked_at: at}) => (
          <li key={email}>
            <Titled title={<Text of={email} />}>{confirmed ? <When at={at} /> : w.unconfirmed}</Titled>
            {mayWrite.value && (
              <Delete
                name={email}
                loss={w.lossOfSubscriber}
                act={() => send('post', '/api/status-pages/{id}/unsubscribe', {id}, {email}).then(again)}
              />
            )}
          </li>
        ))}
      </Paged>
    </Dialog>
  );
  return (
    <Opener look="subtle" opens={list}>
      {w.subscribers(data.total)}
    </Opener>
  );
}
