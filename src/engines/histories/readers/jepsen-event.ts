/**
 * Jepsen's operation, `{:process 0, :type :invoke, :f :read, :value nil, :time 12, :index 0}`, from EDN or JSON
 * (github.com/jepsen-io/history), or in the old tuple form `[process type f value]`. Porcupine's key-value files and
 * ours add `:key`. Operations of the nemesis touch no data and are left out. Where `:f` is missing, as in files for
 * Elle, a list of micro-operations makes it a transaction.
 */

import { defined } from '../../../kernel/defined.ts';
import { renderReceived } from '../../../kernel/failure.ts';
import type { Value } from '../history.ts';
import { isList, type Members } from '../values.ts';
import type { SourceRecord } from './edn.ts';
import { isTransaction, normalTransaction } from './micro-operations.ts';
import { type Column, columnsOf, type Names, NO_NAMES, operationNamed, shownWord, TYPES } from './names.ts';
import type { EventType, SourceEvent, SourceNotes } from './source-event.ts';
import { unreadable } from './source-failure.ts';
import { remarkNoUnit, timeNs } from './times.ts';

/** The event of a record; undefined where it is none of a client. */
export function jepsenEvent(
  { line, value: given }: SourceRecord,
  notes: SourceNotes,
  names: Names = NO_NAMES,
): SourceEvent | undefined {
  if (isList(given)) return tupleEvent(line, given, notes);
  if (typeof given !== 'object' || given === null) return failNoEvent(line, given);
  const value = inOurNames(given, names);
  const { process, type, f, index } = value;
  const name = processOf(line, process);
  if (isNemesis(name)) return leaveOut(line, notes);
  return clientEvent({
    line,
    process: name,
    type: typeOf(line, type),
    f: verbOf(line, f),
    key: Object.hasOwn(value, 'key') ? value.key : undefined,
    value: value.value ?? null,
    timeNs: timeIn(line, given, names, notes),
    index: numberOf(line, 'index', index),
  });
}

/** As it is where it has our names; that is nearly always, and this runs for every event. */
function inOurNames(value: Members, names: Names): Members {
  if (names === NO_NAMES && value.type !== undefined && value.process !== undefined) return value;
  const columns = columnsOf(Object.keys(value), names);
  const of = (member: keyof typeof columns): Value | undefined => {
    const column = columns[member];
    return column === undefined ? undefined : value[column.name];
  };
  const type = of('type');
  const f = of('f');
  const renamed = {
    process: of('process'),
    type: type === undefined ? undefined : (names.types.get(shownWord(type)) ?? type),
    f: f === undefined ? undefined : operationNamed(shownWord(f), names),
    key: of('key'),
    value: of('value') ?? of('output') ?? of('input'),
    index: of('index'),
  };
  return { ...value, ...defined(renamed) };
}

const JEPSEN_TIME: Column = { name: 'time', nsPerUnit: 1 };

function timeIn(line: number, value: Members, names: Names, notes: SourceNotes): number | undefined {
  const isJepsen = names === NO_NAMES && value.time !== undefined;
  const column = isJepsen ? JEPSEN_TIME : columnsOf(Object.keys(value), names).time;
  const time = column === undefined ? undefined : value[column.name];
  if (column === undefined || time === undefined || time === null) return undefined;
  if (column.nsPerUnit === undefined && column.name !== 'time') remarkNoUnit({ line }, 'time', column.name, notes);
  return timeNs(line, time, column);
}

/** Whether the record is one event of an operation, and not the whole. */
export function isEvent({ value }: SourceRecord, names: Names): boolean {
  if (typeof value !== 'object' || value === null || isList(value)) return false;
  const { type } = inOurNames(value, names);
  return typeof type === 'string' && typeOfWord(type) !== undefined;
}

function tupleEvent(line: number, tuple: readonly Value[], notes: SourceNotes): SourceEvent | undefined {
  const [process, type, f, value = null] = tuple;
  if (tuple.length < 3 || tuple.length > 4) return failNoEvent(line, tuple);
  const name = processOf(line, process);
  if (isNemesis(name)) return leaveOut(line, notes);
  return clientEvent({ line, process: name, type: typeOf(line, type), f: verbOf(line, f), value });
}

/** Gives transactions their one name and spelling. */
export function clientEvent(event: SourceEvent): SourceEvent {
  const { f, value } = event;
  if (f !== undefined && f !== 'txn' && f !== 'read' && f !== 'write') return event;
  if (isTransaction(value)) return { ...event, f: 'txn', value: normalTransaction(value) };
  return event;
}

export function isNemesis(process: string | undefined): boolean {
  return process?.startsWith('nemesis') === true;
}

function leaveOut(line: number, notes: SourceNotes): undefined {
  notes.remark({ line }, 'nemesis', 'left out: an event of the nemesis, not of a client');
}

function failNoEvent(line: number, value: Value): never {
  return unreadable({ line }, 'not an operation', {
    received: renderReceived(value),
    expected: 'a map such as {:process 0, :type :invoke, :f :read, :value nil}',
  });
}

function processOf(line: number, process: Value | undefined): string | undefined {
  if (typeof process === 'number') return String(process);
  if (typeof process === 'string') return process;
  if (process === undefined || process === null) return undefined;
  return unreadable({ line }, 'the process is neither a number nor a name', {
    received: renderReceived(process),
    expected: 'a process such as 3',
  });
}

export function typeOf(line: number, type: Value | undefined): EventType {
  const known = typeof type === 'string' ? typeOfWord(type) : undefined;
  if (known !== undefined) return known;
  return unreadable({ line }, type === undefined ? 'the operation has no type' : 'the operation has an unknown type', {
    received: type === undefined ? 'none' : renderReceived(type),
    expected: 'one of invoke, ok, fail, info',
    ...(type !== undefined && {
      nextStep: `say what it stands for: map ["invoke=${shownWord(type)}"], or ok, fail, info`,
    }),
  });
}

function typeOfWord(word: string): EventType | undefined {
  if (Object.hasOwn(TYPES, word)) return TYPES[word];
  const plain = word.trim().toLowerCase().replace(/^:/, '');
  return Object.hasOwn(TYPES, plain) ? TYPES[plain] : undefined;
}

function verbOf(line: number, f: Value | undefined): string | undefined {
  if (typeof f === 'string') return f;
  if (f === undefined || f === null) return undefined;
  return unreadable({ line }, 'the f of the operation is not a word', {
    received: renderReceived(f),
    expected: 'a word such as read',
  });
}

/** An integer too long for a number arrives as its digits. */
function numberOf(line: number, name: string, value: Value | undefined): number | undefined {
  if (value === undefined || value === null) return undefined;
  const number = typeof value === 'string' && /^-?\d+$/.test(value) ? Number(value) : value;
  if (typeof number === 'number') return number;
  return unreadable({ line }, `the ${name} is not a number`, {
    received: renderReceived(value),
    expected: 'a number',
  });
}
