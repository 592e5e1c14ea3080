// What keeps alerts from reaching people, as the node reports it.
import {ChevronRight} from 'lucide';
import type {ComponentChildren, VNode} from 'preact';

import type {Answer} from '../api/types';
import {type Asked, useApi} from '../api/use_api';
import {inState, rows} from '../live/fleet';
import {w} from '../words/current';
import {isolated, listed} from '../words/format';
import {withoutCommands} from '../words/hints';
import {Link} from './controls';
import {Titled} from './layout';
import {Icon, Mark} from './marks';

type Report = Answer<'get', '/api/alert-coverage'>;

const namesMax = 5;

/** The first few of `total` names. */
export function someNames(names: readonly string[], total: number): string {
  const shown = names.slice(0, namesMax).map(isolated);
  return total > shown.length ? `${shown.join(', ')} ${w.andMore(total - shown.length)}` : listed(shown);
}

/** Asks again when the number of active monitors changes. Channels and rules have no events. */
export const useCoverage = (): Asked<Report> =>
  useApi('/api/alert-coverage', {}, {every: 10, after: rows.value.length - inState('paused').length});

/** Its texts are shown as they are, so names and responses in them are `isolated`. */
export interface Problem {
  title: string;
  detail: string;
  /** The screen on which it is fixed. */
  to: string;
}

export function problemsIn({coverage}: Report): Problem[] {
  const {failing_channels: failing, unalerted, unalerted_count: total} = coverage;
  const found = failing.map(({name, broken, error}) => ({
    title: (broken ? w.channelBroken : w.channelFailed)(isolated(name)),
    detail: isolated(withoutCommands(error ?? '')),
  }));
  const names = unalerted.map(({name}) => name);
  if (total > 0) found.unshift({title: w.alertNobody(total), detail: someNames(names, total)});
  return found.map((one) => ({...one, to: '/alerts'}));
}

export function Problems({of, isLinked}: {of: readonly Problem[]; isLinked?: boolean}): VNode {
  const content = ({title, detail}: Problem): ComponentChildren => (
    <>
      <Mark state="degraded" isSaid />
      <Titled title={title}>{detail}</Titled>
    </>
  );
  return (
    <ul class="problems">
      {of.map((one) => (
        <li>
          {isLinked ? (
            <Link to={one.to}>
              {content(one)}
              <Icon of={ChevronRight} />
            </Link>
          ) : (
            <p>{content(one)}</p>
          )}
        </li>
      ))}
    </ul>
  );
}
