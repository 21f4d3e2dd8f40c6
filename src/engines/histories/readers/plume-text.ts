/**
 * The text format of Plume and PolySI (github.com/amnore/PolySI): one `r(key,value,session,transaction)` or `w(...)`
 * per line. The lines of a transaction need not be contiguous, so the whole history is held in memory. A session's
 * transactions are ordered by their first lines. The initial value is 0.
 */
import type { Value } from '../history.ts';
import { readLines } from './lines.ts';
import { failTooMany } from './operation-json.ts';
import type { SourceEvent } from './source-event.ts';
import { excerpt, failUnreadable } from './source-failure.ts';
import { parseScalar, transactionEvents } from './transaction-events.ts';

const OPERATION = /^([rw])\((-?\w{1,40}),(-?\w{1,40}),(\w{1,40}),(\w{1,40})\)$/;

export function isPlumeLine(text: string): boolean {
  return OPERATION.test(text);
}

interface Draft {
  readonly line: number;
  readonly session: string;
  readonly micros: Value[];
}

export function* plumeTextEvents(chunks: Iterable<string>, operationsMax: number): Generator<SourceEvent> {
  const transactions = new Map<string, Draft>();
  for (const { line, text } of readLines(chunks)) {
    if (text === '') continue;
    const match = OPERATION.exec(text);
    if (match === null)
      return failUnreadable({ line }, 'not a read or write', {
        received: excerpt(text),
        expected: '"r(key,value,session,transaction)"',
      });
    const [, verb = '', key = '', value = '', session = '', number = ''] = match;
    const name = `${session},${number}`;
    const existing = transactions.get(name);
    const micro: Value = [verb, parseScalar(key), parseScalar(value)];
    if (existing !== undefined) existing.micros.push(micro);
    else if (transactions.size >= operationsMax) failTooMany(line, operationsMax);
    else transactions.set(name, { line, session, micros: [micro] });
  }
  for (const transaction of transactions.values()) yield* transactionEvents({ ...transaction, isAborted: false });
}
