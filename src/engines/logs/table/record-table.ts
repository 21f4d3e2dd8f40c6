import { isPartialFile, weightOfFile } from '../../../kernel/telemetry.ts';
import { fileLocationOf } from '../input/log-parts.ts';
import { lastAtMost } from '../model/binary-search.ts';
import type { CitedLine } from '../model/event.ts';
import { isInPeriod, overlapsPeriod, type Period } from '../model/period.ts';
import type { Span } from '../model/time-index.ts';
import type { Level } from '../syntax/level.ts';
import { severityOf } from '../syntax/level.ts';
import {
  CONTINUES,
  type Endpoint,
  isSampled,
  type LineTable,
  PAGE_ROWS,
  STATUS_BITS,
  STATUS_MASK,
  TEMPLATE_SHIFT,
  WRITER_MASK,
} from './line-index.ts';
import { type LineTemplate, type Message, templatesByTable } from './message-groups.ts';
import {
  type Activity,
  BLOCK_ROWS,
  divideIntoBlocks,
  type RowBlock,
  type TableLog,
  type TableParts,
} from './row-blocks.ts';
import { correctedMs, type IndexedWriter, rowRangesOf, scanRows, UNDATED } from './scan-rows.ts';
import { servicesOf } from './service.ts';
import type { SourceLog } from './source-log.ts';
import type { Incident } from './timeline/incident.ts';
import { UNDATED_MS } from './timeline/log-times.ts';

/** Mutable, and valid only while it is visited. */
export interface RecordView {
  /** Identifies the line among those of all logs. */
  position: number;
  timeMs: number;
  node: number;
  /** An index into `services`. */
  service: number;
  /** Undefined for a stack frame, and for a line that only reports a request. */
  message: Message | undefined;
  template: LineTemplate;
  isContinuation: boolean;
  /** The status of a request raises its level. */
  level: Level;
  /** These are 0 if the line has none. A trace is a hash of its id. */
  status: number;
  trace: number;
  /** Negative if the line has none. */
  durationMs: number;
  /** A duration whose unit is unknown; 0 if the line has none. */
  bareDuration: number;
  route: string;
}

/** A scan visits the rows that meet all conditions. Testing one costs a few percent of visiting it. */
export interface Selection {
  readonly period?: Period | undefined;
  readonly nodes?: ((node: number) => boolean) | undefined;
  readonly templates?: ((template: LineTemplate) => boolean) | undefined;
  /** Selects the rows of a record with several lines, whatever their templates are. */
  readonly withJoined?: boolean;
  /** Selects an even sample of the traces instead, whatever their templates are. */
  readonly traceStride?: number;
}

export class RecordTable {
  readonly services: string[] = [];
  /** The service of most records of each node. */
  readonly serviceOfNode: number[];
  /** From the first to the last line of each service's nodes. */
  readonly spanOfService: readonly Span[];
  readonly incident: Incident;
  readonly lines: number;
  /** The largest number of records for which one stands; 1 unless a file is a sample. */
  readonly weightMax: number;
  private readonly weights: ReadonlyMap<string, number>;
  readonly blocks: readonly RowBlock[];
  /** By node. */
  readonly activities: readonly Activity[];
  /** The positions of the records whose status another record has too. It counts there. */
  readonly echoes: ReadonlySet<number> = new Set();
  private readonly logs: readonly TableLog[];

