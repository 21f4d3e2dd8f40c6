/** Collection operators of the modules FiniteSets, Sequences and TLC. */
import { describeValue, ENUMERATION_MAX, requireFinite } from './sets.ts';
import { ValueError } from './value-error.ts';
import { KIND, type ValueStore } from './value-store.ts';

/** Cardinality of a set, length of a sequence or string. */
export function sizeOfCollection(store: ValueStore, value: number, kind: number): number {
  if (kind === KIND.tuple && store.isKind(value, KIND.string)) return store.nameOf(value).length;
  if (store.isKind(value, kind)) return store.sizeOf(value);
  if (kind === KIND.set) requireFinite(store, value);
  throw new ValueError(`expected a sequence, found ${describeValue(store, value)}`);
}

/** Permutations(S): the functions that map S one-to-one to itself. */
export function permutationsOf(store: ValueStore, set: number): number {
  const size = store.sizeOf(requireFinite(store, set));
  let count = 1;
  for (let factor = 2; factor <= size; factor++) count *= factor;
  if (count > ENUMERATION_MAX) throw new ValueError(`too many permutations to enumerate for ${size} elements`);
  const elements = Array.from({ length: size }, (_, index) => store.item(set, index));
  const from = store.depth;
  const extend = (chosen: readonly number[], remaining: readonly number[]): void => {
    if (remaining.length === 0) {
      for (const each of chosen) store.push(each);
      store.push(store.functionOn(set, size));
      return;
    }
    for (const [at, next] of remaining.entries()) extend([...chosen, next], remaining.toSpliced(at, 1));
  };
  extend([], elements);
  return store.set(store.depth - from);
}
