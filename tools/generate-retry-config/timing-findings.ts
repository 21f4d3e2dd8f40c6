/** Findings on the attempt timeout, the deadline and the deduplication window. */

import { latencyPercentileMs, slowerThan } from '../../src/engines/retry/hedging.ts';
import { deduplicationWindow } from '../../src/engines/retry/idempotency.ts';
import { ATTEMPTS_MAX, DEFAULT_POLICY } from '../../src/engines/retry/policy.ts';
import { defined } from '../../src/kernel/defined.ts';
import { formatPercent } from '../../src/kernel/format.ts';
import { arg, listText, type Text, text } from '../../src/kernel/text.ts';
import type { Finding, Fix, PolicyAnalysis } from './finding.ts';
import { retriedTimeoutMs, solves, startedAttempts, withFix } from './policy-analysis.ts';
import { LATE_MS } from './report-rows.ts';
import { formatTime, unless } from './time-format.ts';

/** Margin above a constant latency. */
const TIMEOUT_MARGIN = 1.5;
const BROKEN_RETRIES = 'do not retry as intended';

export function slowAttemptFindings(analysis: PolicyAnalysis): Finding[] {
  const { request, policy, timeoutRate } = analysis;
  const rate = falseTimeoutRate(analysis);
  if (rate === undefined) return [];
  const { deadlineMs = Infinity, attemptTimeoutMs: timeoutMs = deadlineMs } = policy;
  const isTight = timeoutRate === undefined;
  const [p50Ms = 0, p99Ms = 0] = request.latency_ms ?? [];
  const outcome = `the timeout of ${formatTime(timeoutMs)} is below the ${isTight ? 'p99' : 'median'} latency of ${formatTime(isTight ? p99Ms : p50Ms)}, so ${formatPercent(rate)} of attempts time out while the server may still execute them`;
  const neededMs = roundUp(p50Ms === p99Ms ? TIMEOUT_MARGIN * p99Ms : latencyPercentileMs({ p50Ms, p99Ms }, 0.999));
  const raised = {
    ...(policy.attemptTimeoutMs !== undefined && { attempt_timeout_ms: neededMs }),
    // The deadline keeps its ratio to the timeout, so that as many attempts fit.
    ...(deadlineMs <= neededMs && { deadline_ms: roundUp((neededMs * deadlineMs) / timeoutMs) }),
  };
  // A longer timeout can leave no time for a retry. Only the deadline may give way, or attempts time out again.
  const changed = withFix(analysis, raised);
  const longerMs = changed && deadlineFindings(changed)[0]?.fix?.deadline_ms;
  const fix = { ...raised, ...defined({ deadline_ms: longerMs }) };
  const found = { harm: 'time out too early', isRequested: true, outcome, problem: 'slow_attempts' } as const;
  if (!solves(analysis, fix, (each) => falseTimeoutRate(each) !== undefined))
    return [{ ...found, remedy: 'Make the operation faster, or run it asynchronously' }];
  const changes = Object.entries(fix).map(([name, ms]) => text`${arg(name)} to ${String(ms)}`);
  return [{ ...found, remedy: text`Raise ${listText(changes)}`, suggestions: [fix], ...(!isTight && { fix }) }];
}

/** The fraction of attempts that time out at the given latency, if that is too many. */
function falseTimeoutRate({ policy, latency, timeoutRate, warnings }: PolicyAnalysis): number | undefined {
  const timeoutMs = policy.attemptTimeoutMs ?? policy.deadlineMs;
  const isTight = warnings.some(({ rule }) => rule === 'timeout_below_latency');
  if (latency === undefined || timeoutMs === undefined || !isTight) return timeoutRate;
  return Number(slowerThan(latency, timeoutMs).toPrecision(2));
}

/** Reports a deadline that prevents every retry, or some of the attempts that the caller asked for. */
export function deadlineFindings(analysis: PolicyAnalysis): Finding[] {
  const { deadlineMs, maxAttempts } = analysis.behavior.most.policy;
  const isMoot = maxAttempts === 1 || analysis.policy.hedgeAfterMs !== undefined || analysis.timeoutRate !== undefined;
  if (deadlineMs === undefined || isMoot) return [];
  return isDeadlineShort(analysis)
    ? [shortDeadlineFinding(analysis, deadlineMs)]
    : missingTimeoutFindings(analysis, deadlineMs);
}

export function isDeadlineShort(analysis: PolicyAnalysis): boolean {
  const { request, policy, behavior } = analysis;
  const started = startedAttempts(analysis);
  const { maxAttempts, retryOn } = behavior.most.policy;
  const isCutByTarget = request.deadline_ms === undefined && retryOn.includes('timeout');
  const needsAll = policy.maxAttempts < ATTEMPTS_MAX && (!policy.hasDefaultAttempts || isCutByTarget);
  return started < maxAttempts && (started === 1 || needsAll);
}

