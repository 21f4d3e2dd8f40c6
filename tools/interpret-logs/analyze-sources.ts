/**
 * Runs the analysis within the time limit, and keeps its conclusion from claiming more than the input that was read
 * supports.
 */

import { LOG_FORMATS } from '../../src/catalog/products/log-formats.ts';
import { BENIGN } from '../../src/engines/logs/certainty.ts';
import { type Diagnosis, diagnose, type Interpretation } from '../../src/engines/logs/diagnose.ts';
import { type Meter, metered, UNMETERED } from '../../src/engines/logs/meter.ts';
import type { SourceLog } from '../../src/engines/logs/read-log.ts';
import { assembleIncident, type Incident } from '../../src/engines/logs/timeline/incident.ts';
import { type Budget, reservingTime } from '../../src/kernel/budget.ts';
import { mayBeLog } from './file-kind.ts';
import type { LogSources } from './log-sources.ts';
import { within } from './period.ts';
import type { LogRequest } from './schema.ts';

/** The rest of the time limit is for the fallback and for quoting lines. */
const ANALYSIS_SHARE = 0.85;
/** So few events of all logs together take milliseconds, and are analyzed whatever time is left. */
const FALLBACK_EVENTS = 1000;

export interface Analysis extends Interpretation {
  /** Set if a limit ended the analysis before the end of the logs. */
  readonly partial?: { readonly events: number; readonly isInterrupted: boolean };
}

export function analyzeSources(sources: LogSources, input: LogRequest, budget: Budget): Analysis {
  const analyze = (
    logs: readonly SourceLog[],
    endsEarly: (source: number) => boolean,
    meter: Meter,
  ): Interpretation => {
    const incident = untilFirstCut(assembleIncident(logs, LOG_FORMATS, sources.given, meter), endsEarly);
    const interpretation = diagnose(within(incident, input));
    return { ...interpretation, situation: { ...interpretation.situation, meter: UNMETERED } };
  };
  const { logs, truncated } = sources;
  const isSmall = logs.reduce((sum, { events }) => sum + events.length, 0) <= FALLBACK_EVENTS;
  const analyzeAll = (meter: Meter): Interpretation => analyze(logs, (source) => truncated.has(source), meter);
  const whole = isSmall ? analyzeAll(UNMETERED) : metered(reservingTime(budget, ANALYSIS_SHARE), analyzeAll);
  if (whole !== undefined && truncated.size === 0) return withSupportedFindings(whole, sources, false);

  const eventsMax = Math.ceil(FALLBACK_EVENTS / logs.length);
  const result =
    whole ??
    analyze(
      logs.map((log) => ({ ...log, events: log.events.slice(0, eventsMax) })),
      (source) => truncated.has(source) || (logs[source]?.events.length ?? 0) > eventsMax,
      UNMETERED,
    );
  const partial = { events: result.situation.events.length, isInterrupted: whole === undefined };
  return { ...withSupportedFindings(result, sources, true), partial };
}

/** Ends all logs where the first one was cut; otherwise its node would seem to have died there. */
function untilFirstCut(incident: Incident, endsEarly: (source: number) => boolean): Incident {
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
  const [first, ...others] = interpretation.findings as [Diagnosis, ...Diagnosis[]];
  const inconclusive = (cause: string, wouldDecide: string): Interpretation => ({
    ...interpretation,
    findings: [
      {
        ...first,
        mode: 'insufficient_evidence',
        basis: 'hint',
        certainty: 'possible',
        nodes: [],
        evidence: [],
        consequences: [],
        cause,
        wouldDecide,
      },
    ],
  });
  const decidingInput = 'the input that was not analyzed';
  if (!sources.logs.some(mayBeLog)) {
    if (isPartial) return inconclusive('too little of the input was read to say what happened', decidingInput);
    const isEmpty = sources.logs.every(({ lines }) => lines === 0);
    const cause = isEmpty
      ? 'the input is empty, or is not a log'
      : 'this does not look like a log: it has almost no timestamps or known messages';
    return inconclusive(cause, 'the log files of the nodes');
  }
  const isReassuring = first.mode === 'healthy' || BENIGN.has(first.mode);
  if (isReassuring && (isPartial || sources.unread.some(({ mayHoldLog }) => mayHoldLog)))
    return inconclusive('a failure cannot be ruled out, because part of the input was not analyzed', decidingInput);
  if (!isPartial) return interpretation;
  // A line that states a cause remains true; a comparison of truncated logs may not.
  const doubted = (finding: Diagnosis): Diagnosis =>
    finding.certainty === 'computed' ? { ...finding, certainty: 'possible', wouldDecide: decidingInput } : finding;
  return { ...interpretation, findings: [first, ...others].map(doubted) };
}
