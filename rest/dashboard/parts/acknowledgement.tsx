import {Check} from 'lucide';
import type {VNode} from 'preact';

import {send} from '../api/client';
import {mayWrite, user} from '../api/session';
import type {Incident} from '../api/types';
import {useApi} from '../api/use_api';
import {w} from '../words/current';
import {isolated} from '../words/format';
import {Button} from './controls';
import {Avatar} from './marks';
import {say} from './notices';

async function setAcknowledged(incidents: readonly Incident[], acknowledged: boolean): Promise<void> {
  const atOnce = 4;
  for (let at = 0; at < incidents.length; at += atOnce) {
    await Promise.all(
      incidents.slice(at, at + atOnce).map(({id}) => send('put', '/api/incidents/{id}', {id}, {acknowledged})),
    );
  }
}

function WhoHasIt({id}: {id?: string | null}): VNode {
  const email = useApi('/api/team', {}, {every: 0, after: id}).data?.colleagues.find((one) => one.id === id)?.email;
  const others = email ? w.hasIt(isolated(email)) : w.somebodyHasIt;
  return (
    <b class="line">
      {email && <Avatar of={email} />}
      {id === user.value?.id ? w.youHaveIt : others}
    </b>
  );
}

/** Who has the incidents, or the button to take them. */
export function Acknowledgement({of}: {of: readonly Incident[]}): VNode | null {
  const untaken = of.filter((one) => !one.acknowledged_at);
  if (untaken.length === 0) return <WhoHasIt id={of[0]?.acknowledged_by} />;
  if (!mayWrite.value) return null;
  const take = async (): Promise<void> => {
    await setAcknowledged(untaken, true);
    say(w.acknowledged, () => setAcknowledged(untaken, false));
  };
  return (
    <Button look="main" icon={Check} shortcut="a" act={take}>
      {w.acknowledge}
    </Button>
  );
}
