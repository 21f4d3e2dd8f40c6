/**
 * JSON lines with one operation each, for stores that log what they did after the fact:
 *
 *     {"process": "c1", "f": "write", "key": "x", "input": 1, "start_ns": 100, "end_ns": 250}
 *     {"process": "c2", "f": "read",  "key": "x", "output": 1, "start_ns": 120, "end_ns": 180}
 *     {"process": "c1", "f": "cas",   "key": "x", "input": [1, 2], "start_ns": 300, "outcome": "open"}
 *
 * - `process` (required): number or name. One that ended an operation as `open` counts as a new one when it goes on.
 * - `f` (required): what is asked, by the word of the model. `key`: of which part of the store.
 * - `input`: the argument, null if absent. `output`: what was returned, null if absent. Transactions: `f` is `txn`,
 *   both are lists of `["r" | "w" | "append", key, value]`.
 * - `start_ns` (required) and `end_ns`: nanoseconds of one clock, from any zero. Times that touch count as overlap.
 * - `outcome`: `ok` (the default where there is an `end_ns`), `failed` (certainly without effect), `open` (the default
 *   where there is none: nobody knows).
 *
 * Other usual names are known, and `names.ts` takes any. Lines may stand in any order. They are sorted by time, so they
 * are held in memory; sources that do not fit there give events, which are read as they come: {"process": "c1", "type":
 * "invoke", "f": "write", "key": "x", "value": 1, "time_ns": 100}, and later the same with `ok`, `fail` or `info`. See
 * `jepsen-event.ts`.
 */
import type { SourceRecord } from './edn.ts';
import type { Names } from './names.ts';
import { OperationReader, RETURNING_WORDS } from './operation-record.ts';
import { settleOutcomes } from './outcome-column.ts';
import type { SourceEvent, SourceNotes } from './source-event.ts';
import { failAt } from './source-failure.ts';
import { eventsInTimeOrder, type TimedOperation } from './time-order.ts';

export function* operationEvents(
  records: Iterable<SourceRecord>,
  names: Names,
  notes: SourceNotes,
  operationsMax: number,
): Generator<SourceEvent> {
  const settled = settleOutcomes(records, names, RETURNING_WORDS);
  const reader = new OperationReader(settled.names, notes);
  const operations: TimedOperation[] = [];
  for (const record of settled.records) {
    if (operations.length >= operationsMax) failTooMany(record.line, operationsMax);
    const operation = reader.read(record);
    if (operation !== undefined) operations.push(operation);
  }
  yield* eventsInTimeOrder(operations, notes);
}

export function failTooMany(line: number, operationsMax: number): never {
  failAt(
    'history/too_large',
    { line },
    {
      message: `the history has more than ${operationsMax} operations, the most that fit in memory`,
      nextStep: 'split the history by key or by time, or record events, which are checked as they are read',
    },
  );
}
