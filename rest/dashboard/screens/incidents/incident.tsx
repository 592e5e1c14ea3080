import type {VNode} from 'preact';

import {send} from '../../api/client';
import {mayWrite} from '../../api/session';
import type {Schemas} from '../../api/types';
import {useApi} from '../../api/use_api';
import {useDraft} from '../../forms/drafts';
import {Edit} from '../../forms/edit_dialog';
import {go} from '../../frame/navigation';
import {openIncidents, rowsWith} from '../../live/fleet';
import {Acknowledgement} from '../../parts/acknowledgement';
import {Delete} from '../../parts/grave';
import {Card, Head} from '../../parts/layout';
import {Loaded} from '../../parts/loaded';
import {Severity} from '../../parts/marks';
import {Lasting, Text, When} from '../../parts/text';
import {Troubles} from '../../parts/troubles';
import {w} from '../../words/current';
import {AsCustomersRead, type Message, MessageForm} from './message';
import {Timeline} from './timeline';
import {titleOf} from './title';

function Details({incident, again}: {incident: Schemas['DetailedIncident']; again: () => void}): VNode {
  const {id, resolved_at: end} = incident;
  const [draft, setDraft] = useDraft<Partial<Message>>(id);
  const message = {status: incident.status, message: '', ...draft};
  const title = titleOf(incident);
  const affected = rowsWith(incident.affected_monitor_ids);
  const below = (
    <>
      <Severity of={incident.severity} isOver={end !== null} />
      <span>{w.choices[incident.status]}</span>
      <span>
        <When at={incident.started_at} /> · <Lasting from={incident.started_at} to={end} />
      </span>
      <span>{w.sources[incident.source]}</span>
    </>
  );
  const sent = (): void => {
    setDraft((now) => (now === draft ? undefined : now));
    again();
  };
  return (
    <>
      <Head title={title} back={['/incidents', w.incidents]} below={below}>
        {!end && <Acknowledgement of={[incident]} />}
        {mayWrite.value && (
          <>
            <Edit
              name={title}
              shortcut="e"
              route="PUT /api/incidents/:id"
              id={id}
              but={['monitor_id', 'acknowledged']}
              done={again}
            />
            <Delete
              name={title}
              loss={w.lossOfIncident}
              act={() => send('delete', '/api/incidents/{id}', {id}).then(() => go('/incidents'))}
            />
          </>
        )}
      </Head>
      <div class="columns incident">
        <div class="stack">
          {mayWrite.value && (
            <MessageForm
              incident={incident}
              value={message}
              set={(more) => setDraft((before) => ({...before, ...more}))}
              sent={sent}
            />
          )}
          {incident.postmortem && (
            <Card title={w.fields.postmortem}>
              <p class="said">
                <Text of={incident.postmortem} />
              </p>
            </Card>
          )}
          <Timeline incident={incident} />
        </div>
        <div class="stack">
          {affected.length > 0 && (
            <div class="affected">
              <Card title={w.affected}>
                <Troubles rows={affected} most={8} />
              </Card>
            </div>
          )}
          <AsCustomersRead incident={incident} draft={message} />
        </div>
      </div>
    </>
  );
}

export function OneIncident({id}: {id: string}): VNode {
  const asked = useApi(
    '/api/incidents/{id}',
    {id},
    {after: openIncidents.value.find((one) => one.id === id)?.updated_at},
  );
  return <Loaded from={asked}>{({incident}) => <Details incident={incident} again={asked.again} />}</Loaded>;
}
