/** Finds the variable whose value grows without bound, to explain why a limit was reached. */
import { FIRST_REFERENCE, KIND, type ValueStore } from '../values/value-store.ts';
import type { Search } from './search.ts';

export interface LargeVariable {
  readonly name: string;
  /** Elements or characters of the largest collection or string in its value. */
  readonly size: number;
}

const LARGE = 1000;
/** Maximum number of values to inspect per variable. */
const INSPECTED_MAX = 10_000;

/** Inspects the last state found. Returns undefined if no value is large. */
export function largestVariable(search: Search): LargeVariable | undefined {
  const { distinct } = search.counts;
  if (distinct === 0) return undefined;
  const { store, variables } = search.model.machine;
  const sizes = Array.from(search.stateOf(distinct - 1), (value) => largestPart(store, value));
  const size = Math.max(0, ...sizes);
  return size < LARGE ? undefined : { name: variables[sizes.indexOf(size)]?.name ?? '', size };
}

function largestPart(store: ValueStore, root: number): number {
  let largest = 0;
  // The set grows while it is iterated.
  const values = new Set([root]);
  for (const value of values) {
    if (value < FIRST_REFERENCE) continue;
    const kind = store.kindOf(value);
    if (kind === KIND.string) largest = Math.max(largest, store.nameOf(value).length);
    if (kind !== KIND.tuple && kind !== KIND.function && kind !== KIND.set) continue;
    const size = store.sizeOf(value);
    largest = Math.max(largest, size);
    const first = kind === KIND.function ? 1 : 0;
    for (let index = 0; index < Math.min(size, LARGE) && values.size < INSPECTED_MAX; index++)
      values.add(store.item(value, first + index));
  }
  return largest;
}
