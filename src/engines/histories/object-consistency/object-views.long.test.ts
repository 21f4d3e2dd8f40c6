import { describe, expect, it } from 'vitest';
import { stepBudget } from '../../../kernel/budget.ts';
import { createPrng } from '../../../kernel/prng.ts';
import { interpretAll } from '../linearizability/partition.ts';
import { BruteForceChecker } from '../linearizability/testdata/brute-force.ts';
import { modelOf } from '../models/catalog.ts';
import type { Action, ActionEntry } from '../models/model.ts';
import { RANDOM_OBJECTS, randomHistory } from '../testdata/random-histories.ts';
import {
  SEARCHED_VIEWS,
  type SearchedView,
  searchSequentialOrder,
  searchViews,
  viewsUnsupportedReason,
} from './object-views.ts';

/** Total across all object types. Set HISTORIES for more. */
const HISTORIES = Number(process.env.HISTORIES ?? 20_000);
const SHAPE = { operations: 5, processes: 3, openOneIn: 5, faultyOneIn: 1 };

type Micros = readonly (readonly [string, unknown, unknown])[];

/** An action as other processes see it: the update without its result. */
function asSeenByOthers({ argument, ...action }: Action): Action {
  const changes = action.f === 'txn' ? (argument as unknown as Micros).filter(([verb]) => verb !== 'r') : argument;
  return { ...action, argument: changes as Action['argument'], result: undefined };
}

function hasResult({ action }: ActionEntry): boolean {
  if (action.f === 'txn') return (action.argument as unknown as Micros).some(([verb]) => verb === 'r');
  return action.isRead || action.result !== undefined;
}

/** Brute force: tries every order of one process's operations and the other processes' updates. */
function hasViews(view: SearchedView, actions: readonly ActionEntry[], orders: BruteForceChecker): boolean {
  const processes = [...new Set(actions.map(({ operation }) => operation.process))];
  return processes.every((own) => {
    const isOwn = ({ operation }: ActionEntry): boolean => operation.process === own;
    const visible = actions
      .filter((entry) => isOwn(entry) || !entry.action.isRead)
      .map((entry) => (isOwn(entry) ? entry : { ...entry, action: asSeenByOthers(entry.action) }));
    const isOrdered: Record<SearchedView, (a: ActionEntry, b: ActionEntry) => boolean> = {
      pram: () => true,
      'read-your-writes': (a) => isOwn(a) && !a.action.isRead,
      'monotonic-reads': (a, b) => isOwn(a) && hasResult(a) && hasResult(b),
      'monotonic-writes': (a, b) =>
        (isOwn(a) && hasResult(a) && hasResult(b)) || (!a.action.isRead && !b.action.isRead),
    };
    const before = visible.map((b, index) =>
      visible.reduce((set, a, at) => {
        const isEarlier = at < index && a.operation.process === b.operation.process;
        return isEarlier && isOrdered[view](a, b) ? set | (1 << at) : set;
      }, 0),
    );
    return orders.hasLegalOrder(visible, before);
  });
}

describe.each(RANDOM_OBJECTS)('$name', (object) => {
  const model = modelOf(object.spec);

  it('sequential consistency and the view models agree with brute force', () => {
    const rng = createPrng(13);
    const orders = new BruteForceChecker(model);
    const count = HISTORIES / RANDOM_OBJECTS.length;
    let violated = 0;
    for (let index = 0; index < count; index++) {
      const actions = interpretAll(randomHistory(rng, object, SHAPE).operations, model);
      // Rotate through the models, since they all use the same search.
      const view = viewsUnsupportedReason(actions, model) === undefined ? SEARCHED_VIEWS[index % 5] : undefined;
      const { verdict } =
        view === undefined
          ? searchSequentialOrder(actions, model, [], stepBudget(1e6))
          : searchViews(view, actions, model, stepBudget(1e6));
      const isSatisfied = view === undefined ? isSequential(actions, orders) : hasViews(view, actions, orders);
      if (verdict !== (isSatisfied ? 'holds' : 'violated')) expect({ actions, view, verdict }).toBe(isSatisfied);
      violated += isSatisfied ? 0 : 1;
    }
    expect(violated).toBeGreaterThan(count / 100);
  });
});

function isSequential(actions: readonly ActionEntry[], orders: BruteForceChecker): boolean {
  const before = actions.map(({ operation }, index) =>
    actions.reduce((set, other, at) => {
      const isEarlier = at < index && other.operation.process === operation.process;
      return isEarlier ? set | (1 << at) : set;
    }, 0),
  );
  return orders.hasLegalOrder(actions, before);
}