  constructor(incident: Incident) {
    this.incident = incident;
    this.weights = new Map(incident.logs.flatMap(({ parts }) => parts.map(({ name }) => [name, weightOfFile(name)])));
    this.weightMax = this.weights.values().reduce((most, each) => Math.max(most, each), 1);
    const numbers = new Map<string, number>();
    const numberOf = (name: string): number => {
      if (!numbers.has(name)) numbers.set(name, this.services.push(name) - 1);
      return numbers.get(name) as number;
    };
    const derived = servicesOf(incident.writers.map(({ name }) => name));
    this.serviceOfNode = incident.writers.map(({ writer }, node) =>
      numberOf(writer.service || (derived[node] as string)),
    );
    const spans = this.services.map(() => ({ fromMs: Number.POSITIVE_INFINITY, untilMs: UNDATED_MS }));
    for (const [node, { firstMs = Number.POSITIVE_INFINITY, lastMs = UNDATED_MS }] of incident.writers.entries()) {
      const span = spans[this.serviceOfNode[node] as number] as (typeof spans)[number];
      span.fromMs = Math.min(span.fromMs, firstMs);
      span.untilMs = Math.max(span.untilMs, lastMs);
    }
    this.spanOfService = spans;
    const tables = new Map(
      [...templatesByTable(incident)].map(([table, templates]) => {
        const { pages, endpoints } = table;
        const services = Int32Array.from(endpoints, ({ service }) => (service === '' ? -1 : numberOf(service)));
        const isBlank = Uint8Array.from(templates, ({ role }) => Number(role === 'blank'));
        const hasRoute = Uint8Array.from(endpoints, ({ route }) => Number(route !== ''));
        return [table, { pages, levels: table.templates.levels, templates, endpoints, services, isBlank, hasRoute }];
      }),
    );
    let rows = 0;
    this.logs = rowRangesOf(incident).flatMap((range, source) => {
      const table = tables.get(incident.logs[source]?.rows.table as LineTable);
      if (table === undefined || range.until === range.from || range.writers.some(({ node }) => node < 0)) return [];
      rows += range.until - range.from;
      return [{ ...range, table, source, rowsBefore: rows - (range.until - range.from) }];
    });
    this.lines = rows;
    const { blocks, activities } = divideIntoBlocks(this.logs, incident.writers.length);
    this.blocks = blocks;
    this.activities = activities;
    const failures = [...tables.values()].flatMap(({ templates }) => templates.filter(({ failure }) => failure > 0));
    if (new Set(failures.map(({ levelName }) => severityOf(levelName) >= 2)).size > 1)
      this.echoes = findEchoedStatuses((visit) => this.scan(visit, { templates: mayHaveFailed }));
  }

  get hasRequests(): boolean {
    return this.incident.logs.some(({ requests }) => requests > 0);
  }

  get hasTraces(): boolean {
    return this.incident.logs.some(({ traced }) => traced > 0);
  }

  /** Visits the lines log by log, and not in time order. */
  scan(visit: (record: RecordView) => void, selection: Selection = {}): void {
    const { period, nodes, templates = () => true } = selection;
    const view = {
      position: 0,
      timeMs: Number.NaN,
      node: 0,
      service: 0,
      message: undefined,
      template: this.logs[0]?.table.templates[0],
      isContinuation: false,
      level: 0,
      status: 0,
      trace: 0,
      durationMs: Number.NaN,
      bareDuration: Number.NaN,
      route: '',
    } as RecordView;
    const places = new Uint16Array(BLOCK_ROWS);
    const masks = new Map<TableParts, Uint8Array>();
    let [log, isSelected]: [TableLog?, boolean?] = [];
    for (const block of this.blocks) {
      if (block.log !== log)
        [log, isSelected] = [block.log, nodes === undefined || block.log.writers.some(({ node }) => nodes(node))];
      if (!isSelected || !mayOverlap(block, period)) continue;
      if (!masks.has(log.table))
        masks.set(
          log.table,
          Uint8Array.from(log.table.templates, (each) => Number(templates(each))),
        );
      const count = selectRows(block, masks.get(log.table) as Uint8Array, selection, places);
      for (let each = 0; each < count; each++)
        if (this.read(block, places[each] as number, selection, view)) visit(view);
    }
  }

  /** Returns false if the row is outside the period or the nodes. */
  private read({ log, page, origin }: RowBlock, at: number, { period, nodes }: Selection, view: RecordView): boolean {
    const { levels, templates, endpoints, services } = log.table;
    const kind = page.kinds[at] as number;
    const writer = log.writers[kind & WRITER_MASK] as IndexedWriter;
    const timeMs = correctedMs(page.times[at] as number, writer);
    if (period !== undefined && (timeMs === UNDATED || !isInPeriod(period, timeMs))) return false;
    const request = page.requests[at] as number;
    const named = services[request >>> STATUS_BITS] as number;
    const status = request & STATUS_MASK;
    const duration = page.durations[at] as number;
    const template = templates[kind >>> TEMPLATE_SHIFT] as LineTemplate;
    view.position = origin + at;
    view.timeMs = timeMs;
    view.node = writer.node;
    view.service = named < 0 ? (this.serviceOfNode[writer.node] as number) : named;
    view.isContinuation = (kind & CONTINUES) !== 0;
    view.status = status >= 400 && this.echoes.has(origin + at) ? 0 : status;
    view.template = template;
    view.message = template.message;
    view.level = levels[kind >>> TEMPLATE_SHIFT] as Level;
    view.trace = (page.traces[at] as number) | 0;
    view.durationMs = duration - 1;
    view.bareDuration = duration < 0 ? -duration : 0;
    view.route = (endpoints[request >>> STATUS_BITS] as Endpoint).route;
    return nodes === undefined || log.writers.length === 1 || nodes(writer.node);
  }

