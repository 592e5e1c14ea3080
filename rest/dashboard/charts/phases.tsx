import type {VNode} from 'preact';

import type {Schemas} from '../api/types';
import {Facts} from '../parts/layout';
import {Text} from '../parts/text';
import {w} from '../words/current';
import {longDate, took} from '../words/format';

type Details = Pick<Schemas['Heartbeat'], 'timings' | 'certificate_expires_at' | 'certificate_issuer'>;

function Waterfall({of}: {of: NonNullable<Details['timings']>}): VNode {
  const parts = [of.dns_ms, of.connect_ms, of.tls_ms, of.first_byte_ms];
  const before = (at: number): number => parts.slice(0, at).reduce((sum, ms) => sum + ms, 0);
  parts.push(Math.max(0, of.total_ms - before(parts.length)));
  const share = (ms: number): string => `${(98 * ms) / Math.max(1, before(parts.length))}%`;
  return (
    <ul class="phases">
      {parts.map((ms, at) => (
        <li>
          {w.phases[at]}
          <span>
            <i style={{marginLeft: share(before(at)), width: share(ms)}} />
          </span>
          <b>{took(ms)}</b>
        </li>
      ))}
    </ul>
  );
}

/** The parts of a check one after the other, and its certificate. */
export const Phases = ({
  of: {timings, certificate_expires_at: until, certificate_issuer: issuer},
}: {
  of: Details;
}): VNode => (
  <>
    {timings && <Waterfall of={timings} />}
    {until && (
      <Facts
        of={[
          [w.certificateUntil, longDate(until)],
          [w.issuedBy, <Text of={issuer} />],
        ]}
      />
    )}
  </>
);
