// One round for each fault: outages begin around it, it is repaired, and the cluster must become healthy again.
import {setTimeout as pause} from 'node:timers/promises';

import {within} from './cluster.mjs';
import {kinds} from './kinds.mjs';
import {waysToFail} from './world.mjs';

const healingSeconds = 90;
const [lastingOutages, briefOutages] = [2, 3];

/// New sites for each round, so that every heartbeat and message belongs to exactly one outage.
async function addSites(world, number) {
  const sites = [];
  for (let i = 0; i < lastingOutages + briefOutages; ++i) sites.push(await world.addSite(`site-${number}-${i}`));
  return sites;
}

/// The node that made the site's latest check; nothing if there is none within 30 s.
async function ownerOf(cluster, site) {
  let owner;
  await within(30, async () => {
    const {heartbeats: [latest]} = await cluster.nodes[0].api('GET', `/api/monitors/${site.id}/heartbeats?limit=1`);
    return owner = cluster.named(latest?.node);
  });
  return owner;
}

/// The node that sends the channel's messages now, which an incident makes it show; nothing if none comes within 30 s.
async function senderOf(cluster, world, title) {
  const {incident} = await cluster.nodes[0].api('POST', '/api/incidents', {title: `Before ${title}`});
  await within(30, () => world.findMessage('incident.opened', incident));
  return cluster.nodes.find(({address}) => address === world.findMessage('incident.opened', incident)?.from);
}

/// Answers whether the cluster is fit for another round.
async function playRound({cluster, world, dice, observed, endings}, title, kind, sites) {
  const lasting = sites.slice(0, lastingOutages);
  const any = dice.shuffled(cluster.nodes);
  const owner = await ownerOf(cluster, lasting[0]);
  if (!owner) {
    observed.push({kind: 'not watched', text: `before ${title}: the new monitor ${lasting[0].name} is not checked`});
    return false;
  }
  const leader = await cluster.leader() ?? any[0];
  const sender = await senderOf(cluster, world, title) ?? any[0];

  // The first brief outage is under way when the fault begins; the others begin and end at any time around it.
  const hows = dice.shuffled(Object.keys(waysToFail));
  for (const [i, site] of sites.slice(lastingOutages).entries()) {
    endings.push(world.playOutage(site, title, {how: hows[i], afterMs: i === 0 ? 0 : dice.between(0, 5000), lengthMs: dice.between(2500, 7000)}));
  }
  await pause(dice.between(0, 1000));

  const began = Date.now();
  const beginning = kind.begin({cluster, world, leader, owner, sender, any});
  await pause(200);
  const ends = lasting.map((site) => world.beginOutage(site, title, 'status'));
  const isReported = (site) => world.findMessage('monitor.down', site);
  const reporting = kind.reportSeconds === null || within(kind.reportSeconds, () => lasting.every(isReported));
  const [repair, wasInTime] = await Promise.all([beginning, reporting, pause(kind.seconds * 1000 - (reporting === true ? 2500 : 0))]);
  if (!wasInTime) {
    const names = lasting.filter((site) => !isReported(site)).map(({name}) => name);
    observed.push({kind: 'late report', text: `${title}: no message about [${names}] within ${kind.reportSeconds} s, despite a majority`});
  }
  ends.forEach((end) => end());
  // Without a majority, the outages are over and seen to be over before anything can be committed.
  if (kind.reportSeconds === null) await pause(2500);
  await repair();

  const repaired = Date.now();
  const complaint = await cluster.awaitHealth(healingSeconds);
  if (complaint) observed.push({kind: 'no recovery', text: `${healingSeconds} s after ${title}: ${complaint}`});
  const seconds = (from, to) => ((to - from) / 1000).toFixed(1);
  console.log(`${new Date(began).toISOString()} ${title} (leader ${leader.name}, owner ${owner.name}, sender ${sender.name}): ` +
              `${seconds(began, repaired)} s, ${complaint ? 'not ' : ''}healthy ${seconds(repaired, Date.now())} s later`);
  return !complaint;
}

/// Plays the faults of these kinds until one is not recovered from, and answers how many it played. Adds to `observed`
/// the findings that only show at the time.
export async function playRounds(scene, names) {
  const endings = [];
  let played = 0;
  let sites = await addSites(scene.world, 1);
  for (const name of names) {
    // One round ahead, so that they have been seen up when their turn comes.
    const next = ++played < names.length ? await addSites(scene.world, played + 1) : [];
    if (!await playRound({...scene, endings}, `fault ${played} ${name}`, kinds[name], sites)) break;
    sites = next;
  }
  await Promise.all(endings);
  return played;
}
