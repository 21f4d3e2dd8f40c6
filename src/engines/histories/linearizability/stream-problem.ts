/**
 * The search problem of one object in a stream. Indexes of completed operations are reused, and the automaton is
 * rebuilt when most of its states are unreferenced.
 */
import { growArray } from '../grow-array.ts';
import type { Value } from '../history.ts';
import type { ActionEntry, Model } from '../models/model.ts';
import { Automaton } from './automaton.ts';
import type { SearchProblem } from './search-problem.ts';

const STATES_MAX = 4096;

export class StreamProblem implements SearchProblem {
  automaton: Automaton;
  readonly actions: ActionEntry[] = [];
  kinds = new Int32Array(64);
  isRead = new Uint8Array(64);
  isOpen = new Uint8Array(64);
  invokedAt = new Int32Array(64);
  completedAt = new Int32Array(64);
  readonly events = new Int32Array(0);
  readonly previousEquivalent = new Int32Array(0);
  /** No look-ahead, because future operations are unknown. */
  providers = { requiresState: new Uint8Array(64), start: new Int32Array(1), list: new Int32Array(0) };
  private readonly model: Model;
  private readonly free: number[] = [];
  private readonly inUse = new Set<number>();
  /** Raised when many states survive a rebuild, to avoid rebuilding again immediately. */
  private statesMax = STATES_MAX;

  constructor(model: Model) {
    this.model = model;
    this.automaton = new Automaton(model);
  }

  add(entry: ActionEntry): number {
    const index = this.free.pop() ?? this.actions.length;
    if (index >= this.kinds.length) this.grow();
    const { action, operation } = entry;
    this.actions[index] = entry;
    this.inUse.add(index);
    this.kinds[index] = this.automaton.internKind(action);
    this.isRead[index] = action.isRead ? 1 : 0;
    this.isOpen[index] = operation.completed === Infinity ? 1 : 0;
    this.invokedAt[index] = operation.invoked;
    // Open operations sort last, in invocation order. Event indexes stay far below 2^30.
    this.completedAt[index] = operation.completed === Infinity ? 2 ** 30 + operation.invoked : operation.completed;
    return index;
  }

  remove(index: number): void {
    this.inUse.delete(index);
    this.free.push(index);
  }

  textOf(state: number): string {
    return this.model.describeState(this.automaton.states[state] as Value);
  }

  get needsRebuild(): boolean {
    return this.automaton.states.length > this.statesMax || this.automaton.kinds.length > this.statesMax;
  }

  /** Rebuilds the automaton with only the states and kinds in use. Returns the new id of each live state. */
  rebuild(live: readonly number[]): ReadonlyMap<number, number> {
    const old = this.automaton;
    this.automaton = new Automaton(this.model);
    const renumbered = new Map(live.map((state) => [state, this.automaton.internState(old.states[state] as Value)]));
    for (const index of this.inUse) {
      this.kinds[index] = this.automaton.internKind((this.actions[index] as ActionEntry).action);
    }
    this.statesMax = Math.max(STATES_MAX, 4 * this.automaton.states.length, 4 * this.automaton.kinds.length);
    return renumbered;
  }

  private grow(): void {
    const length = 2 * this.kinds.length;
    this.kinds = growArray(this.kinds, length);
    this.invokedAt = growArray(this.invokedAt, length);
    this.completedAt = growArray(this.completedAt, length);
    this.isRead = growArray(this.isRead, length);
    this.isOpen = growArray(this.isOpen, length);
    this.providers = { ...this.providers, requiresState: new Uint8Array(length) };
  }
}
