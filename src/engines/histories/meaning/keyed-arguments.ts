/**
 * Keys that stand in the arguments: `put ["b", 2]`, `get "a"`, `cas ["a", 1, 2]`. A read that is asked something is
 * asked for a key; then every other operation has to name one too, or none has any.
 */

import type { Operation, Value } from '../history.ts';
import { isList } from '../values.ts';
import { READING_WORDS } from './words.ts';

/** Asked for a key, and for nothing else. */
const OF_A_KEY: ReadonlySet<string> = new Set(['delete', 'del', 'remove', 'incr', 'decr', 'inc', 'dec']);

/** Moves the keys out of the arguments; undefined where they have none. */
export function keyedArguments(operations: readonly Operation[]): ((operation: Operation) => Operation) | undefined {
  const reads = operations.filter(({ f }) => READING_WORDS.has(f));
  const isKeyed = reads.length > 0 && operations.every(namesKey) && operations.some(({ f }) => !READING_WORDS.has(f));
  if (!isKeyed) return undefined;
  // A read that returns the pair again says its key twice.
  const returnsPairs = reads.every(({ outcome, input, output }) => outcome !== 'ok' || isPairOf(keyIn(input), output));
  return (operation) => {
    const { f, input, output, outcome } = operation;
    if (READING_WORDS.has(f)) {
      const value = returnsPairs && outcome === 'ok' && isList(output) ? (output[1] ?? null) : output;
      return { ...operation, key: keyIn(input), input: null, output: value };
    }
    if (!isList(input)) return { ...operation, key: input, input: null };
    const [key = null, ...rest] = input;
    const argument = rest.length === 1 ? (rest[0] ?? null) : rest;
    // An echo stays one.
    const isEcho = isList(output) && JSON.stringify(output) === JSON.stringify(input);
    return { ...operation, key, input: argument, output: isEcho ? argument : output };
  };
}

function namesKey({ f, key, input }: Operation): boolean {
  if (key !== undefined) return false;
  if (READING_WORDS.has(f)) return isKey(keyIn(input));
  if (OF_A_KEY.has(f) && isKey(input)) return true;
  return isList(input) && (input.length === 2 || input.length === 3) && isKey(input[0] ?? null);
}

/** `"a"`, `["a"]` and `["a", null]` ask for the same. */
function keyIn(input: Value): Value {
  if (!isList(input)) return input;
  const [key = null, ...rest] = input;
  return rest.every((each) => each === null) ? key : null;
}

function isKey(value: Value): boolean {
  return typeof value === 'string' || typeof value === 'number';
}

function isPairOf(key: Value, value: Value): boolean {
  return isList(value) && value.length === 2 && value[0] === key;
}
