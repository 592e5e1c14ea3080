// The command line of the fault test.
import {randomInt} from 'node:crypto';
import os from 'node:os';
import {parseArgs} from 'node:util';

import {kinds} from './kinds.mjs';
import {sabotages} from './sabotage.mjs';

export const usage = `usage: STATUSHIVE_BIN_DIR=DIR node run.mjs [options]
  --seed NUMBER    fixes the faults and the schedule of outages, but not ids or timing; random by default
  --faults NUMBER  how many faults; 60 by default
  --kinds A,B      only these kinds: ${Object.keys(kinds).join(', ')}
  --output DIR     where a new folder gets the logs and the evidence; the temporary directory by default
  --sabotage WHAT  breaks a promise on purpose, so that the run must fail: ${Object.keys(sabotages).join(', ')}`;

/// Throws an error that names the option, its value and what is allowed.
export function readOptions(args) {
  const text = {type: 'string'};
  const {values} = parseArgs({args, options: {seed: text, faults: text, kinds: text, output: text, sabotage: text, help: {type: 'boolean'}}});
  const number = (name, least, otherwise) => {
    const value = values[name] ?? String(otherwise);
    if (!/^\d{1,9}$/.test(value) || Number(value) < least) throw new Error(`--${name} is "${value}", but must be a whole number from ${least} to 999999999`);
    return Number(value);
  };
  const choice = (name, value, all) => {
    if (!Object.hasOwn(all, value)) throw new Error(`--${name} has "${value}", but takes only ${Object.keys(all).join(', ')}`);
    return value;
  };
  return {
    seed: number('seed', 0, randomInt(1e9)),
    faults: number('faults', 1, 60),
    kinds: (values.kinds?.split(',') ?? Object.keys(kinds)).map((name) => choice('kinds', name, kinds)),
    output: values.output ?? os.tmpdir(),
    sabotage: values.sabotage === undefined ? null : choice('sabotage', values.sabotage, sabotages),
    help: values.help ?? false,
  };
}
