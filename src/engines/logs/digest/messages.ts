/**
 * Groups the indexed lines by message, and sorts the lines of each message by time. A line takes 8 bytes: one number
 * holds its time and its row, so that a native sort orders both.
 */
import type { Span } from '../analysis/time-index.ts';
import type { CitedLine, EventType } from '../event.ts';
import type { Level } from '../lines/level.ts';
import { type LineTable, pageOf } from '../query/line-index.ts';
import { type IndexedRows, type RowRange, rowRangesOf, scanRows, UNDATED } from '../query/scan-rows.ts';
import { collapseMasks, groupTemplates } from '../query/template-groups.ts';
import type { Incident } from '../timeline/incident.ts';
import { UNDATED_MS } from '../timeline/log-times.ts';

export interface Message {
  /** The constant words. */
  readonly text: string;
  readonly level: Level;
  /** The event types that formats recognized in these lines. */
  readonly types: Set<EventType | 'identity'>;
  readonly nodes: Set<number>;
  count: number;
}

/** The lines of one message, oldest first. */
export interface MessageLines extends Span {
  readonly message: Message;
  readonly timeAt: (position: number) => number;
  readonly lineAt: (position: number) => CitedLine;
}

/** Above `ROWS_MAX`, which leaves 28 bits for the time: milliseconds for three days, and coarser steps beyond. */
const ROWS = 2 ** 25;
const TIME_STEPS = 2 ** 28 - 1;

interface IndexedLog extends RowRange, IndexedRows {
  readonly source: number;
  /** The number of rows in the earlier logs. */
  readonly rowsBefore: number;
  /** By template. */
  readonly messages: readonly (Message | undefined)[];
}

/** The span of each result is that of the logs that contain the message. */
export function collectMessages(incident: Incident): readonly MessageLines[] {
  const logs = indexedLogs(incident);
  const span = { fromMs: Number.POSITIVE_INFINITY, untilMs: Number.NEGATIVE_INFINITY };
  const found = new Map<Message, number>();
  const scan = (visit: (message: Message, row: number, timeMs: number, node: number) => void): void => {
    for (const log of logs)
      scanRows(log, log, {}, (row, timeMs, template, node) => {
        const message = log.messages[template];
        if (message !== undefined) visit(message, log.rowsBefore + row - log.from, timeMs, node);
      });
  };
  scan((message, _, timeMs, node) => {
    if (message.count++ === 0) found.set(message, 0);
    message.nodes.add(node);
    if (timeMs < span.fromMs) span.fromMs = timeMs;
    if (timeMs > span.untilMs && timeMs !== UNDATED) span.untilMs = timeMs;
  });
  let rows = 0;
  for (const message of found.keys()) {
    found.set(message, rows);
    rows += message.count;
  }
  const keys = new Float64Array(rows);
  const stepMs = Math.max(1, (span.untilMs - span.fromMs) / TIME_STEPS);
  scan((message, row, timeMs) => {
    const at = found.get(message) as number;
    found.set(message, at + 1);
    keys[at] = (timeMs === UNDATED ? 0 : Math.floor((timeMs - span.fromMs) / stepMs)) * ROWS + row;
  });
  return [...found].map(([message, end]) => {
    const own = keys.subarray(end - message.count, end).sort();
    const writers = [...message.nodes].map((node) => incident.writers[node]);
    const isDated = writers.some((writer) => writer?.firstMs !== undefined);
    return {
      message,
      fromMs: Math.min(...writers.map((writer) => writer?.firstMs ?? Number.POSITIVE_INFINITY)),
      untilMs: Math.max(...writers.map((writer) => writer?.lastMs ?? UNDATED_MS)),
      timeAt: (at) => (isDated ? span.fromMs + Math.floor((own[at] as number) / ROWS) * stepMs : UNDATED_MS),
      lineAt: (at) => lineOf((own[at] as number) % ROWS, logs),
    };
  });
}

function lineOf(position: number, logs: readonly IndexedLog[]): CitedLine {
  const log = logs.findLast(({ rowsBefore }) => rowsBefore <= position) as IndexedLog;
  const line = { source: log.source, line: position - log.rowsBefore + 1, node: 0, timeMs: 0 };
  const from = log.from + line.line - 1;
  scanRows(log, { from, until: from + 1, writers: log.writers }, {}, (_row, timeMs, _template, node) => {
    line.node = node;
    line.timeMs = timeMs === UNDATED ? UNDATED_MS : timeMs;
  });
  return line;
}

function indexedLogs(incident: Incident): readonly IndexedLog[] {
  const messages = messagesByTemplate(incident);
  let rows = 0;
  return rowRangesOf(incident).flatMap((range, source) => {
    const table = incident.logs[source]?.rows.table as LineTable;
    if (range.until === range.from || range.writers.some(({ node }) => node < 0)) return [];
    const index = { pages: table.buffers.map(pageOf), levels: table.templates.levels };
    const rowsBefore = rows;
    rows += range.until - range.from;
    return [{ ...range, ...index, source, rowsBefore, messages: messages.get(table) ?? [] }];
  });
}

/** A stack frame or a detail belongs to the line before it. */
const CONTINUATION = /^\s{2,}|^\t|^\W*$|^\s*(?:at |\.\.\. )|\b(?:DETAIL|HINT|STATEMENT|CONTEXT|QUERY): {2}/;

function messagesByTemplate({ logs }: Incident): ReadonlyMap<LineTable, readonly (Message | undefined)[]> {
  const tables = new Map(logs.map(({ rows: { table } }) => [table, [] as Message[]]));
  const templates = [...tables.keys()].flatMap((table) =>
    table.templates.texts.flatMap((text, template) => {
      const level = table.templates.levels[template] as Level;
      return CONTINUATION.test(text) ? [] : [{ table, template, level, text: essenceOf(text) }];
    }),
  );
  const groups = groupTemplates(templates);
  const messages = new Map<unknown, Message>();
  for (const [index, { table, template, text, level }] of templates.entries()) {
    const key = groups[index]?.key;
    const message = messages.get(key) ?? { text, level, types: new Set(), nodes: new Set(), count: 0 };
    messages.set(key, message);
    (tables.get(table) as Message[])[template] = message;
    for (const type of table.templates.types.get(template) ?? []) message.types.add(type);
  }
  return tables;
}

const MESSAGE_FIELD = /"(?:msg|@?message|M|event)": ?"((?:[^"\\]|\\.)*)/;
const OUTCOME_FIELDS = /"(?:err\w*|exception|reason|method|status[\w-]*)": ?(?:"((?:[^"\\]|\\.)+)|(\d+))/gi;
const WORDS_MAX = 40;

/** The other fields of a JSON line and the end of a long line describe one request, and would split its message. */
function essenceOf(template: string): string {
  const message = template.startsWith('{') ? MESSAGE_FIELD.exec(template)?.[1] : undefined;
  const outcomes = message === undefined ? [] : [...template.matchAll(OUTCOME_FIELDS)];
  const text = [message ?? template, ...outcomes.map(([, words, status]) => words ?? status)].join(' ');
  return collapseMasks(text).split(' ', WORDS_MAX).join(' ');
}
