/**
 * Assembles the summary from these parts, in this order: the impact, a known cluster's outage and fault, one error, the
 * changes of state just before, and what could not be read. It picks no culprit.
 */

import type { Diagnosis } from '../../src/engines/logs/cluster/rank-findings.ts';
import type { SignalMeasurements } from '../../src/engines/logs/measure/signals/signal-measurements.ts';
import type { CitedLine } from '../../src/engines/logs/model/event.ts';
import { ONE_INCIDENT_MS } from '../../src/engines/logs/model/thresholds.ts';
import type { Span } from '../../src/engines/logs/model/time-index.ts';
import type { Digest } from '../../src/engines/logs/report/digest.ts';
import { mayBeLog } from '../../src/engines/logs/table/file-kind.ts';
import type { LogSources } from '../../src/engines/logs/table/log-sources.ts';
import { mergeOrigins } from '../../src/engines/logs/table/source-log.ts';
import type { Answer, Note } from '../../src/kernel/answer.ts';
import { mergeAdditions, minor, present } from '../../src/kernel/answer.ts';
import type { FetchManifest } from '../../src/kernel/telemetry.ts';
import { args, joinText, text } from '../../src/kernel/text.ts';
import type { Analysis } from './analyze-sources.ts';
import { clusterAnswer } from './cluster-answer.ts';
import { describeStateChanges, largestError, linkedError } from './error-answer.ts';
import type { Quotes } from './excerpts.ts';
import { hasGaps } from './fetch-notes.ts';
import { inputNotes } from './input-notes.ts';
import { formatMoment } from './query/line-text.ts';
import { describeImpact, describeTotals } from './requests-answer.ts';
import { describeMissingRoles, originsOfAll, roleNotes, unusedRoleNotes } from './roles-report.ts';
import type { LogRequest } from './schema.ts';
import { countedImpact, describeSignals } from './signal-answer.ts';
import { signalNotes } from './signal-notes.ts';
import { describeSignalTotals } from './signal-totals.ts';
import { describeStates } from './state-answer.ts';

export interface Reported {
  readonly input: LogRequest;
  readonly sources: LogSources;
  readonly analysis: Analysis;
  /** The reported findings, most likely first. */
  readonly findings: readonly Diagnosis[];
  readonly quotes: Quotes;
  readonly fetches: readonly FetchManifest[];
}

