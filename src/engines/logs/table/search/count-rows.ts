/** Groups the records by the columns that a query reads, in one pass over the index. */

import { isInPeriod, type Period } from '../../model/period.ts';
import type { IndexedLog, IndexedLogs } from '../indexed-logs.ts';
import {
  CONTINUES,
  type IndexPage,
  PAGE_ROWS,
  STATUS_BITS,
  STATUS_MASK,
  TEMPLATE_SHIFT,
  WRITER_MASK,
} from '../line-index.ts';
import { correctedMs, type IndexedWriter, UNDATED } from '../scan-rows.ts';
import { cellsOf } from './index-rows.ts';
import { formatTime, type Head, namesOf, type Row } from './record-rows.ts';

const GROUPED_COLUMNS = ['time', 'source', 'service', 'level', 'template', 'status', 'duration_ms', 'route'];
/** More groups save little. */
const GROUPS_MAX = 2 ** 19;

interface Group extends Head {
  readonly log: IndexedLog;
  records: number;
  firstMs: number;
  lastMs: number;
}

/**
 * Each row has the columns of its first record, and then the number of its records and their first and last time. `time`
 * tells records apart only in steps of `stepMs`. Returns undefined if the columns have too many values.
 */
export function countRows(
  logs: IndexedLogs,
  period: Period | undefined,
  columns: readonly string[],
  stepMs: number,
): { readonly rows: readonly Row[]; readonly records: number } | undefined {
  if (!columns.every((column) => GROUPED_COLUMNS.includes(column))) return undefined;
  const groups = new Groups(logs, period, columns, stepMs);
  for (const log of logs.logs)
    for (let row = log.firstRow; row < log.firstRow + log.rows; row += PAGE_ROWS)
      if (!groups.addPage(log, row)) return undefined;
  const cells = cellsOf(logs);
  const rows = groups.all.map((group) => [
    ...columns.map((column) => cells[column]?.(group, group.log) ?? null),
    group.records,
    formatTime(group.firstMs),
    group.firstMs === UNDATED ? null : formatTime(group.lastMs),
  ]);
  return { rows, records: groups.all.reduce((sum, { records }) => sum + records, 0) };
}

/** Gives equal values the same number. */
function numbered(values: readonly unknown[], numbers = new Map<unknown, number>()): Int32Array {
  return Int32Array.from(values, (value) => numbers.get(value) ?? numbers.set(value, numbers.size).size - 1);
}

/** A hash table with open addressing, because a map would need a string for each record. */
class Groups {
  readonly all: Group[] = [];
  private readonly logs: IndexedLogs;
  private readonly period: Period | undefined;
  private readonly stepMs: number;
  /** The parts of a key by template, node and endpoint. They are 0 if the query does not read them. */
  private readonly parts: Record<'message' | 'source' | 'ownService' | 'service' | 'route', Int32Array>;
  private readonly statusMask: number;
  private readonly durationMask: number;
  /** Each place has the number of its group plus 1. */
  private readonly places = new Int32Array(2 * GROUPS_MAX);
  private readonly keys = new Int32Array(KEY_WORDS * GROUPS_MAX);

  constructor(logs: IndexedLogs, period: Period | undefined, columns: readonly string[], stepMs: number) {
    const { templates, texts, endpoints } = logs;
    const { sources, services } = namesOf(logs);
    const ifRead = (column: string, value = ''): string => (columns.includes(column) ? value : '');
    const serviceNumbers = new Map<unknown, number>([['', 0]]);
    this.logs = logs;
    this.period = period;
    this.stepMs = stepMs;
    this.parts = {
      message: numbered(
        templates.entries.map(({ role, levelName }, at) =>
          role === 'blank' ? undefined : `${ifRead('level', levelName)} ${ifRead('template', texts.templates[at])}`,
        ),
        new Map([[undefined, 0]]),
      ),
      source: numbered(sources.map((source) => ifRead('source', source))),
      ownService: numbered(
        services.map((service) => ifRead('service', service)),
        serviceNumbers,
      ),
      service: numbered(
        endpoints.map(({ service }) => ifRead('service', service)),
        serviceNumbers,
      ),
      route: numbered(endpoints.map(({ route }) => ifRead('route', route))),
    };
    this.statusMask = columns.includes('status') ? STATUS_MASK : 0;
    this.durationMask = columns.includes('duration_ms') ? -1 : 0;
  }

  /** Returns false if the table is full. */
  addPage(log: IndexedLog, first: number): boolean {
    const { all, places, keys, period, stepMs, statusMask, durationMask } = this;
    const { message: messages, source: sources, ownService, service: services, route } = this.parts;
    const { times, kinds, requests, durations } = this.logs.pages[first / PAGE_ROWS] as IndexPage;
    const durationBits = new Int32Array(durations.buffer, durations.byteOffset, durations.length);
    for (let at = 0, used = Math.min(PAGE_ROWS, log.firstRow + log.rows - first); at < used; at++) {
      const kind = kinds[at] as number;
      const message = messages[kind >>> TEMPLATE_SHIFT] as number;
      if ((kind & CONTINUES) !== 0 || message === 0) continue;
      const writer = log.writers[kind & WRITER_MASK] as IndexedWriter;
      const timeMs = correctedMs(times[at] as number, writer);
      if (period !== undefined && (timeMs === UNDATED || !isInPeriod(period, timeMs))) continue;
      const endpoint = (requests[at] as number) >>> STATUS_BITS;
      const source = sources[writer.node] as number;
      const service = (services[endpoint] as number) || (ownService[writer.node] as number);
      const request = ((route[endpoint] as number) << STATUS_BITS) | ((requests[at] as number) & statusMask);
      const duration = durationMask && (durationBits[at] as number);
      const step = timeMs === UNDATED ? -1 : Math.floor(timeMs / stepMs) | 0;
      const hash = mix(mix(mix(mix(mix(message, source), service), request), duration), step);
      let place = hash & (places.length - 1);
      let number = (places[place] as number) - 1;
      for (; number >= 0; number = (places[place] as number) - 1) {
        const key = KEY_WORDS * number;
        if (
          keys[key] === message &&
          keys[key + 1] === source &&
          keys[key + 2] === service &&
          keys[key + 3] === request &&
          keys[key + 4] === duration &&
          keys[key + 5] === step
        )
          break;
        place = (place + 1) & (places.length - 1);
      }
      if (number < 0) {
        if (all.length === GROUPS_MAX) return false;
        keys.set([message, source, service, request, duration, step], KEY_WORDS * all.length);
        places[place] = all.push({
          log,
          row: first + at,
          timeMs,
          template: kind >>> TEMPLATE_SHIFT,
          node: writer.node,
          records: 1,
          firstMs: timeMs,
          lastMs: timeMs,
        });
        continue;
      }
      const group = all[number] as Group;
      group.records++;
      if (timeMs < group.firstMs) group.firstMs = timeMs;
      if (timeMs > group.lastMs) group.lastMs = timeMs;
    }
    return true;
  }
}

const KEY_WORDS = 6;

function mix(hash: number, value: number): number {
  const product = Math.imul(hash ^ (hash >>> 15), 0x9e3779b1) + Math.imul(value, 0x85ebca6b);
  return product ^ (product >>> 13);
}
