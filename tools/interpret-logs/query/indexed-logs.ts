/** Combines the line index of a call's logs with their node names and clock corrections, and caches the result. */
import { LOG_FORMATS } from '../../../src/catalog/products/log-formats.ts';
import { metered } from '../../../src/engines/logs/meter.ts';
import { LineIndex, pageOf, ROWS_MAX, type Templates } from '../../../src/engines/logs/query/line-index.ts';
import { type IndexedRows, type IndexedWriter, rowRangesOf } from '../../../src/engines/logs/query/scan-rows.ts';
import type { SourceLog } from '../../../src/engines/logs/read-log.ts';
import { assembleIncident, type Incident } from '../../../src/engines/logs/timeline/incident.ts';
import { stemOf } from '../../../src/engines/logs/timeline/log-origins.ts';
import { withTimeReserve } from '../../../src/kernel/budget.ts';
import type { CacheEntry, TextFiles } from '../../../src/kernel/call-services.ts';
import { failNotALog, mayBeLog } from '../file-kind.ts';
import { type LogCache, logCacheOf } from '../log-cache.ts';
import type { LogPart } from '../log-parts.ts';
import { isRepeatable, type LogContext, type ParsedLogs, readSources } from '../log-sources.ts';
import { filesOf, type LogInput } from '../open-logs.ts';
import type { LogSpan } from '../period.ts';

/** Plain data, which the cache stores next to the pages of the index. */
interface Catalog extends LogSpan {
  readonly logs: readonly IndexedLog[];
  readonly templates: Templates;
  readonly nodes: readonly IndexedNode[];
  readonly hasYear: boolean;
  /** The reasons why some lines are missing from the index. */
  readonly gaps: readonly string[];
}

export interface IndexedLog {
  readonly firstRow: number;
  readonly rows: number;
  readonly parts: readonly LogPart[];
  readonly writers: readonly IndexedWriter[];
}

interface IndexedNode {
  readonly name: string;
  /** The amount by which the node's clock was ahead. */
  readonly offsetMs: number;
}

export interface IndexedLogs extends Catalog, IndexedRows {
  readonly files: TextFiles;
}

/** Share of the time limit after which clocks are no longer aligned, so that the query can still run. */
const ALIGNMENT_SHARE = 0.85;

export function loadIndexedLogs(input: LogInput, context: LogContext): IndexedLogs {
  const files = filesOf(input, context.files);
  const cache = logCacheOf(input, context);
  const { value, buffers } = cache?.get('index') ?? buildIndex(input, context, cache);
  const catalog = value as Catalog;
  return { ...catalog, files, pages: buffers.map(pageOf), levels: catalog.templates.levels };
}

function buildIndex(input: LogInput, context: LogContext, cache: LogCache | undefined): CacheEntry {
  const index = new LineIndex();
  const sources = readSources(input, context, index);
  const { logs, nodeNames, truncated } = sources;
  const text = logs.find(({ lines }) => lines > 0);
  if (text !== undefined && truncated.size === 0 && !logs.some(mayBeLog))
    failNotALog(text.name, 'it has almost no timestamps or known messages');
  const aligned = metered(withTimeReserve(context.budget, ALIGNMENT_SHARE), (meter) =>
    assembleIncident(logs, LOG_FORMATS, nodeNames, meter),
  );
  const withoutEvents = (): readonly SourceLog[] => logs.map((log) => ({ ...log, events: [] }));
  const entry = indexEntry(index, sources, aligned ?? assembleIncident(withoutEvents(), LOG_FORMATS, nodeNames));
  if (aligned === undefined) {
    const { gaps } = entry.value;
    return { ...entry, value: { ...entry.value, gaps: [...gaps, 'the time limit prevented aligning the clocks'] } };
  }
  if (isRepeatable(sources)) cache?.set('index', entry);
  return entry;
}

export function indexEntry(
  index: LineIndex,
  { logs, parts, unread }: ParsedLogs,
  incident: Incident,
): CacheEntry & { readonly value: Catalog } {
  const nodes = incident.writers.map(({ name, offset }): IndexedNode => ({ name, offsetMs: offset.offsetMs }));
  const indexed = rowRangesOf(incident).flatMap(({ from, until, writers }, source): IndexedLog[] => {
    const log = logs[source] as SourceLog;
    // A log without timestamps or known messages is no node of the incident, but it can be searched.
    const withNode = (writer: IndexedWriter, at: number): IndexedWriter =>
      writer.node >= 0
        ? writer
        : { ...writer, node: nodes.push({ name: log.writers[at]?.name || stemOf(log.name), offsetMs: 0 }) - 1 };
    return log.lines === 0
      ? []
      : [{ firstRow: from, rows: until - from, parts: parts[source] ?? [], writers: writers.map(withNode) }];
  });
  const gaps = unread
    .filter(({ mayHoldLog }) => mayHoldLog)
    .map(({ name, reason }) => `${name} was not read (${reason})`);
  const value: Catalog = {
    logs: indexed,
    templates: index.templates,
    nodes,
    fromMs: incident.fromMs,
    untilMs: incident.untilMs,
    hasYear: incident.writers.some(({ writer }) => writer.clock.hasYear),
    gaps: index.rows < ROWS_MAX ? gaps : [`only the first ${ROWS_MAX} lines can be searched`, ...gaps],
  };
  return { value, buffers: index.buffers };
}
