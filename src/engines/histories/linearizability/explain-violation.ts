/**
 * Says why a part has no order: which operation has no place, and what the object could be when it should have had one.
 */
import type { Budget } from '../../../kernel/budget.ts';
import type { History, Operation, Value } from '../history.ts';
import type { Model, PlacedAction } from '../models/model.ts';
import { sameValue } from '../values.ts';
import { prefixOf } from './culprit.ts';
import { DepthFirstSearch } from './depth-first-search.ts';
import { dovetail } from './dovetail.ts';
import { FrontierSearch } from './frontier-search.ts';
import type { PossibleState, Violation } from './result.ts';
import { decisionProblem, searchProblem } from './search-problem.ts';

const STATES_SAID_MAX = 4;
/** Longer prefixes are not searched for their states and orders. */
const OPERATIONS_MAX = 20_000;

export interface ViolatedPart {
  readonly key: Value | undefined;
  readonly actions: readonly PlacedAction[];
  readonly culprit: PlacedAction;
  /** Few operations that by themselves have no order, where a polynomial algorithm named them. */
  readonly conflict: readonly PlacedAction[] | undefined;
  /** Operations of the history that had no effect. */
  readonly failed: readonly Operation[];
}

/** How sentences call the operations: who did it, and where or when. */
export interface Naming {
  /** `process 3` */
  readonly process: (operation: Operation) => string;
  /** `line 12` */
  readonly place: (operation: Operation) => string;
}

/** By what the source says. */
export function sourceNaming({ processes }: Pick<History, 'processes'>): Naming {
  return {
    process: ({ process }) => `process ${processes[process] ?? process}`,
    place: ({ completedLine, invokedLine }) => `line ${completedLine ?? invokedLine}`,
  };
}

export function explainViolation(part: ViolatedPart, naming: Naming, model: Model, budget: Budget): Violation {
  const { key, actions, culprit, conflict } = part;
  const before = prefixOf(actions, model, culprit.operation.completed).filter(
    ({ operation }) => operation.id !== culprit.operation.id,
  );
  const isShort = before.length <= OPERATIONS_MAX;
  const states = isShort ? possibleStates(before, culprit, model, budget) : [];
  const longestPrefix = isShort ? orderOf(before, model, budget) : undefined;
  const deed = ({ action, operation }: PlacedAction): string =>
    `${naming.process(operation)} ${model.describe(action)} (${naming.place(operation)})`;
  const unwritten = whyUnwritten(part, naming, model);
  const why =
    unwritten ??
    (states.length > 0 || conflict === undefined
      ? statesInWords(states, key, naming)
      : conflictInWords(conflict.filter(({ operation }) => operation.id !== culprit.operation.id).map(deed)));
  return {
    key,
    culprit: culprit.operation,
    sentence: `${deed(culprit)}, ${why}`,
    states,
    longestPrefix,
    isUnwritten: unwritten !== undefined,
    previousOk: lastCompleted(before)?.operation,
    operations: actions.map(({ operation }) => operation),
  };
}

/** Undefined where some write may have left what the culprit saw, or where that is no single value. */
function whyUnwritten({ actions, culprit, failed }: ViolatedPart, naming: Naming, model: Model): string | undefined {
  const { lookAhead, initial } = model;
  const { action, operation } = culprit;
  if (lookAhead?.waits(action) !== true || lookAhead.mayCome(initial, action)) return undefined;
  if (actions.some((other) => lookAhead.provides(other.action, action))) return undefined;
  const refused = failed.find((other) => {
    if (!sameValue(other.key ?? null, operation.key ?? null)) return false;
    const would = model.interpret({ ...other, outcome: 'open' });
    return would !== undefined && lookAhead.provides(would, action);
  });
  if (refused === undefined) return 'a value that nobody wrote';
  return `a value that only a failed ${refused.f} had (${naming.place(refused)})`;
}

