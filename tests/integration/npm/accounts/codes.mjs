import {createHmac} from 'node:crypto';

/// What an authenticator app shows (RFC 6238), `steps` half minutes from now.
export function codeOf(secret, steps = 0) {
  const bits = [...secret].map((one) => 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567'.indexOf(one).toString(2).padStart(5, '0')).join('');
  const counter = Buffer.alloc(8);
  counter.writeBigUInt64BE(BigInt(Math.floor(Date.now() / 30000) + steps));
  const hash = createHmac('sha1', Buffer.from(bits.match(/.{8}/g).map((one) => parseInt(one, 2)))).update(counter).digest();
  return String((hash.readUInt32BE(hash[19] & 15) & 0x7fffffff) % 1e6).padStart(6, '0');
}

export async function turnOn(rig, password) {
  const {secret} = await rig.api('GET', 'me/second-factor');
  const used = codeOf(secret);
  const made = await rig.api('POST', 'me/second-factor', {current_password: password, secret, otp: used});
  return {secret, used, recovery: made.recovery_codes};
}

/// `in`, or the code of the refusal.
export async function logIn({base}, credentials) {
  const answer = await fetch(`${base}/auth/v1/token?grant_type=password`, {method: 'POST', body: JSON.stringify(credentials),
                                                                            headers: {'Content-Type': 'application/json'}});
  return (await answer.json()).code ?? 'in';
}
