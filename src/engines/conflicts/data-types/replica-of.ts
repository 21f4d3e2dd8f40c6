/**
 * A replica of a built-in CRDT. It merges states and applies local updates through their effects. Updates that the type
 * does not support are ignored.
 */
import { canonicalJson, type Json } from '../../../kernel/canonical-json.ts';
import { type Clock, joinClocks, NO_CLOCK, withEntry } from '../../protocols/vector-clock.ts';
import { isWithin } from '../script/families.ts';
import type { NumberedStep, Replica } from '../script/replica.ts';
import type { ReplicatedType, Update } from './replicated-type.ts';

export interface VersionedState<State> {
  readonly state: State;
  /** The version vector of the state. */
  readonly clock: Clock;
}

export function replicaOf<State, Effect>(
  type: ReplicatedType<State, Effect>,
  values: ValueInterner,
): Replica<VersionedState<State>> {
  let current: VersionedState<State> = { state: type.empty, clock: NO_CLOCK };
  return {
    update: (step) => {
      const update = updateOf(step, values);
      const effect = type.actions.includes(step.action) ? type.prepare(current.state, update) : undefined;
      const state = effect === undefined ? current.state : type.apply(current.state, effect, update);
      current = { state, clock: withEntry(current.clock, update.node, update.count) };
    },
    snapshot: () => current,
    merge: (remote) => {
      const state = type.merge(current.state, remote.state, current.clock, remote.clock);
      current = { state, clock: joinClocks(current.clock, remote.clock) };
    },
    read: () => type.read(current.state, values.list),
  };
}

export function updateOf(step: NumberedStep, values: ValueInterner): Update {
  const { action, value = null, key = '', index, count: _, stampMs } = step;
  const isAmount = action === 'increment' || action === 'decrement';
  return {
    action,
    node: step.nodeIndex,
    count: step.ordinal,
    value: isAmount ? Number(value ?? 1) : values.idOf(value),
    key: values.idOf(key),
    isWithinKey: (other) => isWithin(values.list[other] as string, key),
    stampMs,
    index: index ?? Number.POSITIVE_INFINITY,
    length: step.count ?? 1,
    text: typeof value === 'string' ? value : '',
  };
}

/** Interns values as ids, so that the types compare numbers instead of JSON. */
export interface ValueInterner {
  readonly list: readonly Json[];
  readonly idOf: (value: Json) => number;
}

/** The initial values get ids in canonical JSON order, which is the order in which sets list them. */
export function createValueInterner(values: readonly Json[]): ValueInterner {
  const texts = [...new Set(values.map(canonicalJson))].sort();
  const ids = new Map(texts.map((text, number) => [text, number]));
  const list = texts.map((text) => JSON.parse(text) as Json);
  return {
    list,
    idOf: (value) => {
      const text = canonicalJson(value);
      const existing = ids.get(text);
      if (existing !== undefined) return existing;
      ids.set(text, list.length);
      return list.push(value) - 1;
    },
  };
}
