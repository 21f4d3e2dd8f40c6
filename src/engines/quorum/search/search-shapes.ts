/**
 * Enumerates duplicate-free quorum expressions, each once up to permutation of equivalent nodes.
 *
 * A shape is an expression whose leaves are classes of equivalent nodes. Children are unordered, so they are chosen in
 * ascending order. An OR directly inside an OR, or an AND directly inside an AND, is skipped because it equals a single
 * wider operator. Shapes are enumerated by height: one threshold over all nodes, then thresholds of thresholds (which
 * quoracle tries first), then the rest. Their number grows superexponentially: about 1,000 for five distinct nodes, far
 * fewer for equivalent nodes.
 */
import type { Budget } from '../../../kernel/budget.ts';

export type Shape = LeafShape | ThresholdShape;

interface LeafShape {
  readonly kind: 'leaf';
  readonly class: number;
  readonly height: 0;
}

export interface ThresholdShape {
  readonly kind: 'threshold';
  readonly needed: number;
  readonly children: readonly Shape[];
  readonly height: number;
}

/** Number of nodes per class. */
type Counts = readonly number[];

interface ShapeCache {
  readonly shapesOver: (counts: Counts) => readonly Shape[];
  /** Distinct sub-multisets of the nodes, indexed by their first class, smallest first. */
  readonly partsFrom: readonly (readonly Counts[])[];
}

/**
 * Visits the shapes over `classSizes` nodes with `heightMin` < height <= `heightMax`. Returns false if the visitor or
 * the budget stopped the enumeration.
 */
export function forEachShape(
  classSizes: Counts,
  { heightMin, heightMax }: { readonly heightMin: number; readonly heightMax: number },
  budget: Budget,
  visit: (shape: Shape) => boolean,
): boolean {
  const nodeCount = sum(classSizes);
  if (nodeCount === 1) return heightMin >= 1 || shapesOfOne(classSizes).every(visit);
  const cache = createShapeCache(classSizes, heightMax - 1, budget);
  return forEachThreshold(classSizes, cache, budget, (shape) => shape.height <= heightMin || visit(shape));
}

/** Lazily computes and memoizes the shapes over subsets of the nodes. */
function createShapeCache(classSizes: Counts, heightMax: number, budget: Budget): ShapeCache {
  const memo = new Map<string, readonly Shape[]>();
  const partsFrom = partsOf(classSizes, heightMax === 0 ? 1 : sum(classSizes) - 1);
  const shapesOver = (counts: Counts): readonly Shape[] => {
    const key = counts.join();
    const cached = memo.get(key);
    if (cached !== undefined) return cached;
    const shapes: Shape[] = sum(counts) === 1 ? shapesOfOne(counts) : [];
    if (shapes.length === 0 && heightMax > 0) {
      const inner =
        heightMax === 1 ? { shapesOver: shapesOfLeaf, partsFrom: partsOf(counts, 1) } : { shapesOver, partsFrom };
      forEachThreshold(counts, inner, budget, (shape) => {
        if (shape.height <= heightMax) shapes.push(shape);
        return true;
      });
    }
    memo.set(key, shapes);
    return shapes;
  };
  return { shapesOver, partsFrom };
}

function shapesOfLeaf(counts: Counts): readonly Shape[] {
  return sum(counts) === 1 ? shapesOfOne(counts) : [];
}

function shapesOfOne(counts: Counts): Shape[] {
  return [{ kind: 'leaf', class: firstOf(counts), height: 0 }];
}

/** Sub-multisets of at most `sizeMax` nodes, by first class. */
function partsOf(classSizes: Counts, sizeMax: number): readonly (readonly Counts[])[] {
  if (sizeMax === 1)
    return classSizes.map((_, position) => [classSizes.map((_size, index) => (index === position ? 1 : 0))]);
  let parts: number[][] = [[]];
  for (const size of classSizes) {
    parts = parts.flatMap((part) => Array.from({ length: size + 1 }, (_, count) => [...part, count]));
  }
  const sized = parts.filter((part) => sum(part) > 0 && sum(part) <= sizeMax);
  sized.sort((a, b) => sum(a) - sum(b) || compareCounts(b, a));
  return classSizes.map((_, first) => sized.filter((part) => firstOf(part) === first));
}

function compareCounts(a: Counts, b: Counts): number {
  const position = a.findIndex((count, index) => count !== b[index]);
  return position < 0 ? 0 : (a[position] ?? 0) - (b[position] ?? 0);
}

/**
 * Chooses two or more children that use up `counts`, then visits every threshold over them. Each child takes a node
 * from the first class that has nodes left, so no node is left unused. Children with the same first class are chosen in
 * ascending order.
 */
function forEachThreshold(
  counts: Counts,
  { shapesOver, partsFrom }: ShapeCache,
  budget: Budget,
  visit: (shape: Shape) => boolean,
): boolean {
  const children: Shape[] = [];
  const choose = (remaining: Counts, remainingSize: number, previous: Cursor): boolean => {
    if (remainingSize === 0)
      return thresholdsOver(children).every((shape) => budget.spend(children.length) && visit(shape));
    const first = firstOf(remaining);
    const start = previous.first === first ? previous : { first, part: 0, shape: 0 };
    const candidates = partsFrom[first] ?? [];
    for (let part = start.part; part < candidates.length; part++) {
      const taken = candidates[part] ?? [];
      const size = sum(taken);
      if (size > remainingSize) break;
      if (size === sum(counts) || taken.some((count, index) => count > (remaining[index] ?? 0))) continue;
      const rest = remaining.map((count, index) => count - (taken[index] ?? 0));
      const shapes = shapesOver(taken);
      for (let shape = part === start.part ? start.shape : 0; shape < shapes.length; shape++) {
        const child = shapes[shape];
        if (child === undefined || !budget.spend()) return false;
        children.push(child);
        const shouldContinue = choose(rest, remainingSize - size, { first, part, shape });
        children.pop();
        if (!shouldContinue) return false;
      }
    }
    return true;
  };
  return choose(counts, sum(counts), { first: -1, part: 0, shape: 0 });
}

/** Position of the previous child in the enumeration. */
interface Cursor {
  readonly first: number;
  readonly part: number;
  readonly shape: number;
}

function firstOf(counts: Counts): number {
  return counts.findIndex((count) => count > 0);
}

function thresholdsOver(chosen: readonly Shape[]): readonly ThresholdShape[] {
  const children = [...chosen];
  const height = 1 + children.reduce((max, child) => Math.max(max, child.height), 0);
  const hasOr = children.some((child) => child.kind === 'threshold' && child.needed === 1);
  const hasAnd = children.some((child) => child.kind === 'threshold' && child.needed === child.children.length);
  const shapes = children.map(
    (_, index): ThresholdShape => ({ kind: 'threshold', needed: index + 1, children, height }),
  );
  return shapes.filter(({ needed }) => !(needed === 1 && hasOr) && !(needed === children.length && hasAnd));
}

function sum(counts: Counts): number {
  return counts.reduce((total, count) => total + count, 0);
}
