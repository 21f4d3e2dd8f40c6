/**
 * Parses one log source into events, node aliases and counts of message shapes, in a single pass.
 *
 * The caller bounds memory by ending the input when `onRead` reports too many items. Lines keep their order and their
 * line numbers.
 */

import { type EventType, HEURISTIC_STATEMENT, type LogEvent, NO_DETAILS } from './event.ts';
import { EventList } from './event-list.ts';
import { BuildDateFilter } from './lines/build-date.ts';
import { messageOfJson, parseObject, readFieldTime, valueAt } from './lines/json-line.ts';
import { type Level, levelOf } from './lines/level.ts';
import {
  borrowMessage,
  emptyLineHead,
  type LineHead,
  type LineLayout,
  messageOf,
  readLineHead,
} from './lines/line-head.ts';
import { findLayout } from './lines/line-layout.ts';
import { eachBlock, LINE_LENGTH_MAX, plainText } from './lines/lines.ts';
import { Sections } from './lines/section.ts';
import { emptyTimestamp } from './lines/timestamp.ts';
import { unwrapLine } from './lines/wrapped-line.ts';
import type { LogFormat } from './log-format.ts';
import { clusterIdIn } from './patterns/cluster-id.ts';
import { aliasesOf, emptyFields, type Fields, readField } from './patterns/fields.ts';
import { emptyShapeHash, failedStatusIn, keyOf, readShapeHash, withStatus } from './patterns/message-shape.ts';
import { matchPattern } from './patterns/pattern.ts';
import type { IndexedRow } from './patterns/row-index.ts';
import { createShapeCache, type MessageShape, type ShapeCache } from './patterns/shape-cache.ts';
import { LineIndex, type LineTable } from './query/line-index.ts';
import { StringPool } from './string-pool.ts';
import { type NodeClock, newNodeClock, tick } from './timeline/node-clock.ts';

export interface LogSource {
  /** A file name or a caller-supplied label. */
  readonly name: string;
  /** Chunks of any size. */
  readonly text: Iterable<string>;
}

export interface SourceLog {
  readonly name: string;
  readonly lines: number;
  /** Number of lines with a timestamp, and number of lines that a format recognizes. */
  readonly timestamped: number;
  readonly recognized: number;
  /** One writer, unless a wrapper identifies several. */
  readonly writers: readonly LogWriter[];
  readonly events: readonly LogEvent[];
  /** Groups of names that the log identifies as the same node. */
  readonly aliases: readonly (readonly string[])[];
  /** Message shapes, most frequent first. */
  readonly shapes: readonly ShapeStats[];
  /** The log's range in the line index, and the first time of each writer as the index has it. */
  readonly rows: {
    readonly table: LineTable;
    readonly from: number;
    readonly until: number;
    readonly firstMs: readonly (number | undefined)[];
  };
}

export interface LogWriter {
  /** The name from the wrapper; empty for a plain log. */
  readonly name: string;
  /** The names, addresses and ids that the writer uses for itself. */
  readonly ownNames: ReadonlySet<string>;
  /** Number of recognized lines per system. */
  readonly systems: ReadonlyMap<string, number>;
  readonly clock: NodeClock;
}

export interface ShapeStats {
  /** The result of {@link keyOf}. */
  readonly key: number;
  readonly shape: MessageShape;
  /** The shape's template in the line index. */
  readonly template: number;
  count: number;
  readonly firstLine: number;
  /** The level of the first line. */
  readonly level: Level;
  /** The event types recognized in lines of this shape, including `identity`. */
  types: ReadonlySet<EventType | 'identity'>;
}

/** Maximum number of shapes per log. A typical server log has a few hundred. */
const SHAPES_MAX = 20_000;
/** This many silence timestamps cost about as much memory and analysis time as one event. */
const NUMBERS_PER_ITEM = 16;
/** Leaves 9 bits of a hash, for 512 recent shapes. */
const RECENT_SHIFT = 23;
const WRITERS_MAX = 200;
/** Shared initial value, to avoid an allocation for each shape. */
const NO_TYPES: ReadonlySet<EventType | 'identity'> = new Set();

