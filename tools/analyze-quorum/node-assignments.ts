/** Assigns different nodes to informal names, in every way that can give another answer. */

import type { QuorumModel } from '../../src/deployment/survival/quorum-model.ts';
import type { NodeName } from './name-readings.ts';

/** The ids of the names, in their order. */
export type Assignment = readonly string[];

/**
 * Returns the nodes that the numbers in the names select, with undefined for every other name. All numbers count from 1,
 * or all from 0. If they fit neither way, as in `broker101`, they select nothing.
 */
export function numberings(names: readonly NodeName[]): (string | undefined)[][] {
  const numbered = names.filter(({ number }) => number !== undefined);
  const from = (first: number): (string | undefined)[][] =>
    numbered.every(({ pool, number = 0 }) => pool[number - first] !== undefined)
      ? [names.map(({ pool, number }) => (number === undefined ? undefined : pool[number - first]))]
      : [];
  const usual = numbered.length === 0 ? [] : [...from(1), ...from(0)];
  // Followers may keep their node numbers, which start at 2.
  const fitting = usual.length === 0 && numbered.every(({ isLeader }) => isLeader === false) ? from(2) : usual;
  return fitting.length > 0 ? fitting : [names.map(() => undefined)];
}

/**
 * Completes a numbering with nodes that are not `taken`. Of the nodes in one class, only the first free one is tried,
 * so that a large cluster of equal nodes has one assignment.
 */
export function* assignments(
  names: readonly NodeName[],
  numbering: readonly (string | undefined)[],
  taken: readonly string[],
  classOf: ReadonlyMap<string, string>,
): Generator<Assignment> {
  // A name with fewer choices goes first, so that another does not take its only node.
  const open = [...names.keys()].filter((index) => numbering[index] === undefined);
  const [next] = open.toSorted((a, b) => (names[a]?.pool.length ?? 0) - (names[b]?.pool.length ?? 0));
  if (next === undefined) {
    yield numbering.map((id = '') => id);
    return;
  }
  const free = names[next]?.pool.filter((id) => !taken.includes(id) && !numbering.includes(id)) ?? [];
  for (const [id] of Map.groupBy(free, (each) => classOf.get(each)).values())
    yield* assignments(names, numbering.with(next, id), taken, classOf);
}

/** Two nodes are in one class if they are in the same zone, and count alike in every condition of the product. */
export function nodeClasses({ system, product }: QuorumModel): Map<string, string> {
  const rules =
    product === undefined
      ? []
      : [product.rules, ...product.alternatives.map(({ settings }) => product.rulesWithSettings(settings)([]))];
  const conditions = rules.flatMap(({ groups, guaranteedCopies }) => [
    ...groups.flatMap((group) => group.conditions),
    ...(guaranteedCopies === undefined ? [] : [guaranteedCopies]),
  ]);
  const partOf = (node: number) =>
    conditions.map(({ nodes, weights, placement }) => [
      nodes.includes(node) ? (weights?.[nodes.indexOf(node)] ?? 1) : 0,
      placement?.domains.findIndex((domain) => domain.includes(node)),
    ]);
  return new Map(system.nodes.map(({ id, zone }, node) => [id, JSON.stringify([zone, partOf(node)])]));
}
