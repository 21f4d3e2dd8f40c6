/**
 * Records the time, the writer and the message template of every line while logs are parsed, in 12 bytes per line.
 * The facts of a request take 12 more. Their memory is not touched in a log without any.
 * The digest, and queries by time, node, level or template, scan this index and read only the lines that they return.
 *
 * Each log is read into an index of its own, its segment. `merge-segments.ts` joins the pages of all segments. They are
 * shared memory, so that they pass between threads without copying.
 */

import type { RequestFacts } from '../decode/decoded-line.ts';
import { generalized, TEMPLATE_RULES, type Template } from '../decode/template.ts';
import { traceHashOf } from '../decode/word-places.ts';
import type { EventType } from '../model/event.ts';
import type { Level, LevelName } from '../syntax/level.ts';
import type { StateChange } from '../syntax/state-changes.ts';
import { type LearnedWords, VariableWords } from '../syntax/variable-words.ts';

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
export const STATUS_MASK = (1 << STATUS_BITS) - 1;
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

function newPage(rows: number): IndexPage {
  const buffer = new SharedArrayBuffer(24 * rows);
  return {
    times: new Float64Array(buffer, 0, rows),
    kinds: new Uint32Array(buffer, 8 * rows, rows),
    requests: new Uint32Array(buffer, 12 * rows, rows),
    traces: new Uint32Array(buffer, 16 * rows, rows),
    durations: new Float32Array(buffer, 20 * rows, rows),
  };
}

/** Selects one trace in `stride` by its hash, so that all logs keep the same ones. */
export function isSampled(trace: number, stride: number): boolean {
  return trace !== 0 && (trace | 0) % stride === 0;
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
  /** The page of a row is its number divided by `PAGE_ROWS`. The last page of a log may be shorter. */
  readonly pages: readonly IndexPage[];
  readonly templates: Templates;
  readonly endpoints: readonly Endpoint[];
  readonly exceeded: ReadonlySet<IndexLimit>;
}

/** All of an index but its pages, as plain data. */
export type Dictionary = ReturnType<typeof newDictionary>;

function newDictionary() {
  const overflowOf = (level: Level): IndexedTemplate => ({
    text: '',
    error: '',
    levelName: ([undefined, 'warn', 'error', 'fatal'] as const)[level],
    failure: 0,
    role: 'message',
  });
  const types = new Map<number, Set<EventType | 'identity'>>();
  return {
    templates: { entries: LEVELS.map(overflowOf), levels: [...LEVELS], types },
    templateNumbers: LEVELS.map(() => new Map<string, number>()),
    words: new Map() as LearnedWords,
    endpoints: [{ service: '', route: '' }] as Endpoint[],
    endpointNumbers: new Map<string, Map<string, number>>(),
    exceeded: new Set<IndexLimit>(),
    rows: 0,
    hasRequests: false,
  };
}

/** A log may have more lines than its size suggests. Its first page then grows by this factor. */
const GROWTH = 4;
const FIRST_ROWS_MIN = 64;
const NO_PAGE = newPage(0);

export class LineIndex {
  readonly dictionary: Dictionary;
  readonly pages: IndexPage[] = [];
  private readonly words: VariableWords;
  private readonly firstRows: number;
  private page = NO_PAGE;

  /** The rows of a given dictionary are empty, until `columns` are filled. */
  constructor(expectedRows = 0, dictionary = newDictionary()) {
    this.dictionary = dictionary;
    this.words = new VariableWords(TEMPLATE_RULES, dictionary.words);
    this.firstRows = Math.min(PAGE_ROWS, Math.max(FIRST_ROWS_MIN, Math.ceil(expectedRows), dictionary.rows));
    while (this.pages.length * PAGE_ROWS < dictionary.rows) this.addPage();
  }

  get table(): LineTable {
    const { templates, endpoints, exceeded } = this.dictionary;
    return { pages: this.pages, templates, endpoints, exceeded };
  }

