/**
 * Computes the possible results of an operation and the possible final states under sequential consistency. The
 * counterpart for linearizability is `linearizability/possible-outcomes.ts`.
 *
 * Objects are not independent here: a state of one object is possible with some states of the others, not with all. The
 * weaker models have no final state that all processes agree on.
 */
import type { Budget } from '../../../kernel/budget.ts';
import { canonicalJson } from '../../../kernel/canonical-json.ts';
import type { History, Operation, Value } from '../history.ts';
import { interpretAll } from '../linearizability/partition.ts';
import { type FinalStates, type PossibleResults, resultsIn } from '../linearizability/possible-outcomes.ts';
import { type ModelSpec, modelOf } from '../models/catalog.ts';
import type { Model } from '../models/model.ts';
import { searchFinalStates } from './legal-order-search.ts';
import { searchSequentialOrder, sequentialProblem } from './object-views.ts';

/** The results that operation `id` could have returned, whether it is open or completed. */
export function sequentialResults(history: History, spec: ModelSpec, id: number, budget: Budget): PossibleResults {
  const model = modelOf(spec);
  const target = history.operations.find((operation) => operation.id === id);
  // Only the invocation matters here. The initial state is a placeholder output that the model accepts.
  const action = target && model.interpret(withOutput(target, model.initial));
  if (target === undefined || action === undefined || model.returns === undefined)
    return { results: [], isComplete: false };
  const others = history.operations.filter((operation) => operation !== target);
  const { states, reason } = searchFinalStates(sequentialProblem(interpretAll(others, model), model), budget);
  const object = canonicalJson(action.touches.object);
  const visited = states?.find((each) => canonicalJson(each.object) === object)?.visited ?? [model.initial];
  const candidates = resultsIn(visited, { ...action, result: undefined }, model);
  const results = candidates.filter((result) => isPossible(history, target, result, model, budget));
  return { results, isComplete: reason === undefined && budget.exhausted === undefined };
}

function isPossible(history: History, target: Operation, result: Value, model: Model, budget: Budget): boolean {
  const operations = history.operations.map((each) => (each === target ? withOutput(target, result) : each));
  return searchSequentialOrder(interpretAll(operations, model), model, [], budget).verdict === 'holds';
}

/** The completion time is irrelevant under sequential consistency. */
function withOutput(operation: Operation, output: Value): Operation {
  return { ...operation, outcome: 'ok', output, completed: operation.invoked + 1 };
}

export function sequentialFinalStates(history: History, spec: ModelSpec, budget: Budget): readonly FinalStates[] {
  const model = modelOf(spec);
  const actions = interpretAll(history.operations, model);
  const { states, reason } = searchFinalStates(sequentialProblem(actions, model), budget);
  if (states === undefined) {
    return [{ key: undefined, states: [], outcome: reason === undefined ? 'none' : 'unknown' }];
  }
  return states.map(({ object, final }) => ({
    key: object ?? undefined,
    states: final.map((value) => ({ value, text: model.describeState(value) })),
    outcome: 'all',
  }));
}
