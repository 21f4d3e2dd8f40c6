/**
 * Decodes one line at a time: it removes prefixes and envelopes, masks credentials, and finds the writer, the time, the
 * level and the shape of the program's own line. It keeps no state between lines, so any line can be decoded again.
 */

import { maskCredentials, mayBeCredential } from '../../../kernel/credentials/mask.ts';
import { type Entry, entryOfLabels, firstLine, isPodField, writerOf } from '../syntax/envelope.ts';
import { numberAt, readTimeAt, readTimeValue } from '../syntax/field-time.ts';
import { textOf } from '../syntax/fields.ts';
import { type FieldPlace, valueOffset } from '../syntax/json-line.ts';
import type { LineLayout } from '../syntax/layout.ts';
import { type LevelName, levelOfValue } from '../syntax/level.ts';
import {
  borrowMessage,
  completeTimestamp,
  emptyLineHead,
  type LineHead,
  ownLineOf,
  readLineHead,
  replaceOwnLine,
} from '../syntax/line-head.ts';
import { LINE_LENGTH_MAX, plainText } from '../syntax/lines.ts';
import { emptyShapeHash, readShapeHash, SHAPE_LENGTH_MAX, type ShapeHash } from '../syntax/message-shape.ts';
import { type AssignedRoles, levelOfField, type RoleKeys } from '../syntax/roles.ts';
import { pairsIn } from '../syntax/text-fields.ts';
import { BuildDateFilter } from './build-date.ts';
import type { DecodedLine, LinePattern } from './decoded-line.ts';
import { EnvelopeCache } from './envelope-cache.ts';
import type { LineKind, LineKinds } from './line-kinds.ts';
import { type Credit, LineMemo } from './memo/line-memo.ts';

/** Reusable buffer for the current block. A UTF-16 code unit takes at most three bytes, and a pattern looks ahead. */
const TEXT = Buffer.alloc(3 * LINE_LENGTH_MAX + 2 * SHAPE_LENGTH_MAX);
const TEXT_VIEW = viewOf(TEXT);
const SHAPE_HASH = emptyShapeHash();

function viewOf({ buffer, byteOffset, length }: Buffer): DataView {
  return new DataView(buffer, byteOffset, length);
}

/** The cache of labels is cleared when it reaches this size. */
const CACHED_MAX = 10_000;
const ENVELOPES_MAX = 4;
const LINE_END = 10;
const [LESS_THAN, GREATER_THAN] = [60, 62];
const QUOTE = 34;
const OPENING_BRACE = 123;
const NO_LAYOUT: LineLayout = {};

export class LineDecoder implements DecodedLine {
  readonly head = emptyLineHead();
  kind!: LineKind;
  level: LevelName | undefined;
  readonly envelopes: Entry[] = [];
  groups: Entry | undefined;
  rest = '';
  isMasked = false;
  pattern: LinePattern | undefined;
  /**
   * Sorting needs less than the whole line, which then has no valid kind. `envelope` stops at one that has the time and
   * the writer. `time` also reads nothing else from the row of a table.
   */
  needs: 'line' | 'envelope' | 'time' = 'line';
  private readonly kinds: LineKinds;
  readonly shapeHash = SHAPE_HASH;
  private readonly envelopeCache = new EnvelopeCache();
  private readonly labels = new Map<string, Entry>();
  private readonly buildDates: BuildDateFilter;
  private readonly memo: LineMemo | undefined;
  private layout = NO_LAYOUT;
  /** The level of the innermost envelope that has one. */
  private outerLevel: LevelName | undefined;

  /** Without `credit`, the decoder learns no patterns. */
  constructor(kinds: LineKinds, buildDates = new BuildDateFilter(), credit?: Credit) {
    this.memo = credit && new LineMemo(kinds, credit);
    this.buildDates = buildDates;
    this.kinds = kinds;
  }

