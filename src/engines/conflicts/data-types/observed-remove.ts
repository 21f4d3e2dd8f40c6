/**
 * Types in which an entry goes only when somebody removes it who has seen it (Shapiro et al., INRIA RR-7506,
 * specification 15; without tombstones after Bieniusa et al., INRIA RR-8083). They differ in what an update replaces of
 * what it sees:
 *
 * - or_set: entries of the same element, so that an addition wins against a concurrent removal;
 * - or_map: entries of the same key, and of those within it, so that concurrent values of one key stay side by side;
 * - mv_register: all entries.
 *
 * All three are the or_set of the gossip protocol underneath, with its merge.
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

interface Kind {
  readonly adds: Action;
  readonly removes?: Action;
  readonly entryOf: (update: Update) => number;
  /** Whether an update takes the place of an entry that it sees. */
  readonly replaces: (update: Update, seen: number) => boolean;
  readonly read: (entries: readonly number[], values: readonly Json[]) => Json;
}

/** An entry of a map is its key and its value in one number. */
const KEY = 2 ** 20;
const keyOf = (entry: number): number => Math.floor(entry / KEY);

export const orSet = observedRemove({
  adds: 'add',
  removes: 'remove',
  entryOf: ({ value }) => value,
  replaces: ({ value }, seen) => seen === value,
  read: (entries, values) => entries.map((entry) => values[entry] ?? null),
});

export const orMap = observedRemove({
  adds: 'set',
  removes: 'unset',
  entryOf: ({ key, value }) => key * KEY + value,
  replaces: ({ isWithinKey }, seen) => isWithinKey(keyOf(seen)),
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

/** Concurrent values are a list. */
function oneOrAll(entries: readonly number[], values: readonly Json[]): Json {
  const all = entries.map((entry) => values[entry] ?? null);
  return all.length > 1 ? all : (all[0] ?? null);
}

function observedRemove({ adds, removes, entryOf, replaces, read }: Kind): ReplicatedType<Payload, Effect> {
  return {
    actions: removes === undefined ? [adds] : [adds, removes],
    empty: emptyPayload('or_set'),
    prepare: (state, update) => {
      if (state.kind !== 'or_set') return undefined;
      const element = entryOf(update);
      const seen = state.additions.filter((addition) => replaces(update, addition.element));
      const isAdded = update.action === adds;
      return isAdded || seen.length > 0 ? { kind: 'or_set', element, isAdded, seen } : undefined;
    },
    apply: (state, effect, maker) => applyOperation(state, { ...maker, context: NO_CLOCK, key: 0, effect }),
    merge: mergePayloads,
    read: (state, values) => {
      const entries = state.kind === 'or_set' ? state.additions.map(({ element }) => element) : [];
      return read([...new Set(entries)], values);
    },
  };
}
