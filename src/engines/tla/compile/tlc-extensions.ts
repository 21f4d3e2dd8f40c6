/** The operators of TLCExt that cannot be defined in TLA+. */
import type { Span } from '../syntax/source.ts';
import { renderValue } from '../values/render-value.ts';
import { describeValue } from '../values/sets.ts';
import { ValueError } from '../values/value-error.ts';
import { KIND, type ValueStore } from '../values/value-store.ts';
import { argumentOf, type BuiltInCall } from './built-in-call.ts';
import { type Evaluate, type Machine, VOLATILE } from './machine.ts';
import { UnsupportedError } from './unsupported.ts';

/** For each call of TLCCache in the text, the values by key. */
const CACHES = new WeakMap<Machine, Map<Span, Map<number, number>>>();

/**
 * TLCCache(expression, key). Pure expressions are cached without it, so it only matters for a constant with side
 * effects or random operators, which it evaluates once per key.
 */
export function cachedValue(machine: Machine, call: BuiltInCall): Evaluate {
  const { code: evaluate, reads } = machine.trackReads(() => argumentOf(machine, call, 0));
  if (call.scope.names !== undefined || reads.size !== 1 || !reads.has(VOLATILE)) return evaluate;
  const key = argumentOf(machine, call, 1);
  const caches = CACHES.get(machine) ?? new Map<Span, Map<number, number>>();
  const values = caches.get(call.at) ?? new Map<number, number>();
  CACHES.set(machine, caches.set(call.at, values));
  return () => {
    const current = key();
    if (!values.has(current)) {
      machine.store.meter.sideEffect('TLCCache keeps a value that depends on the search order');
      machine.store.pin();
    }
    const value = values.get(current) ?? evaluate();
    values.set(current, value);
    return value;
  };
}

export function clearCachedValues(machine: Machine): void {
  for (const values of CACHES.get(machine)?.values() ?? []) values.clear();
}

/** AssertError(message, expression) is true if the expression has no value. The message is TLC's, so it is not compared. */
export function assertError(machine: Machine, call: BuiltInCall): Evaluate {
  const { store } = machine;
  const evaluate = argumentOf(machine, call, 1);
  return () => {
    const { depth } = store;
    try {
      evaluate();
      return store.FALSE;
    } catch (error) {
      if (!(error instanceof ValueError) || error instanceof UnsupportedError) throw error;
      store.depth = depth;
      return store.TRUE;
    }
  };
}

export function modelValueNamed(store: ValueStore, name: number): number {
  if (!store.isKind(name, KIND.string)) throw new ValueError(`expected a string, found ${describeValue(store, name)}`);
  return store.modelValue(store.nameOf(name));
}

/** TLCFP: the 32-bit FNV-1a hash of the value's text. Equal values have equal hashes, which differ from TLC's. */
export function fingerprintOf(store: ValueStore, value: number): number {
  const text = renderValue(store, value);
  let hash = 0x811c9dc5 | 0;
  for (let index = 0; index < text.length; index++) hash = Math.imul(hash ^ text.charCodeAt(index), 0x01000193);
  return store.integer(hash);
}