/** `quoted` is the line of the error that the summary quotes. */
export function reportAnswer({ input, sources, analysis, findings, quotes, fetches }: Reported): {
  answer: Answer;
  quoted: CitedLine | undefined;
} {
  const { signals, incident, digest } = analysis;
  const hasLogs = signals === undefined || sources.logs.some(mayBeLog);
  const impact = describeImpact(analysis, quotes);
  const hasFailures = digest.requests.some(({ trend }) => trend === 'failed');
  const ofSignals = signals && signalParts(signals, digest, impact.worst);
  const {
    sentences,
    further = [],
    advice,
    isConclusive,
    onsetMs,
    ...ofCluster
  } = clusterAnswer(analysis, findings, quotes);
  // The diagnosis of a cluster has its own evidence.
  const error =
    isConclusive && !hasFailures ? undefined : (linkedError(analysis, quotes) ?? largestError(analysis, quotes));
  const isOpen = !isConclusive && impact.worst === undefined;
  // The diagnosis of a cluster has the stops and starts of its members.
  const changes =
    isConclusive && impact.sentences.length === 0
      ? []
      : describeStateChanges(
          analysis,
          impact.worst?.fromMs ?? ofSignals?.impact?.fromMs ?? onsetMs ?? error?.onsetMs,
          quotes,
        );
  const { opening = [], totals = [], states = [] } = ofSignals ?? {};
  const { isMostlyUnread, unread, ...notes } = inputNotes(input, sources, analysis, fetches);
  if (sources.logs.every(({ lines }) => lines === 0) && signals === undefined && analysis.partial === undefined)
    return {
      answer: { ...notes, outcome: joinText(['The input is empty: it has no record.', unread]) },
      quoted: undefined,
    };
  const outcome = joinText([
    analysis.partial !== undefined || signals?.signals.isPartial === true || hasGaps(fetches) ? 'Partial result.' : '',
    isMostlyUnread ? `Most of the input was not read. ${unread}` : '',
    hasLogs && !isConclusive && impact.sentences.length === 0 && opening.length === 0 && signals?.origin === undefined
      ? describeTotals(analysis)
      : '',
    ...impact.sentences,
    ...opening,
    ...sentences,
    ...(isConclusive ? [] : [error?.sentence, ...changes, ...totals, ...states]),
  ]);
  const facts = isConclusive ? [...further, error?.sentence, ...changes, ...states] : [];
  const [line] = [error?.line, ...(findings[0]?.evidence ?? [])].filter((each) => each !== undefined);
  const additions = mergeAdditions(
    {
      conditions: [
        isMostlyUnread ? '' : unread,
        hasLogs && isOpen ? describeMissingRoles(mergeOrigins(sources.logs), analysis.measurements) : '',
      ],
    },
    signals && signalNotes(signals, !isConclusive, incident),
    { details: isConclusive ? totals.map(minor) : [] },
    notes,
    hasLogs
      ? roleNotes(input, originsOfAll(sources), incident.names.writers)
      : { conditions: unusedRoleNotes(input, originsOfAll(sources)) },
    ofCluster,
    { nextSteps: [hasLogs ? suggestQuery(line, input, analysis, quotes) : undefined] },
  );
  return {
    answer: { ...additions, outcome, facts: [...facts, ...(additions.facts ?? [])], remedy: advice },
    quoted: isConclusive ? undefined : error?.line,
  };
}

/** Without an impact or an origin, the totals come before any change, and say that there is none. */
function signalParts(signals: SignalMeasurements, { requests }: Digest, loggedImpact: Span | undefined) {
  const { sentences, worst } = describeSignals(signals, {
    failed: requests.find(({ trend }) => trend === 'failed'),
    slow: requests.find(({ trend, periods }) => trend === 'slow' && periods.length > 0),
  });
  const impact = (signals.impact ?? countedImpact(signals) ?? signals.slowdown) === undefined ? undefined : worst;
  const hasChange = impact !== undefined || signals.origin !== undefined;
  return {
    impact,
    opening: hasChange ? sentences : [],
    totals: hasChange ? [] : [describeSignalTotals(signals), ...sentences],
    states: present(describeStates(signals, loggedImpact ?? impact)),
  };
}

/** The table of a longer log needs a period. */
const WHOLE_TABLE_LINES_MAX = 300_000;

function suggestQuery(
  line: CitedLine | undefined,
  input: LogRequest,
  { measurements: { table } }: Analysis,
  quotes: Quotes,
): Note {
  if (line !== undefined && table.hasTrace(line)) {
    const at = (ms: number): string => formatMoment(ms, true).slice(0, -4);
    const period =
      table.lines <= WHOLE_TABLE_LINES_MAX
        ? {}
        : { since: at(line.timeMs - ONE_INCIDENT_MS), until: at(line.timeMs + ONE_INCIDENT_MS) };
    const [, file = '', number] = /^(.*):(\d+)$/s.exec(quotes.placeOf(line)) ?? [];
    const trace = `SELECT trace FROM logs WHERE file='${file.replaceAll("'", "''")}' AND line=${number}`;
    return text`For the trace of that line, add ${args({ ...period, query: { sql: `SELECT time, source, message, cause FROM logs WHERE trace=(${trace}) ORDER BY 1` } })}.`;
  }
  const queries = [
    line && args({ query: { around: quotes.placeOf(line) } }),
    args({ query: { level: 'warn', templates: 'all' } }),
  ];
  const followUp = text`To read more, add ${joinText(queries, ' or ')}.`;
  // The caller already has the text of inline logs.
  return input.paths === undefined ? minor(followUp) : followUp;
}
