/**
 * Names the defaults that decide the answer, so that they are not taken for the caller's values or a library's. A
 * default decides the answer if another value would change it.
 */

import { ALL_ERRORS, DEFAULT_POLICY, type RetryPolicy } from '../../src/engines/retry/policy.ts';
import { isCloseWait } from '../../src/engines/retry/targets/differences.ts';
import type { TargetOperation } from '../../src/engines/retry/targets/target.ts';
import { policyWait, type WaitRange } from '../../src/engines/retry/wait-range.ts';
import { formatList } from '../../src/kernel/format.ts';
import { ATTEMPTS_MAX, type RetryRequest } from './schema.ts';
import { type TargetConfig, targetConfigs } from './target-configs.ts';
import { formatTime, formatWaits } from './time-format.ts';

export interface DefaultsContext {
  readonly policy: RetryPolicy;
  readonly operation: TargetOperation;
  readonly configs: readonly TargetConfig[];
  readonly isOmitted: (argument: keyof RetryRequest) => boolean;
}

/** A year, which stands for no cap; a longer total is not a plausible intent. */
const UNCAPPED_MS = 31_536_000_000;
const LONG_WAIT_MS = 60_000;
/** Attempts that use less than this fraction of the deadline make the deadline irrelevant. */
const DEADLINE_USE_MIN = 0.5;

/** The omitted arguments that decide the attempts and the retried errors. */
export function retryDefaults({ policy, operation, configs, isOmitted }: DefaultsContext): string[] {
  const targets = configs.map(({ row }) => row.target);
  const isDecisive = (change: Partial<RetryPolicy>, measure: (config: TargetConfig) => number): boolean =>
    configs.length === 0 ||
    targetConfigs(targets, { ...policy, ...change }, operation).some(
      (changed, index) => measure(changed) !== measure(configs[index] ?? changed),
    );
  return [
    isOmitted('max_attempts') && isDecisive({ maxAttempts: 2 }, ({ attempts }) => attempts) && 'max_attempts',
    isOmitted('retry_on') &&
      isDecisive({ retryOn: ALL_ERRORS }, ({ retriedErrors }) => retriedErrors.length) &&
      'retry_on',
  ].filter((name) => name !== false);
}

export function backoffDefaultNotes(context: DefaultsContext): string[] {
  const { policy, isOmitted } = context;
  const defaults = [
    isOmitted('initial_delay_ms') &&
      changesWaits(context, { initialDelayMs: policy.maxDelayMs }) &&
      `initial_delay_ms ${policy.initialDelayMs}`,
    isOmitted('multiplier') && changesWaits(context, { multiplier: 1 }) && `multiplier ${policy.multiplier}`,
    isOmitted('jitter_mode') && isOmitted('jitter') && changesWaits(context, { jitterMode: 'none' }) && 'jitter',
  ].filter((text) => text !== false);
  if (defaults.length === 0) return [];
  const contrast = context.configs.length === 0 ? '' : '; the target’s may differ';
  return [`The waits assume ${formatList(defaults)} (quorate’s default${defaults.length > 1 ? 's' : ''}${contrast}).`];
}

/** Gives the waits under the default cap of the target, or without a cap, if they differ from those reported. */
export function capDefaultNotes(context: DefaultsContext): string[] {
  const { policy, configs, isOmitted } = context;
  if (isOmitted('max_delay_ms') && policy.maxDelayMs > DEFAULT_POLICY.maxDelayMs) return longWaitNotes(context);
  const { defaultMaxDelayMs: targetCapMs = 0, title } = onlyTarget(context) ?? {};
  // Libraries differ in whether their cap applies to a constant wait, or to a first wait above it.
  const hasTargetDefault = policy.multiplier > 1 && targetCapMs > policy.initialDelayMs;
  const maxDelayMs = Math.min(UNCAPPED_MS, hasTargetDefault ? targetCapMs : Infinity);
  if (!isOmitted('max_delay_ms') || !changesWaits(context, { maxDelayMs })) return [];
  const subject = configs.length === 0 ? 'the policy uses' : 'the settings use';
  const origin = `max_delay_ms was not given, so ${subject} quorate’s default cap of ${formatTime(policy.maxDelayMs)}.`;
  const waits = waitsOf(context, { maxDelayMs });
  const totalMs = cumulativeWaitsMs(waits).at(-1) ?? 0;
  if (totalMs >= UNCAPPED_MS || policy.jitterMode === 'decorrelated') return [origin];
  const premise =
    maxDelayMs < UNCAPPED_MS
      ? `With the default cap of ${title}, ${formatTime(maxDelayMs)}`
      : `Without a cap${hasTargetDefault ? `, which is the default of ${title}` : ''}`;
  const overrun = totalMs > (policy.deadlineMs ?? Infinity) ? ', which exceeds the deadline' : '';
  return [origin, `${premise}, the waits would be ${formatWaits(waits, totalMs)}${overrun}.`];
}

