import {execFileSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';

/// A self-signed one for 127.0.0.1 with so many of its 90 days left, and the environment of a node
/// that trusts it. Of OpenSSL 3.0's commands, only `ca` can date one back.
export function certificate(folder, daysLeft) {
  const at = (name) => path.join(folder, name);
  const day = (days) =>
      `${new Date(Date.now() + days * 86400e3).toISOString().replace(/\D/g, '').slice(2, 14)}Z`;
  const openssl = (line) => execFileSync('openssl', line.split(' '), {cwd: folder, stdio: 'pipe'});
  fs.writeFileSync(at('index'), '');
  fs.writeFileSync(at('ca.cnf'),
                   '[own]\ndatabase=index\nserial=serial\npolicy=any\ncopy_extensions=copy\n' +
                   '[any]\nCN=supplied\n');
  openssl('req -new -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -keyout key.pem ' +
          '-subj /CN=test -addext subjectAltName=IP:127.0.0.1 -out request.pem');
  openssl('ca -batch -config ca.cnf -name own -selfsign -keyfile key.pem -in request.pem ' +
          '-rand_serial -md sha256 -notext -outdir . -out cert.pem ' +
          `-startdate ${day(daysLeft - 90)} -enddate ${day(daysLeft)}`);
  return {key: fs.readFileSync(at('key.pem')), cert: fs.readFileSync(at('cert.pem')),
          trust: {SSL_CERT_FILE: at('cert.pem')}};
}
