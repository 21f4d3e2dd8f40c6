/**
 * Reads the files of one log. Lines in time order take a single pass. Otherwise a second pass collects their times, and
 * they are then read in sorted batches, so that memory does not depend on the order.
 */

import type { TextFile, TextFiles } from '../../../kernel/call-services.ts';
import { BuildDateFilter } from '../decode/build-date.ts';
import type { DecodedLine } from '../decode/decoded-line.ts';
import { findLayout } from '../decode/find-layout.ts';
import { LineDecoder } from '../decode/line-decoder.ts';
import { type Description, type LearnedKinds, LineKinds, noLearnedKinds } from '../decode/line-kinds.ts';
import type { Credit } from '../decode/memo/line-memo.ts';
import { createShapeCache, type ShapeCache } from '../decode/shape-cache.ts';
import { OverlapCheck, TimeOrder } from '../decode/time-order.ts';
import { blocksOf, newConversion } from '../input/container.ts';
import { batchSizeOf, keepBlocks, type LogFile, type RawLine, readLines } from '../input/log-parts.ts';
import type { LogFormat } from '../model/log-format.ts';
import { LINE_LENGTH_MAX } from '../syntax/lines.ts';
import { LineIndex, ROWS_MAX } from './line-index.ts';
import { LogReader } from './log-reader.ts';
import type { SourceLog } from './source-log.ts';
import { type Segment, withPlace } from './source-log.ts';

export interface LogSource {
  /** A file name or a caller-supplied label. */
  readonly name: string;
  /** Chunks of any size. Each iteration restarts at the beginning. */
  readonly text: Iterable<string>;
}

export interface ReadLogOptions {
  /** The formats to recognize. Reuse the same array across calls to reuse its caches. */
  readonly formats: readonly LogFormat[];
  /** The logs of a call share this, which changes no result. */
  readonly shared?: Shared;
  /** Runs a step, or returns false to end the log before it. The caller bounds time and memory this way. */
  readonly runStep?: (run: () => void, step: ReadStep) => boolean;
  /** An empty index, or that of `open`. */
  readonly index?: LineIndex | undefined;
  /** The state of an earlier read, whose files have only grown. */
  readonly open?: OpenLog | undefined;
  /** Receives the state after the last complete line, if a later read can continue there. It changes afterward. */
  readonly onEnd?: (open: OpenLog) => void;
}

/** The state of a read between two lines, which structured cloning copies. The last span of the last part is next. */
export interface OpenLog extends Scanned {
  readonly reader: LogReader;
  readonly kinds: LearnedKinds;
  readonly buildDates: BuildDateFilter;
}

