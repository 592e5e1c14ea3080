// The type checker, against the API that a running node describes.
import assert from 'node:assert/strict';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import {createRequire} from 'node:module';
import test from 'node:test';
import openapiTS, {astToString} from 'openapi-typescript';

import {Rig} from '../rig.mjs';
import {load, packages, repository, sources} from './sources.mjs';

test('the dashboard fits the API', (t) => Rig.play(async (rig) => {
  await rig.start(1);
  const described = await rig.api('GET', '../openapi.json');

  await t.test('it has words for the codes of the API, and for no others', async () => {
    const {terms} = await load('words/en_terms.ts');
    const reasons = [...fs.readFileSync(`${repository}/proto/model/heartbeat.hpp`, 'utf8').matchAll(/failure_reason::(\w+), "/g)];
    assert.deepEqual(['none', ...Object.keys(terms.reasons)], reasons.map(([, name]) => name));
    assert.deepEqual(Object.keys(terms.actions).sort(), [...described.components.schemas.Audit.properties.action.enum].sort());
    const text = JSON.stringify(described);
    assert.deepEqual(Object.keys(terms.errors).filter((code) => !text.includes(`"${code}"`)), ['unreachable', 'test_failed']);
  });

  await t.test('its types check', async () => {
    const copy = `${process.argv[2]}/sources`;
    fs.rmSync(copy, {recursive: true, force: true});
    fs.cpSync(sources, copy, {recursive: true});
    fs.symlinkSync(packages, `${copy}/node_modules`);
    fs.writeFileSync(`${copy}/api/openapi.d.ts`, astToString(await openapiTS(described, {defaultNonNullable: false})));
    const tsc = createRequire(import.meta.url).resolve('typescript/bin/tsc');
    assert.equal(spawnSync(process.execPath, [tsc], {cwd: copy, stdio: 'inherit'}).status, 0);
  });
}));
