/**
 * Lets the history checker judge what the clients were told, where the promise is one that it knows.
 */

import type { TrialOperation } from '../../src/engines/harness/clients.ts';
import { findUnsafeAnswers } from '../../src/engines/harness/findings/knowledge.ts';
import type { TrialPlan } from '../../src/engines/harness/test-plan.ts';
import type { TrialRecord } from '../../src/engines/harness/test-record.ts';
import type { WorkloadName } from '../../src/engines/harness/workloads/catalogue.ts';
import { stepBudget } from '../../src/kernel/budget.ts';
import { assessHistory } from '../check-history/handler.ts';
import type { Assessment, HistoryContext } from '../check-history/history-case.ts';
import type { HistoryRequest } from '../check-history/schema.ts';

type Promised = Pick<HistoryRequest, 'model' | 'consistency'>;

/** Workloads whose promise has a name of a consistency model. */
export const PROMISES: Partial<Readonly<Record<WorkloadName, Promised>>> = {
  'lin-kv': { model: 'kv', consistency: 'linearizable' },
  kafka: { model: 'log', consistency: 'intact-log' },
  'txn-list-append': { model: 'list-append', consistency: 'strict-serializable' },
  'txn-rw-register': { model: 'rw-register', consistency: 'strict-serializable' },
};

/** What is no part of a log's history. */
const BOOKKEEPING: ReadonlySet<string> = new Set(['commit', 'list_committed']);
export const NS_PER_MS = 1_000_000;

/** What the clients asked and were told. */
interface Recorded {
  readonly plan: Pick<TrialPlan, 'workload'>;
  readonly record: Pick<TrialRecord, 'operations' | 'startMs'>;
}

/** In the order of the lines. */
export function recordedOperations({ record }: Recorded): readonly TrialOperation[] {
  return record.operations.filter(({ f }) => !BOOKKEEPING.has(f));
}

/** JSON lines, an operation each. */
export function recordedHistory(trial: Recorded): string {
  const lines = recordedOperations(trial).map((operation) => historyLine(operation, trial.record.startMs));
  return lines.map((line) => JSON.stringify(line)).join('\n');
}

function historyLine(
  { process, f, key, input, output, outcome, startMs, endMs }: TrialOperation,
  zeroMs: number,
): object {
  const inNs = (ms: number): number => Math.round((ms - zeroMs) * NS_PER_MS);
  return {
    process,
    f,
    key,
    input,
    outcome,
    start_ns: inNs(startMs),
    ...(outcome === 'ok' && { output }),
    ...(endMs !== undefined && { end_ns: inNs(endMs) }),
  };
}

/** Undefined where the answers are judged otherwise. */
export function judgeRecorded(
  trial: Recorded,
  consistency: HistoryRequest['consistency'],
  context: HistoryContext,
): Assessment | undefined {
  const promised = PROMISES[trial.plan.workload];
  if (promised === undefined || !trial.record.operations.some(({ outcome }) => outcome === 'ok')) return undefined;
  const request: HistoryRequest = {
    ...promised,
    include: [],
    observe_failed_cas: false,
    skip_broken: false,
    assume: ['empty_store'],
    map: [],
    response_format: 'concise',
    time_limit_ms: 0,
    ...(consistency !== undefined && { consistency }),
  };
  return assessHistory(request, [recordedHistory(trial)], { ...context, isOwnRecording: true });
}

/**
 * With these, a history whose beginning is broken is broken, whatever follows: each operation takes effect before its
 * answer. Others allow a read of what is written only later.
 */
const SETTLED_BY_THE_BEGINNING: ReadonlySet<unknown> = new Set(['linearizable', 'strict-serializable']);
const STEPS_EACH_LOOK = 200_000;

/** Tells from the answers so far whether the promise is broken for certain; undefined where only the whole shows it. */
export function breachDetector(
  plan: TrialPlan,
  asked: HistoryRequest['consistency'],
  context: HistoryContext,
): ((operations: readonly TrialOperation[]) => boolean) | undefined {
  const consistency = asked ?? PROMISES[plan.workload]?.consistency;
  if (!SETTLED_BY_THE_BEGINNING.has(consistency)) return undefined;
  return (operations) => {
    if (findUnsafeAnswers(plan, operations).length > 0) return true;
    const record = { operations, startMs: operations[0]?.startMs ?? 0 };
    const limited = { ...context, budget: stepBudget(STEPS_EACH_LOOK), progress: () => {} };
    return judgeRecorded({ plan, record }, consistency, limited)?.report.verdict === 'violated';
  };
}
