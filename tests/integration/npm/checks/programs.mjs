// Servers of the distribution: nginx, and what scripts/unpack_servers.sh has unpacked.
import {execFileSync, spawn} from 'node:child_process';
import {once} from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import path from 'node:path';

import {eventually} from '../rig.mjs';

export const unpacked = path.join(process.env.STATUSHIVE_SOURCE_DIR, 'build/servers');

/// PostgreSQL's programs are in a folder that is named after its major version.
const postgresFolders = (root) => fs.readdirSync(`${root}/usr/lib/postgresql`).map((version) => `lib/postgresql/${version}/bin`);

/// For the programs below `root`, with the libraries that the machine lacks.
export const environmentAt = (root) => ({
  PATH: ['bin', 'sbin', ...postgresFolders(root)].map((one) => `${root}/usr/${one}:`).join('') + process.env.PATH,
  LD_LIBRARY_PATH: fs.readdirSync(`${root}/usr/lib`).filter((one) => one.includes('-linux-')).map((one) => `${root}/usr/lib/${one}`).join(':'),
});

export function fileIn(rig, name, text) {
  fs.writeFileSync(path.join(rig.folder, name), text);
  return path.join(rig.folder, name);
}

const isListening = (port) => new Promise((say) => {
  const probe = net.connect(port, '127.0.0.1', () => say(probe.end().resume())).on('error', () => say(false));
});

/// Answers the process as soon as it takes connections.
export async function serve(rig, port, command, options = {}) {
  const [program, ...words] = command.split(/\s+/);
  const child = spawn(program, words, {cwd: rig.folder, stdio: ['ignore', 'ignore', 'pipe'], ...options});
  child.log = '';
  child.stderr.on('data', (text) => { child.log += text; });
  const ended = once(child, 'exit');
  rig.endings.push(() => child.kill() && ended);
  await eventually(program, () => {
    if (child.exitCode !== null) throw new Error(`${program} ended: ${child.log}`);
    return isListening(port);
  });
  return child;
}

export function serveNginx(rig, port, servers) {
  const temporary = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((one) => `${one}_temp_path ${rig.folder};`).join('');
  const file = fileIn(rig, 'nginx.conf', `daemon off; master_process off; pid nginx.pid; error_log stderr; events { worker_connections 4096; }
    http { access_log off; ssl_protocols TLSv1.2 TLSv1.3; ${temporary} ${servers} }`);
  return serve(rig, port, `/usr/sbin/nginx -e stderr -p ${rig.folder} -c ${file}`);
}

/// Writes NAME.crt with the chain behind it, and NAME.key. `from` and `until` are days from now.
export function certify(rig, name, {by = 'root', from = -1, until = 90, extensions = 'subjectAltName=DNS:*.shop.test,IP:127.0.0.1', chain = []} = {}) {
  const openssl = (words) => execFileSync('openssl', words.split(' '), {cwd: rig.folder, stdio: 'pipe', encoding: 'utf8'});
  const moment = (days) => new Date(Date.now() + days * 86400e3).toISOString().replace(/[-:T]|\.\d+/g, '');
  fileIn(rig, 'index', '');
  fileIn(rig, 'ca.conf', `[ca]\ndefault_ca=own\n[own]\ndatabase=index\nnew_certs_dir=.\nrand_serial=yes\ndefault_md=sha256\npolicy=any
x509_extensions=more\n[any]\ncommonName=supplied\n[more]\n${extensions}\n`);
  openssl(`req -new -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout ${name}.key -subj /CN=${name} -out request`);
  const signer = by === name ? '-selfsign' : `-cert ${by}.crt`;
  const own = openssl(`ca -batch -notext -config ca.conf -in request ${signer} -keyfile ${by}.key -startdate ${moment(from)} -enddate ${moment(until)}`);
  return fileIn(rig, `${name}.crt`, own + chain.map((one) => fs.readFileSync(path.join(rig.folder, `${one}.crt`))).join(''));
}

export const authority = {extensions: 'basicConstraints=critical,CA:true'};
