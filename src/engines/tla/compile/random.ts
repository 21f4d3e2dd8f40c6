/**
 * RandomElement and its relatives. What they give depends on nothing but the state that is left, the names bound around
 * them and their place: so a step can be taken again, and the same call gives the same answer. As in TLC, a constant
 * definition has one value in all states.
 */
import { createPrng, type Prng } from '../../../kernel/prng.ts';
import { reachableFrom } from '../names/reachable.ts';
import type { Definition } from '../syntax/syntax-tree.ts';
import { requireFinite } from '../values/sets.ts';
import { ValueError } from '../values/value-error.ts';
import type { ValueStore } from '../values/value-store.ts';
import { unaliased } from './aliases.ts';
import { argumentOf, type BuiltInCall, integer } from './built-in-call.ts';
import { CHANGES, type ClosedExpression, type Evaluate, type Machine } from './machine.ts';

/** TLC's sets have at most this many elements too. */
const POPULATION_MAX = 2 ** 31 - 1;

const RANDOM_CONSTANTS = new WeakMap<Definition, boolean>();

/** Whether a definition is a constant that uses a random operator. */
export function isRandomConstant(definition: Definition): boolean {
  if (definition.level !== 'constant' || definition.parameters.length > 0) return false;
  const known = RANDOM_CONSTANTS.get(definition);
  if (known !== undefined) return known;
  const used = [...reachableFrom(definition.body)];
  const builtIns = used.flatMap(({ kind, name }) => (kind === 'built-in' ? [name] : []));
  // TLCGet and instance variables have constant level, and still depend on where they are evaluated.
  const isConstant = !builtIns.includes('TLCGet') && used.every(({ kind }) => kind !== 'instance-variable');
  const isRandom = isConstant && builtIns.some((name) => name.startsWith('Random'));
  RANDOM_CONSTANTS.set(definition, isRandom);
  return isRandom;
}

export function randomElement(machine: Machine, call: BuiltInCall): Evaluate {
  const population = populationOf(machine, call, 0);
  const draw = drawing(machine, call);
  return () => {
    const { size, item } = population();
    if (size === 0) throw new ValueError('RandomElement of the empty set');
    return item(draw().nextInt(size));
  };
}

/** A subset with so many elements. */
export function randomSubset(machine: Machine, call: BuiltInCall): Evaluate {
  const { store } = machine;
  const count = argumentOf(machine, call, 0);
  const population = populationOf(machine, call, 1);
  const draw = drawing(machine, call);
  return () => {
    const wanted = integer(store, count());
    const { size, item } = population();
    if (wanted < 0 || wanted > size) throw new ValueError(`RandomSubset of ${wanted} elements: the set has ${size}`);
    const random = draw();
    // Sorted positions of the elements drawn so far.
    const drawn: number[] = [];
    while (drawn.length < wanted) {
      store.meter.spend(1 + (drawn.length >> 4));
      const rank = random.nextInt(size - drawn.length);
      // Binary search for the number of drawn positions before the free position with that rank.
      let low = 0;
      for (let high = drawn.length; low < high; ) {
        const middle = (low + high) >>> 1;
        if ((drawn[middle] as number) - middle <= rank) low = middle + 1;
        else high = middle;
      }
      drawn.splice(low, 0, rank + low);
    }
    for (const position of drawn) store.push(item(position));
    return store.sortedSet(wanted);
  };
}

interface Population {
  readonly size: number;
  readonly item: (position: number) => number;
}

/** The elements of a set argument by position. An interval a..b is not enumerated. */
function populationOf(machine: Machine, call: BuiltInCall, index: number): () => Population {
  const { store } = machine;
  const { expression, names } = unaliased(call.arguments[index] as ClosedExpression, call.scope.open);
  if (expression.kind === 'name' && expression.to?.kind === 'built-in' && expression.to.name === '..') {
    const bounds = expression.arguments.map((each) => machine.compileValue(each, { ...call.scope, names }));
    return () => {
      const [first = 0, last = 0] = bounds.map((bound) => integer(store, bound()));
      const size = Math.max(0, last - first + 1);
      if (size > POPULATION_MAX) throw new ValueError(`cannot draw from more than ${POPULATION_MAX} elements`);
      return { size, item: (position) => store.integer(first + position) };
    };
  }
  const set = argumentOf(machine, call, index);
  return () => {
    const listed = requireFinite(store, set());
    return { size: store.sizeOf(listed), item: (position) => store.item(listed, position) };
  };
}

/** About so many subsets with so many elements on average. */
export function randomSetOfSubsets(machine: Machine, call: BuiltInCall): Evaluate {
  const { store } = machine;
  const [count, average, set] = [0, 1, 2].map((index) => argumentOf(machine, call, index)) as [
    Evaluate,
    Evaluate,
    Evaluate,
  ];
  const draw = drawing(machine, call);
  return () => {
    const subsets = store.integerOf(count());
    const size = store.integerOf(average());
    const elements = elementsOf(store, set());
    if (subsets < 0 || size < 0 || size > elements.length)
      throw new ValueError(`RandomSetOfSubsets with ${size} elements on average: the set has ${elements.length}`);
    const random = draw();
    for (let subset = 0; subset < subsets; subset++) {
      store.meter.spend(elements.length);
      const chosen = elements.filter(() => random.nextInt(elements.length) < size);
      for (const each of chosen) store.push(each);
      store.push(store.set(chosen.length));
    }
    return store.set(subsets);
  };
}

function elementsOf(store: ValueStore, set: number): number[] {
  requireFinite(store, set);
  return Array.from({ length: store.sizeOf(set) }, (_, index) => store.item(set, index));
}

function drawing(machine: Machine, { scope, at }: BuiltInCall): () => Prng {
  const { slots, variables } = machine;
  const { current, open } = scope;
  machine.isSampled = true;
  // While the initial states are being made, the slots of a state hold what was there before.
  const read = current < 0 || open?.first === current ? [] : variables.map((_, position) => current + position);
  for (let names = scope.names; names !== undefined; names = names.outer)
    if (names.binding.kind === 'slot') read.push(names.binding.slot);
  for (const slot of current < 0 ? read : [CHANGES]) machine.reads.add(slot);
  return () => {
    let hash = at.start + 1;
    for (const slot of read) {
      hash = Math.imul(hash ^ (slots[slot] as number), 0x9e3779b1);
      hash ^= hash >>> 15;
    }
    return createPrng(hash >>> 0);
  };
}
