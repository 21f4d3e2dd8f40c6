/** Reads the policies in `layers`. Each one is translated like a single policy, so its target's real behavior applies. */

import type { Layer } from '../../../src/engines/retry/chain.ts';
import { mayHaveTakenEffect, type RetryableError, withImpliedErrors } from '../../../src/engines/retry/policy.ts';
import { RETRY_TARGETS } from '../../../src/engines/retry/targets/catalog.ts';
import type { ProxyResponses } from '../../../src/engines/retry/targets/target.ts';
import { policyWait } from '../../../src/engines/retry/wait-range.ts';
import { defined } from '../../../src/kernel/defined.ts';
import type { Change, PolicyAnalysis } from '../finding.ts';
import { resolveTarget } from '../input-rules.ts';
import { analyzePolicy } from '../policy-analysis.ts';
import { type LayerRequest, type RetryRequest, retryRequestSchema } from '../schema.ts';

export interface ChainLayer {
  /** Unique in its chain. */
  readonly name: string;
  readonly given: LayerRequest;
  /** The analysis of the layer as given, without the limits that quorate's own settings put on a write. */
  readonly analysis: PolicyAnalysis;
  /** The settings that quorate writes for it. Empty if they would make fewer attempts. */
  readonly configs: PolicyAnalysis['configs'];
  readonly proxy: ProxyResponses | undefined;
  readonly model: Layer;
}

/** The options that gRPC gets for an outage need its length, but `wait_for_ready` does not. */
const NOMINAL_OUTAGE_MS = 10_000;

export function readLayers(request: RetryRequest, layers: readonly LayerRequest[]): ChainLayer[] {
  const labels = layers.map((layer, index) => layer.name ?? targetOf(layer) ?? `layer ${index + 1}`);
  return layers.map((given, index) => {
    const label = labels[index] ?? '';
    const written = analyzePolicy(...policyCall(request, given));
    const isCut =
      written.behavior.most.policy.maxAttempts < given.max_attempts || written.behavior.most.policy.maxAttempts === 1;
    const analysis =
      isCut && given.max_attempts !== 1 ? analyzePolicy(...policyCall(request, given, { idempotent: true })) : written;
    const retries = retriesOf(analysis);
    const listsOnlyStatus =
      given.retry_statuses?.includes(503) === true && !given.retry_on?.includes('connect_failure');
    const proxy = proxyOf(given);
    const client = layers.slice(0, index).findLast((layer) => proxyOf(layer) === undefined);
    return {
      name: labels.indexOf(label) === labels.lastIndexOf(label) ? label : `${label} (layer ${index + 1})`,
      given,
      analysis,
      configs: retriesOf(written).attempts === retries.attempts ? written.configs : [],
      proxy,
      model: {
        ...retries,
        retriedErrors: retries.retriedErrors.filter(
          (error) => error !== 'connect_failure' || !listsOnlyStatus || proxy !== undefined,
        ),
        isCancellable: given.cancellable ?? proxy !== undefined,
        responses: responsesOf(given, proxy, client !== undefined && targetOf(client) === 'grpc'),
      },
    };
  });
}

export function targetOf({ target }: Partial<LayerRequest>): string | undefined {
  return target === undefined ? undefined : resolveTarget(target);
}

export function proxyOf(layer: LayerRequest): ProxyResponses | undefined {
  return RETRY_TARGETS.find(({ name }) => name === targetOf(layer))?.proxy;
}

/**
 * The layer as a request for one policy, with the names of its given arguments. `retry_on` states what the layer does,
 * so a target must not drop the ambiguous errors from it.
 */
export function policyCall(
  request: RetryRequest,
  layer: Partial<LayerRequest>,
  change: Change = {},
): [RetryRequest, string[]] {
  const {
    target: _,
    name: __,
    cancellable: ___,
    error_status: ____,
    retry_statuses: _____,
    wait_for_ready: waitsForReady,
    ...policy
  } = layer;
  const target = targetOf(layer);
  const hasKey = request.dedup_window_seconds !== undefined;
  const grpcOutageMs = waitsForReady ? (request.outage_ms ?? NOMINAL_OUTAGE_MS) : undefined;
  const given = defined({
    operation: request.operation,
    idempotent: hasKey || layer.retry_on?.some(mayHaveTakenEffect) ? true : request.idempotent,
    outage_ms: target === 'grpc' ? grpcOutageMs : request.outage_ms,
    outage_errors: request.outage_errors,
    targets: target === undefined ? undefined : [target],
    ...policy,
    ...change,
  });
  return [retryRequestSchema.parse(given), Object.keys(given)];
}

function retriesOf({ policy, behavior: { target, most } }: PolicyAnalysis): Omit<Layer, 'isCancellable' | 'responses'> {
  const { maxAttempts, attemptTimeoutMs = Infinity, deadlineMs = Infinity } = most.policy;
  const ownWait: Layer['wait'] = (retry, previousMs) => {
    const { minMs, maxMs } = policyWait(policy, retry);
    const isDependent = policy.jitterMode === 'decorrelated' && retry > 1;
    return { minMs, maxMs: isDependent ? Math.min(maxMs, 3 * previousMs) : maxMs };
  };
  return {
    attempts: Math.min(maxAttempts, 1 + (target?.underlying.retryQuota ?? Infinity)),
    wait: target?.wait ?? ownWait,
    retriedErrors: withImpliedErrors(target?.retriedErrors ?? policy.retryOn),
    attemptTimeoutMs,
    deadlineMs,
    deadlineLetsAttemptsHang: target?.deadlineLetsAttemptsHang ?? false,
  };
}

/** gRPC reads 502, 503 and 504 as UNAVAILABLE: https://github.com/grpc/grpc/blob/master/doc/http-grpc-status-mapping.md. */
function responsesOf(
  { error_status: status }: LayerRequest,
  proxy: ProxyResponses | undefined,
  hasGrpcClient: boolean,
): Layer['responses'] {
  const noResponse = (error: RetryableError): Layer['responses'] => ({
    connect_failure: error,
    connection_reset: error,
    timeout: error,
  });
  const response = status === 503 ? 'unavailable' : 'server_error';
  if (status !== undefined) return { ...noResponse(response), unavailable: response, server_error: response };
  if (proxy === undefined) return {};
  return hasGrpcClient ? noResponse('unavailable') : proxy.responses;
}
