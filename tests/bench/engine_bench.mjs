// CPU of a whole node for a check, beside blackbox_exporter with Prometheus. One nginx, a new connection for each check.
import assert from 'node:assert/strict';
import {setTimeout as pause} from 'node:timers/promises';

import {authority, certify, fileIn, serve, serveNginx, unpacked} from '../integration/npm/checks/programs.mjs';
import {freePort} from '../integration/npm/nodes.mjs';
import {Rig} from '../integration/npm/rig.mjs';
import {cpuOf, createAll, metricsOf, show} from './report.mjs';

// OpenSSL's own defaults for the programs below, so that they exchange keys by X25519 as Go does, whatever the machine prefers.
process.env.OPENSSL_CONF = '/dev/null';

await Rig.play(async (rig) => {
  const [plain, secure, exporter, prometheus] = await Promise.all([0, 0, 0, 0].map(freePort));
  const env = {SSL_CERT_FILE: certify(rig, 'root', authority)};
  certify(rig, 'middle', authority);
  certify(rig, 'www', {by: 'middle', chain: ['middle']});
  await serveNginx(rig, plain, `server { listen 127.0.0.1:${plain} backlog=4096; listen 127.0.0.1:${secure} ssl;
    ssl_certificate www.crt; ssl_certificate_key www.key; location / { return 200 ok; } location /count { stub_status; } }`);
  const served = async () => Number(/ (\d+) \n/.exec((await (await fetch(`http://127.0.0.1:${plain}/count`)).text()).split('requests')[1])[1]);

  /// Microseconds for each request that nginx has seen.
  async function costOf(...programs) {
    const figures = async () => [programs.reduce((sum, one) => sum + cpuOf(one), 0), await served()];
    await pause(8000);
    const [cpu, requests] = await figures();
    await pause(15000);
    const after = await figures();
    return (after[0] - cpu) * 1e6 / (after[1] - requests);
  }

  async function ours(url, count) {
    const ids = await createAll(rig, count, (i) => ({url: `${url}/${i}`, interval_seconds: 1}));
    const cost = await costOf(rig.nodes[0]);
    assert.equal((await metricsOf(rig))('check_failures_total'), 0);
    await rig.api('POST', 'monitors/bulk', {delete: ids});
    return cost;
  }

  async function theirs(url, count) {
    const modules = fileIn(rig, 'modules.yml', 'modules: {http_2xx: {prober: http}}');
    const jobs = fileIn(rig, 'jobs.yml', JSON.stringify({scrape_configs: [{
      job_name: 'probe', scrape_interval: '1s', metrics_path: '/probe',
      static_configs: Array.from({length: count}, (_, i) => ({targets: [`127.0.0.1:${exporter}`], labels: {__param_target: `${url}/${i}`, instance: `${i}`}})),
    }]}));
    const both = [
      await serve(rig, exporter, `${unpacked}/usr/bin/prometheus-blackbox-exporter --config.file=${modules} --web.listen-address=127.0.0.1:${exporter}`, {env}),
      await serve(rig, prometheus, `prometheus --config.file=${jobs} --storage.tsdb.path=tsdb${count} --web.listen-address=127.0.0.1:${prometheus}`),
    ];
    const cost = await costOf(...both);
    for (const one of both) one.kill();
    return cost;
  }

  await rig.start(1, [], env);
  // Theirs gets as many as fit two cores.
  for (const [name, url, count, theirCount] of [['HTTP', `http://127.0.0.1:${plain}`, 2000, 500], ['TLS 1.3', `https://127.0.0.1:${secure}`, 400, 200]]) {
    const cost = await ours(url, count);
    show(`${name}, ${count} a second`, cost, 'us CPU');
    const other = await theirs(url, theirCount);
    show(`blackbox_exporter with Prometheus, ${theirCount} a second`, other, `us CPU, ${(other / cost).toFixed(1)} times`);
  }
});
