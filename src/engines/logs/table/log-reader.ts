/** Turns the decoded lines of one log, in time order, into events, node aliases and rows of the line index. */

import type { DecodedLine, RequestFacts } from '../decode/decoded-line.ts';
import { FROM_PATTERN } from '../decode/line-fields.ts';
import { templateOfKind } from '../decode/line-kinds.ts';
import { cachedOriginsOf } from '../decode/origins.ts';
import { clusterIdIn } from '../decode/patterns/cluster-id.ts';
import { aliasesOf, emptyFields, type Fields, readField } from '../decode/patterns/fields.ts';
import { matchPattern } from '../decode/patterns/pattern.ts';
import type { IndexedRow } from '../decode/patterns/row-index.ts';
import { serviceOf } from '../decode/record.ts';
import { requestFactsOf } from '../decode/request-facts.ts';
import { masked } from '../decode/template.ts';
import { OrderCheck } from '../decode/time-order.ts';
import { type EventType, HEURISTIC_STATEMENT, NO_DETAILS } from '../model/event.ts';
import { StringPool } from '../model/string-pool.ts';
import { lastCauseIn } from '../syntax/exception.ts';
import { ROLES, type Role } from '../syntax/field-names.ts';
import { messageOfJson } from '../syntax/json-line.ts';
import type { LineLayout } from '../syntax/layout.ts';
import { type Level, severityOf } from '../syntax/level.ts';
import { agreesWithCollector, borrowMessage, hasInnerTime, type LineHead, messageOf } from '../syntax/line-head.ts';
import type { AssignedRoles } from '../syntax/roles.ts';
import { stateChangeIn } from '../syntax/state-changes.ts';
import { EventList } from './event-list.ts';
import type { IndexedTemplate, LineIndex } from './line-index.ts';
import { OVERFLOW_TEMPLATES } from './line-index.ts';
import { type MutableWriter, Writers } from './log-writers.ts';
import type { LogContent } from './source-log.ts';
import { type NodeClock, tick } from './timeline/node-clock.ts';

/** A stack trace states its error within this many lines. */
const FIRST_LINES = 5;
/** The fields of this many kinds of lines show where the roles come from. */
const EXAMPLES_MAX = 2000;

/** The five levels, and none. */
const VARIANTS = 6;

const NO_FACTS = {};

/** A structured clone of a reader is its whole state, apart from the index. `resume` continues from one. */
export class LogReader {
  readonly order = new OrderCheck();
  /** Also the number of the current line. */
  lines = 0;
  readonly #index: LineIndex;
  private readonly strings = new StringPool();
  private readonly writers = new Writers(this.strings);
  private readonly events = new EventList(this.strings);
  private readonly aliases = new Map<string, readonly string[]>();
  private readonly levels = { warnings: 0, errors: 0, isTelling: false };
  private readonly origins = new Map<Role, Set<string>>();
  private timestamped = 0;
  private recognized = 0;
  private stackLines = 0;
  private requests = 0;
  private traced = 0;
  private examples = 0;
  private hasCredentials = false;
  private adoptedZoneMs: number | undefined;

  constructor(index: LineIndex) {
    this.#index = index;
  }

  static resume(clone: LogReader, index: LineIndex): LogReader {
    Object.setPrototypeOf(clone.order, OrderCheck.prototype);
    Object.setPrototypeOf(clone.strings, StringPool.prototype);
    Object.setPrototypeOf(clone.events, EventList.prototype);
    Writers.revive(clone.writers);
    return Object.assign(new LogReader(index), clone);
  }

  /** The number of events and names that are stored so far. */
  get items(): number {
    return this.events.events.length + this.aliases.size + this.writers.names;
  }

  add(line: DecodedLine, layout: LineLayout): void {
    const { head } = line;
    const { shape } = line.kind;
    const writer = this.writers.writerOf(line, ++this.lines);
    writer.lines++;
    writer.orderMs = this.order.add(head, writer.orderMs);
    const isContinuation = writer.boundary.continues(line);
    const mayUseCollector = !isContinuation && layout.ignoresCollector !== true;
    const hasTimestamp = head.hasTimestamp || (mayUseCollector && isDatedByCollector(head, writer.clock));
    if (hasTimestamp) {
      this.timestamped++;
      const time = head.hasTimestamp && !isStartTime(head) ? head.timestamp : head.collectorTime;
      const zoneMs = time.hasZone ? undefined : (layout.roles?.zoneMs ?? (layout.zoneMs || undefined));
      if (zoneMs !== undefined && layout.roles?.zoneMs === undefined) this.adoptedZoneMs = zoneMs;
      const movedMs = tick(
        writer.clock,
        zoneMs === undefined ? time : { ...time, ms: time.ms - zoneMs, zoneMs, hasZone: true },
      );
      if (movedMs !== 0) this.shiftTimes(writer, movedMs);
      this.events.close(writer.number, writer.clock.nowMs);
    } else if (this.events.isUnexplained(writer.number))
      this.events.explain(messageOf(head), writer.number, this.lines);
    if (head.messageAt < head.end) writer.lastLine = this.lines;
    if (shape.stackPart === 'frame') this.stackLines++;
    this.hasCredentials ||= line.isMasked;
    const template = this.addRow(line, layout, writer, isContinuation);
    if (shape.mayHaveVersion) this.writers.addVersion(writer, borrowMessage(head), this.lines);
    if (shape.rows.length > 0 || shape.mayHaveClusterId) this.addEvent(line, template, writer, hasTimestamp);
    if (line.rest !== '' && this.events.isUnexplained(writer.number))
      for (const text of line.rest.split('\n')) this.events.explain(text, writer.number, this.lines);
  }

