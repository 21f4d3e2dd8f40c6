/**
 * Describes how a target deviates from the policy in attempts, waits, limits and retried errors.
 *
 * Waits are compared by their minimum and maximum for each retry, so jitter modes with the same range count as equal.
 */
import { mayHaveTakenEffect, type RetryPolicy, withImpliedErrors } from '../policy.ts';
import { policyWait, type WaitRange } from '../wait-range.ts';
import type { PolicyLimit, TargetBehavior } from './target-behavior.ts';

/** Later waits are at the cap for any realistic policy. */
const COMPARED_RETRIES = 40;

/** Deviations in the number of attempts and in the retried errors. */
export function retryDifferences(title: string, policy: RetryPolicy, behavior: TargetBehavior): string[] {
  return [...attemptDifference(title, policy, behavior), ...errorDifferences(title, policy, behavior)];
}

/** Deviations in the waits and limits. */
export function timingDifferences(title: string, policy: RetryPolicy, behavior: TargetBehavior): string[] {
  return [
    ...waitDifference(title, policy, behavior),
    ...limitDifferences(title, policy, behavior),
    ...(behavior.deadlineLetsAttemptsHang && policy.deadlineMs !== undefined
      ? [`${title} checks the deadline only between attempts: it does not abort a hanging attempt.`]
      : []),
  ];
}

function attemptDifference(title: string, { maxAttempts }: RetryPolicy, { attempts }: TargetBehavior): string[] {
  const made = attempts === 1 ? '1 attempt' : `${attempts} attempts`;
  return attempts === maxAttempts ? [] : [`${title} makes ${made}, but the policy specifies ${maxAttempts}.`];
}

function waitDifference(title: string, policy: RetryPolicy, { attempts, wait, waitRule }: TargetBehavior): string[] {
  const retries = Math.min(attempts, policy.maxAttempts) - 1;
  for (let retry = 1; retry <= Math.min(retries, COMPARED_RETRIES); retry++) {
    const expected = policyWait(policy, retry);
    const actual = wait(retry);
    if (isCloseWait(expected, actual)) continue;
    return [
      `${title} ${waitRule}: ${formatWait(actual)} before attempt ${retry + 1}, but the policy specifies ${formatWait(expected)}.`,
    ];
  }
  return [];
}

/** Targets round to milliseconds. */
export function isCloseWait(expected: WaitRange, actual: WaitRange): boolean {
  return (['minMs', 'maxMs'] as const).every(
    (bound) => Math.abs(expected[bound] - actual[bound]) <= Math.max(1, expected[bound] * 0.01),
  );
}

function formatWait({ minMs, maxMs }: WaitRange): string {
  const from = Math.round(minMs);
  const to = Math.round(maxMs);
  return from === to ? `${from} ms` : `${from} to ${to} ms`;
}

const MISSING_LIMITS: Readonly<Record<PolicyLimit, (policy: RetryPolicy) => string>> = {
  attemptTimeoutMs: (policy) =>
    `does not time out an attempt after ${policy.attemptTimeoutMs} ms: set that timeout inside each attempt, because one around the retries covers them all`,
  deadlineMs: (policy) =>
    `does not give up after ${policy.deadlineMs} ms in total: set a deadline around the whole call`,
  retryBudget: () => 'has no retry budget: when everything fails, every call uses all its attempts',
  hedgeAfterMs: () => 'does not hedge: a second attempt starts only when the first has failed',
};

function limitDifferences(title: string, policy: RetryPolicy, { limits, timeouts }: TargetBehavior): string[] {
  // The advice to set a timeout inside each attempt does not apply if the target has no place for one.
  const lacksAttemptTimeout = timeouts?.attemptTimeoutMs === Infinity;
  return (Object.keys(MISSING_LIMITS) as PolicyLimit[])
    .filter((limit) => policy[limit] !== undefined && !limits.includes(limit))
    .filter((limit) => limit !== 'attemptTimeoutMs' || !lacksAttemptTimeout)
    .map((limit) => `${title} ${MISSING_LIMITS[limit](policy)}.`);
}

function errorDifferences(
  title: string,
  { retryOn, maxAttempts }: RetryPolicy,
  { retriedErrors, attempts }: TargetBehavior,
): string[] {
  if (maxAttempts === 1) return [];
  const missing = retryOn.filter((error) => !retriedErrors.includes(error));
  const requested = withImpliedErrors(retryOn);
  const surplus = (attempts === 1 ? [] : retriedErrors).filter((error) => !requested.includes(error));
  const caveat = surplus.some(mayHaveTakenEffect) ? '. The operation may have taken effect by then' : '';
  return [
    ...(missing.length > 0 ? [`${title} does not retry on ${missing.join(', ')}.`] : []),
    ...(surplus.length > 0
      ? [`${title} also retries on ${surplus.join(', ')}, which it cannot distinguish${caveat}.`]
      : []),
  ];
}
