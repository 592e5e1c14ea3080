// Clients of a node that choose their own address and what they trust.
import {once} from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import https from 'node:https';

import {certify} from '../checks/programs.mjs';

/// To a node, not its own machine.
export const outside = '127.0.0.2';

export const portOf = ({base}) => Number(new URL(base).port);

/// Answers the options that give a node a certificate for `NAME.test`, of the authority `root`.
export function pairFor(rig, name, more = {}) {
  const chain = certify(rig, name, {extensions: `subjectAltName=DNS:${name}.test`, ...more});
  return ['--tls-cert', chain, '--tls-key', chain.replace(/crt$/, 'key')];
}

export const trustOf = (rig) => fs.readFileSync(`${rig.folder}/root.crt`);

/// The answer as soon as it has its head; by TLS where there is a `ca`.
export async function open(port, path, {body, ...options} = {}) {
  const request = (options.ca ? https : http).request({host: '127.0.0.1', port, path, localAddress: outside, agent: false, ...options});
  const [answer] = await once(request.end(body), 'response');
  return Object.assign(answer, {certificate: answer.socket.getPeerCertificate?.()});
}

export async function ask(...all) {
  const answer = await open(...all);
  answer.text = '';
  for await (const part of answer.setEncoding('utf8')) answer.text += part;
  return answer;
}
