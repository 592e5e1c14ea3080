import {render} from 'preact';

import {resume} from './api/session';
import {App} from './frame/app';
import {followAttention} from './frame/attention';
import {followKeys} from './frame/keys';
import {followAddress} from './frame/navigation';
import {findScreen} from './frame/routes';
import {followCluster} from './live/stream';
import {loadWords} from './words/current';

export async function run(): Promise<void> {
  await Promise.all([loadWords(), resume(), followAddress(findScreen)]);
  followCluster();
  followAttention();
  followKeys();
  render(<App />, document.body);
}
