/**
 * Load balance metrics: the peak-to-mean ratio and the coefficient of variation (cv). Loads are relative to node
 * weights, so a node with twice the weight is balanced at twice the load.
 */

export interface Balance {
  /** 1 when every node has its fair share. */
  readonly peakToMean: number;
  readonly cv: number;
  /** Index of the node with the highest load relative to its weight. */
  readonly fullest: number;
}

export type Interval = readonly [low: number, high: number];

/** A smaller variance is the rounding error of equal shares. */
const ROUNDING_MAX = 1e-20;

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
  return { peakToMean, cv: variance < ROUNDING_MAX ? 0 : Math.sqrt(variance), fullest };
}

/** Scales `amounts` so that they sum to 1. */
export function fractionsOf(amounts: ArrayLike<number>): Float64Array {
  const total = sumOf(amounts);
  return Float64Array.from(amounts, (amount) => amount / total);
}

/** Sums the load per node. Each key has load 1 unless `loads` is given. */
export function loadsOfNodes(owners: ArrayLike<number>, nodes: number, loads?: ArrayLike<number>): Float64Array {
  const sums = new Float64Array(nodes);
  for (let key = 0; key < owners.length; key++) {
    const owner = owners[key] as number;
    sums[owner] = (sums[owner] as number) + (loads === undefined ? 1 : (loads[key] as number));
  }
  return sums;
}

/** `Math.max(...loads)` overflows the stack for many partitions. */
export function peakOf(loads: Float64Array): number {
  return loads.reduce((peak, load) => Math.max(peak, load), 0);
}

export function sumOf(values: ArrayLike<number>): number {
  let sum = 0;
  for (let index = 0; index < values.length; index++) sum += values[index] as number;
  return sum;
}
