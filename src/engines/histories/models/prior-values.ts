/**
 * Detects values that predate the history, since tests also run against non-empty stores. A value that is never
 * written, and is read before any write to its key completes, may be such a value:
 *
 *     get cart:7 → "3 items"; put cart:7 "4 items"; get cart:7 → "4 items"
 *
 * These values are prepended to the history as writes. Only the user can confirm that they existed.
 */
import { canonicalJson } from '../../../kernel/canonical-json.ts';
import type { Operation, Value } from '../history.ts';
import type { ParsedHistory } from '../readers/read-history.ts';
import { identityOf, isList, lineOf } from '../values.ts';
import { type Access, accessesOf } from './guess-initial.ts';

export interface PriorValue {
  readonly key: Value;
  readonly value: Value;
  /** Line of the read that observed the value. */
  readonly line: number;
}

/** At most one value per key, in read order. */
export function findPriorValues(operations: readonly Operation[]): readonly PriorValue[] {
  const accesses = operations.flatMap(accessesOf);
  // A failed write explains only the reads that end after it has begun.
  const readableFrom = new Map<string, number>();
  for (const { name, operation } of accesses.filter(isWrite))
    readableFrom.set(
      name,
      Math.min(readableFrom.get(name) ?? Infinity, operation.outcome === 'failed' ? operation.invoked : 0),
    );
  const writtenFrom = new Map<Value, number>();
  for (const { key, isRead, operation } of accesses) {
    if (isRead || operation.outcome !== 'ok') continue;
    const name = identityOf(key);
    writtenFrom.set(name, Math.min(writtenFrom.get(name) ?? Infinity, operation.completed));
  }
  const priorValues = new Map<Value, PriorValue>();
  for (const { key, value, name, isRead, operation } of accesses) {
    const isEarly = operation.completed < (readableFrom.get(name) ?? Infinity);
    const isUnwritten = isRead && operation.outcome === 'ok' && value !== null && !isList(value) && isEarly;
    const id = identityOf(key);
    if (!isUnwritten || priorValues.has(id) || operation.invoked > (writtenFrom.get(id) ?? Infinity)) continue;
    priorValues.set(id, { key, value, line: lineOf(operation) });
  }
  return [...priorValues.values()];
}

/** Minimum number of distinct unwritten values that rules out coincidence. */
const UNWRITTEN_VALUES_MIN = 5;

/**
 * Returns the first read if there are many reads and none returned a written value, which suggests that the history
 * does not record the written values.
 */
export function findReadOfUnrecordedWrites(operations: readonly Operation[]): PriorValue | undefined {
  const accesses = operations.flatMap(accessesOf);
  const written = new Set(accesses.filter(isWrite).map(({ value }) => canonicalJson(value)));
  const reads = accesses.filter(
    ({ isRead, value, operation: { outcome } }) => isRead && value !== null && outcome === 'ok',
  );
  const returned = new Set(reads.map(({ value }) => canonicalJson(value)));
  const [first] = reads;
  if (first === undefined || written.size === 0 || returned.size < UNWRITTEN_VALUES_MIN) return undefined;
  if ([...returned].some((value) => written.has(value))) return undefined;
  return { key: first.key, value: first.value, line: lineOf(first.operation) };
}

/** Prepends writes of the prior values, issued by a separate process. */
export function withPriorValues(history: ParsedHistory, prior: readonly PriorValue[]): ParsedHistory {
  const { operations, processes } = history;
  const [first] = operations;
  const writeFunction = operations.find((operation) => accessesOf(operation).some(isWrite))?.f ?? 'write';
  const times = first?.invokedNs === undefined ? {} : { invokedNs: first.invokedNs, completedNs: first.invokedNs };
  const writes = prior.map(({ key, value, line }, id): Operation => {
    const micros = [['w', key, value]];
    const transaction = first?.f === 'txn' ? { f: 'txn', key: undefined, input: micros, output: micros } : undefined;
    return {
      id,
      process: processes.length,
      outcome: 'ok',
      invoked: 2 * id,
      completed: 2 * id + 1,
      ...(transaction ?? {
        f: writeFunction,
        key: first?.key === undefined ? undefined : key,
        input: value,
        output: null,
      }),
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
