/**
 * Reads the log of one source: what happened by its account, who is who in it, and what no format knows.
 *
 * Costs one pass. The caller bounds memory: it ends the text when `onRead` reports too many items. Lines are never reordered, and keep
 * their numbers.
 */
import { BY_ITS_FORM, type EventType, type LogEvent, NO_DETAILS } from './event.ts';
import { EventList } from './event-list.ts';
import { messageOfJson, parseObject, readMemberTime, valueAt } from './lines/json-line.ts';
import { type Level, levelOf } from './lines/level.ts';
import { emptyLineHead, type LineHead, type LineLayout, messageOf, readLineHead } from './lines/line-head.ts';
import { findLayout } from './lines/line-layout.ts';
import { eachBlock, LINE_LENGTH_MAX, plainText } from './lines/lines.ts';
import { Restarts } from './lines/restarts.ts';
import { Sections } from './lines/section.ts';
import { emptyTimeStamp } from './lines/time-stamp.ts';
import { unwrapLine } from './lines/wrapped-line.ts';
import type { LogFormat } from './log-format.ts';
import { emptyFields, type Fields, readField, sameNamesOf } from './patterns/fields.ts';
import { readShapeKey } from './patterns/message-shape.ts';
import { matchPattern } from './patterns/pattern.ts';
import type { IndexedRow } from './patterns/row-index.ts';
import { createShapeCatalogue, type MessageShape, type ShapeCatalogue } from './patterns/shape-catalogue.ts';
import { clusterIdIn } from './reading/cluster-id.ts';
import { START_MS } from './thresholds.ts';
import { type NodeClock, newNodeClock, tick } from './timeline/node-clock.ts';

export interface LogSource {
  /** File name or whatever the caller calls it. */
  readonly name: string;
  /** In pieces of any size. */
  readonly text: Iterable<string>;
}

export interface SourceLog {
  readonly name: string;
  readonly lines: number;
  /** Lines with a time stamp, and lines that a format knows. */
  readonly stamped: number;
  readonly recognised: number;
  /** Whoever wrote into this source: one, unless a wrapper names several. */
  readonly writers: readonly LogWriter[];
  readonly events: readonly LogEvent[];
  /** Names of one node that the log says belong together. */
  readonly sameNames: readonly (readonly string[])[];
  /** What the lines look like, most frequent first. */
  readonly shapes: readonly ShapeCount[];
}

export interface LogWriter {
  /** As a wrapper names it; empty for a plain log. */
  readonly name: string;
  /** What the writer calls itself: names, addresses, ids. */
  readonly ownNames: ReadonlySet<string>;
  /** How many lines each system's format knows. */
  readonly systems: ReadonlyMap<string, number>;
  readonly clock: NodeClock;
}

export interface LinePlace {
  readonly line: number;
  readonly writer: number;
  /** By the clock that wrote the line; undefined before the first time stamp. */
  readonly atMs: number | undefined;
}

export interface ShapeCount {
  /** As {@link readShapeKey} has it. */
  readonly key: number;
  readonly shape: MessageShape;
  count: number;
  readonly firstLine: number;
  lastLine: number;
  /** How bad the first line is by its own account. */
  readonly level: Level;
  /** Who wrote such lines, by number. */
  writers: readonly number[];
  /** The first that its writer wrote when it had run for a while; else the first of them. */
  place: LinePlace;
  isSettled: boolean;
  /** What those that a format knows tell; `identity` where they tell who is who. */
  types: ReadonlySet<EventType | 'identity'>;
}

/** Shapes that are kept; a log of a server has some hundreds. */
const SHAPES_MAX = 20_000;
/** So many times of silences cost about as much memory and analysis as one event. */
const NUMBERS_PER_ITEM = 16;
const RECENT_MASK = 0xff;
const WRITERS_MAX = 200;
/** Shared by all kinds of lines until there is something to say. */
const NOBODY: readonly number[] = [];
const NOWHERE: LinePlace = { line: 0, writer: 0, atMs: undefined };
const NOTHING: ReadonlySet<EventType | 'identity'> = new Set();

/** The lines that are being read, filled again and again. A character takes three bytes at most. */
const TEXT = Buffer.alloc(3 * LINE_LENGTH_MAX + 100);

/** Keyed by the array of formats, so that logs read with the same array share the row index and the shape cache. */
const SHAPE_CACHES = new WeakMap<readonly LogFormat[], ShapeCatalogue>();

function shapeCacheFor(formats: readonly LogFormat[]): ShapeCatalogue {
  const cache = SHAPE_CACHES.get(formats) ?? createShapeCatalogue(formats);
  SHAPE_CACHES.set(formats, cache);
  return cache;
}

