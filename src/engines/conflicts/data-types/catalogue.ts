/**
 * The replicated data types by name, with what each decides where updates conflict.
 */
import type { FamilyName } from '../script/families.ts';
import { gSet, lwwElementSet, pnSet } from './counted-sets.ts';
import { gCounter, lwwRegister, pnCounter, twoPhaseSet } from './gossiped-types.ts';
import { mvRegister, orMap, orSet } from './observed-remove.ts';
import type { ReplicatedType } from './replicated-type.ts';
import { fugue, rga } from './sequences.ts';
import { orSetWithTombstones } from './tagged-set.ts';

export interface CataloguedType {
  readonly family: FamilyName;
  readonly type: ReplicatedType<never, never>;
  /** What it decides, and what it costs. */
  readonly decides: string;
}

/** In each family the type comes first that loses least. */
export const DATA_TYPES: Readonly<Record<string, CataloguedType>> = {
  or_set: catalogued('set', orSet, 'an addition wins against a concurrent removal; no tombstones'),
  or_set_with_tombstones: catalogued(
    'set',
    orSetWithTombstones,
    'like or_set, but the state grows with every addition',
  ),
  two_phase_set: catalogued('set', twoPhaseSet, 'an element that was removed never comes back'),
  lww_element_set: catalogued('set', lwwElementSet, 'the later of addition and removal wins, by timestamps'),
  pn_set: catalogued('set', pnSet, 'an element that two replicas add has to be removed twice'),
  g_set: catalogued('set', gSet, 'nothing can be removed'),
  pn_counter: catalogued('counter', pnCounter, 'every amount counts once; it cannot enforce a bound'),
  g_counter: catalogued('counter', gCounter, 'it only grows'),
  mv_register: catalogued('register', mvRegister, 'concurrent values stay side by side'),
  lww_register: catalogued(
    'register',
    lwwRegister,
    'one of the concurrent values wins; a writer who has seen a value overwrites it',
  ),
  or_map: catalogued(
    'map',
    orMap,
    'setting a key wins against a concurrent removal; concurrent values stay side by side',
  ),
  fugue: catalogued('text', fugue, 'text that one person types in one place stays together'),
  rga: catalogued('text', rga, 'text that two people type backwards in one place interleaves'),
};

function catalogued<State, Effect>(
  family: FamilyName,
  type: ReplicatedType<State, Effect>,
  decides: string,
): CataloguedType {
  return { family, type: type as unknown as ReplicatedType<never, never>, decides };
}