/** Reusable buffer for the current block. A UTF-16 code unit takes at most three bytes. */
const TEXT = Buffer.alloc(3 * LINE_LENGTH_MAX + 100);
const TEXT_VIEW = viewOf(TEXT);

function viewOf({ buffer, byteOffset, length }: Buffer): DataView {
  return new DataView(buffer, byteOffset, length);
}

/** Keyed by the array of formats, so that logs read with the same array share the row index and the shape cache. */
const SHAPE_CACHES = new WeakMap<readonly LogFormat[], ShapeCache>();

function shapeCacheFor(formats: readonly LogFormat[]): ShapeCache {
  const cache = SHAPE_CACHES.get(formats) ?? createShapeCache(formats);
  SHAPE_CACHES.set(formats, cache);
  return cache;
}

export interface ReadLogOptions {
  /** The formats to recognize. Reuse the same array across calls to reuse its caches. */
  readonly formats: readonly LogFormat[];
  /** Called after each block with the number of events, shapes and names stored so far. */
  readonly onRead?: (items: number) => void;
  /** Receives one row for each line. Default: an index for this log alone. */
  readonly index?: LineIndex | undefined;
}

export function readLog(source: LogSource, sourceNumber: number, options: ReadLogOptions): SourceLog {
  const parser = createLogParser(sourceNumber, options);
  parser.read(source.text);
  return parser.finish(source.name);
}

/** Parses a log that consists of several files. */
export interface LogParser {
  /** The number of lines parsed. Whenever the parser requests a chunk, it has parsed all complete lines before it. */
  readonly lines: number;
  /** Parses the next file. */
  read(chunks: Iterable<string>): void;
  finish(name: string): SourceLog;
}

export function createLogParser(sourceNumber: number, options: ReadLogOptions): LogParser {
  return new LogReader(sourceNumber, options);
}

type MutableWriter = Omit<LogWriter, 'name'> & {
  name: string;
  readonly ownNames: Set<string>;
  readonly systems: Map<string, number>;
  readonly number: number;
};

interface RecentShape {
  readonly high: number;
  readonly low: number;
  readonly stats: ShapeStats;
}

class LogReader implements LogParser {
  private readonly source: number;
  private readonly shapeCache: ShapeCache;
  private readonly index: LineIndex;
  private readonly onRead: ReadLogOptions['onRead'];
  private readonly firstRow: number;
  private readonly head = emptyLineHead();
  private readonly timestamp = emptyTimestamp();
  /** The timestamp of the current line. */
  private now = this.timestamp;
  private readonly shapeHash = emptyShapeHash();
  private readonly shapes = new Map<number, ShapeStats>();
  /** Direct-mapped cache of recent shapes, indexed by bits of the hash. */
  private readonly recent = new Array<RecentShape | undefined>(2 ** (32 - RECENT_SHIFT));
  private readonly writers = new Map<string, MutableWriter>();
  private readonly strings = new StringPool();
  private readonly events = new EventList(this.strings);
  private readonly aliases = new Map<string, readonly string[]>();
  private readonly sections = new Sections();
  private readonly buildDates = new BuildDateFilter();
  private layout: LineLayout | undefined;
  private writer: MutableWriter | undefined;
  /** Also the number of the current line. */
  lines = 0;
  private timestamped = 0;
  private recognized = 0;

  constructor(source: number, { formats, index = new LineIndex(), onRead }: ReadLogOptions) {
    this.source = source;
    this.shapeCache = shapeCacheFor(formats);
    this.onRead = onRead;
    this.index = index;
    this.firstRow = index.rows;
  }

  read(chunks: Iterable<string>): void {
    for (const block of eachBlock(chunks)) {
      this.readBlock(plainText(block));
      this.onRead?.(this.itemCount);
    }
  }

  private get itemCount(): number {
    let count = this.events.events.length + this.shapes.size + this.aliases.size;
    for (const { ownNames, clock } of this.writers.values())
      count += ownNames.size + clock.silences.length / NUMBERS_PER_ITEM;
    return count;
  }