export interface ReadLogOptions {
  /** The formats to recognize. Reuse the same array across calls to reuse its caches. */
  readonly formats: readonly LogFormat[];
  /** Called now and then with the number of events, shapes and names that are kept so far. */
  readonly onRead?: (items: number) => void;
}

export function readLog(source: LogSource, sourceNumber: number, options: ReadLogOptions): SourceLog {
  const reader = new LogReader(sourceNumber, shapeCacheFor(options.formats));
  for (const block of eachBlock(source.text)) {
    reader.readBlock(plainText(block));
    options.onRead?.(reader.itemCount);
  }
  return reader.finish(source.name);
}

type OpenWriter = Omit<LogWriter, 'name'> & {
  name: string;
  readonly ownNames: Set<string>;
  readonly systems: Map<string, number>;
  readonly restarts: Restarts;
  /** When its process last said that it starts. */
  startedMs: number | undefined;
  readonly number: number;
};

class LogReader {
  private readonly source: number;
  private readonly catalogue: ShapeCatalogue;
  private readonly head = emptyLineHead();
  private readonly stamp = emptyTimeStamp();
  /** That of the line. */
  private now = this.stamp;
  private readonly shapeKey = { key: 0, lineEnd: 0 };
  private readonly shapes = new Map<number, ShapeCount>();
  /** Those of the last lines, by some digits of their keys. */
  private readonly recent: (ShapeCount | undefined)[] = [];
  private readonly writers = new Map<string, OpenWriter>();
  private readonly events = new EventList();
  private readonly sameNames = new Map<string, readonly string[]>();
  private readonly sections = new Sections();
  private layout: LineLayout | undefined;
  private writer: OpenWriter | undefined;
  private line = 0;
  private stamped = 0;
  private recognised = 0;

  constructor(source: number, catalogue: ShapeCatalogue) {
    this.source = source;
    this.catalogue = catalogue;
  }

  get itemCount(): number {
    let count = this.events.events.length + this.shapes.size + this.sameNames.size;
    for (const { ownNames, clock } of this.writers.values())
      count += ownNames.size + clock.silences.length / NUMBERS_PER_ITEM;
    return count;
  }

  /** Reads whole lines, each with its end. */
  readBlock(block: string): void {
    if (this.line === 0) this.layout = findLayout(block);
    const length = TEXT.write(block);
    for (let start = 0; start < length; start = this.readLine(start) + 1);
  }

  /** Returns where the line ends that begins at `start`. */
  private readLine(start: number): number {
    this.line++;
    const { head, layout } = this;
    readLineHead(TEXT, start, head, layout);
    let counted = this.countedShape(start);
    const { end } = head;
    const { isWrapped, isJson } = counted.shape;
    const mayHoldLine = isWrapped || (isJson && layout?.lineMember !== undefined);
    if (mayHoldLine && unwrapLine(head, layout)) counted = this.countedShape(0);
    else if (counted.shape.isJson && layout?.writerMember !== undefined) this.readWriterMember(layout.writerMember);
    if (counted.shape.isHeading) this.sections.read(messageOf(head), this.line);
    this.readMessage(counted);
    return end;
  }

  private readWriterMember(path: readonly string[]): void {
    const members = parseObject(messageOf(this.head));
    this.head.writer = (members === undefined ? undefined : valueAt(members, path)) ?? this.head.writer;
  }

  private readMessage(counted: ShapeCount): void {
    const { head } = this;
    counted.count++;
    counted.lastLine = this.line;
    const { shape } = counted;
    const hasStamp = this.readTime(shape);
    const writer = this.writerOf(hasStamp);
    if (hasStamp) this.passTime(writer, counted);
    if (counted.writers[0] !== writer.number && !counted.writers.includes(writer.number))
      counted.writers = [...counted.writers, writer.number];
    if (!counted.isSettled) this.place(counted, writer);
    if (hasStamp) this.events.close(writer.number, writer.clock.nowMs);
    else if (this.events.isUnexplained(writer.number)) this.events.explain(messageOf(head), writer.number, this.line);
    if (shape.rows.length === 0 && !shape.mayTellCluster) return;
    const text = messageOf(head);
    const type = this.recognise(writer, shape.rows, (shape.isJson ? messageOfJson(text) : undefined) ?? text, hasStamp);
    if (type !== undefined && !counted.types.has(type)) counted.types = new Set([...counted.types, type]);
    if (type === undefined && shape.mayTellCluster) this.addCluster(clusterIdIn(text), writer, text, hasStamp);
  }

