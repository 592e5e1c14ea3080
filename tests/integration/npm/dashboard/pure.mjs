// The parts that need no browser. STATUSHIVE_SEED repeats a run.
import assert from 'node:assert/strict';
import test from 'node:test';

import {load} from './sources.mjs';

const {meant, meantTarget, typed} = await load('forms/typing.ts');
const {narrowest, search} = await load('live/search.ts');
const {stormsOf} = await load('live/storms.ts');
const {fallbackToAll, recipientsOf} = await load('screens/alerts/routing.ts');
const {movedGroup, movedMonitor} = await load('screens/pages/order.ts');
const {lasting, visible} = await load('words/format.ts');
const {blockedAddressIn, isCloudMetadata, withoutCommands} = await load('words/hints.ts');

let seed = Number(process.env.STATUSHIVE_SEED ?? 1 + Date.now() % 1e9);
console.log(`seed ${seed}`);
const below = (bound) => (seed = seed * 48271 % 2147483647) % bound;
const textOf = (letters) => Array.from({length: 1 + below(6)}, () => letters[below(letters.length)]).join('');

test('what a field shows of a value means that value', () => {
  for (let round = 0; round < 5000; ++round) {
    const list = Array.from({length: below(4)}, () => textOf('a ,;"é').trim() || 'a');
    for (const [about, value] of [[{list: true}, list], [{exact: true}, textOf('\\rnt\r\n\t ')], [{type: 'integer'}, below(1e6)]]) {
      assert.deepEqual(meant(about, typed(about, value)), value);
    }
  }
});

test('numbers are taken as people write them, and what could be a fraction is left to the node', () => {
  for (const text of ['10000', ' 10 000', '10\u202f000', '10,000', '１００００']) assert.equal(meant({type: 'integer'}, text), 10000);
  for (const text of ['1,5', '0,500', '1.500', '5s']) assert.equal(meant({type: 'integer'}, text), text);
});

test('an address without a scheme gets the likely one', () => {
  for (const url of ['https://a.example', 'https://a.example:8443', 'http://a.example:8080', 'http://a:9/b', 'tcp://db:5432', 'tcp://[::1]:22']) {
    assert.equal(meantTarget(` ${url.split('://')[1]} `), url);
    assert.equal(meantTarget(url), url);
  }
});

const row = (name, host, tags = [], state = 'down') => ({id: name, name, target: `https://${host}/`, tags, state});

test('a search takes all words in any spelling, and puts the worst first', () => {
  const rows = [row('Café d’Or', 'a', ['eu'], 'up'), row('Cafe\u0301 bar', 'b', ['eu']), row('Shop', 'c')];
  const found = (q) => search(rows, {q}).map((one) => rows.indexOf(one));
  assert.deepEqual([found('EU\u00a0cafe'), found("d'or"), found('.*')], [[1, 0], [0], []]);
  assert.equal(narrowest(rows, {q: 'shop', tag: 'eu'}), 'q');
});

test('incidents are one storm while all share a host or tag and began within ten minutes', () => {
  const rows = [row('a', 'h', ['t']), row('b', 'h'), row('c', 'i', ['t']), row('d', 'h')];
  const incidents = [0, 10, 10, 11].map((minutes, at) =>
    ({id: rows[at].id, monitor_id: rows[at].id, source: 'monitor', severity: at === 3 ? 'critical' : 'major', started_at: new Date(minutes * 60000).toISOString()}));
  const storms = stormsOf(incidents, new Map(rows.map((one) => [one.id, one])));
  assert.deepEqual(storms.map((one) => one.incidents.map(({id}) => id).join('')), ['d', 'ab', 'c']);
});

test('a group moves with what is in it, a monitor from group to group', () => {
  const groups = [{id: 'a', parent_id: null}, {id: 'in-a', parent_id: 'a'}, {id: 'b', parent_id: null}];
  assert.deepEqual(movedGroup(groups, groups[2], -1).map(({id}) => id), ['b', 'a', 'in-a']);
  const all = [{monitor_id: 'x', group_id: null}, {monitor_id: 'y', group_id: 'a'}];
  assert.deepEqual(movedMonitor(all, groups, all[0], 1), [{monitor_id: 'x', group_id: 'a'}, all[1]]);
  assert.deepEqual(movedMonitor(all, groups, all[0], -1), all);
});

test('durations are never rounded up, and what turns text around is shown', () => {
  assert.equal([-5, 59999, 3599999, 3600000, 3900000].map(lasting).join().replaceAll('\u00a0', ' '), '0 s,59 s,59 min,1 h,1 h 5 min');
  assert.equal(visible('a\u202eb\n👩‍👧'), 'a⟨U+202E⟩b\n👩‍👧');
});

const channels = [{id: 'team', active: true}, {id: 'pager', active: true}, {id: 'off', active: false}, {id: 'page', active: true, status_page_id: 'p'}];
const rule = (more) => ({...fallbackToAll, fallback: false, ...more});
const alerted = (monitor, rules) => recipientsOf({id: 'm', tags: [], incident_severity: 'major', ...monitor}, {channels, rules}).map(({id}) => id);

test('a fallback applies only where no other rule matches, also if that rule alerts nobody', () => {
  const cart = rule({tags: ['cart'], channel_ids: ['pager']});
  assert.deepEqual(alerted({}, []), ['team', 'pager']);
  assert.deepEqual(alerted({}, [cart]), []);
  assert.deepEqual(alerted({}, [cart, fallbackToAll]), ['team', 'pager']);
  assert.deepEqual(alerted({tags: ['cart']}, [cart, fallbackToAll]), ['pager']);
  assert.deepEqual(alerted({tags: ['cart']}, [{...cart, severities: ['critical']}, fallbackToAll]), ['team', 'pager']);
  assert.deepEqual(alerted({}, [rule({monitor_ids: ['m'], channel_ids: ['off']}), fallbackToAll]), []);
  assert.deepEqual(alerted({}, [{...fallbackToAll, severities: ['minor']}]), []);
  assert.deepEqual(alerted({}, [rule({channel_ids: ['off'], steps: [{}, {channel_ids: ['pager']}]})]), ['pager']);
});

test('the refused address is found in each of the node’s sentences, and the command is left out', () => {
  for (let round = 0; round < 2000; ++round) {
    const address = below(2) ? `10.${below(256)}.${below(256)}.${below(256)}` : `fd${below(90) + 10}::${below(65536).toString(16)}`;
    const hint = `an administrator can open it: statushivectl settings set allow_targets ${['', '+', '10.0.0.0/8,::1,'][below(3)]}${address}`;
    const refusal = `${address} is not public (private)`;
    for (const text of [hint, `nas resolves to ${address} (private), which this server may not contact`, `This server may not contact ${address} (private)`]) {
      assert.equal(blockedAddressIn(text), address);
    }
    assert.deepEqual([hint, `${refusal}; ${hint}`, refusal].map(withoutCommands), ['', refusal, refusal]);
  }
  for (const text of ['the operator can allow address ranges: allow_targets', 'set allow_targets +RANGE', 'allow_targets does not open them']) {
    assert.equal(blockedAddressIn(text), undefined);
  }
  assert.deepEqual(['it is not public (cloud metadata)', 'it is not public (private)'].map(isCloudMetadata), [true, false]);
});