/** Whether a change of the timeout or the deadline leaves a timing problem, or causes one. */
function hasTimingProblem(before: PolicyAnalysis): (changed: PolicyAnalysis) => boolean {
  return (changed) => isDeadlineShort(changed) || (falseTimeoutRate(changed) ?? 0) > (falseTimeoutRate(before) ?? 0);
}

function shortDeadlineFinding(analysis: PolicyAnalysis, deadlineMs: number): Finding {
  const { request, behavior, configs } = analysis;
  const { policy, schedule } = behavior.most;
  const started = startedAttempts(analysis);
  const timeoutMs = retriedTimeoutMs(analysis);
  const wanted = policy.maxAttempts < ATTEMPTS_MAX ? policy.maxAttempts : DEFAULT_POLICY.maxAttempts;
  const waitedMs = schedule.attempts[wanted - 1]?.waitedMs.max ?? 0;
  // Without an attempt timeout, the attempts themselves keep the time that they had.
  const neededMs = roundUp(waitedMs + (wanted * timeoutMs || deadlineMs));
  const shorterMs = Math.floor((deadlineMs - waitedMs) / wanted);
  const checked = (fix: Fix): Fix | undefined => (solves(analysis, fix, hasTimingProblem(analysis)) ? fix : undefined);
  const raise = checked({ deadline_ms: neededMs });
  const lower = timeoutMs > 0 ? checked({ attempt_timeout_ms: shorterMs }) : undefined;
  const maxDelayMs = Math.floor(deadlineMs / 2 / wanted);
  const waits = { initial_delay_ms: Math.min(policy.initialDelayMs, maxDelayMs), max_delay_ms: maxDelayMs };
  // The caller chose the deadline and not the waits, so those of the library give way.
  const hasOwnWaits = !policy.hasDefaultBackoff || request.deadline_ms === undefined;
  const shorten = hasOwnWaits || timeoutMs > 0 ? undefined : checked(waits);
  const fallback = timeoutMs > 0 && shorterMs > 0 ? 'make the operation faster' : 'shorten the waits';
  const options = [
    ...(raise === undefined ? [] : [text`raise ${arg('deadline_ms')} to ${neededMs}`]),
    lower === undefined ? fallback : text`lower ${arg('attempt_timeout_ms')} to ${shorterMs}`,
  ];
  // A deadline that the caller chose and that allows a retry may be the intended limit.
  const isBroken = started === 1 || request.deadline_ms === undefined;
  const fix = configs.every(({ hasDeadline }) => hasDeadline) ? raise : lower;
  const condition =
    timeoutMs > 0 && !policy.retryOn.includes('timeout')
      ? text` (timeouts are retried only with ${arg('idempotent', true)})`
      : '';
  const cause =
    timeoutMs > 0
      ? `if each times out after ${formatTime(timeoutMs)}`
      : `because the waits alone total ${formatTime(schedule.attempts[wanted - 1]?.waitedMs.mean ?? 0)}`;
  const effect =
    started === 1 && timeoutMs > 0
      ? `an attempt that times out after ${formatTime(timeoutMs)} is never retried`
      : `at most ${started} of the ${wanted} attempts can start ${cause}`;
  return {
    harm: BROKEN_RETRIES,
    isRequested: request.deadline_ms !== undefined && shorten === undefined,
    outcome: text`${deadlineSubject(analysis, deadlineMs)} covers all attempts and waits. Therefore, ${effect}`,
    remedy: text`To allow ${wanted} attempts, ${listText(options, 'or')}${condition}`,
    problem: 'short_deadline',
    suggestions: [raise, lower].filter((each) => each !== undefined),
    ...defined({ fix: shorten ?? (isBroken ? fix : undefined) }),
  };
}

function missingTimeoutFindings(analysis: PolicyAnalysis, deadlineMs: number): Finding[] {
  if (!lacksExpectedTimeout(analysis)) return [];
  const isRequested = analysis.request.deadline_ms !== undefined;
  const outcome = text`${deadlineSubject(analysis, deadlineMs)} covers all attempts and waits. Therefore, a hanging attempt uses it up and is never retried`;
  const found = { harm: BROKEN_RETRIES, isRequested, outcome, problem: 'missing_timeout' } as const;
  const { target, most } = analysis.behavior;
  if (target?.timeouts.attemptTimeoutMs === Infinity) {
    const remedy = `Apply the attempt timeout and its retry in your own code, because the settings for ${target.title} have no timeout per attempt`;
    return [{ ...found, remedy }];
  }
  const { maxAttempts } = most.policy;
  const timeoutMs = Math.floor((deadlineMs - most.schedule.totalWaitMs.max) / maxAttempts);
  if (timeoutMs <= 0) return [];
  const fix = { attempt_timeout_ms: timeoutMs };
  if (!solves(analysis, fix, (changed) => lacksExpectedTimeout(changed) || hasTimingProblem(analysis)(changed)))
    return [
      {
        ...found,
        remedy: text`Set ${arg('attempt_timeout_ms')} above the normal latency, and raise ${arg('deadline_ms')}`,
      },
    ];
  const remedy = text`Set ${arg('attempt_timeout_ms')} above the normal latency: ${timeoutMs} allows all ${maxAttempts} attempts`;
  return [{ ...found, remedy, suggestions: [fix], fix }];
}

