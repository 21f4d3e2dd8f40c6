/**
 * Records the time, the writer and the message template of every line while logs are parsed, in 12 bytes per line.
 * The digest, and queries by time, node, level or template, scan this index and read only the lines that they return.
 *
 * The logs of a call share one index, in which each log has a range of rows. The pages are shared memory, so that a
 * server can keep them between calls without copying.
 */
import type { Level } from '../lines/level.ts';

export interface Templates {
  /** Masked messages; see `message-shape.ts`. */
  readonly texts: readonly string[];
  readonly levels: readonly Level[];
}

export interface IndexPage {
  /** By the writer's own clock; NaN before its first timestamp. */
  readonly times: Float64Array;
  /** The template, shifted left by `WRITER_BITS`, and the writer. */
  readonly kinds: Uint32Array;
}

export const PAGE_ROWS = 65_536;
export const WRITER_BITS = 8;
export const WRITER_MASK = 0xff;
/** About 300 MB. */
export const ROWS_MAX = 384 * PAGE_ROWS;
const TEMPLATES_MAX = 100_000;
const TEMPLATE_LENGTH_MAX = 500;
const LEVELS: readonly Level[] = [0, 1, 2, 3];
/** The first templates collect the lines beyond `TEMPLATES_MAX`, by level. */
export const OVERFLOW_TEMPLATES = LEVELS.length;

export function pageOf(buffer: SharedArrayBuffer): IndexPage {
  return { times: new Float64Array(buffer, 0, PAGE_ROWS), kinds: new Uint32Array(buffer, 8 * PAGE_ROWS, PAGE_ROWS) };
}

export interface LineTable {
  readonly buffers: readonly SharedArrayBuffer[];
  readonly templates: Templates;
}

export class LineIndex implements LineTable {
  readonly buffers: SharedArrayBuffer[] = [];
  readonly templates = { texts: LEVELS.map(() => ''), levels: [...LEVELS] };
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
    if (texts.length >= TEMPLATES_MAX) return level;
    byShape.set(shapeKey, texts.length);
    levels.push(level);
    return texts.push(text.slice(0, TEMPLATE_LENGTH_MAX)) - 1;
  }

  /** Ignores the lines beyond `ROWS_MAX`. */
  add(template: number, writer: number, atMs: number): void {
    const at = this.rows & (PAGE_ROWS - 1);
    if (at === 0 && !this.addPage()) return;
    this.times[at] = atMs;
    this.kinds[at] = (template << WRITER_BITS) | writer;
    this.rows++;
  }

  private addPage(): boolean {
    if (this.rows >= ROWS_MAX) return false;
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
