/**
 * How long a silence must last until a failure detector suspects, and how often it suspects in vain.
 *
 * Phi accrual (Hayashibara et al., SRDS 2004): phi = -log10 of the chance that the next heartbeat comes later than now.
 * Cassandra takes the intervals for exponential, Akka for normal with a logistic approximation of the tail. Heartbeats
 * run over one connection, so that a late one holds up those behind it: the next heartbeat decides alone, and a false
 * suspicion is a single late delivery.
 *
 * Pauses of a process count only as far as the measured round trips hold them.
 */
import type { Milliseconds, Probability } from '../../kernel/units.ts';
import type { RoundTrips } from './round-trips.ts';

export interface Silence {
  readonly heartbeatMs: Milliseconds;
  /** The silence after which a node is suspected, drawn anew each time where the two differ. */
  readonly timeoutMinMs: Milliseconds;
  readonly timeoutMaxMs: Milliseconds;
  /** Whether each answer is timed by itself, from when it was asked for. */
  readonly timesAnswers?: boolean;
}

const TIMEOUTS_SAMPLED = 64;
const DELIVERIES_SAMPLED = 32;

/**
 * The chance that a living node is suspected between one heartbeat and the next: that the next takes longer than the
 * timeout, less the interval, plus what the last one took. Midpoint rule over both: 2,048 evaluations.
 */
export function falseSuspicionProbability(
  { heartbeatMs, timeoutMinMs, timeoutMaxMs, timesAnswers = false }: Silence,
  trips: RoundTrips,
): Probability {
  if (timesAnswers) return trips.longerThan(timeoutMinMs);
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

/** How often a day any of `observers` suspects a live leader. */
export function falseSuspicionsPerDay(silence: Silence, trips: RoundTrips, observers: number): number {
  return falseSuspicionProbability(silence, trips) * observers * (MS_PER_DAY / silence.heartbeatMs);
}
