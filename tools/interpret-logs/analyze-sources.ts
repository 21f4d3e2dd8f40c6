/** Runs the analysis within the time limit, and weakens conclusions that partially read input cannot support. */

import { LOG_FORMATS } from '../../src/catalog/products/log-formats.ts';
import { BENIGN } from '../../src/engines/logs/cluster/certainty.ts';
import type { Diagnosis } from '../../src/engines/logs/cluster/rank-findings.ts';
import { measureSignals } from '../../src/engines/logs/measure/signals/measure-signals.ts';
import { type Meter, metered, UNMETERED } from '../../src/engines/logs/model/meter.ts';
import { diagnose, type Interpretation } from '../../src/engines/logs/report/report.ts';
import { failNotALog, mayBeLog } from '../../src/engines/logs/table/file-kind.ts';
import type { LogSources } from '../../src/engines/logs/table/log-sources.ts';
import type { SourceLog } from '../../src/engines/logs/table/source-log.ts';
import { assembleIncident, type Incident } from '../../src/engines/logs/table/timeline/incident.ts';
import { type Budget, withTimeReserve } from '../../src/kernel/budget.ts';
import { defined } from '../../src/kernel/defined.ts';
import { type FetchManifest, isPartialFile } from '../../src/kernel/telemetry.ts';
import { hasGaps } from './fetch-notes.ts';
import { periodOf } from './period.ts';
import type { LogRequest } from './schema.ts';

/** Share of the time limit for the analysis. The rest is reserved for the fallback and for quoting lines. */
export const ANALYSIS_SHARE = 0.85;
/** Up to this many events in total take only milliseconds, so they are analyzed regardless of the remaining time. */
const FALLBACK_EVENTS = 1000;

export interface Analysis extends Interpretation {
  /** Set if a limit ended the analysis before the end of the logs, or made it less exact. */
  readonly partial?: { readonly isInterrupted: boolean };
}

export function analyzeSources(
  sources: LogSources,
  input: LogRequest,
  budget: Budget,
  fetches: readonly FetchManifest[] = [],
): Analysis {
  const ofLogs = analyzeLogs(sources, input, budget);
  const isPartial = sources.logs.some(({ parts }) => parts.some(({ name }) => isPartialFile(name)));
  const analysis = isPartial
    ? withSupportedFindings(ofLogs, sources, true)
    : hasGaps(fetches)
      ? withoutClearance(ofLogs)
      : ofLogs;
  const { signals } = sources;
  if (signals === undefined) return analysis;
  const measured = measureSignals(signals, periodOf(input, signals), fetches[0]?.scope.services);
  // A change is no cause, but it rules out a healthy result.
  return {
    ...((measured.origin ?? measured.impact ?? measured.slowdown) === undefined &&
    !measured.failures.some(({ isSignificant }) => isSignificant)
      ? analysis
      : withoutClearance(analysis)),
    signals: measured,
  };
}

function analyzeLogs(sources: LogSources, input: LogRequest, budget: Budget): Analysis {
  const analyze = (
    logs: readonly SourceLog[],
    endsEarly: (source: number) => boolean,
    meter: Meter,
  ): Interpretation => {
    const assembled = assembleIncident(logs, LOG_FORMATS, sources.nodeNames, meter);
    const incident = endAtFirstTruncation(assembled, endsEarly);
    const interpretation = diagnose({ ...incident, ...defined({ period: periodOf(input, incident) }) });
    return { ...interpretation, situation: { ...interpretation.situation, meter: UNMETERED } };
  };
  const { logs, truncated } = sources;
  const isSmall = logs.reduce((sum, { events }) => sum + events.length, 0) <= FALLBACK_EVENTS;
  const analyzeAll = (meter: Meter): Interpretation => analyze(logs, (source) => truncated.has(source), meter);
  const complete = isSmall ? analyzeAll(UNMETERED) : metered(withTimeReserve(budget, ANALYSIS_SHARE), analyzeAll);
  const isExact = truncated.size === 0 && sources.table.exceeded.size === 0;
  if (complete !== undefined && isExact) return withSupportedFindings(complete, sources, false);

  const eventsMax = Math.ceil(FALLBACK_EVENTS / logs.length);
  const result =
    complete ??
    analyze(
      logs.map((log) => ({ ...log, events: log.events.slice(0, eventsMax) })),
      (source) => truncated.has(source) || (logs[source]?.events.length ?? 0) > eventsMax,
      UNMETERED,
    );
  const partial = { isInterrupted: complete === undefined };
  return { ...withSupportedFindings(result, sources, true), partial };
}

/** Ends all logs at the earliest truncation point; otherwise the truncated node would appear to have crashed. */
function endAtFirstTruncation(incident: Incident, endsEarly: (source: number) => boolean): Incident {
  const lastEvents = new Map(incident.events.map(({ source, timeMs }) => [source, timeMs]));
  const untilMs = Math.min(...[...lastEvents].flatMap(([source, timeMs]) => (endsEarly(source) ? [timeMs] : [])));
  if (incident.untilMs === undefined || untilMs >= incident.untilMs) return incident;
  const events = incident.events.filter(({ timeMs }) => timeMs <= untilMs);
  return { ...incident, events, untilMs };
}

function withSupportedFindings(
  interpretation: Interpretation,
  sources: LogSources,
  isPartial: boolean,
): Interpretation {
  const missingInput = 'the input that was not analyzed';
  const text = sources.logs.find(({ lines }) => lines > 0);
  if (text !== undefined && !isPartial && sources.signals === undefined && !sources.logs.some(mayBeLog))
    failNotALog(text.name, 'it has almost no timestamps or known messages');
  const isWhole = !isPartial && !sources.unread.some(({ mayHoldLog }) => mayHoldLog);
  const supported = isWhole ? interpretation : withoutClearance(interpretation);
  if (!isPartial) return supported;
  // A line that states a cause remains true; a comparison of truncated logs may not.
  const downgrade = (finding: Diagnosis): Diagnosis =>
    finding.certainty === 'computed' ? { ...finding, certainty: 'possible', confirmWith: missingInput } : finding;
  return { ...supported, findings: supported.findings.map(downgrade) };
}

/** Removes the findings that say that nothing failed. */
function withoutClearance<Each extends Interpretation>(interpretation: Each): Each {
  return {
    ...interpretation,
    findings: interpretation.findings.filter(({ mode }) => mode !== 'healthy' && !BENIGN.has(mode)),
  };
}
