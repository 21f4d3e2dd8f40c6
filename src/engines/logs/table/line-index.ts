/**
 * Records the time, the writer and the message template of every line while logs are parsed, in 12 bytes per line.
 * The facts of a request take 12 more. Their memory is not touched in a log without any.
 * The digest, and queries by time, node, level or template, scan this index and read only the lines that they return.
 *
 * The logs of a call share one index, in which each log has a range of rows. The pages are shared memory, so that a
 * server can keep them between calls without copying.
 */

import type { RequestFacts } from '../decode/request-facts.ts';
import { generalized, TEMPLATE_RULES, type Template } from '../decode/template.ts';
import { traceHashOf } from '../decode/word-places.ts';
import type { EventType } from '../model/event.ts';
import type { Level, LevelName } from '../syntax/level.ts';
import type { StateChange } from '../syntax/state-changes.ts';
import { VariableWords } from '../syntax/variable-words.ts';

export interface IndexedTemplate extends Template {
  readonly levelName: LevelName | undefined;
  /** The status of a failed request, or 0. */
  readonly failure: number;
  /** A `request` logs no error of its own. A `detail`, such as a stack frame, belongs to the line before it. */
  readonly role: 'message' | 'request' | 'detail' | 'blank';
  /** The last exception in the further lines of an entry that has several, masked like the text. */
  readonly cause?: string | undefined;
  readonly change?: StateChange | undefined;
}

export interface Templates {
  /** The first lines of a statement still show their names here; see `textsOf`. */
  readonly entries: readonly IndexedTemplate[];
  readonly levels: readonly Level[];
  /** The event types that formats recognized in the lines of a template. */
  readonly types: ReadonlyMap<number, ReadonlySet<EventType | 'identity'>>;
}

export interface IndexPage {
  /** By the writer's own clock; NaN before its first timestamp. */
  readonly times: Float64Array;
  /** The template, shifted left by `TEMPLATE_SHIFT`, the bit `CONTINUES`, and the writer. */
  readonly kinds: Uint32Array;
  /** The endpoint, shifted left by `STATUS_BITS`, and the status. */
  readonly requests: Uint32Array;
  /** A hash of the id; 0 for none. */
  readonly traces: Uint32Array;
  /** The duration in ms plus 1; 0 for none. One without a unit is negative. */
  readonly durations: Float32Array;
}

/** Each part is empty if the lines do not name it. */
export interface Endpoint {
  readonly service: string;
  readonly route: string;
}

export const PAGE_ROWS = 65_536;
export const STATUS_BITS = 10;
/** Further routes count as none. */
export const ENDPOINTS_MAX = 20_000;
export const TEMPLATE_SHIFT = 15;
/** The line continues the previous record of its writer. */
export const CONTINUES = 1 << 14;
export const WRITER_MASK = CONTINUES - 1;
/** 300 to 600 MB. */
export const ROWS_MAX = 384 * PAGE_ROWS;
/** Each level has its own limit, so that a flood of other messages cannot displace an error. */
export const TEMPLATES_PER_LEVEL_MAX = 20_000;
const LEVELS: readonly Level[] = [0, 1, 2, 3];
/** The first templates collect the lines beyond the limit, by level. */
export const OVERFLOW_TEMPLATES = LEVELS.length;

/** A limit beyond which the index is less exact. */
export type IndexLimit = 'lines' | 'messages' | 'sources';

export function pageOf(buffer: SharedArrayBuffer): IndexPage {
  return {
    times: new Float64Array(buffer, 0, PAGE_ROWS),
    kinds: new Uint32Array(buffer, 8 * PAGE_ROWS, PAGE_ROWS),
    requests: new Uint32Array(buffer, 12 * PAGE_ROWS, PAGE_ROWS),
    traces: new Uint32Array(buffer, 16 * PAGE_ROWS, PAGE_ROWS),
    durations: new Float32Array(buffer, 20 * PAGE_ROWS, PAGE_ROWS),
  };
}

/** The index keeps seven digits, and a whole number up to four hours. */
export function durationMsAt(pages: readonly IndexPage[], row: number): number | undefined {
  const stored = (pages[Math.floor(row / PAGE_ROWS)] as IndexPage).durations[row % PAGE_ROWS] as number;
  if (stored <= 0) return undefined;
  if (Number.isInteger(stored)) return stored - 1;
  const scale = 10 ** (6 - Math.floor(Math.log10(stored)));
  return Math.round((stored - 1) * scale) / scale;
}

export interface LineTable {
  readonly buffers: readonly SharedArrayBuffer[];
  readonly templates: Templates;
  readonly endpoints: readonly Endpoint[];
  readonly exceeded: ReadonlySet<IndexLimit>;
}

