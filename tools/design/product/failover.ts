/** The write outage of a product after the loss of its leader or of the leader's site, from the deployment's timeouts. */
import { CALIBRATIONS, type Calibration } from '../../../src/catalog/products/calibration.ts';
import { findProduct, resolveProduct, settingsOf } from '../../../src/catalog/products/catalog.ts';
import { failoverRange, type OutageRange } from '../../../src/catalog/products/leader-outage.ts';
import { type Explanation, explainLoss } from '../../../src/catalog/products/outage-causes.ts';
import { writeOutage } from '../../../src/deployment/write-outage.ts';
import { type FittedSettings, fitSettings } from '../../../src/engines/elections/fitted-settings.ts';
import { timingOf } from '../../../src/engines/elections/tune.ts';
import { stringifySettings } from '../../../src/engines/protocols/settings.ts';
import { formatSeconds } from '../../../src/kernel/outage.ts';
import type { WriteOutage } from '../../../src/runtime/schemas/outage.ts';
import type { DistributedSolution, SolutionConfiguration } from '../../../src/runtime/schemas/solution.ts';
import { detectorOf } from '../../tune-timeouts/scope.ts';
import { settingValuesIn } from '../../tune-timeouts/settings.ts';
import { distancesOf } from '../solution/distances.ts';
import { retrySettings } from '../solution/retry.ts';
import type { Deployment } from './deployment-rules.ts';
import { dropsWrites } from './goals.ts';
import type { ProductDesign } from './search.ts';

export interface Failover extends OutageRange {
  readonly calibration: Calibration | undefined;
  readonly timing: Required<
    Pick<SolutionConfiguration, 'election_timeout_min_ms' | 'election_timeout_max_ms' | 'heartbeat_interval_ms'>
  >;
  readonly violatedRules: FittedSettings['violatedRules'];
}

/** Undefined if the product has no leader, or no model of its own failure detector. */
export function failoverOf(deployment: Deployment): Failover | undefined {
  const { id } = resolveProduct(deployment.system ?? '', 'replication');
  const detector = detectorOf(id);
  if (detector === undefined || findProduct(id, 'log')?.isLeaderless === true) return undefined;
  const settings = fitSettings(detector, 1, settingValuesIn(detector, deployment.timeouts ?? {}));
  const calibration = CALIBRATIONS[id];
  const roundTripMs = 2 * distancesOf(deployment).oneWayMs;
  const { timeoutMinMs, timeoutMaxMs, heartbeatMs } = timingOf(detector, settings);
  return {
    ...failoverRange(detector, settings, roundTripMs, calibration),
    calibration,
    timing: {
      election_timeout_min_ms: Math.round(timeoutMinMs),
      election_timeout_max_ms: Math.round(timeoutMaxMs),
      heartbeat_interval_ms: Math.round(heartbeatMs),
    },
    violatedRules: settings.violatedRules,
  };
}

export function designOutage(
  { deployment, met, unmet }: ProductDesign,
  failover: Failover,
  nodes: number,
): WriteOutage {
  const mayLose = lossOf({ ...deployment, nodes }) !== undefined || dropsWrites(deployment);
  const isKept = met.includes('writes') && !unmet.includes('sites');
  return writeOutage({
    range: failover,
    lostWrites: mayLose ? 'possible' : isKept ? 'none' : 'unknown',
    calibration: failover.calibration,
    roundTripMs: 2 * distancesOf(deployment).oneWayMs,
  });
}

/** The length of the outage, and the retries that outlast it. */
export function failoverConfiguration(outage: WriteOutage): Partial<SolutionConfiguration> {
  const { min_ms: min = 0, max_ms: max = 0 } = outage;
  return { outage_ms: { min, max }, retry: retrySettings(max, outage.attempt_timeout_ms) };
}

function lossOf({ system = '', settings, nodes }: Deployment & { readonly nodes: number }): Explanation | undefined {
  const product = resolveProduct(system, 'replication');
  const model = product.simulation?.(settingsOf(product, settings), nodes);
  return model && explainLoss(product.id, stringifySettings(model.settings));
}

/** E.g. "0.9 s to 2 s". */
export function formatOutage({ minMs, maxMs }: OutageRange): string {
  const [min, max] = [minMs, maxMs].map((ms) => formatSeconds(ms / 1000));
  return minMs === 0 ? `up to ${max}` : `${min} to ${max}`;
}

/** `subject` is what fails, e.g. "The leader’s site". */
export function failoverScenario(
  deployment: Deployment & { readonly nodes: number },
  failover: Failover,
  subject: string,
): DistributedSolution['failure_scenarios'][number] {
  const { calibration } = failover;
  const basis =
    calibration === undefined ? 'from its timeouts, not calibrated' : `calibrated on ${calibration.release}`;
  const loss = lossOf(deployment);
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
