/**
 * For each operation that requires a particular state (a read or a compare-and-set), finds its providers: the
 * concurrent operations that can produce that state. The search prunes a branch when the current state does not match
 * and no provider remains.
 */
import type { Action, LookAhead } from '../models/model.ts';
import type { IndexedOperations } from './indexed-operations.ts';

/** The providers of operation `i` are `list[start[i]]` up to `list[start[i + 1]]`. */
export interface Providers {
  /** 1 if the operation requires a state and its providers were computed. */
  readonly requiresState: Uint8Array;
  readonly start: Int32Array;
  readonly list: Int32Array;
}

/** After this many pairs, the remaining operations get no look-ahead, which would cost more than it saves. */
const PAIRS_MAX = 20_000_000;

export function findProviders(problem: IndexedOperations, lookAhead: LookAhead | undefined): Providers {
  const { automaton, kinds, isOpen, events, completedAt } = problem;
  const count = kinds.length;
  const requiresState = new Uint8Array(count);
  const start = new Int32Array(count + 1);
  const list: number[] = [];
  if (lookAhead === undefined) return { requiresState, start, list: new Int32Array(0) };
  const kindRequiresState = automaton.kinds.map((action) => lookAhead.requiresState(action));
  const running = new InFlightOperations(problem);
  let pairs = 0;
  for (let at = 0; at < events.length; at++) {
    const event = events[at] as number;
    if (event < 0) {
      running.complete(~event);
      continue;
    }
    start[event] = list.length;
    const kind = kinds[event] as number;
    if (kindRequiresState[kind] === true && isOpen[event] === 0 && pairs < PAIRS_MAX) {
      const action = automaton.kinds[kind] as Action;
      const concurrent = running.concurrentWith(event, at, completedAt[event] as number, events);
      pairs += concurrent.length;
      requiresState[event] = 1;
      for (const other of concurrent) {
        if (lookAhead.provides(automaton.kinds[kinds[other] as number] as Action, action)) list.push(other);
      }
    }
    running.invoke(event);
  }
  start[count] = list.length;
  return { requiresState, start, list: Int32Array.from(list) };
}

/** Tracks only the last of several equivalent open operations, because the searches linearize the others first. */
class InFlightOperations {
  private readonly problem: IndexedOperations;
  private readonly completing = new Set<number>();
  private readonly openByKind = new Map<number, number>();

  constructor(problem: IndexedOperations) {
    this.problem = problem;
  }

  invoke(operation: number): void {
    const { isOpen, kinds } = this.problem;
    if (isOpen[operation] === 1) this.openByKind.set(kinds[operation] as number, operation);
    else this.completing.add(operation);
  }

  complete(operation: number): void {
    this.completing.delete(operation);
  }

  /** The operations in flight when `operation` is invoked, plus those invoked before it completes. */
  concurrentWith(operation: number, invokedAt: number, completedAt: number, events: Int32Array): number[] {
    const concurrent = [...this.completing, ...this.openByKind.values()];
    for (let at = invokedAt + 1; at < completedAt; at++) {
      const event = events[at] as number;
      if (event >= 0 && event !== operation) concurrent.push(event);
    }
    return concurrent;
  }
}
