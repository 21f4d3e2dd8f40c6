/** Findings on the attempt timeout and the deadline. */

import { latencyPercentileMs, slowerThan } from '../../src/engines/retry/hedging.ts';
import { ATTEMPTS_MAX, DEFAULT_POLICY } from '../../src/engines/retry/policy.ts';
import { formatPercent } from '../../src/kernel/format.ts';
import { roundUp } from '../../src/kernel/rounding.ts';
import { arg, listText, type Text, text } from '../../src/kernel/text.ts';
import type { Change, Finding, PolicyAnalysis } from './finding.ts';
import { retriedTimeoutMs, solves, startedAttempts, withChange } from './policy-analysis.ts';
import { formatTime } from './time-format.ts';

/** Margin above a constant latency. */
const TIMEOUT_MARGIN = 1.5;
const FALSE_TIMEOUTS_MAX = 0.01;
const BROKEN_RETRIES = 'do not retry as intended';

export function slowAttemptFindings(analysis: PolicyAnalysis): Finding[] {
  const rate = falseTimeoutRate(analysis);
  if (rate === undefined) return [];
  const { deadlineMs = Infinity, attemptTimeoutMs = Infinity } = analysis.behavior.most.policy;
  const timeoutMs = Math.min(deadlineMs, attemptTimeoutMs);
  const [p50Ms = 0, p99Ms = 0] = analysis.request.latency_ms ?? [];
  const isTight = p50Ms <= timeoutMs;
  const outcome = `the timeout of ${formatTime(timeoutMs)} is below the ${isTight ? 'p99' : 'median'} latency of ${formatTime(isTight ? p99Ms : p50Ms)}, so ${formatPercent(rate)} of attempts time out while the server may still execute them`;
  const neededMs = neededTimeoutMs(analysis);
  const raised = {
    ...(analysis.request.attempt_timeout_ms !== undefined && { attempt_timeout_ms: neededMs }),
    // The deadline keeps its ratio to the timeout, so that as many attempts fit.
    ...(deadlineMs <= neededMs && {
      deadline_ms: roundUp((neededMs * deadlineMs) / Math.min(timeoutMs, analysis.policy.attemptTimeoutMs ?? Infinity)),
    }),
  };
  // A longer timeout can leave no time for a retry. Only the deadline may give way, or attempts time out again.
  const changed = withChange(analysis, raised);
  const change = changed && isDeadlineShort(changed) ? { ...raised, deadline_ms: neededDeadlineMs(changed) } : raised;
  const found = { harm: 'time out too early', isRequested: true, outcome, problem: 'slow_attempts' } as const;
  if (!solves(analysis, change, (each) => falseTimeoutRate(each) !== undefined))
    return [
      { ...found, remedy: text`Lower ${arg('latency_ms')}: make the operation faster, or run it asynchronously` },
    ];
  const changes = Object.entries(change).map(([name, ms]) => text`${arg(name)} to ${String(ms)}`);
  return [{ ...found, remedy: text`Raise ${listText(changes)}`, suggestions: [change] }];
}

/** The fraction of attempts that the settings time out at the given latency, if that is too many. */
export function falseTimeoutRate({ request, behavior }: PolicyAnalysis): number | undefined {
  const { deadlineMs = Infinity, attemptTimeoutMs = Infinity } = behavior.most.policy;
  const timeoutMs = Math.min(deadlineMs, attemptTimeoutMs);
  const [p50Ms = 0, p99Ms = 0] = request.latency_ms ?? [];
  const rate = p50Ms < p99Ms ? slowerThan({ p50Ms, p99Ms }, timeoutMs) : Number(p50Ms > timeoutMs);
  const rounded = Number(rate.toPrecision(2));
  return rounded > FALSE_TIMEOUTS_MAX ? rounded : undefined;
}

/** A timeout a little above the 99.9th percentile. */
export function neededTimeoutMs({ request }: PolicyAnalysis): number {
  const [p50Ms = 0, p99Ms = 0] = request.latency_ms ?? [];
  return roundUp(p50Ms < p99Ms ? latencyPercentileMs({ p50Ms, p99Ms }, 0.999) : TIMEOUT_MARGIN * p50Ms);
}

/** Reports a deadline that prevents every retry, or some of the attempts. */
export function deadlineFindings(analysis: PolicyAnalysis): Finding[] {
  const { deadlineMs = Infinity } = analysis.behavior.most.policy;
  if (isDeadlineShort(analysis)) return [shortDeadlineFinding(analysis, deadlineMs)];
  return lacksExpectedTimeout(analysis) ? [missingTimeoutFinding(analysis, deadlineMs)] : [];
}

/** A hedge needs no time for a retry, and a timeout below the median latency has its own finding. */
function hasRetriesInDeadline({ behavior, policy, timeoutRate }: PolicyAnalysis): boolean {
  const { deadlineMs, maxAttempts } = behavior.most.policy;
  return deadlineMs !== undefined && maxAttempts > 1 && policy.hedgeAfterMs === undefined && timeoutRate === undefined;
}

/** With unlimited attempts, or with as many as an outage needs, the deadline is meant to end the retries. */
export function isDeadlineShort(analysis: PolicyAnalysis): boolean {
  const { policy, behavior } = analysis;
  if (!hasRetriesInDeadline(analysis)) return false;
  const needsAll = policy.maxAttempts < ATTEMPTS_MAX && !behavior.isUnlimited && policy.outageMs === undefined;
  return startedAttempts(analysis) < (needsAll ? behavior.most.policy.maxAttempts : 2);
}