  /** Parses a block of newline-terminated lines. */
  private readBlock(block: string): void {
    if (this.lines === 0) this.layout = findLayout(block);
    const length = TEXT.write(block);
    const ascii = length === block.length ? block : undefined;
    const { head } = this;
    for (let start = 0; start < length; start = this.readLine(start) + 1) {
      // An embedded line replaces the text of the head.
      if (start === 0 || head.text !== TEXT) {
        head.text = TEXT;
        head.ascii = ascii;
      }
    }
  }

  /** Parses the line that starts at `start` and returns the offset of its end. */
  private readLine(start: number): number {
    this.lines++;
    const { head, layout } = this;
    readLineHead(start, head, layout);
    if (head.hasTimestamp) this.buildDates.apply(head, start);
    let stats = this.shapeStatsOf(start);
    const { end } = head;
    const { isWrapped, isJson } = stats.shape;
    const mayEmbedLine = isWrapped || (isJson && layout?.lineField !== undefined);
    if (mayEmbedLine && unwrapLine(head, layout)) stats = this.shapeStatsOf(0);
    else if (stats.shape.isJson && layout?.writerField !== undefined) this.readWriterField(layout.writerField);
    if (stats.shape.isHeading) this.sections.read(messageOf(head), this.lines);
    this.readMessage(stats.shape.hasStatus ? this.withStatus(stats) : stats);
    return end;
  }

  private readWriterField(path: readonly string[]): void {
    const fields = parseObject(messageOf(this.head));
    this.head.writer = (fields === undefined ? undefined : valueAt(fields, path)) ?? this.head.writer;
  }

  private readMessage(stats: ShapeStats): void {
    const { head } = this;
    stats.count++;
    const { shape } = stats;
    const hasTimestamp = this.readTime(shape);
    const writer = this.writerOf(hasTimestamp);
    const movedMs = hasTimestamp ? tick(writer.clock, this.now) : 0;
    if (movedMs !== 0) this.shiftTimes(writer, movedMs);
    this.index.add(stats.template, writer.number, writer.clock.nowMs ?? Number.NaN);
    if (hasTimestamp) this.events.close(writer.number, writer.clock.nowMs);
    else if (this.events.isUnexplained(writer.number)) this.events.explain(messageOf(head), writer.number, this.lines);
    if (shape.rows.length === 0 && !shape.mayHaveClusterId) return;
    const text = borrowMessage(head);
    const type = this.recognize(
      writer,
      shape.rows,
      (shape.isJson ? messageOfJson(text) : undefined) ?? text,
      hasTimestamp,
    );
    if (type !== undefined && !stats.types.has(type)) stats.types = new Set([...stats.types, type]);
    if (type === undefined && shape.mayHaveClusterId) this.addCluster(clusterIdIn(text), writer, text, hasTimestamp);
  }

  private addCluster(group: string | undefined, writer: MutableWriter, text: string, hasTimestamp: boolean): void {
    if (group === undefined) return;
    const { source, lines: line } = this;
    const { clock, number } = writer;
    const details = { ...NO_DETAILS, kind: 'cluster_id', group };
    const event = {
      type: 'view_change' as const,
      system: '',
      source,
      writer: number,
      line,
      atMs: clock.nowMs,
      details,
    };
    this.events.add({ ...event, statement: HEURISTIC_STATEMENT }, text, hasTimestamp);
  }

  /** Shifts the times that a writer logged before its first timestamp with a year. */
  private shiftTimes(writer: MutableWriter, byMs: number): void {
    this.events.move(writer.number, byMs);
    this.index.shift(this.firstRow, writer.number, byMs);
  }

  /** If no wrapper names the writer, the line belongs to the current section. */
  private writerOf(hasTimestamp: boolean): MutableWriter {
    const { head, sections } = this;
    if (head.writer !== '') return this.writerNamed(head.writer);
    const { name } = sections;
    // A blank line or continuation line does not create a new writer.
    if (!hasTimestamp && name === '' && this.writer !== undefined && !this.writers.has('')) return this.writer;
    const writer = this.writerNamed(name);
    if (!hasTimestamp) return writer;
    sections.readTime(this.now.ms, writer.clock.nowMs, this.lines);
    return sections.name === name ? writer : this.writerNamed(sections.name);
  }

