/**
 * Explains why a partition is not linearizable: which operation cannot be linearized, and which states were possible
 * when it completed.
 */
import type { Budget } from '../../../kernel/budget.ts';
import type { History, Operation, Value } from '../history.ts';
import type { ActionEntry, Model } from '../models/model.ts';
import { sameValue } from '../values.ts';
import { prefixOf } from './culprit.ts';
import { DepthFirstSearch } from './depth-first-search.ts';
import { dovetail } from './dovetail.ts';
import { FrontierSearch } from './frontier-search.ts';
import type { PossibleState, Violation } from './result.ts';
import { decisionProblem, type SearchProblem } from './search-problem.ts';

const LISTED_STATES_MAX = 4;
/** Possible states and a linearization are not computed for longer prefixes. */
const OPERATIONS_MAX = 20_000;

export interface ViolatedPartition {
  readonly key: Value | undefined;
  readonly actions: readonly ActionEntry[];
  readonly culprit: ActionEntry;
  readonly isLocated: boolean;
  /** A small non-linearizable subset, if a fast path found one. */
  readonly conflict: readonly ActionEntry[] | undefined;
  readonly counterexample?: Violation['counterexample'];
  /** The failed operations of the history. */
  readonly failed: readonly Operation[];
}

/** Formats the process and the location of an operation for messages. */
export interface OperationLabels {
  /** `process 3` */
  readonly process: (operation: Operation) => string;
  /** `line 12` */
  readonly location: (operation: Operation) => string;
}

/** Labels operations with the process names and line numbers of the source. */
export function sourceLabels({ processes, locate }: Pick<History, 'processes' | 'locate'>): OperationLabels {
  return {
    process: ({ process }) => `process ${processes[process] ?? process}`,
    location: (operation) => locate?.(operation) ?? `line ${operation.completedLine ?? operation.invokedLine}`,
  };
}

export function explainViolation(
  partition: ViolatedPartition,
  labels: OperationLabels,
  model: Model,
  budget: Budget,
): Violation {
  const { key, actions, culprit, isLocated, conflict } = partition;
  const before = prefixOf(actions, model, culprit.operation.completed).filter(
    ({ operation }) => operation.id !== culprit.operation.id,
  );
  const hasStates = isLocated && before.length <= OPERATIONS_MAX;
  const states = hasStates ? possibleStates(before, culprit, model, budget) : [];
  const longestPrefix = hasStates ? findLinearization(before, model, budget) : undefined;
  const describeEntry = ({ action, operation }: ActionEntry): string =>
    `${labels.process(operation)} ${model.describe(action)} (${labels.location(operation)})`;
  const unwritten = explainUnwrittenValue(partition, labels, model);
  const reason =
    unwritten ??
    (states.length > 0 || conflict === undefined
      ? describeStates(states, key, labels)
      : describeConflict(conflict.filter(({ operation }) => operation.id !== culprit.operation.id).map(describeEntry)));
  return {
    key,
    culprit: culprit.operation,
    isLocated,
    sentence: isLocated
      ? `${describeEntry(culprit)}, ${reason}`
      : `every order fails at or after ${labels.location(culprit.operation)}, but a limit ended the search for the faulty operation`,
    states,
    longestPrefix,
    isUnwritten: unwritten !== undefined,
    previousOk: lastCompleted(before)?.operation,
    operations: actions.map(({ operation }) => operation),
    counterexample: partition.counterexample,
  };
}

/** Undefined if some write may have produced the value that the culprit observed, or if it observed no single value. */
function explainUnwrittenValue(
  { actions, culprit, failed }: ViolatedPartition,
  labels: OperationLabels,
  model: Model,
): string | undefined {
  const { lookAhead, initial } = model;
  const { action, operation } = culprit;
  if (lookAhead?.requiresState(action) !== true || lookAhead.mayBecomeLegal(initial, action)) return undefined;
  if (actions.some((other) => lookAhead.provides(other.action, action))) return undefined;
  const failedWrite = failed.find((other) => {
    if (!sameValue(other.key ?? null, operation.key ?? null)) return false;
    const intended = model.interpret({ ...other, outcome: 'open' });
    return intended !== undefined && lookAhead.provides(intended, action);
  });
  if (failedWrite === undefined) return 'a value that was never written';
  return `a value written only by a failed ${failedWrite.f} (${labels.location(failedWrite)})`;
}

