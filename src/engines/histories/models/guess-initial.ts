/**
 * Infers an object's initial value from the history: a common default (0 or the empty string) that was read before it
 * could have been written.
 */

import { canonicalJson } from '../../../kernel/canonical-json.ts';
import type { Operation, Value } from '../history.ts';
import { READ_FUNCTIONS } from '../interpretation/function-names.ts';
import { isList, lineOf } from '../values.ts';

export interface GuessedInitial {
  readonly value: Value;
  /** Line of the read that observed the value. */
  readonly line: number;
}

/** Undefined if nothing suggests an initial value other than null. */
export function guessInitial(operations: readonly Operation[]): GuessedInitial | undefined {
  const accesses = operations.flatMap(accessesOf);
  const possibleFrom = earliestWrites(accesses);
  const evidence = accesses.find(({ name, isRead, value, operation }) => {
    const isUnwritten = operation.completed < (possibleFrom.get(name) ?? Infinity);
    return isRead && operation.outcome === 'ok' && COMMON_INITIAL_VALUES.has(value) && isUnwritten;
  });
  if (evidence === undefined) return undefined;
  const { value, operation } = evidence;
  return { value, line: lineOf(operation) };
}

/**
 * The earliest event at which each value can exist, given an initial value of null. A compare-and-set cannot write
 * before its expected value exists, so `cas [0 0]` does not explain a 0.
 */
function earliestWrites(accesses: readonly Access[]): ReadonlyMap<string, number> {
  const possibleFrom = new Map<string, number>();
  const waiting = new Map<string, string[]>();
  for (const { name, isRead, needs, operation } of accesses) {
    if (isRead || operation.outcome === 'failed') continue;
    if (needs !== undefined && !possibleFrom.has(needs)) {
      waiting.set(needs, [...(waiting.get(needs) ?? []), name]);
      continue;
    }
    const appeared = [name];
    for (const each of appeared) {
      if (possibleFrom.has(each)) continue;
      possibleFrom.set(each, operation.invoked);
      appeared.push(...(waiting.get(each) ?? []));
      waiting.delete(each);
    }
  }
  return possibleFrom;
}

/** Any other unwritten value more likely indicates a bug in the store. */
const COMMON_INITIAL_VALUES: ReadonlySet<Value> = new Set<Value>([0, '']);

export interface Access {
  readonly key: Value;
  /** Identifies the (key, value) pair. */
  readonly name: string;
  readonly isRead: boolean;
  /** The value read or written. */
  readonly value: Value;
  /** For a compare-and-set, the `name` of its expected value, unless that value is null. */
  readonly needs?: string;
  readonly operation: Operation;
}

export function accessesOf(operation: Operation): readonly Access[] {
  const { f, key = null, input, output } = operation;
  if (f === 'txn') return microAccesses(operation);
  if (f === 'cas' && isList(input)) {
    // A successful compare-and-set also reads its expected value.
    const [expected = null, next = null] = input;
    const read = accessTo(key, expected, true, operation);
    const written = accessTo(key, next, false, operation);
    return [read, expected === null ? written : { ...written, needs: read.name }];
  }
  const isRead = READ_FUNCTIONS.has(f);
  return [accessTo(key, isRead ? output : input, isRead, operation)];
}

function microAccesses(operation: Operation): readonly Access[] {
  const { input, output } = operation;
  const micros = output ?? input;
  if (!isList(micros)) return [];
  return micros.flatMap((micro) => {
    if (!isList(micro)) return [];
    const [verb, key = null, value = null] = micro;
    return [accessTo(key, value, verb === 'r', operation)];
  });
}

function accessTo(key: Value, value: Value, isRead: boolean, operation: Operation): Access {
  return { key, name: canonicalJson([key, value]), isRead, value, operation };
}
