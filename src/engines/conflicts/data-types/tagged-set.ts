/**
 * The original OR-set with tombstones (Shapiro et al., INRIA RR-7506, specification 15): every add creates a tag, and a
 * remove permanently tombstones the tags it has observed. It is thus a 2P-set of tags. It has the same elements as the
 * or_set without tombstones, but grows with every add and remove.
 */
import { applyOperation, emptyPayload, mergePayloads, type Payload } from '../../protocols/crdt-gossip/data-types.ts';
import { NO_CLOCK } from '../../protocols/vector-clock.ts';
import type { Dot, ReplicatedType } from './replicated-type.ts';

/** A tag packs the element, node and count into 53 bits. */
const NODE = 2 ** 14;
const ELEMENT = 2 ** 34;
const tagOf = (element: number, { node, count }: Dot): number => element * ELEMENT + node * NODE + count;
const elementOf = (tag: number): number => Math.floor(tag / ELEMENT);

export const orSetWithTombstones: ReplicatedType<
  Payload,
  { readonly isAdded: boolean; readonly tags: readonly number[] }
> = {
  actions: ['add', 'remove'],
  empty: emptyPayload('two_phase_set'),
  prepare: (state, update) => {
    if (update.action === 'add') return { isAdded: true, tags: [tagOf(update.value, update)] };
    const observed = visible(state).filter((tag) => elementOf(tag) === update.value);
    return observed.length === 0 ? undefined : { isAdded: false, tags: observed };
  },
  apply: (state, { isAdded, tags }, dot) =>
    tags.reduce(
      (payload, element) =>
        applyOperation(payload, {
          ...dot,
          context: NO_CLOCK,
          key: 0,
          effect: { kind: 'two_phase_set', element, isAdded },
        }),
      state,
    ),
  merge: mergePayloads,
  read: (state, values) => [...new Set(visible(state).map(elementOf))].map((element) => values[element] ?? null),
};

function visible(state: Payload): readonly number[] {
  if (state.kind !== 'two_phase_set') return [];
  const removed = new Set(state.removed);
  return state.added.filter((tag) => !removed.has(tag));
}