  /** Calls `visit` for each line of a block of newline-terminated lines, with undefined for the padding of a container. */
  decodeBlock(lines: string, layout: LineLayout, visit: (line: DecodedLine | undefined) => void): void {
    const block = plainText(lines);
    const length = TEXT.write(block);
    const ascii = length === block.length ? block : undefined;
    const { head } = this;
    this.layout = layout;
    const memo = this.needs === 'line' ? this.memo?.select(layout) : undefined;
    for (let start = 0; start < length; start++) {
      if (layout.container !== undefined && TEXT[start] === LINE_END) {
        visit(undefined);
        continue;
      }
      // An embedded line replaces the text of the head.
      head.text = TEXT;
      head.ascii = ascii;
      if (memo !== undefined && this.recall(start, memo)) start = head.end;
      else {
        const end = this.decodeLine(start);
        if (memo !== undefined && head.text === TEXT && memo.wants(this)) this.teach(start, memo);
        start = end;
      }
      visit(this);
    }
  }

  decode(line: string, layout: LineLayout): DecodedLine {
    this.decodeBlock(`${line.slice(0, LINE_LENGTH_MAX) || ' '}\n`, layout, () => {});
    return this;
  }

  private recall(start: number, memo: LineMemo): boolean {
    const { head } = this;
    const pattern = memo.match(TEXT_VIEW, start, head);
    if (pattern === undefined) return false;
    const mayHaveCredential = pattern.kind.shape.mayHaveCredential || hasDoubtfulWord(head, memo.tree);
    if (mayHaveCredential && maskCredentials(ownLineOf(head)) !== ownLineOf(head)) return false;
    if (pattern.timeIn === 'head') this.buildDates.apply(head);
    if (this.pattern === undefined) this.reset();
    this.pattern = pattern;
    this.kind = pattern.kind;
    this.level = pattern.level;
    return head.hasTimestamp === (pattern.timeIn !== undefined);
  }

  private teach(start: number, memo: LineMemo): void {
    const { object } = this.kind.shape;
    const [timeAt = -1, levelAt = -1] = [object?.time, object?.level].map((place) => place && this.offsetOf(place));
    memo.learn(this, { start, timeAt, levelAt, hasFixedHead: this.layout.prefix !== undefined });
  }

  private reset(): void {
    if (this.envelopes.length > 0) this.envelopes.length = 0;
    this.groups = undefined;
    this.pattern = undefined;
    this.rest = '';
    this.isMasked = false;
    this.outerLevel = undefined;
    this.shapeHash.words = -1;
  }

  /** Returns the offset of the end of the line. */
  private decodeLine(start: number): number {
    const { head, layout } = this;
    this.reset();
    readLineHead(start, head, layout.prefix);
    const priority = TEXT[start] === LESS_THAN ? priorityAt(start + 1) : undefined;
    if (head.labels !== '') this.addLabels(head.labels);
    const isEnvelope = layout.hasEnvelopes === true && TEXT[head.messageAt] === OPENING_BRACE;
    // An envelope needs no kind, and its ids would fill that cache.
    if (isEnvelope) head.end = TEXT.indexOf(LINE_END, head.messageAt);
    else this.readKind();
    const { end } = head;
    if (this.needs === 'time' && this.readRowTime()) return end;
    const pattern = layout.roles?.pattern;
    const whole = pattern === undefined ? '' : TEXT.toString('utf8', start, end);
    if (isEnvelope || this.kind.shape.object?.isEnvelope === true) {
      if (!this.unwrap()) return end;
    } else if (layout.sourcePlace !== undefined) this.readSource(layout.sourcePlace);
    if (this.kind.shape.mayHaveCredential || hasDoubtfulWord(head, this.shapeHash)) this.mask();
    if (layout.roles?.hasFields === true && this.kind.shape.object === undefined) this.addAssignedPairs(layout.roles);
    this.readObjectFields();
    if (priority !== undefined && this.kind.level?.isExplicit !== true && !(head.hasTimestamp && head.hasCollectorTime))
      this.level = priority;
    if (pattern !== undefined) this.applyRoles(pattern, whole);
    return end;
  }

  /** Returns false if the line is not from a table with a column of times. A row without one follows the row before it. */
  private readRowTime(): boolean {
    const { head, layout } = this;
    const column = layout.container?.kind === 'table' ? layout.container.timeColumn : undefined;
    if (column === undefined || column.includes('.') || layout.roles?.pattern !== undefined) return false;
    const at = this.offsetOf({ label: `${JSON.stringify(column)}:`, skipped: 0 });
    head.hasCollectorTime = at >= 0 && readTimeAt(head.text, at, head.collectorTime);
    return true;
  }

