/**
 * Sequential consistency, and the views of single processes, for any object, by search. In the view of a process the
 * answers that others got do not count, only what they changed; so it exists for objects whose changes can happen in
 * every state, whoever asks.
 */
import type { Budget } from '../../../kernel/budget.ts';
import { groupBy } from '../../../kernel/group-by.ts';
import type { Action, Model, PlacedAction } from '../models/model.ts';
import { microsOf } from '../models/transactions.ts';
import { type OrderFound, type OrderProblem, searchLegalOrder } from './legal-order-search.ts';

export const SEARCHED_VIEWS = ['pram', 'monotonic-writes', 'monotonic-reads', 'read-your-writes'] as const;

export type SearchedView = (typeof SEARCHED_VIEWS)[number];

export function searchSequentialOrder(
  actions: readonly PlacedAction[],
  model: Model,
  pairs: OrderProblem['pairs'],
  budget: Budget,
): OrderFound {
  return searchLegalOrder({ ...sequentialProblem(actions, model), pairs }, budget);
}

export function sequentialProblem(actions: readonly PlacedAction[], model: Model): OrderProblem {
  return { model, actions, chains: chainsOf(actions), pairs: [] };
}

export interface ViewFound {
  readonly verdict: OrderFound['verdict'];
  /** The process that has no view. */
  readonly process?: number;
  readonly reason?: string;
}

export function searchViews(
  wanted: SearchedView,
  actions: readonly PlacedAction[],
  model: Model,
  budget: Budget,
): ViewFound {
  let unknown: ViewFound | undefined;
  // Who was told nothing has a view: changes alone always have an order.
  for (const process of new Set(actions.filter(returnsSomething).map(({ operation }) => operation.process))) {
    const seen = actions.flatMap((placed) => {
      const action = placed.operation.process === process ? placed.action : changeOnly(placed.action);
      return action === undefined ? [] : [{ ...placed, action }];
    });
    const found = searchLegalOrder({ model, actions: seen, ...KEPT[wanted](seen, process) }, budget);
    if (found.verdict === 'violated') return { verdict: 'violated', process };
    if (found.verdict === 'unknown') unknown ??= found;
  }
  return unknown ?? { verdict: 'holds' };
}

/** Undefined when others' operations on the object can be told apart from their answers; else why not. */
export function whyNoViews(actions: readonly PlacedAction[], { name }: Model): string | undefined {
  if (name === 'mutex' || name === 'table' || name === 'bank')
    return `whether an operation on a ${name} is possible depends on earlier operations of other processes`;
  if (!actions.some(({ action }) => action.f === 'cas' || action.f === 'cas_failed')) return undefined;
  return 'compare-and-sets mixed with operations other than reads and writes have no defined effect for other processes';
}

/** What an action is to who did not issue it. */
function changeOnly(action: Action): Action | undefined {
  if (action.isRead) return undefined;
  if (action.f !== 'txn') return { ...action, result: undefined };
  return { ...action, argument: microsOf(action).filter(([verb]) => verb !== 'r') };
}

function returnsSomething({ action }: PlacedAction): boolean {
  if (action.f === 'txn') return microsOf(action).some(([verb]) => verb === 'r');
  return action.isRead || action.result !== undefined;
}

type Kept = Pick<OrderProblem, 'chains' | 'pairs'>;
type Pair = OrderProblem['pairs'][number];

/** The pairs that keep their order in a view; see `object-models.ts`. */
const KEPT: Readonly<Record<SearchedView, (actions: readonly PlacedAction[], process: number) => Kept>> = {
  pram: (actions) => ({ chains: chainsOf(actions), pairs: [] }),
  'monotonic-writes': (actions, process) => {
    const isChange = (index: number): boolean => actions[index]?.action.isRead === false;
    const changes = chainsOf(actions).flatMap((chain) => pairsOf(chain.filter(isChange)));
    return onlyPairs(actions, [...readsInOrder(actions, process), ...changes]);
  },
  'monotonic-reads': (actions, process) => onlyPairs(actions, readsInOrder(actions, process)),
  'read-your-writes': (actions, process) => {
    const pairs: Pair[] = [];
    let last: number | undefined;
    for (const [own, { action, operation }] of actions.entries()) {
      if (operation.process !== process) continue;
      if (last !== undefined) pairs.push([last, own]);
      if (!action.isRead) last = own;
    }
    return onlyPairs(actions, pairs);
  },
};

function onlyPairs(actions: readonly PlacedAction[], pairs: readonly Pair[]): Kept {
  return { chains: actions.map((_, index) => [index]), pairs };
}

function readsInOrder(actions: readonly PlacedAction[], process: number): readonly Pair[] {
  const isOwnRead = (placed: PlacedAction): boolean => placed.operation.process === process && returnsSomething(placed);
  return pairsOf(actions.flatMap((placed, index) => (isOwnRead(placed) ? [index] : [])));
}

function pairsOf(chain: readonly number[]): readonly Pair[] {
  return chain.slice(1).map((next, index) => [chain[index] as number, next]);
}

/** The actions of each process, in order. */
function chainsOf(actions: readonly PlacedAction[]): readonly (readonly number[])[] {
  return [...groupBy(actions.keys(), (index) => actions[index]?.operation.process).values()];
}
