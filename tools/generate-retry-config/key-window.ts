/** Compares the time for which the server keeps an idempotency key with the latest arrival of a retry. */

import { httpMethodOf, isIdempotentMethod } from '../../src/engines/retry/operation-name.ts';
import { mayHaveTakenEffect } from '../../src/engines/retry/policy.ts';
import { arg, listText, type Text, text } from '../../src/kernel/text.ts';
import type { Change, Finding, PolicyAnalysis } from './finding.ts';
import { solves } from './policy-analysis.ts';
import { hasOtherRetries } from './request.ts';
import { DEADLINE_MS_MAX, type RetryRequest } from './schema.ts';
import type { TargetConfig } from './target-configs.ts';
import { formatTime, unless } from './time-format.ts';
import { isDeadlineShort } from './timing-findings.ts';

/** Allowance for clock skew and queueing delay. */
export const LATE_MS = 1000;
/** The least time that quorate leaves to an attempt whose latency it does not know. */
export const ATTEMPT_MS_MIN = 1000;
const READING_METHODS = ['GET', 'HEAD', 'OPTIONS', 'TRACE'];

/** Three upper bounds on the arrival of the last retry, each under more assumptions than the one before. */
interface LastRetry {
  /** Holds whatever the server does. */
  readonly certainMs: number;
  /** Holds unless one of the overruns occurs. */
  readonly usualMs: number;
  /** Also assumes that the caller ends each attempt in time, where the settings cannot. */
  readonly assumedMs: number;
}

/** Whether the operation may be safe to repeat only through an idempotency key. */
export function needsKey({ operation, idempotent }: RetryRequest): boolean {
  const method = httpMethodOf(operation);
  if (READING_METHODS.includes(method ?? '')) return idempotent === false;
  // With `idempotent`, the caller of a PUT or DELETE may mean that it has a key.
  return !isIdempotentMethod(method) || idempotent !== undefined;
}

/** Whether a retry can repeat the operation, so that only a key on the server keeps it from taking effect twice. */
export function reliesOnKey({ request, policy, configs }: PolicyAnalysis): boolean {
  if (!needsKey(request)) return false;
  if (configs.length > 0) return configs.some(repeatsCalls);
  return policy.maxAttempts > 1 && (policy.retryOn.some(mayHaveTakenEffect) || policy.hedgeAfterMs !== undefined);
}

export function repeatsCalls({ canDuplicate, hedges }: TargetConfig): boolean {
  return canDuplicate || hedges;
}

export function lastRetryOf({ policy, configs, behavior }: PolicyAnalysis): LastRetry {
  const attemptMs = policy.attemptTimeoutMs ?? ATTEMPT_MS_MIN;
  if (configs.length === 0) {
    const { longestMs, totalWaitMs } = behavior.schedule;
    const isOpen = longestMs === Infinity && !policy.isUnlimited;
    const assumedMs = isOpen ? totalWaitMs.max + policy.maxAttempts * attemptMs : longestMs;
    return { certainMs: longestMs, usualMs: longestMs, assumedMs };
  }
  const bounds = configs.filter(repeatsCalls).map((config) => boundsOf(config, policy.deadlineMs, attemptMs));
  const latest = (bound: keyof LastRetry): number => Math.max(0, ...bounds.map((each) => each[bound]));
  return { certainMs: latest('certainMs'), usualMs: latest('usualMs'), assumedMs: latest('assumedMs') };
}

function boundsOf(config: TargetConfig, requestedMs: number | undefined, attemptMs: number): LastRetry {
  const { longestMs, overruns, underlying, attempts } = config;
  if (underlying.queues !== undefined) return { certainMs: Infinity, usualMs: Infinity, assumedMs: Infinity };
  // No attempt starts after a deadline, even if the target lets a running one continue.
  const deadlineMs = config.hasDeadline ? (config.timeouts.deadlineMs ?? requestedMs ?? Infinity) : Infinity;
  const usualMs = longestMs === Infinity ? deadlineMs : longestMs;
  const ownMs = config.isUnlimited ? Infinity : config.longestWaitedMs(attempts) + attempts * attemptMs;
  return {
    certainMs: overruns.length === 0 ? usualMs : Math.max(usualMs, deadlineMs),
    usualMs,
    assumedMs: longestMs === Infinity ? Math.min(usualMs, ownMs) : usualMs,
  };
}

/** The latest time at which a retry may be sent. */
export function callLimitMs({ request }: PolicyAnalysis): number {
  return Math.min(DEADLINE_MS_MAX, Math.floor(1000 * (request.dedup_window_seconds ?? Infinity) - LATE_MS));
}

/** The attempt timeout with which that many attempts end within the window, even after the longest waits of a target. */
export function timeoutInWindowMs(analysis: PolicyAnalysis, attempts: number): number {
  const waitedMs = Math.max(
    analysis.behavior.most.schedule.attempts[attempts - 1]?.waitedMs.max ?? 0,
    ...analysis.configs.map((config) => config.longestWaitedMs(Math.min(attempts, config.attempts))),
  );
  return Math.floor((callLimitMs(analysis) - waitedMs) / attempts);
}