interface Scanned {
  readonly parts: OpenPart[];
  characters: number;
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

export interface Shared {
  readonly descriptions: Map<number, Description>;
  /** Without it, every line takes the general path. */
  readonly credit: Credit | undefined;
  /** How much converted text may still be kept. */
  keptCharacters: number;
}

export function newShared(): Shared {
  return { descriptions: new Map(), credit: { points: 0 }, keptCharacters: 2 ** 26 };
}

export function readLog({ name, text }: LogSource, source: number, options: ReadLogOptions): SourceLog {
  const files: TextFiles = { list: () => [name], read: (_, use) => use({ bytes: 0, bytesRead: 0, chunks: text }) };
  const log = { files: [{ name, path: name, layout: findLayout(text).layout }] };
  return withPlace(readLogFiles(log, files, options).segment, name, source);
}

export interface FileLog {
  /** Oldest first. */
  readonly files: readonly LogFile[];
  /** The files are separate exports, which may share records. */
  readonly mayOverlap?: boolean | undefined;
}

export function readLogFiles(
  log: FileLog,
  store: TextFiles,
  options: ReadLogOptions,
): { readonly segment: Segment; readonly index: LineIndex } {
  const { formats, shared = newShared(), runStep = runUnlimited, index = new LineIndex(), onEnd } = options;
  const readingOf = ({ kinds, buildDates }: OpenLog): Reading => {
    const decoder = new LineDecoder(
      new LineKinds(shapeCacheFor(formats), kinds, shared.descriptions),
      buildDates,
      shared.credit,
    );
    return { log, store, runStep, shared, decoder };
  };
  const open = options.open === undefined ? newOpenLog(index) : resumed(options.open, index);
  const { reader } = open;
  const isContainer = log.files.some(({ layout }) => layout.container !== undefined);
  const isExport = isContainer || log.files.some(({ layout }) => layout.isLabeled);
  const places: number[] = [];
  const overlap = log.mayOverlap === true ? new OverlapCheck() : undefined;
  const needsSorting = (isComplete: boolean): boolean =>
    overlap?.isFound === true || reader.order.isUnordered(isExport, isComplete);
  const { parts, characters } = scanFiles(readingOf(open), open, {
    pass: 'first',
    items: () => reader.items,
    isDone: () => needsSorting(false),
    visit: (line, file, place) => {
      reader.add(line, file.layout);
      overlap?.add(line.head, file);
      if (isContainer) places.push(place);
    },
    onEnd: () => {
      if (!isContainer && overlap === undefined && !needsSorting(true)) onEnd?.(open);
    },
  });
  const inOrder = { isSorted: false, duplicates: 0, parts, characters };
  const sorted = needsSorting(true) ? new LineIndex(reader.lines) : undefined;
  const sorting = sorted && newOpenLog(sorted);
  const segment =
    sorting === undefined
      ? { ...inOrder, places: isContainer ? Uint32Array.from(places) : undefined, ...reader.finish() }
      : readSorted(readingOf(sorting), sorting.reader);
  if (isContainer) shared.keptCharacters -= segment.characters;
  return { segment, index: sorted ?? index };
}

function newOpenLog(index: LineIndex): OpenLog {
  const [reader, buildDates] = [new LogReader(index), new BuildDateFilter()];
  return { reader, kinds: noLearnedKinds(), buildDates, parts: [], characters: 0 };
}

function resumed(clone: OpenLog, index: LineIndex): OpenLog {
  Object.setPrototypeOf(clone.buildDates, BuildDateFilter.prototype);
  return { ...clone, reader: LogReader.resume(clone.reader, index) };
}

function runUnlimited(run: () => void): boolean {
  run();
  return true;
}

interface Reading {
  readonly log: FileLog;
  readonly store: TextFiles;
  readonly decoder: LineDecoder;
  readonly shared: Shared;
  readonly runStep: NonNullable<ReadLogOptions['runStep']>;
}

interface Scan {
  readonly pass: ReadStep['pass'];
  readonly items: () => number;
  /** Asked after each block. */
  readonly isDone: () => boolean;
  readonly visit: (line: DecodedLine, file: LogFile, place: number) => void;
  /** Called after the last complete line of the last file, if a read can resume there. */
  readonly onEnd?: () => void;
}

/** Decodes the lines in file order, from the end of `scanned` on, and divides each file into spans. */
function scanFiles(reading: Reading, scanned: Scanned, scan: Scan): Scanned {
  const { parts } = scanned;
  const resumedAt = parts.length - 1;
  let isDone = false;
  for (const [index, file] of reading.log.files.entries()) {
    const linesBefore = (parts.at(-1)?.linesBefore ?? 0) + (parts.at(-1)?.lines ?? 0);
    const part: OpenPart = { ...newPart(linesBefore), ...parts[index], ...file };
    parts[index] = part;
    if (index >= resumedAt && !isDone) isDone = scanFile(reading, scanned, scan, part, index);
  }
  return scanned;
}

type OpenPart = LogFile & ReturnType<typeof newPart>;

function newPart(linesBefore: number) {
  const { damagedLine, failedCells, reply } = newConversion();
  const damage = { damagedLine, failedCells, incompleteness: reply.incompleteness, hasInvalidText: false };
  return { ...damage, linesBefore, lines: 0, spanLines: [0], spanOffsets: [0] };
}

/** Returns true if the scan has ended early. */
function scanFile(reading: Reading, scanned: Scanned, scan: Scan, part: OpenPart, index: number): boolean {
  const { log, store, decoder, runStep, shared } = reading;
  const { layout, spanLines, spanOffsets } = part;
  const conversion = newConversion();
  const offset = spanOffsets.at(-1) as number;
  // A document has no spans, and the rows of a sorted table are all needed again.
  const isCostly = layout.container?.kind === 'document' || (layout.container !== undefined && scan.pass === 'times');
  let kept: string[][] | undefined = isCostly ? [[]] : undefined;
  let onEnd = index === log.files.length - 1 ? scan.onEnd : undefined;
  const visit = (line: DecodedLine | undefined): void => {
    part.lines++;
    if (line !== undefined) scan.visit(line, part, part.linesBefore + part.lines);
  };
  function* chunksOf(text: TextFile): Generator<string> {
    // A small file has one chunk, and no offsets.
    let isAtSpan = text.chunksFrom !== undefined || index > 0;
    for (const chunk of offset === 0 ? text.chunks : (text.chunksFrom?.(offset) ?? [])) {
      if (isAtSpan && text.resumeOffset === undefined && (chunk === '' || text.bytesRead >= text.bytes)) {
        onEnd?.();
        onEnd = undefined;
      }
      yield chunk;
      // The next chunk is requested only after all complete lines were decoded.
      isAtSpan = text.resumeOffset !== undefined && conversion.isAtRowEnd;
      if (!isAtSpan) continue;
      spanLines.push(part.lines);
      spanOffsets.push(text.resumeOffset as number);
      kept?.push([]);
    }
  }
  const isDone = store.read(part.path, (text) => {
    for (const block of blocksOf(chunksOf(text), layout, offset > 0, conversion)) {
      const step = { pass: scan.pass, characters: block.length, items: scan.items(), file: { index, text } };
      const isLast = !runStep(() => decoder.decodeBlock(block, layout, visit), step) || scan.isDone();
      scanned.characters += block.length;
      if (scanned.characters > shared.keptCharacters) kept = undefined;
      kept?.at(-1)?.push(block);
      part.hasInvalidText ||= block.includes('\ufffd');
      if (isLast) return true;
    }
    return false;
  });
  const { damagedLine, failedCells, reply } = conversion;
  Object.assign(part, { damagedLine, failedCells, incompleteness: reply.incompleteness });
  if (kept !== undefined) keepBlocks(part, kept);
  return isDone;
}

const LINES_PER_STEP = 250;
/** The time of a line takes as much memory as this share of an event. */
const ITEMS_PER_TIME = 1 / 32;

function readSorted(reading: Reading, reader: LogReader): Segment {
  const { log, store, decoder, runStep } = reading;
  const order = new TimeOrder();
  decoder.needs = log.mayOverlap === true ? 'envelope' : 'time';
  const scanned = scanFiles(
    reading,
    { parts: [], characters: 0 },
    {
      pass: 'times',
      items: () => order.lines * ITEMS_PER_TIME,
      isDone: () => order.lines >= ROWS_MAX,
      visit: (line, file, place) => {
        order.add(line.head, place);
        if (log.mayOverlap === true) order.addIdentity(line, file);
      },
    },
  );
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
  return { isSorted: true, duplicates: order.lines - length, ...stored, ...reader.finish() };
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
