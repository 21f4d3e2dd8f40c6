/** Events for transactions in formats that have session order but no timestamps. */
import type { Value } from '../history.ts';
import type { SourceEvent } from './source-event.ts';
import { invocationOf } from './source-shape.ts';

export interface SessionTransaction {
  readonly line: number;
  readonly session: string;
  readonly micros: readonly Value[];
  readonly isAborted: boolean;
}

export function* transactionEvents({ line, session, micros, isAborted }: SessionTransaction): Generator<SourceEvent> {
  const type = isAborted ? 'fail' : 'ok';
  const completion: SourceEvent = { line, process: session, type, f: 'txn', value: micros };
  yield invocationOf(completion);
  yield completion;
}

/** Parses a key or value as an integer if possible, and as a string otherwise. */
export function parseScalar(text: string): Value {
  return /^-?\d{1,15}$/.test(text) ? Number(text) : text;
}
