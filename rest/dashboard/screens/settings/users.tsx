import type {VNode} from 'preact';

import {send} from '../../api/client';
import {user} from '../../api/session';
import {useApi} from '../../api/use_api';
import {Create, Edit} from '../../forms/edit_dialog';
import {Delete} from '../../parts/grave';
import {Card, Titled} from '../../parts/layout';
import {Loaded} from '../../parts/loaded';
import {Avatar} from '../../parts/marks';
import {Paged, usePaging} from '../../parts/paged';
import {Text} from '../../parts/text';
import {w} from '../../words/current';

export function Users(): VNode {
  const paging = usePaging();
  const asked = useApi('/api/users', paging.page);
  const own = user.value?.account_id;
  const create = (
    <Create
      title={w.newUser}
      route="POST /api/users"
      start={{account_id: own}}
      first={['email', 'password', 'role', 'account_id']}
      done={asked.again}
    />
  );
  return (
    <Card isFlush title={w.users} beside={create}>
      <Loaded from={asked}>
        {({users, total}) => (
          <Paged by={paging} total={total} empty="">
            {users.map(({id, email, role, plan, account_id: account}) => (
              <li key={id}>
                <Avatar of={email} />
                <Titled title={<Text of={email} />}>
                  {w.choices[role]} · {account === own ? w.yourAccount : `${w.fields.account_id} …${account.slice(-6)}`}{' '}
                  · {w.choices[plan]}
                </Titled>
                <Edit name={email} route="PUT /api/users/:id" id={id} done={asked.again} />
                {id !== user.value?.id && (
                  <Delete
                    name={email}
                    loss={w.lossOfUser}
                    act={() => send('delete', '/api/users/{id}', {id}).then(asked.again)}
                  />
                )}
              </li>
            ))}
          </Paged>
        )}
      </Loaded>
    </Card>
  );
}
