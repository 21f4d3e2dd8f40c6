/**
 * The expected balance of a consistent hash ring: with v random points for each of n nodes, the shares follow a
 * Dirichlet distribution, so the mean of cv² is (n - 1)/(nv + 1).
 *
 * The ring is from D. Karger et al., "Consistent Hashing and Random Trees", STOC 1997; J. Lamping and E. Veach, "A
 * Fast, Minimal Memory, Consistent Hash Algorithm", 2014, tabulate its variance. Rings with allocated rather than
 * random tokens, such as Cassandra's since 4.0, are better balanced.
 */
import type { Interval } from './balance.ts';
import { chiSquareValue, DEVIATIONS_95 } from './chi-square.ts';

export interface RingSize {
  readonly nodes: number;
  readonly virtualNodes: number;
}

export function expectedCv({ nodes, virtualNodes }: RingSize): number {
  return Math.sqrt((nodes - 1) / (nodes * virtualNodes + 1));
}

/** The interval that contains the cv of 95% of random rings of this size. */
export function typicalCvRange(size: RingSize): Interval {
  if (size.nodes < 2) return [0, 0];
  const degrees = size.nodes - 1;
  const bound = (deviations: number): number =>
    expectedCv(size) * Math.sqrt(chiSquareValue(deviations, degrees) / degrees);
  return [bound(-DEVIATIONS_95), bound(DEVIATIONS_95)];
}

/** The number of points per node that gives an expected cv of at most `cv`. */
export function virtualNodesFor(cv: number, nodes: number): number {
  return Math.max(1, Math.ceil(((nodes - 1) / (cv * cv) - 1) / nodes));
}
