/**
 * Computes how often a timeout-based failure detector falsely suspects a live node.
 *
 * Phi accrual (Hayashibara et al., SRDS 2004): phi = -log10 of the probability that the next heartbeat arrives later
 * than now. Cassandra models the intervals as exponential, Akka as normal with a logistic approximation of the tail.
 * Heartbeats share one connection, so a late heartbeat delays those behind it (head-of-line blocking) and a single late
 * delivery causes a false suspicion.
 *
 * Process pauses are covered only to the extent that the measured round trips include them.
 */
import type { Milliseconds, Probability } from '../../kernel/units.ts';
import type { RoundTrips } from './round-trips.ts';

export interface DetectorTiming {
  readonly heartbeatMs: Milliseconds;
  /** The silence after which a node is suspected; resampled each time if the minimum and maximum differ. */
  readonly timeoutMinMs: Milliseconds;
  readonly timeoutMaxMs: Milliseconds;
  /** Whether the timeout applies to each response, measured from its request. */
  readonly timesOutResponses?: boolean;
  /** The silence after which the leader itself steps down. */
  readonly stepDownMs?: Milliseconds;
  /** The longest interval between the contacts that `stepDownMs` counts from; defaults to the heartbeat interval. */
  readonly contactMs?: Milliseconds;
}

const TIMEOUTS_SAMPLED = 64;
const DELIVERIES_SAMPLED = 32;

/**
 * The probability of a false suspicion between two heartbeats: that the next heartbeat's delay exceeds the timeout
 * minus the interval plus the previous heartbeat's delay. Integrates over timeout and previous delay with the midpoint
 * rule (2,048 evaluations).
 */
export function falseSuspicionProbability(
  { heartbeatMs, timeoutMinMs, timeoutMaxMs, timesOutResponses = false }: DetectorTiming,
  trips: RoundTrips,
): Probability {
  if (timesOutResponses) return trips.longerThan(timeoutMinMs);
  const lastOneWayMs = Array.from(
    { length: DELIVERIES_SAMPLED },
    (_, index) => trips.quantile((index + 0.5) / DELIVERIES_SAMPLED) / 2,
  );
  let sum = 0;
  for (let row = 0; row < TIMEOUTS_SAMPLED; row++) {
    const timeoutMs = timeoutMinMs + ((row + 0.5) / TIMEOUTS_SAMPLED) * (timeoutMaxMs - timeoutMinMs);
    for (const oneWayMs of lastOneWayMs) sum += trips.longerThan(2 * (timeoutMs - heartbeatMs + oneWayMs));
  }
  return sum / (TIMEOUTS_SAMPLED * DELIVERIES_SAMPLED);
}

const MS_PER_DAY = 86_400_000;

/** The number of times per day that any of `observers` suspects a live leader. */
export function falseSuspicionsPerDay(timing: DetectorTiming, trips: RoundTrips, observers: number): number {
  return falseSuspicionProbability(timing, trips) * observers * (MS_PER_DAY / timing.heartbeatMs);
}
