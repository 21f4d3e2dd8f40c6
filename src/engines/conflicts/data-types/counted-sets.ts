/**
 * Sets that keep a few numbers for every element, and merge by taking the larger of each (Shapiro et al., INRIA
 * RR-7506, section 3.3):
 *
 * - g_set: whether it was added; nothing is ever removed;
 * - lww_element_set: when it was last added and last removed, with 0 for never; on a tie it is there;
 * - pn_set: how often each replica added and removed it; it is there while more was added. An element that two replicas
 *   add has to be removed twice.
 */
import { type Clock, joinClocks, NO_CLOCK, withEntry } from '../../protocols/vector-clock.ts';
import type { ReplicatedType, Update } from './replicated-type.ts';

type Counts = ReadonlyMap<number, Clock>;

/** The element with its new numbers. */
type Counted = readonly [element: number, numbers: Clock];

interface Kind {
  readonly canRemove: boolean;
  readonly isThere: (numbers: Clock) => boolean;
  /** Undefined where the update does nothing. */
  readonly updated: (numbers: Clock, update: Update) => Clock | undefined;
}

export const gSet = countedSet({
  canRemove: false,
  isThere: ([added = 0]) => added > 0,
  updated: () => [1],
});

export const lwwElementSet = countedSet({
  canRemove: true,
  isThere: ([added = 0, removed = 0]) => added > 0 && added >= removed,
  updated: (numbers, { action, stampMs }) => {
    const entry = action === 'add' ? 0 : 1;
    return withEntry(numbers, entry, Math.max(numbers[entry] ?? 0, stampMs + 1));
  },
});

export const pnSet = countedSet({
  canRemove: true,
  isThere: (numbers) => balanceOf(numbers) > 0,
  updated: (numbers, { action, node }) => {
    if (action === 'remove' && balanceOf(numbers) <= 0) return undefined;
    const entry = 2 * node + (action === 'add' ? 0 : 1);
    return withEntry(numbers, entry, (numbers[entry] ?? 0) + 1);
  },
});

/** Additions stand at even places, removals at odd ones. */
function balanceOf(numbers: Clock): number {
  return numbers.reduce((sum, count, place) => sum + (place % 2 === 0 ? count : -count), 0);
}

function countedSet({ canRemove, isThere, updated }: Kind): ReplicatedType<Counts, Counted> {
  return {
    actions: canRemove ? ['add', 'remove'] : ['add'],
    empty: new Map(),
    prepare: (state, update) => {
      const numbers = updated(state.get(update.value) ?? NO_CLOCK, update);
      return numbers === undefined ? undefined : [update.value, numbers];
    },
    apply: (state, counted) => joined(state, [counted]),
    merge: (mine, theirs) => joined(mine, theirs),
    read: (state, values) =>
      [...state]
        .filter(([, numbers]) => isThere(numbers))
        .sort(([one], [other]) => one - other)
        .map(([element]) => values[element] ?? null),
  };
}

function joined(mine: Counts, theirs: Iterable<Counted>): Counts {
  const all = new Map(mine);
  for (const [element, numbers] of theirs) all.set(element, joinClocks(all.get(element) ?? NO_CLOCK, numbers));
  return all;
}
