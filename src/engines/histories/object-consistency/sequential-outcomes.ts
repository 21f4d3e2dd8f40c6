/**
 * What could have happened if no more is promised than sequential consistency: what an operation may return, and what
 * the objects may be at the end. As `linearizability/possible-outcomes.ts` answers for linearizability, of which time
 * rules out more.
 *
 * Objects are not independent here: what is said of one holds for some state of the others, not for each. The other
 * weaker models have no end that all processes agree on, so there is nothing to say of it.
 */
import type { Budget } from '../../../kernel/budget.ts';
import { canonicalJson } from '../../../kernel/canonical-json.ts';
import type { History, Operation, Value } from '../history.ts';
import { interpretAll } from '../linearizability/part.ts';
import { type FinalStates, type PossibleResults, resultsIn } from '../linearizability/possible-outcomes.ts';
import { type ModelSpec, modelOf } from '../models/catalogue.ts';
import type { Model } from '../models/model.ts';
import { searchFinalStates } from './legal-order-search.ts';
import { searchSequentialOrder, sequentialProblem } from './object-views.ts';

/** What the operation with this number may return, be it open or completed. */
export function sequentialResults(history: History, spec: ModelSpec, id: number, budget: Budget): PossibleResults {
  const model = modelOf(spec);
  const asked = history.operations.find((operation) => operation.id === id);
  // Only what is asked counts here, not this answer; the initial state is one that the model can read.
  const action = asked && model.interpret(returning(asked, model.initial));
  if (asked === undefined || action === undefined || model.returns === undefined)
    return { results: [], isComplete: false };
  const others = history.operations.filter((operation) => operation !== asked);
  const { states, reason } = searchFinalStates(sequentialProblem(interpretAll(others, model), model), budget);
  const object = canonicalJson(action.touches.object);
  const passed = states?.find((each) => canonicalJson(each.object) === object)?.passed ?? [model.initial];
  const candidates = resultsIn(passed, { ...action, result: undefined }, model);
  const results = candidates.filter((result) => isPossible(history, asked, result, model, budget));
  return { results, isComplete: reason === undefined && budget.exhausted === undefined };
}

function isPossible(history: History, asked: Operation, result: Value, model: Model, budget: Budget): boolean {
  const operations = history.operations.map((each) => (each === asked ? returning(asked, result) : each));
  return searchSequentialOrder(interpretAll(operations, model), model, [], budget).verdict === 'holds';
}

/** When it completed does not matter, only that it did. */
function returning(operation: Operation, output: Value): Operation {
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
