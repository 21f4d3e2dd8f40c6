/**
 * Symmetry reduction: states that differ only by a permutation of model values count as one state. The representative
 * of each orbit is its least state, comparing value handles.
 */
import type { Machine } from '../compile/machine.ts';
import { valueAt } from '../values/functions.ts';
import { WORK_PER_STEP } from '../values/meter.ts';
import { argumentAt, partAt } from '../values/order.ts';
import { requireFinite } from '../values/sets.ts';
import { FIRST_REFERENCE, KIND, type ValueStore } from '../values/value-store.ts';

/** Writes the representative of the state at `from` into `into`. */
export type Representative = (words: Int32Array, from: number, into: Int32Array) => void;

/** `permutations` is a set of functions on model values that generates the symmetry group. */
export function symmetryOf({ store, variables }: Machine, permutations: number): Representative {
  const renamings = groupOf(store, permutations).map((renaming) => new Renaming(store, renaming));
  const width = variables.length;
  const candidate = new Int32Array(width);
  return (words, from, into) => {
    store.meter.spend(renamings.length);
    for (let word = 0; word < width; word++) into[word] = words[from + word] as number;
    for (const renaming of renamings) {
      let order = 0;
      for (let word = 0; word < width && order <= 0; word++) {
        const renamed = renaming.of(words[from + word] as number);
        candidate[word] = renamed;
        if (order === 0) order = renamed - (into[word] as number);
      }
      if (order < 0) into.set(candidate);
    }
  };
}

type Mapping = ReadonlyMap<number, number>;

/** All products of the given permutations, without the identity. */
function groupOf(store: ValueStore, permutations: number): readonly Mapping[] {
  const set = requireFinite(store, permutations);
  const generators = Array.from({ length: store.sizeOf(set) }, (_, index) => mappingOf(store, store.item(set, index)));
  const moved = [...new Set(generators.flatMap((mapping) => [...mapping.keys()]))];
  const keyOf = (mapping: Mapping): string => moved.map((value) => mapping.get(value) ?? value).join();
  const identity: Mapping = new Map();
  const group = new Map([[keyOf(identity), identity]]);
  for (const element of group.values())
    for (const generator of generators) {
      store.meter.spend(WORK_PER_STEP);
      const product: Mapping = new Map(
        moved.map((value) => {
          const first = element.get(value) ?? value;
          return [value, generator.get(first) ?? first] as const;
        }),
      );
      if (!group.has(keyOf(product))) group.set(keyOf(product), product);
    }
  return [...group.values()].filter((mapping) => mapping !== identity);
}

function mappingOf(store: ValueStore, permutation: number): Mapping {
  const size = store.sizeOf(permutation);
  return new Map(
    Array.from({ length: size }, (_, index) => {
      const from = argumentAt(store, permutation, index);
      return [from, valueAt(store, permutation, from)] as const;
    }),
  );
}

const CACHE_SIZE = 1 << 14;

/** Applies a permutation to values recursively. Results are cached, because states share most of their values. */
class Renaming {
  private readonly store: ValueStore;
  private readonly mapping: Mapping;
  private readonly cacheKeys = new Int32Array(CACHE_SIZE);
  private readonly cacheValues = new Int32Array(CACHE_SIZE);

  constructor(store: ValueStore, mapping: Mapping) {
    this.store = store;
    this.mapping = mapping;
  }

  of(value: number): number {
    if (value < FIRST_REFERENCE) return value;
    const bucket = (value ^ (value >>> 14)) & (CACHE_SIZE - 1);
    if (this.cacheKeys[bucket] === value) return this.cacheValues[bucket] as number;
    const renamed = this.rename(value);
    this.cacheKeys[bucket] = value;
    this.cacheValues[bucket] = renamed;
    return renamed;
  }

  private rename(value: number): number {
    const { store } = this;
    switch (store.kindOf(value)) {
      case KIND.model:
        return this.mapping.get(value) ?? value;
      case KIND.set:
        return this.renameItems(value, (size) => store.set(size));
      case KIND.tuple:
        return this.renameItems(value, (size) => store.tuple(size));
      case KIND.function:
        return this.renameFunction(value);
      default:
        return value;
    }
  }

  private renameItems(value: number, build: (size: number) => number): number {
    const size = this.store.sizeOf(value);
    for (let index = 0; index < size; index++) this.store.push(this.of(this.store.item(value, index)));
    return build(size);
  }

  private renameFunction(value: number): number {
    const { store } = this;
    const before = store.item(value, 0);
    const domain = this.of(before);
    const size = store.sizeOf(domain);
    const values = new Map<number, number>();
    for (let index = 0; index < size; index++)
      values.set(this.of(store.item(before, index)), this.of(partAt(store, value, index)));
    for (let index = 0; index < size; index++) store.push(values.get(store.item(domain, index)) as number);
    return store.functionOn(domain, size);
  }
}