function wantedAttempts({ behavior }: PolicyAnalysis): number {
  const { maxAttempts } = behavior.most.policy;
  return maxAttempts < ATTEMPTS_MAX ? maxAttempts : DEFAULT_POLICY.maxAttempts;
}

/** The deadline that allows every attempt. Without an attempt timeout, the attempts keep the time that they had. */
export function neededDeadlineMs(analysis: PolicyAnalysis): number {
  const { policy, schedule } = analysis.behavior.most;
  const wanted = wantedAttempts(analysis);
  const waitedMs = schedule.attempts[wanted - 1]?.waitedMs.max ?? 0;
  // The deadline also covers the time for which a client can block before its first attempt.
  const scale = Math.max(1, (analysis.policy.deadlineMs ?? 0) / (policy.deadlineMs ?? Infinity));
  return roundUp(scale * (waitedMs + (wanted * retriedTimeoutMs(analysis) || (policy.deadlineMs ?? 0))));
}

/** The attempt timeout with which that many attempts end before the deadline. Not positive if the waits exceed it. */
export function fittingTimeoutMs({ behavior: { most } }: PolicyAnalysis, attempts: number): number {
  const waitedMs = most.schedule.attempts[attempts - 1]?.waitedMs.max ?? 0;
  return Math.floor(((most.policy.deadlineMs ?? 0) - waitedMs) / attempts);
}

/** Whether a change of the timeout or the deadline leaves a timing problem, or causes one. */
function hasTimingProblem(before: PolicyAnalysis): (changed: PolicyAnalysis) => boolean {
  return (changed) => isDeadlineShort(changed) || (falseTimeoutRate(changed) ?? 0) > (falseTimeoutRate(before) ?? 0);
}

function shortDeadlineFinding(analysis: PolicyAnalysis, deadlineMs: number): Finding {
  const { policy, schedule } = analysis.behavior.most;
  const started = startedAttempts(analysis);
  const timeoutMs = retriedTimeoutMs(analysis);
  const wanted = wantedAttempts(analysis);
  const neededMs = neededDeadlineMs(analysis);
  const shorterMs = fittingTimeoutMs(analysis, wanted);
  const checked = (change: Change): Change | undefined =>
    solves(analysis, change, hasTimingProblem(analysis)) ? change : undefined;
  const raise = checked({ deadline_ms: neededMs });
  const lower = timeoutMs > 0 ? checked({ attempt_timeout_ms: shorterMs }) : undefined;
  const fallback = timeoutMs > 0 && shorterMs > 0 ? 'make the operation faster' : 'shorten the waits';
  const options = [
    ...(raise === undefined ? [] : [text`raise ${arg('deadline_ms')} to ${neededMs}`]),
    lower === undefined ? fallback : text`lower ${arg('attempt_timeout_ms')} to ${shorterMs}`,
  ];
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
    isRequested: true,
    outcome: text`${deadlineSubject(analysis, deadlineMs)} covers all attempts and waits. Therefore, ${effect}`,
    remedy: text`To allow ${wanted} attempts, ${listText(options, 'or')}${condition}`,
    problem: 'short_deadline',
    suggestions: [raise, lower].filter((each) => each !== undefined),
  };
}

function missingTimeoutFinding(analysis: PolicyAnalysis, deadlineMs: number): Finding {
  const outcome = text`${deadlineSubject(analysis, deadlineMs)} covers all attempts and waits. Therefore, a hanging attempt uses it up and is never retried`;
  const found = { harm: BROKEN_RETRIES, isRequested: true, outcome, problem: 'missing_timeout' } as const;
  const { target } = analysis.behavior;
  if (target?.timeouts.attemptTimeoutMs === Infinity) {
    const remedy = `Apply the attempt timeout and its retry in your own code, because the settings for ${target.title} have no timeout per attempt`;
    return { ...found, remedy };
  }
  // quorate has already tried to choose a timeout.
  return {
    ...found,
    remedy: text`Set ${arg('attempt_timeout_ms')} above the normal latency, and raise ${arg('deadline_ms')}`,
  };
}

/** The caller expects a timeout to be retried, but only the deadline ends a hanging attempt. */
export function lacksExpectedTimeout(analysis: PolicyAnalysis): boolean {
  const { request, behavior } = analysis;
  const { attemptTimeoutMs = Infinity, deadlineMs = Infinity, retryOn } = behavior.most.policy;
  // A list with all the default errors, as a returned policy has it, does not single out timeouts.
  const hasOwnErrors = DEFAULT_POLICY.retryOn.some((error) => request.retry_on?.includes(error) === false);
  const isExpected = (hasOwnErrors || request.attempt_timeout_ms !== undefined) && retryOn.includes('timeout');
  return isExpected && attemptTimeoutMs >= deadlineMs && hasRetriesInDeadline(analysis) && !isDeadlineShort(analysis);
}

function deadlineSubject({ policy, behavior: { target } }: PolicyAnalysis, deadlineMs: number): Text {
  const deadline = `deadline of ${formatTime(deadlineMs)}`;
  if (target === undefined) return `the ${deadline}`;
  if (!target.hasDeadline) return `the ${deadline}, which the caller must enforce around ${target.title},`;
  return text`${policy.deadlineMs === undefined ? text`without ${arg('deadline_ms')}, the` : 'the'} ${deadline} in ${target.title}`;
}
