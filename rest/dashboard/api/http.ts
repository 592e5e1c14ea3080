/** Where the node is, with the prefix of a proxy; without a slash at its end. */
export const root = new URL('..', import.meta.url).pathname.slice(0, -1);

/** Longer than a node lets a handler take. */
const patienceMs = 35_000;
/** For so long after a change, other nodes are told to wait for it. */
const ownChangeMs = 10_000;

interface Said {
  code?: string;
  error?: string;
  error_description?: string;
  hint?: string;
  field?: string;
  /** Of a channel's test: the address that the guard refused. */
  blocked_address?: string;
}

/** An error of the API; with the code `unreachable`, that none answered. */
export class Failure extends Error {
  readonly code: string;
  readonly status: number;
  readonly requestId: string | undefined;
  readonly retryAfterMs: number;

  constructor(
    readonly said: Said = {},
    response?: Response,
  ) {
    super(said.error_description ?? said.error);
    this.code = said.code ?? 'unreachable';
    this.status = response?.status ?? 0;
    this.requestId = response?.headers.get('X-Request-Id') ?? undefined;
    this.retryAfterMs = Number(response?.headers.get('Retry-After')) * 1000 || 0;
  }
}

export const asFailure = (thrown: unknown): Failure => (thrown instanceof Failure ? thrown : new Failure());

export interface Sending {
  body?: unknown;
  headers?: Record<string, string>;
  signal?: AbortSignal;
}

let ownChange = {index: '', at: -Infinity};

/** One request. Throws a Failure unless it succeeds. */
export async function exchange(method: string, path: string, {body, headers, signal}: Sending = {}): Promise<Response> {
  const {apikey} = document.documentElement.dataset;
  const response = await fetch(root + path, {
    method: method.toUpperCase(),
    body: JSON.stringify(body),
    signal: signal ?? AbortSignal.timeout(patienceMs),
    // With the document's `no-referrer` some browsers send `Origin: null` (Fetch, 3.2).
    referrerPolicy: 'same-origin',
    headers: {
      ...(body !== undefined && {'Content-Type': 'application/json'}),
      ...(apikey && {apikey}),
      ...(performance.now() - ownChange.at < ownChangeMs && {'X-Index': ownChange.index}),
      ...headers,
    },
  }).catch(() => {
    throw new Failure();
  });
  const index = response.headers.get('X-Index');
  if (index) ownChange = {index, at: performance.now()};
  if (response.ok) return response;
  throw new Failure((await response.json().catch(() => ({}))) as Said, response);
}
