import type {VNode} from 'preact';

import {send} from '../../api/client';
import {mayWrite} from '../../api/session';
import {useApi} from '../../api/use_api';
import {Create, Edit} from '../../forms/edit_dialog';
import {rowsById} from '../../live/fleet';
import {Delete} from '../../parts/grave';
import {Card, Titled} from '../../parts/layout';
import {Loaded} from '../../parts/loaded';
import {Paged, usePaging} from '../../parts/paged';
import {Text} from '../../parts/text';
import {w} from '../../words/current';
import {exactly, isolated, listed} from '../../words/format';
import type {Channel, Rule} from './told';

const first = ['name', 'channel_ids', 'tags', 'monitor_ids', 'wait_seconds'];

function inWords(rule: Rule, channels: readonly Channel[]): string {
  const names = (ids: readonly string[]): string =>
    listed(ids.map((id) => isolated(channels.find((one) => one.id === id)?.name ?? id)));
  const subjects = [...rule.tags, ...rule.monitor_ids.map((id) => rowsById.value.get(id)?.name ?? id)];
  return [
    w.ruleTells(listed(subjects.map(isolated)) || w.everyMonitor, names(rule.channel_ids) || w.everyChannel),
    rule.severities.length > 0 && w.ruleSeverities(listed(rule.severities.map((one) => w.choices[one]))),
    rule.wait_seconds > 0 && w.ruleWaits(exactly(rule.wait_seconds)),
    rule.repeat_seconds > 0 && w.ruleReminds(exactly(rule.repeat_seconds), rule.repeat_at_most),
    ...rule.steps.map((step) => w.ruleStep(exactly(step.after_seconds), names(step.channel_ids))),
    rule.quiet_hours && w.ruleQuiet(rule.quiet_hours, rule.time_zone),
  ]
    .filter(Boolean)
    .join(' ');
}

export function Rules({channels}: {channels: readonly Channel[]}): VNode {
  const paging = usePaging();
  const asked = useApi('/api/notification-rules', paging.page);
  return (
    <Card
      isFlush
      title={w.rules}
      beside={
        mayWrite.value && (
          <Create title={w.newRule} route="POST /api/notification-rules" first={first} done={asked.again} />
        )
      }>
      <Loaded from={asked}>
        {({notification_rules: rules, total}) => (
          <Paged by={paging} total={total} empty={w.noRules}>
            {rules.map((rule) => (
              <li key={rule.id}>
                <Titled title={<Text of={rule.name} />}>{inWords(rule, channels)}</Titled>
                {mayWrite.value && (
                  <>
                    <Edit
                      name={rule.name}
                      route="PUT /api/notification-rules/:id"
                      id={rule.id}
                      first={first}
                      done={asked.again}
                    />
                    <Delete
                      name={rule.name}
                      loss={w.lossOfRule}
                      act={() => send('delete', '/api/notification-rules/{id}', {id: rule.id}).then(asked.again)}
                    />
                  </>
                )}
              </li>
            ))}
          </Paged>
        )}
      </Loaded>
    </Card>
  );
}
