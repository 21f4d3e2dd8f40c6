/** Combines the line index of a call's logs with their node names and clock corrections. */

import { withTimeReserve } from '../../../kernel/budget.ts';
import type { TextFiles } from '../../../kernel/call-services.ts';
import type { LogContext, LogInput } from '../input/log-call.ts';
import { stemOf } from '../input/log-origins.ts';
import type { StoredLog } from '../input/log-parts.ts';
import { metered } from '../model/meter.ts';
import { failNotALog, mayBeLog } from './file-kind.ts';
import type { Endpoint, Templates } from './line-index.ts';
import { emptyLogsOf, isRepeatable, type LogSources, type ParsedLogs, readSourcesInThreads } from './log-sources.ts';
import { type TemplateTexts, textsOf } from './message-groups.ts';
import { describeExceeded } from './reading-limits.ts';
import { type IndexedRows, type IndexedWriter, rowRangesOf } from './scan-rows.ts';
import type { SourceLog } from './source-log.ts';
import { mergeOrigins } from './source-log.ts';
import { assembleIncident, type Incident, type LogSpan } from './timeline/incident.ts';

export interface IndexedLogs extends LogSpan, IndexedRows {
  readonly files: TextFiles;
  readonly logs: readonly IndexedLog[];
  readonly templates: Templates;
  readonly texts: TemplateTexts;
  /** False if some lines came after the limit on templates. */
  readonly hasAllTemplates: boolean;
  readonly endpoints: readonly Endpoint[];
  readonly nodes: readonly IndexedNode[];
  readonly hasYear: boolean;
  /** The nodes whose zone is an abbreviation with several meanings, and was not found otherwise. */
  readonly ambiguousZones: readonly string[];
  /** The reasons why some lines are missing from the index. */
  readonly gaps: readonly string[];
  /** False if the time limit shaped the index, so that another call may get a different one. */
  readonly isRepeatable: boolean;
  readonly signals: ParsedLogs['signals'];
  readonly emptyLogs: readonly string[];
  readonly origins: SourceLog['origins'];
}

export interface IndexedLog extends StoredLog, Pick<SourceLog, 'characters' | 'hasCredentials'> {
  readonly firstRow: number;
  readonly rows: number;
  readonly writers: readonly IndexedWriter[];
}

interface IndexedNode {
  readonly name: string;
  /** The service of the lines that name none; empty if it follows from the name. */
  readonly service: string;
  /** The amount by which the node's clock was ahead. */
  readonly offsetMs: number;
}

/** Share of the time limit after which clocks are no longer aligned, so that the query can still run. */
const ALIGNMENT_SHARE = 0.85;

export async function loadIndexedLogs(input: LogInput, context: LogContext): Promise<IndexedLogs> {
  return indexLogs(await readSourcesInThreads(input, context), context);
}

export function indexLogs(sources: LogSources, context: LogContext): IndexedLogs {
  const { logs, nodeNames, truncated } = sources;
  const text = logs.find(({ lines }) => lines > 0);
  if (text !== undefined && sources.signals === undefined && truncated.size === 0 && !logs.some(mayBeLog))
    failNotALog(text.name, 'it has almost no timestamps or known messages');
  const formats = context.products.formatsFor();
  const aligned = metered(withTimeReserve(context.budget, ALIGNMENT_SHARE), (meter) =>
    assembleIncident(logs, formats, nodeNames, meter),
  );
  const withoutEvents = (): readonly SourceLog[] => logs.map((log) => ({ ...log, events: [] }));
  const indexed = withIncident(sources, aligned ?? assembleIncident(withoutEvents(), formats, nodeNames));
  return aligned === undefined
    ? { ...indexed, isRepeatable: false, gaps: [...indexed.gaps, 'the time limit prevented aligning the clocks'] }
    : indexed;
}

function withIncident(parsed: LogSources, incident: Incident): IndexedLogs {
  const { logs, unread, files, table: index } = parsed;
  const nodes = incident.writers.map(
    ({ name, offset, writer: { service } }): IndexedNode => ({ name, service, offsetMs: offset.offsetMs }),
  );
  const indexed = rowRangesOf(incident).flatMap(({ from, until, writers }, source): IndexedLog[] => {
    const log = logs[source] as SourceLog;
    // A log without timestamps or known messages is no node of the incident, but it can be searched.
    const withNode = (writer: IndexedWriter, at: number): IndexedWriter =>
      writer.node >= 0
        ? writer
        : {
            ...writer,
            node: nodes.push({ name: log.writers[at]?.name || stemOf(log.name), service: '', offsetMs: 0 }) - 1,
          };
    const { parts, places, characters, hasCredentials } = log;
    const stored = { parts, places, characters, hasCredentials };
    return log.lines === 0 ? [] : [{ ...stored, firstRow: from, rows: until - from, writers: writers.map(withNode) }];
  });
  const gaps = unread
    .filter(({ mayHoldLog }) => mayHoldLog)
    .map(({ name, reason }) => `${name} was not read (${reason})`);
  return {
    files,
    pages: index.pages,
    levels: index.templates.levels,
    logs: indexed,
    templates: index.templates,
    texts: textsOf(index.templates),
    hasAllTemplates: !index.exceeded.has('messages'),
    endpoints: index.endpoints,
    nodes,
    fromMs: incident.fromMs,
    untilMs: incident.untilMs,
    hasYear: incident.writers.some(({ writer }) => writer.clock.hasYear),
    ambiguousZones: incident.writers.flatMap(({ name, writer, offset }) =>
      writer.clock.hasAmbiguousZone && offset.offsetMs === 0 ? [name] : [],
    ),
    // Only the counts of templates depend on the limit on messages, and they show it in a row.
    gaps: [...[...index.exceeded].filter((limit) => limit !== 'messages').map(describeExceeded), ...gaps],
    isRepeatable: isRepeatable(parsed),
    signals: parsed.signals,
    emptyLogs: emptyLogsOf(parsed),
    origins: mergeOrigins(logs),
  };
}
