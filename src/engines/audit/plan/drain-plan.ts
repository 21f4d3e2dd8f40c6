/** Plans the drain of hosts, zones or nodes: the fewest batches, each with its switchovers and its wait. */

import type { Budget } from '../../../kernel/budget.ts';
import type { Cluster, ReplicaGroup } from '../cluster.ts';
import { planBatches } from '../restart-batches.ts';
import { type CheckedStep, type Checker, checkPlan, fails, isExposed } from './check-plan.ts';
import {
  initialState,
  type PlanModel,
  type PlanState,
  rejectionOfSwitchover,
  type Step,
  stepOn,
  successorsIn,
  type Target,
  WAIT,
} from './plan-model.ts';
import { reconfiguredCluster } from './state-impact.ts';

export interface DrainPlan {
  readonly batches: readonly (readonly Target[])[];
  /** No plan has fewer batches. */
  readonly lowerBound: number;
  /** The targets whose drain stops a group even alone. */
  readonly blocked: readonly Target[];
  readonly steps: readonly CheckedStep[];
}

interface Options {
  readonly verb: string;
  readonly start?: PlanState;
}

/** The targets are disjoint. One with a node of unknown state or load is in no batch. */
export function planDrain(checker: Checker, targets: readonly Target[], budget: Budget, options: Options): DrainPlan {
  const { verb, start = initialState(checker.model) } = options;
  const units = targets.map(({ nodes }) => nodes.filter((node) => start.seats[node] !== 'outside'));
  const {
    batches: colors,
    lowerBound,
    blocked,
  } = planBatches(withoutLeaderQuorums(checker.model, clusterIn(checker.model, start)), units, budget);
  const steps: CheckedStep[] = [];
  const batches: (readonly Target[])[] = [];
  const done = new Set<number>();
  const check = (batch: readonly Target[]): CheckedStep[] => {
    const state = steps.at(-1)?.state ?? start;
    const drain: Step = { action: 'stop', verb, targets: batch };
    return checkPlan(checker, [...switchovers(checker.model, state, batch, done), drain, WAIT], state);
  };
  const harmOf = (batch: readonly Target[]): number => {
    const checked = check(batch);
    return checked.some(fails) ? 2 : Number(checked.some(isExposed));
  };
  // A host whose leader has no automatic failover is free once that leader has moved.
  const stuck = [...blocked.keys()].map((unit) => targets[unit] as Target);
  const freed = stuck.filter(
    (target) => switchovers(checker.model, start, [target], done).length > 0 && harmOf([target]) < 2,
  );
  const pending = [
    ...colors.map((color) => color.map((unit) => targets[unit] as Target)),
    ...freed.map((target) => [target]),
  ];
  for (let batch = pending.shift(); batch !== undefined; batch = pending.shift()) {
    // The coloring knows neither the roles that have moved nor the further losses, so a batch may need a split.
    const kept = harmOf(batch) === 0 ? batch : leastHarmful(batch, harmOf);
    if (kept.length < batch.length) pending.unshift(batch.filter((target) => !kept.includes(target)));
    batches.push(kept);
    if (!steps.some(fails)) steps.push(...check(kept));
    for (const node of kept.flatMap(({ nodes }) => nodes)) done.add(node);
  }
  return { batches, lowerBound, blocked: stuck.filter((target) => !freed.includes(target)), steps };
}

/** The targets that are together no more harmful than the worst one is alone. */
function leastHarmful(batch: readonly Target[], harmOf: (batch: readonly Target[]) => number): readonly Target[] {
  const harm = harmOf(batch);
  if (batch.some((target) => harmOf([target]) >= harm)) return batch;
  const kept: Target[] = [];
  for (const target of batch) if (harmOf([...kept, target]) < harm) kept.push(target);
  return kept;
}

/** A successor that is already drained keeps the leadership to the end. */
function switchovers(model: PlanModel, state: PlanState, batch: readonly Target[], done: ReadonlySet<number>): Step[] {
  const stopping = new Set(batch.flatMap(({ nodes }) => nodes));
  return model.ledGroups.flatMap((group, at) => {
    if (!group.canTransfer || !stopping.has(state.leaders[at] ?? -1)) return [];
    const successors = successorsIn(model, state, group).filter(
      ({ index }) => !stopping.has(index) && rejectionOfSwitchover(model, state, index) === undefined,
    );
    const [successor] = successors.toSorted(
      (a, b) => (b.priority ?? 1) - (a.priority ?? 1) || Number(done.has(b.index)) - Number(done.has(a.index)),
    );
    return successor === undefined ? [] : [stepOn(model, 'move-leader', successor.index)];
  });
}

/** No batch needs to contain a leader that can move, so a quorum of such leaders limits none. */
function withoutLeaderQuorums({ ledGroups }: PlanModel, cluster: Cluster): Cluster {
  const movable = new Set(
    ledGroups
      .flatMap(({ members, canTransfer }) => (canTransfer ? members.filter(({ isLeader }) => isLeader === true) : []))
      .map(({ index }) => index),
  );
  const isOfLeaders = ({ members, conditions }: ReplicaGroup): boolean =>
    members?.length === 0 && conditions.every(({ nodes }) => nodes.every((node) => movable.has(node)));
  return { ...cluster, groups: cluster.groups.filter((group) => !isOfLeaders(group)) };
}

function clusterIn(model: PlanModel, state: PlanState): Cluster {
  if (!state.isReconfigured) return model.cluster;
  const { nodes, groups } = reconfiguredCluster(model, state);
  const others = model.cluster.groups.filter((group) => model.voting?.replaces.includes(group) !== true);
  return { ...model.cluster, nodes, groups: [...others, ...groups] };
}
