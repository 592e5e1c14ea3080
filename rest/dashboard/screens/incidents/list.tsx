import type {VNode} from 'preact';

import {mayWrite} from '../../api/session';
import type {Incident} from '../../api/types';
import {useApi} from '../../api/use_api';
import {Create} from '../../forms/edit_dialog';
import {go, query, setQuery} from '../../frame/navigation';
import {news} from '../../live/fleet';
import {Choice, Link} from '../../parts/controls';
import {Card, Head, Titled} from '../../parts/layout';
import {Loaded} from '../../parts/loaded';
import {Severity} from '../../parts/marks';
import {Paged, usePaging} from '../../parts/paged';
import {Lasting, Text, When} from '../../parts/text';
import {w} from '../../words/current';
import {titleOf} from './title';

export function Incidents(): VNode {
  const status = (['open', 'resolved'] as const).find((one) => one === query.value.status);
  const paging = usePaging(status);
  const asked = useApi('/api/incidents', {status, ...paging.page}, {after: news.value});
  return (
    <>
      <Head title={w.incidents}>
        {mayWrite.value && (
          <Create<Incident>
            isMain
            title={w.newIncident}
            route="POST /api/incidents"
            but={['monitor_id', 'postmortem']}
            first={['title', 'severity', 'message', 'affected_monitor_ids', 'status_page_id']}
            done={({id}) => go(`/incidents/${id}`)}
          />
        )}
      </Head>
      <Choice
        label={w.fields.status}
        among={[
          [undefined, w.all],
          ['open', w.openOnes],
          ['resolved', w.resolvedOnes],
        ]}
        value={status}
        set={(to) => setQuery({status: to})}
      />
      <Card isFlush>
        <Loaded from={asked}>
          {({incidents, total}) => (
            <Paged by={paging} total={total} empty={w.noIncidents}>
              {incidents.map((one) => (
                <li key={one.id} data-row>
                  <Severity of={one.severity} isOver={one.resolved_at !== null} />
                  <Titled
                    title={
                      <Link to={`/incidents/${one.id}`} class="plain">
                        <Text of={titleOf(one)} />
                      </Link>
                    }>
                    {w.choices[one.status]} · <When at={one.started_at} /> ·{' '}
                    {w.monitorCount(one.affected_monitor_ids.length)}
                  </Titled>
                  <span class="length quiet">
                    <Lasting from={one.started_at} to={one.resolved_at} />
                  </span>
                </li>
              ))}
            </Paged>
          )}
        </Loaded>
      </Card>
    </>
  );
}
