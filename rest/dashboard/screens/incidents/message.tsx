import {Send} from 'lucide';
import type {VNode} from 'preact';

import {get, send} from '../../api/client';
import type {Incident, Schemas} from '../../api/types';
import {useApi, useAsked} from '../../api/use_api';
import {Form, Submit, useSubmission} from '../../forms/form';
import {Choice, Select} from '../../parts/controls';
import {Card} from '../../parts/layout';
import {Icon} from '../../parts/marks';
import {say} from '../../parts/notices';
import {Text, When} from '../../parts/text';
import {w} from '../../words/current';
import {isolated, listed} from '../../words/format';

export interface Message {
  status: Incident['status'];
  message: string;
}

const statuses = ['investigating', 'identified', 'monitoring', 'resolved'] as const;

/** Which pages show the incident, and how many people they write to. */
async function audienceOf(incident: Incident): Promise<string> {
  const affected = new Set(incident.affected_monitor_ids);
  const pages = (await get('/api/status-pages', {limit: 100})).status_pages.filter(
    (page) => page.id === incident.status_page_id || page.monitor_ids.some((id) => affected.has(id)),
  );
  if (pages.length === 0) return w.onNoPage;
  let subscribers = 0;
  for (const {id} of pages) subscribers += (await get('/api/status-pages/{id}/subscribers', {id, limit: 1})).total;
  return w.audience(listed(pages.map(({name}) => isolated(name))), subscribers);
}

export function MessageForm({
  incident,
  value,
  set,
  sent,
}: {
  incident: Incident;
  value: Message;
  set: (more: Partial<Message>) => void;
  sent: () => void;
}): VNode {
  const audience = useAsked(incident.updated_at, () => audienceOf(incident), {every: 60}).data;
  const templates = useApi('/api/incident-templates', {limit: 100}, {every: 0}).data?.incident_templates ?? [];
  const submission = useSubmission(async () => {
    await send('post', '/api/incidents/{id}/updates', {id: incident.id}, value);
    say(w.published);
    sent();
  });
  const addTemplate = (id: string): void => {
    const chosen = templates.find((one) => one.id === id);
    if (chosen) set({status: chosen.status, message: [value.message, chosen.message].filter(Boolean).join('\n\n')});
  };
  const offered = [['', w.fields.template_id] as const, ...templates.map(({id, name}) => [id, name] as const)];
  return (
    <Card
      title={w.tellCustomers}
      beside={
        templates.length > 0 && <Select label={w.fields.template_id} among={offered} value="" set={addTemplate} />
      }>
      <Form of={submission} class="stack close">
        <Choice
          label={w.fields.status}
          among={statuses.map((one) => [one, w.choices[one]])}
          value={value.status}
          set={(status) => set({status})}
        />
        <textarea
          rows={5}
          required
          dir="auto"
          aria-label={w.fields.message}
          value={value.message}
          onInput={(event) => set({message: event.currentTarget.value})}
        />
        <Submit of={submission} beside={<p class="quiet small">{audience}</p>}>
          <Icon of={Send} />
          {w.publish}
        </Submit>
      </Form>
    </Card>
  );
}

export function AsCustomersRead({incident, draft}: {incident: Schemas['DetailedIncident']; draft: Message}): VNode {
  const updates = [
    ...(draft.message ? [{...draft, created_at: null}] : []),
    ...incident.incident_updates.slice(-5).reverse(),
  ];
  return (
    <Card title={w.asCustomersRead}>
      <div class="paper stack close">
        <h3>
          <Text of={incident.title} />
        </h3>
        {updates.map((one) => (
          <div>
            <p class="quiet small">
              <b>{w.choices[one.status]}</b> · {one.created_at ? <When at={one.created_at} /> : w.draft}
            </p>
            <p class="said">
              <Text of={one.message} />
            </p>
          </div>
        ))}
      </div>
    </Card>
  );
}
