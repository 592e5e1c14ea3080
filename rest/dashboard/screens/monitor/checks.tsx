import {ChevronDown} from 'lucide';
import type {VNode} from 'preact';
import {useState} from 'preact/hooks';

import type {Monitor, Schemas} from '../../api/types';
import {useApi} from '../../api/use_api';
import {Button, Choice} from '../../parts/controls';
import {Card, Empty, Titled} from '../../parts/layout';
import {Loaded} from '../../parts/loaded';
import {Mark} from '../../parts/marks';
import {Said} from '../../parts/said';
import {Text, When} from '../../parts/text';
import {w, wordFor} from '../../words/current';
import {took} from '../../words/format';
import {closerLook} from './history';

type Check = Schemas['Heartbeat'];

const perPage = 200;

/** Neighbours that found the same. */
function runsOf(checks: readonly Check[]): Check[][] {
  const runs: Check[][] = [];
  checks.forEach((one, at) => {
    const before = checks[at - 1];
    if (before?.state !== one.state || before.reason !== one.reason || before.status_code !== one.status_code)
      runs.push([]);
    runs.at(-1)?.push(one);
  });
  return runs;
}

const lineOf = (check: Check): VNode => (
  <tr key={check.slot}>
    <td>
      <When at={check.checked_at} isExact />
    </td>
    <td>
      <span class="line">
        <Mark state={check.state} />
        {check.reason ? (
          <Titled title={wordFor(w.reasons, check.reason)}>
            <Said of={check.message} />
          </Titled>
        ) : (
          w.asExpected
        )}
      </span>
    </td>
    <td>{check.status_code ?? '–'}</td>
    <td>{took(check.response_time)}</td>
    <td>
      <Text of={check.node} />
    </td>
  </tr>
);

/** Its middle is folded, so that the first bad check and the last good one are in sight. */
function Run({checks}: {checks: Check[]}): VNode {
  const [isOpen, setOpen] = useState(false);
  if (isOpen || checks.length <= 5) return <>{checks.map(lineOf)}</>;
  return (
    <>
      {checks.slice(0, 3).map(lineOf)}
      <tr class="fold">
        <td colSpan={5}>
          <Button look="subtle" icon={ChevronDown} act={() => setOpen(true)}>
            {w.moreLikeThis(checks.length - 4)}
          </Button>
        </td>
      </tr>
      {checks.slice(-1).map(lineOf)}
    </>
  );
}

export function Checks({monitor}: {monitor: Monitor}): VNode {
  const [onlyFailed, setOnlyFailed] = useState(false);
  const closer = closerLook();
  const [page, setPage] = useState<{of?: string; cursor?: string}>({});
  const cursor = page.of === closer?.to ? page.cursor : undefined;
  const asked = useApi(
    '/api/monitors/{id}/heartbeats',
    {id: monitor.id, include: 'no_data', limit: perPage, cursor, ...closer},
    {every: monitor.last_checked_at ? 30 : 2, after: monitor.last_checked_at},
  );
  return (
    <Card
      isFlush
      title={w.checks}
      beside={
        <Choice
          label={w.checks}
          among={[
            [true, w.failedOnes],
            [false, w.all],
          ]}
          value={onlyFailed}
          set={setOnlyFailed}
        />
      }>
      <Loaded from={asked}>
        {({heartbeats, next_cursor: older}) => {
          const runs = runsOf(heartbeats).filter(([first]) => !onlyFailed || first?.state !== 'up');
          return (
            <>
              {runs.length === 0 ? (
                <Empty says={heartbeats.length > 0 ? w.failedOfLast(0, heartbeats.length) : w.noChecks} />
              ) : (
                <table class="checks">
                  <thead>
                    <tr>
                      {w.checkColumns.map((word) => (
                        <th scope="col">{word}</th>
                      ))}
                    </tr>
                  </thead>
                  <tbody>
                    {runs.map((run) => (
                      <Run checks={run} />
                    ))}
                  </tbody>
                </table>
              )}
              {(older ?? cursor) && (
                <p class="pager">
                  {cursor && (
                    <Button look="subtle" act={() => setPage({})}>
                      {w.newest}
                    </Button>
                  )}
                  {older && (
                    <Button look="subtle" act={() => setPage({of: closer?.to, cursor: older})}>
                      {w.older}
                    </Button>
                  )}
                </p>
              )}
            </>
          );
        }}
      </Loaded>
    </Card>
  );
}
