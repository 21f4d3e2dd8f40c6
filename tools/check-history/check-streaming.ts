/**
 * Checks a history that is too large for memory while reading it. Only linearizability is supported. A violation
 * reports the culprit and the possible states, but no minimal counterexample.
 */

import type { Operation } from '../../src/engines/histories/history.ts';
import {
  LinearizabilityStream,
  type StreamVerdict,
} from '../../src/engines/histories/linearizability/linearizability-stream.ts';
import { MapWatcher } from '../../src/engines/histories/readers/map-watcher.ts';
import { type HistoryStream, openHistory, type ReadOptions } from '../../src/engines/histories/readers/read-history.ts';
import { unusedInputOf } from '../../src/engines/histories/readers/unused-input.ts';
import { addToAnswer } from '../../src/kernel/answer.ts';
import { defined } from '../../src/kernel/defined.ts';
import { fail } from '../../src/kernel/failure.ts';
import { plural } from '../../src/kernel/format.ts';
import { unusedArguments } from '../../src/kernel/ignored-arguments.ts';
import { canAffect, type DraftReport, withUnusedInput, withVerdict } from './answer.ts';
import { type ObjectPlan, planCheck } from './check-plan.ts';
import { Coverage } from './coverage.ts';
import type { HistoryContext } from './history-case.ts';
import { ignoredArguments, ignoredWhileStreaming } from './ignored.ts';
import { reportedOperation, summarizeRemarks } from './input-summary.ts';
import { citedReferences } from './references.ts';
import { readWriteExercise } from './requirements.ts';
import type { HistoryReport, HistoryRequest } from './schema.ts';

/** Number of leading operations used to infer the model. */
const SAMPLE_MAX = 20_000;

/** `chunks` are read twice. */
export function checkStreaming(
  chunks: Iterable<string>,
  options: ReadOptions,
  input: HistoryRequest,
  context: HistoryContext,
): HistoryReport {
  const plan = planFromSample(openHistory(chunks, options), input);
  const watcher = new MapWatcher(input.map);
  const source = openHistory(watcher.watch(chunks), options);
  const stream = new LinearizabilityStream(plan.spec, context.budget);
  const coverage = new Coverage(plan);
  const counts = { total: 0, ok: 0, failed: 0, open: 0 };
  const isViolated = (): boolean => stream.verdict.verdict === 'violated';
  for (const { kind, operation } of source.events) {
    // A skipped line after the violation may be the completion of an earlier operation.
    if (isViolated()) {
      if (context.budget.spend(1)) continue;
      break;
    }
    if (kind === 'invoked') {
      counts.total += 1;
      stream.invoke(operation);
    } else {
      counts[operation.outcome] += 1;
      stream.complete(operation);
      coverage.add(operation);
    }
    if ((isViolated() && options.skipBroken !== true) || context.budget.exhausted !== undefined) break;
  }
  // A violation ends the reading early, and a mapped field may first occur after it.
  if (stream.verdict.verdict === 'violated')
    for (const _ of watcher.watch(chunks)) if (watcher.remarks.length === 0) break;
  // Unread operations were not checked, so an exhausted budget cannot yield `holds`.
  const { exhausted } = context.budget;
  const result = exhausted === undefined ? stream.finish() : stream.verdict;
  const verdict: StreamVerdict =
    exhausted !== undefined && result.verdict !== 'violated'
      ? { verdict: 'unknown', reason: exhausted.reason }
      : result;
  counts.open = counts.total - counts.ok - counts.failed;
  const remarks = [...source.remarks, ...(verdict.verdict === 'unknown' ? [] : watcher.remarks)];
  const draft: DraftReport = {
    ...findingOf(verdict, counts.total, source, plan),
    consistency: plan.consistency,
    model: plan.model,
    format: source.format,
    operations: { ...counts, processes: source.processes.length },
    remarks: summarizeRemarks(remarks),
  };
  const report = withUnusedInput(
    withVerdict(draft, readWriteExercise(coverage, plan, source.hasRealTime), unusedInputOf(remarks)),
    remarks,
    source.gaps.find((gap) => canAffect(gap, plan.model, plan.consistency)),
  );
  const ignored = unusedArguments(input, () => [
    ...ignoredWhileStreaming(input),
    ...ignoredArguments(input, plan, source.hasRealTime, report),
    // With any other verdict, reading stopped early and a name may occur later in the file.
    ...(verdict.verdict === 'holds' ? watcher.ignored : []),
  ]);
  return addToAnswer(report, plan.assumptions, { ignored });
}

function planFromSample({ events, ...metadata }: HistoryStream, input: HistoryRequest): ObjectPlan {
  const operations: Operation[] = [];
  for (const { operation } of events) {
    operations[operation.id] = operation;
    if (operations.length >= SAMPLE_MAX) break;
  }
  const plan = planCheck({ ...metadata, operations }, input);
  if (plan.kind === 'object' && plan.consistency === 'linearizable') return plan;
  return fail('history/too_large', {
    message: `the history does not fit in memory, and ${plan.consistency} cannot be checked while reading`,
    path: 'path',
    expected: 'a shorter history, or consistency linearizable',
    nextStep: 'check a part of the history',
  });
}

type Finding = Omit<DraftReport, 'consistency' | 'model' | 'format' | 'operations' | 'remarks' | 'order' | 'outcomes'>;

function findingOf(
  { verdict, culprit, states = [], reason = 'the time limit was reached' }: StreamVerdict,
  total: number,
  source: HistoryStream,
  { model }: ObjectPlan,
): Finding {
  const operationCount = plural(total, 'operation');
  const isViolated = verdict === 'violated' && culprit !== undefined;
  const culpritText = isViolated ? `the ${culprit.f} in line ${culprit.invokedLine}` : '';
  const sentence = `${culpritText} cannot be linearized: the ${model} had to be ${states.slice(0, 4).join(' or ')}`;
  const outcomes = {
    holds: `Linearizable: ${operationCount}, checked while reading.`,
    violated: `Not linearizable: ${sentence}.`,
    unknown: `Undecided after ${operationCount}: ${reason}, with no violation up to that point.`,
  };
  return {
    answer: {
      outcome: outcomes[verdict],
      nextSteps: isViolated
        ? [
            `Truncate the history after line ${culprit.completedLine} and check it again to get a minimal counterexample.`,
          ]
        : [],
    },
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
        result: `${verdict}, over ${operationCount}`,
      },
    ],
    references: citedReferences(['herlihy1990', 'lowe2017']),
  };
}
