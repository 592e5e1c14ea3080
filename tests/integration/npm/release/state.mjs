// Compares the replicated state of nodes row by row, with RocksDB's `ldb` (package rocksdb-tools).
// storage/log/log_records.hpp and storage/store/keys.hpp describe the layout.
import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {setTimeout as pause} from 'node:timers/promises';

import {eventually} from '../rig.mjs';

/// A column family as a map from keys to values, both in hexadecimal digits.
function scan(database, family) {
  const lines = execFileSync('ldb', [`--db=${database}`, `--column_family=${family}`, 'scan', '--hex'], {encoding: 'utf8', maxBuffer: 1 << 30});
  return new Map(lines.trim().split('\n').map((line) => line.replaceAll('0x', '').split(' : ')).map(([key, value]) => [key, value ?? '']));
}

function appliedIndex(database) {
  const mark = scan(database, 'default').get(Buffer.from('applied_mark').toString('hex').toUpperCase());
  return parseInt(mark.slice(2, 18), 16);
}

/// The rows of the live generation, without the generation's byte, which is each node's own.
function liveRows(database) {
  const all = scan(database, 'state');
  const generation = all.get('0000');
  all.delete('0000');
  return new Map([...all].filter(([key]) => key.startsWith(generation)).map(([key, value]) => [key.slice(2), value]));
}

/// Copies the control databases while all nodes are frozen. A clean stop would not do: each node that stops hands over
/// its shards, so the nodes would end at different entries of the log.
async function copyFrozen(nodes, folder) {
  for (const {pid} of nodes) process.kill(pid, 'SIGSTOP');
  try {
    await pause(100);  // Calls that are in the kernel end first.
    return nodes.map(({name, data}) => {
      const copy = path.join(folder, `${name}-control`);
      fs.rmSync(copy, {recursive: true, force: true});
      fs.cpSync(path.join(data, 'control'), copy, {recursive: true});
      return copy;
    });
  } finally {
    for (const {pid} of nodes) process.kill(pid, 'SIGCONT');
  }
}

/// Throws unless all nodes have the same rows at the same entry of the log. Answers {index, rows}, the latter a count.
export async function expectIdenticalState({nodes, folder}) {
  const copies = await eventually('all nodes at the same entry of the log', async () => {
    await pause(500);
    const taken = await copyFrozen(nodes, folder);
    return new Set(taken.map(appliedIndex)).size === 1 && taken;
  });
  const states = copies.map(liveRows);
  const keys = [...new Set(states.flatMap((rows) => [...rows.keys()]))];
  assert(keys.length > 0, 'no rows were read');
  const differences = keys.filter((key) => states.some((rows) => rows.get(key) !== states[0].get(key))).map((key) =>
    `table ${key.slice(0, 2)}, key ${key.slice(2)}:${states.map((rows, i) => `\n  ${nodes[i].name} ${rows.get(key) ?? 'has no such row'}`).join('')}`);
  assert(differences.length === 0, `${differences.length} of ${keys.length} rows differ:\n${differences.slice(0, 10).join('\n')}`);
  return {index: appliedIndex(copies[0]), rows: keys.length};
}
