/** Constant folding: code that reads no slot is evaluated at most once. */

import { ValueError } from '../values/value-error.ts';
import { NO_VALUE } from '../values/value-store.ts';
import { after, js, withKnownResult } from './code.ts';
import type { Evaluate, Machine } from './machine.ts';

/** Evaluates on first use and caches the value. */
export function constant(machine: Machine, evaluate: Evaluate): Evaluate {
  let value = NO_VALUE;
  const cached = (): number => {
    if (value === NO_VALUE) {
      value = evaluate();
      machine.store.pin();
    }
    return value;
  };
  machine.constants.add(cached);
  return withKnownResult(cached, () => (value === NO_VALUE ? undefined : value));
}

export function literal(machine: Machine, value: number): Evaluate {
  const evaluate = (): number => value;
  machine.constants.add(evaluate);
  return withKnownResult(evaluate, evaluate);
}

/** The value of constant code, so that callers can specialize on it. Undefined if not constant or evaluation fails. */
export function constantValue(machine: Machine, evaluate: Evaluate): number | undefined {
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

/** Pushes the operands on the stack, then calls `build`. */
export function compileCollection(
  machine: Machine,
  items: readonly Evaluate[],
  build: (count: number) => number,
): Evaluate {
  const { store } = machine;
  if (items.length === 0) return literal(machine, build(0));
  const pushes = items.map((item) => js`${store}.push(${item}())`);
  return after(pushes, js`${build}(${items.length})`);
}
