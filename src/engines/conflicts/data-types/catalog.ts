/** The CRDTs by name, with their conflict semantics. */
import type { FamilyName } from '../script/families.ts';
import { gSet, lwwElementSet, pnSet } from './counted-sets.ts';
import { gCounter, lwwRegister, pnCounter, twoPhaseSet } from './gossiped-types.ts';
import { mvRegister, orMap, orSet } from './observed-remove.ts';
import type { ReplicatedType } from './replicated-type.ts';
import { fugue, rga } from './sequences.ts';
import { orSetWithTombstones } from './tagged-set.ts';

export interface CatalogEntry {
  readonly family: FamilyName;
  readonly type: ReplicatedType<never, never>;
  /** Describes how the type resolves conflicts, and at what cost. */
  readonly semantics: string;
}

/** Within each family, the type that loses the fewest updates comes first. */
export const DATA_TYPES: Readonly<Record<string, CatalogEntry>> = {
  or_set: entry('set', orSet, 'an add wins over a concurrent remove, without tombstones'),
  or_set_with_tombstones: entry('set', orSetWithTombstones, 'like or_set, but the state grows with every add'),
  two_phase_set: entry('set', twoPhaseSet, 'a removed element can never be added again'),
  lww_element_set: entry('set', lwwElementSet, 'the add or remove with the later timestamp wins'),
  pn_set: entry('set', pnSet, 'an element that two replicas add has to be removed twice'),
  g_set: entry('set', gSet, 'nothing can be removed'),
  pn_counter: entry('counter', pnCounter, 'every increment and decrement counts once, but bounds cannot be enforced'),
  g_counter: entry('counter', gCounter, 'increments only'),
  mv_register: entry('register', mvRegister, 'concurrent values are kept as siblings'),
  lww_register: entry(
    'register',
    lwwRegister,
    'one of the concurrent values wins, and a write overwrites every value that it observed',
  ),
  or_map: entry('map', orMap, 'a set wins over a concurrent remove, and concurrent values are kept as siblings'),
  fugue: entry('text', fugue, 'text that one user types at one position is never interleaved'),
  rga: entry('text', rga, 'text that two users type backward at the same position is interleaved'),
};

function entry<State, Effect>(
  family: FamilyName,
  type: ReplicatedType<State, Effect>,
  semantics: string,
): CatalogEntry {
  return { family, type: type as unknown as ReplicatedType<never, never>, semantics };
}
