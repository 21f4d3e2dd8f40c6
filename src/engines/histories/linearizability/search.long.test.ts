import { describe, expect, it } from 'vitest';
import { caseCount } from '../../../../scripts/testdata/test-size.ts';
import { stepBudget } from '../../../kernel/budget.ts';
import { createPrng } from '../../../kernel/prng.ts';
import { minimizeViolation } from '../explanation/minimize-history.ts';
import type { History } from '../history.ts';
import { type ModelSpec, modelOf } from '../models/catalog.ts';
import type { ActionEntry, Model } from '../models/model.ts';
import { RANDOM_OBJECTS, type RandomObject, randomHistory } from '../testdata/random-histories.ts';
import { prefixOf } from './culprit.ts';
import { DepthFirstSearch } from './depth-first-search.ts';
import type { Algorithm } from './dovetail.ts';
import { FrontierSearch } from './frontier-search.ts';
import { checkLinearizability } from './linearizability.ts';
import { LinearizabilityStream } from './linearizability-stream.ts';
import { interpretAll, partitionHistory } from './partition.ts';
import { possibleFinalStates } from './possible-outcomes.ts';
import type { LinearizabilityResult } from './result.ts';
import { decisionProblem } from './search-problem.ts';
import { BruteForceChecker } from './testdata/brute-force.ts';

/** Histories per model, across all its variants. Set HISTORIES for more. */
const HISTORIES = Number(process.env.HISTORIES ?? caseCount(4_000));
const SHAPE = { operations: 5, processes: 3, openOneIn: 5, faultyOneIn: 2 };

type Verdict = 'holds' | 'violated';
type Checker = Algorithm | 'stream' | 'whole';

/**
 * Every nth history goes to the given checker, and the rest go to the depth-first search. Summed over all models, each
 * checker gets at least HISTORIES histories.
 */
const CHECKER_INTERVALS: readonly (readonly [Checker, number])[] = [
  ['whole', 23],
  ['stream', 11],
  ['frontier', 3],
];

describe.each(RANDOM_OBJECTS)('$name', (object) => {
  const model = modelOf(object.spec);
  const variants = RANDOM_OBJECTS.filter(({ spec }) => spec.name === object.spec.name);

  it('every algorithm agrees with brute force', () => {
    const rng = createPrng(11);
    const orders = new BruteForceChecker(model);
    const count = HISTORIES / variants.length;
    let violated = 0;
    for (let index = 0; index < count; index++) {
      const history = randomHistory(rng, object, SHAPE);
      const expected: Verdict = orders.hasLegalOrder(interpretAll(history.operations, model)) ? 'holds' : 'violated';
      const [checker]: readonly [Checker, number] = CHECKER_INTERVALS.find(
        ([, interval]) => index % interval === 0,
      ) ?? ['depth_first', 1];
      const verdict = checkWith(checker, history, object, orders);
      if (verdict !== expected) expect({ history, by: checker, verdict }).toBe(expected);
      violated += expected === 'violated' ? 1 : 0;
    }
    expect(violated).toBeGreaterThan(count / 50);
    expect(violated).toBeLessThan(count * 0.9);
  });
});

it('an explanation lists the same states as a search that merges none', () => {
  const object = RANDOM_OBJECTS.find(({ name }) => name === 'kv')!;
  const model = modelOf(object.spec);
  const rng = createPrng(12);
  let compared = 0;
  for (let index = 0; index < HISTORIES / 2; index++) {
    const history = randomHistory(rng, object, { ...SHAPE, operations: 14 });
    const { violation } = checkLinearizability(history, object.spec, {}, stepBudget(1e7));
    if (violation === undefined) continue;
    const operations = prefixOf(interpretAll(violation.operations, model), model, violation.culprit.completed)
      .map(({ operation }) => operation)
      .filter(({ id }) => id !== violation.culprit.id);
    const [exact] = possibleFinalStates({ ...history, operations }, object.spec, stepBudget(1e7));
    if (exact === undefined) continue;
    expect(violation.states.map(({ state }) => state).sort()).toEqual(exact.states.map(({ text }) => text).sort());
    compared++;
  }
  expect(compared).toBeGreaterThan(HISTORIES / 50);
});

