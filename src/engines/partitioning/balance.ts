/**
 * How evenly nodes are loaded: the fullest one against its fair share, and the coefficient of variation. Loads count
 * relative to what a node's weight promises, so that a node of twice the weight is balanced with twice the load.
 *
 * Of K keys that are hashed independently, K·cv² is Pearson's statistic. It is distributed as a noncentral chi-square
 * whose noncentrality is K times the squared cv of the whole key space, and that is solved for. Where shares are known
 * exactly there is nothing to estimate.
 */
import { DEVIATIONS_95, noncentralityOf } from './chi-square.ts';

export interface Balance {
  /** 1 when every node has its fair share. */
  readonly peakToMean: number;
  readonly cv: number;
  /** Index of the node that is loaded most for its weight. */
  readonly fullest: number;
}

export type Interval = readonly [low: number, high: number];

export function balanceOf(loads: ArrayLike<number>, weights: readonly number[]): Balance {
  const total = sumOf(loads);
  const weightSum = sumOf(weights);
  let fullest = 0;
  let peakToMean = 0;
  let variance = 0;
  for (const [node, weight] of weights.entries()) {
    const fair = weight / weightSum;
    const relative = total === 0 ? 1 : (loads[node] ?? 0) / total / fair;
    variance += fair * (relative - 1) ** 2;
    if (relative > peakToMean) {
      fullest = node;
      peakToMean = relative;
    }
  }
  return { peakToMean, cv: Math.sqrt(variance), fullest };
}

/**
 * Between which values the cv of all keys lies, with 95% confidence, when that of a sample of distinct keys is `cv`.
 */
export function cvInterval(cv: number, { keys, nodes }: { readonly keys: number; readonly nodes: number }): Interval {
  if (nodes < 2) return [0, 0];
  const bound = (deviations: number): number =>
    Math.sqrt(noncentralityOf(keys * cv * cv, nodes - 1, deviations) / keys);
  return [bound(DEVIATIONS_95), bound(-DEVIATIONS_95)];
}

/** What each node gets when the keys bring these loads, 1 each unless given. */
export function loadsOfNodes(owners: ArrayLike<number>, nodes: number, loads?: ArrayLike<number>): Float64Array {
  const sums = new Float64Array(nodes);
  for (let key = 0; key < owners.length; key++) {
    const owner = owners[key] as number;
    sums[owner] = (sums[owner] as number) + (loads === undefined ? 1 : (loads[key] as number));
  }
  return sums;
}

export function sumOf(values: ArrayLike<number>): number {
  let sum = 0;
  for (let index = 0; index < values.length; index++) sum += values[index] as number;
  return sum;
}
