/** The records of all logs of an incident, as the line index has them, with their messages and services. */

import { isPartialFile, weightOfFile } from '../../../kernel/telemetry.ts';
import { fileLocationOf } from '../input/log-parts.ts';
import { lastAtMost } from '../model/binary-search.ts';
import type { CitedLine } from '../model/event.ts';
import { isInPeriod, type Period } from '../model/period.ts';
import type { Span } from '../model/time-index.ts';
import type { Level } from '../syntax/level.ts';
import { severityOf } from '../syntax/level.ts';
import { findEchoedStatuses } from './echoed-statuses.ts';
import {
  CONTINUES,
  type Endpoint,
  type IndexPage,
  type LineTable,
  PAGE_ROWS,
  pageOf,
  STATUS_BITS,
  TEMPLATE_SHIFT,
  WRITER_MASK,
} from './line-index.ts';
import { type LineTemplate, type Message, templatesByTable } from './message-groups.ts';
import {
  correctedMs,
  type IndexedRows,
  type IndexedWriter,
  type RowRange,
  rowRangesOf,
  scanRows,
  UNDATED,
} from './scan-rows.ts';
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

interface IndexedLog extends RowRange, IndexedRows {
  readonly source: number;
  /** The number of rows in the earlier logs. */
  readonly rowsBefore: number;
  readonly templates: readonly LineTemplate[];
  readonly endpoints: readonly Endpoint[];
  /** By endpoint; -1 if it names no service. */
  readonly services: readonly number[];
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
  private readonly logs: readonly IndexedLog[];
  private readonly echoes: ReadonlySet<number> = new Set();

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
        const { buffers, endpoints } = table;
        const services = endpoints.map(({ service }) => (service === '' ? -1 : numberOf(service)));
        return [table, { pages: buffers.map(pageOf), levels: table.templates.levels, templates, endpoints, services }];
      }),
    );
    let rows = 0;
    this.logs = rowRangesOf(incident).flatMap((range, source) => {
      const table = tables.get(incident.logs[source]?.rows.table as LineTable);
      if (table === undefined || range.until === range.from || range.writers.some(({ node }) => node < 0)) return [];
      rows += range.until - range.from;
      return [{ ...range, ...table, source, rowsBefore: rows - (range.until - range.from) }];
    });
    this.lines = rows;
    const failures = [...tables.values()].flatMap(({ templates }) => templates.filter(({ failure }) => failure > 0));
    if (new Set(failures.map(({ levelName }) => severityOf(levelName) >= 2)).size > 1)
      this.echoes = findEchoedStatuses((visit) => this.scan(visit));
  }

  get hasRequests(): boolean {
    return this.incident.logs.some(({ requests }) => requests > 0);
  }

  get hasTraces(): boolean {
    return this.incident.logs.some(({ traced }) => traced > 0);
  }

  /** Visits the lines log by log, and not in time order. */
  scan(visit: (record: RecordView) => void, period?: Period): void {
    const { serviceOfNode } = this;
    const view = {
      position: 0,
      timeMs: 0,
      node: 0,
      service: 0,
      message: undefined,
      template: this.logs[0]?.templates[0],
      isContinuation: false,
      level: 0,
      status: 0,
      trace: 0,
      durationMs: -1,
      bareDuration: 0,
      route: '',
    } as RecordView;
    for (const log of this.logs) scanLog(log, serviceOfNode, this.echoes, view, visit, period);
  }

  lineAt(position: number): CitedLine {
    const log = this.logs[lastAtMost(this.logs, ({ rowsBefore }) => rowsBefore, position)] as IndexedLog;
    const line = { source: log.source, line: position - log.rowsBefore + 1, node: 0, timeMs: 0 };
    const from = log.from + line.line - 1;
    scanRows(log, { from, until: from + 1, writers: log.writers }, {}, (_row, timeMs, _template, node) => {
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
    return (log?.pages[Math.floor(row / PAGE_ROWS)]?.traces[row % PAGE_ROWS] ?? 0) !== 0;
  }

  serviceNameOf(node: number): string {
    return this.services[this.serviceOfNode[node] ?? -1] ?? '';
  }
}

/** Every measurement passes each row through this loop, so it does not use `scanRows` and its second call per row. */
function scanLog(
  { pages, levels, templates, endpoints, services, rowsBefore, from, until, writers }: IndexedLog,
  serviceOfNode: readonly number[],
  echoes: ReadonlySet<number>,
  view: RecordView,
  visit: (record: RecordView) => void,
  period: Period | undefined,
): void {
  for (let row = from; row < until;) {
    const { times, kinds, requests, traces, durations } = pages[Math.floor(row / PAGE_ROWS)] as IndexPage;
    const pageEnd = Math.min(until, row - (row % PAGE_ROWS) + PAGE_ROWS);
    for (; row < pageEnd; row++) {
      const at = row & (PAGE_ROWS - 1);
      const kind = kinds[at] as number;
      const writer = writers[kind & WRITER_MASK] as IndexedWriter;
      const timeMs = correctedMs(times[at] as number, writer);
      if (period !== undefined && (timeMs === UNDATED || !isInPeriod(period, timeMs))) continue;
      const request = requests[at] as number;
      const endpoint = request >>> STATUS_BITS;
      const named = services[endpoint] as number;
      const duration = durations[at] as number;
      view.position = rowsBefore + row - from;
      view.timeMs = timeMs;
      view.node = writer.node;
      view.service = named < 0 ? (serviceOfNode[writer.node] as number) : named;
      view.isContinuation = (kind & CONTINUES) !== 0;
      view.status = request & ((1 << STATUS_BITS) - 1);
      if (view.status >= 400 && echoes.has(view.position)) view.status = 0;
      view.template = templates[kind >>> TEMPLATE_SHIFT] as LineTemplate;
      view.message = view.template.message;
      view.level = levels[kind >>> TEMPLATE_SHIFT] as Level;
      view.trace = (traces[at] as number) | 0;
      view.durationMs = duration - 1;
      view.bareDuration = duration < 0 ? -duration : 0;
      view.route = (endpoints[endpoint] as Endpoint).route;
      visit(view);
    }
  }
}
