/**
 * Finds out what a history shows of the value that an object had before it: a usual first value, 0 or an empty text,
 * that was seen before it can have been written.
 */

import { canonicalJson } from '../../../kernel/canonical-json.ts';
import type { Operation, Value } from '../history.ts';
import { READING_WORDS } from '../meaning/words.ts';
import { isList, lineOf } from '../values.ts';

export interface GuessedInitial {
  readonly value: Value;
  /** Of the read that shows it. */
  readonly line: number;
}

/** Undefined where nothing shows that it is another value than null. */
export function guessInitial(operations: readonly Operation[]): GuessedInitial | undefined {
  const accesses = operations.flatMap(accessesOf);
  const possibleFrom = firstPossible(accesses);
  const shows = accesses.find(({ name, isRead, value, operation }) => {
    const isUnwritten = operation.completed < (possibleFrom.get(name) ?? Infinity);
    return isRead && operation.outcome === 'ok' && USUAL_INITIALS.has(value) && isUnwritten;
  });
  if (shows === undefined) return undefined;
  const { value, operation } = shows;
  return { value, line: lineOf(operation) };
}

/**
 * From which event on a value can have been there, if the object was null at first. A compare-and-set writes nothing
 * before the value that it expects is there: `cas [0 0]` does not explain a 0.
 */
function firstPossible(accesses: readonly Access[]): ReadonlyMap<string, number> {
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

/** Any other value that nobody wrote is more likely a mistake of the store. */
const USUAL_INITIALS: ReadonlySet<Value> = new Set<Value>([0, '']);

export interface Access {
  readonly key: Value;
  /** Of the key with the value. */
  readonly name: string;
  readonly isRead: boolean;
  /** Returned or written; what a compare-and-set writes. */
  readonly value: Value;
  /** The name of what a compare-and-set expects, unless that is null. */
  readonly needs?: string;
  readonly operation: Operation;
}

export function accessesOf(operation: Operation): readonly Access[] {
  const { f, key = null, input, output } = operation;
  if (f === 'txn') return microAccesses(operation);
  if (f === 'cas' && isList(input)) {
    // One that was done has read what it expected.
    const [expected = null, next = null] = input;
    const seen = accessTo(key, expected, true, operation);
    const written = accessTo(key, next, false, operation);
    return [seen, expected === null ? written : { ...written, needs: seen.name }];
  }
  const isRead = READING_WORDS.has(f);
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
