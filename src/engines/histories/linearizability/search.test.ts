import { describe, expect, it } from 'vitest';
import { stepBudget } from '../../../kernel/budget.ts';
import { createPrng } from '../../../kernel/prng.ts';
import { minimiseViolation } from '../explanation/minimise-history.ts';
import type { History } from '../history.ts';
import { type ModelSpec, modelOf } from '../models/catalogue.ts';
import type { Model, PlacedAction } from '../models/model.ts';
import { RANDOM_OBJECTS, type RandomObject, randomHistory } from '../testdata/random-histories.ts';
import { prefixOf } from './culprit.ts';
import { DepthFirstSearch } from './depth-first-search.ts';
import type { Algorithm } from './dovetail.ts';
import { FrontierSearch } from './frontier-search.ts';
import { checkLinearizability } from './linearizability.ts';
import { LinearizabilityStream } from './linearizability-stream.ts';
import { interpretAll, partitionHistory } from './part.ts';
import type { LinearizabilityResult } from './result.ts';
import { decisionProblem } from './search-problem.ts';
import { AllOrders } from './testdata/all-orders.ts';

/** For each model, in all its variants; more on demand. */
const HISTORIES = Number(process.env.HISTORIES ?? 4_000);
const SHAPE = { operations: 5, processes: 3, openOneIn: 5, spoiltOneIn: 2 };

type Verdict = 'holds' | 'violated';
type Judged = Algorithm | 'stream' | 'whole';

/**
 * One history in so many goes to each, the rest to the depth-first search: over all models that is at least as many for
 * each as for a model.
 */
const TURNS: readonly (readonly [Judged, number])[] = [
  ['whole', 23],
  ['stream', 11],
  ['frontier', 3],
];

describe.each(RANDOM_OBJECTS)('$name', (object) => {
  const model = modelOf(object.spec);
  const variants = RANDOM_OBJECTS.filter(({ spec }) => spec.name === object.spec.name);

  it('is judged by every algorithm as by trying all orders', () => {
    const prng = createPrng(11);
    const orders = new AllOrders(model);
    const count = HISTORIES / variants.length;
    let violated = 0;
    for (let index = 0; index < count; index++) {
      const history = randomHistory(prng, object, SHAPE);
      const expected: Verdict = orders.exist(interpretAll(history.operations, model)) ? 'holds' : 'violated';
      const [by]: readonly [Judged, number] = TURNS.find(([, turn]) => index % turn === 0) ?? ['depth_first', 1];
      const verdict = judged(by, history, object, orders);
      if (verdict !== expected) expect({ history, by, verdict }).toBe(expected);
      violated += expected === 'violated' ? 1 : 0;
    }
    expect(violated).toBeGreaterThan(count / 50);
    expect(violated).toBeLessThan(count * 0.9);
  }, 120_000);
});

function judged(by: Judged, history: History, object: RandomObject, orders: AllOrders): string {
  if (by === 'whole') return byWhole(history, object, orders);
  if (by === 'stream') return byStream(history, object).verdict;
  return bySearch(by, history, modelOf(object.spec));
}

/** With the order, or the reason, that it gives. */
function byWhole(history: History, object: RandomObject, orders: AllOrders): string {
  const model = modelOf(object.spec);
  const found = checkLinearizability(history, object.spec, { linearize: true }, stepBudget(1e7));
  if (found.verdict === 'holds') expectOrders(found, interpretAll(history.operations, model), orders);
  else expectReason(found, history, model, object.spec, orders);
  return found.verdict;
}

function bySearch(algorithm: Algorithm, history: History, model: Model): Verdict {
  const Search = algorithm === 'frontier' ? FrontierSearch : DepthFirstSearch;
  const problems = partitionHistory(history, model).map(({ actions }) => decisionProblem(actions, model));
  return problems.some((problem) => new Search(problem).advance(1e7) === 'violated') ? 'violated' : 'holds';
}

function byStream({ operations }: History, { spec }: RandomObject): ReturnType<LinearizabilityStream['finish']> {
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

/** The orders are orders: they keep to time and to the model. */
function expectOrders(
  { linearizations }: LinearizabilityResult,
  actions: readonly PlacedAction[],
  orders: AllOrders,
): void {
  const byId = new Map(actions.map((placed) => [placed.operation.id, placed]));
  for (const order of linearizations ?? []) {
    let state: number | null = 0;
    let latest = -1;
    for (const id of order) {
      const placed = byId.get(id)!;
      state = orders.step(state ?? 0, placed);
      if (placed.operation.completed <= latest || state === null) expect({ actions, order }).toBeUndefined();
      latest = Math.max(latest, placed.operation.invoked);
      byId.delete(id);
    }
  }
  expect(linearizations).toBeDefined();
  expect([...byId.values()].filter(({ operation }) => operation.completed !== Infinity)).toEqual([]);
}

/** The culprit is the first whose completion leaves no order, and the minimal history has none. */
function expectReason(
  { violation }: LinearizabilityResult,
  history: History,
  model: Model,
  spec: ModelSpec,
  orders: AllOrders,
): void {
  const { culprit, operations } = violation!;
  const actions = interpretAll(operations, model);
  const isFirst = orders.exist(prefixOf(actions, model, culprit.completed - 1));
  const isOne = !orders.exist(prefixOf(actions, model, culprit.completed));
  const minimal = minimiseViolation(violation!, spec, stepBudget(1e6));
  const isViolated = !orders.exist(interpretAll(minimal.operations, model));
  if (!isFirst || !isOne || !isViolated || !minimal.isMinimal) {
    expect({ history, violation, minimal, isFirst, isOne, isViolated }).toBeUndefined();
  }
}
