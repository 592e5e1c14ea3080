// All that the table of checks asks. REQUIRES: root, in a network and with mounts of its own, where ports are free.
import {execSync} from 'node:child_process';
import dgram from 'node:dgram';
import fs from 'node:fs';
import http2 from 'node:http2';
import net from 'node:net';
import tls from 'node:tls';
import zlib from 'node:zlib';

import grpc from '@grpc/grpc-js';
import {SMTPServer} from 'smtp-server';
import {WebSocketServer} from 'ws';

import {eventually} from '../rig.mjs';
import {authority, certify, environmentAt, fileIn, serve, serveNginx, unpacked} from './programs.mjs';

const pem = (rig, name) => ({cert: fs.readFileSync(`${rig.folder}/${name}.crt`), key: fs.readFileSync(`${rig.folder}/${name}.key`)});

/// 127.0.0.7 is silent, and 127.0.0.8 answers every third ping.
function layNetwork(rig) {
  const rules = fileIn(rig, 'rules', `table ip t {\nchain in {\ntype filter hook input priority 0\nip daddr 127.0.0.7 drop
    ip daddr 127.0.0.8 icmp type echo-request icmp sequence != 0 drop\n}\n}\n`);
  execSync(`ip link set lo up && ip route add unreachable 10.9.0.1 && ip route add prohibit 10.9.0.2 && nft -f ${rules} &&
    mount --bind ${fileIn(rig, 'resolv.conf', 'nameserver 127.0.0.1\n')} /etc/resolv.conf`);
}

async function startNginx(rig) {
  certify(rig, 'root', authority);
  certify(rig, 'stranger', {...authority, by: 'stranger'});
  certify(rig, 'middle', authority);
  certify(rig, 'old', {...authority, from: -9, until: -1.5});
  const variants = {
    www: {by: 'middle', chain: ['middle']}, soon: {until: 3}, expired: {from: -9, until: -3.5}, early: {from: 2}, self: {by: 'self'},
    foreign: {by: 'stranger', chain: ['stranger']}, bare: {by: 'middle'}, stale: {by: 'old', chain: ['old']},
    other: {extensions: 'subjectAltName=DNS:else.test'}, client: {extensions: 'extendedKeyUsage=clientAuth'},
  };
  for (const [name, how] of Object.entries(variants)) certify(rig, name, how);
  const keys = (name) => `ssl_certificate ${name}.crt; ssl_certificate_key ${name}.key;`;
  const pages = `gzip on; gzip_types *; gzip_min_length 1;
    location / { return 200 'Welcome to the shop'; }
    location /echo { return 200 '$request_method $server_protocol <$http_authorization|$http_x_key|$http_x_team> $content_type $content_length $remote_addr'; }
    location /json { return 200 '{"state": "UP", "queues": [{"depth": 12.5}]}'; }
    location /503 { return 503; }
    location /to { return 302 $args; }
    location /loop { return 302 /loop; }`;
  await serveNginx(rig, 80, `server { listen 80; listen [::1]:80; listen 82 http2; ${pages} }
    ${Object.keys(variants).map((name) => `server { listen 443 ssl http2; server_name ${name}.shop.test; ${keys(name)} ${pages} }`).join('')}
    server { listen 444 ssl; ${keys('www')} ssl_protocols TLSv1.1; }
    server { listen 445 ssl; ssl_reject_handshake on; }
    server { listen 446 ssl; ${keys('www')} ssl_client_certificate root.crt; ssl_verify_client on; ${pages} }`);
}

