import type {Signal} from '@preact/signals';
import type {VNode} from 'preact';

import {send} from '../../api/client';
import {root} from '../../api/http';
import {signOut} from '../../api/session';
import {useApi} from '../../api/use_api';
import {RouteForm} from '../../forms/edit_dialog';
import {density, language, singleKeys, theme} from '../../frame/preferences';
import {rows} from '../../live/fleet';
import {Button, Choice} from '../../parts/controls';
import {Card, Facts} from '../../parts/layout';
import {Loaded} from '../../parts/loaded';
import {say} from '../../parts/notices';
import {Text} from '../../parts/text';
import {w, wordFor} from '../../words/current';
import {count, day, lasting} from '../../words/format';
import {SecondFactor} from './second_factor';

function Preference<T extends string>({
  label,
  of,
  among,
  then,
}: {
  label: string;
  of: Signal<T>;
  among: T[];
  then?: () => void;
}): VNode {
  const set = (to: T): void => {
    of.value = to;
    then?.();
  };
  return (
    <Choice
      isLabelled
      label={label}
      among={among.map((one) => [one, wordFor(w.choices, one)])}
      value={of.value}
      set={set}
    />
  );
}

export function Profile(): VNode {
  const endOthers = (): Promise<void> =>
    send('post', '/auth/v1/logout', {scope: 'others'}).then(() => say(w.othersEnded));
  return (
    <div class="pairs">
      <div class="stack">
        <Card title={w.you}>
          <Loaded from={useApi('/api/me', {})}>
            {({user, limits}) => (
              <Facts
                of={[
                  [w.fields.email, <Text of={user.email} />],
                  [w.fields.role, w.choices[user.role]],
                  [w.fields.plan, w.choices[user.plan]],
                  [
                    w.monitors,
                    limits.monitors === null
                      ? count(rows.value.length)
                      : w.soManyOf(rows.value.length, limits.monitors),
                  ],
                  [w.history, lasting(limits.history_days * day)],
                  ['API', <a href={`${root}/${language.value}/docs`}>{w.documentation}</a>],
                ]}
              />
            )}
          </Loaded>
          <div class="actions">
            <Button act={signOut}>{w.signOut}</Button>
            <Button act={endOthers}>{w.signOutElsewhere}</Button>
          </div>
        </Card>
        <Card title={w.fields.password}>
          <RouteForm route="POST /api/me/password" verb={w.changePassword} done={() => say(w.passwordChanged)} />
        </Card>
      </div>
      <div class="stack">
        <Card title={w.inThisBrowser}>
          <div class="stack">
            <Preference label={w.fields.language} of={language} among={['en', 'fr']} then={() => location.reload()} />
            <Preference label={w.fields.theme} of={theme} among={['auto', 'light', 'dark']} />
            <Preference label={w.density} of={density} among={['roomy', 'dense']} />
            <Preference label={w.singleKeys} of={singleKeys} among={['on', 'off']} />
          </div>
        </Card>
        <SecondFactor />
      </div>
    </div>
  );
}
