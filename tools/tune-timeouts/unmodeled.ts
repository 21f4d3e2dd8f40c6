/**
 * Answers for a system without an election model: its documented settings, if the catalog has them, and a lower bound
 * that applies to any timeout-based failure detector.
 */

import { familyOf, findBaseProduct, findTimeoutGuide, productsWith } from '../../src/catalog/products/catalog.ts';
import type { TimeoutLimits } from '../../src/catalog/products/timeout-guide.ts';
import type { RoundTrips } from '../../src/engines/elections/round-trips.ts';
import { ROUND_TRIPS_PER_TIMEOUT } from '../../src/engines/elections/tune.ts';
import { formatNumber } from '../../src/kernel/format.ts';
import { arg, listText, type Text, text } from '../../src/kernel/text.ts';
import { declined, type WithOptionalVerdict, withShortfall } from '../../src/kernel/verdict.ts';
import type { TimeoutRequest, UnmodeledReport } from './schema.ts';

export function unmodeledReport(request: TimeoutRequest, trips: RoundTrips): WithOptionalVerdict<UnmodeledReport> {
  const { system } = request;
  const guide = findTimeoutGuide(system);
  const bound = lowerBound(guide?.explainsPause ? { ...request, pause_ms: 0 } : request, trips);
  const { election_timeout_min_ms: timeoutMs } = request;
  const judgment = judgeLimits(timeoutMs, guide?.limits, bound.ms);
  const documented =
    guide?.fact.text ?? `The timeouts of ${system} are not modeled: take their names and defaults from its manual.`;
  const [outcome = documented, ...conditions] = [
    ...judgment,
    documented,
    ...describeBound(bound, timeoutMs, guide?.limits),
  ];
  const { minMs = 0, maxMs = Infinity } = guide?.limits ?? {};
  const isOutside = timeoutMs !== undefined && (timeoutMs <= bound.ms || timeoutMs < minMs || timeoutMs > maxMs);
  // Without the product's limits, the caller's timeout gets no verdict.
  const shortfall = guide?.limits === undefined ? 'unknown' : isOutside ? 'violated' : undefined;
  return {
    ...(guide === undefined
      ? declined({ outcome, remedy: describeAlternative(system), conditions })
      : withShortfall({ outcome, conditions }, timeoutMs === undefined ? undefined : shortfall, {
          basis: 'proof',
          exercised: { timeouts: 1 },
        })),
    warnings: [],
    premises: guide === undefined ? [] : [guide.fact],
    evidence:
      guide === undefined
        ? []
        : [
            {
              kind: 'reference',
              claim: `Failure detection of ${system}.`,
              method: 'taken from the product’s documentation or source code',
              result: guide.fact.url,
            },
          ],
    references: [],
  };
}

/** Lists the models of the same family, such as the controllers, brokers and consumers of Kafka. */
function describeAlternative(system: string): Text | undefined {
  const family = familyOf(findBaseProduct(system, 'elections')?.id);
  const related = productsWith('elections').filter(({ id }) => familyOf(id) === family);
  if (related.length > 0)
    return text`If it has the timeouts of the plain product, use ${listText(
      related.map(({ id }) => arg('system', id)),
      'or',
    )}.`;
  const isRaft = /raft/i.test(system) || findBaseProduct(system, 'replication')?.protocol === 'raft';
  return isRaft
    ? text`To estimate its Raft elections, pass its election timeout as ${arg('setting_ms')} with ${arg('system', 'raft')}, or with ${arg('system', 'hashicorp-raft')} if it is built on that library.`
    : undefined;
}

/** Round trips on a local network bound no realistic timeout, so a smaller bound is not reported. */
const RELEVANT_BOUND_MS = 100;

interface LowerBound {
  readonly ms: number;
  readonly cause: string;
}

function lowerBound(request: TimeoutRequest, { medianMs, p99Ms }: RoundTrips): LowerBound {
  const { pause_ms: pauseMs = 0, fsync_p99_ms: writeMs = 0 } = request;
  const bounds = [
    {
      ms: ROUND_TRIPS_PER_TIMEOUT * medianMs,
      cause: `${ROUND_TRIPS_PER_TIMEOUT} round trips, a general rule of thumb`,
    },
    { ms: p99Ms, cause: 'a slow round trip' },
    { ms: pauseMs, cause: 'the pause, if it stops heartbeats' },
    { ms: writeMs, cause: 'a slow disk write, if it blocks heartbeats' },
  ];
  return bounds.reduce((longest, bound) => (bound.ms > longest.ms ? bound : longest));
}

function describeBound(
  { ms, cause }: LowerBound,
  timeoutMs: number | undefined,
  limits: TimeoutLimits | undefined,
): string[] {
  const bound = `Any failure detection timeout should exceed ${formatNumber(ms)} ms (${cause}) plus the heartbeat interval. Keep a default that is longer.`;
  const relevant = ms < RELEVANT_BOUND_MS ? [] : [bound];
  if (timeoutMs === undefined) return relevant;
  const subject = `Your timeout of ${formatNumber(timeoutMs)} ms`;
  if (timeoutMs <= ms) return [bound, `${subject} is too short for that, if it is the failure detection timeout.`];
  return limits === undefined ? [...relevant, `${subject} was not checked against the product’s limits.`] : relevant;
}

function judgeLimits(timeoutMs: number | undefined, limits: TimeoutLimits | undefined, boundMs: number): string[] {
  if (timeoutMs === undefined || limits === undefined) return [];
  const { minMs, maxMs = Infinity, condition, outside } = limits;
  const subject = `${condition}, your timeout of ${formatNumber(timeoutMs)} ms is`;
  if (timeoutMs < minMs)
    return [`${subject} below the minimum of ${formatNumber(minMs)} ms, so the server ${outside}.`];
  if (timeoutMs > maxMs)
    return [`${subject} above the maximum of ${formatNumber(maxMs)} ms, so the server ${outside}.`];
  return [
    `${subject} within the server’s limits${timeoutMs <= boundMs ? ', but too short for your measurements' : ''}.`,
  ];
}
