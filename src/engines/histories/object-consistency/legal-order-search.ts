/**
 * Looks for one order of operations in which all of them return what they returned and given pairs keep their order:
 * sequential consistency, and the views of weaker models. No time counts. NP-complete (P. Gibbons, E. Korach, SIAM J.
 * Comput. 26(4), 1997), so it takes a budget.
 *
 * Depth-first over how far each chain has come, as in linearizability: a place in the chains together with the states
 * it left is tried once, operations that change nothing take effect as soon as they can, and a branch ends when
 * something waits for a state that nothing left can bring about. Operations that stayed open may be left out.
 */
import type { Budget } from '../../../kernel/budget.ts';
import { canonicalJson } from '../../../kernel/canonical-json.ts';
import type { Value } from '../history.ts';
import { Automaton, IMPOSSIBLE } from '../linearizability/automaton.ts';
import type { Action, Model, PlacedAction } from '../models/model.ts';

export interface OrderProblem {
  readonly model: Model;
  readonly actions: readonly PlacedAction[];
  /** Each action is in one chain, and chains keep their order. */
  readonly chains: readonly (readonly number[])[];
  /** Further pairs that keep their order. */
  readonly pairs: readonly (readonly [before: number, after: number])[];
}

export type OrderFound =
  | { readonly verdict: 'holds'; readonly order: readonly number[] }
  | { readonly verdict: 'violated' }
  | { readonly verdict: 'unknown'; readonly reason: string };

const BYTES_MAX = 150_000_000;
const NOBODY = -1;

/** The first order found. */
export function searchLegalOrder(problem: OrderProblem, budget: Budget): OrderFound {
  const search = new LegalOrderSearch(problem);
  const ended = walk(search, budget, () => true);
  return ended ?? { verdict: 'holds', order: search.order() };
}

export interface ObjectStates {
  readonly object: Value;
  /** All states that an order can lead to, and those that it can go through. */
  readonly final: readonly Value[];
  readonly passed: readonly Value[];
}

/** The states that the objects may be in after all orders; undefined when there is none. */
export function searchFinalStates(
  problem: OrderProblem,
  budget: Budget,
): { readonly states: readonly ObjectStates[] | undefined; readonly reason?: string } {
  const search = new LegalOrderSearch(problem);
  const final = new Map<Store, Set<number>>();
  const ended = walk(search, budget, () => {
    for (const store of search.stores) final.set(store, (final.get(store) ?? new Set()).add(store.state));
    return false;
  });
  if (ended?.verdict === 'unknown') return { states: undefined, reason: ended.reason };
  if (search.stores.length > 0 && final.size === 0) return { states: undefined };
  const states = [...final].map(([{ object, automaton }, numbers]) => ({
    object,
    final: [...numbers].map((number) => automaton.states[number] as Value),
    passed: automaton.states,
  }));
  return { states };
}

/**
 * Tries every order, until `isEnough` says so of one in which everything that must happen has happened; undefined then.
 */
function walk(
  search: LegalOrderSearch,
  budget: Budget,
  isEnough: () => boolean,
): Exclude<OrderFound, { readonly verdict: 'holds' }> | undefined {
  let cursor = 0;
  search.absorb();
  for (;;) {
    if (search.left === 0 && isEnough()) return undefined;
    if (!budget.spend()) return { verdict: 'unknown', reason: budget.exhausted ?? 'the budget is used up' };
    if (search.bytes > BYTES_MAX) return { verdict: 'unknown', reason: 'the search ran out of memory' };
    const chain = search.nextChain(cursor);
    if (chain === NOBODY) {
      const undone = search.undo();
      if (undone === NOBODY) return { verdict: 'violated' };
      cursor = undone + 1;
      continue;
    }
    search.place(chain, false);
    search.absorb();
    if (search.hasHope() && search.isNew()) cursor = 0;
    else cursor = search.undo() + 1;
  }
}

/** One object with its state, and what still waits for a state of it. */
interface Store {
  readonly object: Value;
  readonly automaton: Automaton;
  state: number;
  /** By kind of action: how many that must happen wait, and how many are left that may provide for them. */
  readonly waiting: number[];
  readonly providers: number[];
  /** By kind of action the kinds it may provide for. */
  readonly provides: (readonly number[])[];
}

interface Placed {
  readonly action: number;
  readonly chain: number;
  readonly stateBefore: number;
  readonly isForced: boolean;
}

class LegalOrderSearch {
  /** Operations that have to be placed still. */
  left = 0;
  bytes = 0;
  private readonly problem: OrderProblem;
  readonly stores: Store[] = [];
  private readonly storeOf: Int32Array;
  private readonly kinds: Int32Array;
  /** By action how many of its pairs have their first one not placed. */
  private readonly blockers: Int32Array;
  private readonly blocked: number[][];
  private readonly positions: Int32Array;
  private readonly placed: Placed[] = [];
  private readonly seen = new Set<string>();

  constructor(problem: OrderProblem) {
    const { actions, chains, pairs } = problem;
    this.problem = problem;
    this.storeOf = new Int32Array(actions.length);
    this.kinds = new Int32Array(actions.length);
    this.blockers = new Int32Array(actions.length);
    this.blocked = actions.map(() => []);
    this.positions = new Int32Array(chains.length);
    for (const [before, after] of pairs) {
      this.blocked[before]?.push(after);
      this.blockers[after] = (this.blockers[after] as number) + 1;
    }
    this.openStores();
    for (const store of this.stores) lookAhead(store, problem.model);
    for (const index of actions.keys()) this.count(index, 1);
  }

