/**
 * Checks whether a history is linearizable: whether every operation can be assigned a linearization point between its
 * invocation and its completion such that all results are legal (M. Herlihy, J. Wing, "Linearizability", TOPLAS 12(3),
 * 1990). An open operation may take effect at any later time, or never.
 *
 * The history is split into independent partitions. Each is checked by a polynomial fast path if its precondition
 * holds, and otherwise by two interleaved searches. The general problem is NP-complete (P. Gibbons, E. Korach, SIAM J.
 * Comput. 26(4), 1997), so the searches have step and memory limits. If a partition exceeds them, the verdict is
 * unknown unless another partition is violated or a linear check finds a violation.
 */
import { type Budget, type Progress, subBudget, withTimeReserve } from '../../../kernel/budget.ts';
import type { History } from '../history.ts';
import { type ModelSpec, modelOf } from '../models/catalog.ts';
import { findImpossibleResult } from '../models/impossible-result.ts';
import type { ActionEntry, Model } from '../models/model.ts';
import { findLinearConflict } from '../object-consistency/linear-checks.ts';
import { findCulprit } from './culprit.ts';
import { type DecidedPartition, type DovetailResult, dovetail, type UndecidedPartition } from './dovetail.ts';
import {
  checkBySearch,
  explainViolation,
  findLinearization,
  lastCompleted,
  type OperationLabels,
  sourceLabels,
  type ViolatedPartition,
} from './explain-violation.ts';
import { checkByFastPath } from './fast-path.ts';
import type { FastPathVerdict } from './fast-path-verdict.ts';
import { type Partition, partitionHistory } from './partition.ts';
import type { LinearizabilityResult, UnknownReason } from './result.ts';

export interface LinearizabilityOptions {
  /** Memory for the searches; 150 MB by default. */
  readonly bytesMax?: number;
  /** Return a linearization of each partition if the history is linearizable. */
  readonly linearize?: boolean;
  /** Explain a violation, which costs more than detecting it. Default true. */
  readonly explain?: boolean;
  /** Labels for operations in messages. Defaults to source line numbers. */
  readonly naming?: OperationLabels;
}

const BYTES_MAX = 150_000_000;
/** Step limit for explaining a violation, taken from the caller's budget. */
const EXPLANATION_STEPS = 20_000_000;

/** From this length on, indexing a history takes a noticeable part of the time limit. */
const LONG_HISTORY_OPERATIONS = 50_000;

/** Ends early for a long history, because a check that has begun indexes all of it before it spends a step. */
export function explanationBudget(budget: Budget, { operations }: History, steps: number): Budget {
  return subBudget(withIndexingReserve(budget, operations.length), steps);
}

function withIndexingReserve(budget: Budget, operations: number): Budget {
  return operations < LONG_HISTORY_OPERATIONS ? budget : withTimeReserve(budget, 2 / 3);
}

/** The culprit of a partition and a small non-linearizable subset. */
type Blame = Pick<ViolatedPartition, 'culprit' | 'isLocated' | 'conflict' | 'counterexample'>;

export function checkLinearizability(
  history: History,
  spec: ModelSpec,
  { bytesMax = BYTES_MAX, linearize = false, explain = true, naming = sourceLabels(history) }: LinearizabilityOptions,
  budget: Budget,
  onProgress: Progress = () => undefined,
): LinearizabilityResult {
  const model = modelOf(spec);
  const partitions = partitionHistory(history, model);
  const operations = partitions.reduce((sum, { actions }) => sum + actions.length, 0);
  const decidedBy = new Map<LinearizabilityResult['decidedBy'][number]['algorithm'], number>();
  let done = 0;
  let peakConfigurations = 0;
  const count = (
    algorithm: DecidedPartition['algorithm'] | FastPathVerdict['algorithm'],
    { length }: readonly ActionEntry[],
  ) => {
    decidedBy.set(algorithm, (decidedBy.get(algorithm) ?? 0) + 1);
    done += length;
    onProgress(done, operations, `${done} of ${operations} operations decided`);
  };
  const toResult = (
    verdict: LinearizabilityResult['verdict'],
    result: Pick<LinearizabilityResult, 'violation' | 'unknown' | 'linearizations'> = {},
  ): LinearizabilityResult => ({
    verdict,
    model: model.name,
    operations,
    partitions: partitions.length,
    peakConfigurations,
    decidedBy: [...decidedBy].map(([algorithm, decided]) => ({ algorithm, partitions: decided })),
    ...result,
  });
  const violated = (partition: Partition, blame: (share: Budget) => Blame): LinearizabilityResult => {
    if (!explain) return toResult('violated');
    const share = explanationBudget(budget, history, EXPLANATION_STEPS);
    const failed = history.operations.filter(({ outcome }) => outcome === 'failed');
    const violation = explainViolation({ ...partition, ...blame(share), failed }, naming, model, share);
    return toResult('violated', { violation });
  };
  const unresolved: Partition[] = [];
  for (const partition of partitions) {
    const { actions } = partition;
    const result = budget.spend(actions.length) ? checkByFastPath(actions, model) : undefined;
    if (result === undefined) unresolved.push(partition);
    else count(result.algorithm, actions);
    if (result?.conflict !== undefined)
      return violated(partition, (share) => blameByFastPath(partition, result, model, share));
  }
  const searchInputs = unresolved.map(({ actions }) => actions);
  // The linear checks follow an undecided search, and cannot stop.
  const searchBudget = withIndexingReserve(budget, operations - done);
  const result = dovetail(searchInputs, model, bytesMax, searchBudget, ({ algorithm, problem }) =>
    count(algorithm, problem.actions),
  );
  peakConfigurations = result.peakConfigurations;
  const last = result.decided.at(-1);
  if (last?.decision === 'violated') {
    return violated(partitionOf(last, unresolved), (share) => blameBySearch(last, model, bytesMax, share));
  }
  if (result.decided.length < unresolved.length) {
    const found = firstLinearViolation(unresolved, model);
    if (found !== undefined) return violated(found.partition, () => found.blame);
    return toResult('unknown', { unknown: describeUnknown(result, unresolved, searchBudget) });
  }
  const linearizations = linearize ? linearizationsOf(partitions, model, budget) : undefined;
  return toResult('holds', linearizations && { linearizations });
}

