/** Runs the history checker on the recorded history, for workloads that have a consistency model. */

import { findMinorityResponses } from '../../src/engines/harness/checks/minority-responses.ts';
import type { ClientOperation } from '../../src/engines/harness/operation-log.ts';
import type { TestPlan } from '../../src/engines/harness/test-plan.ts';
import type { TestRecord } from '../../src/engines/harness/test-record.ts';
import { WORKLOADS, type WorkloadName } from '../../src/engines/harness/workloads/catalog.ts';
import { stepBudget } from '../../src/kernel/budget.ts';
import { assessHistory } from '../check-history/handler.ts';
import type { Assessment, HistoryContext } from '../check-history/history-case.ts';
import type { HistoryRequest } from '../check-history/schema.ts';

type Guarantee = Pick<HistoryRequest, 'model' | 'consistency'>;

/** The data model and default consistency model of each such workload. */
export const GUARANTEES: Partial<Readonly<Record<WorkloadName, Guarantee>>> = {
  'lin-kv': { model: 'kv', consistency: 'linearizable' },
  kafka: { model: 'log', consistency: 'intact-log' },
  log: { model: 'log', consistency: 'intact-log' },
  'txn-list-append': { model: 'list-append', consistency: 'strict-serializable' },
  'txn-rw-register': { model: 'rw-register', consistency: 'strict-serializable' },
};

/** Operations that are not part of a log's history. */
const BOOKKEEPING: ReadonlySet<string> = new Set(['commit', 'list_committed']);
export const NS_PER_MS = 1_000_000;

/** The parts of a run that make up its history. */
interface RecordedHistory {
  readonly plan: Pick<TestPlan, 'workload'>;
  readonly record: Pick<TestRecord, 'operations' | 'startMs'>;
}

/** The operations of the history, in line order. */
export function recordedOperations({ record }: RecordedHistory): readonly ClientOperation[] {
  return record.operations.filter(({ f }) => !BOOKKEEPING.has(f));
}

/** The history as JSON lines, one operation per line. */
export function recordedHistory(testRun: RecordedHistory): string {
  const { toHistory } = WORKLOADS[testRun.plan.workload];
  const lines = recordedOperations(testRun).map((operation) =>
    historyLine({ ...operation, ...toHistory?.(operation) }, testRun.record.startMs),
  );
  return lines.map((line) => JSON.stringify(line)).join('\n');
}

function historyLine(
  { process, f, key, input, output, outcome, startMs, endMs }: ClientOperation,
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

/** Returns undefined if the workload has no consistency model or no request succeeded. */
export function checkRecordedHistory(
  testRun: RecordedHistory,
  consistency: HistoryRequest['consistency'],
  context: HistoryContext,
): Assessment | undefined {
  const guarantee = GUARANTEES[testRun.plan.workload];
  if (guarantee === undefined || !testRun.record.operations.some(({ outcome }) => outcome === 'ok')) return undefined;
  const request: HistoryRequest = {
    ...guarantee,
    include: [],
    observe_failed_cas: false,
    skip_broken: false,
    assume: ['empty_store'],
    map: [],
    response_format: 'concise',
    time_limit_ms: 0,
    ...(consistency !== undefined && { consistency }),
  };
  return assessHistory(request, [recordedHistory(testRun)], { ...context, isOwnRecording: true });
}

/**
 * Under these models, a violation in a prefix is a violation of the whole history, because each operation takes effect
 * before its response. Other models allow a read to see a later write.
 */
const PREFIX_CLOSED_MODELS: ReadonlySet<unknown> = new Set(['linearizable', 'strict-serializable']);
const STEPS_PER_CHECK = 200_000;

/**
 * Returns a test for a definite violation in a partial history; undefined if only a complete history can be checked.
 */
export function violationDetector(
  plan: TestPlan,
  requested: HistoryRequest['consistency'],
  context: HistoryContext,
): ((operations: readonly ClientOperation[]) => boolean) | undefined {
  const consistency = requested ?? GUARANTEES[plan.workload]?.consistency;
  if (!PREFIX_CLOSED_MODELS.has(consistency)) return undefined;
  return (operations) => {
    if (findMinorityResponses(plan, operations).length > 0) return true;
    const record = { operations, startMs: operations[0]?.startMs ?? 0 };
    const limited = { ...context, budget: stepBudget(STEPS_PER_CHECK), progress: () => {} };
    return checkRecordedHistory({ plan, record }, consistency, limited)?.report.verdict === 'violated';
  };
}
