/**
 * Worst-case fault tolerance of a quorum system: one less than the size of the smallest set of nodes, or zones, that
 * intersects every quorum. Such sets are the quorums of the dual, so the problem is to find the dual's smallest quorum.
 * That is minimum hitting set in general, and one pass over the tree if no node repeats (Naor, Wool 1998, definition
 * 2.4; Whittaker et al. 2021, section 3).
 */
import type { Budget } from '../../kernel/budget.ts';
import { dual } from './expressions/dual.ts';
import { anyOf, type Expression, type NodeSet, node, replaceLeaves } from './expressions/expression.ts';
import type { QuorumSystem } from './quorum-system.ts';
import { smallestQuorum } from './quorums/smallest-quorum.ts';

export interface Resilience {
  /** Number of arbitrary failures that always leave a quorum; undefined if the budget ran out. */
  readonly failures: number | undefined;
  /** A smallest set whose loss leaves no quorum; empty if unknown. */
  readonly fatal: NodeSet;
}

export interface ZoneResilience {
  /** Number of arbitrary zone failures tolerated; undefined if the budget ran out. */
  readonly failures: number | undefined;
  /** Indices of a smallest set of zones whose loss blocks reads or writes; empty if there is none or it is unknown. */
  readonly fatal: readonly number[];
}

export interface ResilienceOptions {
  readonly budget: Budget;
}

export function resilience(expression: Expression, { budget }: ResilienceOptions): Resilience {
  const fatal = smallestQuorum(dual(expression), () => 1, budget);
  return fatal === undefined ? { failures: undefined, fatal: [] } : { failures: fatal.weight - 1, fatal: fatal.nodes };
}

/**
 * Only zones that directly contain nodes count as failures, e.g. the availability zones but not the enclosing region,
 * whose loss trivially takes down everything. Losing a zone also loses the zones nested in it. Nodes outside every zone
 * never fail here.
 */
export function zoneResilience(system: QuorumSystem, { budget }: ResilienceOptions): ZoneResilience {
  const occupied = new Set(system.nodes.flatMap(({ zone }) => (zone === undefined ? [] : [zone])));
  const zonesOf = system.nodes.map(({ zone }) =>
    enclosing(system, zone).filter((candidate) => occupied.has(candidate)),
  );
  return minZoneResilience(system, zonesOf, { budget });
}

/**
 * Resilience to the loss of outermost zones, such as regions. Undefined unless zones nest and there are several
 * outermost zones.
 */
export function outerZoneResilience(system: QuorumSystem, options: ResilienceOptions): ZoneResilience | undefined {
  const zonesOf = system.nodes.map(({ zone }) => enclosing(system, zone).slice(-1));
  const isNested = system.nodes.some(({ zone }, index) => zone !== zonesOf[index]?.[0]);
  return isNested && new Set(zonesOf.flat()).size > 1 ? minZoneResilience(system, zonesOf, options) : undefined;
}

/** The lower of read and write resilience. `zonesOf[i]` lists the zones whose loss takes down node i. */
function minZoneResilience(
  system: QuorumSystem,
  zonesOf: readonly (readonly number[])[],
  { budget }: ResilienceOptions,
): ZoneResilience {
  let weakest: ZoneResilience = { failures: new Set(zonesOf.flat()).size, fatal: [] };
  for (const side of [system.reads, system.writes]) {
    const blockingZones = overZones(dual(side), zonesOf);
    if (blockingZones === undefined) continue;
    const fatal = smallestQuorum(blockingZones, () => 1, budget);
    if (fatal === undefined) return { failures: undefined, fatal: [] };
    if (fatal.weight - 1 < (weakest.failures ?? 0)) weakest = { failures: fatal.weight - 1, fatal: fatal.nodes };
  }
  return weakest;
}

/** The zone and its ancestors. */
function enclosing({ zones }: QuorumSystem, zone: number | undefined): number[] {
  const ancestors: number[] = [];
  for (let current = zone; current !== undefined; current = zones[current]?.within) ancestors.push(current);
  return ancestors;
}

/** Rewrites a condition on lost nodes as a condition on lost zones: a node is lost with any zone that encloses it. */
function overZones(expression: Expression, zonesOf: readonly (readonly number[])[]): Expression | undefined {
  return replaceLeaves(expression, (index) => {
    const zones = zonesOf[index] ?? [];
    return zones.length === 0 ? undefined : anyOf(zones.map(node));
  });
}
