import type {VNode} from 'preact';
import {useState} from 'preact/hooks';

import {send} from '../../api/client';
import type {Schemas} from '../../api/types';
import {useApi} from '../../api/use_api';
import {Create} from '../../forms/edit_dialog';
import {Delete} from '../../parts/grave';
import {Card, Titled} from '../../parts/layout';
import {Loaded} from '../../parts/loaded';
import {Paged, usePaging} from '../../parts/paged';
import {Secret} from '../../parts/secret';
import {Text} from '../../parts/text';
import {w} from '../../words/current';
import {listed, longDate} from '../../words/format';

export function Keys(): VNode {
  const paging = usePaging();
  const asked = useApi('/api/api-keys', paging.page);
  const [token, setToken] = useState<string | null>(null);
  const made = (key: Schemas['CreatedApiKey']): void => {
    setToken(key.token);
    asked.again();
  };
  return (
    <Card
      isFlush
      title={w.apiKeys}
      beside={<Create title={w.newKey} route="POST /api/api-keys" start={{scopes: ['read']}} done={made} />}>
      <Loaded from={asked}>
        {({api_keys: keys, total}) => (
          <Paged by={paging} total={total} empty={w.noKeys}>
            {keys.map(({id, name, scopes, expires_at: end}) => (
              <li key={id}>
                <Titled title={<Text of={name} />}>
                  {listed(scopes.map((one) => w.choices[one]))}
                  {end && ` · ${w.labelled(w.fields.expires_at, longDate(end))}`}
                </Titled>
                <Delete
                  name={name}
                  loss={w.lossOfKey}
                  act={() => send('delete', '/api/api-keys/{id}', {id}).then(asked.again)}
                />
              </li>
            ))}
          </Paged>
        )}
      </Loaded>
      {token && <Secret title={w.newKey} says={w.shownOnce} text={token} close={() => setToken(null)} />}
    </Card>
  );
}
