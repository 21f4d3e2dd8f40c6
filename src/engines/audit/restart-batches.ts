/**
 * Partitions nodes, or whole hosts or zones, into the fewest batches that can each be down without stopping any group.
 *
 * This is hypergraph coloring, which is NP-hard. Branch and bound with the DSATUR order (D. Brélaz, "New methods to
 * color the vertices of a graph", CACM 22(4), 1979) finds a greedy coloring first and then improves it. The count is
 * proven minimal if it meets a lower bound or the search finishes within its budget.
 */
import type { Budget } from '../../kernel/budget.ts';
import { affectsAvailability, type Cluster, type ClusterNode, type Condition, type ReplicaGroup } from './cluster.ts';
import { isMet, type LostNodes, marginOf, nodesInState } from './conditions.ts';

/** Nodes that stop together, such as those of one host. */
export type Unit = readonly number[];

/** The numbers are the indices of nodes, or of units. */
export interface RestartPlan {
  readonly batches: readonly (readonly number[])[];
  /** No plan has fewer batches. The plan is proven minimal if it has this many. */
  readonly lowerBound: number;
  /** Those that cannot stop even alone, each with a group that needs it. */
  readonly blocked: ReadonlyMap<number, ReplicaGroup>;
}

interface Constraints {
  readonly unavailable: LostNodes;
  /** `conflicts[a][b]` is 1 if a and b cannot restart together. */
  readonly conflicts: readonly Uint8Array[];
  /**
   * For each node, the plain thresholds that tolerate two or more failures, each as its margin, its length and its
   * running nodes. One flat list is several times faster to check than a hundred thousand objects.
   */
  readonly thresholds: readonly number[][];
  /** For each node, the conditions with weights or an assumed placement. */
  readonly conditions: readonly Condition[][];
  /** Unweighted conditions that limit how many of their nodes fit in one batch. */
  readonly limits: Condition[];
  readonly blocked: Map<number, ReplicaGroup>;
}

/** Nodes in an unknown state count as down, and are in no batch. */
export function planRestart(cluster: Cluster, budget: Budget): RestartPlan {
  const units = cluster.nodes.map((_, node) => [node]);
  return planBatches(cluster, units, budget, ({ restartsLast }) => restartsLast === true);
}

/** The units are disjoint. One is in no batch if none of its nodes runs, or if the load of one is unknown. */
export function planBatches(
  cluster: Cluster,
  units: readonly Unit[],
  budget: Budget,
  isLast: (node: ClusterNode) => boolean = () => false,
): RestartPlan {
  const constraints = constraintsOf(cluster);
  const has = (unit: number, test: (node: ClusterNode) => boolean): boolean =>
    (units[unit] as Unit).some((node) => test(cluster.nodes[node] as ClusterNode));
  const running = units.map((unit) => unit.filter((node) => constraints.unavailable[node] === 0));
  const known = [...units.keys()].filter(
    (unit) =>
      running[unit]?.length !== 0 &&
      !has(unit, ({ state, hasUnknownLoad }) => state === 'unknown' || hasUnknownLoad === true),
  );
  const blocked = blockedUnits(cluster, running, constraints);
  // No condition counts a node that is behind, so without its own phase it could share a batch with the last good replica.
  const phaseOf = (unit: number): number =>
    has(unit, isLast) ? 2 : has(unit, ({ state }) => state === 'behind') ? 0 : 1;
  const graph = { ...constraints, units: running, conflicts: conflictsBetween(running, constraints) };
  const phases = [0, 1, 2].map((phase) =>
    colorUnits(
      known.filter((unit) => !blocked.has(unit) && phaseOf(unit) === phase),
      graph,
      budget,
    ),
  );
  const hasLeader = (batch: readonly number[]): number =>
    Number(batch.some((unit) => has(unit, ({ isLeader }) => isLeader === true)));
  return {
    batches: phases.flatMap(({ batches }) =>
      batches
        .map((batch) => batch.toSorted((a, b) => a - b))
        .sort((a, b) => hasLeader(a) - hasLeader(b) || (a[0] ?? 0) - (b[0] ?? 0)),
    ),
    lowerBound: phases.reduce((sum, { lowerBound }) => sum + lowerBound, 0),
    blocked,
  };
}

function blockedUnits(cluster: Cluster, units: readonly Unit[], constraints: Constraints): Map<number, ReplicaGroup> {
  const { unavailable, conflicts, blocked } = constraints;
  const stops = (unit: Unit): boolean =>
    unit.some((node) => unit.some((other) => other !== node && conflicts[node]?.[other] === 1)) ||
    !fits(unit, unavailable, constraints);
  const groupStoppedBy = (unit: Unit): ReplicaGroup | undefined => {
    const lost = unavailable.slice();
    for (const node of unit) lost[node] = 1;
    const fails = (each: Condition): boolean =>
      affectsAvailability(each) && !isMet(each, lost) && each.nodes.some((node) => unit.includes(node));
    return cluster.groups.find(({ conditions }) => conditions.some(fails));
  };
  return new Map(
    units.flatMap((unit, index) => {
      const alone = blocked.get(unit.find((node) => blocked.has(node)) ?? -1);
      const group = alone ?? (unit.length > 1 && stops(unit) ? groupStoppedBy(unit) : undefined);
      return group === undefined ? [] : [[index, group]];
    }),
  );
}

