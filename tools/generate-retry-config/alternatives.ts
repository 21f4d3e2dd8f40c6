/**
 * The values that may avoid each problem, the least invasive first. They are only proposals: `choose.ts` drops the
 * arguments that the caller gave, and tests the rest.
 */

import { ATTEMPTS_MAX, DEFAULT_POLICY, SAFE_ERRORS } from '../../src/engines/retry/policy.ts';
import { roundDown } from '../../src/kernel/rounding.ts';
import { CAPACITY_PER_SECOND } from './effects.ts';
import type { Change, PolicyAnalysis, Problem } from './finding.ts';
import { ATTEMPT_MS_MIN, callLimitMs, timeoutInWindowMs } from './key-window.ts';
import { outageDeadlineMs, outageSchedules } from './outage.ts';
import { startedAttempts } from './policy-analysis.ts';
import { BACKOFF_ARGUMENTS, DEFAULT_BUDGET } from './request.ts';
import { fittingTimeoutMs, neededDeadlineMs, neededTimeoutMs } from './timing-findings.ts';

const NO_RETRIES: Change = { max_attempts: 1 };

/** Some targets cannot tell a refused connection from a broken one, and some cannot select errors at all. */
const WITHOUT_DUPLICATES: readonly Change[] = [
  { retry_on: [...SAFE_ERRORS] },
  { retry_on: ['rate_limited'] },
  NO_RETRIES,
];

/** Unless the caller describes a schedule, clients that fail together get a first wait in which the simulated server can serve each of them once. */
export function preferredValues({ request, policy, behavior, isGiven }: PolicyAnalysis): Change {
  if (
    request.clients === undefined ||
    isGiven('max_attempts') ||
    BACKOFF_ARGUMENTS.some(isGiven) ||
    behavior.most.policy.maxAttempts === 1
  )
    return {};
  const delayMs = Math.max(policy.initialDelayMs, (1000 * request.clients) / CAPACITY_PER_SECOND);
  return { jitter_mode: 'full', initial_delay_ms: delayMs, max_delay_ms: Math.max(policy.maxDelayMs, 2 * delayMs) };
}

export function alternativesFor(problem: Problem, analysis: PolicyAnalysis): Iterable<Change> {
  return ALTERNATIVES[problem](analysis);
}

const ALTERNATIVES: Readonly<Record<Problem, (analysis: PolicyAnalysis) => Iterable<Change>>> = {
  duplicates: () => [],
  missed_outage: outageSchedules,
  unretried_outage: () => [],
  short_dedup_window: withinKeyWindow,
  slow_attempts: (analysis) => {
    const timeoutMs = neededTimeoutMs(analysis);
    const deadline = { deadline_ms: 2 * timeoutMs };
    return [deadline, { attempt_timeout_ms: timeoutMs }, { ...deadline, attempt_timeout_ms: timeoutMs }];
  },
  multiplied_layers: (analysis) => unlessOutage(analysis, NO_RETRIES),
  short_deadline: withinDeadline,
  missing_timeout: (analysis) => [
    { deadline_ms: neededDeadlineMs(analysis) },
    ...attemptCounts(analysis).map((count) => ({
      ...count,
      attempt_timeout_ms: fittingTimeoutMs(analysis, count.max_attempts),
    })),
  ],
  synchronized_retries: ({ policy }) => [
    { jitter_mode: 'full' },
    { jitter_mode: 'full', max_delay_ms: 4 * policy.initialDelayMs, multiplier: DEFAULT_POLICY.multiplier },
  ],
  contention: () => [10, 20, 50, ATTEMPTS_MAX].map((attempts) => ({ max_attempts: attempts })),
  overload: (analysis) => [
    ...unlessOutage(analysis, { retry_budget: DEFAULT_BUDGET.ratio }),
    { retry_on: analysis.policy.retryOn.filter((error) => error !== 'timeout' && error !== 'connection_reset') },
    ...unlessOutage(analysis, { max_attempts: 2 }, NO_RETRIES),
  ],
  unbounded_call: (analysis) => [...endingInTime(analysis), ...timeoutsInWindow(analysis).slice(0, 2)],
  endless_call: endingInTime,
  extendable_call: endingInTime,
};

/** For values that would end the retries during the outage. */
function unlessOutage({ request }: PolicyAnalysis, ...values: readonly Change[]): readonly Change[] {
  return request.outage_ms === undefined ? values : [];
}

