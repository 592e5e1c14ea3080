// node sbom.mjs VERSION PACKAGE...: prints a bill of materials (CycloneDX 1.5) of these Debian packages, as they are
// installed, and of the dashboard's.
import {execFileSync} from 'node:child_process';
import fs from 'node:fs';

const [version, ...packages] = process.argv.slice(2);
const library = (name, its, purl) => ({type: 'library', name, version: its, purl});
const release = /^VERSION_ID="?(\d+)/m.exec(fs.readFileSync('/etc/os-release', 'utf8'))[1];

const debian = execFileSync('dpkg-query', ['-W', '-f', '${Package} ${Version} ${Architecture}\n', ...packages], {encoding: 'utf8'})
  .trim().split('\n').map((line) => line.split(' '))
  .map(([name, its, arch]) => library(name, its, `pkg:deb/debian/${encodeURIComponent(name)}@${encodeURIComponent(its)}?arch=${arch}&distro=debian-${release}`));

const locked = JSON.parse(fs.readFileSync(new URL('../rest/dashboard/package-lock.json', import.meta.url))).packages;
const npm = Object.entries(locked).filter(([place]) => place && !place.includes('esbuild')).map(([place, {version: its}]) => {
  const name = place.replace('node_modules/', '');
  return library(name, its, `pkg:npm/${name.replace('@', '%40')}@${its}`);
});

console.log(JSON.stringify({bomFormat: 'CycloneDX', specVersion: '1.5', version: 1,
                            metadata: {component: {type: 'application', name: 'statushive', version}}, components: [...debian, ...npm]}, null, 1));