  private addCluster(group: string | undefined, writer: OpenWriter, text: string, hasStamp: boolean): void {
    if (group === undefined) return;
    const { source, line } = this;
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
    this.events.add({ ...event, statement: BY_ITS_FORM }, text, hasStamp);
  }

  private passTime(writer: OpenWriter, { count, types }: ShapeCount): void {
    const { clock, number, restarts } = writer;
    let beforeMs = clock.nowMs;
    const movedMs = tick(clock, this.now);
    if (movedMs !== 0 && beforeMs !== undefined) {
      beforeMs += movedMs;
      this.moveTimes(writer, movedMs);
    }
    const { nowMs = 0 } = clock;
    const silentMs = nowMs - (beforeMs ?? nowMs);
    if (!restarts.isWatching(silentMs)) return;
    // Elections come back too, but a start says what no format knows, or who is who.
    const mayBeOfStart = types.size === 0 || types.has('identity');
    const shape = mayBeOfStart ? this.shapeKey.key : Number.NaN;
    const restart = restarts.next(shape, count, this.line, nowMs, silentMs);
    if (restart !== undefined) this.events.addRestart(restart, this.source, number);
  }

  /** What a writer wrote before its first stamp with a year. */
  private moveTimes(writer: OpenWriter, byMs: number): void {
    this.events.move(writer.number, byMs);
    if (writer.startedMs !== undefined) writer.startedMs += byMs;
    for (const counted of this.shapes.values()) {
      const { place } = counted;
      if (place.writer === writer.number && place.atMs !== undefined)
        counted.place = { ...place, atMs: place.atMs + byMs };
    }
  }

  private place(
    counted: ShapeCount,
    { number: writer, startedMs, clock: { firstMs = 0, nowMs: atMs } }: OpenWriter,
  ): void {
    const isSettled = atMs !== undefined && atMs - (startedMs ?? firstMs) >= START_MS;
    if (counted.place !== NOWHERE && !isSettled) return;
    counted.place = { line: this.line, writer, atMs };
    counted.isSettled = isSettled;
  }

  /** A line whose writer no wrapper names belongs to the section in which it stands. */
  private writerOf(hasStamp: boolean): OpenWriter {
    const { head, sections } = this;
    if (head.writer !== '') return this.writerNamed(head.writer);
    const { name } = sections;
    // A blank line, or one that continues another, is no writer of its own.
    if (!hasStamp && name === '' && this.writer !== undefined && !this.writers.has('')) return this.writer;
    const writer = this.writerNamed(name);
    if (!hasStamp) return writer;
    sections.pass(this.now.ms, writer.clock.nowMs, this.line);
    return sections.name === name ? writer : this.writerNamed(sections.name);
  }

  finish(name: string): SourceLog {
    const { line: lines, stamped, recognised } = this;
    const { events } = this.events;
    const shapes = [...this.shapes.values()]
      .filter(({ count }) => count > 0)
      .sort((a, b) => b.count - a.count || a.firstLine - b.firstLine);
    const writers = withShortNames([...this.writers.values()]);
    return {
      name,
      lines,
      stamped,
      recognised,
      writers,
      events,
      sameNames: [...this.sameNames.values()],
      shapes,
    };
  }

  private writerNamed(name: string): OpenWriter {
    // Mostly the one of the line before.
    if (this.writer?.name !== name) this.writer = this.writers.get(name) ?? this.newWriter(name);
    return this.writer;
  }

  private newWriter(name: string): OpenWriter {
    const nameless = this.writers.get('');
    // Nothing but headings stood before the first name.
    if (nameless !== undefined && this.writers.size === 1 && nameless.clock.firstMs === undefined) {
      nameless.name = name;
      this.writers.clear();
      this.writers.set(name, nameless);
      return nameless;
    }
    if (this.writers.size >= WRITERS_MAX) return this.writers.values().next().value as OpenWriter;
    const number = this.writers.size;
    const writer = {
      name,
      number,
      ownNames: new Set<string>(),
      systems: new Map<string, number>(),
      restarts: new Restarts(),
      startedMs: undefined,
      clock: newNodeClock(),
    };
    this.writers.set(name, writer);
    return writer;
  }

  /** `start` is where the whole line begins, whose head may hold the level. */
  private countedShape(start: number): ShapeCount {
    const { head, shapeKey } = this;
    readShapeKey(head.text, head.messageAt, shapeKey);
    head.end = shapeKey.lineEnd;
    const { key } = shapeKey;
    // A search among all costs several times as much.
    const recent = this.recent[key & RECENT_MASK];
    if (recent?.key === key) return recent;
    const known = this.shapes.get(key) ?? this.newShape(key, start);
    this.recent[key & RECENT_MASK] = known;
    return known;
  }

