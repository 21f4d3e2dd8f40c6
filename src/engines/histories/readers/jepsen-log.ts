/**
 * Jepsen's log: lines such as `INFO  jepsen.util - 3⇥:invoke⇥:cas⇥[1 2]`, with tabs or spaces, in the old spelling and
 * in the newer `2024-05-01 10:00:00,123{GMT}⇥INFO⇥[jepsen worker 3] jepsen.util: 3⇥:ok⇥:read⇥4`; or the same without
 * what stands before them, as in `history.txt` and in what people paste. Other lines of a log are counted and passed
 * over. The value is one EDN form. What a completion that is not ok says, such as `:timed-out`, is the reason, and
 * nothing the store returned.
 */
import { readFirstForm } from './edn.ts';
import { clientEvent, isNemesis, typeOf } from './jepsen-event.ts';
import { readLines } from './lines.ts';
import { type Names, operationNamed } from './names.ts';
import type { SourceEvent, SourceNotes } from './source-event.ts';
import { excerpt, unreadable } from './source-failure.ts';

/** Bounded repetitions keep it linear on lines made to be slow. */
const EVENT =
  /(?:^[\s>]{0,20}|\bjepsen\.[\w.]{1,40}(?: -|:) )(:?[^\s:]{1,60})\s{1,20}:(invoke|ok|fail|info)\s{1,20}:(\S{1,60})(?:\s{1,20}(\S.*?))?\s{0,20}$/;

/** The start of an event: a line that has it and is not a whole event was truncated or damaged. */
const EVENT_START = /(?:^[\s>]{0,20}|\bjepsen\.[\w.]{1,40}(?: -|:) )\d{1,15}\s{1,20}:(?:invoke|ok|fail|info)\b/;

export function isLogLine(text: string): boolean {
  return EVENT.test(text);
}

export function* jepsenLogEvents(
  chunks: Iterable<string>,
  names: Names,
  notes: SourceNotes,
  leaveOutBroken: boolean,
): Generator<SourceEvent> {
  for (const { line, text } of readLines(chunks)) {
    if (text.trim() === '') continue;
    const match = EVENT.exec(text);
    if (match === null && EVENT_START.test(text) && !leaveOutBroken) {
      unreadable({ line }, 'the event is incomplete', {
        received: excerpt(text),
        expected: 'a process, a type, an operation and a value, such as 3 :ok :read 4',
        nextStep: 'restore the line, or leave it out with skip_broken true',
      });
    }
    if (match === null) {
      notes.remark({ line }, 'line_not_recognised', 'left out: not an event of an operation');
      continue;
    }
    const [, name = '', type, f = '', form = 'nil'] = match;
    if (isNemesis(name.replace(':', ''))) {
      notes.remark({ line }, 'nemesis', 'left out: an event of the nemesis, not of a client');
      continue;
    }
    const value = readFirstForm(form, 'edn', { line, column: text.length - form.length + 1 });
    yield clientEvent({ line, process: name, type: typeOf(line, type), f: operationNamed(f, names), value });
  }
}