function checkWith(checker: Checker, history: History, object: RandomObject, orders: BruteForceChecker): string {
  if (checker === 'whole') return runFullChecker(history, object, orders);
  if (checker === 'stream') return runStream(history, object).verdict;
  return runSearch(checker, history, modelOf(object.spec));
}

/** Runs the full checker, and verifies its linearization or its explanation. */
function runFullChecker(history: History, object: RandomObject, orders: BruteForceChecker): string {
  const model = modelOf(object.spec);
  const result = checkLinearizability(history, object.spec, { linearize: true }, stepBudget(1e7));
  if (result.verdict === 'holds') expectOrders(result, interpretAll(history.operations, model), orders);
  else expectExplanation(result, history, model, object.spec, orders);
  return result.verdict;
}

function runSearch(algorithm: Algorithm, history: History, model: Model): Verdict {
  const Search = algorithm === 'frontier' ? FrontierSearch : DepthFirstSearch;
  const problems = partitionHistory(history, model).map(({ actions }) => decisionProblem(actions, model));
  return problems.some((problem) => new Search(problem).advance(1e7) === 'violated') ? 'violated' : 'holds';
}

function runStream({ operations }: History, { spec }: RandomObject): ReturnType<LinearizabilityStream['finish']> {
  const stream = new LinearizabilityStream(spec, stepBudget(1e7));
  const events = operations.flatMap((operation) => [
    { at: operation.invoked, operation, isInvocation: true },
    ...(operation.completed === Infinity ? [] : [{ at: operation.completed, operation, isInvocation: false }]),
  ]);
  for (const { operation, isInvocation } of events.sort((a, b) => a.at - b.at)) {
    if (isInvocation) stream.invoke(operation);
    else stream.complete(operation);
  }
  return stream.finish();
}

/** Verifies that the linearizations respect real-time order and the model. */
function expectOrders(
  { linearizations }: LinearizabilityResult,
  actions: readonly ActionEntry[],
  orders: BruteForceChecker,
): void {
  const byId = new Map(actions.map((entry) => [entry.operation.id, entry]));
  for (const order of linearizations ?? []) {
    let state: number | null = 0;
    let latest = -1;
    for (const id of order) {
      const entry = byId.get(id)!;
      state = orders.step(state ?? 0, entry);
      if (entry.operation.completed <= latest || state === null) expect({ actions, order }).toBeUndefined();
      latest = Math.max(latest, entry.operation.invoked);
      byId.delete(id);
    }
  }
  expect(linearizations).toBeDefined();
  expect([...byId.values()].filter(({ operation }) => operation.completed !== Infinity)).toEqual([]);
}

/** Verifies that the culprit is the first violating completion and that the minimal history is non-linearizable. */
function expectExplanation(
  { violation }: LinearizabilityResult,
  history: History,
  model: Model,
  spec: ModelSpec,
  orders: BruteForceChecker,
): void {
  const { culprit, operations } = violation!;
  const actions = interpretAll(operations, model);
  const isFirst = orders.hasLegalOrder(prefixOf(actions, model, culprit.completed - 1));
  const isCulprit = !orders.hasLegalOrder(prefixOf(actions, model, culprit.completed));
  const minimal = minimizeViolation(violation!, spec, stepBudget(1e6));
  const isViolated = !orders.hasLegalOrder(interpretAll(minimal.operations, model));
  if (!isFirst || !isCulprit || !isViolated || !minimal.isMinimal) {
    expect({ history, violation, minimal, isFirst, isCulprit, isViolated }).toBeUndefined();
  }
}
