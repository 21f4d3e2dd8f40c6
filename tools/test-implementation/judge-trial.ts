/**
 * Everything that one trial shows: what the history checker says of the answers, what the messages tell, and what the
 * processes did.
 */

import { findWrongAnswers } from '../../src/engines/harness/findings/answers.ts';
import { blamedFor, type Finding, type Trial } from '../../src/engines/harness/findings/finding.ts';
import { findUnsafeAnswers } from '../../src/engines/harness/findings/knowledge.ts';
import { findInLastAnswers } from '../../src/engines/harness/findings/last-answers.ts';
import { findMissteps, findStandstill, findUnavailability } from '../../src/engines/harness/findings/progress.ts';
import type { VerdictStatus } from '../../src/kernel/verdict.ts';
import type { DrawnHistory } from '../../src/render/diagrams/drawn-history.ts';
import type { HistoryContext } from '../check-history/history-case.ts';
import type { HistoryReport, HistoryRequest } from '../check-history/schema.ts';
import { explainByClient } from './explain-by-client.ts';
import { judgeRecorded, recordedOperations } from './judge-recorded.ts';

export interface JudgedTrial extends Trial {
  readonly findings: readonly Finding[];
  /** Whether a violation by the program was found. `verdictOfRun` decides whether the run exercised enough to hold. */
  readonly verdict: VerdictStatus;
  readonly history: VerdictStatus;
  readonly historyReport: HistoryReport | undefined;
  /** Absent where no history checker ran. */
  readonly drawHistory?: (() => DrawnHistory) | undefined;
}

export interface Judging {
  readonly consistency: HistoryRequest['consistency'];
  /** Share of the requests that must succeed. */
  readonly availability: number;
}

/** A node that has ended, or talks to one that does not exist, breaks other promises only as a consequence. */
const EXPLAINING: ReadonlySet<Finding['kind']> = new Set(['node-ended', 'not-ready', 'unknown-receiver']);

export function judgeTrial(trial: Trial, judging: Judging, context: HistoryContext): JudgedTrial {
  const { report, draw } = judgeRecorded(trial, judging.consistency, context) ?? {};
  const answers = [...findInLastAnswers(trial), ...findWrongAnswers(trial)];
  const missteps = findMissteps(trial);
  const findings = [
    ...missteps.filter(({ kind }) => EXPLAINING.has(kind)),
    ...(violationOfClient(trial, report, judging, context) ?? violation(trial, report)),
    ...answers,
    ...findUnsafeAnswers(trial.plan, trial.record.operations),
    ...missteps.filter(({ kind }) => !EXPLAINING.has(kind)),
    ...findStandstill(trial),
    ...findUnavailability(trial, judging.availability),
  ];
  const hasAnswers = trial.record.operations.some(({ outcome }) => outcome === 'ok');
  const judge = (some: readonly Finding[], otherwise: VerdictStatus): VerdictStatus => {
    if (some.length === 0) return otherwise;
    return some.some((finding) => blamedFor(finding, trial.record) === 'program') ? 'violated' : 'unknown';
  };
  const history = judge(answers, report?.verdict ?? (hasAnswers ? 'holds' : 'unknown'));
  const verdict = judge(findings, history);
  return { ...trial, findings, verdict, history, historyReport: report, drawHistory: draw };
}

/** Undefined if the client is not to blame for it. */
function violationOfClient(
  trial: Trial,
  report: HistoryReport | undefined,
  { consistency }: Judging,
  context: HistoryContext,
): Finding[] | undefined {
  const { record } = trial;
  if (report?.verdict !== 'violated' || record.clientHabit === undefined) return undefined;
  const finding = explainByClient(
    trial,
    record.clientHabit,
    (operations) =>
      judgeRecorded({ ...trial, record: { ...record, operations } }, consistency, context)?.report.verdict,
  );
  return finding && [finding];
}

/** The operation that no order explains, found by its line. */
function violation(trial: Trial, report: HistoryReport | undefined): Finding[] {
  if (report?.verdict !== 'violated') return [];
  const { witness, anomalies, summary } = report;
  const line = witness?.culprit?.line ?? witness?.minimal_history[0]?.line;
  const operation = line === undefined ? undefined : recordedOperations(trial)[line - 1];
  return [
    {
      kind: 'history-violated',
      text: summary.replace(/\.$/, ''),
      operation,
      atMs: operation?.endMs ?? operation?.startMs ?? trial.record.startMs,
      nodes: operation === undefined ? [] : [operation.node],
      others: Math.max(0, anomalies.reduce((sum, { count, forbidden }) => sum + (forbidden ? count : 0), 0) - 1),
    },
  ];
}
