import type {VNode} from 'preact';

import {get, write} from '../api/client';
import {isAdmin} from '../api/session';
import {w} from '../words/current';
import {isCloudMetadata} from '../words/hints';
import {Button} from './controls';

/** Adds the address to the cluster's `allow_targets`. */
export async function allowTarget(address: string): Promise<void> {
  const {settings} = await get('/api/cluster/settings', {});
  await write('put', '/api/cluster/settings', {allow_targets: [...settings.allow_targets, address]});
}

interface AllowProps {
  /** What the guard refused. Without it nothing is shown. */
  address?: string | null;
  /** The node's sentence about it. */
  said: string;
  allow?: (address: string) => unknown;
}

/** The way past the address guard: a button for administrators, and for others the name of the setting. */
export function Allow({address, said, allow}: AllowProps): VNode | null {
  if (!address || isCloudMetadata(said)) return null;
  if (!isAdmin.value || !allow) return <p>{w.adminCanAllow(address)}</p>;
  return <Button act={() => allow(address)}>{w.allowTarget(address)}</Button>;
}
