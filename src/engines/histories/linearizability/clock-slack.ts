/**
 * Computes the clock error that would explain a violation: the smallest slack that makes the history linearizable when
 * added to both ends of every operation. More slack only adds concurrency, so exponential and then binary search finds
 * the minimum. A minimal counterexample gives a cheap lower bound, which is usually already the minimum.
 *
 * Operations of the same client are widened too, although one clock orders them, so the result is a lower bound on the
 * real clock error.
 */
import { type Budget, subBudget } from '../../../kernel/budget.ts';
import type { History, Operation } from '../history.ts';
import type { ModelSpec } from '../models/catalog.ts';
import { checkLinearizability } from './linearizability.ts';

export type ClockSlack =
  /** The minimum slack at which the history is linearizable. */
  | { readonly outcome: 'holds_from'; readonly slackNs: number }
  /** No error between the clocks of different clients explains the violation. */
  | { readonly outcome: 'never' }
  /** Still violated with a slack of `violatedNs`; larger values were not decided. */
  | { readonly outcome: 'unknown'; readonly violatedNs: number; readonly reason: string }
  | { readonly outcome: 'no_times' };

const FIRST_SLACK_NS = 1000;
const STEPS_PER_CHECK = 5_000_000;
/** Each attempt sorts and indexes the history again before its search spends a step. */
const SETUP_STEPS_PER_OPERATION = 10;

/** `history` must be non-linearizable. `counterexample` is a subset of its operations that is non-linearizable too. */
export function findClockSlack(
  history: History,
  spec: ModelSpec,
  budget: Budget,
  counterexample: readonly Operation[] = [],
): ClockSlack {
  // One clock orders all operations of a client.
  const completed = counterexample.filter((operation) => operation.completed !== Infinity);
  const isOfOneClient = new Set(completed.map(({ process }) => process)).size === 1;
  if (isOfOneClient && !othersCanExplain(history, spec, budget, completed[0]?.process)) return { outcome: 'never' };
  const lowerBound =
    counterexample.length === 0
      ? undefined
      : searchSlack({ ...history, operations: counterexample }, spec, budget, undefined);
  if (lowerBound?.outcome === 'never') return lowerBound;
  return searchSlack(history, spec, budget, lowerBound?.outcome === 'holds_from' ? lowerBound.slackNs : undefined);
}

/** Whether the client's results are possible if the other clients' operations may have happened at any time. */
function othersCanExplain(history: History, spec: ModelSpec, budget: Budget, client: number | undefined): boolean {
  if (!budget.spend(SETUP_STEPS_PER_OPERATION * history.operations.length)) return true;
  const own = history.operations.filter(({ process }) => process === client);
  const others = history.operations.filter(({ process, outcome }) => process !== client && outcome !== 'failed');
  const operations = [
    ...others.map((each, invoked): Operation => ({ ...each, outcome: 'open', invoked, completed: Infinity })),
    ...own.map((each) => ({
      ...each,
      invoked: each.invoked + others.length,
      completed: each.completed + others.length,
    })),
  ];
  const share = subBudget(budget, STEPS_PER_CHECK);
  return checkLinearizability({ ...history, operations }, spec, { explain: false }, share).verdict !== 'violated';
}

/** The history is known to be violated with any slack below `lowerBoundNs`. */
function searchSlack(history: History, spec: ModelSpec, budget: Budget, lowerBoundNs: number | undefined): ClockSlack {
  const spanNs = spanOf(history.operations);
  if (spanNs === undefined) return { outcome: 'no_times' };
  let violatedNs = Math.max(0, (lowerBoundNs ?? 1) - 1);
  let holdsNs: number | undefined;
  for (
    let slackNs = Math.min(lowerBoundNs ?? FIRST_SLACK_NS, spanNs);
    holdsNs === undefined || holdsNs - violatedNs > 1;
  ) {
    if (!budget.spend(SETUP_STEPS_PER_OPERATION * history.operations.length))
      return { outcome: 'unknown', violatedNs, reason: budget.exhausted?.reason ?? '' };
    const share = subBudget(budget, STEPS_PER_CHECK);
    const { verdict, unknown } = checkLinearizability(withSlack(history, slackNs), spec, { explain: false }, share);
    if (verdict === 'unknown') return { outcome: 'unknown', violatedNs, reason: unknown?.sentence ?? '' };
    if (verdict === 'holds') holdsNs = slackNs;
    else if (slackNs >= spanNs) return { outcome: 'never' };
    else violatedNs = slackNs;
    slackNs = holdsNs === undefined ? Math.min(2 * slackNs, spanNs) : Math.floor((violatedNs + holdsNs) / 2);
  }
  return { outcome: 'holds_from', slackNs: holdsNs };
}

/** The duration of the history, rounded up to whole ns. Undefined if an operation has no timestamp. */
function spanOf(operations: readonly Operation[]): number | undefined {
  let first = Infinity;
  let last = -Infinity;
  for (const { invokedNs, completedNs, completed } of operations) {
    if (invokedNs === undefined || (completed !== Infinity && completedNs === undefined)) return undefined;
    first = Math.min(first, invokedNs);
    last = Math.max(last, completedNs ?? invokedNs);
  }
  return operations.length === 0 ? undefined : Math.ceil(last - first) + 1;
}

/** Widens every operation by `slackNs` and renumbers the events. On ties, invocations sort before completions. */
export function withSlack(history: History, slackNs: number): History {
  const events = history.operations.flatMap((operation) => {
    const { invokedNs = 0, completedNs = 0, completed } = operation;
    const invocation = { operation, isCompletion: false, atNs: invokedNs - slackNs };
    return completed === Infinity
      ? [invocation]
      : [invocation, { operation, isCompletion: true, atNs: completedNs + slackNs }];
  });
  events.sort((a, b) => a.atNs - b.atNs || Number(a.isCompletion) - Number(b.isCompletion));
  const completions = new Map<Operation, number>();
  for (const [event, { operation, isCompletion }] of events.entries())
    if (isCompletion) completions.set(operation, event);
  const operations = events.flatMap(({ operation, isCompletion }, event) =>
    isCompletion ? [] : [{ ...operation, invoked: event, completed: completions.get(operation) ?? Infinity }],
  );
  return { ...history, operations };
}
