// Starts a node of its own and runs every check against it: node run.mjs OUTPUT_FOLDER
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';

import {client} from './client.mjs';
import {examples} from './examples.mjs';
import {lint} from './lint.mjs';
import {email, password, running, startNode} from './nodes.mjs';
import {pages} from './pages.mjs';
import {probes} from './probes.mjs';
import {supabase} from './supabase.mjs';

const output = path.resolve(process.argv[2] ?? 'output');
fs.mkdirSync(output, {recursive: true});
const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'statushive-documents-'));
let failures = 0;
let passed = 0;

async function step(name, action) {
  const begin = Date.now();
  try {
    const outcome = await action();
    ++passed;
    console.log(`ok      ${name} (${Date.now() - begin} ms): ${outcome ?? 'done'}`);
  } catch (error) {
    ++failures;
    console.log(`FAILED  ${name} (${Date.now() - begin} ms)\n${error.message}`);
  }
}

let node;
try {
  node = await startNode(folder, 'node-a');
  /// A second node; its end tells that the cluster let it go.
  const join = (token) =>
      startNode(folder, 'node-b', ['--join', node.cluster, '--join-token', token]);
  const context = {base: node.base, email, password, output, join};
  await step('linter', () => lint(context));
  await step('generated client', () => client(context));
  await step('probes', () => probes(context));
  await step('supabase', () => supabase(context));
  await step('examples', () => examples(context));
  if (!process.argv.includes("no-browser")) await step("browser", () => pages(context));
} catch (error) {
  ++failures;
  console.log(`FAILED  ${error.message}`);
} finally {
  if (node) {
    await step('stop', node.stop);
    if (failures) console.log(`log of the node:\n${node.log().slice(-4000)}`);
  }
  // What a step that failed has left behind.
  for (const left of running) left.kill('SIGKILL');
  fs.rmSync(folder, {recursive: true, force: true});
}
console.log(`${passed} passed, ${failures} failed`);
process.exitCode = failures ? 1 : 0;
