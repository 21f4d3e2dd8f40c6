/**
 * The OR-set as it was first described, with tombstones (Shapiro et al., INRIA RR-7506, specification 15): every
 * addition makes a tag, and a removal puts the tags that it sees among the removed ones, forever. So it is a 2P-set of
 * tags. It shows the same elements as the or_set without tombstones, and grows with every addition and removal.
 */
import { applyOperation, emptyPayload, mergePayloads, type Payload } from '../../protocols/crdt-gossip/data-types.ts';
import { NO_CLOCK } from '../../protocols/vector-clock.ts';
import type { Maker, ReplicatedType } from './replicated-type.ts';

/** Element, node and count in one number of 53 bits. */
const NODE = 2 ** 14;
const ELEMENT = 2 ** 34;
const tagOf = (element: number, { node, count }: Maker): number => element * ELEMENT + node * NODE + count;
const elementOf = (tag: number): number => Math.floor(tag / ELEMENT);

export const orSetWithTombstones: ReplicatedType<
  Payload,
  { readonly isAdded: boolean; readonly tags: readonly number[] }
> = {
  actions: ['add', 'remove'],
  empty: emptyPayload('two_phase_set'),
  prepare: (state, update) => {
    if (update.action === 'add') return { isAdded: true, tags: [tagOf(update.value, update)] };
    const seen = visible(state).filter((tag) => elementOf(tag) === update.value);
    return seen.length === 0 ? undefined : { isAdded: false, tags: seen };
  },
  apply: (state, { isAdded, tags }, maker) =>
    tags.reduce(
      (payload, element) =>
        applyOperation(payload, {
          ...maker,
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
