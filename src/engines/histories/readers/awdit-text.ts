/**
 * AWDIT's test format (github.com/lassemoldrup/AWDIT): one `r key value` or `w key value` per line. `----` ends a
 * transaction and `====` ends a session. The initial value is 0.
 */
import type { Value } from '../history.ts';
import { readLines } from './lines.ts';
import type { SourceEvent } from './source-event.ts';
import { excerpt, failUnreadable } from './source-failure.ts';
import { parseScalar, transactionEvents } from './transaction-events.ts';

const OPERATION = /^([rw]) (-?\d{1,15}) (-?\d{1,15})$/;
const TRANSACTION_END = /^-{3,}$/;
const SESSION_END = /^={3,}$/;

export function isAwditLine(text: string): boolean {
  return OPERATION.test(text) || TRANSACTION_END.test(text) || SESSION_END.test(text);
}

export function* awditTextEvents(chunks: Iterable<string>): Generator<SourceEvent> {
  let session = 0;
  let micros: Value[] = [];
  let firstLine = 1;
  for (const { line, text } of readLines(chunks)) {
    const match = OPERATION.exec(text);
    if (match !== null) {
      if (micros.length === 0) firstLine = line;
      const [, verb = '', key = '', value = ''] = match;
      micros.push([verb, parseScalar(key), parseScalar(value)]);
      continue;
    }
    if (text !== '' && !isAwditLine(text)) {
      failUnreadable({ line }, 'not a read, a write or a separator', {
        received: excerpt(text),
        expected: '"r 1 2", "w 1 2", "----" or "===="',
      });
    }
    if (text === '') continue;
    if (micros.length > 0)
      yield* transactionEvents({ line: firstLine, session: `${session}`, micros, isAborted: false });
    micros = [];
    if (SESSION_END.test(text)) session++;
  }
  if (micros.length > 0) yield* transactionEvents({ line: firstLine, session: `${session}`, micros, isAborted: false });
}
