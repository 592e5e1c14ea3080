// The test's own network. The test runs in an outer namespace, which has no way to the host's network. That namespace
// routes between the nodes' namespaces, and has the addresses of the targets and of the receiver.
import {execFile, spawnSync} from 'node:child_process';
import fs from 'node:fs';

export const targetRange = '10.78.0.0/16';
export const receiverAddress = '10.79.0.1';
export const nodeAddress = (index) => `10.77.${index}.2`;
/// Each target has its own address, because a node compares a failure with what it sees of other hosts.
export const targetAddress = (index) => `10.78.${Math.floor(index / 250)}.${index % 250 + 1}`;

/// Runs a program to its end without blocking the test's servers. Rejects if it fails.
export function run(program, words, input = '') {
  return new Promise((resolve, reject) => {
    execFile(program, words, (failure) => (failure ? reject(failure) : resolve())).stdin.on('error', () => {}).end(input);
  });
}

/// Starts this script again in new namespaces, and returns only there. As it is the first process of its own PID
/// namespace, all nodes end with it, however it ends.
export function enterOuterNamespace() {
  if (process.pid === 1 && process.env.STATUSHIVE_IS_APART) {
    for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(1));
    return;
  }
  const apart = (...command) => spawnSync(
      'setpriv', ['--pdeathsig', 'KILL', 'unshare', '--net', '--pid', '--kill-child', '--mount-proc', ...command],
      {stdio: 'inherit', env: {...process.env, STATUSHIVE_IS_APART: '1'}}).status ?? 1;
  if (apart('true') !== 0) {
    console.error('error: this test needs namespaces of its own. Run it as root.');
    process.exit(2);
  }
  process.exit(apart(...process.argv));
}

/// Makes a namespace for each name, with the address `nodeAddress(index)`.
export async function layNetwork(names) {
  // Keeps the names of the namespaces private, so that runs can go side by side.
  fs.mkdirSync('/run/netns', {recursive: true});
  await run('mount', ['-t', 'tmpfs', 'tmpfs', '/run/netns']);
  fs.writeFileSync('/proc/sys/net/ipv4/ip_forward', '1');
  const ip = (options, lines) => run('ip', [...options, '-batch', '-'], `${lines.join('\n')}\n`);
  await ip([], ['link set lo up', `route add local ${targetRange} dev lo`, `address add ${receiverAddress}/32 dev lo`]);
  for (const [index, name] of names.entries()) {
    const router = `10.77.${index}.1`;
    await ip([], [`netns add ${name}`, `link add wire${index} type veth peer name eth0 netns ${name}`,
                  `address add ${router}/24 dev wire${index}`, `link set wire${index} up`]);
    await ip(['-netns', name], ['link set lo up', `address add ${nodeAddress(index)}/24 dev eth0`, 'link set eth0 up',
                                `route add default via ${router}`]);
  }
}

/// Replaces the router's rules: `between` applies to packets between nodes, `outward` to those for the test's servers.
export function setFirewall({between = [], outward = []} = {}) {
  const chain = (hook, rules) => `chain ${hook} {\ntype filter hook ${hook} priority 0\n${rules.join('\n')}\n}`;
  return run('nft', ['-f', '-'], `flush ruleset\ntable ip faults {\n${chain('forward', between)}\n${chain('input', outward)}\n}\n`);
}

const setOf = (nodes) => `{${nodes.map(({address}) => address).join(', ')}}`;

/// Rules that drop what goes from some nodes to others, and what goes either way.
export const oneWay = (from, to, only = '') => [`ip saddr ${setOf(from)} ip daddr ${setOf(to)} ${only} drop`];
export const bothWays = (some, others) => [...oneWay(some, others), ...oneWay(others, some)];
