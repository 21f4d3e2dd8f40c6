/**
 * How far the clocks of a history would have to be off for a violation to be none: the smallest slack, added before and
 * after every operation, with which the history is linearizable. More slack only makes more operations overlap, so the
 * answer is found by doubling and halving, with a check each time. Few operations that prove the violation tell a slack
 * below which there is none, nearly for nothing; as a rule it is already the answer.
 *
 * Operations of one client are stretched like all others, although its own clock orders them: the true clocks may have
 * to be off by more, not by less.
 */
import { type Budget, shareOf } from '../../../kernel/budget.ts';
import type { History, Operation } from '../history.ts';
import type { ModelSpec } from '../models/catalogue.ts';
import { checkLinearizability } from './linearizability.ts';

export type ClockSlack =
  /** With this slack in ns the history is linearizable, with less it is not. */
  | { readonly outcome: 'holds_from'; readonly slackNs: number }
  /** Not even if all operations had overlapped. */
  | { readonly outcome: 'never' }
  /** It is violated up to `violatedNs`; more was not found out. */
  | { readonly outcome: 'unknown'; readonly violatedNs: number; readonly because: string }
  | { readonly outcome: 'no_times' };

const FIRST_SLACK_NS = 1000;
const STEPS_PER_CHECK = 5_000_000;

/** `history` is known to be violated as it is, and `proof` are operations of it that are violated by themselves. */
export function findClockSlack(
  history: History,
  spec: ModelSpec,
  budget: Budget,
  proof: readonly Operation[] = [],
): ClockSlack {
  const least = proof.length === 0 ? undefined : slackFrom({ ...history, operations: proof }, spec, budget, undefined);
  if (least?.outcome === 'never') return least;
  return slackFrom(history, spec, budget, least?.outcome === 'holds_from' ? least.slackNs : undefined);
}

/** With less than `leastNs` it is known to be violated. */
function slackFrom(history: History, spec: ModelSpec, budget: Budget, leastNs: number | undefined): ClockSlack {
  const spanNs = spanOf(history.operations);
  if (spanNs === undefined) return { outcome: 'no_times' };
  let violatedNs = Math.max(0, (leastNs ?? 1) - 1);
  let holdsNs: number | undefined;
  for (let slackNs = Math.min(leastNs ?? FIRST_SLACK_NS, spanNs); holdsNs === undefined || holdsNs - violatedNs > 1; ) {
    const share = shareOf(budget, STEPS_PER_CHECK);
    const { verdict, unknown } = checkLinearizability(withSlack(history, slackNs), spec, { explain: false }, share);
    if (verdict === 'unknown') return { outcome: 'unknown', violatedNs, because: unknown?.sentence ?? '' };
    if (verdict === 'holds') holdsNs = slackNs;
    else if (slackNs >= spanNs) return { outcome: 'never' };
    else violatedNs = slackNs;
    slackNs = holdsNs === undefined ? Math.min(2 * slackNs, spanNs) : Math.floor((violatedNs + holdsNs) / 2);
  }
  return { outcome: 'holds_from', slackNs: holdsNs };
}

/** From the first time to the last, in whole ns; undefined where an operation has none. */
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

/** The events in their new order; where they meet, invocations come first, so that what touches overlaps. */
export function withSlack(history: History, slackNs: number): History {
  const moments = history.operations.flatMap((operation) => {
    const { invokedNs = 0, completedNs = 0, completed } = operation;
    const invocation = { operation, isCompletion: false, atNs: invokedNs - slackNs };
    return completed === Infinity
      ? [invocation]
      : [invocation, { operation, isCompletion: true, atNs: completedNs + slackNs }];
  });
  moments.sort((a, b) => a.atNs - b.atNs || Number(a.isCompletion) - Number(b.isCompletion));
  const completions = new Map<Operation, number>();
  for (const [event, { operation, isCompletion }] of moments.entries())
    if (isCompletion) completions.set(operation, event);
  const operations = moments.flatMap(({ operation, isCompletion }, event) =>
    isCompletion ? [] : [{ ...operation, invoked: event, completed: completions.get(operation) ?? Infinity }],
  );
  return { ...history, operations };
}
