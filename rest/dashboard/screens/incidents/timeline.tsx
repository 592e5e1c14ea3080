import {Bell, Check, Flag} from 'lucide';
import type {VNode} from 'preact';
import {useState} from 'preact/hooks';

import type {Answer, Incident, State} from '../../api/types';
import {useApi} from '../../api/use_api';
import {news} from '../../live/fleet';
import {Choice} from '../../parts/controls';
import {Card, Titled} from '../../parts/layout';
import {Loaded} from '../../parts/loaded';
import {Avatar, Icon, Mark} from '../../parts/marks';
import {inOurWords} from '../../parts/said';
import {When} from '../../parts/text';
import {w, wordFor} from '../../words/current';
import {isolated, listed} from '../../words/format';

type Entry = Answer<'get', '/api/incidents/{id}/timeline'>['entries'][number];

/** Picture, what happened, and more about it. */
function told({type, subject, state, text, reason, nodes}: Entry): [VNode, string, string?] {
  const who = subject ? isolated(subject) : w.somebody;
  const said = text ? isolated(text) : '';
  switch (type) {
    case 'transition': {
      const more = [
        reason && wordFor(w.reasons, reason),
        said && inOurWords(said),
        nodes.length > 0 && w.seenFrom(listed(nodes.map(isolated))),
      ];
      return [
        <Mark state={state as State} isSaid />,
        w.labelled(who, w.counted[state as State]),
        more.filter(Boolean).join(' · '),
      ];
    }
    case 'update':
      return [<Avatar of={subject ?? '?'} />, w.wrote(who, wordFor(w.choices, state ?? '')), said];
    case 'acknowledged':
      return [<Avatar of={subject ?? '?'} />, w.hasIt(who)];
    case 'notification':
      return [<Icon of={Bell} />, w.messageTo(who), `${wordFor(w.deliveries, state ?? '')} · ${said}`];
    case 'opened':
      return [<Icon of={Flag} />, w.incidentOpened];
    case 'resolved':
      return [<Icon of={Check} />, w.choices.resolved];
  }
}

export function Timeline({incident}: {incident: Incident}): VNode {
  const [onlyPeople, setOnlyPeople] = useState(false);
  const asked = useApi('/api/incidents/{id}/timeline', {id: incident.id}, {after: incident.updated_at + news.value});
  const isShown = ({type}: Entry): boolean => !onlyPeople || type === 'update' || type === 'acknowledged';
  return (
    <Card
      title={w.whatHappened}
      beside={
        <Choice
          label={w.whatHappened}
          among={[
            [false, w.all],
            [true, w.people],
          ]}
          value={onlyPeople}
          set={setOnlyPeople}
        />
      }>
      <Loaded from={asked}>
        {({entries}) => (
          <ol class="timeline">
            {entries
              .filter(isShown)
              .reverse()
              .map((entry) => {
                const [picture, what, more] = told(entry);
                return (
                  <li>
                    <span>{picture}</span>
                    <When at={entry.at} />
                    <Titled title={what}>{more}</Titled>
                  </li>
                );
              })}
          </ol>
        )}
      </Loaded>
    </Card>
  );
}
