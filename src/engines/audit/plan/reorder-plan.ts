/** Finds another order for the work of a plan: the same final members, and the same stops in batches. */

import type { Budget } from '../../../kernel/budget.ts';
import { failureDomains } from '../impact.ts';
import { type CheckedStep, type Checker, checkPlan, fails, isExposed } from './check-plan.ts';
import { type DrainPlan, planDrain } from './drain-plan.ts';
import { CHANGED_MEMBERS_MAX, orderChange } from './membership-order.ts';
import { applyStep, changesMembers, initialState, nodesOf, type Step, type Target, WAIT } from './plan-model.ts';

export interface Reordering {
  /** Undefined if no order was found that passes the check. */
  readonly steps: readonly CheckedStep[] | undefined;
  /** The targets that cannot stop even alone. */
  readonly blocked: readonly Target[];
}

/** The plan's own order with waits is preferred, unless it has more exposed steps. */
export function reorderPlan(checker: Checker, plan: readonly Step[], budget: Budget): Reordering {
  const needsWait = ({ action }: Step, at: number): boolean =>
    /^(?:stop|add)/.test(action) && !/^(?:wait|start)$/.test(plan[at + 1]?.action ?? '');
  const waited = checkPlan(
    checker,
    plan.flatMap((step, at) =>
      needsWait(step, at) || (step.action === 'start' && plan[at + 1]?.action !== 'wait') ? [step, WAIT] : [step],
    ),
  );
  const searched = searchOrder(checker, plan, budget);
  const exposed = (steps: readonly CheckedStep[]): number => steps.filter(isExposed).length;
  return waited.some(fails) || exposed(searched.steps ?? waited) < exposed(waited)
    ? searched
    : { steps: waited, blocked: [] };
}

function searchOrder(checker: Checker, plan: readonly Step[], budget: Budget): Reordering {
  const { model } = checker;
  const changes = plan.filter(changesMembers).length;
  if (changes > 2 * CHANGED_MEMBERS_MAX || isAnyReplacedInPlace(plan)) return { steps: undefined, blocked: [] };
  const start = initialState(model);
  const end = [...plan, WAIT].reduce((state, step) => applyStep(model, state, step), start);
  const change = changes > 0 ? orderChange(checker, end.seats, budget)?.steps : [];
  if (change === undefined) return { steps: undefined, blocked: [] };
  const stops = plan.filter(({ action }) => action === 'stop');
  const verb = stops[0]?.verb ?? 'stop';
  const isRetired = ({ nodes }: Target): boolean => nodes.every((node) => end.seats[node] === 'outside');
  const { retired = [], staying = [] } = Object.groupBy(outermost(stops.flatMap(({ targets }) => targets)), (target) =>
    isRetired(target) ? 'retired' : 'staying',
  );
  const last: Step[] =
    retired.length === 0 ? [] : [{ action: 'stop', verb: verb === 'drain' ? verb : 'stop', targets: retired }];
  const tryOrder = (before: readonly CheckedStep[], after: readonly CheckedStep[]): Reordering => {
    const {
      steps: drain,
      blocked,
      isWhole,
    } = drainAll(checker, staying, budget, { verb, start: before.at(-1)?.state ?? start });
    const steps = checkPlan(checker, [...[...before, ...drain, ...after].map(({ step }) => step), ...last]);
    return { steps: isWhole && steps.length > 0 && !steps.some(fails) ? steps : undefined, blocked };
  };
  // A group that grows tolerates more stops afterward, and one that shrinks tolerates more before.
  const changedFirst = tryOrder(change, []);
  return changedFirst.steps !== undefined || changes === 0 ? changedFirst : tryOrder([], change);
}

/** A zone that cannot stop at once can still be done host by host. */
function drainAll(
  ...[checker, named, budget, options]: Parameters<typeof planDrain>
): DrainPlan & { readonly isWhole: boolean } {
  const whole = planDrain(checker, named, budget, options);
  const targets = named.flatMap((target) => (whole.blocked.includes(target) ? partsOf(checker, target) : [target]));
  const drain = targets.length === named.length ? whole : planDrain(checker, targets, budget, options);
  const isDown = ({ nodes }: Target): boolean =>
    nodes.every((node) => checker.model.cluster.nodes[node]?.state === 'down');
  return { ...drain, isWhole: drain.batches.flat().length + targets.filter(isDown).length === targets.length };
}

/** The final members do not show that one of them was removed and added again. */
function isAnyReplacedInPlace(plan: readonly Step[]): boolean {
  const named = (pattern: RegExp): Set<number> =>
    new Set(plan.filter(({ action }) => pattern.test(action)).flatMap(nodesOf));
  return !named(/^add/).isDisjointFrom(named(/^remove/));
}

/** Nodes, hosts and zones nest, so these are disjoint. */
function outermost(targets: readonly Target[]): Target[] {
  const taken = new Set<number>();
  const kept = new Set<Target>();
  for (const target of targets.toSorted((a, b) => b.nodes.length - a.nodes.length)) {
    if (target.nodes.length > 0 && target.nodes.every((node) => taken.has(node))) continue;
    kept.add(target);
    for (const node of target.nodes) taken.add(node);
  }
  return [...new Set(targets)].filter((target) => kept.has(target));
}

function partsOf({ model }: Checker, target: Target): readonly Target[] {
  const hosts = failureDomains(model.cluster, 'host');
  const inside = hosts.filter(({ nodes }) => nodes.some((node) => target.nodes.includes(node)));
  const isPartition = inside.reduce((sum, { nodes }) => sum + nodes.length, 0) === target.nodes.length;
  return isPartition ? inside : [target];
}