  private openStores(): void {
    const numbers = new Map<string, number>();
    for (const [index, { action }] of this.problem.actions.entries()) {
      const name = canonicalJson(action.touches.object);
      const number = numbers.get(name) ?? this.stores.length;
      if (number === this.stores.length) {
        numbers.set(name, number);
        const automaton = new Automaton(this.problem.model);
        this.stores.push({
          object: action.touches.object,
          automaton,
          state: 0,
          waiting: [],
          providers: [],
          provides: [],
        });
      }
      this.storeOf[index] = number;
      this.kinds[index] = (this.stores[number] as Store).automaton.numberKind(action);
    }
  }

  order(): readonly number[] {
    return this.placed.map(({ action }) => action);
  }

  /** The first chain from `cursor` on whose next action can take effect now. Reads were taken when they could be. */
  nextChain(cursor: number): number {
    const { chains, actions } = this.problem;
    for (let chain = cursor; chain < chains.length; chain++) {
      const index = this.headOf(chain);
      if (index === NOBODY || actions[index]?.action.isRead === true) continue;
      const state = this.stateAfter(index);
      if (state === IMPOSSIBLE) continue;
      const isOptional = !this.mustHappen(index) && this.blocked[index]?.length === 0;
      if (!isOptional || (state !== this.store(index).state && !this.hasTwinBefore(chain, index))) return chain;
    }
    return NOBODY;
  }

  /**
   * Of operations of the same kind that stayed open and can take effect now, one is as good as another: the first is
   * tried.
   */
  private hasTwinBefore(chain: number, index: number): boolean {
    for (let other = 0; other < chain; other++) {
      const twin = this.headOf(other);
      if (twin === NOBODY || this.mustHappen(twin) || this.blocked[twin]?.length !== 0) continue;
      if (this.kinds[twin] === this.kinds[index] && this.storeOf[twin] === this.storeOf[index]) return true;
    }
    return false;
  }

  /** Takes every read that fits, until none does. */
  absorb(): void {
    const { chains, actions } = this.problem;
    for (let chain = 0, idle = 0; idle < chains.length; chain = (chain + 1) % chains.length) {
      const index = this.headOf(chain);
      const isReady = index !== NOBODY && actions[index]?.action.isRead === true;
      if (isReady && this.stateAfter(index) !== IMPOSSIBLE) {
        this.place(chain, true);
        idle = 0;
      } else idle += 1;
    }
  }

  place(chain: number, isForced: boolean): void {
    const action = this.headOf(chain);
    const store = this.store(action);
    this.placed.push({ action, chain, stateBefore: store.state, isForced });
    store.state = this.stateAfter(action);
    this.positions[chain] = (this.positions[chain] as number) + 1;
    this.count(action, -1);
    for (const other of this.blocked[action] ?? []) this.blockers[other] = (this.blockers[other] as number) - 1;
  }

  /** Takes back the last choice with all that followed from it; returns its chain. */
  undo(): number {
    for (let last = this.placed.pop(); last !== undefined; last = this.placed.pop()) {
      const { action, chain, stateBefore, isForced } = last;
      this.store(action).state = stateBefore;
      this.positions[chain] = (this.positions[chain] as number) - 1;
      this.count(action, 1);
      for (const other of this.blocked[action] ?? []) this.blockers[other] = (this.blockers[other] as number) + 1;
      if (!isForced) return chain;
    }
    return NOBODY;
  }

  /** Whether everything that waits for a state may still find it. */
  hasHope(): boolean {
    const store = this.store(this.lastChoice());
    return store.waiting.every(
      (waiting, kind) => waiting === 0 || store.providers[kind] !== 0 || store.automaton.mayCome(store.state, kind),
    );
  }

  /** False when these positions were met with these states. */
  isNew(): boolean {
    const row = Int32Array.from([...this.positions, ...this.stores.map(({ state }) => state)]);
    const key = String.fromCharCode(...new Uint16Array(row.buffer));
    if (this.seen.has(key)) return false;
    this.seen.add(key);
    this.bytes += 2 * key.length + 50;
    return true;
  }

  private lastChoice(): number {
    return this.placed.findLast(({ isForced }) => !isForced)?.action ?? 0;
  }

  private headOf(chain: number): number {
    const index = this.problem.chains[chain]?.[this.positions[chain] as number];
    return index === undefined || this.blockers[index] !== 0 ? NOBODY : index;
  }

  private stateAfter(index: number): number {
    const { automaton, state } = this.store(index);
    return automaton.step(state, this.kinds[index] as number);
  }

  private store(index: number): Store {
    return this.stores[this.storeOf[index] as number] as Store;
  }

  private mustHappen(index: number): boolean {
    return this.problem.actions[index]?.operation.completed !== Infinity;
  }

  /** Keeps the accounts of what is left when an action is placed (-1) or taken back (1). */
  private count(index: number, change: 1 | -1): void {
    const { waiting, provides, providers } = this.store(index);
    const kind = this.kinds[index] as number;
    for (const other of provides[kind] ?? []) providers[other] = (providers[other] as number) + change;
    if (!this.mustHappen(index)) return;
    this.left += change;
    if (waiting[kind] !== undefined) waiting[kind] += change;
  }
}

function lookAhead({ automaton, waiting, providers, provides }: Store, { lookAhead: look }: Model): void {
  if (look === undefined) return;
  const waits = automaton.kinds.flatMap((action, kind) => (look.waits(action) ? [kind] : []));
  for (const kind of waits) {
    providers[kind] = 0;
    waiting[kind] = 0;
  }
  for (const [kind, action] of automaton.kinds.entries()) {
    provides[kind] = waits.filter((other) => look.provides(action, automaton.kinds[other] as Action));
  }
}