function conflictsBetween(units: readonly Unit[], { conflicts }: Constraints): Uint8Array[] {
  return units.map((unit) => {
    const row = new Uint8Array(units.length);
    for (const node of unit) {
      const ofNode = conflicts[node] as Uint8Array;
      for (let other = 0; other < units.length; other++)
        for (const each of units[other] as Unit) row[other] = (row[other] as number) | (ofNode[each] as number);
    }
    return row;
  });
}

function constraintsOf(cluster: Cluster): Constraints {
  const { nodes, groups } = cluster;
  const constraints: Constraints = {
    unavailable: nodesInState(cluster, 'down', 'unknown'),
    conflicts: nodes.map(() => new Uint8Array(nodes.length)),
    thresholds: nodes.map(() => []),
    conditions: nodes.map(() => []),
    limits: [],
    blocked: new Map(),
  };
  for (const group of groups) {
    const { conditions } = group;
    let isStopped = false;
    for (const condition of conditions)
      isStopped ||= affectsAvailability(condition) && !isMet(condition, constraints.unavailable);
    for (const condition of conditions) {
      if (affectsAvailability(condition) && !hasStricter(conditions, condition))
        addCondition(constraints, condition, group, isStopped);
    }
  }
  return constraints;
}

/** Recognizes only the common case of two thresholds on one list, such as reads and writes of a Kafka partition. */
function hasStricter(conditions: readonly Condition[], { nodes, weights, placement, needed }: Condition): boolean {
  for (const other of conditions) {
    const isComparable = other.nodes === nodes && other.weights === weights && other.placement === placement;
    if (isComparable && other.needed > needed && affectsAvailability(other)) return true;
  }
  return false;
}

function addCondition(constraints: Constraints, condition: Condition, group: ReplicaGroup, isStopped: boolean): void {
  const { unavailable, conflicts, thresholds, conditions, limits, blocked } = constraints;
  const margin = marginOf(condition, unavailable);
  const isPlain = condition.weights === undefined && condition.placement === undefined;
  for (const node of condition.nodes) {
    if (unavailable[node] === 1) continue;
    if (isStopped || (margin === 0 && !allows(condition, unavailable, node))) {
      if (!blocked.has(node)) blocked.set(node, group);
    } else if (isPlain && margin === 1) {
      const row = conflicts[node] as Uint8Array;
      for (const other of condition.nodes) row[other] = 1;
    } else if (isPlain) {
      const list = thresholds[node] as number[];
      list.push(margin, margin + condition.needed);
      for (const other of condition.nodes) if (unavailable[other] === 0) list.push(other);
    } else conditions[node]?.push(condition);
  }
  const isUniform = condition.weights === undefined && (condition.placement?.domains.length ?? 1) === 1;
  if (isUniform && margin > (isPlain ? 1 : 0)) limits.push(condition);
  if (margin === 1 && condition.placement !== undefined) addImpliedConflicts(constraints, condition);
}

/** These conflicts only restate the condition, but they give a clique for the lower bound. */
function addImpliedConflicts({ unavailable, conflicts }: Constraints, condition: Condition): void {
  const running = condition.nodes.filter((node) => unavailable[node] === 0);
  for (const node of running) {
    const lost = unavailable.with(node, 1);
    const row = conflicts[node] as Uint8Array;
    for (const other of running) if (other !== node && !allows(condition, lost, other)) row[other] = 1;
  }
}

/** Whether the condition is still met if `node` is lost too. */
function allows(condition: Condition, lost: LostNodes, node: number): boolean {
  lost[node] = 1;
  const isAllowed = isMet(condition, lost);
  lost[node] = 0;
  return isAllowed;
}

/** Whether every threshold in the flat list tolerates one more loss. */
function hasRoom(thresholds: readonly number[], lost: LostNodes): boolean {
  for (let at = 0; at < thresholds.length;) {
    let spare = thresholds[at++] as number;
    const end = at + 1 + (thresholds[at++] as number);
    while (at < end) spare -= lost[thresholds[at++] as number] as number;
    if (spare < 1) return false;
  }
  return true;
}

