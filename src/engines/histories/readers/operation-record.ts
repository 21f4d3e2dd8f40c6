/**
 * An operation in one record, whatever its members are called: who did what, with which argument and reply, from when
 * to when.
 *
 * What a record leaves open is never guessed away: without an end or with an error it may have taken effect; a time
 * that cannot be read, a status of which nobody knows what it means and a member that looks like a slip of the pen stop
 * the reading, with the entry of `map` that says what is meant.
 */
import { closestName } from '../../../kernel/closest-name.ts';
import { renderReceived } from '../../../kernel/failure.ts';
import type { Outcome, Value } from '../history.ts';
import { kindOf, plainWord, READING_WORDS } from '../meaning/words.ts';
import { isObject, type Members } from '../values.ts';
import type { SourceRecord } from './edn.ts';
import { clientEvent } from './jepsen-event.ts';
import { type Columns, columnsOf, type Member, type Names, operationNamed, shownWord } from './names.ts';
import { asked } from './settlement.ts';
import type { EventType, SourceNotes } from './source-event.ts';
import { excerpt, failAt, unreadable } from './source-failure.ts';
import type { TimedOperation } from './time-order.ts';
import { operationTimes } from './times.ts';

const TYPE_OF: Readonly<Record<Outcome, EventType>> = { ok: 'ok', failed: 'fail', open: 'info' };
/** As they stand in our own form; `map` knows the others. */
const OUR_MEMBERS = ['process', 'f', 'key', 'input', 'output', 'start_ns', 'end_ns', 'outcome'];
const OUTCOMES: Readonly<Record<string, Outcome>> = {
  ok: 'ok',
  success: 'ok',
  failed: 'failed',
  fail: 'failed',
  refused: 'failed',
  open: 'open',
  info: 'open',
  unknown: 'open',
  timeout: 'open',
  // A call that did not succeed may have taken effect all the same.
  true: 'ok',
  false: 'open',
};
/** What they are recorded with is what came back. */
export const RETURNING_WORDS: ReadonlySet<string> = new Set([
  ...READING_WORDS,
  'elements',
  'dequeue',
  'deq',
  'poll',
  'drain',
  'pop',
  'consume',
]);
/** These take no argument, so that what they returned is none. */
const WITHOUT_ARGUMENT = /^(?:inc|dec)|^(?:try-?)?(?:acquire|lock)$|^(?:release|unlock|get-and|fetch)/;

/** Reads one record after the other; undefined for one that is no operation. */
export class OperationReader {
  readonly #names: Names;
  readonly #notes: SourceNotes;
  readonly #columns = new Map<string, Columns>();

  constructor(names: Names, notes: SourceNotes) {
    this.#names = names;
    this.#notes = notes;
  }

