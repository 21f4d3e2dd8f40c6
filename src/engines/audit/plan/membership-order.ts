/**
 * Finds the safest order of single-member changes. Every change brings the members closer to the goal, so the states
 * form an acyclic graph, and a memoized search finds its cheapest path. Interchangeable members keep their given order.
 */

import type { Budget } from '../../../kernel/budget.ts';
import { getOrCompute } from '../../../kernel/get-or-compute.ts';
import { currentRisk } from '../impact.ts';
import { type CheckedStep, type Checker, checkPlan, fails, handingOver, isExposed } from './check-plan.ts';
import {
  initialState,
  type LedGroup,
  type PlanState,
  type Seat,
  type Step,
  stateOfNode,
  stepOn,
  successorsIn,
  type VotingGroup,
  WAIT,
} from './plan-model.ts';
import { reconfiguredCluster } from './state-impact.ts';

export interface MembershipOrder {
  readonly steps: readonly CheckedStep[];
  /** False if the budget ended the search. */
  readonly isOptimal: boolean;
}

/** The most important first: exposed steps, tolerance below the final one, exposed waits, handovers, an early leader, and the size. */
type Cost = readonly number[];

interface Path {
  readonly steps: readonly CheckedStep[];
  readonly cost: Cost;
}

/** The search is for consensus groups, which have far fewer members. */
export const CHANGED_MEMBERS_MAX = 40;

/** `goal` has the final seat of each node. Undefined if no order keeps the writes. */
export function orderChange(checker: Checker, goal: readonly Seat[], budget: Budget): MembershipOrder | undefined {
  const { model } = checker;
  const start = initialState(model);
  const tolerance = toleranceOf(checker, { ...start, seats: goal });
  const paths = new Map<string, Path | undefined>();
  const search = (state: PlanState): Path | undefined => {
    if (goal.every((seat, node) => seat === state.seats[node])) return { steps: [], cost: [] };
    const moves = movesFrom(checker, state, goal)
      .map((steps) => checkPlan(checker, steps, state))
      .filter((steps) => !steps.some(fails))
      .map((steps): Path => ({ steps, cost: steps.map((each) => costOf(checker, each, goal, tolerance)).reduce(add) }))
      .sort((a, b) => compare(a.cost, b.cost));
    budget.spend(moves.length * goal.length * (1 + checker.survival.losses.length));
    let best: Path | undefined;
    for (const { steps, cost } of moves) {
      if (best !== undefined && budget.exhausted !== undefined) break;
      const next = (steps.at(-1) as CheckedStep).state;
      const rest = getOrCompute(paths, JSON.stringify([next.seats, next.away, next.leaders]), () => search(next));
      const total = rest && { steps: [...steps, ...rest.steps], cost: add(cost, rest.cost) };
      if (total !== undefined && (best === undefined || compare(total.cost, best.cost) < 0)) best = total;
    }
    return best;
  };
  const path = search(start);
  return path && { steps: path.steps, isOptimal: budget.exhausted === undefined };
}

/** A move is a step, or an addition with its wait. */
function movesFrom({ model, survival }: Checker, state: PlanState, goal: readonly Seat[]): Step[][] {
  const { led, promotion } = model.voting as VotingGroup;
  const group = model.ledGroups[led] as LedGroup;
  const leader = state.leaders[led];
  const kindOf = ({ index, votes, holdsData, canLead }: LedGroup['members'][number]): string => {
    const shared = survival.losses.flatMap(({ nodes }, at) => (nodes.length > 1 && nodes.includes(index) ? at : []));
    const role = [state.seats[index], goal[index], stateOfNode(model, state, index), index === leader];
    return JSON.stringify([role, votes, holdsData, canLead, shared]);
  };
  const distinct = (members: LedGroup['members']): number[] =>
    [...Map.groupBy(members, kindOf).values()].flatMap(([first]) => first?.index ?? []);
  const isLeaving = (node: number): boolean => state.seats[node] === 'member' && goal[node] === 'outside';
  const mayLeave =
    leader === undefined
      ? group.members.some(({ index }) => isLeaving(index) && stateOfNode(model, state, index) !== 'down')
      : isLeaving(leader);
  const successors = group.canTransfer && mayLeave ? successorsIn(model, state, group) : [];
  const changes = distinct(group.members).flatMap((node): Step[][] => {
    const [seat, wanted] = [state.seats[node], goal[node]];
    if (seat === wanted) return [];
    if (wanted === 'outside') return [[stepOn(model, 'remove', node)]];
    if (seat === 'learner') return [[stepOn(model, 'promote', node)]];
    return [[stepOn(model, promotion === 'manual' || wanted === 'learner' ? 'add-learner' : 'add', node), WAIT]];
  });
  const staying = distinct(successors.filter(({ index }) => !isLeaving(index)));
  return [...changes, ...staying.map((node) => [stepOn(model, 'move-leader', node)])];
}

function costOf(checker: Checker, checked: CheckedStep, goal: readonly Seat[], tolerance: number): Cost {
  const { step, before, state } = checked;
  const weakness = Math.max(0, tolerance - toleranceOf(checker, state));
  const [voters, wanted] = [state.seats, goal].map((seats) => seats.filter((seat) => seat === 'member').length) as [
    number,
    number,
  ];
  const isHandover = handingOver(checker.model, checked).length > 0;
  const leaving = state.seats.filter((seat, node) => seat !== 'outside' && goal[node] === 'outside').length;
  const leader = before.leaders[checker.model.voting?.led ?? -1];
  return [
    // A switchover changes no member, so it only continues the state before it.
    Number(isExposed(checked) && step.action !== 'move-leader'),
    weakness,
    Number((isExposed(checked) || weakness > 0) && step.action === 'wait'),
    isHandover ? (step.action === 'remove' ? 2 : 1) : 0,
    Number(isExposed(checked)),
    isHandover && leader !== undefined ? leaving : 0,
    // Fewer voters are also fewer copies.
    Math.max(voters - wanted, 2 * (wanted - voters)),
  ];
}

/** The node failures that the state survives. */
function toleranceOf({ model }: Checker, state: PlanState): number {
  return currentRisk(reconfiguredCluster(model, state)).margin;
}

function add(a: Cost, b: Cost): Cost {
  return a.map((value, at) => value + (b[at] ?? 0));
}

function compare(a: Cost, b: Cost): number {
  return a.reduce((order, value, at) => order || value - (b[at] ?? 0), 0);
}