  lineAt(position: number): CitedLine {
    const log = this.logs[lastAtMost(this.logs, ({ rowsBefore }) => rowsBefore, position)] as TableLog;
    const line = { source: log.source, line: position - log.rowsBefore + 1, node: 0, timeMs: 0 };
    const from = log.from + line.line - 1;
    scanRows(log.table, { from, until: from + 1, writers: log.writers }, {}, (_row, timeMs, _template, node) => {
      line.node = node;
      line.timeMs = timeMs === UNDATED ? UNDATED_MS : timeMs;
    });
    return line;
  }

  weightOf({ source, line }: Pick<CitedLine, 'source' | 'line'>): number {
    return this.weights.get(fileLocationOf(this.incident.logs[source] as SourceLog, line).source) ?? 1;
  }

  weightAt(position: number): number {
    return this.weightMax === 1 ? 1 : this.weightOf(this.lineAt(position));
  }

  /** Whether the log of this node is a sample or was cut, so that a missing line means nothing. */
  isPartial(node: number): boolean {
    const { writers, logs } = this.incident;
    return (writers[node]?.sources ?? []).some((source) => logs[source]?.parts.some(({ name }) => isPartialFile(name)));
  }

  hasTrace({ source, line }: CitedLine): boolean {
    const log = this.logs.find((each) => each.source === source);
    const row = (log?.from ?? 0) + line - 1;
    return (log?.table.pages[Math.floor(row / PAGE_ROWS)]?.traces[row % PAGE_ROWS] ?? 0) !== 0;
  }

  serviceNameOf(node: number): string {
    return this.services[this.serviceOfNode[node] ?? -1] ?? '';
  }
}

/** The lines beyond the limit on templates may have any status. */
export function mayHaveFailed({ failure, isOverflow }: LineTemplate): boolean {
  return failure > 0 || isOverflow;
}

export function mayOverlap(block: RowBlock, period: Period | undefined): boolean {
  return period === undefined || (block.fromMs <= block.untilMs && overlapsPeriod(period, block));
}

/** Writes the places of the selected rows into `places`, and returns their number. */
function selectRows(
  block: RowBlock,
  mask: Uint8Array,
  { withJoined, traceStride = 0 }: Selection,
  places: Uint16Array,
): number {
  const { page, from, until } = block;
  const { kinds, traces } = page;
  const joined = withJoined === true ? block.joined : undefined;
  let count = 0;
  if (traceStride > 0) {
    for (let at = from; at < until; at++) if (isSampled(traces[at] as number, traceStride)) places[count++] = at;
    return count;
  }
  for (let at = from; at < until; at++)
    if (mask[(kinds[at] as number) >>> TEMPLATE_SHIFT] === 1 || (joined !== undefined && joined[at - from] === 1))
      places[count++] = at;
  return count;
}

type StatusRecord = Readonly<Record<'status' | 'node' | 'position' | 'timeMs', number>> & {
  readonly template: LineTemplate;
  readonly isContinuation: boolean;
};

const SAME_REQUEST_MS = 1000;

/**
 * Returns the positions of the error records that repeat the status of a request, which the service also logs as a request.
 * Each pairs with one record of a lower level that has the same source and status.
 */
function findEchoedStatuses(scan: (visit: (record: StatusRecord) => void) => void): ReadonlySet<number> {
  const echoes = new Set<number>();
  /** The unpaired records of a source and status. All are errors, or none is. */
  const open = new Map<number, { isError: boolean; records: { position: number; timeMs: number }[] }>();
  scan(({ status, node, position, timeMs, template, isContinuation }) => {
    if (status < 400 || isContinuation) return;
    const isError = severityOf(template.levelName) >= 2;
    const own = open.get(1000 * node + status) ?? { isError, records: [] };
    open.set(1000 * node + status, own);
    while (timeMs - (own.records[0]?.timeMs ?? timeMs) > SAME_REQUEST_MS) own.records.shift();
    const other = own.isError === isError ? undefined : own.records.shift();
    if (other !== undefined) return void echoes.add(isError ? position : other.position);
    own.isError = isError;
    own.records.push({ position, timeMs });
  });
  return echoes;
}