  read({ line, value }: SourceRecord): TimedOperation | undefined {
    let members = membersOf(line, value);
    let columns = this.#columnsOf(line, members);
    const asking = columns.input === undefined ? undefined : members[columns.input.name];
    if (columns.f === undefined && asking !== undefined && isObject(asking)) {
      // Porcupine's operations hold all that was asked in `Input`.
      members = { ...members, [columns.input?.name ?? '']: null, ...asking };
      columns = this.#columnsOf(line, members);
    }
    if (columns.start === undefined && columns.f === undefined && columns.type === undefined) {
      this.#notes.remark({ line }, 'no_operation', 'left out: it says neither what was done nor when');
      return undefined;
    }
    const of = (member: Member): Value | undefined => {
      const column = columns[member];
      return column === undefined ? undefined : members[column.name];
    };
    const f = this.#wordOf(line, of('f') ?? (columns.f === undefined ? of('type') : undefined));
    const { startNs, endNs } = operationTimes(line, of, columns, this.#notes);
    const outcome = this.#outcomeOf(line, of('outcome'), of('error'), endNs);
    const { input, output } = argumentsOf(f, of, outcome === 'ok' && of('outcome') === undefined);
    const isUnexplained = outcome === 'open' && (of('outcome') ?? of('error') ?? null) === null;
    if (isUnexplained && output !== null && RETURNING_WORDS.has(plainWord(f))) {
      this.#notes.remark({ line }, 'result_without_end', 'counts as unanswered: it has a result but no end time');
    }
    const type = TYPE_OF[outcome];
    const base = { line, process: processOf(line, of('process')), f, key: of('key') };
    const completed = { ...base, type, value: output, timeNs: endNs };
    const isArgument = input === undefined && !WITHOUT_ARGUMENT.test(plainWord(f));
    const argument = isArgument ? asked(clientEvent(completed)).value : (input ?? null);
    const invocation = {
      ...clientEvent({ ...base, type: 'invoke', value: argument, timeNs: startNs }),
      process: base.process,
      timeNs: startNs,
    };
    if (endNs === undefined || type === 'info') return { invocation, completion: undefined };
    if (endNs < startNs) failBackwards(line, startNs - endNs);
    return { invocation, completion: { ...clientEvent(completed), process: base.process, timeNs: endNs } };
  }

  #columnsOf(line: number, members: Members): Columns {
    const names = Object.keys(members);
    const signature = names.join('\n');
    const known = this.#columns.get(signature);
    if (known !== undefined) return known;
    const columns = columnsOf(names, this.#names);
    this.#columns.set(signature, columns);
    const used = new Set(Object.values(columns).map((column) => column?.name));
    const unused = names.filter((name) => !used.has(name));
    const [slip] = unused.flatMap((name) => {
      const meant = closestName(name, OUR_MEMBERS);
      return meant === undefined || columns[meant.replace(/_ns$/, '') as Member] !== undefined ? [] : [{ name, meant }];
    });
    if (slip !== undefined) {
      return unreadable({ line }, `the member ${excerpt(slip.name)} is unknown: is it ${slip.meant}?`, {
        received: excerpt(slip.name),
        expected: OUR_MEMBERS.join(', '),
        nextStep: `rename it, or say what it is: map ["${slip.meant}=${slip.name}"]`,
      });
    }
    if (unused.length > 0) {
      this.#notes.remark({ line }, 'unused_members', `not looked at: ${unused.slice(0, 10).map(excerpt).join(', ')}`);
    }
    return columns;
  }

  #wordOf(line: number, f: Value | undefined): string {
    const named = f === undefined || f === null ? undefined : this.#names.operations.get(shownWord(f));
    if (named !== undefined) return named;
    if (typeof f === 'string') return operationNamed(f, this.#names);
    return unreadable({ line }, 'f is missing or is not a word', {
      received: f === undefined ? 'none' : renderReceived(f),
      expected: 'a word such as "read"',
      nextStep:
        f === undefined || f === null
          ? 'say which member names the operation, such as map ["f=my_name"]'
          : `say what it stands for, such as map ["read=${shownWord(f)}"]`,
    });
  }

  #outcomeOf(line: number, given: Value | undefined, error: Value | undefined, endNs: number | undefined): Outcome {
    // An error does not say that nothing happened: a connection also breaks after the store has done its work.
    const hasError = error !== undefined && error !== null && error !== '' && error !== false;
    if (given === undefined || given === null || given === '') return endNs === undefined || hasError ? 'open' : 'ok';
    const word = shownWord(given);
    const outcome =
      this.#names.outcomes.get(word) ??
      (Object.hasOwn(OUTCOMES, word.toLowerCase()) ? OUTCOMES[word.toLowerCase()] : undefined);
    if (outcome === undefined) {
      return unreadable({ line }, 'the outcome is unknown', {
        received: renderReceived(given),
        expected: 'one of ok, failed (certainly without effect), open (nobody knows)',
        nextStep: `say what it means: map ["ok=${word}"], ["failed=${word}"] or ["open=${word}"]`,
      });
    }
    if (endNs !== undefined || outcome !== 'ok') return outcome;
    return unreadable({ line }, 'a successful operation has no end_ns', { received: 'none', expected: 'nanoseconds' });
  }
}

function membersOf(line: number, value: Value): Members {
  if (isObject(value)) return value;
  return unreadable({ line }, 'not an operation', {
    received: renderReceived(value),
    expected: `an object with ${OUR_MEMBERS.join(', ')}`,
  });
}

/**
 * A member `value` is what a read or a take returned and what anything else was asked. `isUnsaid`: nothing but the
 * reply says what came of it.
 */
function argumentsOf(f: string, of: (member: Member) => Value | undefined, isUnsaid: boolean) {
  const value = of('value');
  const isRead = RETURNING_WORDS.has(plainWord(f));
  const input = of('input') ?? (isRead ? undefined : value);
  const given = of('output');
  const output = given === undefined || (given === null && isRead) ? (isRead ? value : undefined) : given;
  // A null that was written down is a reply, and not the lack of one.
  const isNothing = output === null && isUnsaid && kindOf(plainWord(f)) !== 'told';
  return { input, output: isNothing ? 'nil' : (output ?? null) };
}

function processOf(line: number, process: Value | undefined): string {
  if (typeof process === 'number' || typeof process === 'string') return String(process);
  return unreadable({ line }, 'the process is missing or is neither a number nor a name', {
    received: process === undefined ? 'none' : renderReceived(process),
    expected: 'the client that did it, such as 3',
    nextStep: 'record which client did what, or say which member tells it: map ["process=my_name"]',
  });
}

function failBackwards(line: number, byNs: number): never {
  failAt(
    'history/broken',
    { line },
    {
      message: `the operation ends ${byNs} ns before it starts`,
      nextStep: 'take both times from one monotonic clock',
    },
  );
}
