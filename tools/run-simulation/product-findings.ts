/** Keeps only the verdicts and metrics that describe the named product, so that no field contradicts the summary. */

import type { Metrics } from '../../src/engines/simulator/metrics.ts';
import type { Findings, ProductGaps } from './findings.ts';
import { withhold } from './invariants.ts';
import { showsAvailability } from './outages.ts';
import { hasProductTimeouts } from './protocol-timeouts.ts';
import type { SimulationToolRequest } from './schema.ts';

export function productFindings(findings: Findings, gaps: ProductGaps, input: SimulationToolRequest): Findings {
  const { product, isUndecided } = findings;
  if (product === undefined && !isUndecided) return findings;
  const metrics = withoutDefaultTimings(findings);
  if (!isUndecided && gaps.unmodeled.length === 0) {
    const invariants = findings.invariants.filter(({ kind }) => kind !== 'history' || gaps.isNotLinearizable !== true);
    const isTested = input.given_states !== undefined || findings.runs.some((run) => run.acknowledgedWrites > 0);
    const tested = isTested ? invariants : withhold(invariants, 'no write was acknowledged');
    if (showsAvailability(findings)) return { ...findings, metrics, invariants: tested };
    return {
      ...findings,
      metrics: { ...metrics, failoverMs: undefined, availability: undefined },
      invariants: withhold(tested, 'this case is not calibrated', 'eventually'),
    };
  }
  return {
    ...findings,
    measurement: undefined,
    calibration: undefined,
    invariants: withhold(findings.invariants, 'the runs differ from the named system'),
    metrics: {
      ...metrics,
      failoverMs: undefined,
      availability: undefined,
      lostWrites: (metrics.lostWrites?.count ?? 0) > 0 ? metrics.lostWrites : undefined,
    },
  };
}

/** Omits the figures that the simulator's default timeouts decide. */
function withoutDefaultTimings({ metrics, prepared, runs }: Findings): Metrics {
  // A lock has no failure detector.
  if (hasProductTimeouts(prepared.request) || prepared.request.protocol === 'lease-lock') return metrics;
  const { availability, failoverMs } = metrics;
  const isManual = prepared.request.settings.failover === 'manual';
  const hasFaults = runs.some(({ effectiveFaults }) => effectiveFaults.length > 0);
  const dependsOnTimeouts = hasFaults && !isManual && availability?.mean !== 0;
  return {
    ...metrics,
    failoverMs: isManual ? failoverMs : undefined,
    availability: dependsOnTimeouts ? undefined : availability,
  };
}
