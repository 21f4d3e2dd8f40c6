/**
 * Records the time, the writer and the message template of every line while logs are parsed, in 12 bytes per line.
 * The digest, and queries by time, node, level or template, scan this index and read only the lines that they return.
 *
 * The logs of a call share one index, in which each log has a range of rows. The pages are shared memory, so that a
 * server can keep them between calls without copying.
 */
import type { EventType } from '../event.ts';
import type { Level } from '../lines/level.ts';

export interface Templates {
  /** Masked messages; see `message-shape.ts`. */
  readonly texts: readonly string[];
  readonly levels: readonly Level[];
  /** The event types that formats recognized in the lines of a template. */
  readonly types: ReadonlyMap<number, ReadonlySet<EventType | 'identity'>>;
}

export interface IndexPage {
  /** By the writer's own clock; NaN before its first timestamp. */
  readonly times: Float64Array;
  /** The template, shifted left by `TEMPLATE_SHIFT`, the bit `CONTINUES`, and the writer. */
  readonly kinds: Uint32Array;
}

export const PAGE_ROWS = 65_536;
export const TEMPLATE_SHIFT = 15;
/** The line continues the previous record of its writer. */
export const CONTINUES = 1 << 14;
export const WRITER_MASK = CONTINUES - 1;
/** About 300 MB. */
export const ROWS_MAX = 384 * PAGE_ROWS;
/** Each level has its own limit, so that a flood of other messages cannot displace an error. */
export const TEMPLATES_PER_LEVEL_MAX = 20_000;
const LEVELS: readonly Level[] = [0, 1, 2, 3];
/** The first templates collect the lines beyond the limit, by level. */
export const OVERFLOW_TEMPLATES = LEVELS.length;

/** A limit beyond which the index is less exact. */
export type IndexLimit = 'lines' | 'messages' | 'sources';

export function pageOf(buffer: SharedArrayBuffer): IndexPage {
  return { times: new Float64Array(buffer, 0, PAGE_ROWS), kinds: new Uint32Array(buffer, 8 * PAGE_ROWS, PAGE_ROWS) };
}

export interface LineTable {
  readonly buffers: readonly SharedArrayBuffer[];
  readonly templates: Templates;
  readonly exceeded: ReadonlySet<IndexLimit>;
}

export class LineIndex implements LineTable {
  readonly buffers: SharedArrayBuffer[] = [];
  readonly templates = {
    texts: LEVELS.map(() => 'further messages'),
    levels: [...LEVELS],
    types: new Map<number, Set<EventType | 'identity'>>(),
  };
  readonly exceeded = new Set<IndexLimit>();
  rows = 0;
  /** A level before the timestamp is not part of the shape, so each level has its own templates. */
  private readonly templatesByShape = LEVELS.map(() => new Map<number, number>());
  private times: Float64Array = new Float64Array(0);
  private kinds: Uint32Array = new Uint32Array(0);

  templateOf(shapeKey: number, text: string, level: Level): number {
    const { texts, levels } = this.templates;
    const byShape = this.templatesByShape[level] as Map<number, number>;
    const known = byShape.get(shapeKey);
    if (known !== undefined) return known;
    if (byShape.size >= TEMPLATES_PER_LEVEL_MAX) {
      this.exceeded.add('messages');
      return level;
    }
    byShape.set(shapeKey, texts.length);
    levels.push(level);
    return texts.push(text) - 1;
  }

  addType(template: number, type: EventType | 'identity'): void {
    const { types } = this.templates;
    if (types.get(template)?.add(type) === undefined) types.set(template, new Set([type]));
  }

  /** Ignores the lines beyond `ROWS_MAX`. */
  add(template: number, writer: number, atMs: number, isContinuation: boolean): void {
    const at = this.rows & (PAGE_ROWS - 1);
    if (at === 0 && !this.addPage()) return;
    this.times[at] = atMs;
    this.kinds[at] = (template << TEMPLATE_SHIFT) | (isContinuation ? CONTINUES : 0) | writer;
    this.rows++;
  }

  /** Removes the rows from `row` on. */
  truncate(row: number): void {
    this.rows = row;
    this.buffers.length = Math.ceil(row / PAGE_ROWS);
    const last = this.buffers.at(-1);
    if (last !== undefined) ({ times: this.times, kinds: this.kinds } = pageOf(last));
  }

  private addPage(): boolean {
    if (this.rows >= ROWS_MAX) {
      this.exceeded.add('lines');
      return false;
    }
    const buffer = new SharedArrayBuffer(12 * PAGE_ROWS);
    this.buffers.push(buffer);
    ({ times: this.times, kinds: this.kinds } = pageOf(buffer));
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