  finish(name: string): SourceLog {
    const { lines, timestamped, recognized } = this;
    const { events } = this.events;
    const shapes = [...this.shapes.values()]
      .filter(({ count }) => count > 0)
      .sort((a, b) => b.count - a.count || a.firstLine - b.firstLine);
    const writers = withShortNames([...this.writers.values()]);
    return {
      name,
      lines,
      timestamped,
      recognized,
      writers,
      events,
      aliases: [...this.aliases.values()],
      shapes,
      rows: {
        table: this.index,
        from: this.firstRow,
        until: this.index.rows,
        firstMs: writers.map(({ clock }) => clock.firstMs),
      },
    };
  }

  private writerNamed(name: string): MutableWriter {
    // Usually the same writer as on the previous line.
    if (this.writer?.name !== name) this.writer = this.writers.get(name) ?? this.newWriter(name);
    return this.writer;
  }

  private newWriter(borrowed: string): MutableWriter {
    if (this.writers.size >= WRITERS_MAX) return this.writers.values().next().value as MutableWriter;
    const name = this.strings.intern(borrowed);
    const unnamed = this.writers.get('');
    // Only headings preceded the first named writer, so reuse the unnamed entry.
    if (unnamed !== undefined && this.writers.size === 1 && unnamed.clock.firstMs === undefined) {
      unnamed.name = name;
      this.writers.clear();
      this.writers.set(name, unnamed);
      return unnamed;
    }
    const number = this.writers.size;
    const writer = {
      name,
      number,
      ownNames: new Set<string>(),
      systems: new Map<string, number>(),
      clock: newNodeClock(),
    };
    this.writers.set(name, writer);
    return writer;
  }

  /** `start` is the offset of the whole line, because the level may be in the head. */
  private shapeStatsOf(start: number): ShapeStats {
    const { head, shapeHash } = this;
    readShapeHash(head.text === TEXT ? TEXT_VIEW : viewOf(head.text), head.messageAt, shapeHash);
    head.end = shapeHash.lineEnd;
    const { high, low } = shapeHash;
    // A map lookup is several times slower than this cache.
    const recent = this.recent[low >>> RECENT_SHIFT];
    if (recent?.high === high && recent.low === low) return recent.stats;
    const key = keyOf(shapeHash);
    const stats = this.shapes.get(key) ?? this.newShape(key, start);
    this.recent[low >>> RECENT_SHIFT] = { high, low, stats };
    return stats;
  }

  /** A mask would hide the status of a failed request, so each such status has its own shape. */
  private withStatus(stats: ShapeStats): ShapeStats {
    const status = failedStatusIn(borrowMessage(this.head));
    if (status === undefined) return stats;
    const key = stats.key - status;
    const level = Math.max(stats.level, status >= 500 ? 2 : 1) as Level;
    return (
      this.shapes.get(key) ?? this.addShape(key, { ...stats.shape, text: withStatus(stats.shape.text, status) }, level)
    );
  }

  private newShape(key: number, start: number): ShapeStats {
    const { head } = this;
    const shape = this.shapeCache.find(key, () => messageOf(head));
    const level = hasWordsBefore(head, start) ? levelOf(head.text.toString('latin1', start, head.end)) : shape.level;
    return this.addShape(key, shape, level);
  }

  private addShape(key: number, shape: MessageShape, level: Level): ShapeStats {
    const stats = {
      key,
      shape,
      template: this.index.templateOf(key, shape.text, level),
      count: 0,
      firstLine: this.lines,
      level,
      types: NO_TYPES,
    };
    if (this.shapes.size < SHAPES_MAX) this.shapes.set(key, stats);
    return stats;
  }

  /** Returns whether the line has a timestamp, and if so stores it in `now`. */
  private readTime({ timeField }: MessageShape): boolean {
    const { head, timestamp } = this;
    const { text, messageAt, end } = head;
    const isInField = timeField !== undefined && readFieldTime(text, messageAt, end, timeField, timestamp);
    if (!isInField && !head.hasTimestamp) return false;
    this.timestamped++;
    this.now = isInField ? timestamp : head.timestamp;
    return true;
  }