function exceeds(analysis: PolicyAnalysis, bound: keyof LastRetry): boolean {
  const { dedup_window_seconds: seconds } = analysis.request;
  return seconds !== undefined && reliesOnKey(analysis) && lastRetryOf(analysis)[bound] + LATE_MS > 1000 * seconds;
}

export function isWindowShort(analysis: PolicyAnalysis): boolean {
  return exceeds(analysis, 'assumedMs');
}

export function isCallUnbounded(analysis: PolicyAnalysis): boolean {
  return exceeds(analysis, 'usualMs');
}

export function isCallExtendable(analysis: PolicyAnalysis): boolean {
  return exceeds(analysis, 'certainMs');
}

/** The condition of a safe answer, if the settings alone do not keep every attempt within the window. */
export function keyWindowConditions(analysis: PolicyAnalysis): string[] {
  if (analysis.request.dedup_window_seconds === undefined || !reliesOnKey(analysis)) return [];
  const hasOtherSender =
    hasOtherRetries(analysis.request) ||
    analysis.configs.some(({ redelivery, underlying }) => redelivery !== undefined || underlying.resends);
  return hasOtherSender || isCallExtendable(analysis) ? ['every attempt arrives within the deduplication window'] : [];
}

export function dedupWindowFindings(analysis: PolicyAnalysis): Finding[] {
  const { dedup_window_seconds: seconds, layers } = analysis.request;
  if (seconds === undefined || !reliesOnKey(analysis)) return [];
  const subject = `the deduplication window of ${formatTime(1000 * seconds)}`;
  const { certainMs, usualMs, assumedMs } = lastRetryOf(analysis);
  if (isWindowShort(analysis)) {
    const latest =
      assumedMs === Infinity
        ? 'at any time'
        : `${formatTime(assumedMs + LATE_MS)}${assumedMs < usualMs ? ' or more' : ''} after the first attempt`;
    const outcome = `${subject} is too short, because a retry can arrive ${latest}, and is then applied again`;
    return [{ harm: 'are unsafe', isRequested: true, outcome, problem: 'short_dedup_window', ...remedyOf(analysis) }];
  }
  const covered = `${subject} covers the last retry${layers.length === 0 ? '' : ' by this layer'}`;
  const { overruns, most } = analysis.behavior;
  const exceptions = isCallExtendable(analysis) ? unless(overruns) : '';
  if (!exceeds(analysis, 'usualMs'))
    return [
      {
        outcome: `${covered}. It arrives at most ${formatTime((isCallExtendable(analysis) ? usualMs : certainMs) + LATE_MS)} after the first attempt${exceptions}`,
      },
    ];
  const attemptMs =
    analysis.policy.attemptTimeoutMs ?? Math.max(ATTEMPT_MS_MIN, timeoutInWindowMs(analysis, most.policy.maxAttempts));
  return [{ outcome: `${covered} if your code ends each attempt within ${formatTime(attemptMs)}${exceptions}` }];
}

/** Names only changes that the analysis accepts, because not every target enforces a deadline. */
function remedyOf(analysis: PolicyAnalysis): { readonly remedy: Text; readonly suggestions: Change[] } {
  const { behavior, request } = analysis;
  const keptSeconds = Math.ceil((lastRetryOf(analysis).assumedMs + LATE_MS) / 1000);
  const limitMs = callLimitMs(analysis);
  const isWorse = (changed: PolicyAnalysis): boolean => isWindowShort(changed) || isDeadlineShort(changed);
  // Less persistent retries would not outlast the outage.
  const maySucceed = (change: Change): boolean => request.outage_ms === undefined && solves(analysis, change, isWorse);
  const attempts = [5, 4, 3, 2, 1].find(
    (count) => count < behavior.most.policy.maxAttempts && maySucceed({ max_attempts: count }),
  );
  const options: (readonly [Text, Change] | false)[] = [
    keptSeconds !== Infinity && [
      text`keep the keys for ${keptSeconds} s or longer (${arg('dedup_window_seconds')})`,
      { dedup_window_seconds: keptSeconds },
    ],
    maySucceed({ deadline_ms: limitMs }) && [text`set ${arg('deadline_ms')} to ${limitMs}`, { deadline_ms: limitMs }],
    attempts !== undefined && [text`lower ${arg('max_attempts')} to ${attempts}`, { max_attempts: attempts }],
  ];
  const usable = options.filter((option) => option !== false);
  const remedies =
    usable.length === 0
      ? [text`raise ${arg('dedup_window_seconds')}, and limit ${arg('max_attempts')}`]
      : usable.map(([remedy]) => remedy);
  return {
    remedy: text`To get settings, ${listText(remedies, 'or')}`,
    suggestions: usable.map(([, change]) => change),
  };
}
