// Ways to break a promise behind the cluster's back. Each must make the run fail, which shows that the checker works.
import {within} from './cluster.mjs';

export const sabotages = {
  /// The receiver accepts the first message about the end of an outage, and loses it and its repeats.
  message({world}) {
    let lost;
    world.drops = ({key, event}) => event.type === 'monitor.up' && key === (lost ??= key);
  },

  /// A site fails that the checker takes for healthy.
  async site({world}) {
    const victim = world.targets.get('healthy-0');
    world.failsUnplanned = (site) => site === victim;
    await within(30, () => world.findMessage('monitor.down', victim));
    world.failsUnplanned = () => false;
  },

  /// A row whose last write was acknowledged is deleted.
  async write({cluster, writers}) {
    let victim;
    await within(60, () => victim = writers.rows.find(({isFinished, allowed}) => isFinished && !allowed.includes(null)));
    await cluster.nodes[0].api('DELETE', `/api/monitors/${victim.id}`);
  },
};
