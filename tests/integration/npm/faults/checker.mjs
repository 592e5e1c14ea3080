// Judges a run from its evidence alone. It reads no clock and asks nobody; checker_test.mjs shows the evidence's shape.
//
// Storm summaries and `monitor.unstable` merge messages, which could hide a lost one. The test rules both out: a webhook
// gets no summaries, and each site has at most one outage, so it cannot flap. Either is therefore a finding.

export const intervalMs = 2000;
export const timeoutMs = 3000;
/// How long before an outage a check that met it may have been due.
const earlyMs = intervalMs + timeoutMs;

const iso = (ms) => new Date(ms).toISOString();
const isDuring = (moment, {from, until}, lateMs = 0) => moment >= from - earlyMs && moment <= until + lateMs;

/// The events without their repeats. A repeat has the same key and must say the same.
function distinctEvents(messages, report) {
  const events = new Map();
  for (const {key, event} of messages) {
    if (!events.has(key)) events.set(key, event);
    else if (JSON.stringify(events.get(key)) !== JSON.stringify(event)) report('wrong message', `the repeat of ${key} says something else`);
  }
  return [...events.values()];
}

function judgeHealthy({name, failures, incidents, downtimes}, story, report) {
  if (failures.length + incidents.length + downtimes + story.length === 0) return;
  report('false alarm', `${name} never failed, but has failed heartbeats at [${failures.map(iso)}], ${incidents.length} incidents, ` +
                        `${downtimes} downtimes and the messages [${story.map(({type}) => type)}]`);
}

function judgeOutage({name, outage, failures, incidents, downtimes}, story, report) {
  const what = `${name} (${outage.fault}, ${outage.how} from ${iso(outage.from)} to ${iso(outage.until)})`;
  const outside = failures.filter((moment) => !isDuring(moment, outage));
  if (outside.length > 0) report('false alarm', `${what} has failed heartbeats outside its outage, at [${outside.map(iso)}]`);
  if (failures.length + incidents.length + downtimes + story.length === 0) return;

  const types = story.map(({type}) => type).join(' ');
  if (!types.includes('monitor.up')) {
    report('unreported outage', `${what} has ${failures.length} failed heartbeats, but the receiver got [${types}]`);
    return;
  }
  // An outage that was over before it could be committed or sent has only the message about its end.
  if (types !== 'monitor.down monitor.up' && types !== 'monitor.up') report('wrong message', `${what} was reported as [${types}]`);
  for (const {type, data: {since, until}} of story) {
    const endsRight = type !== 'monitor.up' || Date.parse(until) >= Math.max(Date.parse(since), outage.until - earlyMs);
    // A check that gets no answer fails only at its timeout, which may be after the outage.
    const beginsRight = isDuring(Date.parse(since), outage, intervalMs + timeoutMs);
    if (!beginsRight || !endsRight) report('wrong message', `${what}: ${type} says from ${since} to ${until}`);
  }
  if (incidents.join() !== 'resolved' || downtimes === 0) {
    report('wrong record', `${what} has the incidents [${incidents}] and ${downtimes} downtimes`);
  }
}

function judgeRows(rows, stored, report) {
  for (const [node, list] of Object.entries(stored)) {
    const values = new Map(list);
    if (values.size !== list.length) report('lost write', `${node} has a row twice`);
    for (const {name, allowed} of rows) {
      const value = values.get(name) ?? null;
      if (!allowed.includes(value)) report('lost write', `${name} is ${value} on ${node}, but must be among ${JSON.stringify(allowed)}`);
    }
  }
}

/// Answers {findings, counts}. A finding is {kind, text}; the run has passed if there is none.
export function judge({targets, messages, rows, stored, acknowledged, observed}) {
  const findings = [...observed];
  const report = (kind, text) => findings.push({kind, text});
  const events = distinctEvents(messages, report);
  const stories = new Map(targets.map(({id}) => [id, []]));
  for (const event of events.filter(({type}) => !/^(node|channel|incident)\./.test(type))) {
    const story = stories.get(event.data.subject?.id);
    if (story) story.push(event);
    else report('wrong message', `${event.type} is about no target: ${event.data.title}`);
  }
  for (const target of targets) {
    (target.outage ? judgeOutage : judgeHealthy)(target, stories.get(target.id), report);
    if (!target.isSeenUp) report('not watched', `${target.name} is not checked and shown as up after the last fault`);
  }
  judgeRows(rows, stored, report);

  const outages = targets.filter(({outage}) => outage);
  const recorded = outages.filter(({failures}) => failures.length > 0);
  const storiesOfRecorded = recorded.map(({id}) => stories.get(id).map(({type}) => type));
  if (recorded.length === 0 || acknowledged === 0) report('empty run', `${recorded.length} outages were recorded and ${acknowledged} writes acknowledged`);
  return {findings, counts: {
    'outages': outages.length,
    'outages with a failed heartbeat': recorded.length,
    'of these reported': storiesOfRecorded.filter((types) => types.includes('monitor.up')).length,
    'of these in one message': storiesOfRecorded.filter((types) => types.join() === 'monitor.up').length,
    'healthy targets and jobs': targets.length - outages.length,
    'messages': events.length,
    'repeated messages': messages.length - events.length,
    'acknowledged writes': acknowledged,
  }};
}
