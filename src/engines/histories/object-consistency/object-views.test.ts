import { describe, expect, it } from 'vitest';
import { stepBudget } from '../../../kernel/budget.ts';
import { createPrng } from '../../../kernel/prng.ts';
import { interpretAll } from '../linearizability/part.ts';
import { AllOrders } from '../linearizability/testdata/all-orders.ts';
import { modelOf } from '../models/catalogue.ts';
import type { Action, PlacedAction } from '../models/model.ts';
import { RANDOM_OBJECTS, randomHistory } from '../testdata/random-histories.ts';
import { SEARCHED_VIEWS, type SearchedView, searchSequentialOrder, searchViews, whyNoViews } from './object-views.ts';

/** For all kinds of objects together; more on demand. */
const HISTORIES = Number(process.env.HISTORIES ?? 20_000);
const SHAPE = { operations: 5, processes: 3, openOneIn: 5, spoiltOneIn: 1 };

type Micros = readonly (readonly [string, unknown, unknown])[];

/** What others see of an action: a change whose answer nobody heard. */
function heardByOthers({ argument, ...action }: Action): Action {
  const changes = action.f === 'txn' ? (argument as unknown as Micros).filter(([verb]) => verb !== 'r') : argument;
  return { ...action, argument: changes as Action['argument'], result: undefined };
}

function tells({ action }: PlacedAction): boolean {
  if (action.f === 'txn') return (action.argument as unknown as Micros).some(([verb]) => verb === 'r');
  return action.isRead || action.result !== undefined;
}

/** By definition: every order of what one process did and what the others changed. */
function hasViews(view: SearchedView, actions: readonly PlacedAction[], orders: AllOrders): boolean {
  const processes = [...new Set(actions.map(({ operation }) => operation.process))];
  return processes.every((own) => {
    const isOwn = ({ operation }: PlacedAction): boolean => operation.process === own;
    const seen = actions
      .filter((placed) => isOwn(placed) || !placed.action.isRead)
      .map((placed) => (isOwn(placed) ? placed : { ...placed, action: heardByOthers(placed.action) }));
    const isKept: Record<SearchedView, (a: PlacedAction, b: PlacedAction) => boolean> = {
      pram: () => true,
      'read-your-writes': (a) => isOwn(a) && !a.action.isRead,
      'monotonic-reads': (a, b) => isOwn(a) && tells(a) && tells(b),
      'monotonic-writes': (a, b) => (isOwn(a) && tells(a) && tells(b)) || (!a.action.isRead && !b.action.isRead),
    };
    const before = seen.map((b, index) =>
      seen.reduce((set, a, at) => {
        const isEarlier = at < index && a.operation.process === b.operation.process;
        return isEarlier && isKept[view](a, b) ? set | (1 << at) : set;
      }, 0),
    );
    return orders.exist(seen, before);
  });
}

describe.each(RANDOM_OBJECTS)('$name', (object) => {
  const model = modelOf(object.spec);

  it('fits sequential consistency, or has views, as by trying every order', () => {
    const prng = createPrng(13);
    const orders = new AllOrders(model);
    const count = HISTORIES / RANDOM_OBJECTS.length;
    let violated = 0;
    for (let index = 0; index < count; index++) {
      const actions = interpretAll(randomHistory(prng, object, SHAPE).operations, model);
      // They take turns: all are decided by one search.
      const view = whyNoViews(actions, model) === undefined ? SEARCHED_VIEWS[index % 5] : undefined;
      const { verdict } =
        view === undefined
          ? searchSequentialOrder(actions, model, [], stepBudget(1e6))
          : searchViews(view, actions, model, stepBudget(1e6));
      const isFitting = view === undefined ? isSequential(actions, orders) : hasViews(view, actions, orders);
      if (verdict !== (isFitting ? 'holds' : 'violated')) expect({ actions, view, verdict }).toBe(isFitting);
      violated += isFitting ? 0 : 1;
    }
    expect(violated).toBeGreaterThan(count / 100);
  }, 120_000);
});

function isSequential(actions: readonly PlacedAction[], orders: AllOrders): boolean {
  const before = actions.map(({ operation }, index) =>
    actions.reduce((set, other, at) => {
      const isEarlier = at < index && other.operation.process === operation.process;
      return isEarlier ? set | (1 << at) : set;
    }, 0),
  );
  return orders.exist(actions, before);
}
