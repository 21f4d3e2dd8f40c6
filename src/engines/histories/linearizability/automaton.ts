/** A model compiled to integers. States and action kinds are interned on first use, and transitions are memoized. */
import { canonicalJson } from '../../../kernel/canonical-json.ts';
import type { Value } from '../history.ts';
import type { Action, Model } from '../models/model.ts';
import { identityOf } from '../values.ts';
import { CACHE_MISS, PairCache } from './pair-cache.ts';

/** Result of `step` when the action is illegal in the state. */
export const IMPOSSIBLE = -1;

export class Automaton {
  readonly model: Model;
  readonly states: Value[] = [];
  readonly kinds: Action[] = [];
  /** Approximate memory used by the interned states. */
  private stateBytes = 0;
  private readonly stateIds = new Map<Value, number>();
  private readonly kindIds = new Map<string, number>();
  private transitionCache = new PairCache();
  private readonly lookAheadCache = new PairCache();
  private merge: ((state: Value) => Value) | undefined;

  constructor(model: Model) {
    this.model = model;
    this.internState(model.initial);
  }

  get bytes(): number {
    return this.stateBytes + this.transitionCache.bytes + this.lookAheadCache.bytes;
  }

  /** Sets the function that maps the result of each later step to its representative; see `Model.merge`. */
  setMerge(merge: ((state: Value) => Value) | undefined): void {
    if (merge === this.merge) return;
    this.merge = merge;
    this.transitionCache = new PairCache();
  }

  internKind(action: Action): number {
    const { f, argument, result } = action;
    const text = `${f}\u0000${textOf(argument)}\u0000${result === undefined ? '' : textOf(result)}`;
    const cached = this.kindIds.get(text);
    if (cached !== undefined) return cached;
    this.kindIds.set(text, this.kinds.length);
    return this.kinds.push(action) - 1;
  }

  step(state: number, kind: number): number {
    const cached = this.transitionCache.get(state, kind);
    if (cached !== CACHE_MISS) return cached;
    const after = this.model.step(this.states[state] as Value, this.kinds[kind] as Action);
    const next = after === undefined ? IMPOSSIBLE : this.internState(this.merge ? this.merge(after) : after);
    this.transitionCache.set(state, kind, next);
    return next;
  }

  /** False if the action kind can become legal only after one of its providers takes effect. */
  mayBecomeLegal(state: number, kind: number): boolean {
    const cached = this.lookAheadCache.get(state, kind);
    if (cached !== CACHE_MISS) return cached === 1;
    const isPossible =
      this.model.lookAhead?.mayBecomeLegal(this.states[state] as Value, this.kinds[kind] as Action) ?? true;
    this.lookAheadCache.set(state, kind, isPossible ? 1 : 0);
    return isPossible;
  }

  internState(value: Value): number {
    const name = identityOf(value);
    const cached = this.stateIds.get(name);
    if (cached !== undefined) return cached;
    this.stateBytes += 64 + (typeof name === 'string' ? 3 * name.length : 0);
    this.stateIds.set(name, this.states.length);
    return this.states.push(value) - 1;
  }
}

function textOf(value: Value): string {
  if (value === null || typeof value === 'number') return String(value);
  return typeof value === 'string' ? `"${value}` : canonicalJson(value);
}
