/**
 * Names the defaults that decide the answer, so that they are not taken for the caller's values or a library's. A
 * default decides the answer if another value would change it.
 */

import { ATTEMPTS_MAX, DEFAULT_POLICY, type RetryPolicy } from '../../src/engines/retry/policy.ts';
import { isCloseWait } from '../../src/engines/retry/targets/differences.ts';
import { policyWait, type WaitRange } from '../../src/engines/retry/wait-range.ts';
import { arg, listText, sentenceText, type Text, text } from '../../src/kernel/text.ts';
import type { Analysis, Finding } from './finding.ts';
import { solves } from './policy-analysis.ts';
import { targetConfigs } from './target-configs.ts';
import { formatTime, formatWaits } from './time-format.ts';
import { isDeadlineShort } from './timing-findings.ts';

/** A year, which stands for no cap; a longer total is not a plausible intent. */
const UNCAPPED_MS = 31_536_000_000;
const LONG_WAIT_MS = 60_000;
/** Attempts that use less than this fraction of the deadline make the deadline irrelevant. */
const DEADLINE_USE_MIN = 0.5;

export function defaultAssumptions(context: Analysis): Text[] {
  const defaults = backoffDefaults(context);
  return [
    ...(defaults.length === 0
      ? []
      : [text`The waits assume ${listText(defaults)} (quorate’s defaults, not a library’s).`]),
    ...capAssumptions(context),
  ];
}

export function backoffDefaults(context: Analysis): Text[] {
  const { policy, isOmitted } = context;
  return [
    isOmitted('initial_delay_ms') &&
      changesWaits(context, { initialDelayMs: policy.maxDelayMs }) &&
      text`${arg('initial_delay_ms')} ${policy.initialDelayMs}`,
    isOmitted('multiplier') &&
      !keepsClientBackoff(context) &&
      changesWaits(context, { multiplier: 1 }) &&
      text`${arg('multiplier')} ${policy.multiplier}`,
    isOmitted('jitter_mode') && isOmitted('jitter') && changesWaits(context, { jitterMode: 'none' }) && 'jitter',
  ].filter((each) => each !== false);
}

function keepsClientBackoff({ policy, request }: Analysis): boolean {
  return policy.initialDelayMs !== request.initial_delay_ms;
}

export function isCappedByDefault(context: Analysis): boolean {
  return context.isOmitted('max_delay_ms') && changesWaits(context, { maxDelayMs: UNCAPPED_MS });
}

/** Gives the waits under the default cap of the target, or without a cap, if they differ from those reported. */
function capAssumptions(context: Analysis): Text[] {
  const { policy, configs, isOmitted } = context;
  if (policy.maxDelayMs > DEFAULT_POLICY.maxDelayMs) return [];
  const { defaultMaxDelayMs: targetCapMs = 0, title } = context.behavior.target ?? {};
  // Libraries differ in whether their cap applies to a constant wait, or to a first wait above it.
  const hasTargetDefault = policy.multiplier > 1 && targetCapMs > policy.initialDelayMs;
  const maxDelayMs = Math.min(UNCAPPED_MS, hasTargetDefault ? targetCapMs : Infinity);
  if (!isOmitted('max_delay_ms') || !changesWaits(context, { maxDelayMs })) return [];
  const subject = configs.length === 0 ? 'the policy uses' : 'the settings use';
  const origin = text`${arg('max_delay_ms')} was not given, so ${subject} quorate’s default cap of ${formatTime(policy.maxDelayMs)}`;
  const waits = waitsOf(context, { maxDelayMs });
  const totalMs = cumulativeWaitsMs(waits).at(-1) ?? 0;
  if (totalMs >= UNCAPPED_MS || policy.jitterMode === 'decorrelated') return [text`${origin}.`];
  const premise =
    maxDelayMs < UNCAPPED_MS
      ? `with the default cap of ${title}, ${formatTime(maxDelayMs)}`
      : `without a cap${hasTargetDefault ? `, which is the default of ${title}` : ''}`;
  const overrun = totalMs > (policy.deadlineMs ?? Infinity) ? ', which exceeds the deadline' : '';
  return [
    text`${origin}. ${sentenceText(text`${premise}, the waits would be ${formatWaits(waits, totalMs)}${overrun}`)}`,
  ];
}