  /** Returns the bytes that the rows use. */
  columns(): Uint8Array[] {
    const { rows, hasRequests } = this.dictionary;
    return this.pages.flatMap(({ times, kinds, requests, traces, durations }, page) =>
      (hasRequests ? [times, kinds, requests, traces, durations] : [times, kinds]).map(
        ({ buffer, byteOffset, BYTES_PER_ELEMENT: size }) =>
          new Uint8Array(buffer, byteOffset, size * Math.min(PAGE_ROWS, rows - page * PAGE_ROWS)),
      ),
    );
  }

  templateOf(template: IndexedTemplate, level: Level): number {
    const { templates, templateNumbers, exceeded } = this.dictionary;
    const { entries, levels } = templates;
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
    const numbers = templateNumbers[level] as Map<string, number>;
    const known = numbers.get(key);
    if (known !== undefined) return known;
    if (numbers.size >= TEMPLATES_PER_LEVEL_MAX) {
      exceeded.add('messages');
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
    const { types } = this.dictionary.templates;
    if (types.get(template)?.add(type) === undefined) types.set(template, new Set([type]));
  }

  /** Ignores the lines beyond `ROWS_MAX`. */
  add(template: number, writer: number, atMs: number, isContinuation: boolean): void {
    const at = this.dictionary.rows & (PAGE_ROWS - 1);
    if (at === 0) {
      if (!this.addPage()) return;
    } else if (at === this.page.times.length) this.growPage();
    this.page.times[at] = atMs;
    this.page.kinds[at] = (template << TEMPLATE_SHIFT) | (isContinuation ? CONTINUES : 0) | writer;
    this.dictionary.rows++;
  }

  /** Completes the last row. */
  addRequest({ trace, traceHash, status = 0, durationMs, bareDuration }: RequestFacts, endpoint: number): void {
    const { dictionary } = this;
    if (dictionary.rows >= ROWS_MAX) return;
    dictionary.hasRequests = true;
    const at = (dictionary.rows - 1) & (PAGE_ROWS - 1);
    const { requests, traces, durations } = this.page;
    requests[at] = (endpoint << STATUS_BITS) | status;
    if (traceHash !== undefined || trace !== undefined) traces[at] = traceHash ?? traceHashOf(trace as string);
    if (durationMs !== undefined) durations[at] = durationMs + 1;
    // A writer of whole numbers rounds its fast requests to 0, of which no multiple is slow.
    else if (bareDuration !== undefined) durations[at] = -(bareDuration || 1);
  }

  endpointOf(service: string, route: string): number {
    const { endpoints, endpointNumbers } = this.dictionary;
    const known = endpointNumbers.get(service)?.get(route);
    if (known !== undefined) return known;
    if (endpoints.length >= ENDPOINTS_MAX) return endpointNumbers.get(service)?.get('') ?? 0;
    // A slice would keep its whole block in memory.
    const endpoint = { service: ` ${service}`.slice(1), route: ` ${route}`.slice(1) };
    const byRoute = endpointNumbers.get(service) ?? new Map<string, number>();
    endpointNumbers.set(endpoint.service, byRoute.set(endpoint.route, endpoints.length));
    return endpoints.push(endpoint) - 1;
  }

  private addPage(): boolean {
    if (this.pages.length * PAGE_ROWS >= ROWS_MAX) {
      this.dictionary.exceeded.add('lines');
      return false;
    }
    this.page = newPage(this.pages.length === 0 ? this.firstRows : PAGE_ROWS);
    this.pages.push(this.page);
    return true;
  }

  private growPage(): void {
    const page = newPage(Math.min(PAGE_ROWS, GROWTH * this.page.times.length));
    for (const column of Object.keys(page) as (keyof IndexPage)[]) page[column].set(this.page[column]);
    this.page = page;
    this.pages[0] = page;
  }

  /** Shifts the times of one writer, once their year is known. */
  shift(writer: number, byMs: number): void {
    for (let row = 0; row < this.dictionary.rows; row++) {
      const { times, kinds } = this.pages[Math.floor(row / PAGE_ROWS)] as IndexPage;
      const at = row % PAGE_ROWS;
      if (((kinds[at] as number) & WRITER_MASK) === writer) times[at] = (times[at] as number) + byMs;
    }
  }
}