function longWaitNotes(context: DefaultsContext): string[] {
  const longestMs = waitsOf(context).at(-1)?.maxMs ?? 0;
  if (longestMs < LONG_WAIT_MS || context.policy.multiplier === 1) return [];
  return [`The waits grow to ${formatTime(longestMs)}: set max_delay_ms if that is too long.`];
}

/** A caller who gives a deadline and no attempt count may expect retries until the deadline. */
export function unusedDeadlineNotes(context: DefaultsContext): string[] {
  const { attemptTimeoutMs = 0, deadlineMs, hedgeAfterMs, maxAttempts, maxDelayMs } = context.policy;
  if (deadlineMs === undefined || hedgeAfterMs !== undefined || !context.isOmitted('max_attempts')) return [];
  const waitedMs = cumulativeWaitsMs(waitsOf(context)).at(-1);
  if (waitedMs === undefined || waitedMs + maxAttempts * attemptTimeoutMs >= DEADLINE_USE_MIN * deadlineMs) return [];
  const longest = cumulativeWaitsMs(waitsOf(context, { maxAttempts: ATTEMPTS_MAX }));
  // gRPC caps the attempts at quorate's default, so a larger max_attempts has no effect.
  if (longest.length < maxAttempts) return [];
  const lastRetry = longest.findIndex((ms) => ms >= deadlineMs) + 1;
  const attempts = (lastRetry || longest.length) + 1;
  const extended = { ...context, policy: { ...context.policy, maxAttempts: attempts } };
  const cap =
    context.isOmitted('max_delay_ms') && changesWaits(extended, { maxDelayMs: UNCAPPED_MS })
      ? ` with a max_delay_ms of ${maxDelayMs}`
      : '';
  const count = onlyTarget(context)?.hasDeadline === false ? `about ${attempts}` : `${attempts} or more`;
  const remedy =
    lastRetry > 0
      ? `To retry until the deadline${cap}, set max_attempts to ${count}.`
      : `Even ${attempts} attempts${cap} end before the deadline.`;
  return [
    `max_attempts was not given, and quorate’s default of ${maxAttempts} ends the retries after about ${formatTime(waitedMs)} if attempts fail immediately, long before the deadline of ${formatTime(deadlineMs)}. ${remedy}`,
  ];
}

function onlyTarget({ configs }: DefaultsContext): TargetConfig | undefined {
  return configs.length === 1 ? configs[0] : undefined;
}

/** The waits of the target if there is exactly one, or else those of the policy. */
function waitsOf(context: DefaultsContext, change: Partial<RetryPolicy> = {}): WaitRange[] {
  const policy = { ...context.policy, ...change };
  const name = onlyTarget(context)?.row.target;
  const [target] = name === undefined ? [] : targetConfigs([name], policy, context.operation);
  return Array.from(
    { length: (target?.attempts ?? policy.maxAttempts) - 1 },
    (_, index) => target?.wait(index + 1) ?? policyWait(policy, index + 1),
  );
}

function changesWaits(context: DefaultsContext, change: Partial<RetryPolicy>): boolean {
  const changed = waitsOf(context, change);
  return waitsOf(context).some((wait, index) => !isCloseWait(wait, changed[index] ?? wait));
}

/** The mean time waited before each retry. The midpoints only approximate decorrelated jitter. */
function cumulativeWaitsMs(waits: readonly WaitRange[]): number[] {
  const totalsMs: number[] = [];
  for (const { minMs, maxMs } of waits) totalsMs.push((totalsMs.at(-1) ?? 0) + (minMs + maxMs) / 2);
  return totalsMs;
}
