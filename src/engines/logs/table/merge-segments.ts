/**
 * Joins the segments of a call into one index. Each log keeps its pages, so its rows begin at a multiple of `PAGE_ROWS`.
 * The templates are generalized once more, because a name may have few values in each log and many in all.
 */
import type { Explanation } from '../model/event.ts';
import type { Level } from '../syntax/level.ts';
import {
  LineIndex,
  type LineTable,
  OVERFLOW_TEMPLATES,
  PAGE_ROWS,
  ROWS_MAX,
  STATUS_BITS,
  TEMPLATE_SHIFT,
} from './line-index.ts';
import type { SourceLog } from './source-log.ts';

export class MergedIndex {
  private readonly index = new LineIndex();
  readonly table: LineTable = this.index.table;
  rows = 0;
  private readonly explanations = new Map<string, Explanation>();

  /** Renumbers the rows of the log in place. The order of the logs decides the numbers. */
  add(log: SourceLog): SourceLog {
    const { index } = this;
    const { pages, templates, endpoints, exceeded } = log.rows.table;
    const rows = Math.min(log.rows.until, ROWS_MAX - this.rows);
    const from = index.pages.length * PAGE_ROWS;
    for (const limit of rows < log.rows.until ? [...exceeded, 'lines' as const] : exceeded)
      index.dictionary.exceeded.add(limit);
    const templateNumbers = Uint32Array.from(templates.entries, (entry, own) =>
      own < OVERFLOW_TEMPLATES ? own : index.templateOf(entry, templates.levels[own] as Level),
    );
    for (const [own, types] of templates.types)
      for (const type of types) index.addType(templateNumbers[own] as number, type);
    const endpointNumbers = Uint32Array.from(
      endpoints,
      ({ service, route }, own) => own && index.endpointOf(service, route),
    );
    for (const [number, page] of pages.slice(0, Math.ceil(rows / PAGE_ROWS)).entries()) {
      const used = Math.min(PAGE_ROWS, rows - number * PAGE_ROWS);
      renumber(page.kinds, used, TEMPLATE_SHIFT, templateNumbers);
      if (endpoints.length > 1) renumber(page.requests, used, STATUS_BITS, endpointNumbers);
      index.pages.push(page);
    }
    this.rows += rows;
    this.shareExplanations(log);
    return { ...log, rows: { ...log.rows, table: this.table, from, until: from + rows } };
  }

  /** The diagnosis compares explanations by identity, which a segment from the cache or from a thread has lost. */
  private shareExplanations({ events }: SourceLog): void {
    for (const [explanation, same] of Map.groupBy(events, ({ details }) => details.explanation)) {
      if (explanation === undefined) continue;
      const key = JSON.stringify(explanation);
      if (!this.explanations.has(key)) this.explanations.set(key, explanation);
      for (const { details } of same) Object.assign(details, { explanation: this.explanations.get(key) });
    }
  }
}

function renumber(column: Uint32Array, rows: number, shift: number, numbers: Uint32Array): void {
  const rest = (1 << shift) - 1;
  for (let at = 0; at < rows; at++) {
    const value = column[at] as number;
    column[at] = ((numbers[value >>> shift] as number) << shift) | (value & rest);
  }
}
