// Who would be alerted once a form is saved. It mirrors storage/store/notifications/routing.cpp, which decides.
import type {Monitor, Schemas} from '../../api/types';

export type Channel = Schemas['Channel'];
export type Rule = Schemas['NotificationRule'];
export type Severity = Monitor['incident_severity'];

/** The parts of a rule that decide who is alerted. A step that is still being typed has no channels. */
export type Route = Pick<Rule, 'monitor_ids' | 'tags' | 'severities' | 'channel_ids' | 'fallback'> & {
  id?: string;
  steps: {channel_ids?: string[]}[];
};

export interface Routing {
  channels: readonly Pick<Channel, 'id' | 'name' | 'active' | 'status_page_id'>[];
  rules: readonly Route[];
}

/** What rules look at. */
export interface Subject {
  id: string;
  tags: readonly string[];
  incident_severity: Severity;
}

/** A rule that sends everything that no other rule matches to all channels. */
export const fallbackToAll: Route = {
  fallback: true,
  monitor_ids: [],
  tags: [],
  severities: [],
  channel_ids: [],
  steps: [],
};

function matches(rule: Route, {id, tags, incident_severity: severity}: Subject): boolean {
  const isForAll = rule.monitor_ids.length + rule.tags.length === 0;
  return (
    (isForAll || rule.tags.some((tag) => tags.includes(tag)) || rule.monitor_ids.includes(id)) &&
    (rule.severities.length === 0 || rule.severities.includes(severity))
  );
}

function matchingRules(rules: readonly Route[], subject: Subject): readonly Route[] {
  if (rules.length === 0) return [fallbackToAll];
  const matching = rules.filter((rule) => matches(rule, subject));
  const ordinary = matching.filter((rule) => !rule.fallback);
  return ordinary.length > 0 ? ordinary : matching;
}

const alerts = (rule: Route, id: string): boolean =>
  rule.channel_ids.length === 0 ||
  rule.channel_ids.includes(id) ||
  rule.steps.some((step) => step.channel_ids?.includes(id));

/** The channels that an outage reaches, at once or after a wait. */
export function recipientsOf(subject: Subject, {channels, rules}: Routing): Routing['channels'] {
  const matching = matchingRules(rules, subject);
  return channels.filter(
    ({id, active, status_page_id: page}) => active && !page && matching.some((rule) => alerts(rule, id)),
  );
}
