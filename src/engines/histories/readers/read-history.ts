/**
 * Reads a history from text in any of the known formats.
 *
 * `readHistory` gives it whole; `openHistory` gives its events as they are read, with memory bounded by what is open
 * (except for the two formats that say otherwise). The text arrives in chunks of any size, so that the caller may read
 * a file piece by piece.
 */

import type { History, Operation, Remark, Value } from '../history.ts';
import { awditTextEvents } from './awdit-text.ts';
import { dbcopEvents } from './dbcop.ts';
import { readRecords, type SourceRecord } from './edn.ts';
import { detectFormat, type Format } from './format.ts';
import { isEvent, jepsenEvent } from './jepsen-event.ts';
import { jepsenLogEvents } from './jepsen-log.ts';
import { type Names, NO_NAMES } from './names.ts';
import { watchedEvents } from './oddities.ts';
import { failTooMany, operationEvents } from './operation-json.ts';
import { type HistoryEvent, type PairingOptions, pairEvents } from './pairing.ts';
import { plumeTextEvents } from './plume-text.ts';
import { registerTextEvents } from './register-text.ts';
import { sessionTextEvents } from './session-text.ts';
import { type SourceFacts, settledEvents } from './settlement.ts';
import { type SourceEvent, type SourceNotes, sourceNotes } from './source-event.ts';
import { failAt } from './source-failure.ts';
import { tableRecords } from './table-text.ts';
import { remarkOtherClock } from './times.ts';

export const OPERATIONS_MAX = 4_000_000;
const HEAD_CHARACTERS = 65_536;

export interface ReadOptions extends PairingOptions {
  /** Found out from the text if absent. */
  readonly format?: Format;
  /** What the user says about the names and words of the recording. */
  readonly names?: Names;
  /** So many operations are held in memory at most. */
  readonly operationsMax?: number;
}

/** What the text says besides the operations. */
export interface Provenance {
  readonly format: Format;
  /**
   * False where the source tells only the order within each process: nothing then precedes anything of another process,
   * whatever the numbers of the events.
   */
  readonly hasRealTime: boolean;
  /** What reads return before anything is written, by the convention of the format. */
  readonly initial: Value;
}

export interface ReadHistory extends History, Provenance {}

/** `processes`, `remarks` and `hasRealTime` grow and settle as the events are read. */
export interface HistoryStream extends Provenance {
  readonly events: Generator<HistoryEvent>;
  readonly processes: readonly string[];
  readonly remarks: readonly Remark[];
}

export function readHistory(chunks: Iterable<string>, options: ReadOptions = {}): ReadHistory {
  const { operationsMax = OPERATIONS_MAX } = options;
  const stream = openHistory(chunks, options);
  const operations: Operation[] = [];
  for (const { operation } of stream.events) {
    if (operation.id >= operationsMax) failTooMany(operation.invokedLine, operationsMax);
    operations[operation.id] = operation;
  }
  const { format, hasRealTime, initial, processes, remarks } = stream;
  return { operations, processes, remarks, format, hasRealTime, initial };
}

export function openHistory(chunks: Iterable<string>, options: ReadOptions = {}): HistoryStream {
  const iterator = chunks[Symbol.iterator]();
  const head = withoutFences(readHead(iterator));
  const { names = NO_NAMES } = options;
  const format = options.format ?? detectFormat(head, names);
  const notes = sourceNotes();
  const facts: SourceFacts = { hasRealTime: !ORDERED_BY_SESSION.has(format) };
  const processes: string[] = [];
  const { operationsMax = OPERATIONS_MAX, leaveOutBroken = false } = options;
  const source = { chunks: resumed(head, iterator), head, names, notes, operationsMax, leaveOutBroken };
  const settled = settledEvents(watchedEvents(READERS[format](source), notes), notes, facts);
  return {
    events: nonEmpty(pairEvents(settled, notes, processes, options), notes),
    processes,
    remarks: notes.remarks,
    format,
    get hasRealTime() {
      return facts.hasRealTime;
    },
    initial: STARTS_WITH_ZERO.has(format) ? 0 : null,
  };
}

