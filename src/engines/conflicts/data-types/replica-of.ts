/**
 * A replica of one of our data types: it merges states, and applies its own updates by their effects. What the type
 * does not have, it leaves out.
 */
import { canonicalJson, type Json } from '../../../kernel/canonical-json.ts';
import { type Clock, joinClocks, NO_CLOCK, withEntry } from '../../protocols/vector-clock.ts';
import { isWithin } from '../script/families.ts';
import type { NumberedStep, Replica } from '../script/replica.ts';
import type { ReplicatedType, Update } from './replicated-type.ts';

export interface Known<State> {
  readonly state: State;
  /** By node, how many of its updates are in the state. */
  readonly clock: Clock;
}

export function replicaOf<State, Effect>(
  type: ReplicatedType<State, Effect>,
  values: ValueNumbers,
): Replica<Known<State>> {
  let known: Known<State> = { state: type.empty, clock: NO_CLOCK };
  return {
    update: (step) => {
      const update = updateOf(step, values);
      const effect = type.actions.includes(step.action) ? type.prepare(known.state, update) : undefined;
      const state = effect === undefined ? known.state : type.apply(known.state, effect, update);
      known = { state, clock: withEntry(known.clock, update.node, update.count) };
    },
    snapshot: () => known,
    merge: (theirs) => {
      const state = type.merge(known.state, theirs.state, known.clock, theirs.clock);
      known = { state, clock: joinClocks(known.clock, theirs.clock) };
    },
    read: () => type.read(known.state, values.list),
  };
}

export function updateOf(step: NumberedStep, values: ValueNumbers): Update {
  const { action, value = null, key = '', index, count: _, stampMs } = step;
  const isAmount = action === 'increment' || action === 'decrement';
  return {
    action,
    node: step.number,
    count: step.ordinal,
    value: isAmount ? Number(value ?? 1) : values.numberOf(value),
    key: values.numberOf(key),
    isWithinKey: (other) => isWithin(values.list[other] as string, key),
    stampMs,
    index: index ?? Number.POSITIVE_INFINITY,
    length: step.count ?? 1,
    text: typeof value === 'string' ? value : '',
  };
}

/** Values by number: types compare numbers instead of values. */
export interface ValueNumbers {
  readonly list: readonly Json[];
  readonly numberOf: (value: Json) => number;
}

/** The values at hand are numbered in the order of their text, which is the order in which sets show them. */
export function valueNumbers(values: readonly Json[]): ValueNumbers {
  const texts = [...new Set(values.map(canonicalJson))].sort();
  const numbers = new Map(texts.map((text, number) => [text, number]));
  const list = texts.map((text) => JSON.parse(text) as Json);
  return {
    list,
    numberOf: (value) => {
      const text = canonicalJson(value);
      const known = numbers.get(text);
      if (known !== undefined) return known;
      numbers.set(text, list.length);
      return list.push(value) - 1;
    },
  };
}
