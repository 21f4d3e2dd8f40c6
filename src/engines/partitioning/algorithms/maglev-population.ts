/**
 * A Maglev table from the offsets and skips of its backends alone, as the paper shows its algorithm (section 3.4, table
 * 1): the order in which each backend prefers the slots, the table, and what it becomes when any one backend is gone.
 */
import { fail } from '../../../kernel/failure.ts';
import type { Placement, PlacementNode, PlacementSettings } from '../placement.ts';
import { checkPrime, type Preference, populate } from './maglev.ts';

const TABLE_SIZE_DEFAULT = 7;

export function maglevPopulation(nodes: readonly PlacementNode[], settings: PlacementSettings): Placement {
  const { preferences: pairs, tableSize: size = TABLE_SIZE_DEFAULT } = settings;
  if (pairs === undefined) {
    return fail('input/missing', {
      message: 'the table is made from the offset and skip of each backend',
      path: 'offset_skip',
      expected: 'a pair for each backend, and the size of the table as M',
      nextStep: 'For example offset_skip=[[3,4],[0,2],[3,1]] and M=7; with host names use algorithm="maglev".',
    });
  }
  checkPrime(size);
  const backends = pairs.map(([offset, skip]) => ({ offset, skip: checkedSkip(skip, size), weight: 1 }));
  const table = populate(backends, size);
  return {
    nodes,
    place: () =>
      fail('input/conflict', {
        message: 'without backend names the table places no keys',
        path: 'keys',
        expected: 'offset_skip alone',
        nextStep: 'Leave keys and nodes out, or use algorithm="maglev".',
      }),
    structure: () => ({
      permutations: backends.map(({ offset, skip }) =>
        Array.from({ length: size }, (_, turn) => (offset + turn * skip) % size),
      ),
      table: Array.from(table),
      ...Object.fromEntries(
        backends.map((_, gone) => [`table_without_backend_${gone}`, without(backends, gone, size)]),
      ),
    }),
  };
}

/** The others keep their numbers. */
function without(backends: readonly Preference[], gone: number, size: number): number[] {
  const others = backends.filter((_, backend) => backend !== gone);
  return Array.from(populate(others, size), (backend) => (backend < gone ? backend : backend + 1));
}

function checkedSkip(skip: number, size: number): number {
  if (skip % size !== 0) return skip;
  return fail('input/invalid', {
    message: 'with this skip a backend would keep returning to the same slot',
    path: 'offset_skip',
    received: String(skip),
    expected: `a skip from 1 to ${size - 1}`,
    nextStep: 'Change the skip, for example to 1.',
  });
}
