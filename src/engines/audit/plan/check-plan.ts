/** Checks the state after every step of a plan, and finds the further losses to which each state is exposed. */

import { getOrCompute } from '../../../kernel/get-or-compute.ts';
import type { GroupMember } from '../cluster.ts';
import { type Impact, isOutage } from '../impact.ts';
import {
  applyStep,
  initialState,
  nodesOf,
  outranking,
  type PlanModel,
  type PlanState,
  type Rejection,
  rejectionOf,
  type Step,
  stateOfNode,
  type Target,
} from './plan-model.ts';
import { createStateEvaluator } from './state-impact.ts';

/** A failure domain whose loss every state should survive. */
export interface FurtherLoss extends Target {
  readonly kind: string;
}

export interface Survival {
  readonly losses: readonly FurtherLoss[];
  /** True if a loss must also keep the acknowledged writes. */
  readonly keepsWrites: boolean;
}

export interface Exposure {
  /** The first losses that would stop or lose writes. */
  readonly exposedTo: readonly FurtherLoss[];
  /** True if the effect of some loss is unknown. */
  readonly mayBeExposed: boolean;
}

export interface CheckedStep extends Exposure {
  readonly step: Step;
  readonly before: PlanState;
  readonly state: PlanState;
  readonly rejection: Rejection | undefined;
  readonly impact: Impact;
}

export interface Checker {
  readonly model: PlanModel;
  readonly survival: Survival;
  readonly checkStep: (before: PlanState, step: Step, later?: readonly Step[]) => CheckedStep;
  readonly exposureOf: (state: PlanState) => Exposure;
}

/** Enough to say "zone a or b", and to know whether there are more. */
export const EXPOSURES_MAX = 4;
const NOT_EXPOSED: Exposure = { exposedTo: [], mayBeExposed: false };

export function createChecker(model: PlanModel, survival: Survival): Checker {
  const evaluate = createStateEvaluator(model);
  const exposures = new Map<string, Exposure>();
  const findExposure = (state: PlanState): Exposure => {
    const exposedTo: FurtherLoss[] = [];
    const evaluateWith = evaluate(state);
    let mayBeExposed = false;
    for (const loss of survival.losses) {
      if (exposedTo.length === EXPOSURES_MAX) break;
      const isRunning = (node: number): boolean =>
        state.seats[node] !== 'outside' && stateOfNode(model, state, node) !== 'down';
      if (!loss.nodes.some(isRunning)) continue;
      const { outcome, groups } = evaluateWith(loss.nodes);
      if (isOutage(outcome) || (survival.keepsWrites && groups.may_lose_writes.length > 0)) exposedTo.push(loss);
      mayBeExposed ||= outcome === 'unknown';
    }
    return { exposedTo, mayBeExposed };
  };
  // Every `wait` of a drain leads to the same state.
  const exposureOf = (state: PlanState): Exposure =>
    getOrCompute(exposures, JSON.stringify(state), () => findExposure(state));
  const checkStep = (before: PlanState, step: Step, later: readonly Step[] = []): CheckedStep => {
    const rejection = rejectionOf(model, before, step);
    const state = rejection === undefined ? applyStep(model, before, step, later) : before;
    // The nodes stop with the roles that they have before the step.
    const stopping = step.action === 'stop' ? { ...before, away: state.away, maybeDown: state.maybeDown } : state;
    const impact = evaluate(stopping)();
    const isRunning = rejection === undefined && !isOutage(impact.outcome) && survival.losses.length > 0;
    return { step, before, state, rejection, impact, ...(isRunning ? exposureOf(stopping) : NOT_EXPOSED) };
  };
  return { model, survival, checkStep, exposureOf };
}

/** Ends with the first step that fails, because the state after it is not the one that the plan intends. */
export function checkPlan(
  { model, checkStep }: Checker,
  steps: readonly Step[],
  start = initialState(model),
): CheckedStep[] {
  const checked: CheckedStep[] = [];
  for (const [at, step] of steps.entries()) {
    const result = checkStep(checked.at(-1)?.state ?? start, step, steps.slice(at + 1));
    checked.push(result);
    if (fails(result)) break;
  }
  return checked;
}

export function fails({ rejection, impact }: CheckedStep): boolean {
  return rejection !== undefined || isOutage(impact.outcome) || impact.groups.may_lose_writes.length > 0;
}

export function isExposed({ exposedTo }: Exposure): boolean {
  return exposedTo.length > 0;
}

/** The nodes that may hand over a role in this step. A node outside the led groups may lead some of its data. */
export function handingOver(model: PlanModel, { step, before, state }: CheckedStep): number[] {
  if (step.action === 'wait')
    return model.ledGroups.flatMap(({ members }, group) =>
      members
        .flatMap(({ index }) => outranking(model, state, group, index))
        .filter((node) => before.away[node] !== undefined),
    );
  if (!/^(?:stop|remove|move-leader)$/.test(step.action)) return [];
  return nodesOf(step).filter((node) => {
    if (stateOfNode(model, before, node) === 'down' || before.seats[node] !== 'member') return false;
    const group = model.ledGroups.findIndex(({ members }) => members.some(({ index }) => index === node));
    const leader = before.leaders[group];
    if (step.action === 'move-leader') return leader !== node;
    const mayBeSynchronous = ({ index, isSynchronous }: GroupMember): boolean =>
      isSynchronous === true && (index === node || before.haveRolesMoved[group] === true);
    return leader === undefined || leader === node || model.ledGroups[group]?.members.some(mayBeSynchronous) === true;
  });
}
