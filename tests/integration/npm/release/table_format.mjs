// RocksDB 9 writes table format 6 unless it is told otherwise, and Debian 12's RocksDB 7.8 reports that as corruption.
import assert from 'node:assert/strict';
import path from 'node:path';
import test from 'node:test';

import {eventually, Rig} from '../rig.mjs';
import {formatOf, tablesIn} from './tables.mjs';

test('both databases write tables that RocksDB 7.8 can read', () => Rig.play(async (rig) => {
  await rig.start(1);
  const {id} = await rig.monitor('Shop', (await rig.server()).url);
  await eventually('a heartbeat', async () => (await rig.api('GET', `monitors/${id}/heartbeats`)).heartbeats.length > 0);
  // After a crash, RocksDB turns its write-ahead logs into tables.
  const restart = await rig.kill('node-0');
  await restart();
  const node = rig.nodes.pop();
  await node.stop();

  const tables = tablesIn(node.data);
  assert.equal(new Set(tables.map((table) => path.dirname(table))).size, 2, tables.join());
  for (const table of tables) assert.equal(formatOf(table), 5, table);
}));
