/**
 * Round-trip times as a distribution: log-normal, fixed by the median and the 99th percentile.
 *
 * Delays multiply along a path (queues, retransmissions, busy hosts), which makes their logarithms add up. Beyond the
 * 99th percentile it is an extrapolation, and a network with several peaks is described by the worst of its links.
 */
import { fail, renderReceived } from '../../kernel/failure.ts';
import type { Prng } from '../../kernel/prng.ts';
import type { Milliseconds, Probability } from '../../kernel/units.ts';
import { normalQuantile, normalTail, standardNormal } from './normal-distribution.ts';

export interface RoundTrips {
  readonly medianMs: Milliseconds;
  readonly p99Ms: Milliseconds;
  /** The chance that one takes longer than `ms`. */
  longerThan(ms: Milliseconds): Probability;
  /** The value that a share `below` of them, in (0, 1), does not exceed. */
  quantile(below: Probability): Milliseconds;
  sample(draw: Prng): Milliseconds;
}

/** A 99th percentile so many medians away belongs to outages, and no timeout can be derived from it. */
const P99_TO_MEDIAN_MAX = 100;

export function roundTrips(medianMs: Milliseconds, p99Ms: Milliseconds): RoundTrips {
  if (!(medianMs > 0)) {
    return fail('input/invalid', {
      message: 'a round trip takes time',
      path: 'rtt_ms',
      received: renderReceived(medianMs),
      expected: 'milliseconds above 0',
      nextStep: 'Measure with ping between the two members that are farthest apart; rtt_ms=0.5 is usual within a zone.',
    });
  }
  if (!(p99Ms >= medianMs)) {
    return fail('input/conflict', {
      message: 'the 99th percentile lies below the median',
      path: 'rtt_p99_ms',
      received: renderReceived(p99Ms),
      expected: `at least rtt_ms, ${medianMs}`,
      nextStep: `Give rtt_p99_ms=${2 * medianMs}, or leave it out.`,
    });
  }
  if (!(p99Ms <= P99_TO_MEDIAN_MAX * medianMs)) {
    return fail('input/invalid', {
      message: 'the 99th percentile is that of an outage: no timeout fits both it and the median',
      path: 'rtt_p99_ms',
      received: renderReceived(p99Ms),
      expected: `at most ${P99_TO_MEDIAN_MAX} times rtt_ms`,
      nextStep: `Find what stalls the network, or leave the outage out of the samples, e.g. rtt_p99_ms=${10 * medianMs}.`,
    });
  }
  const deviation = Math.log(p99Ms / medianMs) / normalQuantile(0.99);
  const quantile = (below: Probability): Milliseconds => medianMs * Math.exp(deviation * normalQuantile(below));
  return {
    medianMs,
    p99Ms,
    quantile,
    longerThan: (ms) => tail(ms / medianMs, deviation),
    sample: (draw) => medianMs * Math.exp(deviation * standardNormal(draw)),
  };
}

function tail(medians: number, deviation: number): Probability {
  if (medians <= 0) return 1;
  if (deviation === 0) return medians < 1 ? 1 : 0;
  return normalTail(Math.log(medians) / deviation);
}

/**
 * Of measured times only the median and the 99th percentile count (nearest rank; of fewer than 100, that is the
 * longest).
 */
export function measuredRoundTrips(samplesMs: readonly Milliseconds[]): RoundTrips {
  const sorted = [...samplesMs].sort((a, b) => a - b);
  const at = (share: number): Milliseconds => sorted[Math.ceil(share * sorted.length) - 1] ?? 0;
  return roundTrips(at(0.5), at(0.99));
}
