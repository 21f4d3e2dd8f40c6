/**
 * The first sentences of the answer: what the settings do, which is not always what the policy says. A target may make
 * fewer attempts, wait otherwise, and let some errors through.
 */

import type { RetryableError, RetryPolicy } from '../../src/engines/retry/policy.ts';
import type { Schedule } from '../../src/engines/retry/schedule.ts';
import { UTILIZATION_ASSUMED } from '../../src/kernel/assumed.ts';
import { roundFigure } from '../../src/kernel/figures.ts';
import { formatNumber, formatPercent, listed } from '../../src/kernel/format.ts';
import type { Recovery } from './consequences.ts';
import type { RetryRequest } from './schema.ts';
import type { TargetConfig } from './target-configs.ts';

export interface Outcome {
  readonly policy: RetryPolicy;
  readonly configs: readonly TargetConfig[];
  /** Of the target that makes the fewest attempts. */
  readonly success: number;
  readonly schedule: Schedule;
  readonly recovery: readonly Recovery[];
}

/** Attempts that fail independently are a guess, which more nines would hide. */
const SUCCESS_SHOWN_MAX = 0.9999;

export function summaryOf(outcome: Outcome, { failure_rate: failureRate, utilization }: RetryRequest): string {
  const { policy, configs, success } = outcome;
  if (policy.maxAttempts === 1) return 'Nothing is retried: each failure reaches the caller.';
  const fewest = configs.toSorted((a, b) => a.attempts - b.attempts)[0];
  if (fewest?.attempts === 1) return `${fewest.title} retries nothing here: each failure reaches the caller.`;
  const attempts =
    fewest === undefined || fewest.attempts === policy.maxAttempts
      ? `${policy.maxAttempts} attempts`
      : `${fewest.title} makes only ${fewest.attempts} of ${policy.maxAttempts} attempts`;
  const share =
    success > SUCCESS_SHOWN_MAX && success < 1
      ? `over ${formatPercent(SUCCESS_SHOWN_MAX)}`
      : formatPercent(roundFigure(success));
  const through = errorsLetThrough(policy, configs);
  const errors = listed(through, 'or');
  const [except, otherwise] = errors === '' ? ['', ''] : [`, but no retry after ${errors}`, ' otherwise'];
  const danger = isKeptDown(outcome)
    ? ` After an outage these retries can keep a service down that was ${formatPercent(utilization ?? UTILIZATION_ASSUMED)} busy, unless a retry budget limits them.`
    : '';
  return `${attempts}${except}: ${share} of the calls succeed where ${formatPercent(failureRate)} of the attempts fail${otherwise}. ${endOf(outcome)}${danger}`;
}

/** What the policy would retry and some target does not. */
function errorsLetThrough({ retryOn }: RetryPolicy, configs: readonly TargetConfig[]): readonly RetryableError[] {
  return retryOn.filter((error) => configs.some(({ retriedErrors }) => !retriedErrors.includes(error)));
}

function endOf({ configs, schedule: { longestMs, totalWaitMs } }: Outcome): string {
  const waitedMs = configs.length === 1 && configs[0] !== undefined ? meanWaitMs(configs[0]) : totalWaitMs.mean;
  if (waitedMs >= longestMs) return `One that fails every time is given up after ${formatNumber(longestMs)} ms.`;
  const end =
    longestMs === Infinity
      ? 'nothing ends an attempt that hangs'
      : `at most ${formatNumber(Math.round(longestMs))} ms in all`;
  return `One that fails every time waits ${Math.round(waitedMs)} ms between them (${end}).`;
}

function meanWaitMs({ attempts, wait }: TargetConfig): number {
  return Array.from({ length: attempts - 1 }, (_, index) => wait(index + 1)).reduce(
    (sum, { minMs, maxMs }) => sum + (minMs + maxMs) / 2,
    0,
  );
}

function isKeptDown({ policy, recovery: [, free, budgeted] }: Outcome): boolean {
  return (
    policy.retryBudget === undefined && free?.recoveredAfterMs === undefined && budgeted?.recoveredAfterMs !== undefined
  );
}
