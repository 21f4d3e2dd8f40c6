/** The fields and sentences in which a product's design states its failover. */
import type { OutageRange } from '../../../src/catalog/products/leader-outage.ts';
import type { Failover } from '../../../src/deployment/failover.ts';
import { lossInFailover, lostWritesOf } from '../../../src/deployment/leader-loss.ts';
import { writeOutage } from '../../../src/deployment/write-outage.ts';
import { timingOf } from '../../../src/engines/elections/tune.ts';
import { formatSeconds } from '../../../src/kernel/outage.ts';
import type { WriteOutage } from '../../../src/runtime/schemas/outage.ts';
import type { DistributedSolution, SolutionConfiguration } from '../../../src/runtime/schemas/solution.ts';
import { deploymentOf, type ProductProblem } from '../problem.ts';
import { distancesOf } from '../solution/distances.ts';
import { retrySettings } from '../solution/retry.ts';

export function timingFields({ detector, settings }: Failover): Partial<SolutionConfiguration> {
  const { timeoutMinMs, timeoutMaxMs, heartbeatMs } = timingOf(detector, settings);
  return {
    election_timeout_min_ms: Math.round(timeoutMinMs),
    election_timeout_max_ms: Math.round(timeoutMaxMs),
    heartbeat_interval_ms: Math.round(heartbeatMs),
  };
}

export function designOutage(problem: ProductProblem, failover: Failover): WriteOutage {
  return writeOutage({
    range: failover,
    lostWrites: lostWritesOf(deploymentOf(problem)),
    calibration: failover.calibration,
    roundTripMs: 2 * distancesOf(problem).oneWayMs,
  });
}

/** The length of the outage, and the retries that outlast it. */
export function failoverConfiguration(outage: WriteOutage): Partial<SolutionConfiguration> {
  const { min_ms: min = 0, max_ms: max = 0 } = outage;
  return { outage_ms: { min, max }, retry: retrySettings(max, outage.attempt_timeout_ms) };
}

/** E.g. "0.9 s to 2 s". */
export function formatOutage({ minMs, maxMs }: OutageRange): string {
  const [min, max] = [minMs, maxMs].map((ms) => formatSeconds(ms / 1000));
  return minMs === 0 ? `up to ${max}` : `${min} to ${max}`;
}

/** `subject` is what fails, e.g. "The leader’s site". */
export function failoverScenario(
  deployment: ProductProblem & { readonly nodes: number },
  failover: Failover,
  subject: string,
): DistributedSolution['failure_scenarios'][number] {
  const { calibration } = failover;
  const basis =
    calibration === undefined ? 'from its timeouts, not calibrated' : `calibrated on ${calibration.release}`;
  const loss = lossInFailover(deployment.product, deployment.nodes);
  return {
    scenario: `${subject} fails`,
    behavior: [
      `Writes stop for ${formatOutage(failover)} if the first election succeeds (${basis}).`,
      ...(loss === undefined ? [] : [`Acknowledged writes can be lost: ${loss.cause}.`]),
    ].join(' '),
    recovery:
      loss?.remedy ?? 'Failover is automatic. Retry only writes that are idempotent or have an idempotency key.',
  };
}
