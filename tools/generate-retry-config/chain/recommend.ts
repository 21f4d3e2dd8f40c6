/**
 * Finds the one layer that should retry, and settings for all layers. Each candidate is executed like the caller's
 * chain, so none is returned unexamined.
 */

import { DEFAULT_POLICY, type RetryableError, SAFE_ERRORS } from '../../../src/engines/retry/policy.ts';
import { DAY_MS } from '../../../src/engines/retry/targets/durations.ts';
import { defined } from '../../../src/kernel/defined.ts';
import { attempt } from '../../../src/kernel/failure.ts';
import { roundUp } from '../../../src/kernel/rounding.ts';
import { hasOwnWaits } from '../behavior.ts';
import { choosePolicy } from '../choose.ts';
import type { PolicyAnalysis } from '../finding.ts';
import { policyRow } from '../report-rows.ts';
import { outageErrors } from '../request.ts';
import { DEADLINE_MS_MAX, type LayerRequest, type RetryRequest } from '../schema.ts';
import { type Judgment, judgeChain, mayRepeat, outcomeOf } from './judge.ts';
import { type ChainLayer, policyCall, readLayers, targetOf } from './layers.ts';

/** How much longer each layer waits than the one that it calls. */
const MARGIN_MS = 1000;

/** The layers that already retry come first, and among them the one closest to the server, which sees the real error. */
export function recommend(given: Judgment): Judgment | undefined {
  if (given.problems.length === 0) return given;
  // No retry of an ambiguous error is acceptable without a key, so only refused connections can be outlasted.
  const request: RetryRequest = mayRepeat(given.request)
    ? given.request
    : { ...given.request, outage_errors: ['connect_failure'] };
  const retries = (index: number): number => Number(given.layers[index]?.model.attempts !== 1);
  const order = [...given.layers.keys()].sort((a, b) => retries(b) - retries(a) || b - a);
  let best: Judgment | undefined;
  for (const index of order)
    for (const policy of policiesFor(request, given.layers, index)) {
      const candidate = judgeChain(request, retryingOnlyIn(request, given.layers, index, policy));
      const isWritable = candidate.layers.every(({ analysis, configs }) => configs.length === analysis.configs.length);
      if (!isWritable || candidate.problems.length > 0 || (candidate.repeated !== undefined && !mayRepeat(request)))
        continue;
      if (candidate.missed.length === 0) return candidate;
      if (best === undefined || candidate.missed.length < best.missed.length) best = candidate;
    }
  return best;
}

/** A policy that quorate sizes for the outage recovers sooner than the layer's own, so it comes first. */
function policiesFor(request: RetryRequest, layers: readonly ChainLayer[], index: number): LayerRequest[] {
  const { given } = layers[index] as ChainLayer;
  const inner = readLayers(request, layers.slice(index + 1).map(withoutRetries));
  const seen = outageErrors(request).map((error) => errorBehind(request, inner, error));
  const retryOn = mayRepeat(request)
    ? [...new Set([...DEFAULT_POLICY.retryOn, ...seen])].filter((error) => error !== 'connect_failure')
    : [...SAFE_ERRORS];
  const own = given.max_attempts === 1 ? [] : [given, { ...given, retry_on: retryOn, retry_statuses: undefined }];
  const timeoutMs =
    given.attempt_timeout_ms ?? Math.min(...layers.map((each) => each.given.attempt_timeout_ms ?? Infinity));
  const isGrpc = targetOf(given) === 'grpc';
  const unsized = {
    ...identityOf(given),
    ...(isGrpc ? { wait_for_ready: true } : timeoutMs < Infinity && { attempt_timeout_ms: timeoutMs }),
    retry_on: retryOn,
  };
  const sized = attempt(() =>
    choosePolicy(
      ...policyCall(request, unsized, {
        outage_ms: outageBehind(request, inner),
        outage_errors: [seen.every((error) => error === 'connect_failure') ? 'connect_failure' : 'unavailable'],
        dedup_window_seconds: request.dedup_window_seconds,
      }),
    ),
  );
  if (!sized.ok) return own;
  const chosen = { ...identityOf(unsized), ...layerPolicyOf(sized.value) };
  return request.outage_ms === undefined ? [...own, chosen] : [chosen, ...own];
}

/** A target such as Envoy always uses full jitter, so the layer states that instead of the default. */
function layerPolicyOf(analysis: PolicyAnalysis): LayerRequest {
  const { retry_budget: _, hedge_after_ms: __, jitter, ...policy } = policyRow(analysis);
  const { target } = analysis.behavior;
  const hasFullJitter = target !== undefined && !hasOwnWaits(target, { ...analysis.policy, jitterMode: 'full' });
  return hasFullJitter ? { ...policy, jitter_mode: 'full' } : { ...policy, ...defined({ jitter }) };
}

/** The error that the caller of these layers sees. */
function errorBehind(request: RetryRequest, layers: readonly ChainLayer[], error: RetryableError): RetryableError {
  const [first] = layers;
  if (first === undefined) return error;
  const last = outcomeOf(request, layers, error, Infinity).failed?.failure?.error ?? error;
  return first.model.responses[last] ?? last;
}

/** A gRPC channel keeps failing until it has reconnected. */
function outageBehind({ outage_ms: outageMs }: RetryRequest, layers: readonly ChainLayer[]): number | undefined {
  const reconnectMs = layers.at(-1)?.analysis.behavior.target?.underlying.reconnectMs;
  return outageMs && Math.min(DAY_MS, outageMs + (reconnectMs?.(outageMs) ?? 0));
}

/** The outer layers get timeouts that let the retries finish. */
function retryingOnlyIn(
  request: RetryRequest,
  layers: readonly ChainLayer[],
  index: number,
  policy: LayerRequest,
): ChainLayer[] {
  const single = readLayers(request, layers.map(withoutRetries).with(index, policy));
  const durationsMs = outageErrors(request).map(
    (error) => outcomeOf(request, single.slice(index), error, Infinity).durationMs.max,
  );
  const longestMs = Math.max(0, ...durationsMs.filter(Number.isFinite)) + (request.latency_ms?.[1] ?? 0);
  const patient = single.map(({ given, model }, position) => {
    if (position >= index) return given;
    const neededMs = roundUp(longestMs) + (index - position) * MARGIN_MS;
    return {
      ...given,
      ...(model.attemptTimeoutMs < neededMs && { attempt_timeout_ms: Math.min(DAY_MS, neededMs) }),
      ...(model.deadlineMs < neededMs && { deadline_ms: Math.min(DEADLINE_MS_MAX, neededMs) }),
    };
  });
  return readLayers(request, patient);
}

function withoutRetries({ given }: ChainLayer): LayerRequest {
  const { attempt_timeout_ms, deadline_ms } = given;
  return { ...identityOf(given), max_attempts: 1, ...defined({ attempt_timeout_ms, deadline_ms }) };
}

function identityOf(layer: Partial<LayerRequest>): Partial<LayerRequest> {
  const { name, target, cancellable, error_status, wait_for_ready } = layer;
  return defined({ name, target, cancellable, error_status, wait_for_ready });
}
