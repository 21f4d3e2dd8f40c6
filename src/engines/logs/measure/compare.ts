/**
 * The one comparison behind every row of the digest: how unlikely is the share of hits in a period, if the rest of the
 * logs has the same share? The score is the log-likelihood ratio of the two binomial models (the G-test, halved), and
 * the period is the one that maximizes it, as in Kulldorff's scan statistic.
 */

import { countWhile } from '../model/binary-search.ts';
import { OUTAGE_GAP_MS } from '../model/thresholds.ts';
import type { Span } from '../model/time-index.ts';

/** How a count and its denominator relate to the whole. A `minimum` had too few sampled records for an estimate. */
export interface Basis {
  readonly count: 'total' | 'estimate' | 'sample';
  readonly of?: 'estimate' | 'minimum' | 'sample' | undefined;
}

export interface Share {
  readonly count: number;
  readonly of: number;
  /** Absent if both are totals. */
  readonly basis?: Basis | undefined;
}

export interface Comparison extends Share {
  /** The rest of the logs. */
  readonly baseline: Share;
  readonly score: number;
  readonly isSignificant: boolean;
}

/** The best of n periods scores about ln n by chance. A score must exceed that by this margin. */
const SCORE_MARGIN = 8;
/** Events come in bunches, which the model does not know, so a change must also be large. */
const RATIO_MIN = 3;
export const HITS_MIN = 5;

/**
 * `before` is the number of trials before the period. If it is given, the baseline weighs at most three times that, so
 * that a startup, which has nothing before it, is no change.
 */
export function compare(inside: Share, baseline: Share, before = Number.POSITIVE_INFINITY): Comparison {
  const weight = Math.min(1, (3 * before) / (baseline.of || 1));
  const rest = { count: weight * baseline.count, of: weight * baseline.of };
  const isHigher = inside.count * rest.of > rest.count * inside.of;
  const score = isHigher
    ? logLikelihood(inside) +
      logLikelihood(rest) -
      logLikelihood({ count: inside.count + rest.count, of: inside.of + rest.of })
    : 0;
  const isLarge = inside.count >= HITS_MIN && inside.count * rest.of >= RATIO_MIN * rest.count * inside.of;
  const isSignificant = isLarge && score >= Math.log(inside.of + baseline.of) + SCORE_MARGIN;
  return { count: inside.count, of: inside.of, baseline, score, isSignificant };
}

const MOSTLY_FAILED_SHARE = 0.25;

/** Such a share is an outage even if it never changes, as in an export that began after the trouble. */
export function isMostlyFailed({ count, of, basis }: Share): boolean {
  return basis?.of !== 'minimum' && count >= HITS_MIN && count >= MOSTLY_FAILED_SHARE * of;
}

function logLikelihood({ count, of }: Share): number {
  const term = (part: number): number => (part > 0 ? part * Math.log(part / of) : 0);
  return term(count) + term(of - count);
}

export interface Window extends Span, Comparison {
  /** The positions of its hits; the second is excluded. */
  readonly hits: readonly [from: number, until: number];
}

const WINDOWS_MAX = 8;
/** The peers count as this many trials, so that they do not outweigh a long baseline. */
const PEER_TRIALS_MAX = 200;

/**
 * Finds the periods in which the share of hits is significantly higher, best first. Both lists are sorted times, and
 * each hit is also a trial. `needsPast` ignores a period at the beginning. `peers` supports a short baseline.
 */
