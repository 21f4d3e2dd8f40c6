/** Settings shared by Envoy and Istio: the `retry_on` conditions for each kind of error, and the retry budget. */
import { grpcPathOf, httpMethodOf } from '../operation-name.ts';
import type { RetryPolicy } from '../policy.ts';
import type { ErrorNames } from './error-names.ts';
import { EXHAUSTED_BEFORE_EFFECT } from './grpc.ts';
import type { ProxyResponses } from './target.ts';

export const ENVOY_RESPONSES: ProxyResponses = {
  responses: { connect_failure: 'unavailable', connection_reset: 'unavailable', timeout: 'server_error' },
  source: {
    text: 'Envoy answers 503 after a refused or reset connection, and 504 after a timeout. It stops when its client disconnects.',
    url: 'https://www.envoyproxy.io/docs/envoy/latest/configuration/http/http_conn_man/response_code_details',
    versions: '1.40',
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
