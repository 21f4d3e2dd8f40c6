/**
 * Searches for a legal total order of operations that respects the given ordering constraints, ignoring real time. Used
 * for sequential consistency and for the per-process views of weaker models. NP-complete (P. Gibbons, E. Korach, SIAM
 * J. Comput. 26(4), 1997), so it takes a budget.
 *
 * A depth-first search over the positions in the chains, as for linearizability: each combination of positions and
 * states is visited once, reads are scheduled eagerly, and a branch is pruned when an operation requires a state that
 * no remaining operation can produce. Open operations may be omitted.
 */
import type { Budget } from '../../../kernel/budget.ts';
import { canonicalJson } from '../../../kernel/canonical-json.ts';
import type { Value } from '../history.ts';
import { Automaton, IMPOSSIBLE } from '../linearizability/automaton.ts';
import type { Action, ActionEntry, Model } from '../models/model.ts';

export interface OrderProblem {
  readonly model: Model;
  readonly actions: readonly ActionEntry[];
  /** Totally ordered sequences of actions. Each action is in exactly one chain. */
  readonly chains: readonly (readonly number[])[];
  /** Additional ordering constraints. */
  readonly pairs: readonly (readonly [before: number, after: number])[];
}

export type OrderSearchResult =
  | { readonly verdict: 'holds'; readonly order: readonly number[] }
  | { readonly verdict: 'violated' }
  | { readonly verdict: 'unknown'; readonly reason: string };

const BYTES_MAX = 150_000_000;
const NONE = -1;

/** Returns the first legal order found. */
export function searchLegalOrder(problem: OrderProblem, budget: Budget): OrderSearchResult {
  const search = new LegalOrderSearch(problem);
  const failure = walk(search, budget, () => true);
  return failure ?? { verdict: 'holds', order: search.order() };
}

export interface ObjectStates {
  readonly object: Value;
  /** The possible final states, and all states that the search visited. */
  readonly final: readonly Value[];
  readonly visited: readonly Value[];
}

/** The possible final states of each object. `states` is undefined if there is no legal order or the search gave up. */
export function searchFinalStates(
  problem: OrderProblem,
  budget: Budget,
): { readonly states: readonly ObjectStates[] | undefined; readonly reason?: string } {
  const search = new LegalOrderSearch(problem);
  const final = new Map<Store, Set<number>>();
  const failure = walk(search, budget, () => {
    for (const store of search.stores) final.set(store, (final.get(store) ?? new Set()).add(store.state));
    return false;
  });
  if (failure?.verdict === 'unknown') return { states: undefined, reason: failure.reason };
  if (search.stores.length > 0 && final.size === 0) return { states: undefined };
  const states = [...final].map(([{ object, automaton }, ids]) => ({
    object,
    final: [...ids].map((id) => automaton.states[id] as Value),
    visited: automaton.states,
  }));
  return { states };
}

/** Enumerates the legal orders. Returns undefined as soon as `shouldStop` accepts a complete order. */
function walk(
  search: LegalOrderSearch,
  budget: Budget,
  shouldStop: () => boolean,
): Exclude<OrderSearchResult, { readonly verdict: 'holds' }> | undefined {
  let cursor = 0;
  search.scheduleReads();
  for (;;) {
    if (search.remaining === 0 && shouldStop()) return undefined;
    if (!budget.spend()) return { verdict: 'unknown', reason: budget.exhausted?.reason ?? 'the budget is exhausted' };
    if (search.bytes > BYTES_MAX) return { verdict: 'unknown', reason: 'the search ran out of memory' };
    const chain = search.nextChain(cursor);
    if (chain === NONE) {
      const undone = search.undo();
      if (undone === NONE) return { verdict: 'violated' };
      cursor = undone + 1;
      continue;
    }
    search.schedule(chain, false);
    search.scheduleReads();
    if (search.isFeasible() && search.isNew()) cursor = 0;
    else cursor = search.undo() + 1;
  }
}

/** One object's state and look-ahead counters. */
interface Store {
  readonly object: Value;
  readonly automaton: Automaton;
  state: number;
  /**
   * By action kind: the number of unscheduled mandatory actions that require a state, and of their unscheduled
   * providers.
   */
  readonly waiting: number[];
  readonly providers: number[];
  /** For each action kind, the kinds that it may provide a state for. */
  readonly provides: (readonly number[])[];
}

interface ScheduledAction {
  readonly action: number;
  readonly chain: number;
  readonly stateBefore: number;
  readonly isForced: boolean;
}

