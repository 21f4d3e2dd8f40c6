/**
 * RandomElement and its relatives. What they give depends on nothing but the state that is left, the names bound around
 * them and their place: so a step can be taken again, and the same call gives the same answer. As in TLC, a constant
 * definition has one value in all states.
 */
import { createPrng, type Prng } from '../../kernel/prng.ts';
import { reachableFrom } from '../names/reachable.ts';
import type { Definition } from '../syntax/syntax-tree.ts';
import { requireFinite } from '../values/sets.ts';
import { ValueError } from '../values/value-error.ts';
import type { ValueStore } from '../values/value-store.ts';
import { argumentOf, type BuiltInCall } from './built-in.ts';
import { CHANGES, type Evaluate, type Machine } from './machine.ts';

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
  const { store } = machine;
  const set = argumentOf(machine, call, 0);
  const draw = drawing(machine, call);
  return () => {
    const from = requireFinite(store, set());
    const size = store.sizeOf(from);
    if (size === 0) throw new ValueError('RandomElement of the empty set');
    return store.item(from, draw().nextInt(size));
  };
}

/** A subset with so many elements. */
export function randomSubset(machine: Machine, call: BuiltInCall): Evaluate {
  const { store } = machine;
  const [count, set] = [argumentOf(machine, call, 0), argumentOf(machine, call, 1)];
  const draw = drawing(machine, call);
  return () => {
    const [wanted, left] = [store.integerOf(count()), elementsOf(store, set())];
    if (wanted < 0 || wanted > left.length)
      throw new ValueError(`RandomSubset of ${wanted} elements: the set has ${left.length}`);
    const random = draw();
    for (let taken = 0; taken < wanted; taken++) store.push(left.splice(random.nextInt(left.length), 1)[0] as number);
    return store.set(wanted);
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
    const [subsets, size, elements] = [store.integerOf(count()), store.integerOf(average()), elementsOf(store, set())];
    if (subsets < 0 || size < 0 || size > elements.length)
      throw new ValueError(`RandomSetOfSubsets with ${size} elements on average: the set has ${elements.length}`);
    const random = draw();
    for (let subset = 0; subset < subsets; subset++) {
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
