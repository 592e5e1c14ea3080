import assert from 'node:assert/strict';
import fs from 'node:fs';

export const show = (name, value, unit) => console.log(`  ${name.padEnd(60)}${value.toFixed(1).padStart(11)} ${unit}`);

/// Seconds; proc(5), in ticks of 10 ms.
export function cpuOf({pid}) {
  const fields = fs.readFileSync(`/proc/${pid}/stat`, 'utf8').split(' ');
  return (Number(fields[13]) + Number(fields[14])) / 100;
}

/// Answers the monitors' ids.
export async function createAll(rig, count, fieldsOf) {
  const ids = [];
  while (ids.length < count) {
    const create = Array.from({length: Math.min(500, count - ids.length)}, (_, i) => ({name: `m${ids.length + i}`, ...fieldsOf(ids.length + i)}));
    for (const {id, error} of (await rig.api('POST', 'monitors/bulk', {create})).results) ids.push(id ?? assert.fail(error));
  }
  return ids;
}

/// Answers what sums the series of `name{label="value"`, without `statushive_`.
export async function metricsOf(rig) {
  const lines = (await (await rig.ask('GET', '../metrics')).text()).split('\n');
  return (wanted) => {
    const [name, label = ''] = wanted.split('{');
    return lines.filter((one) => one.split(/[{ ]/)[0] === `statushive_${name}` && one.includes(label)).reduce((sum, one) => sum + Number(one.split(' ').at(-1)), 0);
  };
}
