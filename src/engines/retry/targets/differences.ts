/**
 * Where a target does something else than the policy says: attempts, waits, limits and kinds of errors, as sentences.
 *
 * Waits are compared by their shortest and longest, retry by retry; two jitters with the same range count as the same.
 */
import { mayHaveTakenEffect, type RetryPolicy } from '../policy.ts';
import { policyWait, type WaitRange } from '../wait-range.ts';
import type { PolicyLimit, TargetBehaviour } from './target-behavior.ts';

/** Later waits are at the cap in any policy that ends within a day. */
const COMPARED_RETRIES = 40;

export function differences(title: string, policy: RetryPolicy, behaviour: TargetBehaviour): string[] {
  return [
    ...attemptDifference(title, policy, behaviour),
    ...waitDifference(title, policy, behaviour),
    ...limitDifferences(title, policy, behaviour),
    ...(behaviour.deadlineLetsAttemptsHang && policy.deadlineMs !== undefined
      ? [`${title} checks the deadline only between attempts: it does not end one that hangs.`]
      : []),
    ...errorDifferences(title, policy, behaviour),
  ];
}

function attemptDifference(title: string, { maxAttempts }: RetryPolicy, { attempts }: TargetBehaviour): string[] {
  const made = attempts === 1 ? '1 attempt' : `${attempts} attempts`;
  return attempts === maxAttempts ? [] : [`${title} makes ${made}, where the policy says ${maxAttempts}.`];
}

function waitDifference(title: string, policy: RetryPolicy, { attempts, wait, waitRule }: TargetBehaviour): string[] {
  const retries = Math.min(attempts, policy.maxAttempts) - 1;
  for (let retry = 1; retry <= Math.min(retries, COMPARED_RETRIES); retry++) {
    const wanted = policyWait(policy, retry);
    const real = wait(retry);
    if (isClose(wanted.minMs, real.minMs) && isClose(wanted.maxMs, real.maxMs)) continue;
    return [
      `${title} ${waitRule}: ${printWait(real)} before attempt ${retry + 1}, where the policy says ${printWait(wanted)}.`,
    ];
  }
  return [];
}

/** Targets round to milliseconds. */
function isClose(wantedMs: number, realMs: number): boolean {
  return Math.abs(wantedMs - realMs) <= Math.max(1, wantedMs * 0.01);
}

function printWait({ minMs, maxMs }: WaitRange): string {
  const from = Math.round(minMs);
  const to = Math.round(maxMs);
  return from === to ? `${from} ms` : `${from} to ${to} ms`;
}

const MISSING_LIMITS: Readonly<Record<PolicyLimit, (policy: RetryPolicy) => string>> = {
  attemptTimeoutMs: (policy) =>
    `does not end an attempt after ${policy.attemptTimeoutMs} ms: set that timeout where the call is made`,
  deadlineMs: (policy) =>
    `does not give up after ${policy.deadlineMs} ms in total: set a deadline around the whole call`,
  retryBudget: () => 'has no retry budget: when everything fails, every call uses all its attempts',
  hedgeAfterMs: () => 'does not hedge: a second attempt starts only when the first has failed',
};

function limitDifferences(title: string, policy: RetryPolicy, { limits }: TargetBehaviour): string[] {
  return (Object.keys(MISSING_LIMITS) as PolicyLimit[])
    .filter((limit) => policy[limit] !== undefined && !limits.includes(limit))
    .map((limit) => `${title} ${MISSING_LIMITS[limit](policy)}.`);
}

function errorDifferences(
  title: string,
  { retryOn, maxAttempts }: RetryPolicy,
  { retriedErrors, attempts }: TargetBehaviour,
): string[] {
  if (maxAttempts === 1) return [];
  const missing = retryOn.filter((error) => !retriedErrors.includes(error));
  const surplus = (attempts === 1 ? [] : retriedErrors).filter((error) => !retryOn.includes(error));
  const doubtful = surplus.some(mayHaveTakenEffect) ? '; the operation may have taken effect by then' : '';
  return [
    ...(missing.length > 0 ? [`${title} does not retry on ${missing.join(', ')}.`] : []),
    ...(surplus.length > 0
      ? [`${title} also retries on ${surplus.join(', ')}, which it cannot tell apart${doubtful}.`]
      : []),
  ];
}