  private addLabels(labels: string): void {
    if (this.labels.size >= CACHED_MAX) this.labels.clear();
    const entry = this.labels.get(labels) ?? entryOfLabels(labels, this.layout);
    this.labels.set(labels, entry);
    this.addEnvelope(entry, this.layout);
  }

  /** A caller may also name the keys of `key=value` pairs. */
  private addAssignedPairs(roles: AssignedRoles): void {
    const pairs = pairsIn(ownLineOf(this.head));
    const assigned = Object.entries(roles.fields).filter(([, key]) => pairs.has(key));
    if (assigned.length === 0) return;
    const fields = new Map(assigned.map(([, key]) => [key, pairs.get(key)]));
    this.addEnvelope({ fields, keys: Object.fromEntries(assigned) }, { roles });
  }

  /** Returns false if the rest of the line is not needed. */
  private unwrap(): boolean {
    const { head } = this;
    for (let depth = 0; depth < ENVELOPES_MAX; depth++) {
      // A caller may name a field of any layer, but what the sample showed applies only to the outermost.
      const layout = depth === 0 ? this.layout : { roles: this.layout.roles };
      this.readShape();
      const envelope = this.envelopeCache.open(borrowMessage(head), this.shapeHash, layout);
      this.isMasked ||= this.envelopeCache.isMasked;
      if (envelope !== undefined && (envelope.text !== undefined || depth === 0 || layout.roles !== undefined))
        this.addEnvelope(envelope, layout);
      const hasOrder = head.hasCollectorTime && head.writer !== '' && layout.roles?.pattern === undefined;
      if (this.needs !== 'line' && hasOrder) return false;
      if (envelope?.text === undefined) break;
      this.replaceLine(envelope.text);
      if (head.text[head.messageAt] !== OPENING_BRACE) break;
    }
    this.readKind();
    return true;
  }

  /** The outermost envelope names the writer, unless an inner one knows the pod. The innermost has the best time. */
  private addEnvelope(entry: Entry, layout: LineLayout): void {
    const { head } = this;
    const { fields, keys } = entry;
    this.envelopes.push(entry);
    if (head.writer === '' || (isPodField(keys.source) && layout.roles?.fields.source === undefined))
      head.writer = writerOf(entry, layout);
    if (keys.service !== undefined) head.program ||= textOf(fields.get(keys.service)) ?? '';
    if (keys.time !== undefined && readTimeValue(fields.get(keys.time), head.collectorTime))
      head.hasCollectorTime = true;
    this.outerLevel = levelOfField(fields, keys) ?? this.outerLevel;
  }

  private replaceLine(text: string): void {
    const line = firstLine(text);
    const rest = plainText(text.slice(line.length))
      .replace(/^\r?\n/, '')
      .trimEnd();
    this.rest = rest || this.rest;
    replaceOwnLine(line, this.head);
  }

  private mask(): void {
    const line = ownLineOf(this.head);
    const masked = maskCredentials(line);
    if (masked === line) return;
    this.isMasked = true;
    replaceOwnLine(masked, this.head);
    this.readKind();
  }

  private readKind(): void {
    const { head, shapeHash } = this;
    if (head.hasTimestamp) this.buildDates.apply(head);
    this.readShape();
    this.kind = this.kinds.find(head, shapeHash);
  }

  private readShape(): void {
    const { head, shapeHash } = this;
    readShapeHash(head.text === TEXT ? TEXT_VIEW : viewOf(head.text), head.messageAt, shapeHash);
    head.end = shapeHash.lineEnd;
  }

