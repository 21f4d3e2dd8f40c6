/**
 * Which keys are asked for, and how much of the load each brings: counted in a sample of requests, or from Zipf's law.
 */
import { harmonic, type Zipf } from './zipf.ts';

export interface Popularity {
  /**
   * Distinct: those of a sample in the order in which they first appear, those of a distribution from the most popular
   * on.
   */
  readonly keys: readonly string[];
  /** Share of all requests that each brings. */
  readonly shares: Float64Array;
  /** Share that many more keys bring together, of which none matters. */
  readonly rest: number;
}

export interface Workload extends Popularity {
  /** Index of the first request for each; for a distribution its place in the list. */
  readonly firsts: readonly number[];
  /** Requests that were counted; undefined where the shares are not measured. */
  readonly requests?: number;
}

/** More ranks than that are too light to matter alone. */
const RANKS_MAX = 100_000;

/** The keys of requests, as often as they were asked for. */
export function sampledWorkload(requests: readonly string[]): Workload {
  const places = new Map<string, number>();
  const counts: number[] = [];
  const firsts: number[] = [];
  for (const [index, key] of requests.entries()) {
    const place = places.get(key);
    if (place === undefined) {
      places.set(key, counts.length);
      counts.push(1);
      firsts.push(index);
    } else counts[place] = (counts[place] as number) + 1;
  }
  const shares = Float64Array.from(counts, (count) => count / requests.length);
  return { keys: [...places.keys()], shares, firsts, rest: 0, requests: requests.length };
}

/** Keys have made-up names: where they go is as random as for real ones. An exponent of 0 makes them all alike. */
export function zipfWorkload(zipf: Zipf): Workload {
  const ranks = Math.min(zipf.keys, RANKS_MAX);
  const total = harmonic(zipf.keys, zipf.exponent);
  const shares = Float64Array.from({ length: ranks }, (_, index) => (index + 1) ** -zipf.exponent / total);
  const keys = Array.from({ length: ranks }, (_, index) => `key-${index + 1}`);
  return { keys, shares, firsts: keys.map((_, index) => index), rest: 1 - harmonic(ranks, zipf.exponent) / total };
}
