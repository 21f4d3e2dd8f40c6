/**
 * Lower bounds on the objective of a candidate shape, from the node prices (dual variables) of previously solved
 * systems.
 *
 * Weak duality holds for prices from any system (`certificate.ts`): the cheapest sets of a shape at those prices give a
 * lower bound for every strategy of the shape. One pass over the shape finds these sets and the results for children
 * are cached, so pruning a candidate takes microseconds, whereas solving it takes a linear program. Prices are averaged
 * over equivalent nodes, which keeps them valid and makes the bound independent of how nodes are assigned to leaves.
 *
 * To tolerate f failures, define a set to have level g in a branch if g removals are needed to make the branch false.
 * For "k of n branches", a set has level g iff the n - k + 1 lowest levels of its branches sum to g. A knapsack over
 * each branch's shortfall from a common level finds the cheapest such set.
 */
import type { Shape } from './search-shapes.ts';

/** Node prices by side and class, the price per millisecond by side, and the sum of each limit times its price. */
export interface ShapePrices {
  readonly node: Readonly<Record<'reads' | 'writes', readonly number[]>>;
  readonly perMs: Readonly<Record<'reads' | 'writes', number>>;
  readonly limitCost: number;
}

export interface BoundContext {
  readonly sides: readonly ('reads' | 'writes')[];
  readonly failures: number;
  /** Distinct latencies, ascending; one entry when latency does not matter. */
  readonly latenciesMs: readonly number[];
  readonly classLatencyMs: readonly number[];
}

/** Minimum set costs: one per latency (for any quorum within that latency), then one per level from 2 up. */
type Costs = Float64Array;

export interface ShapeBound {
  /** A lower bound on the objective of any strategy with the shape as reads and its dual as writes. */
  readonly of: (shape: Shape) => number;
}

export function shapeBound(context: BoundContext, prices: ShapePrices): ShapeBound {
  const { sides, failures, latenciesMs } = context;
  const layers = latenciesMs.length;
  const cache = { reads: new Map<Shape, Costs>(), writes: new Map<Shape, Costs>() };

  const costsOf = (shape: Shape, side: 'reads' | 'writes'): Costs => {
    const cached = cache[side].get(shape);
    if (cached !== undefined) return cached;
    const costs = computeCosts(shape, side);
    cache[side].set(shape, costs);
    return costs;
  };
  const computeCosts = (shape: Shape, side: 'reads' | 'writes'): Costs => {
    if (shape.kind === 'leaf') return leafCosts(context, prices.node[side][shape.class] ?? 0, shape.class);
    const { children } = shape;
    // Writes are the dual of reads: k of n becomes n - k + 1 of n.
    const needed = side === 'reads' ? shape.needed : children.length - shape.needed + 1;
    const parts = children.map((child) => costsOf(child, side));
    const costs = new Float64Array(layers + failures);
    for (let layer = 0; layer < layers; layer++) costs[layer] = sumOfSmallest(parts, layer, needed);
    for (let level = 2; level <= failures + 1; level++) {
      costs[layers + level - 2] = cheapestAtLevel(parts, layers, children.length - needed + 1, level);
    }
    return costs;
  };
  const cheapest = (shape: Shape, side: 'reads' | 'writes'): number => {
    const costs = computeCosts(shape, side);
    const floor = failures === 0 ? 0 : (costs[layers + failures - 1] ?? 0);
    return latenciesMs.reduce(
      (min, latency, layer) => Math.min(min, Math.max(costs[layer] ?? 0, floor) + prices.perMs[side] * latency),
      Number.POSITIVE_INFINITY,
    );
  };
  return { of: (shape) => sides.reduce((sum, side) => sum + cheapest(shape, side), -prices.limitCost) };
}

function leafCosts({ latenciesMs, failures, classLatencyMs }: BoundContext, price: number, nodeClass: number): Costs {
  const costs = new Float64Array(latenciesMs.length + failures).fill(Number.POSITIVE_INFINITY);
  const classLatency = classLatencyMs[nodeClass] ?? 0;
  latenciesMs.forEach((latency, layer) => {
    if (classLatency <= latency) costs[layer] = price;
  });
  return costs;
}

function sumOfSmallest(parts: readonly Costs[], index: number, count: number): number {
  const sorted = Float64Array.from(parts, (costs) => costs[index] ?? 0).sort();
  let total = 0;
  for (let i = 0; i < count; i++) total += sorted[i] ?? 0;
  return total;
}

/**
 * Minimum cost of branch levels whose `lowest` smallest values sum to `level`. No branch needs a level above `top`, the
 * largest of those values, and the total shortfall from `top` may be at most lowest * top - level.
 */
function cheapestAtLevel(parts: readonly Costs[], layers: number, lowest: number, level: number): number {
  let best = Number.POSITIVE_INFINITY;
  for (let top = Math.ceil(level / lowest); top <= level; top++) {
    const allowed = lowest * top - level;
    let min = new Float64Array(allowed + 1);
    for (const part of parts) {
      const next = new Float64Array(allowed + 1).fill(Number.POSITIVE_INFINITY);
      for (let shortfall = 0; shortfall <= Math.min(top, allowed); shortfall++) {
        const cost = levelCost(part, layers, top - shortfall);
        for (let used = shortfall; used <= allowed; used++) {
          next[used] = Math.min(next[used] ?? 0, (min[used - shortfall] ?? 0) + cost);
        }
      }
      min = next;
    }
    best = Math.min(best, min[allowed] ?? best);
  }
  return best;
}

function levelCost(costs: Costs, layers: number, level: number): number {
  return level === 0 ? 0 : (costs[layers + level - 2] ?? Number.POSITIVE_INFINITY);
}