  /** Records the line's event and returns its type, or undefined if no row matches. */
  private recognize(
    writer: MutableWriter,
    rows: readonly IndexedRow[],
    text: string,
    hasTimestamp: boolean,
  ): EventType | 'identity' | undefined {
    const message = text.length > MESSAGE_LENGTH_MAX ? text.slice(0, MESSAGE_LENGTH_MAX) : text;
    const match = this.firstMatch(writer, rows, message);
    if (match === undefined) return undefined;
    const { row, fields } = match;
    this.recognized++;
    writer.systems.set(row.system, (writer.systems.get(row.system) ?? 0) + 1);
    if (fields.self.length + fields.same.length + fields.members.length > 0) this.addNames(writer, fields);
    const { type, system } = row;
    if (type === 'identity') return type;
    const { source, lines: line } = this;
    const { details } = fields;
    const { clock, number } = writer;
    const statement = row.pattern.source;
    this.events.add(
      { type, system, source, writer: number, line, atMs: clock.nowMs, details, statement },
      message,
      hasTimestamp,
    );
    return type;
  }

  private addNames({ ownNames }: MutableWriter, fields: Fields): void {
    const { strings, aliases } = this;
    for (const name of fields.self) if (!ownNames.has(name)) ownNames.add(strings.intern(name));
    for (const names of aliasesOf(fields)) {
      const key = names.join(' ');
      if (!aliases.has(key))
        aliases.set(
          strings.intern(key),
          names.map((name) => strings.intern(name)),
        );
    }
  }

  private firstMatch({ systems }: MutableWriter, rows: readonly IndexedRow[], text: string) {
    let best: { readonly row: IndexedRow; readonly fields: Fields } | undefined;
    for (let index = 0; index < rows.length; index++) {
      const row = rows[index] as IndexedRow;
      if (best !== undefined && !isBetterMatch(row, best.row, systems)) continue;
      if (row.unless !== undefined && text.includes(row.unless)) continue;
      const fields = emptyFields(row.details);
      if (matchPattern(row.pattern, text, fields, readField)) best = { row, fields };
    }
    return best;
  }
}

/**
 * Within one format, the first matching row wins. Across formats, the one that has recognized more of this writer's
 * lines wins, then the more specific pattern. Operating system errors take precedence over both rules.
 */
function isBetterMatch(row: IndexedRow, best: IndexedRow, systems: ReadonlyMap<string, number>): boolean {
  const isSame = row.type === best.type && row.details.kind === best.details.kind;
  if (row.isReason !== best.isReason && !isSame) return row.isReason;
  if (row.system === best.system) return false;
  const lineAdvantage = (systems.get(row.system) ?? 0) - (systems.get(best.system) ?? 0);
  return lineAdvantage > 0 || (lineAdvantage === 0 && row.pattern.words.length > best.pattern.words.length);
}

/** Some formats put the level before the timestamp: `E0224 03:15:44`, `WARN  [main] 2026-11-22`. */
function hasWordsBefore({ text, messageAt }: LineHead, start: number): boolean {
  const first = (text[start] ?? 0) | 32;
  return messageAt > start && first >= 97 && first <= 122;
}

/** Strips common path segments and extensions, so `pod/node1/server` and `node1.log` both become `node1`. */
function withShortNames(writers: readonly LogWriter[]): readonly LogWriter[] {
  const paths = writers.map(({ name }) =>
    name
      .replace(/^pod\//, '')
      .replace(/\.(?:log|txt|out)$/i, '')
      .split(/[\\/]/),
  );
  const isCommon = (index: number): boolean =>
    paths.length > 1 && paths.every((path) => path.length > 1 && path.at(index) === paths[0]?.at(index));
  while (isCommon(0)) for (const path of paths) path.shift();
  while (isCommon(-1)) for (const path of paths) path.pop();
  return writers.map((writer, index) => ({ ...writer, name: paths[index]?.join('/') ?? '' }));
}

/** Longer messages are truncated before matching. */
const MESSAGE_LENGTH_MAX = 4000;
