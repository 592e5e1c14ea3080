// The black-box fault test: five real nodes under seeded faults, judged only by what clients and a receiver see.
// scripts/soak.sh starts it, and docs/contributing.md describes it. It needs root and gcc, and no npm package.
// Exit codes: 0 passed, 1 failed, 2 could not be run.
import fs from 'node:fs';
import path from 'node:path';
import {monitorEventLoopDelay} from 'node:perf_hooks';
import {setTimeout as pause} from 'node:timers/promises';

import {judge} from './checker.mjs';
import {Cluster} from './cluster.mjs';
import {Dice} from './dice.mjs';
import {collectEvidence} from './evidence.mjs';
import {enterOuterNamespace} from './network.mjs';
import {readOptions, usage} from './options.mjs';
import {playRounds} from './rounds.mjs';
import {sabotages} from './sabotage.mjs';
import {World} from './world.mjs';
import {Writers} from './writers.mjs';

const [healthySites, jobs] = [12, 5];
/// After the last fault: how long false alarms get to appear, and how long missing messages get to arrive.
const [calmMs, patienceMs] = [15000, 60000];
const findingsShownOfAKind = 10;

async function play(options, cluster) {
  await cluster.start();
  const world = new World(cluster);
  await world.start();
  for (let i = 0; i < healthySites; ++i) await world.addSite(`healthy-${i}`);
  for (let i = 0; i < jobs; ++i) await world.addJob(`job-${i}`);
  const scene = {cluster, world, writers: new Writers(cluster, options.seed), dice: new Dice(options.seed), observed: []};
  if (options.sabotage) await sabotages[options.sabotage](scene);
  const faults = await playRounds(scene, scene.dice.deal(options.kinds, options.faults));
  await scene.writers.stop();

  const calmSince = Date.now();
  await pause(calmMs);
  for (;; await pause(5000)) {
    const evidence = await collectEvidence({...scene, calmSince});
    const {findings, counts} = judge(evidence);
    if (findings.length > evidence.observed.length && Date.now() < calmSince + patienceMs) continue;
    world.stopJobs();
    fs.writeFileSync(path.join(cluster.folder, 'evidence.json'), JSON.stringify({options, findings, ...evidence}, null, 1));
    return {findings, counts: {faults, ...counts, 'pushes': world.pushes.sent, 'accepted pushes': world.pushes.accepted}};
  }
}

function printFindings(findings) {
  for (const kind of new Set(findings.map((one) => one.kind))) {
    const all = findings.filter((one) => one.kind === kind);
    console.log(`${kind}: ${all.length}`);
    for (const {text} of all.slice(0, findingsShownOfAKind)) console.log(`  ${text}`);
  }
}

let options;
let program;
try {
  options = readOptions(process.argv.slice(2));
  if (options.help) {
    console.log(usage);
    process.exit(0);
  }
  program = path.resolve(process.env.STATUSHIVE_BIN_DIR ?? '.', 'statushived');
  if (!fs.existsSync(program)) throw new Error(`${program} does not exist; STATUSHIVE_BIN_DIR must name the folder of the binaries`);
} catch (error) {
  console.error(`error: ${error.message}\n${usage}`);
  process.exit(2);
}

enterOuterNamespace();
fs.mkdirSync(options.output, {recursive: true});
const cluster = new Cluster(fs.mkdtempSync(path.resolve(options.output, `faults-${options.seed}-`)), program);
console.log(`seed ${options.seed}, ${options.faults} faults; logs and evidence are in ${cluster.folder}`);
const delay = monitorEventLoopDelay();
delay.enable();
let hasPassed = false;
try {
  const {findings, counts} = await play(options, cluster);
  for (const [name, count] of Object.entries(counts)) console.log(`${String(count).padStart(7)}  ${name}`);
  printFindings(findings);
  hasPassed = findings.length === 0;
} catch (error) {
  console.error(error, ...cluster.crashes);
}
await cluster.end();
if (hasPassed) for (const {data} of cluster.nodes) fs.rmSync(data, {recursive: true});
// A delay of seconds means that the machine was too busy for the test's own sites and jobs to be punctual.
console.log(`${hasPassed ? 'PASS' : 'FAIL'}: seed ${options.seed}, ${Math.round(process.uptime())} s; ` +
            `the test's own longest delay was ${(delay.max / 1e9).toFixed(1)} s`);
process.exit(hasPassed ? 0 : 1);