export class LineIndex implements LineTable {
  readonly buffers: SharedArrayBuffer[] = [];
  readonly templates = {
    entries: LEVELS.map(
      (level): IndexedTemplate => ({
        text: '',
        error: '',
        levelName: ([undefined, 'warn', 'error', 'fatal'] as const)[level],
        failure: 0,
        role: 'message',
      }),
    ),
    levels: [...LEVELS],
    types: new Map<number, Set<EventType | 'identity'>>(),
  };
  readonly endpoints: Endpoint[] = [{ service: '', route: '' }];
  readonly exceeded = new Set<IndexLimit>();
  rows = 0;
  private readonly templateNumbers = LEVELS.map(() => new Map<string, number>());
  private readonly words = new VariableWords(TEMPLATE_RULES);
  private readonly endpointNumbers = new Map<string, Map<string, number>>();
  private page!: IndexPage;

  templateOf(template: IndexedTemplate, level: Level): number {
    const { entries, levels } = this.templates;
    const { levelName, failure, role, cause = '', change } = template;
    const [text, error] = [generalized(template.text, this.words), generalized(template.error, this.words)];
    const key = [
      text,
      error,
      generalized(cause, this.words),
      levelName,
      failure,
      role,
      change && JSON.stringify(change),
    ].join('\n');
    const numbers = this.templateNumbers[level] as Map<string, number>;
    const known = numbers.get(key);
    if (known !== undefined) return known;
    if (numbers.size >= TEMPLATES_PER_LEVEL_MAX) {
      this.exceeded.add('messages');
      return level;
    }
    if (text === template.text) this.words.learn(text);
    if (error === template.error && error !== '') this.words.learn(error);
    numbers.set(key, entries.length);
    levels.push(level);
    // A slice of the line would keep its whole block in memory.
    const [ownText = '', ownError = '', ownCause] = key.split('\n', 3);
    const own = { text: ownText, error: ownError, cause: ownCause || undefined, change: structuredClone(change) };
    return entries.push({ ...template, ...own }) - 1;
  }

  addType(template: number, type: EventType | 'identity'): void {
    const { types } = this.templates;
    if (types.get(template)?.add(type) === undefined) types.set(template, new Set([type]));
  }

  /** Ignores the lines beyond `ROWS_MAX`. */
  add(template: number, writer: number, atMs: number, isContinuation: boolean): void {
    const at = this.rows & (PAGE_ROWS - 1);
    if (at === 0 && !this.addPage()) return;
    this.page.times[at] = atMs;
    this.page.kinds[at] = (template << TEMPLATE_SHIFT) | (isContinuation ? CONTINUES : 0) | writer;
    this.rows++;
  }

  /** Completes the last row. */
  addRequest(
    { trace, traceHash, status = 0, durationMs, bareDuration, route = '' }: RequestFacts,
    service: string,
  ): void {
    if (this.rows >= ROWS_MAX) return;
    const at = (this.rows - 1) & (PAGE_ROWS - 1);
    const { requests, traces, durations } = this.page;
    requests[at] = (this.endpointOf(service, route) << STATUS_BITS) | status;
    if (traceHash !== undefined || trace !== undefined) traces[at] = traceHash ?? traceHashOf(trace as string);
    if (durationMs !== undefined) durations[at] = durationMs + 1;
    // A writer of whole numbers rounds its fast requests to 0, of which no multiple is slow.
    else if (bareDuration !== undefined) durations[at] = -(bareDuration || 1);
  }

  private endpointOf(service: string, route: string): number {
    const { endpoints, endpointNumbers } = this;
    const known = endpointNumbers.get(service)?.get(route);
    if (known !== undefined) return known;
    if (endpoints.length >= ENDPOINTS_MAX) return endpointNumbers.get(service)?.get('') ?? 0;
    // A slice would keep its whole block in memory.
    const endpoint = { service: ` ${service}`.slice(1), route: ` ${route}`.slice(1) };
    const byRoute = endpointNumbers.get(service) ?? new Map<string, number>();
    endpointNumbers.set(endpoint.service, byRoute.set(endpoint.route, endpoints.length));
    return endpoints.push(endpoint) - 1;
  }

  /** Removes the rows from `row` on. */
  truncate(row: number): void {
    this.rows = row;
    this.buffers.length = Math.ceil(row / PAGE_ROWS);
    const last = this.buffers.at(-1);
    if (last === undefined) return;
    this.page = pageOf(last);
    const { requests, traces, durations } = this.page;
    for (const column of [requests, traces, durations]) column.fill(0, row % PAGE_ROWS || PAGE_ROWS);
  }

  private addPage(): boolean {
    if (this.rows >= ROWS_MAX) {
      this.exceeded.add('lines');
      return false;
    }
    const buffer = new SharedArrayBuffer(24 * PAGE_ROWS);
    this.buffers.push(buffer);
    this.page = pageOf(buffer);
    return true;
  }

  /** Shifts the times of one writer from `firstRow` on, once their year is known. */
  shift(firstRow: number, writer: number, byMs: number): void {
    const pages = this.buffers.map(pageOf);
    for (let row = firstRow; row < this.rows; row++) {
      const { times, kinds } = pages[Math.floor(row / PAGE_ROWS)] as IndexPage;
      const at = row % PAGE_ROWS;
      if (((kinds[at] as number) & WRITER_MASK) === writer) times[at] = (times[at] as number) + byMs;
    }
  }
}
