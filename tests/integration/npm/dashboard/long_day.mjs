import {randomUUID} from 'node:crypto';

import {eventually} from '../rig.mjs';

/// Plays 24 hours with 900 outages each, an event a second, into the page, which changes screens meanwhile.
/// Answers the bytes of its heap after 8 hours and after 24. REQUIRES: at least 100 monitors, all up.
export async function heapOverADay(rig, proxy, {page, w}) {
  const overview = await rig.api('GET', 'overview');
  const ids = overview.monitors.id.slice(0, 100);
  const {incident: sample} = await rig.api('POST', 'incidents', {title: 'It is down', status: 'resolved'});
  const events = [];
  let stream;
  proxy.intercept = ({url}, response) => {
    const last = /api\/events.*last_event_id=\d+\.(\d+)/.exec(url)?.[1];
    // A page that reads anew gets the day from its beginning.
    if (!last) return url.includes('api/overview') && response.end(JSON.stringify({...overview, event_id: '0.0'}));
    response.writeHead(200, {'Content-Type': 'text/event-stream'}).write(`\n${events.slice(stream ? last : 0).join('')}`);
    return stream = response;
  };
  await page.evaluate(() => globalThis.dispatchEvent(new Event('online')));
  await eventually('the stream', () => stream);
  const tell = (event) => {
    events.push(`id: 0.${events.length + 1}\nevent: ${event.type}\ndata: ${JSON.stringify(event)}\n\n`);
    stream.write(events.at(-1));
  };
  const turn = (incident, from, to) => {
    tell({type: 'monitor_transitioned', monitor_id: incident.monitor_id, from, to, since: sample.started_at, reason: to === 'up' ? null : 'http_status'});
    tell({type: 'incident_updated', incident: {...incident, resolved_at: to === 'up' ? sample.resolved_at : null}});
  };
  const titled = (pattern) => eventually(`a title like ${pattern}`, async () => pattern.test(await page.title()));
  const browser = await page.context().newCDPSession(page);
  const heaps = [];
  for (let hour = 1; hour <= 24; ++hour) {
    await page.keyboard.type(hour % 2 ? 'gm' : 'gn');
    for (let wave = 1; wave <= 9; ++wave) {
      const open = ids.map((id) => ({...sample, id: randomUUID(), source: 'monitor', monitor_id: id, affected_monitor_ids: [id]}));
      open.forEach((one) => turn(one, 'up', 'down'));
      if (wave === 9) await titled(/^\(100\)/);
      open.forEach((one) => turn(one, 'down', 'up'));
    }
    await titled(hour % 2 ? new RegExp(`^.${w.monitors}`) : /^[^(]/);
    if (hour % 16 !== 8) continue;
    await browser.send('HeapProfiler.collectGarbage');
    heaps.push((await browser.send('Runtime.getHeapUsage')).usedSize);
  }
  return heaps;
}