function withinKeyWindow(analysis: PolicyAnalysis): Change[] {
  const limitMs = callLimitMs(analysis);
  const lastStartMs = limitMs - (analysis.request.attempt_timeout_ms ?? 0);
  const counts = attemptCounts(analysis);
  return [
    ...endingInTime(analysis),
    ...timeoutsInWindow(analysis),
    ...counts,
    ...counts.flatMap((count) => {
      const waits = { ...count, ...shorterWaits(analysis, lastStartMs, count.max_attempts) };
      const timeoutMs = roundDown(limitMs / 2 / count.max_attempts);
      return timeoutMs < ATTEMPT_MS_MIN ? [waits] : [waits, { ...waits, attempt_timeout_ms: timeoutMs }];
    }),
    // Behind a proxy, an outage is a 503, so these would no longer outlast it.
    ...unlessOutage(analysis, ...WITHOUT_DUPLICATES),
  ];
}

function endingInTime(analysis: PolicyAnalysis): Change[] {
  const limitMs = callLimitMs(analysis);
  const deadlineMs = analysis.request.outage_ms === undefined ? limitMs : Math.min(limitMs, outageDeadlineMs(analysis));
  return deadlineMs < ATTEMPT_MS_MIN ? [] : [{ deadline_ms: deadlineMs }];
}

function timeoutsInWindow(analysis: PolicyAnalysis): Change[] {
  if (analysis.request.dedup_window_seconds === undefined) return [];
  // A target may round the timeout up, so each one has a shorter fallback.
  return attemptCounts(analysis)
    .map((count) => ({
      ...count,
      attempt_timeout_ms: timeoutInWindowMs(analysis, count.max_attempts),
    }))
    .flatMap((values) => [values, { ...values, attempt_timeout_ms: values.attempt_timeout_ms - ATTEMPT_MS_MIN }])
    .filter((values) => values.attempt_timeout_ms >= ATTEMPT_MS_MIN);
}

function withinDeadline(analysis: PolicyAnalysis): Change[] {
  const { deadlineMs = Infinity, maxAttempts } = analysis.behavior.most.policy;
  const { attempt_timeout_ms: timeoutMs = 0 } = analysis.request;
  const started = startedAttempts(analysis);
  const longer = { deadline_ms: neededDeadlineMs(analysis) };
  const fewer = [started, started - 1]
    .filter((count) => count > 1 && count < maxAttempts)
    .map((count) => ({ max_attempts: count }));
  return [
    // A target's own deadline gives way to the caller's attempt timeout, but not to quorate's waits.
    ...(timeoutMs > 0 ? [longer, ...fewer] : [...fewer, longer]),
    ...attemptCounts(analysis).map((count) => ({
      ...count,
      ...shorterWaits(analysis, deadlineMs, count.max_attempts),
    })),
    // A timeout that takes the whole deadline is for the caller to change: other failures are still worth a retry.
    ...(timeoutMs >= deadlineMs && analysis.isGiven('deadline_ms') ? [] : [NO_RETRIES]),
  ];
}

/** The present number of attempts, then lower ones unless the caller gave it or an outage needs it. */
function attemptCounts({ request, behavior, isGiven }: PolicyAnalysis): { readonly max_attempts: number }[] {
  const { maxAttempts } = behavior.most.policy;
  const lower =
    isGiven('max_attempts') || request.outage_ms !== undefined
      ? []
      : [DEFAULT_POLICY.maxAttempts, 4, 3, 2].filter((count) => count < maxAttempts);
  return [maxAttempts, ...lower].map((count) => ({ max_attempts: count }));
}

/** The waits get half of the time that the timeouts leave, and the last attempt gets the other half. */
function shorterWaits({ request, policy, isGiven }: PolicyAnalysis, limitMs: number, attempts: number): Change {
  const retries = Math.max(1, attempts - 1);
  const spareMs = limitMs - retries * (request.attempt_timeout_ms ?? 0);
  const capMs = Math.max(1, Math.min(policy.maxDelayMs, Math.floor(spareMs / 2 / retries)));
  const firstMs = isGiven('initial_delay_ms')
    ? policy.initialDelayMs
    : Math.min(policy.initialDelayMs, Math.ceil(capMs / 2));
  return { initial_delay_ms: firstMs, max_delay_ms: Math.max(firstMs, capMs) };
}
