/**
 * Detects hot keys, whose load no placement can spread because a key lives on one node. Computes how many salted
 * sub-keys each needs, with a confidence margin for shares estimated from a sample.
 */
import { DEVIATIONS_95 } from './chi-square.ts';
import type { Workload } from './workload.ts';

export interface HotKey {
  readonly key: string;
  /** Index in the workload. */
  readonly index: number;
  readonly share: number;
  /** Lower bound on the share with 97.5% confidence; equal to `share` if it is not an estimate. */
  readonly shareAtLeast: number;
  /** Number of sub-keys needed. */
  readonly parts: number;
}

/** A key with fewer occurrences may look hot by chance, however small the sample. */
const OCCURRENCES_MIN = 5;

/** The keys whose share of the load significantly exceeds `limit`, hottest first. */
export function hotKeys({ keys, shares, requests }: Workload, limit: number): HotKey[] {
  const hot: HotKey[] = [];
  for (const [index, key] of keys.entries()) {
    const share = shares[index] as number;
    if (share <= limit || (requests !== undefined && Math.round(share * requests) < OCCURRENCES_MIN)) continue;
    const shareAtLeast = requests === undefined ? share : wilsonLowerBound(share, requests);
    if (shareAtLeast > limit) hot.push({ key, index, share, shareAtLeast, parts: Math.ceil(share / limit) });
  }
  return hot.sort((a, b) => b.share - a.share || a.index - b.index);
}

/**
 * The lower end of the Wilson score interval: E. Wilson, "Probable Inference, the Law of Succession, and Statistical
 * Inference", JASA 22, 1927.
 */
export function wilsonLowerBound(share: number, requests: number): number {
  const z2 = DEVIATIONS_95 ** 2;
  const half = DEVIATIONS_95 * Math.sqrt((share * (1 - share)) / requests + z2 / (4 * requests * requests));
  return (share + z2 / (2 * requests) - half) / (1 + z2 / requests);
}