export function findWindows(
  trials: ArrayLike<number>,
  hits: ArrayLike<number>,
  needsPast: boolean,
  peers: Share = { count: 0, of: 0 },
): readonly Window[] {
  const peerWeight = Math.min(1, PEER_TRIALS_MAX / (peers.of || 1));
  const { starts, ends } = ranksOf(hits, trials);
  const windows: Window[] = [];
  const rest = { count: hits.length, of: trials.length };
  const windowOf = ([from, until]: Window['hits']): Window => {
    const inside = { count: until - from, of: (ends[until - 1] as number) - (starts[from] as number) };
    const baseline = {
      count: rest.count - inside.count + peerWeight * peers.count,
      of: rest.of - inside.of + peerWeight * peers.of,
    };
    const before = starts[from] as number;
    const comparison = compare(inside, baseline, needsPast && (before === 0 || peers.of === 0) ? before : undefined);
    return { ...comparison, fromMs: hits[from] as number, untilMs: hits[until - 1] as number, hits: [from, until] };
  };
  let ranges: readonly Window['hits'][] = [[0, hits.length]];
  while (windows.length < WINDOWS_MAX) {
    const share = rest.count / rest.of;
    const costs = [share, 1.5 * share, 3 * share, 0.03, 0.1, 0.3, 0.6].filter((cost) => cost >= share && cost < 1);
    const [best] = ranges
      .filter(([from, until]) => until - from >= HITS_MIN)
      .flatMap((range) => costs.map((cost) => windowOf(richestRun(range, starts, ends, cost))))
      .filter(({ isSignificant }) => isSignificant)
      .sort((a, b) => b.score - a.score);
    if (best === undefined) break;
    windows.push(best);
    rest.count -= best.count;
    rest.of -= best.of;
    const [first, last] = best.hits;
    ranges = ranges.flatMap(([from, until]): Window['hits'][] =>
      from <= first && last <= until
        ? [
            [from, first],
            [last, until],
          ]
        : [[from, until]],
    );
  }
  // A period whose share varies is found in parts.
  const joined: Window[] = [];
  for (const window of windows.sort((a, b) => a.fromMs - b.fromMs)) {
    const last = joined.at(-1);
    if (last === undefined || window.fromMs - last.untilMs > OUTAGE_GAP_MS) joined.push(window);
    else {
      const whole = windowOf([last.hits[0], window.hits[1]]);
      rest.count -= whole.count - last.count - window.count;
      rest.of -= whole.of - last.of - window.of;
      joined[joined.length - 1] = { ...whole, score: last.score + window.score, isSignificant: true };
    }
  }
  // The baseline of each period leaves out the other periods.
  return joined.map((window) => ({ ...window, baseline: { ...rest } })).sort((a, b) => b.score - a.score);
}

/** Returns the number of trials before each hit, and up to it. Each search gallops from the previous result. */
function ranksOf(hits: ArrayLike<number>, trials: ArrayLike<number>): { starts: Uint32Array; ends: Uint32Array } {
  const [starts, ends] = [new Uint32Array(hits.length), new Uint32Array(hits.length)];
  for (let hit = 0, start = 0, end = 0; hit < hits.length; hit++) {
    const ms = hits[hit] as number;
    for (let step = 1, isGrowing = true; step > 0; step = isGrowing ? 2 * step : step >> 1) {
      if (start + step <= trials.length && (trials[start + step - 1] as number) < ms) start += step;
      else isGrowing = false;
    }
    for (end = Math.max(start, end); end < trials.length && (trials[end] as number) <= ms;) end++;
    starts[hit] = start;
    ends[hit] = end;
  }
  return { starts, ends };
}

const RECOVERY_BY_CHANCE_MAX = 0.001;

/** Whether more trials follow the last of all hits than chance explains at the share of hits in a period. */
export function endsInRecovery({ count, of }: Share, trials: ArrayLike<number>, hits: ArrayLike<number>): boolean {
  const later = trials.length - countWhile(trials, (ms) => ms <= (hits[hits.length - 1] as number));
  return (1 - count / (of + 1)) ** later < RECOVERY_BY_CHANCE_MAX;
}

/** Kadane's algorithm, where a hit earns 1 and each trial costs `cost`. */
function richestRun(
  [from, until]: Window['hits'],
  starts: Uint32Array,
  ends: Uint32Array,
  cost: number,
): Window['hits'] {
  let best: Window['hits'] = [from, from + 1];
  let bestGain = Number.NEGATIVE_INFINITY;
  let first = from;
  for (let last = from; last < until; last++) {
    if (last - first < cost * ((starts[last] as number) - (starts[first] as number))) first = last;
    const gain = last + 1 - first - cost * ((ends[last] as number) - (starts[first] as number));
    if (gain <= bestGain) continue;
    bestGain = gain;
    best = [first, last + 1];
  }
  return best;
}

export function quantile(values: readonly number[], share: number): number | undefined {
  return Float64Array.from(values).sort()[Math.floor(share * values.length)];
}
