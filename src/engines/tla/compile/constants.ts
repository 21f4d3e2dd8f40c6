/** Constant folding: code that reads no slot is evaluated at most once. */
import { ValueError } from '../values/value-error.ts';
import { NO_VALUE } from '../values/value-store.ts';
import type { Evaluate, Machine } from './machine.ts';

/** Evaluated when first needed, then known. */
export function constant(machine: Machine, evaluate: Evaluate): Evaluate {
  let value = NO_VALUE;
  const known = (): number => {
    if (value === NO_VALUE) value = evaluate();
    return value;
  };
  machine.constants.add(known);
  return known;
}

export function literal(machine: Machine, value: number): Evaluate {
  const evaluate = (): number => value;
  machine.constants.add(evaluate);
  return evaluate;
}

/** The value of constant code, where it has one: so that what works with it can be made for it. */
export function knownValue(machine: Machine, evaluate: Evaluate): number | undefined {
  if (!machine.constants.has(evaluate)) return undefined;
  const { depth } = machine.store;
  try {
    return evaluate();
  } catch (error) {
    if (!(error instanceof ValueError) && !(error instanceof RangeError)) throw error;
    machine.store.depth = depth;
    return undefined;
  }
}

/** Evaluates the operands, then builds from them. */
export function collected(machine: Machine, items: readonly Evaluate[], build: (count: number) => number): Evaluate {
  const { store } = machine;
  const evaluate = (): number => {
    for (const item of items) store.push(item());
    return build(items.length);
  };
  return items.length === 0 ? literal(machine, build(0)) : evaluate;
}