  /** Reads the time and the level. A JSON line has them in fields, whose places its shape knows. */
  private readObjectFields(): void {
    const { head, kind } = this;
    const { object } = kind.shape;
    const timeAt = object?.time === undefined ? -1 : this.offsetOf(object.time);
    const hasAssignedTime = this.layout.roles?.fields.time !== undefined && head.hasCollectorTime;
    if (hasAssignedTime) head.hasTimestamp = false;
    else if (timeAt >= 0 && readTimeAt(head.text, timeAt, head.timestamp)) {
      head.hasTimestamp = true;
      head.timestampAt = -1;
      if (head.hasCollectorTime) completeTimestamp(head.timestamp, head.collectorTime);
    }
    this.level = kind.level?.name;
    if (object?.level !== undefined) this.level = this.numericLevel(object.level, object.level.scale);
    if (this.outerLevel === undefined) return;
    // A collector may give all lines of standard error one level, so it does not judge a line that has its own header.
    const hasHeader = kind.level?.isExplicit === true || head.hasTimestamp;
    if (!hasHeader || this.layout.roles?.fields.level !== undefined) this.level = this.outerLevel;
  }

  private numericLevel(place: FieldPlace, scale: string | undefined): LevelName | undefined {
    const { text } = this.head;
    let at = this.offsetOf(place);
    if (at < 0) return undefined;
    if (text[at] === 32) at++;
    return levelOfValue(text[at] === 34 ? String(numberAt(text, at + 1)) : numberAt(text, at), scale);
  }

  private readSource(place: FieldPlace): void {
    const { text, ascii } = this.head;
    const at = this.kind.shape.object === undefined ? -1 : this.offsetOf(place);
    const from = text[at] === 32 ? at + 2 : at + 1;
    if (at < 0 || text[from - 1] !== 34) return;
    let until = from;
    while (text[until] !== 34 && text[until] !== LINE_END) until++;
    this.head.writer = ascii?.slice(from, until) ?? text.toString('utf8', from, until);
  }

  private offsetOf(place: FieldPlace): number {
    const { text, ascii, messageAt, end } = this.head;
    const at = valueOffset(ascii ?? text, messageAt, place);
    return at < end ? at : -1;
  }

  /** The caller sees the whole line in a file of text, and the embedded line in an export. */
  private applyRoles(pattern: RegExp, whole: string): void {
    const { head } = this;
    const isEmbedded = this.envelopes.length > 0 && head.labels === '';
    const { groups } = pattern.exec(isEmbedded ? ownLineOf(head) : maskCredentials(whole)) ?? {};
    if (groups === undefined) return;
    const fields = new Map(Object.entries(groups).filter(([, value]) => value !== undefined && value !== ''));
    const keys: RoleKeys = Object.fromEntries([...fields.keys()].map((name) => [name, name]));
    this.groups = { fields, keys };
    const { source, service, time, level, message } = groups;
    if (message) {
      const { hasTimestamp, timestamp } = head;
      if (hasTimestamp) Object.assign(head.collectorTime, timestamp);
      head.hasCollectorTime ||= hasTimestamp;
      const earlier = this.level;
      this.replaceLine(message);
      this.readKind();
      this.readObjectFields();
      this.level = earlier ?? this.level;
    }
    head.writer = source || head.writer || service || '';
    head.program = service || head.program;
    if (time && readTimeValue(time, head.timestamp)) {
      head.timestampAt = head.hasTimestamp ? head.timestampAt : -1;
      head.hasTimestamp = true;
    }
    this.level = levelOfValue(level) ?? this.level;
  }
}

/** Most long words are ids. Testing them with their neighbors is several times faster than masking their line. */
function hasDoubtfulWord(
  { text, ascii }: LineHead,
  { longFrom, longUntil }: Pick<ShapeHash, 'longFrom' | 'longUntil'>,
): boolean {
  if (longUntil === 0) return false;
  let [from, until] = [longFrom, longUntil];
  while (from > 0 && (text[from - 1] as number) > QUOTE) from--;
  while ((text[until] as number) > QUOTE) until++;
  return mayBeCredential(ascii?.slice(from, until) ?? text.toString('utf8', from, until));
}

/** Syslog begins a line with `<131>`: eight times the facility, plus the severity. */
function priorityAt(from: number): LevelName | undefined {
  const number = numberAt(TEXT, from);
  return TEXT[from + String(number).length] === GREATER_THAN ? levelOfValue(number % 8, 'syslog') : undefined;
}
