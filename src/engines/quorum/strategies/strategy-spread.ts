/**
 * Converts branch probabilities (see `strategy-tree.ts`) into a distribution over quorums with those marginals.
 *
 * Uses systematic sampling (W. Madow, Ann. Math. Stat. 20, 1949): lay the branches end to end on a circle whose
 * circumference is the parent's probability q. Their total length is k q and none is longer than q, so every point is
 * covered by exactly k distinct branches. Between consecutive endpoints the set of branches is constant; it forms a
 * quorum of the parent, with the arc length as its probability. The number of quorums is at most the number of leaves
 * and thresholds in the tree.
 */
import { invariant } from '../../../kernel/invariant.ts';
import type { Expression } from '../expressions/expression.ts';
import type { QuorumProbability } from './strategy-problem.ts';
import type { Branches, Tree } from './strategy-symmetry.ts';
import type { Activation } from './strategy-tree.ts';

/** Endpoints closer than this differ only by rounding error and are merged. */
const EPSILON = 1e-11;

interface Piece {
  readonly length: number;
  readonly nodes: readonly number[];
}

export function spreadTree(
  tree: Tree,
  activations: ReadonlyMap<Branches, Activation>,
  values: readonly number[],
): readonly QuorumProbability[] {
  const massOf = (branches: Branches): number => {
    const { variable, factor } = activations.get(branches) ?? { variable: -1, factor: 0 };
    return Math.max(0, values[variable] ?? 0) * factor;
  };
  const spread = (expression: Expression, branches: Branches): readonly Piece[] => {
    const mass = massOf(branches);
    if (mass <= EPSILON) return [];
    if (expression.kind === 'node') return [{ length: mass, nodes: [expression.node] }];
    invariant(branches.kind === 'threshold', 'a threshold must have threshold branches');
    const children = expression.children.map((child) => {
      const part = branches.classes.find(({ classId }) => classId === tree.classIds.get(child));
      return part === undefined ? [] : spread(child, part.branches);
    });
    const isAll = branches.needed === branches.count;
    return overlay(
      isAll ? children.flatMap((pieces) => wrapAround(pieces, mass)) : wrapAround(children.flat(), mass),
      mass,
    );
  };
  return spread(tree.expression, tree.root).map(({ length, nodes }) => ({
    quorum: [...nodes].sort((a, b) => a - b),
    probability: length,
  }));
}

interface Segment {
  readonly from: number;
  readonly to: number;
  readonly nodes: readonly number[];
}

/** Lays pieces end to end around the circle, splitting any piece that crosses the origin. */
function wrapAround(pieces: readonly Piece[], mass: number): Segment[] {
  const segments: Segment[] = [];
  let position = 0;
  for (const { length, nodes } of pieces) {
    let remaining = length;
    while (remaining > EPSILON) {
      const step = Math.min(remaining, mass - position);
      const to = mass - position - step <= EPSILON ? mass : position + step;
      segments.push({ from: position, to, nodes });
      remaining -= step;
      position = to === mass ? 0 : to;
    }
  }
  return segments;
}

/** Splits the circle at every segment endpoint and collects the nodes that cover each arc. */
function overlay(segments: readonly Segment[], mass: number): readonly Piece[] {
  const ends = distinct(
    segments.flatMap(({ from, to }) => [from, to]),
    mass,
  );
  const parts: number[][] = ends.slice(1).map(() => []);
  for (const { from, to, nodes } of segments) {
    for (let part = nearest(ends, from), last = nearest(ends, to); part < last; part++) parts[part]?.push(...nodes);
  }
  return parts.map((nodes, part) => ({ nodes, length: (ends[part + 1] ?? mass) - (ends[part] ?? 0) }));
}

function distinct(ends: readonly number[], mass: number): readonly number[] {
  const sorted = [0, ...ends, mass].sort((a, b) => a - b);
  return sorted.filter((end, index) => index === 0 || end - (sorted[index - 1] ?? 0) > EPSILON);
}

/** Index of the endpoint at `value`, by binary search. */
function nearest(ends: readonly number[], value: number): number {
  let low = 0;
  let high = ends.length - 1;
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    if ((ends[middle] ?? 0) <= value + EPSILON) low = middle;
    else high = middle - 1;
  }
  return low;
}