function statesInWords(states: readonly PossibleState[], key: Value | undefined, naming: Naming): string {
  if (states.length === 0) return 'which no order of the operations allows';
  const said = states.slice(0, STATES_SAID_MAX).map(({ state, leftBy }) => {
    const by = [...new Set(leftBy.map(naming.process))].slice(0, 3);
    return by.length === 0 ? state : `${state} (left so by ${by.join(' or ')})`;
  });
  const more = states.length - said.length;
  return `but when that completed, ${objectNamed(key)} could only be ${said.join(' or ')}${more > 0 ? ` or ${more} more` : ''}`;
}

/** A number alone would read like one more value. */
function objectNamed(key: Value | undefined): string {
  if (key == null) return 'it';
  const name = typeof key === 'string' ? key : JSON.stringify(key);
  return /^\d+$/.test(name) ? `key ${name}` : name;
}

function conflictInWords(others: readonly string[]): string {
  if (others.length === 0) return 'which no earlier operation explains';
  return `which contradicts other operations: ${others.join('; ')}`;
}

/** Every state in which all that had completed is accounted for, and why the culprit has no place there. */
function possibleStates(
  before: readonly PlacedAction[],
  culprit: PlacedAction,
  model: Model,
  budget: Budget,
): readonly PossibleState[] {
  const problem = searchProblem(before, model);
  const search = new FrontierSearch(problem);
  const steps = stepsToSpend(before.length);
  if (!budget.spend() || search.advance(steps) !== 'holds') return [];
  const states = search.finalStates(steps) ?? [];
  budget.spend(steps - Math.max(0, search.unusedSteps));
  return states.map((number) => {
    const state = problem.automaton.states[number] as Value;
    const leftBy = before.filter(
      ({ action }) => !action.isRead && leaves(action, state, problem.automaton.states, model),
    );
    return {
      state: model.describeState(state),
      why: whyNot(state, culprit, model),
      leftBy: leftBy.map(({ operation }) => operation),
    };
  });
}

/** Whether the action may lead to the state. Where nearly everything may, that says nothing. */
function leaves(action: PlacedAction['action'], state: Value, states: readonly Value[], model: Model): boolean {
  const text = model.describeState(state);
  if (states.length > 200) return false;
  return states.some((from) => {
    const after = model.step(from, action);
    return after !== undefined && model.describeState(from) !== text && model.describeState(after) === text;
  });
}

function whyNot(state: Value, { action }: PlacedAction, model: Model): string {
  const returned = action.result === undefined ? undefined : model.returns?.(state, action);
  if (returned === undefined) return `it cannot take effect when that is ${model.describeState(state)}`;
  return `it would have returned ${typeof returned === 'string' ? returned : JSON.stringify(returned)}`;
}

/** An order of what had completed. */
export function orderOf(actions: readonly PlacedAction[], model: Model, budget: Budget): readonly number[] | undefined {
  if (!budget.spend()) return undefined;
  const search = new DepthFirstSearch(decisionProblem(actions, model));
  const steps = stepsToSpend(actions.length);
  const decision = search.advance(steps);
  budget.spend(steps - Math.max(0, search.unusedSteps));
  if (decision !== 'holds') return undefined;
  return Array.from(search.order(), (index) => actions[index]?.operation.id ?? -1);
}

function stepsToSpend(operations: number): number {
  return 200_000 + 100 * operations;
}

function lastCompleted(actions: readonly PlacedAction[]): PlacedAction | undefined {
  return actions
    .filter(({ operation }) => operation.completed !== Infinity)
    .reduce<PlacedAction | undefined>(
      (last, placed) => (last !== undefined && last.operation.completed >= placed.operation.completed ? last : placed),
      undefined,
    );
}

/** Whether the operations have an order; by both searches in turns. */
export function judgeBySearch(
  actions: readonly PlacedAction[],
  model: Model,
  bytesMax: number,
  budget: Budget,
): 'holds' | 'violated' | 'unknown' {
  return dovetail([actions], model, bytesMax, budget).decided[0]?.decision ?? 'unknown';
}