  private newShape(key: number, start: number): ShapeCount {
    const { head } = this;
    const shape = this.catalogue.find(key, () => messageOf(head));
    const counted = {
      key,
      shape,
      count: 0,
      firstLine: this.line,
      lastLine: this.line,
      level: hasWordsBefore(head, start) ? levelOf(head.text.toString('latin1', start, head.end)) : shape.level,
      writers: NOBODY,
      place: NOWHERE,
      isSettled: false,
      types: NOTHING,
    };
    if (this.shapes.size < SHAPES_MAX) this.shapes.set(key, counted);
    return counted;
  }

  /** Whether the line has a time, which is `now` then. */
  private readTime({ timeMember }: MessageShape): boolean {
    const { head, stamp } = this;
    const { text, messageAt, end } = head;
    const isMember = timeMember !== undefined && readMemberTime(text, messageAt, end, timeMember, stamp);
    if (!isMember && !head.hasStamp) return false;
    this.stamped++;
    this.now = isMember ? stamp : head.stamp;
    return true;
  }

  /** What the line tells; undefined when no row matches. */
  private recognise(
    writer: OpenWriter,
    rows: readonly IndexedRow[],
    text: string,
    hasStamp: boolean,
  ): EventType | 'identity' | undefined {
    const message = text.length > MESSAGE_LENGTH_MAX ? text.slice(0, MESSAGE_LENGTH_MAX) : text;
    const found = this.firstMatch(writer, rows, message);
    if (found === undefined) return undefined;
    const { row, fields } = found;
    this.recognised++;
    writer.systems.set(row.system, (writer.systems.get(row.system) ?? 0) + 1);
    for (const name of fields.self) writer.ownNames.add(name);
    for (const names of sameNamesOf(fields)) this.sameNames.set(names.join(' '), names);
    const { type, system } = row;
    if (type === 'identity') return type;
    const { source, line } = this;
    const { details } = fields;
    const { clock, number } = writer;
    if (type === 'process_started' && details.about === undefined) writer.startedMs = clock.nowMs;
    const statement = row.pattern.source;
    this.events.add(
      { type, system, source, writer: number, line, atMs: clock.nowMs, details, statement },
      message,
      hasStamp,
    );
    return type;
  }

  private firstMatch({ systems }: OpenWriter, rows: readonly IndexedRow[], text: string) {
    let best: { readonly row: IndexedRow; readonly fields: Fields } | undefined;
    for (const row of rows) {
      if (best !== undefined && !saysMore(row, best.row, systems)) continue;
      if (row.unless !== undefined && text.includes(row.unless)) continue;
      const fields = emptyFields(row.details);
      if (matchPattern(row.pattern, text, fields, readField)) best = { row, fields };
    }
    return best;
  }
}

/**
 * The first row of a system counts; where formats of several systems know a message, the system that knows more of
 * this writer's lines, or else says more of this one. What the operating system gives as the reason goes first.
 */
function saysMore(row: IndexedRow, best: IndexedRow, systems: ReadonlyMap<string, number>): boolean {
  const isSame = row.type === best.type && row.details.kind === best.details.kind;
  if (row.isReason !== best.isReason && !isSame) return row.isReason;
  if (row.system === best.system) return false;
  const known = (systems.get(row.system) ?? 0) - (systems.get(best.system) ?? 0);
  return known > 0 || (known === 0 && row.pattern.words.length > best.pattern.words.length);
}

/** Some write the level before the time: `E0224 03:15:44`, `WARN  [main] 2026-11-22`. */
function hasWordsBefore({ text, messageAt }: LineHead, start: number): boolean {
  const first = (text[start] ?? 0) | 32;
  return messageAt > start && first >= 97 && first <= 122;
}

/** `node1` of `pod/node1/server` and `pod/node2/server`, or of `node1.log`. */
function withShortNames(writers: readonly LogWriter[]): readonly LogWriter[] {
  const paths = writers.map(({ name }) =>
    name
      .replace(/^pod\//, '')
      .replace(/\.(?:log|txt|out)$/i, '')
      .split(/[\\/]/),
  );
  const isCommon = (place: number): boolean =>
    paths.length > 1 && paths.every((path) => path.length > 1 && path.at(place) === paths[0]?.at(place));
  while (isCommon(0)) for (const path of paths) path.shift();
  while (isCommon(-1)) for (const path of paths) path.pop();
  return writers.map((writer, place) => ({ ...writer, name: paths[place]?.join('/') ?? '' }));
}

/** Longer lines are read up to here. */
const MESSAGE_LENGTH_MAX = 4000;
