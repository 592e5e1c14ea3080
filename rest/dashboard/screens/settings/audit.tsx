import type {VNode} from 'preact';

import type {Schemas} from '../../api/types';
import {useApi} from '../../api/use_api';
import {Differences} from '../../forms/conflict';
import {Card, Titled} from '../../parts/layout';
import {Loaded} from '../../parts/loaded';
import {Paged, usePaging} from '../../parts/paged';
import {Text, When} from '../../parts/text';
import {w, wordFor} from '../../words/current';

function Change({of: {action, actor, at, before, after, source_address: address}}: {of: Schemas['Audit']}): VNode {
  const both = {...before, ...after};
  const name = both.name ?? both.title ?? both.email;
  return (
    <details class="grows">
      <summary class="line">
        <Titled
          title={
            <>
              {wordFor(w.actions, action)}
              {typeof name === 'string' && (
                <>
                  {' '}
                  · <Text of={name} />
                </>
              )}
            </>
          }>
          <Text of={actor.email ?? actor.user_id ?? w.byNode} />
          {address && ` · ${address}`}
        </Titled>
        <span class="length">
          <When at={at} />
        </span>
      </summary>
      <Differences
        names={Object.keys(both).filter((one) => one !== 'updated_at')}
        heads={[w.before, w.after]}
        one={before ?? {}}
        other={after ?? {}}
      />
    </details>
  );
}

const noAccount = '00000000-0000-0000-0000-000000000000';

export function Audit({title, perPage, isOfCluster}: {title: string; perPage: number; isOfCluster?: boolean}): VNode {
  const paging = usePaging(undefined, perPage);
  // A node reads the whole audit to filter it.
  const asked = useApi(
    '/api/audit',
    {...paging.page, account_id: isOfCluster ? noAccount : undefined},
    isOfCluster ? {every: 300} : {},
  );
  return (
    <Card isFlush title={title}>
      <Loaded from={asked}>
        {({audit, total}) => (
          <Paged by={paging} total={total} empty="–">
            {audit.map((one) => (
              <li key={one.index}>
                <Change of={one} />
              </li>
            ))}
          </Paged>
        )}
      </Loaded>
    </Card>
  );
}