function partitionOf({ problem }: DecidedPartition | UndecidedPartition, partitions: readonly Partition[]): Partition {
  return partitions.find(({ actions }) => actions === problem.actions) as Partition;
}

function blameByFastPath(
  { actions }: Partition,
  { conflict = [] }: FastPathVerdict,
  model: Model,
  budget: Budget,
): Blame {
  // Without a budget to find an earlier one, the operation that completes the conflict is the culprit.
  const suspect = lastCompleted(conflict) as ActionEntry;
  const result = findCulprit(actions, model, { guess: suspect.operation.completed, notBefore: 0 }, (prefix) => {
    if (!budget.spend(prefix.length)) return 'unknown';
    const verdict = checkByFastPath(prefix, model);
    // Open operations in a prefix may violate the fast path's precondition; fall back to search.
    if (verdict === undefined) return checkBySearch(prefix, model, BYTES_MAX, budget);
    return verdict.conflict === undefined ? 'holds' : 'violated';
  });
  if (result === undefined) return { culprit: suspect, isLocated: true, conflict };
  // Prefer a conflict among the operations that completed no later than the culprit.
  const completed = actions.filter(({ operation }) => operation.completed <= result.operation.completed);
  return { culprit: result, isLocated: true, conflict: checkByFastPath(completed, model)?.conflict ?? conflict };
}

function blameBySearch(
  { problem, violatedFrom }: DecidedPartition,
  model: Model,
  bytesMax: number,
  budget: Budget,
): Blame {
  const { actions, events } = problem;
  const event = events[violatedFrom] ?? 0;
  // The operation that the search could not get past.
  const suspect = actions[event < 0 ? ~event : event] as ActionEntry;
  const from = event < 0 ? suspect.operation.completed : suspect.operation.invoked;
  const culprit = findCulprit(actions, model, { guess: from, notBefore: from }, (prefix) =>
    checkBySearch(prefix, model, bytesMax, budget),
  );
  return { culprit: culprit ?? suspect, isLocated: culprit !== undefined, conflict: undefined };
}

/** A search can reach its limit before it reaches a violation that needs no search. */
function firstLinearViolation(
  partitions: readonly Partition[],
  model: Model,
): { readonly partition: Partition; readonly blame: Blame } | undefined {
  for (const partition of partitions) {
    const culprit = findImpossibleResult(partition.actions, model);
    if (culprit !== undefined) return { partition, blame: { culprit, isLocated: true, conflict: [culprit] } };
    const conflict = findLinearConflict(partition.actions, model);
    if (conflict === undefined) continue;
    const observers = conflict.filter(({ action }) => action.result !== undefined || action.f === 'cas');
    const last = (lastCompleted(observers) ?? lastCompleted(conflict)) as ActionEntry;
    const counterexample = conflict.map(({ operation }) => operation);
    return { partition, blame: { culprit: last, isLocated: true, conflict, counterexample } };
  }
  return undefined;
}

function describeUnknown(
  { undecided, peakConfigurations }: DovetailResult,
  unresolved: readonly Partition[],
  budget: Budget,
): UnknownReason {
  const worst = undecided.reduce<UndecidedPartition | undefined>(
    (result, each) => (result === undefined || each.peaks.configurations > result.peaks.configurations ? each : result),
    undefined,
  );
  const { running: overlapping = 0, open = 0 } = worst?.peaks ?? {};
  const cause = worst?.cause === 'memory' ? 'memory' : 'steps';
  const limit =
    cause === 'memory' ? 'the search ran out of memory' : (budget.exhausted?.reason ?? 'the budget is exhausted');
  const advice = concurrencyAdvice(open, overlapping);
  const isConcurrency = advice !== undefined || cause === 'memory';
  return {
    key: worst === undefined ? unresolved[0]?.key : partitionOf(worst, unresolved).key,
    cause,
    sentence: isConcurrency
      ? `${limit}: up to ${overlapping} operations are concurrent, ${open} of which never completed, so there are too many orders to search`
      : limit,
    advice: advice ?? (cause === 'memory' ? 'check a shorter part of the history' : 'allow more time'),
    overlapping,
    open,
    peakConfigurations,
  };
}

/** Undefined if too few operations overlap to explain why the search did not finish. */
function concurrencyAdvice(open: number, overlapping: number): string | undefined {
  if (open > overlapping / 2) {
    return `${open} operations never completed, so they are concurrent with every later operation: determine their outcomes, or check a part of the history with fewer of them`;
  }
  return overlapping > 12 ? 'use fewer clients per key, or write unique values' : undefined;
}

function linearizationsOf(
  partitions: readonly Partition[],
  model: Model,
  budget: Budget,
): readonly (readonly number[])[] | undefined {
  const orders = partitions.map(({ actions }) => findLinearization(actions, model, budget));
  const result = orders.filter((order) => order !== undefined);
  return result.length === orders.length ? result : undefined;
}
