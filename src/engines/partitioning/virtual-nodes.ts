/**
 * What a consistent-hashing ring promises before it is built: with v random points for each of n nodes the shares
 * follow a Dirichlet distribution, so that cv² is (n - 1)/(nv + 1) on average.
 *
 * D. Karger et al., "Consistent Hashing and Random Trees", STOC 1997, has the ring; J. Lamping and E. Veach, "A Fast,
 * Minimal Memory, Consistent Hash Algorithm", 2014, a table of its spread. Rings whose points are chosen and not
 * random, such as Cassandra's since 4.0, do better.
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

/** Where the cv of 95% of such rings lies. */
export function usualCvs(size: RingSize): Interval {
  if (size.nodes < 2) return [0, 0];
  const degrees = size.nodes - 1;
  const bound = (deviations: number): number =>
    expectedCv(size) * Math.sqrt(chiSquareValue(deviations, degrees) / degrees);
  return [bound(-DEVIATIONS_95), bound(DEVIATIONS_95)];
}

/** Points a node that bring the cv down to `cv` on average. */
export function virtualNodesFor(cv: number, nodes: number): number {
  return Math.max(1, Math.ceil(((nodes - 1) / (cv * cv) - 1) / nodes));
}
