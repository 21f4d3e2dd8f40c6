/**
 * Observed-remove types, in which an update removes only the entries that it has observed (Shapiro et al., INRIA
 * RR-7506, specification 15; without tombstones as in Bieniusa et al., INRIA RR-8083). They differ in which observed
 * entries an update replaces:
 *
 * - or_set: entries of the same element, so an add wins over a concurrent remove.
 * - or_map: entries of the same key and its nested keys, so concurrent values of a key become siblings.
 * - mv_register: all entries.
 *
 * All three are built on the gossip protocol's or_set and its merge.
 */
import type { Json } from '../../../kernel/canonical-json.ts';
import {
  applyOperation,
  type Effect,
  emptyPayload,
  mergePayloads,
  type Payload,
} from '../../protocols/crdt-gossip/data-types.ts';
import { NO_CLOCK } from '../../protocols/vector-clock.ts';
import type { Action } from '../script/steps.ts';
import type { ReplicatedType, Update } from './replicated-type.ts';

interface Semantics {
  readonly adds: Action;
  readonly removes?: Action;
  readonly entryOf: (update: Update) => number;
  /** Whether an update replaces an observed entry. */
  readonly replaces: (update: Update, observed: number) => boolean;
  readonly read: (entries: readonly number[], values: readonly Json[]) => Json;
}

/** A map entry packs its key id and value id into one number. */
const KEY = 2 ** 20;
const keyOf = (entry: number): number => Math.floor(entry / KEY);

export const orSet = observedRemove({
  adds: 'add',
  removes: 'remove',
  entryOf: ({ value }) => value,
  replaces: ({ value }, observed) => observed === value,
  read: (entries, values) => entries.map((entry) => values[entry] ?? null),
});

export const orMap = observedRemove({
  adds: 'set',
  removes: 'unset',
  entryOf: ({ key, value }) => key * KEY + value,
  replaces: ({ isWithinKey }, observed) => isWithinKey(keyOf(observed)),
  read: (entries, values) =>
    Object.fromEntries(
      [...new Set(entries.map(keyOf))].map((key) => {
        const ofKey = entries.filter((entry) => keyOf(entry) === key).map((entry) => entry % KEY);
        return [values[key] as string, oneOrAll(ofKey, values)];
      }),
    ),
});

export const mvRegister = observedRemove({
  adds: 'write',
  entryOf: ({ value }) => value,
  replaces: () => true,
  read: oneOrAll,
});

/** Returns concurrent values as a list. */
function oneOrAll(entries: readonly number[], values: readonly Json[]): Json {
  const decoded = entries.map((entry) => values[entry] ?? null);
  return decoded.length > 1 ? decoded : (decoded[0] ?? null);
}

function observedRemove({ adds, removes, entryOf, replaces, read }: Semantics): ReplicatedType<Payload, Effect> {
  return {
    actions: removes === undefined ? [adds] : [adds, removes],
    empty: emptyPayload('or_set'),
    prepare: (state, update) => {
      if (state.kind !== 'or_set') return undefined;
      const element = entryOf(update);
      const observed = state.additions.filter((addition) => replaces(update, addition.element));
      const isAdded = update.action === adds;
      return isAdded || observed.length > 0 ? { kind: 'or_set', element, isAdded, seen: observed } : undefined;
    },
    apply: (state, effect, dot) => applyOperation(state, { ...dot, context: NO_CLOCK, key: 0, effect }),
    merge: mergePayloads,
    read: (state, values) => {
      const entries = state.kind === 'or_set' ? state.additions.map(({ element }) => element) : [];
      return read([...new Set(entries)], values);
    },
  };
}