  /** Returns the template of the row. */
  private addRow(line: DecodedLine, layout: LineLayout, writer: MutableWriter, isContinuation: boolean): number {
    const index = this.#index;
    const { pattern, head } = line;
    const known = isContinuation || pattern?.knowsFacts !== true ? undefined : pattern;
    const facts = known !== undefined ? known.facts : isContinuation ? undefined : requestFactsOf(line, layout);
    const template =
      known !== undefined && known.template >= 0
        ? known.template
        : this.templateOf(line, facts, isContinuation, layout);
    const level = index.dictionary.templates.levels[template] as Level;
    if (level > 0) this.countLevel(level);
    if (layout.roles !== undefined && this.showsAssignedRole(line, layout.roles)) this.addOrigins(line, layout, facts);
    index.add(template, writer.number, writer.clock.nowMs ?? Number.NaN, isContinuation);
    let endpoint = known?.endpoint ?? -1;
    if (facts !== undefined || head.program !== '') {
      const service = facts?.service ?? (head.program === '' ? '' : (serviceOf(head.program) ?? ''));
      if (facts?.status !== undefined) this.requests++;
      if ((facts?.traceHash ?? facts?.trace) !== undefined) this.traced++;
      if (service !== '') this.writers.addService(writer, service);
      if (endpoint < 0) endpoint = index.endpointOf(service, facts?.route ?? '');
      index.addRequest(facts ?? NO_FACTS, endpoint);
    }
    // The subject of a change of state may be a masked word.
    if (known !== undefined && known.template < 0 && line.kind.shape.statePatterns.length === 0) {
      known.template = template;
      known.endpoint = endpoint;
    }
    return template;
  }

  private templateOf(
    line: DecodedLine,
    facts: RequestFacts | undefined,
    isContinuation: boolean,
    layout: LineLayout,
  ): number {
    const { kind, head } = line;
    const status = facts?.status ?? 0;
    // A mask would hide the status of a failed request, so each such status has its own template.
    const failure = status >= 400 ? status : 0;
    const levelName = isContinuation && !head.hasTimestamp ? kind.level?.name : line.level;
    const stated = severityOf(levelName);
    const level = Math.max(stated, failure >= 500 ? 2 : Math.sign(failure)) as Level;
    const variant =
      (failure || Math.sign(status)) * VARIANTS +
      (stated || (levelName === 'info' ? 4 : levelName === 'debug' ? 5 : 0));
    let template = kind.templates.get(variant);
    const isNew = template === undefined && this.examples++ < EXAMPLES_MAX;
    if (template === undefined) {
      const role = roleOf(kind.shape.text, status > 0 && stated < 2);
      template = this.#index.templateOf({ ...templateOfKind(head, kind), levelName, failure, role }, level);
      kind.templates.set(variant, template);
    }
    const isExample = this.lines <= FIRST_LINES || isNew;
    if (isExample && !isContinuation) this.addOrigins(line, layout, facts);
    return line.rest === '' && kind.shape.statePatterns.length === 0 ? template : this.refined(template, line, level);
  }

  /** The lines of one kind differ in their further lines, and in the subject of their change of state. */
  private refined(template: number, { head, kind, rest }: DecodedLine, level: Level): number {
    const { statePatterns, object } = kind.shape;
    const own = borrowMessage(head);
    const text = (object && statePatterns.length > 0 ? messageOfJson(own)?.text : undefined) ?? own;
    const change = stateChangeIn(text, head.program, statePatterns);
    const cause = rest === '' ? undefined : lastCauseIn(`${own}\n${rest}`);
    const entry = this.#index.dictionary.templates.entries[template];
    if (entry === undefined || template < OVERFLOW_TEMPLATES || (change ?? cause) === undefined) return template;
    return this.#index.templateOf({ ...entry, change, cause: cause && masked(cause) }, level);
  }

