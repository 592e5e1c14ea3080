import type {FunctionComponent, VNode} from 'preact';

import {isAdmin} from '../../api/session';
import type {Schemas} from '../../api/types';
import {RouteForm} from '../../forms/edit_dialog';
import {Link} from '../../parts/controls';
import {Card, Head} from '../../parts/layout';
import {say} from '../../parts/notices';
import {w} from '../../words/current';
import {Audit} from './audit';
import {Keys} from './keys';
import {Profile} from './profile';
import {Templates} from './templates';
import {Users} from './users';

const WholeAudit = (): VNode => <Audit title={w.audit} perPage={25} />;

function ClusterSettings(): VNode {
  const done = (saved: Schemas['Settings']): void => {
    // Or this page would lock itself out.
    document.documentElement.dataset.apikey = saved.anon_key ?? '';
    say(w.saved);
  };
  return (
    <div class="pairs">
      <Card title={w.cluster}>
        <RouteForm route="PUT /api/cluster/settings" done={done} />
      </Card>
    </div>
  );
}

export function Settings({id}: {id: string}): VNode {
  const parts: [string, string, FunctionComponent][] = [
    ['profile', w.profile, Profile],
    ['keys', w.apiKeys, Keys],
    ['templates', w.templates, Templates],
  ];
  if (isAdmin.value)
    parts.push(['users', w.users, Users], ['cluster', w.cluster, ClusterSettings], ['audit', w.audit, WholeAudit]);
  const [current, , Part] = parts.find(([name]) => name === id) ?? parts[0]!;
  return (
    <>
      <Head title={w.settings} />
      <nav class="chips" aria-label={w.settings}>
        {parts.map(([name, word]) => (
          <Link to={`/settings/${name}`} isCurrent={name === current}>
            {word}
          </Link>
        ))}
      </nav>
      <Part />
    </>
  );
}