async function startDistribution(rig) {
  // Some refuse to be root, and nobody else may be able to read the checkout.
  const at = `${rig.folder}/servers`;
  execSync(`cp -a ${unpacked}/. ${at} && mkdir ${at}/mysql && chown -R 65534 ${rig.folder}`);
  const env = environmentAt(at);
  const nobody = {env, uid: 65534, gid: 65534, cwd: rig.folder};
  execSync('initdb --no-sync -A trust -U postgres pg && cp -a pg standby && touch standby/standby.signal', nobody);
  execSync(`mosquitto_passwd -b -c logins ada 'pass word'`, nobody);
  const postgres = (folder, port, more) => serve(rig, port, `postgres -D ${folder} -p ${port} -k ${rig.folder} -h 127.0.0.1 -F ${more}`, nobody);
  const primary = await postgres('pg', 5432, '-l --ssl_cert_file=../www.crt --ssl_key_file=../www.key');
  await eventually('postgres', () => primary.log.includes('ready to accept'));
  await postgres('standby', 5433, '--hot_standby=off');
  await serve(rig, 6379, 'redis-server --requirepass sesame --tls-port 6380 --tls-cert-file www.crt --tls-key-file www.key --tls-auth-clients no', nobody);
  await serve(rig, 1883, `mosquitto -c ${fileIn(rig, 'mosquitto.conf', 'listener 1883\npassword_file logins\n')}`, nobody);
  // Since OpenSSH 9.8 and 10.0 sshd starts these programs, by absolute paths (sshd_config(5)).
  const helpers = Object.entries({SshdSessionPath: `${at}/usr/lib/openssh/sshd-session`, SshdAuthPath: `${at}/usr/lib/openssh/sshd-auth`})
    .filter(([, program]) => fs.existsSync(program)).map((option) => `${option.join(' ')}\n`).join('');
  await serve(rig, 2222, `${at}/usr/sbin/sshd -D -e -p 2222 -f ${fileIn(rig, 'sshd.conf', helpers)} -h ${rig.folder}/www.key`, nobody);
  await serve(rig, 8888, `tinyproxy -d -c ${fileIn(rig, 'proxy.conf', 'Port 8888\nBind 127.0.0.5\nTimeout 5\nBasicAuth ada sesame\n')}`, nobody);
  const mariadb = `--no-defaults --basedir=${at}/usr --datadir=${at}/mysql --skip-innodb --default-storage-engine=aria --socket=${at}/socket`;
  // Debian 12's MariaDB still names these files after MySQL.
  const brand = fs.existsSync(`${at}/usr/share/mariadb`) ? 'mariadb' : 'mysql';
  const tables = ['', '_data'].map((one) => fs.readFileSync(`${at}/usr/share/${brand}/${brand}_system_tables${one}.sql`)).join('');
  execSync(`mariadbd ${mariadb} --bootstrap`, {...nobody, stdio: 'pipe', input: `create database mysql;\nuse mysql;\n${tables}`});
  await serve(rig, 3306, `mariadbd ${mariadb}`, nobody);
  await serve(rig, 53, `dnsmasq -d -C /dev/null -R -h --local=/test/ --address=/shop.test/127.0.0.1 --host-record=dual.test,127.0.0.1,::1
    --host-record=xn--bcher-kva.test,127.0.0.1 --txt-record=text.test,v=spf1,-all --mx-host=text.test,mail.shop.test,10 --cname=alias.test,dual.test
    --srv-host=text.test,dual.test,5060 --caa-record=text.test,0,issue,ca.test --server=/broken.test/127.0.0.1#5353`, {env});
}

const head = (lines = '') => `HTTP/1.1 200 OK\r\n${lines}${lines && '\r\n'}\r\n`;
const bomb = zlib.gzipSync(Buffer.alloc(200e6));
const pour = (socket) => socket.write(Buffer.alloc(1 << 16, 'x'), (failed) => failed || setImmediate(pour, socket));
// One timer after the other: those of different lengths may overtake each other on a busy machine.
const dribble = (socket, [piece, ...rest], ms) => piece && setTimeout(() => socket.write(piece, () => dribble(socket, rest, ms)), ms).unref();

