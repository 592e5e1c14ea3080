// The parts of the fault test that need no node: its checker, its dice and its command line.
import assert from 'node:assert/strict';
import test from 'node:test';

import {judge} from './checker.mjs';
import {Dice} from './dice.mjs';
import {readOptions} from './options.mjs';

const at = (second) => Date.UTC(2026, 0, 1) + second * 1000;
const iso = (second) => (second === null ? null : new Date(at(second)).toISOString());
const message = (key, type, id, since = 102, until = null) =>
  ({key, event: {type, data: {subject: {id}, since: iso(since), until: iso(until)}}});

/// A run without findings: the site failed from second 100 to 110, and the job never did.
function goodRun() {
  const quiet = () => ({failures: [], incidents: [], downtimes: 0, isSeenUp: true});
  const site = {name: 'site', id: 'site', outage: {fault: 'fault 1', how: 'status', from: at(100), until: at(110)},
                ...quiet(), failures: [at(102), at(104)], incidents: ['resolved'], downtimes: 1};
  const job = {name: 'job', id: 'job', ...quiet()};
  const unseen = {name: 'unseen', id: 'unseen', outage: site.outage, ...quiet()};
  return {
    site, job, unseen, targets: [site, job, unseen], observed: [], acknowledged: 4,
    messages: [message('1', 'monitor.down', 'site'), message('2', 'monitor.up', 'site', 102, 112)],
    rows: [{name: 'kept', allowed: [2]}, {name: 'deleted', allowed: [null]}, {name: 'unsure', allowed: [null, 1]}],
    stored: {a: [['kept', 2]], b: [['kept', 2]]},
  };
}

const cases = [
  ['an outage with both messages passes', () => {}],
  ['one message with start and end is enough', (run) => run.messages.shift()],
  ['a repeat with the same key and content passes', (run) => run.messages.push(run.messages[0])],
  ['messages about nodes are not judged', (run) => run.messages.push(message('3', 'node.opened', 'a'))],
  ['a write without an answer may have happened', (run) => run.stored.a.push(['unsure', 1])],
  ['an outage without messages is found', (run) => { run.messages = []; }, 'unreported outage'],
  ['a lost end is found', (run) => run.messages.pop(), 'unreported outage'],
  ['one failed heartbeat demands a report', (run) => run.unseen.failures.push(at(104)), 'unreported outage'],
  ['an incident demands a report', (run) => run.unseen.incidents.push('resolved'), 'unreported outage'],
  ['an outage that is reported twice is found', (run) => run.messages.push(message('3', 'monitor.up', 'site', 102, 112)), 'wrong message'],
  ['a start that arrives after the end is found', (run) => run.messages.reverse(), 'wrong message'],
  ['a repeat that says something else is found', (run) => run.messages.push(message('2', 'monitor.up', 'site', 104, 112)), 'wrong message'],
  ['an end without its time is found', (run) => { run.messages[1].event.data.until = null; }, 'wrong message'],
  ['an end long before the real one is found', (run) => { run.messages[1].event.data.until = iso(103); }, 'wrong message'],
  ['a start outside the outage is found', (run) => { run.messages[0].event.data.since = iso(90); }, 'wrong message'],
  ['a start long after the outage is found', (run) => { run.messages[0].event.data.since = iso(116); }, 'wrong message'],
  ['flapping does not count as a report', (run) => { run.messages[1].event.type = 'monitor.unstable'; }, 'unreported outage'],
  ['a summary is found', (run) => run.messages.push(message('3', 'monitor.summary', undefined)), 'wrong message'],
  ['an outage without an incident is found', (run) => run.site.incidents.pop(), 'wrong record'],
  ['an incident that stays open is found', (run) => { run.site.incidents = ['investigating']; }, 'wrong record'],
  ['an outage without downtime is found', (run) => { run.site.downtimes = 0; }, 'wrong record'],
  ['a message about a punctual job is found', (run) => run.messages.push(message('3', 'monitor.up', 'job')), 'false alarm'],
  ['a failed heartbeat of a punctual job is found', (run) => run.job.failures.push(at(50)), 'false alarm'],
  ['an incident of a punctual job is found', (run) => run.job.incidents.push('resolved'), 'false alarm'],
  ['a failed heartbeat after the outage is found', (run) => run.site.failures.push(at(112)), 'false alarm'],
  ['a target that is no longer checked is found', (run) => { run.job.isSeenUp = false; }, 'not watched'],
  ['a row that one node lacks is found', (run) => run.stored.b.pop(), 'lost write'],
  ['an old value is found', (run) => { run.stored.a = [['kept', 1]]; }, 'lost write'],
  ['a deleted row that is back is found', (run) => run.stored.a.push(['deleted', 2]), 'lost write'],
  ['a row that exists twice is found', (run) => run.stored.a.push(['kept', 2]), 'lost write'],
  ['a run without writes proves nothing', (run) => { run.acknowledged = 0; }, 'empty run'],
  ['a run without failed heartbeats proves nothing', (run) => { run.site.failures = []; }, 'empty run'],
  ['what was observed during the run counts', (run) => run.observed.push({kind: 'crash', text: 'a ended'}), 'crash'],
];
for (const [name, change, ...expected] of cases) {
  test(name, () => {
    const run = goodRun();
    change(run);
    assert.deepEqual(judge(run).findings.map(({kind}) => kind), expected);
  });
}

test('the counts tell outages, reports and repeats apart', () => {
  const run = goodRun();
  run.messages = [run.messages[1], run.messages[1]];
  assert.deepEqual(judge(run).counts, {
    'outages': 2, 'outages with a failed heartbeat': 1, 'of these reported': 1, 'of these in one message': 1,
    'healthy targets and jobs': 1, 'messages': 1, 'repeated messages': 1, 'acknowledged writes': 4});
});

test('a seed repeats its faults, and the default run has every kind', () => {
  const {kinds, faults} = readOptions([]);
  const dealt = new Dice(1).deal(kinds, faults);
  assert.equal(dealt.length, 60);
  assert.deepEqual(dealt, new Dice(1).deal(kinds, faults));
  assert.notDeepEqual(dealt, new Dice(2).deal(kinds, faults));
  assert.deepEqual(dealt.slice(0, kinds.length).sort(), [...kinds].sort());
});

test('a wrong option is refused with its name and value', () => {
  assert.throws(() => readOptions(['--faults', '0']), /--faults is "0"/);
  assert.throws(() => readOptions(['--seed', '1x']), /--seed is "1x"/);
  assert.throws(() => readOptions(['--kinds', 'hung-disk,flood']), /--kinds has "flood".*old-snapshot/);
  assert.throws(() => readOptions(['--sabotage', 'constructor']), /--sabotage has "constructor".*message, site, write/);
  assert.throws(() => readOptions(['--rounds', '3']), /--rounds/);
});
