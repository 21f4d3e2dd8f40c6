/**
 * Reads the files of one log. Lines in time order take a single pass. Otherwise a second pass collects their times, and
 * they are then read in sorted batches, so that memory does not depend on the order.
 */
import type { TextFile, TextFiles } from '../../../kernel/call-services.ts';
import { findLayout } from '../decode/find-layout.ts';
import { type DecodedLine, LineDecoder } from '../decode/line-decoder.ts';
import { LineKinds } from '../decode/line-kinds.ts';
import { createShapeCache, type ShapeCache } from '../decode/shape-cache.ts';
import { OverlapCheck, TimeOrder } from '../decode/time-order.ts';
import { blocksOf, newConversion } from '../input/container.ts';
import { batchSizeOf, keepBlocks, type LogFile, type LogPart, type RawLine, readLines } from '../input/log-parts.ts';
import type { LogFormat } from '../model/log-format.ts';
import { LINE_LENGTH_MAX } from '../syntax/lines.ts';
import { LineIndex, ROWS_MAX } from './line-index.ts';
import { LogReader } from './log-reader.ts';
import type { SourceLog } from './source-log.ts';

export interface LogSource {
  /** A file name or a caller-supplied label. */
  readonly name: string;
  /** Chunks of any size. Each iteration restarts at the beginning. */
  readonly text: Iterable<string>;
}

export interface ReadLogOptions {
  /** The formats to recognize. Reuse the same array across calls to reuse its caches. */
  readonly formats: readonly LogFormat[];
  /** Receives one row for each line. Default: an index for this log alone. */
  readonly index?: LineIndex | undefined;
  /** Runs a step, or returns false to end the log before it. The caller bounds time and memory this way. */
  readonly runStep?: (run: () => void, step: ReadStep) => boolean;
}

export interface ReadStep {
  /** `times` is the pass that prepares sorting, and `sorted` the one after it. */
  readonly pass: 'first' | 'times' | 'sorted';
  readonly characters: number;
  /** The number of events and names that are stored so far. */
  readonly items: number;
  /** The file that is being read, and its index in the log. Sorted lines come from all files. */
  readonly file?: { readonly index: number; readonly text: TextFile };
}

/** Keyed by the array of formats, so that logs read with the same array share the row index and the shape cache. */
const SHAPE_CACHES = new WeakMap<readonly LogFormat[], ShapeCache>();

function shapeCacheFor(formats: readonly LogFormat[]): ShapeCache {
  const cache = SHAPE_CACHES.get(formats) ?? createShapeCache(formats);
  SHAPE_CACHES.set(formats, cache);
  return cache;
}

/** What the logs of one index share. */
interface Shared {
  /** They hold the numbers of its templates. */
  readonly kinds: LineKinds;
  /** How much converted text may still be kept. */
  readonly memory: { characters: number };
}

const SHARED = new WeakMap<LineIndex, Shared>();
const KEPT_CHARACTERS_MAX = 2 ** 26;

function sharedBy(index: LineIndex, formats: readonly LogFormat[]): Shared {
  const shared = SHARED.get(index) ?? {
    kinds: new LineKinds(shapeCacheFor(formats), true),
    memory: { characters: KEPT_CHARACTERS_MAX },
  };
  SHARED.set(index, shared);
  return shared;
}

export function readLog({ name, text }: LogSource, source: number, options: ReadLogOptions): SourceLog {
  const files: TextFiles = { list: () => [name], read: (_, use) => use({ bytes: 0, bytesRead: 0, chunks: text }) };
  return readLogFiles({ name, files: [{ name, path: name, layout: findLayout(text).layout }] }, files, source, options);
}

export interface FileLog {
  readonly name: string;
  /** Oldest first. */
  readonly files: readonly LogFile[];
  /** The files are separate exports, which may share records. */
  readonly mayOverlap?: boolean | undefined;
}

export function readLogFiles(log: FileLog, store: TextFiles, source: number, options: ReadLogOptions): SourceLog {
  const { index = new LineIndex(), formats } = options;
  const read = readInOrder(log, store, source, { ...options, index });
  if (log.files.some(({ layout }) => layout.container !== undefined))
    sharedBy(index, formats).memory.characters -= read.characters;
  return read;
}

function readInOrder(
  log: FileLog,
  store: TextFiles,
  source: number,
  { index, formats, runStep = runUnlimited }: ReadLogOptions & { readonly index: LineIndex },
): SourceLog {
  const { kinds, memory } = sharedBy(index, formats);
  const reading = { log, store, runStep, memory, decoder: new LineDecoder(kinds) };
  const firstRow = index.rows;
  const isContainer = log.files.some(({ layout }) => layout.container !== undefined);
  const isExport = isContainer || log.files.some(({ layout }) => layout.isLabeled);
  const reader = new LogReader(source, index, log.name);
  const places: number[] = [];
  const overlap = log.mayOverlap === true ? new OverlapCheck() : undefined;
  const needsSorting = (isComplete: boolean): boolean =>
    overlap?.isFound === true || reader.order.isUnordered(isExport, isComplete);
  const scanned = scanFiles(reading, {
    pass: 'first',
    items: () => reader.items,
    isDone: () => needsSorting(false),
    visit: (line, file, place) => {
      reader.add(line, file.layout);
      overlap?.add(line.head, file);
      if (isContainer) places.push(place);
    },
  });
  if (!needsSorting(true)) {
    const stored = { ...scanned, places: isContainer ? Uint32Array.from(places) : undefined };
    return { name: log.name, isSorted: false, duplicates: 0, ...stored, ...reader.finish() };
  }
  index.truncate(firstRow);
  return readSorted(reading, new LogReader(source, index, log.name));
}

