/**
 * Tests also run against stores that are not empty. What was read before anybody can have written it, and what nobody
 * writes at any time, may have been there before the recording:
 *
 *     get cart:7 → "3 items"; put cart:7 "4 items"; get cart:7 → "4 items"
 *
 * Such values are put in front of the history as writes. Whether they were there, only the user knows.
 */
import { canonicalJson } from '../../../kernel/canonical-json.ts';
import type { Operation, Value } from '../history.ts';
import type { ReadHistory } from '../readers/read-history.ts';
import { identityOf, isList, lineOf } from '../values.ts';
import { type Access, accessesOf } from './guess-initial.ts';

export interface PriorValue {
  readonly key: Value;
  readonly value: Value;
  /** Of the read that shows it. */
  readonly line: number;
}

/** One value a key, in the order in which they were read. */
export function findPriorValues(operations: readonly Operation[]): readonly PriorValue[] {
  const accesses = operations.flatMap(accessesOf);
  const written = new Set(accesses.filter(({ isRead }) => !isRead).map(({ name }) => name));
  const writtenFrom = new Map<Value, number>();
  for (const { key, isRead, operation } of accesses) {
    if (isRead || operation.outcome !== 'ok') continue;
    const name = identityOf(key);
    writtenFrom.set(name, Math.min(writtenFrom.get(name) ?? Infinity, operation.completed));
  }
  const found = new Map<Value, PriorValue>();
  for (const { key, value, name, isRead, operation } of accesses) {
    const isUnwritten = isRead && operation.outcome === 'ok' && value !== null && !isList(value) && !written.has(name);
    const id = identityOf(key);
    if (!isUnwritten || found.has(id) || operation.invoked > (writtenFrom.get(id) ?? Infinity)) continue;
    found.set(id, { key, value, line: lineOf(operation) });
  }
  return [...found.values()];
}

/** So many different values at least show that it is no accident. */
const FOREIGN_MIN = 5;

/**
 * The first read, where there are many and not one of them returned anything that anybody writes: then the recording
 * does not say what was written.
 */
export function readOfForeignValues(operations: readonly Operation[]): PriorValue | undefined {
  const accesses = operations.flatMap(accessesOf);
  const written = new Set(accesses.filter(isWrite).map(({ value }) => canonicalJson(value)));
  const reads = accesses.filter(
    ({ isRead, value, operation: { outcome } }) => isRead && value !== null && outcome === 'ok',
  );
  const returned = new Set(reads.map(({ value }) => canonicalJson(value)));
  const [first] = reads;
  if (first === undefined || written.size === 0 || returned.size < FOREIGN_MIN) return undefined;
  if ([...returned].some((value) => written.has(value))) return undefined;
  return { key: first.key, value: first.value, line: lineOf(first.operation) };
}

/** The history after writes of these values, by a process of their own. */
export function withPriorValues(history: ReadHistory, prior: readonly PriorValue[]): ReadHistory {
  const { operations, processes } = history;
  const [first] = operations;
  const word = operations.find((operation) => accessesOf(operation).some(isWrite))?.f ?? 'write';
  const times = first?.invokedNs === undefined ? {} : { invokedNs: first.invokedNs, completedNs: first.invokedNs };
  const writes = prior.map(({ key, value, line }, id): Operation => {
    const micros = [['w', key, value]];
    const done = first?.f === 'txn' ? { f: 'txn', key: undefined, input: micros, output: micros } : undefined;
    return {
      id,
      process: processes.length,
      outcome: 'ok',
      invoked: 2 * id,
      completed: 2 * id + 1,
      ...(done ?? { f: word, key: first?.key === undefined ? undefined : key, input: value, output: null }),
      invokedLine: line,
      completedLine: line,
      ...times,
    };
  });
  const later = operations.map(
    (operation): Operation => ({
      ...operation,
      id: operation.id + prior.length,
      invoked: operation.invoked + 2 * prior.length,
      completed: operation.completed + 2 * prior.length,
    }),
  );
  return { ...history, operations: [...writes, ...later], processes: [...processes, 'before the recording'] };
}

function isWrite({ isRead }: Access): boolean {
  return !isRead;
}
