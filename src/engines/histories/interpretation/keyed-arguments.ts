/**
 * Extracts keys from arguments: `put ["b", 2]`, `get "a"`, `cas ["a", 1, 2]`. The argument of a read is taken to be a
 * key, provided that every other operation names a key too.
 */

import type { Operation, Value } from '../history.ts';
import { isList } from '../values.ts';
import { READ_FUNCTIONS } from './function-names.ts';

/** Operations whose only argument is the key. */
const KEY_ONLY_FUNCTIONS: ReadonlySet<string> = new Set(['delete', 'del', 'remove', 'incr', 'decr', 'inc', 'dec']);

/** Returns a function that moves the key out of the argument, or undefined if the arguments contain no keys. */
export function keyedArguments(operations: readonly Operation[]): ((operation: Operation) => Operation) | undefined {
  const reads = operations.filter(({ f }) => READ_FUNCTIONS.has(f));
  const isKeyed = reads.length > 0 && operations.every(namesKey) && operations.some(({ f }) => !READ_FUNCTIONS.has(f));
  if (!isKeyed) return undefined;
  // Some recorders return [key, value] from a read.
  const returnsPairs = reads.every(({ outcome, input, output }) => outcome !== 'ok' || isPairOf(keyIn(input), output));
  return (operation) => {
    const { f, input, output, outcome } = operation;
    if (READ_FUNCTIONS.has(f)) {
      const value = returnsPairs && outcome === 'ok' && isList(output) ? (output[1] ?? null) : output;
      return { ...operation, key: keyIn(input), input: null, output: value };
    }
    if (!isList(input)) return { ...operation, key: input, input: null };
    const [key = null, ...rest] = input;
    const argument = rest.length === 1 ? (rest[0] ?? null) : rest;
    // An output that echoed the input must still equal the new input.
    const isEcho = isList(output) && JSON.stringify(output) === JSON.stringify(input);
    return { ...operation, key, input: argument, output: isEcho ? argument : output };
  };
}

function namesKey({ f, key, input }: Operation): boolean {
  if (key !== undefined) return false;
  if (READ_FUNCTIONS.has(f)) return isKey(keyIn(input));
  if (KEY_ONLY_FUNCTIONS.has(f) && isKey(input)) return true;
  return isList(input) && (input.length === 2 || input.length === 3) && isKey(input[0] ?? null);
}

/** `"a"`, `["a"]` and `["a", null]` all name the key "a". */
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
