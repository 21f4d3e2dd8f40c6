/** Visits each record once, with the last exception of its stack trace. */
import { isFrame, lastCauseIn } from '../syntax/exception.ts';
import type { LineTemplate } from '../table/message-groups.ts';
import type { RecordTable } from '../table/record-table.ts';
import { RECORD_LINES_MAX } from '../table/scan-rows.ts';

/** Mutable, and valid only while it is visited. */
export interface WholeRecord {
  template: LineTemplate;
  position: number;
  timeMs: number;
  node: number;
  service: number;
  hasRoute: boolean;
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

/** The lines of several writers may alternate, so each writer has its own open record. */
export function scanRecords(
  table: RecordTable,
  visit: (record: WholeRecord) => void,
  period = table.incident.period,
): void {
  const { writers, fromMs, untilMs = 0 } = table.incident;
  // A period that excludes no dated record keeps the undated ones too.
  const isWhole =
    fromMs === undefined ||
    (period?.isDaily !== true && (period?.fromMs ?? 0) <= fromMs && (period?.untilMs ?? 0) >= untilMs);
  const open = writers.map(() => ({ isOpen: false, further: [] }) as unknown as OpenRecord);
  const ofLines = new Map<LineTemplate, string>();
  const ofTraces = new Map<string, string>();
  const close = (record: OpenRecord): void => {
    if (!record.isOpen) return;
    const { template, further } = record;
    const own = ofLines.get(template) ?? ownCauseOf(template);
    ofLines.set(template, own);
    record.cause = record.lines === 0 ? own : causeOf(template, further, ofTraces) || own;
    visit(record);
    record.isOpen = false;
    if (further.length > 0) further.length = 0;
  };
  table.scan(
    ({ template, position, timeMs, node, service, route, isContinuation }) => {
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
      record.hasRoute = route !== '';
    },
    isWhole ? undefined : period,
  );
  open.forEach(close);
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
