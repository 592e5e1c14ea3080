import type {Incident} from '../api/types';
import {hostOf, type Row} from './rows';

/** Incidents that look like one outage, the earliest first. */
export interface Storm {
  incidents: [Incident, ...Incident[]];
  /** The host or tag that all of them have. */
  shared: string[];
}

const windowMs = 10 * 60_000;
export const severities = ['critical', 'major', 'minor'] as const;

export const severityOf = ({incidents}: Storm): Incident['severity'] =>
  severities.find((severity) => incidents.some((one) => one.severity === severity)) ?? 'minor';

/** Puts together what monitors of one host or tag opened within 10 minutes. What nobody has comes first, then the gravest. */
export function stormsOf(incidents: readonly Incident[], rows: ReadonlyMap<string, Row>): Storm[] {
  const storms: Storm[] = [];
  const latest = new Map<string, Storm>();
  for (const incident of [...incidents].sort((a, b) => Date.parse(a.started_at) - Date.parse(b.started_at))) {
    const row = incident.source === 'monitor' ? rows.get(incident.monitor_id ?? '') : undefined;
    const marks = row ? [hostOf(row.target), ...row.tags] : [];
    const joined = marks
      .map((mark) => latest.get(mark))
      .find(
        (storm) =>
          storm?.shared.some((mark) => marks.includes(mark)) &&
          Date.parse(incident.started_at) - Date.parse(storm.incidents[0].started_at) <= windowMs,
      );
    if (joined) {
      joined.incidents.push(incident);
      joined.shared = joined.shared.filter((mark) => marks.includes(mark));
      continue;
    }
    const begun: Storm = {incidents: [incident], shared: marks};
    storms.push(begun);
    for (const mark of marks) latest.set(mark, begun);
  }
  const rank = (storm: Storm): number =>
    severities.indexOf(severityOf(storm)) +
    (storm.incidents.every((one) => one.acknowledged_at) ? severities.length : 0);
  return storms.sort((a, b) => rank(a) - rank(b));
}