function describeStates(states: readonly PossibleState[], key: Value | undefined, labels: OperationLabels): string {
  if (states.length === 0) return 'which no linearization allows';
  const listed = states.slice(0, LISTED_STATES_MAX).map(({ state, writers }) => {
    const names = [...new Set(writers.map(labels.process))].slice(0, 3);
    return names.length === 0 ? state : `${state} (written by ${names.join(' or ')})`;
  });
  const more = states.length - listed.length;
  return `but at that point ${describeObject(key)} had to be ${listed.join(' or ')}${more > 0 ? ` or ${more} more` : ''}`;
}

/** Numeric keys get the prefix "key" so that they are not mistaken for values. */
function describeObject(key: Value | undefined): string {
  if (key == null) return 'the value';
  const name = typeof key === 'string' ? key : JSON.stringify(key);
  return /^\d+$/.test(name) ? `key ${name}` : name;
}

function describeConflict(others: readonly string[]): string {
  if (others.length === 0) return 'which no earlier operation explains';
  return `which contradicts other operations: ${others.join('; ')}`;
}

/** The states that are possible after the completed operations, each with the reason the culprit is illegal in it. */
function possibleStates(
  before: readonly ActionEntry[],
  culprit: ActionEntry,
  model: Model,
  budget: Budget,
): readonly PossibleState[] {
  const problem = decisionProblem(before, model);
  const search = new FrontierSearch(problem);
  const steps = stepLimit(before.length);
  if (!budget.spend() || search.advance(steps, lastObservation(problem)) !== 'holds') return [];
  problem.automaton.setMerge(undefined);
  if (search.advance(search.unusedSteps) !== 'holds') return [];
  const states = search.finalStates(steps) ?? [];
  budget.spend(steps - Math.max(0, search.unusedSteps));
  return states.map((stateId) => {
    const state = problem.automaton.states[stateId] as Value;
    const writers = before.filter(
      ({ action }) => !action.isRead && mayProduce(action, state, problem.automaton.states, model),
    );
    return {
      state: model.describeState(state),
      why: explainIllegal(state, culprit, model),
      writers: writers.map(({ operation }) => operation),
    };
  });
}

/**
 * The index of the last invocation of a completed operation that requires a particular state, or 0. That operation
 * determines the state, so merging earlier states does not change the final ones. Without merging, the search
 * enumerates every order of the updates that were overwritten unread.
 */
function lastObservation({ providers, invokedAt }: SearchProblem): number {
  return invokedAt[providers.requiresState.lastIndexOf(1)] ?? 0;
}

/** Whether the action may produce the state. Skipped for large state spaces, where almost any action could. */
function mayProduce(action: ActionEntry['action'], state: Value, states: readonly Value[], model: Model): boolean {
  if (states.length > 200) return false;
  return states.some((from) => {
    const after = model.step(from, action);
    return after !== undefined && sameValue(after, state) && !sameValue(from, state);
  });
}

function explainIllegal(state: Value, { action }: ActionEntry, model: Model): string {
  const returned = action.result === undefined ? undefined : model.returns?.(state, action);
  if (returned === undefined) return `the operation is illegal in state ${model.describeState(state)}`;
  return `the operation would have returned ${typeof returned === 'string' ? returned : JSON.stringify(returned)}`;
}

/** Returns the operation ids of a linearization, or undefined if none is found within the step limit. */
export function findLinearization(
  actions: readonly ActionEntry[],
  model: Model,
  budget: Budget,
): readonly number[] | undefined {
  if (!budget.spend()) return undefined;
  const search = new DepthFirstSearch(decisionProblem(actions, model));
  const steps = stepLimit(actions.length);
  const decision = search.advance(steps);
  budget.spend(steps - Math.max(0, search.unusedSteps));
  if (decision !== 'holds') return undefined;
  return Array.from(search.order(), (index) => actions[index]?.operation.id ?? -1);
}

function stepLimit(operations: number): number {
  return 200_000 + 100 * operations;
}

export function lastCompleted(actions: readonly ActionEntry[]): ActionEntry | undefined {
  return actions
    .filter(({ operation }) => operation.completed !== Infinity)
    .reduce<ActionEntry | undefined>(
      (last, entry) => (last !== undefined && last.operation.completed >= entry.operation.completed ? last : entry),
      undefined,
    );
}

/** Checks linearizability with both searches interleaved. */
export function checkBySearch(
  actions: readonly ActionEntry[],
  model: Model,
  bytesMax: number,
  budget: Budget,
): 'holds' | 'violated' | 'unknown' {
  return dovetail([actions], model, bytesMax, budget).decided[0]?.decision ?? 'unknown';
}