  private countLevel(level: Level): void {
    const { levels } = this;
    if (level === 1) levels.warnings++;
    else levels.errors++;
    levels.isTelling ||= this.lines <= FIRST_LINES;
  }

  /** Whether this is the first line with a field that the caller named, or with a group of the caller's pattern. */
  private showsAssignedRole({ envelopes, groups }: DecodedLine, { fields }: AssignedRoles): boolean {
    const isNew = (role: Role, origin: string): boolean => this.origins.get(role)?.has(origin) !== true;
    return ROLES.some((role) => {
      const key = fields[role];
      if (groups?.fields.has(role) === true) return isNew(role, FROM_PATTERN);
      return key !== undefined && isNew(role, key) && envelopes.some((entry) => entry.fields.has(key));
    });
  }

  private addOrigins(line: DecodedLine, layout: LineLayout, facts: RequestFacts | undefined): void {
    for (const [role, origin] of cachedOriginsOf(line, layout, facts))
      this.origins.set(role, (this.origins.get(role) ?? new Set<string>()).add(this.strings.intern(origin)));
  }

  private addEvent({ head, kind }: DecodedLine, template: number, writer: MutableWriter, hasTimestamp: boolean): void {
    const { rows, isJson, mayHaveClusterId } = kind.shape;
    const text = borrowMessage(head);
    const type = this.recognize(writer, rows, (isJson ? messageOfJson(text)?.text : undefined) ?? text, hasTimestamp);
    if (type !== undefined) {
      this.#index.addType(template, type);
      this.levels.isTelling ||= this.#index.dictionary.templates.levels[template] !== 0;
    } else if (mayHaveClusterId) this.addCluster(clusterIdIn(text), writer, text, hasTimestamp);
  }

  private addCluster(group: string | undefined, writer: MutableWriter, text: string, hasTimestamp: boolean): void {
    if (group === undefined) return;
    const { lines: line } = this;
    const { clock, number } = writer;
    const details = { ...NO_DETAILS, kind: 'cluster_id', group };
    const event = {
      type: 'view_change' as const,
      system: '',
      source: 0,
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
    this.#index.shift(writer.number, byMs);
  }

  /** The events have the source 0, until `withPlace` numbers the log. */
  finish(): LogContent {
    const { lines, timestamped, recognized, stackLines, levels, origins, hasCredentials } = this;
    const { table, dictionary } = this.#index;
    const writers = this.writers.finish();
    if (this.writers.isOverflowing) dictionary.exceeded.add('sources');
    return {
      lines,
      timestamped,
      recognized,
      stackLines,
      requests: this.requests,
      traced: this.traced,
      levels,
      origins,
      hasCredentials,
      adoptedZoneMs: this.adoptedZoneMs,
      writers,
      events: this.events.events,
      aliases: [...this.aliases.values()],
      rows: {
        table,
        from: 0,
        until: dictionary.rows,
        firstMs: writers.map(({ clock }) => clock.firstMs),
      },
    };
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
    const { lines: line } = this;
    const { details } = fields;
    const { clock, number } = writer;
    const statement = row.pattern.source;
    this.events.add(
      { type, system, source: 0, writer: number, line, atMs: clock.nowMs, details, statement },
      message,
      hasTimestamp,
    );
    return type;
  }

  private addNames(writer: MutableWriter, fields: Fields): void {
    const { strings, aliases } = this;
    for (const name of fields.self) this.writers.addOwnName(writer, name);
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

const DETAIL =
  /^\s{2,}(?!\s|(?:crit|error|warning|notice|info|debug): )|^\t|^[^\p{L}\p{N}_]*$|^\s*(?:at |\.\.\. )|\b(?:DETAIL|HINT|STATEMENT|CONTEXT|QUERY): {2}/u;

function roleOf(shape: string, isRequest: boolean): IndexedTemplate['role'] {
  if (shape.trim() === '') return 'blank';
  return isRequest ? 'request' : DETAIL.test(shape) ? 'detail' : 'message';
}

/** A proxy logs a session at its end, with the address of the client and then the time of its start. */
function isStartTime(head: LineHead): boolean {
  return head.hasCollectorTime && !agreesWithCollector(head.timestamp, head.collectorTime) && hasInnerTime(head);
}

/** An export writes the start of the Unix epoch for a missing time. */
const EPOCH_START_MS = 86_400_000;

/** A collector's whole second may precede the exact time of the previous line, which is then the better estimate. */
function isDatedByCollector(
  { hasCollectorTime, collectorTime, messageAt, end }: LineHead,
  { nowMs = 0 }: NodeClock,
): boolean {
  const { ms, resolutionMs } = collectorTime;
  return hasCollectorTime && messageAt < end && ms > EPOCH_START_MS && !(ms < nowMs && nowMs - ms < resolutionMs);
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

/** Longer messages are truncated before matching. */
const MESSAGE_LENGTH_MAX = 4000;
