/**
 * Keys that bring so much load that no placement can spread it: a key lives on one node. With how many parts such a key
 * has to be written under different names (salted) before it is an ordinary one, and with a margin for keys that were
 * only counted in a sample.
 */
import { DEVIATIONS_95 } from './chi-square.ts';
import type { Workload } from './workload.ts';

export interface HotKey {
  readonly key: string;
  /** Index in the workload. */
  readonly index: number;
  readonly share: number;
  /** What the share is at least, with 97.5% confidence; the share itself where it is not estimated. */
  readonly shareAtLeast: number;
  /** Parts it has to be split into. */
  readonly parts: number;
}

/** A key that was seen less often may have been so by chance, however small the sample. */
const SEEN_MIN = 5;

/** The keys that surely bring more than `limit` of all load each, the hottest first. */
export function hotKeys({ keys, shares, requests }: Workload, limit: number): HotKey[] {
  const found: HotKey[] = [];
  for (const [index, key] of keys.entries()) {
    const share = shares[index] as number;
    if (share <= limit || (requests !== undefined && Math.round(share * requests) < SEEN_MIN)) continue;
    const shareAtLeast = requests === undefined ? share : leastShare(share, requests);
    if (shareAtLeast > limit) found.push({ key, index, share, shareAtLeast, parts: Math.ceil(share / limit) });
  }
  return found.sort((a, b) => b.share - a.share || a.index - b.index);
}

/**
 * The lower end of the interval of E. Wilson, "Probable Inference, the Law of Succession, and Statistical Inference",
 * JASA 22, 1927.
 */
export function leastShare(share: number, requests: number): number {
  const z2 = DEVIATIONS_95 ** 2;
  const half = DEVIATIONS_95 * Math.sqrt((share * (1 - share)) / requests + z2 / (4 * requests * requests));
  return (share + z2 / (2 * requests) - half) / (1 + z2 / requests);
}
