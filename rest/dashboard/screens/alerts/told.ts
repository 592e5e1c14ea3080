import type {Monitor, Schemas} from '../../api/types';

export type Channel = Schemas['Channel'];
export type Rule = Schemas['NotificationRule'];

function matches(rule: Rule, {id, tags, incident_severity: severity}: Monitor): boolean {
  const isForAll = rule.monitor_ids.length + rule.tags.length === 0;
  return (
    (isForAll || rule.monitor_ids.includes(id) || rule.tags.some((tag) => tags.includes(tag))) &&
    (rule.severities.length === 0 || rule.severities.includes(severity))
  );
}

/** Who hears first of the monitor's outages, as docs/notifications.md has it. */
export function toldOf(monitor: Monitor, channels: readonly Channel[], rules: readonly Rule[]): Channel[] {
  const tells = (rule: Rule, id: string): boolean =>
    rule.channel_ids.length > 0
      ? rule.channel_ids.includes(id)
      : !rule.steps.some((step) => step.channel_ids.includes(id));
  return channels.filter(
    ({id, active, status_page_id: page}) =>
      active && !page && (rules.length === 0 || rules.some((rule) => matches(rule, monitor) && tells(rule, id))),
  );
}
