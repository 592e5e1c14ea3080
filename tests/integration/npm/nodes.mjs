// Real nodes. STATUSHIVE_BIN_DIR says where statushived is.
import {execFile, spawn} from 'node:child_process';
import net from 'node:net';
import path from 'node:path';

export const email = 'admin@example.com';
export const password = 'a password for tests';

// Below ip_local_port_range (ip(7)): of those the kernel may give the same to somebody else.
let nextPort = 11000 + process.pid % 20000;

export function freePort() {
  const port = nextPort++;
  return new Promise((resolve, reject) => {
    const probe = net.createServer().on('error', (error) => (error.code === 'EADDRINUSE' ? resolve(freePort()) : reject(error)));
    probe.listen(port, '127.0.0.1', () => probe.close(() => resolve(port)));
  });
}

/// statushivectl on the machine of that node.
export function ctl(node, words, input = '') {
  const env = {...process.env, STATUSHIVE_DATA_DIR: node.data, XDG_CONFIG_HOME: `${node.data}-home`};
  return new Promise((resolve) => {
    execFile(path.join(process.env.STATUSHIVE_BIN_DIR ?? '.', 'statushivectl'), words, {env},
             (failure, output, errors) => resolve({code: failure?.code ?? 0, output, errors})).stdin.on('error', () => {}).end(input);
  });
}

export const running = new Set();

/// A node with a data folder of its own. Its end is awaited and judged.
export async function startNode(folder, name, options = [], environment = {}, cluster = null) {
  const program = path.join(environment.STATUSHIVE_BIN_DIR ?? process.env.STATUSHIVE_BIN_DIR ?? '.', 'statushived');
  const data = path.join(folder, name);
  cluster ??= `127.0.0.1:${await freePort()}`;
  const node = spawn(program,
                     ['--data-dir', data, '--http', '127.0.0.1:0',
                      '--node-name', name, '--cluster', cluster, ...options],
                     {env: {...process.env, STATUSHIVE_ADMIN_EMAIL: email,
                            STATUSHIVE_ADMIN_PASSWORD: password, ...environment},
                      stdio: ['ignore', 'pipe', 'pipe']});
  running.add(node);
  let log = '';
  let printed = '';
  node.stderr.on('data', (text) => { log += text; });
  const ended = new Promise((resolve) => {
    node.on('error', (error) => { log += error.message; resolve(-1); });
    node.on('close', (code, signal) => resolve(code ?? signal));
    node.on('exit', () => running.delete(node));
  });
  const ready = new Promise((resolve) => {
    node.stdout.on('data', (text) => {
      printed += text;
      const found = /^statushived ready http=(\S+)/m.exec(printed);
      if (found) resolve(`http://${found[1]}`);
    });
  });
  const tooLate = new Promise((resolve) => setTimeout(resolve, 60000, null).unref());
  const base = await Promise.race([ready, ended.then(() => null), tooLate]);
  if (!base) {
    node.kill('SIGKILL');
    throw new Error(`the node did not get ready:\n${log.slice(-4000)}`);
  }
  const stop = async () => {
    node.kill('SIGTERM');
    const patience = setTimeout(() => node.kill('SIGKILL'), 20000);
    const code = await ended;
    clearTimeout(patience);
    if (code !== 0 || /Sanitizer|runtime error:/.test(log)) {
      throw new Error(`the node ended with ${code}:\n${log.slice(-4000)}`);
    }
  };
  const kill = () => node.kill('SIGKILL') && ended;
  const again = () => startNode(folder, name, options, environment, cluster);
  return {name, data, pid: node.pid, base, cluster, stop, kill, again, ended, log: () => log};
}
