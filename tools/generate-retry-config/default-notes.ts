/**
 * Names the defaults that decide the answer, so that they are not taken for the caller's values or a library's. A
 * default decides the answer if another value would change it.
 */

import { DEFAULT_POLICY, type RetryPolicy } from '../../src/engines/retry/policy.ts';
import { isCloseWait } from '../../src/engines/retry/targets/differences.ts';
import { policyWait, type WaitRange } from '../../src/engines/retry/wait-range.ts';
import { arg, listText, sentenceText, type Text, text } from '../../src/kernel/text.ts';
import type { PolicyAnalysis } from './finding.ts';
import { targetConfigs } from './target-configs.ts';
import { formatTime, formatWaits } from './time-format.ts';

/** A year, which stands for no cap; a longer total is not a plausible intent. */
const UNCAPPED_MS = 31_536_000_000;
const LONG_WAIT_MS = 60_000;
/** Attempts that use less than this fraction of the deadline make the deadline irrelevant. */
const DEADLINE_USE_MIN = 0.5;

export function defaultAssumptions(context: PolicyAnalysis): Text[] {
  const defaults = backoffDefaults(context);
  return [
    ...(defaults.length === 0
      ? []
      : [text`The waits assume ${listText(defaults)} (quorate’s defaults, not a library’s).`]),
    ...capAssumptions(context),
  ];
}

export function backoffDefaults(context: PolicyAnalysis): Text[] {
  const { policy, isDefault } = context;
  return [
    isDefault('initial_delay_ms') &&
      changesWaits(context, { initialDelayMs: policy.maxDelayMs }) &&
      text`${arg('initial_delay_ms')} ${policy.initialDelayMs}`,
    isDefault('multiplier') &&
      !keepsClientBackoff(context) &&
      changesWaits(context, { multiplier: 1 }) &&
      text`${arg('multiplier')} ${policy.multiplier}`,
    isDefault('jitter_mode') && isDefault('jitter') && changesWaits(context, { jitterMode: 'none' }) && 'jitter',
  ].filter((each) => each !== false);
}

function keepsClientBackoff({ policy, request }: PolicyAnalysis): boolean {
  return policy.initialDelayMs !== request.initial_delay_ms;
}

export function isCappedByDefault(context: PolicyAnalysis): boolean {
  return context.isDefault('max_delay_ms') && changesWaits(context, { maxDelayMs: UNCAPPED_MS });
}

/** Gives the waits under the default cap of the target, or without a cap, if they differ from those reported. */
function capAssumptions(context: PolicyAnalysis): Text[] {
  const { policy, configs, isDefault } = context;
  if (policy.maxDelayMs > DEFAULT_POLICY.maxDelayMs) return [];
  const { defaultMaxDelayMs: targetCapMs = 0, title } = context.behavior.target ?? {};
  // Libraries differ in whether their cap applies to a constant wait, or to a first wait above it.
  const hasTargetDefault = policy.multiplier > 1 && targetCapMs > policy.initialDelayMs;
  const maxDelayMs = Math.min(UNCAPPED_MS, hasTargetDefault ? targetCapMs : Infinity);
  if (!isDefault('max_delay_ms') || !changesWaits(context, { maxDelayMs })) return [];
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

export function longWaitNotes(context: PolicyAnalysis): Text[] {
  if (context.policy.hasDefaultBackoff || !context.isDefault('max_delay_ms')) return [];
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
export function unusedDeadlineNotes(context: PolicyAnalysis): Text[] {
  const { attemptTimeoutMs, deadlineMs = 0, hedgeAfterMs, outageMs } = context.policy;
  // With an attempt timeout, the deadline is more likely an upper bound than a goal.
  const hasOtherAim = (attemptTimeoutMs ?? hedgeAfterMs ?? outageMs) !== undefined || context.behavior.isUnlimited;
  if (hasOtherAim || !context.isGiven('deadline_ms') || !context.isDefault('max_attempts')) return [];
  const waitedMs = cumulativeWaitsMs(waitsOf(context)).at(-1) ?? Infinity;
  if (waitedMs >= DEADLINE_USE_MIN * deadlineMs) return [];
  return [
    text`If attempts fail at once, the retries end after about ${formatTime(waitedMs)}, long before the deadline: set ${arg('outage_ms')} to outlast an outage.`,
  ];
}

/** The waits of the target if there is exactly one, or else those of the policy. */
function waitsOf(context: PolicyAnalysis, change: Partial<RetryPolicy> = {}): WaitRange[] {
  const policy = { ...context.policy, ...change };
  const name = context.behavior.target?.row.target;
  const [target] = name === undefined ? [] : targetConfigs([name], policy, context.operation);
  return Array.from(
    { length: (target?.attempts ?? policy.maxAttempts) - 1 },
    (_, index) => target?.wait(index + 1) ?? policyWait(policy, index + 1),
  );
}

function changesWaits(context: PolicyAnalysis, change: Partial<RetryPolicy>): boolean {
  const changed = waitsOf(context, change);
  return waitsOf(context).some((wait, index) => !isCloseWait(wait, changed[index] ?? wait));
}

/** The mean time waited before each retry. The midpoints only approximate decorrelated jitter. */
function cumulativeWaitsMs(waits: readonly WaitRange[]): number[] {
  const totalsMs: number[] = [];
  for (const { minMs, maxMs } of waits) totalsMs.push((totalsMs.at(-1) ?? 0) + (minMs + maxMs) / 2);
  return totalsMs;
}
