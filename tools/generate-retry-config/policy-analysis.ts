/** The part of the analysis that needs no simulation, so that it can be repeated to check a remedy. */

import { DEFAULT_POLICY } from '../../src/engines/retry/policy.ts';
import { defined } from '../../src/kernel/defined.ts';
import { attempt } from '../../src/kernel/failure.ts';
import { createPrng } from '../../src/kernel/prng.ts';
import { behaviorOf, lintBehavior } from './behavior.ts';
import type { Fix, PolicyAnalysis } from './finding.ts';
import { type ParsedRequest, readRequest } from './request.ts';
import { type RetryRequest, retryRequestSchema } from './schema.ts';
import { targetConfigs } from './target-configs.ts';

/** Lowers the default number of attempts to those that can start before the deadline, if a retry is among them. */
export function analyzePolicy(request: RetryRequest, providedArguments?: readonly string[]): PolicyAnalysis {
  const parsed = readRequest(request, providedArguments);
  const analysis = analyzeParsed(parsed, request, providedArguments);
  const { policy } = parsed;
  const { deadlineMs, maxAttempts } = analysis.behavior.most.policy;
  const isFixedCount = !policy.hasDefaultAttempts || policy.isUnlimited || policy.hedgeAfterMs !== undefined;
  if (isFixedCount || deadlineMs === undefined) return analysis;
  // The returned policy states its waits and errors, although a target may keep its own by default.
  const stated = analyzeParsed(
    { ...parsed, policy: { ...policy, hasDefaultBackoff: false } },
    { ...request, retry_on: [...policy.retryOn] },
    providedArguments,
  );
  const started = startedAttempts(stated);
  // A target's own deadline is raised to fit the caller's attempt timeout.
  const isRaised = request.deadline_ms === undefined && retriedTimeoutMs(stated) > 0;
  if (isRaised || started < 2 || started >= maxAttempts) return analysis;
  const fitted = { ...parsed, policy: { ...policy, maxAttempts: started } };
  return { ...analyzeParsed(fitted, request, providedArguments), hasFittedAttempts: true };
}

function analyzeParsed(
  parsed: ParsedRequest,
  request: RetryRequest,
  providedArguments: readonly string[] | undefined,
): PolicyAnalysis {
  const { policy, operation, latency } = parsed;
  const configs = targetConfigs(request.targets, policy, operation);
  const isRepeatable =
    operation.isIdempotent || (configs.length > 0 && configs.every((config) => config.deduplicatesRetries));
  const behavior = behaviorOf(policy, configs, createPrng(request.seed));
  const hasKey = configs.length === 0 && request.dedup_window_seconds !== undefined;
  const context = {
    ...behavior.most,
    isRepeatable: isRepeatable || hasKey,
    layers: request.layers,
    ...defined({ latency }),
  };
  const warnings = lintBehavior(context, configs);
  const isOmitted = (name: string): boolean => providedArguments?.includes(name) === false;
  return { ...parsed, request, providedArguments, isOmitted, configs, isRepeatable, hasKey, behavior, warnings };
}

export function startedAttempts(analysis: PolicyAnalysis): number {
  const failures = retriedTimeoutMs(analysis) > 0 ? 'timeouts' : 'fastFailures';
  return analysis.behavior.most.schedule.attempts.filter(({ inTime }) => inTime[failures] > 0).length;
}

/** The caller's attempt timeout, or 0 unless the settings have one and the caller expects it to be retried. */
export function retriedTimeoutMs({ request, operation, behavior }: PolicyAnalysis): number {
  const expected = request.retry_on ?? DEFAULT_POLICY.retryOn;
  const retryOn = operation.isIdempotencyUnknown ? expected : behavior.most.policy.retryOn;
  const isRetried = behavior.most.policy.attemptTimeoutMs !== undefined && retryOn.includes('timeout');
  return isRetried ? (request.attempt_timeout_ms ?? 0) : 0;
}

/** The analysis with these arguments changed; undefined if the tool would refuse them. */
export function withFix({ request, providedArguments }: PolicyAnalysis, fix: Fix): PolicyAnalysis | undefined {
  const changed = { ...request, ...fix };
  if (!retryRequestSchema.safeParse(changed).success) return undefined;
  const outcome = attempt(() => analyzePolicy(changed, providedArguments?.concat(Object.keys(fix))));
  return outcome.ok ? outcome.value : undefined;
}

/** Whether the tool accepts the changed arguments, and no longer finds the problem. */
export function solves(analysis: PolicyAnalysis, fix: Fix, hasProblem: (changed: PolicyAnalysis) => boolean): boolean {
  const changed = withFix(analysis, fix);
  return changed !== undefined && !hasProblem(changed);
}
