import {Pencil, Plus} from 'lucide';
import type {VNode} from 'preact';

import {send} from '../../api/client';
import {mayWrite} from '../../api/session';
import {useApi} from '../../api/use_api';
import {rowsById} from '../../live/fleet';
import {Dialog} from '../../parts/dialog';
import {Delete} from '../../parts/grave';
import {Card, Titled} from '../../parts/layout';
import {Loaded} from '../../parts/loaded';
import {Opener} from '../../parts/opener';
import {Paged, usePaging} from '../../parts/paged';
import {Text} from '../../parts/text';
import {w} from '../../words/current';
import {exactly, isolated, listed} from '../../words/format';
import {Preview} from './preview';
import type {Channel, Rule} from './routing';
import {RuleForm} from './rule_form';

function inWords(rule: Rule, channels: readonly Channel[]): string {
  const names = (ids: readonly string[]): string =>
    listed(ids.map((id) => isolated(channels.find((one) => one.id === id)?.name ?? id)));
  const subjects = [...rule.tags, ...rule.monitor_ids.map((id) => rowsById.value.get(id)?.name ?? id)];
  return [
    w.ruleTells(
      listed(subjects.map(isolated)) || (rule.fallback ? w.everyOtherMonitor : w.everyMonitor),
      names(rule.channel_ids) || w.everyChannel,
    ),
    rule.severities.length > 0 && w.ruleSeverities(listed(rule.severities.map((one) => w.choices[one]))),
    rule.wait_seconds > 0 && w.ruleWaits(exactly(rule.wait_seconds)),
    rule.repeat_seconds > 0 && w.ruleReminds(exactly(rule.repeat_seconds), rule.repeat_at_most),
    ...rule.steps.map((step) => w.ruleStep(exactly(step.after_seconds), names(step.channel_ids))),
    rule.quiet_hours && w.ruleQuiet(rule.quiet_hours, rule.time_zone),
  ]
    .filter(Boolean)
    .join(' ');
}

export function Rules({channels, changed}: {channels: readonly Channel[]; changed: () => void}): VNode {
  const paging = usePaging();
  const asked = useApi('/api/notification-rules', paging.page);
  const again = (): void => {
    asked.again();
    changed();
  };
  // Also a dialog that is cancelled may have created the fallback rule.
  const formFor =
    (title: string, id?: string) =>
    (close: () => void): VNode => {
      const done = (): void => {
        close();
        again();
      };
      return (
        <Dialog title={title} close={done}>
          <RuleForm id={id} done={done} />
        </Dialog>
      );
    };
  return (
    <Card
      isFlush
      title={w.rules}
      beside={
        mayWrite.value && (
          <Opener icon={Plus} opens={formFor(w.newRule)}>
            {w.newRule}
          </Opener>
        )
      }>
      <Loaded from={asked}>
        {({notification_rules: rules, total}) => (
          <Paged by={paging} total={total} empty={w.noRules}>
            {rules.map((rule) => (
              <li key={rule.id}>
                <Titled title={<Text of={rule.name} />}>{inWords(rule, channels)}</Titled>
                {mayWrite.value && (
                  <>
                    <Opener
                      look="bare"
                      icon={Pencil}
                      label={w.labelled(w.edit, isolated(rule.name))}
                      opens={formFor(w.labelled(w.edit, isolated(rule.name)), rule.id)}
                    />
                    <Delete
                      name={rule.name}
                      loss={w.lossOfRule}
                      act={() => send('delete', '/api/notification-rules/{id}', {id: rule.id}).then(again)}>
                      <Preview routing={(saved) => ({...saved, rules: saved.rules.filter(({id}) => id !== rule.id)})} />
                    </Delete>
                  </>
                )}
              </li>
            ))}
          </Paged>
        )}
      </Loaded>
    </Card>
  );
}