export function longWaitNotes(context: Analysis): Text[] {
  if (context.policy.hasDefaultBackoff || !context.isOmitted('max_delay_ms')) return [];
  const longestMs = waitsOf(context).at(-1)?.maxMs ?? 0;
  if (longestMs < LONG_WAIT_MS || context.policy.multiplier === 1) return [];
  const { defaultMaxDelayMs: capMs = Infinity, title } = context.behavior.target ?? {};
  const growth = `The waits grow to ${formatTime(longestMs)}`;
  const remedy = text`lower ${arg('max_attempts')} or set ${arg('max_delay_ms')} if that is too long`;
  if (capMs >= longestMs || context.behavior.isUnlimited) return [text`${growth}: ${remedy}.`];
  const cap = `the default cap of ${title}, ${formatTime(capMs)}`;
  if (capMs <= context.policy.initialDelayMs)
    return [`${growth} because the settings raise ${cap}: copy that maximum delay too.`];
  const totalMs = cumulativeWaitsMs(waitsOf(context, { maxDelayMs: capMs })).at(-1) ?? 0;
  return [text`${growth}: ${remedy} (with ${cap}, they total ${formatTime(totalMs)}).`];
}

/** A caller who gives a deadline and no attempt count may expect retries until the deadline. */
export function unusedDeadlineFindings(context: Analysis): Finding[] {
  const { attemptTimeoutMs, deadlineMs, hedgeAfterMs, maxAttempts, maxDelayMs } = context.policy;
  if (deadlineMs === undefined || hedgeAfterMs !== undefined || !context.isOmitted('max_attempts')) return [];
  // With an attempt timeout, the deadline is more likely an upper bound than a goal.
  if (attemptTimeoutMs !== undefined || context.behavior.most.policy.maxAttempts !== DEFAULT_POLICY.maxAttempts)
    return [];
  const waitedMs = cumulativeWaitsMs(waitsOf(context)).at(-1);
  if (waitedMs === undefined || waitedMs >= DEADLINE_USE_MIN * deadlineMs) return [];
  const longest = cumulativeWaitsMs(waitsOf(context, { maxAttempts: ATTEMPTS_MAX }));
  // gRPC caps the attempts at quorate's default, so a larger max_attempts has no effect.
  if (longest.length < maxAttempts) return [];
  // The retries that start before the deadline; one more would be reported as an attempt that cannot start.
  const retries = longest.filter((ms) => ms < deadlineMs).length;
  const attempts = retries + 1;
  const extended = { ...context, policy: { ...context.policy, maxAttempts: attempts } };
  const cap = isCappedByDefault(extended) ? text` with a ${arg('max_delay_ms')} of ${maxDelayMs}` : '';
  const reachesDeadline = retries < longest.length;
  const fix = { max_attempts: attempts };
  if (reachesDeadline && (attempts <= maxAttempts || !solves(context, fix, isDeadlineShort))) return [];
  const remedy = reachesDeadline
    ? text`To retry until the deadline${cap}, set ${arg('max_attempts')} to ${attempts}`
    : text`To retry until the deadline, raise both ${arg('max_attempts')} and ${arg('max_delay_ms')}: even ${attempts} attempts${cap} end before it`;
  const outcome = `with quorate’s default of ${maxAttempts} attempts, the retries end after about ${formatTime(waitedMs)} if attempts fail immediately, long before the deadline of ${formatTime(deadlineMs)}`;
  return [
    {
      harm: 'may give up too early',
      outcome,
      problem: 'unused_deadline',
      remedy: text`${remedy}. If the deadline is only an upper bound, keep the attempts`,
      suggestions: reachesDeadline ? [fix] : [],
    },
  ];
}

/** The waits of the target if there is exactly one, or else those of the policy. */
function waitsOf(context: Analysis, change: Partial<RetryPolicy> = {}): WaitRange[] {
  const policy = { ...context.policy, ...change };
  const name = context.behavior.target?.row.target;
  const [target] = name === undefined ? [] : targetConfigs([name], policy, context.operation);
  return Array.from(
    { length: (target?.attempts ?? policy.maxAttempts) - 1 },
    (_, index) => target?.wait(index + 1) ?? policyWait(policy, index + 1),
  );
}

function changesWaits(context: Analysis, change: Partial<RetryPolicy>): boolean {
  const changed = waitsOf(context, change);
  return waitsOf(context).some((wait, index) => !isCloseWait(wait, changed[index] ?? wait));
}

/** The mean time waited before each retry. The midpoints only approximate decorrelated jitter. */
function cumulativeWaitsMs(waits: readonly WaitRange[]): number[] {
  const totalsMs: number[] = [];
  for (const { minMs, maxMs } of waits) totalsMs.push((totalsMs.at(-1) ?? 0) + (minMs + maxMs) / 2);
  return totalsMs;
}
