/**
 * Judges a history that is too long to be held in memory while it is read. Only linearizability can be judged so, and a
 * violation comes with the operation at fault and the states that were possible, not with the smallest proof.
 */

import type { Operation } from '../../src/engines/histories/history.ts';
import {
  LinearizabilityStream,
  type StreamVerdict,
} from '../../src/engines/histories/linearizability/linearizability-stream.ts';
import { MapWatcher } from '../../src/engines/histories/readers/map-watcher.ts';
import { type HistoryStream, openHistory, type ReadOptions } from '../../src/engines/histories/readers/read-history.ts';
import { defined } from '../../src/kernel/defined.ts';
import { fail } from '../../src/kernel/failure.ts';
import { plural } from '../../src/kernel/format.ts';
import { withIgnored } from '../../src/kernel/ignored-when.ts';
import { withNotes } from '../../src/kernel/verdict.ts';
import { Coverage } from './coverage.ts';
import type { HistoryContext } from './history-case.ts';
import { type DraftReport, withVerdict } from './history-verdict.ts';
import { ignoredArguments, ignoredWhileStreaming } from './ignored.ts';
import { type ObjectQuestion, settleQuestion } from './question.ts';
import { remarksInShort, reportedOperation, skippedInputNotes } from './reading.ts';
import { cited } from './references.ts';
import { readWriteExercise } from './requirements.ts';
import type { HistoryReport, HistoryRequest } from './schema.ts';

/** What the history is of is found out from its beginning. */
const LOOKED_AT_MAX = 20_000;

/** `chunks` are read twice. */
export function judgeWhileReading(
  chunks: Iterable<string>,
  options: ReadOptions,
  input: HistoryRequest,
  context: HistoryContext,
): HistoryReport {
  const question = questionByBeginning(openHistory(chunks, options), input);
  const watcher = new MapWatcher(input.map);
  const source = openHistory(watcher.watch(chunks), options);
  const stream = new LinearizabilityStream(question.spec, context.budget);
  const coverage = new Coverage(question);
  const counts = { total: 0, ok: 0, failed: 0, open: 0 };
  for (const { kind, operation } of source.events) {
    if (kind === 'invoked') {
      counts.total += 1;
      stream.invoke(operation);
    } else {
      counts[operation.outcome] += 1;
      stream.complete(operation);
      coverage.add(operation);
    }
    if (stream.verdict.verdict === 'violated' || context.budget.exhausted !== undefined) break;
  }
  // What was not read is not judged, so a budget that ran out never holds.
  const { exhausted } = context.budget;
  const found = exhausted === undefined ? stream.finish() : stream.verdict;
  const verdict: StreamVerdict =
    exhausted !== undefined && found.verdict !== 'violated' ? { verdict: 'unknown', reason: exhausted } : found;
  counts.open = counts.total - counts.ok - counts.failed;
  const draft: DraftReport = {
    ...findingOf(verdict, counts.total, source, question),
    consistency: question.consistency,
    model: question.model,
    format: source.format,
    operations: { ...counts, processes: source.processes.length },
    remarks: remarksInShort(source.remarks),
    assumptions: [...question.assumptions],
  };
  const report = withVerdict(draft, readWriteExercise(coverage, question, source.hasRealTime));
  return withIgnored(withNotes(report, skippedInputNotes(report.remarks)), input, [
    ...ignoredWhileStreaming(input),
    ...ignoredArguments(input, question, source.hasRealTime, report),
    // Otherwise reading stopped early, and a name may occur further on.
    ...(verdict.verdict === 'holds' ? watcher.ignored : []),
  ]);
}

function questionByBeginning({ events, ...known }: HistoryStream, input: HistoryRequest): ObjectQuestion {
  const operations: Operation[] = [];
  for (const { operation } of events) {
    operations[operation.id] = operation;
    if (operations.length >= LOOKED_AT_MAX) break;
  }
  const question = settleQuestion({ ...known, operations }, input);
  if (question.kind === 'object' && question.consistency === 'linearizable') return question;
  return fail('history/too_large', {
    message: `the history does not fit in memory, and ${question.consistency} cannot be checked while reading`,
    path: 'path',
    expected: 'a shorter history, or consistency linearizable',
    nextStep: 'check a part of the history',
  });
}

type Finding = Omit<
  DraftReport,
  'consistency' | 'model' | 'format' | 'operations' | 'remarks' | 'assumptions' | 'order' | 'outcomes'
>;

function findingOf(
  { verdict, culprit, states = [], reason = 'the time is up' }: StreamVerdict,
  total: number,
  source: HistoryStream,
  { model }: ObjectQuestion,
): Finding {
  const what = plural(total, 'operation');
  const isViolated = verdict === 'violated' && culprit !== undefined;
  const place = isViolated ? `the ${culprit.f} in line ${culprit.invokedLine}` : '';
  const sentence = `no order has a place for ${place}: the ${model} could only be ${states.slice(0, 4).join(' or ')}`;
  const summaries = {
    holds: `Linearizable: ${what}, checked while reading.`,
    violated: `Not linearizable: ${sentence}.`,
    unknown: `Undecided after ${what}: ${reason}. No violation up to there.`,
  };
  return {
    summary: summaries[verdict],
    verdict,
    anomalies: isViolated ? [{ type: 'not-linearizable', count: 1, forbidden: true, text: 'see witness' }] : [],
    ...defined({
      witness: isViolated
        ? { text: sentence, culprit: reportedOperation(source, culprit), minimal_history: [] }
        : undefined,
      unknown:
        verdict === 'unknown'
          ? { because: [reason], advice: 'allow more time, or check a part of the history' }
          : undefined,
    }),
    ruled_out: isViolated ? ['linearizable'] : [],
    strongest_not_ruled_out: isViolated ? [] : ['linearizable'],
    evidence: [
      {
        kind: 'history',
        claim: `The history is ${isViolated ? 'not ' : ''}linearizable.`,
        method: 'just-in-time linearization while reading',
        result: `${verdict}, over ${what}`,
      },
    ],
    references: cited(['herlihy1990', 'lowe2017']),
    next_steps: isViolated
      ? [`Cut the history after line ${culprit.completedLine} and check it again to get the proof.`]
      : [],
  };
}