/// By the request's path.
const oddAnswers = {
  silent() {},
  reset: (socket) => socket.resetAndDestroy(),
  empty: (socket) => socket.end(),
  garbage: (socket) => socket.end('no HTTP at all\r\n\r\n'),
  cut: (socket) => socket.end(`${head('Content-Length: 100')}short`),
  dribble: (socket) => dribble(socket, [head('Content-Length: 30'), ...'x'.repeat(30)], 1000),
  slow: (socket) => dribble(socket, [head('Content-Length: 2'), 'ok'], 700),
  chunks: (socket) => dribble(socket, [head('Transfer-Encoding: chunked'), '3\r\nnee\r', '\n3', '\r\ndle\r\n'], 20),
  huge: (socket) => socket.write(head('Content-Length: 10000000000'), () => pour(socket)),
  headers: (socket) => socket.end(head(`X: ${'a'.repeat(64 << 10)}`)),
  more: (socket) => socket.end(head('X: more\r\n'.repeat(40000).trim())),
  bomb: (socket) => socket.end(Buffer.concat([Buffer.from(head('Content-Encoding: gzip')), bomb])),
  unpacked: (socket) => socket.end(`${head('Content-Encoding: gzip')}this is no gzip`),
  twice: (socket) => socket.end(`${head('Content-Length: 0')}HTTP/1.1 500 No\r\n\r\n`),
  feeds: (socket) => socket.write('HTTP/1.1 200\nContent-Length: 2\n\nok'),
};

function listen(port, talk) {
  net.createServer((socket) => talk(socket.on('error', () => {}).unref())).listen(port).unref();
}

function startOwn(rig) {
  listen(81, (socket) => socket.once('data', (text) => oddAnswers[/ \/(\w+)/.exec(text)?.[1]]?.(socket)));
  listen(83, (socket) => socket.resume().write(head('Content-Length: 0')));
  listen(447, (socket) => socket.once('data', (hello) => setTimeout(() => {
    const onward = net.connect(443, '127.0.0.1').on('error', () => {});
    onward.write(hello);
    socket.pipe(onward).pipe(socket);
  }, 700)));
  tls.createServer({...pem(rig, 'www'), requestCert: true}).listen(448).unref();
  // The answer to a ping shows that the client has read the head.
  http2.createServer(({stream}, answer) => answer.writeHead(200, {'Content-Length': 100})
    .write('short', () => stream.session?.ping(() => stream.close()))).listen(84).unref();
  listen(143, (socket) => socket.once('data', (text) => /STARTTLS/.test(text) &&
    socket.write('a OK Begin\r\n', () => new tls.TLSSocket(socket, {isServer: true, ...pem(rig, 'www')}).on('error', () => {}))).write('* OK Ready\r\n'));
  listen(144, (socket) => socket.end('* BYE Too busy\r\n'));
  // rcode2.broken.test gets that RCODE, others nothing.
  const names = dgram.createSocket('udp4', (question, from) => {
    question.writeUInt16BE(0x8180 | /rcode(\d)/.exec(question)?.[1], 2);
    if (question.includes('rcode')) names.send(question, from.port);
  }).bind(5353).unref();
}

async function startLibraries(rig) {
  const refusing = {onConnect: (_, done) => done(Object.assign(new Error('Come back later'), {responseCode: 421}))};
  for (const [port, more] of [[25, {}], [465, {secure: true}], [26, refusing]]) {
    new SMTPServer({...pem(rig, 'www'), disableReverseLookup: true, ...more}).on('error', () => {}).listen(port).unref();
  }
  const sockets = new WebSocketServer({port: 85, verifyClient: ({req}) => req.headers.authorization === 'Bearer sesame'});
  const health = new grpc.Server();
  const statuses = {'': 1, 'billing': 2};
  health.register('/grpc.health.v1.Health/Check', ({request}, done) => done(request in statuses ? null : {code: 5}, statuses[request]),
                  (status) => Buffer.from([8, status]), (bytes) => bytes.subarray(2), 'unary');
  const {cert, key} = pem(rig, 'www');
  await new Promise((done) => health.bindAsync('127.0.0.1:86', grpc.ServerCredentials.createInsecure(), done));
  await new Promise((done) => health.bindAsync('127.0.0.1:87', grpc.ServerCredentials.createSsl(null, [{cert_chain: cert, private_key: key}]), done));
  rig.endings.push(() => sockets.close(), () => health.forceShutdown());
}

/// Answers a client's certificate and key.
export async function startWorld(rig) {
  layNetwork(rig);
  await startNginx(rig);
  await startDistribution(rig);
  startOwn(rig);
  await startLibraries(rig);
  return Object.values(pem(rig, 'client')).join('');
}
