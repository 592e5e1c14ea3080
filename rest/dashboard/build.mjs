// node build.mjs PACKAGES TABLE: bundles the dashboard and writes its files, packed, as rows of dashboard_file.
import {createHash} from 'node:crypto';
import fs from 'node:fs';
import {createRequire} from 'node:module';
import path from 'node:path';
import {fileURLToPath} from 'node:url';
import zlib from 'node:zlib';

const [packages, table] = process.argv.slice(2).map((one) => path.resolve(one));
const here = path.dirname(fileURLToPath(import.meta.url));
const esbuild = createRequire(path.join(packages, 'package.json'))('esbuild');
const read = (name) => fs.readFileSync(path.join(here, name), 'utf8');

/** The colours of states are those of the status pages. */
function palette() {
  const entries = [...read('../public/palette.cpp').matchAll(/\{"([\w-]+)", rgb\(0x(\w+)\), rgb\(0x(\w+)\)\}/g)];
  if (entries.length === 0) throw new Error('palette.cpp has no colours in the known form');
  return `:root{${entries.map(([, name, light, dark]) => `--${name}:light-dark(#${light},#${dark})`).join(';')}}`;
}

const files = new Map();

/** Answers the outputs by path. */
async function bundle(entry, more = {}) {
  const {outputFiles, metafile} = await esbuild.build({
    absWorkingDir: here,
    entryPoints: [entry],
    nodePaths: [path.join(packages, 'node_modules')],
    outdir: '.',
    bundle: true,
    format: 'esm',
    target: 'es2022',
    minify: true,
    charset: 'utf8',
    legalComments: 'none',
    entryNames: '[name].[hash]',
    chunkNames: '[name].[hash]',
    assetNames: '[name].[hash]',
    loader: {'.svg': 'file'},
    write: false,
    metafile: true,
    ...more,
  });
  for (const file of outputFiles) files.set(path.basename(file.path), file.text);
  return metafile.outputs;
}

function addHashed(name, text) {
  const hashed = name.replace('.', `.${createHash('sha256').update(text).digest('hex').slice(0, 8)}.`);
  files.set(hashed, text);
  return hashed;
}

await bundle('start.ts', {entryNames: '[name]'});
const style = Object.keys(await bundle('style/all.css', {banner: {css: palette()}})).find((name) =>
  name.endsWith('.css'),
);
const scripts = await bundle('main.tsx', {splitting: true});
const main = Object.keys(scripts).find((name) => scripts[name].entryPoint === 'main.tsx');
const needed = scripts[main].imports.filter(({kind}) => kind === 'import-statement').map((one) => one.path);
const icon = [...files.keys()].find((name) => name.startsWith('hive.'));
const manifest = addHashed(
  'app.webmanifest',
  JSON.stringify({
    name: 'StatusHive',
    start_url: '../',
    scope: '../',
    display: 'standalone',
    icons: [{src: icon, sizes: 'any', type: 'image/svg+xml'}],
  }),
);
const licences = addHashed(
  'licences.txt',
  ['preact', '@preact/signals', 'lucide', 'eventsource-parser', 'uqr']
    .map((name) => `${name}\n\n${fs.readFileSync(path.join(packages, 'node_modules', name, 'LICENSE'))}`)
    .join('\n\n'),
);
const preloads = [main, ...needed].map((name) => `<link rel="modulepreload" href="{{app}}/${name}">`).join('\n');
// The other holes are filled for each request.
const holes = {style, main, icon, manifest, licences, preloads};
files.set(
  'index.html',
  read('index.html').replace(/\{\{(\w+)\}\}/g, (hole, name) => holes[name] ?? hole),
);

const mediaTypes = {
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.html': 'text/html',
  '.txt': 'text/plain',
  '.svg': 'image/svg+xml',
  '.webmanifest': 'application/manifest+json',
};
const literal = (bytes) => `{"${bytes.toString('hex').replace(/../g, '\\x$&')}", ${bytes.length}}`;
fs.writeFileSync(
  table,
  [...files]
    .map(
      ([name, text]) =>
        `{"${name}", "${mediaTypes[path.extname(name)]}; charset=utf-8", ${Buffer.byteLength(text)},\n` +
        ` ${literal(zlib.gzipSync(text, {level: 9}))},\n ${literal(zlib.brotliCompressSync(text))}},\n`,
    )
    .join(''),
);