function runUnlimited(run: () => void): boolean {
  run();
  return true;
}

interface Reading {
  readonly log: FileLog;
  readonly store: TextFiles;
  readonly decoder: LineDecoder;
  readonly memory: Shared['memory'];
  readonly runStep: NonNullable<ReadLogOptions['runStep']>;
}

interface Scan {
  readonly pass: ReadStep['pass'];
  readonly items: () => number;
  /** Asked after each block. */
  readonly isDone: () => boolean;
  readonly visit: (line: DecodedLine, file: LogFile, place: number) => void;
}

/** Decodes the lines in file order, and divides each file into spans. */
function scanFiles(
  { log, store, decoder, runStep, memory }: Reading,
  scan: Scan,
): Pick<SourceLog, 'parts' | 'characters'> {
  let place = 0;
  let characters = 0;
  let isDone = false;
  const parts = log.files.map((file, index): LogPart => {
    const linesBefore = place;
    const spans = { spanLines: [0], spanOffsets: [0] };
    const conversion = newConversion();
    let hasInvalidText = false;
    // A document has no spans, and the rows of a sorted table are all needed again.
    const { container } = file.layout;
    const isCostly = container?.kind === 'document' || (container !== undefined && scan.pass === 'times');
    let kept: string[][] | undefined = isCostly ? [[]] : undefined;
    const visit = (line: DecodedLine | undefined): void => {
      place++;
      if (line !== undefined) scan.visit(line, file, place);
    };
    function* chunksOf(text: TextFile): Generator<string> {
      for (const chunk of text.chunks) {
        yield chunk;
        // The next chunk is requested only after all complete lines were decoded.
        if (text.resumeOffset === undefined || !conversion.isAtRowEnd) continue;
        spans.spanLines.push(place - linesBefore);
        spans.spanOffsets.push(text.resumeOffset);
        kept?.push([]);
      }
    }
    const readBlocks = (text: TextFile): void => {
      for (const block of blocksOf(chunksOf(text), file.layout, false, conversion)) {
        const step = { pass: scan.pass, characters: block.length, items: scan.items(), file: { index, text } };
        isDone = !runStep(() => decoder.decodeBlock(block, file.layout, visit), step) || scan.isDone();
        characters += block.length;
        if (characters > memory.characters) kept = undefined;
        kept?.at(-1)?.push(block);
        hasInvalidText ||= block.includes('\ufffd');
        if (isDone) return;
      }
    };
    if (!isDone) store.read(file.path, readBlocks);
    const { damagedLine, failedCells, reply } = conversion;
    const damage = { damagedLine, failedCells, incompleteness: reply.incompleteness, hasInvalidText };
    const part = { ...file, ...spans, ...damage, linesBefore, lines: place - linesBefore };
    if (kept !== undefined) keepBlocks(part, kept);
    return part;
  });
  return { parts, characters };
}

const LINES_PER_STEP = 250;
/** The time of a line takes as much memory as this share of an event. */
const ITEMS_PER_TIME = 1 / 32;

function readSorted(reading: Reading, reader: LogReader): SourceLog {
  const { log, store, decoder, runStep } = reading;
  const order = new TimeOrder();
  decoder.needs = log.mayOverlap === true ? 'envelope' : 'time';
  const scanned = scanFiles(reading, {
    pass: 'times',
    items: () => order.lines * ITEMS_PER_TIME,
    isDone: () => order.lines >= ROWS_MAX,
    visit: (line, file, place) => {
      order.add(line.head, place);
      if (log.mayOverlap === true) order.addIdentity(line, file);
    },
  });
  decoder.needs = 'line';
  const stored = { ...scanned, places: order.sort() };
  const { length } = stored.places;
  const batchSize = batchSizeOf(length, scanned.characters);
  const readBatch = (from: number): boolean => {
    const numbers = Array.from({ length: Math.min(batchSize, length - from) }, (_, index) => from + index + 1);
    const lines = readLines(store, stored, numbers);
    for (let at = 0; at < lines.length; at += LINES_PER_STEP) {
      const run = (): void => decodeLines(lines.slice(at, at + LINES_PER_STEP), decoder, reader);
      const characters = (LINES_PER_STEP * scanned.characters) / length;
      if (!runStep(run, { pass: 'sorted', characters, items: reader.items })) return false;
    }
    return true;
  };
  for (let from = 0; from < length && readBatch(from);) from += batchSize;
  return { name: log.name, isSorted: true, duplicates: order.lines - length, ...stored, ...reader.finish() };
}

/** Consecutive lines with one layout form a block, which is cheaper to decode than each line. */
function decodeLines(lines: readonly (RawLine | undefined)[], decoder: LineDecoder, reader: LogReader): void {
  let block = '';
  for (const [at, line] of lines.entries()) {
    const { text, layout } = line ?? NO_LINE;
    const next = lines[at + 1];
    block += `${text.slice(0, LINE_LENGTH_MAX) || ' '}\n`;
    if (next?.layout === layout && block.length + next.text.length < LINE_LENGTH_MAX) continue;
    decoder.decodeBlock(block, layout, () => reader.add(decoder, layout));
    block = '';
  }
}

/** Replaces a line of a file that has become shorter since the previous pass. */
const NO_LINE = { text: '', layout: {} };
