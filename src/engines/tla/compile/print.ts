/**
 * Print and PrintT. The checker caches results and evaluates steps more than once, so the number of evaluations means
 * nothing: each distinct value is recorded once, in order of first evaluation.
 */
import { textAt } from '../syntax/source.ts';
import { renderValue } from '../values/render-value.ts';
import { argumentOf, type BuiltInCall } from './built-in-call.ts';
import { isInfinite } from './infinite-sets.ts';
import type { Machine, Test } from './machine.ts';
import { UnsupportedError } from './unsupported.ts';

/** A machine records one more value than this, so that a report can tell that values were omitted. */
export const PRINTED_MAX = 100;
const TEXT_MAX = 1000;

export function compilePrint(machine: Machine, call: BuiltInCall): Test {
  const { store, printed } = machine;
  const [argument] = call.arguments;
  if (argument === undefined) return () => true;
  const { at } = argument.expression;
  const location = `${at.source.name}:${at.start}`;
  const isNew = (key: number | string): boolean => {
    if (printed.size > PRINTED_MAX || printed.has(key)) return false;
    store.meter.sideEffect('the specification prints values');
    store.pin();
    return true;
  };
  const printSource = (): boolean => {
    if (isNew(location)) printed.set(location, textAt(at).slice(0, TEXT_MAX));
    return true;
  };
  // TLC prints such a value without enumerating it.
  if (isInfinite(argument)) return printSource;
  const evaluate = argumentOf(machine, call, 0);
  return () => {
    const { depth } = store;
    try {
      const value = evaluate();
      if (isNew(value)) printed.set(value, renderValue(store, value, TEXT_MAX));
      return true;
    } catch (error) {
      // Progress messages often use JavaTime or TLCGet("distinct"), whose values cannot affect the verdict here.
      if (!(error instanceof UnsupportedError)) throw error;
      store.depth = depth;
      return printSource();
    }
  };
}
