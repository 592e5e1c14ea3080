// The kinds of faults. `begin` causes one and answers the function that repairs it. It gets the cluster, the world, and
// these nodes: `leader`; `owner`, which checks a site that now fails; `sender`, which sends the messages; `any`,
// all nodes in a seeded order.
//
// A fault lasts at least `seconds`. Unless it takes the majority away (`reportSeconds` is null), it also lasts until the
// outages that began with it are reported, which must happen within `reportSeconds`.
import {setTimeout as pause} from 'node:timers/promises';

import {clusterPort, within} from './cluster.mjs';
import {bothWays, oneWay, receiverAddress, setFirewall, targetRange} from './network.mjs';

const withMajority = (begin, more = {}) => ({begin, seconds: 6, reportSeconds: 40, ...more});
/// Longer than a job's period and grace together.
const withoutMajority = (begin, seconds = 13) => ({begin, seconds, reportSeconds: null});

async function kill(nodes) {
  await Promise.all(nodes.map((node) => node.end()));
  return () => nodes.forEach((node) => node.start());
}

function freeze(node) {
  node.signal('SIGSTOP');
  return () => node.signal('SIGCONT');
}

function hangDisk(node) {
  node.setDiskHung(true);
  return () => node.setDiskHung(false);
}

async function block(rules) {
  await setFirewall(rules);
  return () => setFirewall();
}

const cutOff = (cluster, nodes) => bothWays(nodes, cluster.without(...nodes));
const noTargets = (node) => [`ip saddr ${node.address} ip daddr ${targetRange} drop`];

/// The node loses what it confirmed in the last seconds.
async function restoreOldSnapshot({owner}) {
  await owner.takeSnapshot();
  await pause(5000);
  await owner.restoreSnapshot();
  return () => {};
}

/// Once the majority checks its monitors, the node that is cut off gets 503 from the healthy sites, and it alone.
async function mislead({cluster, world, owner}) {
  const repair = await block({between: cutOff(cluster, [owner])});
  const hasNoShards = async () => (await cluster.without(owner)[0].api('GET', '/api/cluster/members'))
      .members.some(({name, shards}) => name === owner.name && shards === 0);
  if (await within(30, hasNoShards)) {
    await pause(3000);
    world.failsUnplanned = (site, from) => from === owner.address && site.name.startsWith('healthy-');
    await pause(4000);
    world.failsUnplanned = () => false;
    await pause(1000);
  }
  return repair;
}

export const kinds = {
  'kill-leader': withMajority(({leader}) => kill([leader])),
  'kill-two': withMajority(({owner, any}) => kill([owner, any.find((node) => node !== owner)])),
  'kill-majority': withoutMajority(({owner, any}) => kill(any.filter((node) => node !== owner).slice(0, 3))),
  'kill-all': withoutMajority(({any}) => kill(any), 3),
  'restart': withMajority(async ({owner}) => { await owner.end('SIGTERM'); return () => owner.start(); }, {seconds: 3}),
  'stop-leader': withMajority(({leader}) => freeze(leader)),
  'stop-one': withMajority(({owner}) => freeze(owner)),
  'hung-disk': withMajority(({owner}) => hangDisk(owner)),
  'hung-leader-disk': withMajority(({leader}) => hangDisk(leader)),
  'old-snapshot': withMajority(restoreOldSnapshot),
  'cut-leader': withMajority(({cluster, leader}) => block({between: cutOff(cluster, [leader])})),
  'cut-two': withMajority(({cluster, owner, any}) => block({between: cutOff(cluster, [owner, any.find((node) => node !== owner)])})),
  'cut-and-misled': withMajority(mislead),
  'unplug': withMajority(({cluster, owner}) => block({between: cutOff(cluster, [owner]), outward: noTargets(owner)})),
  'deaf-leader': withMajority(({cluster, leader}) => block({between: oneWay(cluster.without(leader), [leader])})),
  'mute-one': withMajority(({cluster, owner}) => block({between: oneWay([owner], cluster.without(owner))})),
  // Dropped packets soon stop TCP in both directions. Here the connections that the node opens keep working.
  'no-way-in': withMajority(({cluster, owner}) => block({between: oneWay(cluster.without(owner), [owner], `tcp dport ${clusterPort}`)})),
  'split-all': withoutMajority(({cluster, any}) => block({between: any.flatMap((node) => oneWay([node], cluster.without(node)))})),
  'no-targets': withMajority(({owner}) => block({outward: noTargets(owner)})),
  'no-receiver': withMajority(
      ({sender}) => block({outward: [`ip saddr ${sender.address} ip daddr ${receiverAddress} meta l4proto tcp reject with tcp reset`]}),
      {reportSeconds: 60}),
};