/** The caller expects a timeout to be retried, but only the deadline ends a hanging attempt. */
function lacksExpectedTimeout({ request, behavior }: PolicyAnalysis): boolean {
  const { attemptTimeoutMs = Infinity, deadlineMs = Infinity, retryOn } = behavior.most.policy;
  // A list with all the default errors, as a returned policy has it, does not single out timeouts.
  const hasOwnErrors = DEFAULT_POLICY.retryOn.some((error) => request.retry_on?.includes(error) === false);
  const isExpected = hasOwnErrors || request.attempt_timeout_ms !== undefined;
  return isExpected && retryOn.includes('timeout') && attemptTimeoutMs >= deadlineMs;
}

function deadlineSubject({ policy, behavior: { target } }: PolicyAnalysis, deadlineMs: number): Text {
  const deadline = `deadline of ${formatTime(deadlineMs)}`;
  if (target === undefined) return `the ${deadline}`;
  if (!target.hasDeadline) return `the ${deadline}, which the caller must enforce around ${target.title},`;
  return text`${policy.deadlineMs === undefined ? text`without ${arg('deadline_ms')}, the` : 'the'} ${deadline} in ${target.title}`;
}

/** Two significant digits, in whole milliseconds. */
function roundUp(ms: number): number {
  const unit = 10 ** Math.max(0, Math.floor(Math.log10(ms)) - 1);
  return Math.ceil(ms / unit) * unit;
}

export function isSentOnce({ behavior, request }: PolicyAnalysis): boolean {
  return behavior.most.policy.maxAttempts === 1 && request.hedge_after_ms === undefined;
}

/** Compares the server's deduplication window with the latest arrival of a retry. */
export function dedupWindowFindings(analysis: PolicyAnalysis): Finding[] {
  const { longestMs, overruns, schedule } = analysis.behavior;
  const { dedup_window_seconds: seconds, layers } = analysis.request;
  if (seconds === undefined || isSentOnce(analysis)) return [];
  const windowMs = 1000 * seconds;
  const subject = `the deduplication window of ${formatTime(windowMs)}`;
  const scope = layers.length === 0 ? '' : ' by this layer';
  const isBounded = longestMs !== Infinity;
  const { neededMs } = deduplicationWindow(isBounded ? longestMs : schedule.totalWaitMs.max, LATE_MS);
  const latest = `${formatTime(neededMs)}${isBounded ? '' : ' or more'} after the first attempt`;
  if (isBounded && windowMs >= neededMs)
    return [
      { outcome: `${subject} covers the last retry${scope}, which arrives at most ${latest}${unless(overruns)}` },
    ];
  const outcome =
    windowMs < neededMs
      ? `${subject} is too short, because a retry can arrive ${latest}, and is then applied again`
      : `${subject} may be too short, because no timeout limits the call`;
  const harm = windowMs < neededMs ? 'are unsafe' : 'may be unsafe';
  return [{ harm, outcome, problem: 'short_dedup_window', ...dedupRemedy(analysis, windowMs) }];
}

/** Not every target enforces a deadline, so the remedy names `deadline_ms` only if that is enough. */
function dedupRemedy(analysis: PolicyAnalysis, windowMs: number): Pick<Finding, 'remedy' | 'suggestions' | 'fix'> {
  const limitMs = Math.floor(windowMs - LATE_MS);
  const keptSeconds = Math.ceil((analysis.behavior.longestMs + LATE_MS) / 1000);
  const keepsLonger = keptSeconds !== Infinity;
  const endsSooner = solves(
    analysis,
    { deadline_ms: limitMs },
    (changed) =>
      changed.behavior.longestMs > limitMs || hasTimingProblem(analysis)(changed) || lacksExpectedTimeout(changed),
  );
  const suggestions = [
    ...(keepsLonger ? [{ dedup_window_seconds: keptSeconds }] : []),
    ...(endsSooner ? [{ deadline_ms: limitMs }] : []),
  ];
  const keep = `Keep the keys for ${keptSeconds} s or longer`;
  if (endsSooner)
    return {
      remedy: text`${keepsLonger ? `${keep}, or set` : 'Set'} ${arg('deadline_ms')} to ${limitMs}`,
      suggestions,
      ...(analysis.request.deadline_ms === undefined && { fix: { deadline_ms: limitMs } }),
    };
  const remedy = keepsLonger ? keep : 'End the whole call in your own code, and keep the keys for longer than that';
  return { remedy, suggestions };
}
