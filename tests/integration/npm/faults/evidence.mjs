// Collects what the checker judges: what the test did and received, and what the API shows afterwards.
import {isRow, valueOfRow} from './writers.mjs';

async function heartbeatsOf(node, id) {
  const all = [];
  for (let cursor = ''; cursor !== null;) {
    const page = await node.api('GET', `/api/monitors/${id}/heartbeats?limit=1000${cursor && `&cursor=${encodeURIComponent(cursor)}`}`);
    all.push(...page.heartbeats);
    cursor = page.next_cursor;
  }
  return all;
}

/// `calmSince` is the moment at which the last fault and the last outage were over.
export async function collectEvidence({cluster, world, writers, observed, calmSince}) {
  const [node] = cluster.nodes;
  const stored = {};
  const states = new Map();
  for (const each of cluster.nodes) {
    const monitors = await each.list('monitors');
    stored[each.name] = monitors.filter(isRow).map((monitor) => [monitor.name, valueOfRow(monitor)]);
    for (const {id, state} of monitors) states.set(id, [...states.get(id) ?? [], state]);
  }
  const [incidents, downtimes] = [await node.list('incidents'), await node.list('outages')];
  const targets = [];
  for (const [i, target] of [...world.targets.values()].entries()) {
    const heartbeats = await heartbeatsOf(cluster.nodes[i % cluster.nodes.length], target.id);
    const moments = (wanted) => heartbeats.filter(({state}) => state === wanted).map((one) => Date.parse(one.slot));
    targets.push({
      ...target,
      failures: moments('down'),
      isSeenUp: moments('up').some((moment) => moment >= calmSince) &&
                states.get(target.id)?.filter((state) => state === 'up').length === cluster.nodes.length,
      incidents: incidents.filter((one) => one.affected_monitor_ids.includes(target.id)).map(({status}) => status),
      downtimes: downtimes.filter((one) => one.monitor_id === target.id && one.state === 'down').length,
    });
  }
  return {
    targets, stored, messages: [...world.messages], rows: writers.rows, acknowledged: writers.acknowledged,
    observed: [...observed, ...writers.refusals.map((text) => ({kind: 'refused write', text})),
               ...cluster.crashes.map((text) => ({kind: 'crash', text}))],
  };
}
