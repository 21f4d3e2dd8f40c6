/** Settings shared by Envoy and Istio: the `retry_on` conditions for each kind of error, and the retry budget. */
import { fact } from '../../../kernel/fact.ts';
import { grpcPathOf, httpMethodOf } from '../operation-name.ts';
import type { RetryableError, RetryPolicy } from '../policy.ts';
import type { ErrorNames } from './error-names.ts';
import { EXHAUSTED_BEFORE_EFFECT } from './grpc.ts';
import type { ProxyResponses } from './target.ts';

export const ENVOY_RESPONSES: ProxyResponses = {
  responses: { connect_failure: 'unavailable', connection_reset: 'unavailable', timeout: 'server_error' },
  source: {
    ...fact(
      'https://www.envoyproxy.io/docs/envoy/latest/configuration/http/http_conn_man/response_code_details',
      'Envoy answers 503 after a refused or reset connection, and 504 after a timeout. It stops when its client disconnects.',
      '1.40',
    ),
    verified: 'executed',
  },
};

/** `reset` covers any attempt without a response, so connection resets and timeouts are indistinguishable. */
export const PROXY_CONDITIONS: ErrorNames = {
  connect_failure: ['connect-failure', 'refused-stream'],
  unavailable: ['unavailable'],
  timeout: ['reset'],
  connection_reset: ['reset'],
  rate_limited: ['resource-exhausted'],
  server_error: ['internal'],
};

/** `resource-exhausted` matches only gRPC responses, which a plain HTTP operation does not get. */
export function proxySafety({ retryOn }: RetryPolicy, operation: string): string | undefined {
  const mayBeGrpc = grpcPathOf(operation) !== undefined || httpMethodOf(operation) === undefined;
  return mayBeGrpc && retryOn.includes('rate_limited') ? EXHAUSTED_BEFORE_EFFECT : undefined;
}

/** The share of active requests that may be retries. Without a budget, a cluster allows only 3 concurrent retries. */
export function proxyBudget(budget: RetryPolicy['retryBudget']): {
  readonly percent: number;
  readonly minConcurrency: number;
} {
  return budget === undefined
    ? { percent: 20, minConcurrency: 3 }
    : { percent: Math.min(100, budget.ratio * 100), minConcurrency: Math.max(1, Math.round(budget.burst)) };
}

/**
 * The exact meaning of the conditions whose names mean more in other targets. Undefined for any other name. See
 * https://www.envoyproxy.io/docs/envoy/latest/configuration/http/http_filters/router_filter#x-envoy-retry-on.
 */
export function envoyErrors(condition: string, operation: string): readonly RetryableError[] | undefined {
  if (condition === 'reset') return ['connect_failure', 'connection_reset', 'timeout'];
  // The server declines such a stream over a working connection, before any effect.
  if (condition === 'refused-stream') return ['rate_limited'];
  // These match only the header grpc-status of a response, so a broken connection is none of them.
  const isStatus = /^(?:unavailable|internal|resource-exhausted)$/.test(condition);
  return /^(?:cancelled|deadline-exceeded)$/.test(condition) || (isStatus && httpMethodOf(operation) !== undefined)
    ? []
    : undefined;
}