/** These tell the order within each session, and nothing of time. */
export const ORDERED_BY_SESSION: ReadonlySet<Format> = new Set<Format>([
  'awdit_text',
  'plume_text',
  'session_text',
  'dbcop',
]);
const STARTS_WITH_ZERO: ReadonlySet<Format> = new Set<Format>([
  'awdit_text',
  'plume_text',
  'session_text',
  'register_text',
]);

/** Pasted from a page or a chat, with the lines that mark code there. */
function withoutFences(head: string): string {
  return head.length < HEAD_CHARACTERS && /^\s*```/.test(head) ? head.replaceAll(/^[ \t]*```.*$/gm, '') : head;
}

function readHead(iterator: Iterator<string>): string {
  let head = '';
  while (head.length < HEAD_CHARACTERS) {
    const next = iterator.next();
    if (next.done === true) return head;
    head += next.value;
  }
  return head;
}

function* resumed(head: string, rest: Iterator<string>): Generator<string> {
  yield head;
  for (let next = rest.next(); next.done !== true; next = rest.next()) yield next.value;
}

interface Source {
  readonly chunks: Iterable<string>;
  /** The beginning of the text. */
  readonly head: string;
  readonly names: Names;
  readonly notes: SourceNotes;
  readonly operationsMax: number;
  readonly leaveOutBroken: boolean;
}

const READERS: Readonly<Record<Format, (source: Source) => Iterable<SourceEvent>>> = {
  jepsen_edn: (source) => recordEvents(readRecords(source.chunks, 'edn'), source),
  event_json: (source) => recordEvents(readRecords(source.chunks, 'json'), source),
  jepsen_log: ({ chunks, names, notes, leaveOutBroken }) => jepsenLogEvents(chunks, names, notes, leaveOutBroken),
  operation_json: ({ chunks, names, notes, operationsMax }) =>
    operationEvents(readRecords(chunks, 'json'), names, notes, operationsMax),
  register_text: ({ chunks }) => registerTextEvents(chunks),
  awdit_text: ({ chunks }) => awditTextEvents(chunks),
  plume_text: ({ chunks, operationsMax }) => plumeTextEvents(chunks, operationsMax),
  session_text: ({ chunks }) => sessionTextEvents(chunks),
  dbcop: ({ chunks, head }) => dbcopEvents(chunks, head),
  table: tableEvents,
};

function* recordEvents(records: Iterable<SourceRecord>, { names, notes }: Source): Generator<SourceEvent> {
  let isFirst = true;
  for (const record of records) {
    const event = jepsenEvent(record, notes, names);
    if (event === undefined) continue;
    if (isFirst) remarkOtherClock(record, notes);
    isFirst = false;
    yield event;
  }
}

/** Its rows are events where their types say so, and operations otherwise. */
function* tableEvents(source: Source): Generator<SourceEvent> {
  const { chunks, names, notes, operationsMax } = source;
  const records = tableRecords(chunks, names, notes);
  const first = records.next();
  if (first.done === true) return;
  const all = function* (): Generator<SourceRecord> {
    yield first.value;
    yield* records;
  };
  if (isEvent(first.value, names)) yield* recordEvents(all(), source);
  else yield* operationEvents(all(), names, notes, operationsMax);
}

/**
 * A source in which nothing at all happened is a mistake; one in which only the nemesis acted is a history without
 * operations.
 */
function* nonEmpty(events: Iterable<HistoryEvent>, notes: SourceNotes): Generator<HistoryEvent> {
  let isEmpty = true;
  for (const event of events) {
    isEmpty = false;
    yield event;
  }
  if (!isEmpty) return;
  if (notes.remarks.every(({ kind }) => kind !== 'nemesis')) {
    failAt(
      'history/empty',
      { line: 1 },
      {
        message: 'the text contains no operations',
        nextStep: 'check that this file is the history, and that it is complete',
      },
    );
  }
  notes.remark({ line: 1 }, 'no_operations', 'no client did anything');
}
