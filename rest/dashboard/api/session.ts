import {computed, effect, signal} from '@preact/signals';

import {asFailure, exchange, root} from './http';
import type {User} from './types';

// The slash at its end gives the cookie the right path below any prefix.
const route = '/auth/v1/session/';

export const user = signal<User | null>(null);
/** Under an open page: requests wait until the user has signed in again. */
export const hasEnded = signal(false);
export const mayWrite = computed(() => user.value?.role !== 'viewer');
export const isAdmin = computed(() => user.value?.role === 'admin');

let token = '';
export const accessToken = (): string => token;

async function take(response: Response): Promise<void> {
  const grant = (await response.json()) as {access_token: string; user: User};
  // Another tab signed in as somebody else: nothing of this page may be sent in their name.
  if (user.value && user.value.id !== grant.user.id) await new Promise(() => location.assign(`${root}/`));
  token = grant.access_token;
  user.value = grant.user;
  hasEnded.value = false;
}

export interface SignIn {
  email: string;
  password: string;
  otp?: string;
  stay: boolean;
  code?: string;
}

/** The identity provider's name, where there is one. */
export const {provider} = document.documentElement.dataset;
export const wayToProvider = (): string =>
  `${root}${route}provider?${new URLSearchParams({next: location.pathname.slice(root.length)})}`;

/** With the `code` of the first start's link, address and password become the administrator's. */
export async function signIn(body: SignIn): Promise<void> {
  await take(await exchange('post', route, {body}));
}

export async function signOut(): Promise<void> {
  await exchange('delete', route);
  location.assign(`${root}/login`);
}

/** By the cookie; answers whether it is still good. Also learns of another role. */
export async function resume(): Promise<boolean> {
  try {
    await take(await exchange('post', `${route}token`));
    return true;
  } catch (thrown) {
    if (asFailure(thrown).code === 'invalid_grant') return false;
    throw thrown;
  }
}

async function resumeOrAsk(): Promise<void> {
  if (await resume()) return;
  hasEnded.value = true;
  await new Promise<void>((signedIn) => {
    const stop = effect(() => {
      if (hasEnded.value) return;
      stop();
      signedIn();
    });
  });
}

let renewal: Promise<void> | undefined;

/** Gets another access token, once for all who ask meanwhile. */
export function renew(): Promise<void> {
  return (renewal ??= resumeOrAsk().finally(() => {
    renewal = undefined;
  }));
}
