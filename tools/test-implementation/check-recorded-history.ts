/** Runs the history checker on the recorded history, for workloads that have a consistency model. */

import { withDecisiveMismatches, withoutMismatches } from '../../src/engines/harness/checks/quick-linearizability.ts';
import { checkedHistory, checkedOperations } from '../../src/engines/harness/checks/recorded-history.ts';
import type { ClientOperation } from '../../src/engines/harness/operation-log.ts';
import type { TestPlan } from '../../src/engines/harness/test-plan.ts';
import type { TestRecord } from '../../src/engines/harness/test-record.ts';
import type { Workload } from '../../src/engines/harness/workloads/workload.ts';
import type { Operation } from '../../src/engines/histories/history.ts';
import { canAccept } from '../../src/engines/histories/models/custom-model.ts';
import { stepBudget } from '../../src/kernel/budget.ts';
import { fail } from '../../src/kernel/failure.ts';
import { itemAt } from '../../src/kernel/invariant.ts';
import { assessCustomModel, assessRecording } from '../check-history/handler.ts';
import type { Assessment, HistoryContext } from '../check-history/history-case.ts';
import type { HistoryRequest } from '../check-history/schema.ts';

/** The parts of a run that make up its history. */
interface RecordedHistory {
  readonly plan: Pick<TestPlan, 'workload'>;
  readonly record: Pick<TestRecord, 'operations' | 'startMs'>;
}

/** Returns undefined if the workload has no consistency model or no request succeeded. */
export function checkRecordedHistory(
  testRun: RecordedHistory,
  consistency: HistoryRequest['consistency'],
  context: HistoryContext,
  locate?: (operation: ClientOperation) => string | undefined,
): Assessment | undefined {
  const { plan, record } = testRun;
  const guarantee = plan.workload.check.history;
  if (guarantee === undefined || !record.operations.some(({ outcome }) => outcome === 'ok')) return undefined;
  const { model } = guarantee;
  const request: HistoryRequest = {
    ...(typeof model === 'string' && { model }),
    consistency: consistency ?? guarantee.consistency,
    include: [],
    observe_failed_cas: false,
    skip_broken: false,
    assume: ['empty_store'],
    map: [],
    response_format: 'concise',
    time_limit_ms: 0,
  };
  const operations = checkedOperations(plan.workload, record.operations);
  // Only linearizability promises that a failed compare-and-set saw the current value.
  const observed =
    request.consistency === 'linearizable'
      ? withDecisiveMismatches(record.operations, stepBudget(STEPS_PER_CHECK))
      : withoutMismatches(record.operations);
  const history = {
    ...checkedHistory(plan.workload, observed, record.startMs),
    locate: ({ invokedLine }: Operation) => locate?.(itemAt(operations, invokedLine - 1)),
  };
  if (typeof model === 'string') return assessRecording(request, history, context);
  const assessment = assessCustomModel(history, model, request, context);
  const line = assessment.report.witness?.culprit?.line;
  const culprit = line === undefined ? undefined : operations[line - 1];
  if (culprit !== undefined && !canAccept(history, model, culprit.f)) failOnMissingCase(plan.workload, culprit.f);
  return assessment;
}

function failOnMissingCase({ name }: Workload, type: string): never {
  return fail('input/invalid', {
    message: `the model of the workload accepts no ${type} request in any state that it reached`,
    path: 'workload',
    received: name,
    nextStep: `Add a case for ${type} to model.step, e.g. if (f === ${JSON.stringify(type)}) return { state };`,
  });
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
  const consistency = requested ?? plan.workload.check.history?.consistency;
  // An error in a user's model must not be thrown in the middle of a run.
  if (!PREFIX_CLOSED_MODELS.has(consistency) || plan.workload.isModule) return undefined;
  return (operations) => {
    const record = { operations, startMs: operations[0]?.startMs ?? 0 };
    const limited = { ...context, budget: stepBudget(STEPS_PER_CHECK), progress: () => {} };
    return checkRecordedHistory({ plan, record }, consistency, limited)?.report.verdict === 'violated';
  };
}