class LegalOrderSearch {
  /** Number of mandatory operations not yet scheduled. */
  remaining = 0;
  bytes = 0;
  private readonly problem: OrderProblem;
  readonly stores: Store[] = [];
  private readonly storeOf: Int32Array;
  private readonly kinds: Int32Array;
  /** For each action, the number of its predecessors in `pairs` that are not yet scheduled. */
  private readonly blockers: Int32Array;
  private readonly blocked: number[][];
  private readonly positions: Int32Array;
  private readonly scheduled: ScheduledAction[] = [];
  private readonly seen = new Set<string>();
  /** The buffer in which `isNew` builds a key, and the same bytes as UTF-16 code units. */
  private readonly row: Int32Array;
  private readonly rowUnits: Uint16Array;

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
    this.createStores();
    this.row = new Int32Array(chains.length + this.stores.length);
    this.rowUnits = new Uint16Array(this.row.buffer);
    for (const store of this.stores) initLookAhead(store, problem.model);
    for (const index of actions.keys()) this.count(index, 1);
  }

  private createStores(): void {
    const ids = new Map<string, number>();
    for (const [index, { action }] of this.problem.actions.entries()) {
      const name = canonicalJson(action.touches.object);
      const id = ids.get(name) ?? this.stores.length;
      if (id === this.stores.length) {
        ids.set(name, id);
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
      this.storeOf[index] = id;
      this.kinds[index] = (this.stores[id] as Store).automaton.internKind(action);
    }
  }

  order(): readonly number[] {
    return this.scheduled.map(({ action }) => action);
  }

  /**
   * The first chain at or after `cursor` whose next action is legal. Reads are skipped, as they are scheduled eagerly.
   */
  nextChain(cursor: number): number {
    const { chains, actions } = this.problem;
    for (let chain = cursor; chain < chains.length; chain++) {
      const index = this.headOf(chain);
      if (index === NONE || actions[index]?.action.isRead === true) continue;
      const state = this.stateAfter(index);
      if (state === IMPOSSIBLE) continue;
      const isOptional = !this.mustHappen(index) && this.blocked[index]?.length === 0;
      if (!isOptional || (state !== this.store(index).state && !this.hasEarlierEquivalent(chain, index))) return chain;
    }
    return NONE;
  }

  /** Whether an earlier chain offers an equivalent open operation, in which case this one need not be tried. */
  private hasEarlierEquivalent(chain: number, index: number): boolean {
    for (let other = 0; other < chain; other++) {
      const equivalent = this.headOf(other);
      if (equivalent === NONE || this.mustHappen(equivalent) || this.blocked[equivalent]?.length !== 0) continue;
      if (this.kinds[equivalent] === this.kinds[index] && this.storeOf[equivalent] === this.storeOf[index]) return true;
    }
    return false;
  }

  /** Schedules legal reads until none remains. */
  scheduleReads(): void {
    const { chains, actions } = this.problem;
    for (let chain = 0, idle = 0; idle < chains.length; chain = (chain + 1) % chains.length) {
      const index = this.headOf(chain);
      const isReady = index !== NONE && actions[index]?.action.isRead === true;
      if (isReady && this.stateAfter(index) !== IMPOSSIBLE) {
        this.schedule(chain, true);
        idle = 0;
      } else idle += 1;
    }
  }

  schedule(chain: number, isForced: boolean): void {
    const action = this.headOf(chain);
    const store = this.store(action);
    this.scheduled.push({ action, chain, stateBefore: store.state, isForced });
    store.state = this.stateAfter(action);
    this.positions[chain] = (this.positions[chain] as number) + 1;
    this.count(action, -1);
    for (const other of this.blocked[action] ?? []) this.blockers[other] = (this.blockers[other] as number) - 1;
  }

  /** Undoes the last choice and the forced moves after it. Returns the chain of that choice. */
  undo(): number {
    for (let last = this.scheduled.pop(); last !== undefined; last = this.scheduled.pop()) {
      const { action, chain, stateBefore, isForced } = last;
      this.store(action).state = stateBefore;
      this.positions[chain] = (this.positions[chain] as number) - 1;
      this.count(action, 1);
      for (const other of this.blocked[action] ?? []) this.blockers[other] = (this.blockers[other] as number) + 1;
      if (!isForced) return chain;
    }
    return NONE;
  }

  /** Whether every action that requires a particular state can still become legal. */
  isFeasible(): boolean {
    const store = this.store(this.lastChoice());
    return store.waiting.every(
      (waiting, kind) =>
        waiting === 0 || store.providers[kind] !== 0 || store.automaton.mayBecomeLegal(store.state, kind),
    );
  }

  /** Marks the current positions and states as visited. Returns false if they were visited before. */
  isNew(): boolean {
    const { row, positions, stores } = this;
    row.set(positions);
    for (let index = 0; index < stores.length; index++) row[positions.length + index] = (stores[index] as Store).state;
    // Spread syntax would iterate over the typed array, which is several times slower.
    const key: string = Reflect.apply(String.fromCharCode, undefined, this.rowUnits);
    if (this.seen.has(key)) return false;
    this.seen.add(key);
    this.bytes += 2 * key.length + 50;
    return true;
  }

  private lastChoice(): number {
    return this.scheduled.findLast(({ isForced }) => !isForced)?.action ?? 0;
  }

  private headOf(chain: number): number {
    const index = this.problem.chains[chain]?.[this.positions[chain] as number];
    return index === undefined || this.blockers[index] !== 0 ? NONE : index;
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

  /** Updates the counters when an action is scheduled (-1) or undone (1). */
  private count(index: number, change: 1 | -1): void {
    const { waiting, provides, providers } = this.store(index);
    const kind = this.kinds[index] as number;
    for (const other of provides[kind] ?? []) providers[other] = (providers[other] as number) + change;
    if (!this.mustHappen(index)) return;
    this.remaining += change;
    if (waiting[kind] !== undefined) waiting[kind] += change;
  }
}

function initLookAhead({ automaton, waiting, providers, provides }: Store, { lookAhead }: Model): void {
  if (lookAhead === undefined) return;
  const constrainedKinds = automaton.kinds.flatMap((action, kind) => (lookAhead.requiresState(action) ? [kind] : []));
  for (const kind of constrainedKinds) {
    providers[kind] = 0;
    waiting[kind] = 0;
  }
  for (const [kind, action] of automaton.kinds.entries()) {
    provides[kind] = constrainedKinds.filter((other) => lookAhead.provides(action, automaton.kinds[other] as Action));
  }
}