/** Whether the thresholds and the conditions tolerate the loss of the unit too. */
function fits(unit: Unit, lost: LostNodes, { thresholds, conditions }: Constraints): boolean {
  const isAllowed = unit.every((node) => {
    const isLeft = hasRoom(thresholds[node] ?? [], lost) && conditions[node]?.every((each) => allows(each, lost, node));
    lost[node] = 1;
    return isLeft;
  });
  for (const node of unit) lost[node] = 0;
  return isAllowed;
}

/** The constraints, with `conflicts` between units instead of nodes. */
interface Graph extends Constraints {
  readonly units: readonly Unit[];
}

interface Batch {
  readonly units: number[];
  /** The batch's nodes and the unavailable nodes. */
  readonly lost: LostNodes;
  /** For each unit, the number of the batch's units that conflict with it. */
  readonly conflicts: Uint16Array;
}

function colorUnits(units: readonly number[], graph: Graph, budget: Budget): Omit<RestartPlan, 'blocked'> {
  if (units.length === 0) return { batches: [], lowerBound: 0 };
  const ordered = byDegree(units, graph);
  const lowerBound = lowerBoundOf(ordered, graph);
  const size = graph.units.length;
  const batches: Batch[] = [];
  const pending = new Set(ordered);
  const saturation = new Uint16Array(size);
  const costs = graph.units.map((nodes) =>
    nodes.reduce(
      (sum, node) => sum + (graph.conditions[node]?.length ?? 0) + (graph.thresholds[node]?.length ?? 0),
      size,
    ),
  );
  let best: number[][] | undefined;
  // The budget applies only after the greedy descent, so that there is always a plan.
  const isOver = (steps: number): boolean => best !== undefined && (best.length <= lowerBound || !budget.spend(steps));
  const move = (unit: number, batch: Batch, change: 1 | -1): void => {
    for (const node of graph.units[unit] as Unit) batch.lost[node] = Number(change === 1);
    const row = graph.conflicts[unit] as Uint8Array;
    for (const other of ordered) {
      if (row[other] === 0) continue;
      const before = batch.conflicts[other] as number;
      batch.conflicts[other] = before + change;
      if (before === 0 || before + change === 0) saturation[other] = (saturation[other] as number) + change;
    }
    if (change === 1) batch.units.push(unit);
    else batch.units.pop();
  };
  const search = (): void => {
    const unit = mostSaturated(ordered, pending, saturation);
    if (unit === undefined) {
      best = batches.map((batch) => [...batch.units]);
      return;
    }
    pending.delete(unit);
    for (let index = 0, open = batches.length; index <= open; index++) {
      if (Math.max(open, index + 1) >= (best?.length ?? size + 1) || isOver(costs[unit] as number)) break;
      batches[index] ??= { units: [], lost: graph.unavailable.slice(), conflicts: new Uint16Array(size) };
      const batch = batches[index] as Batch;
      if (batch.conflicts[unit] === 0 && fits(graph.units[unit] as Unit, batch.lost, graph)) {
        move(unit, batch, 1);
        search();
        move(unit, batch, -1);
      }
      batches.length = open;
    }
    pending.add(unit);
  };
  search();
  const found: number[][] = best ?? [];
  return { batches: found, lowerBound: budget.exhausted === undefined ? found.length : lowerBound };
}

function byDegree(included: readonly number[], { conflicts }: Constraints): number[] {
  const degrees = conflicts.map((row) => row.reduce((sum, conflict) => sum + conflict, 0));
  return included.toSorted((a, b) => (degrees[b] ?? 0) - (degrees[a] ?? 0));
}

function mostSaturated(
  ordered: readonly number[],
  pending: ReadonlySet<number>,
  saturation: Uint16Array,
): number | undefined {
  let chosen: number | undefined;
  for (const unit of ordered) {
    if (pending.has(unit) && (chosen === undefined || (saturation[unit] ?? 0) > (saturation[chosen] ?? 0)))
      chosen = unit;
  }
  return chosen;
}

const CLIQUE_STARTS_MAX = 100;

/** The larger of a greedy clique of conflicts, and the batches that a single condition forces. */
function lowerBoundOf(included: readonly number[], { conflicts, limits, unavailable, units }: Graph): number {
  let bound = 0;
  for (const start of included.slice(0, CLIQUE_STARTS_MAX)) {
    const clique = [start];
    for (const unit of included) {
      if (unit !== start && clique.every((member) => conflicts[unit]?.[member] === 1)) clique.push(unit);
    }
    bound = Math.max(bound, clique.length);
  }
  const isIncluded = new Uint8Array(unavailable.length);
  for (const node of included.flatMap((unit) => units[unit] as Unit)) isIncluded[node] = 1;
  for (const condition of limits) {
    let count = 0;
    for (const node of condition.nodes) count += isIncluded[node] as number;
    if (count > bound) bound = Math.max(bound, Math.ceil(count / marginOf(condition, unavailable)));
  }
  return bound;
}
