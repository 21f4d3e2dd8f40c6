/**
 * Computes the possible results of an operation and the possible final states of an object, over all linearizations.
 *
 * Candidate results come from the states that the search visited, which include every state of every linearization.
 * Each candidate is substituted into the history and checked. Final states are taken from the frontier after the last
 * event.
 */
import type { Budget } from '../../../kernel/budget.ts';
import { canonicalJson } from '../../../kernel/canonical-json.ts';
import type { History, Operation, Value } from '../history.ts';
import { type ModelSpec, modelOf } from '../models/catalog.ts';
import type { ActionEntry, Model } from '../models/model.ts';
import { checkBySearch } from './explain-violation.ts';
import { FrontierSearch } from './frontier-search.ts';
import { interpretAll, partitionHistory } from './partition.ts';
import { searchProblem } from './search-problem.ts';

export interface PossibleResults {
  readonly results: readonly Value[];
  /** False if the budget ran out before every candidate was checked, or if the model does not define `returns`. */
  readonly isComplete: boolean;
}

export interface FinalStates {
  readonly key: Value | undefined;
  readonly states: readonly { readonly value: Value; readonly text: string }[];
  /** `none` if the partition is not linearizable, `unknown` if the budget ran out. */
  readonly outcome: 'all' | 'none' | 'unknown';
}

const BYTES_MAX = 100_000_000;
const SLICE_STEPS = 100_000;

/**
 * The results that operation `id` could have returned. An open operation may complete as late as the end of the
 * history.
 */
export function possibleResults(history: History, spec: ModelSpec, id: number, budget: Budget): PossibleResults {
  const model = modelOf(spec);
  const target = history.operations.find((operation) => operation.id === id);
  // Only the invocation matters here. The initial state is a placeholder output that the model accepts.
  const action = target === undefined ? undefined : model.interpret(withOutput(target, model.initial, history));
  if (target === undefined || action === undefined || model.returns === undefined)
    return { results: [], isComplete: false };
  const completedOperations = history.operations.map((operation) =>
    operation.id === id ? withOutput(operation, operation.output, history) : operation,
  );
  const partition = partitionHistory({ ...history, operations: completedOperations }, model).find(({ actions }) =>
    actions.some(({ operation }) => operation.id === id),
  );
  const others = (partition?.actions ?? []).filter(({ operation }) => operation.id !== id);
  const candidates = candidatesIn(others, { ...action, result: undefined }, model, budget);
  const results: Value[] = [];
  for (const candidate of candidates ?? []) {
    const guess = interpretAll([withOutput(target, candidate, history)], model);
    const all = [...others, ...guess].sort((a, b) => a.operation.invoked - b.operation.invoked);
    const verdict = checkBySearch(all, model, BYTES_MAX, budget);
    if (verdict === 'holds') results.push(candidate);
    if (budget.exhausted !== undefined) return { results, isComplete: false };
  }
  return { results, isComplete: candidates !== undefined };
}

/** Completes the operation with `output`, at the end of the history if it is open. */
function withOutput(operation: Operation, output: Value, { operations }: History): Operation {
  if (operation.outcome === 'ok') return { ...operation, output };
  const last = operations.reduce(
    (latest, { invoked, completed }) => Math.max(latest, invoked, completed === Infinity ? -1 : completed),
    0,
  );
  return { ...operation, outcome: 'ok', output, completed: last + 1 };
}

/** The action's results in all states of all linearizations of `others`. Undefined if the search does not succeed. */
function candidatesIn(
  others: readonly ActionEntry[],
  action: ActionEntry['action'],
  model: Model,
  budget: Budget,
): readonly Value[] | undefined {
  const problem = searchProblem(others, model);
  const search = new FrontierSearch(problem);
  if (runToEnd(search, budget) !== 'holds') return undefined;
  if (search.finalStates(Infinity) === undefined) return undefined;
  return resultsIn(problem.automaton.states, action, model);
}

/** The distinct results of the action in the given states. */
export function resultsIn(states: readonly Value[], action: ActionEntry['action'], model: Model): readonly Value[] {
  const byText = new Map<string, Value>();
  for (const state of states) {
    const result = model.returns?.(state, action);
    if (result !== undefined) byText.set(canonicalJson(result), result);
  }
  return [...byText.values()];
}

/** The possible final states of each partition. */
export function possibleFinalStates(history: History, spec: ModelSpec, budget: Budget): readonly FinalStates[] {
  const model = modelOf(spec);
  return partitionHistory(history, model).map(({ key, actions }) => {
    const problem = searchProblem(actions, model);
    const search = new FrontierSearch(problem);
    const decision = runToEnd(search, budget);
    if (decision === 'violated') return { key, states: [], outcome: 'none' };
    const stateIds = decision === 'holds' ? search.finalStates(Infinity) : undefined;
    if (stateIds === undefined) return { key, states: [], outcome: 'unknown' };
    const states = stateIds.map((stateId) => {
      const value = problem.automaton.states[stateId] ?? null;
      return { value, text: model.describeState(value) };
    });
    return { key, states, outcome: 'all' };
  });
}

function runToEnd(search: FrontierSearch, budget: Budget): 'holds' | 'violated' | undefined {
  for (;;) {
    const decision = search.advance(SLICE_STEPS);
    if (decision !== undefined) return decision;
    if (!budget.spend(SLICE_STEPS - search.unusedSteps) || search.bytes > BYTES_MAX) return undefined;
  }
}
