// One data directory goes back and forth between two builds of the same source, such as those for Debian 12 and 13, or
// for amd64 and arm64. Each build must check monitors and show everything that was stored before.
// STATUSHIVE_BIN_DIR and STATUSHIVE_OTHER_BIN_DIR name the builds. scripts/portability_test.sh runs this.
import assert from 'node:assert/strict';
import test from 'node:test';

import {email, password, startNode} from '../nodes.mjs';
import {eventually, Rig} from '../rig.mjs';
import {tablesIn} from './tables.mjs';

const {STATUSHIVE_BIN_DIR: own, STATUSHIVE_OTHER_BIN_DIR: other} = process.env;
// A killed node leaves its write-ahead logs for the next build to read, and a stopped one its tables.
const legs = [[own, 'stop'], [other, 'stop'], [own, 'kill'], [other, 'kill'], [own, 'stop']];

const heartbeatsOf = async (rig, id) => (await rig.api('GET', `monitors/${id}/heartbeats?limit=1000`)).heartbeats;

async function expectChecks(rig, name, url, state) {
  const {id} = await rig.monitor(name, url);
  await eventually(`${name} is ${state}`, async () =>
    (await rig.api('GET', `monitors/${id}`)).monitor.state === state && (await heartbeatsOf(rig, id)).length >= 3);
  return id;
}

test('a data directory moves to the other build and back, and both check monitors', () => Rig.play(async (rig) => {
  const site = await rig.server(({url}) => [url === '/up' ? 200 : 503]);
  const shown = new Map();
  for (const [leg, [build, ending]] of legs.entries()) {
    const node = await startNode(rig.folder, 'moved', ['--allow-target', '127.0.0.0/8'], {STATUSHIVE_BIN_DIR: build});
    rig.nodes = [node];
    rig.token = (await rig.api('POST', '../auth/v1/token?grant_type=password', {email, password})).access_token;
    for (const [id, before] of shown) assert.deepEqual((await heartbeatsOf(rig, id)).slice(-before.length), before);

    const added = [await expectChecks(rig, `Up ${leg}`, `${site.url}/up`, 'up'),
                   await expectChecks(rig, `Down ${leg}`, `${site.url}/down`, 'down')];
    const tables = tablesIn(node.data);
    await rig.api('POST', 'cluster/compact');
    await eventually('a table written by this build', () => tablesIn(node.data).some((one) => !tables.includes(one)));
    for (const id of [...shown.keys(), ...added]) shown.set(id, await heartbeatsOf(rig, id));
    console.log(`${build}: ${shown.size} monitors, ${[...shown.values()].flat().length} heartbeats, then ${ending}`);
    await node[ending]();
    rig.nodes = [];
  }
}));
