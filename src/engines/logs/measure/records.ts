/** Counts the records, and visits the notable ones with the last exception of their stack trace. */

import { isInPeriod, type Period } from '../model/period.ts';
import { isFrame, lastCauseIn } from '../syntax/exception.ts';
import { CONTINUES, STATUS_BITS, TEMPLATE_SHIFT, WRITER_MASK } from '../table/line-index.ts';
import type { LineTemplate } from '../table/message-groups.ts';
import type { RecordTable } from '../table/record-table.ts';
import { mayOverlap } from '../table/record-table.ts';
import type { RowBlock } from '../table/row-blocks.ts';
import { correctedMs, type IndexedWriter, RECORD_LINES_MAX, UNDATED } from '../table/scan-rows.ts';

/** Mutable, and valid only while it is visited. */
export interface WholeRecord {
  template: LineTemplate;
  position: number;
  timeMs: number;
  node: number;
  service: number;
  /** Masked like a template; an empty string if the record has none. */
  cause: string;
}

interface OpenRecord extends WholeRecord {
  isOpen: boolean;
  lines: number;
  /** The further lines, without frames. */
  readonly further: LineTemplate[];
}

/** The cache of causes is cleared when it reaches this size. */
const CACHED_MAX = 10_000;

/** A period that excludes no dated record keeps the undated ones too. */
function scannedPart(
  { incident: { fromMs, untilMs = 0 } }: RecordTable,
  period: Period | undefined,
): Period | undefined {
  const isWhole =
    fromMs === undefined ||
    (period?.isDaily !== true && (period?.fromMs ?? 0) <= fromMs && (period?.untilMs ?? 0) >= untilMs);
  return isWhole ? undefined : period;
}

export interface RecordCounts {
  records: number;
  /** The records that name a route. */
  routed: number;
  /** The nodes with a record of each service. */
  readonly members: readonly Set<number>[];
}

/** Counts the records of the selected period. `onRecord` receives the position of each. */
export function countHeads(table: RecordTable, onRecord?: (position: number) => void): RecordCounts {
  const period = scannedPart(table, table.incident.period);
  const counts = { records: 0, routed: 0, members: table.services.map(() => new Set<number>()) };
  for (const block of table.blocks)
    if (mayOverlap(block, period)) countBlock(block, period, table.serviceOfNode, counts, onRecord);
  return counts;
}

function countBlock(
  { log, page, from, until, origin }: RowBlock,
  period: Period | undefined,
  serviceOfNode: readonly number[],
  counts: RecordCounts,
  onRecord: ((position: number) => void) | undefined,
): void {
  const { times, kinds, requests } = page;
  const { isBlank, hasRoute, services } = log.table;
  let [records, routed, lastWriter, lastNamed] = [0, 0, -1, -1];
  for (let at = from; at < until; at++) {
    const kind = kinds[at] as number;
    if ((kind & CONTINUES) !== 0 || isBlank[kind >>> TEMPLATE_SHIFT] === 1) continue;
    if (period !== undefined) {
      const timeMs = correctedMs(times[at] as number, log.writers[kind & WRITER_MASK] as IndexedWriter);
      if (timeMs === UNDATED || !isInPeriod(period, timeMs)) continue;
    }
    const endpoint = (requests[at] as number) >>> STATUS_BITS;
    records++;
    routed += hasRoute[endpoint] as number;
    onRecord?.(origin + at);
    if ((kind & WRITER_MASK) === lastWriter && services[endpoint] === lastNamed) continue;
    lastWriter = kind & WRITER_MASK;
    lastNamed = services[endpoint] as number;
    const { node } = log.writers[lastWriter] as IndexedWriter;
    counts.members[lastNamed < 0 ? (serviceOfNode[node] as number) : lastNamed]?.add(node);
  }
  counts.records += records;
  counts.routed += routed;
}

/**
 * Visits the records that have an exception, several lines or a notable template. The lines of several writers may
 * alternate, so each writer has its own open record.
 */
export function scanRecords(
  table: RecordTable,
  isNotable: (template: LineTemplate) => boolean,
  visit: (record: WholeRecord) => void,
  period = table.incident.period,
): void {
  const { writers } = table.incident;
  const open = writers.map(() => ({ isOpen: false, further: [] }) as unknown as OpenRecord);
  const ofTraces = new Map<string, string>();
  const close = (record: OpenRecord): void => {
    if (!record.isOpen) return;
    const { template, further } = record;
    const own = ownCause(template);
    record.cause = record.lines === 0 ? own : causeOf(template, further, ofTraces) || own;
    visit(record);
    record.isOpen = false;
    if (further.length > 0) further.length = 0;
  };
  table.scan(
    ({ template, position, timeMs, node, service, isContinuation }) => {
      const record = open[node] as OpenRecord;
      if (isContinuation) {
        // A line that only some of these records have in a sample must not tell them apart.
        const isKept =
          record.isOpen &&
          ++record.lines <= RECORD_LINES_MAX &&
          table.weightAt(position) <= table.weightAt(record.position);
        if (isKept && template.role !== 'blank' && !isFrame(template.text)) record.further.push(template);
        return;
      }
      close(record);
      record.isOpen = template.role !== 'blank';
      record.lines = 0;
      record.template = template;
      record.position = position;
      record.timeMs = timeMs;
      record.node = node;
      record.service = service;
    },
    {
      period: scannedPart(table, period),
      templates: (each) => isNotable(each) || ownCause(each) !== '',
      withJoined: true,
    },
  );
  open.forEach(close);
}

const OWN_CAUSES = new WeakMap<LineTemplate, string>();

function ownCause(template: LineTemplate): string {
  if (!OWN_CAUSES.has(template)) OWN_CAUSES.set(template, ownCauseOf(template));
  return OWN_CAUSES.get(template) as string;
}

/** An informational line may only mention the name of an exception. */
function ownCauseOf({ text, error, cause, levelName }: LineTemplate): string {
  const isInformational = levelName === 'info' || levelName === 'debug';
  return cause ?? lastCauseIn(error) ?? (isInformational ? undefined : lastCauseIn(text)) ?? '';
}

function causeOf(head: LineTemplate, further: readonly LineTemplate[], cache: Map<string, string>): string {
  const text = [head.text, ...further.map(({ role, text }) => (role === 'detail' ? `  ${text}` : text))].join('\n');
  if (cache.size >= CACHED_MAX) cache.clear();
  const cause = cache.get(text) ?? lastCauseIn(text) ?? '';
  cache.set(text, cause);
  return cause;
}
