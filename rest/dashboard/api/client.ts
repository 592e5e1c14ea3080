import {asFailure, exchange, type Sending} from './http';
import {accessToken, renew} from './session';
import type {Answer, Body, Method, Parameters, Path} from './types';

/** An election takes a few seconds, and a node asks for a second between tries. */
const triesMax = 4;

/** In the user's name; an ended session only delays it. */
export async function request(method: string, path: string, sending: Sending = {}): Promise<Response> {
  const once = (): Promise<Response> =>
    exchange(method, path, {...sending, headers: {...sending.headers, Authorization: `Bearer ${accessToken()}`}});
  try {
    return await once();
  } catch (thrown) {
    if (asFailure(thrown).code !== 'invalid_token') throw thrown;
    await renew();
    return once();
  }
}

/** The latest change that did not succeed. Sent again, it has the same key and so happens once. */
let unsettled = {what: '', key: ''};

export async function write(method: string, path: string, body: unknown, revision?: string): Promise<Response> {
  const what = JSON.stringify([path, body]);
  const key = unsettled.what === what ? unsettled.key : crypto.getRandomValues(new Uint32Array(4)).join('-');
  const headers = {'Idempotency-Key': key, ...(revision && {'If-Match': revision})};
  for (let tries = 1; ; ++tries) {
    try {
      const response = await request(method, path, {body, headers});
      if (unsettled.key === key) unsettled = {what: '', key: ''};
      return response;
    } catch (thrown) {
      unsettled = {what, key};
      const {status, retryAfterMs} = asFailure(thrown);
      if (status !== 503 || retryAfterMs === 0 || tries === triesMax) throw thrown;
      await new Promise((later) => setTimeout(later, retryAfterMs));
    }
  }
}

/** Parameters fill the path's holes; the others are its query. */
export function target(path: string, parameters: object): string {
  const query = new URLSearchParams();
  for (const [name, value] of Object.entries(parameters)) {
    if (path.includes(`{${name}}`)) path = path.replace(`{${name}}`, encodeURIComponent(String(value)));
    else if (value !== undefined) query.set(name, String(value));
  }
  return query.size > 0 ? `${path}?${query}` : path;
}

export async function get<P extends Path<'get'>>(path: P, parameters: Parameters<'get', P>): Promise<Answer<'get', P>> {
  return (await (await request('get', target(path, parameters))).json()) as Answer<'get', P>;
}

export async function send<M extends Exclude<Method, 'get'>, P extends Path<M>>(
  method: M,
  path: P,
  parameters: Parameters<M, P>,
  body?: Body<M, P>,
): Promise<Answer<M, P>> {
  const response = await write(method, target(path, parameters), body);
  return (response.status === 204 ? undefined : await response.json()) as Answer<M, P>;
}
