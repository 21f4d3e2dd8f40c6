/**
 * Envoy route and cluster: always full jitter over a backoff that doubles.
 *
 * `per_try_timeout` is set only if requested, because it also aborts slow responses, which fails the call unless
 * `retry_on` includes `reset`. By default a cluster allows only 3 concurrent retries, so the budget is always set.
 */
import { isIdempotentMethod } from '../operation-name.ts';
import type { RetryPolicy } from '../policy.ts';
import { seconds } from './durations.ts';
import { effectiveErrors, namesOf } from './error-names.ts';
import { statusCodes } from './http-errors.ts';
import { ENVOY_RESPONSES, PROXY_CONDITIONS, proxyBudget, proxySafety } from './proxy-retry-on.ts';
import { type RouteMatch, routeScope, unrestrictedScope, yamlPath } from './scope.ts';
import { defineTarget } from './target.ts';

/** Envoy's default route timeout. */
const ROUTE_TIMEOUT_MS = 15_000;
/** The policy hedges once; Envoy would send another request after each `per_try_timeout`, up to `num_retries`. */
const HEDGED_ATTEMPTS = 2;
/** The default `max_requests` of a cluster. */
const REQUESTS_MAX = 1024;
/** Hedging ignores `retriable_request_headers`. */
const HEDGED_SCOPE = unrestrictedScope('every slow request of the route', 'give this operation its own route');

export const ENVOY = defineTarget(
  {
    name: 'envoy',
    title: 'Envoy',
    format: 'yaml',
    waitsRelease: 'Envoy 1.40',
    validatedBy: 'Envoy 1.40, run against failing servers',
    proxy: ENVOY_RESPONSES,
  },
  (policy, { name }) => {
    const { scope, match } = routeScope(name);
    const { initialDelayMs, maxDelayMs, retryOn, hedgeAfterMs } = policy;
    const attempts = hedgeAfterMs === undefined ? policy.maxAttempts : Math.min(HEDGED_ATTEMPTS, policy.maxAttempts);
    const perTryMs = hedgeAfterMs ?? policy.attemptTimeoutMs;
    const statuses = statusCodes(retryOn);
    const budget = budgetOf(policy);
    const conditions = [
      ...namesOf(PROXY_CONDITIONS, retryOn),
      ...(statuses.length > 0 ? ['retriable-status-codes'] : []),
    ];
    const baseMs = Math.max(1, initialDelayMs);
    const capMs = Math.max(1, initialDelayMs, maxDelayMs);
    return {
      content: `# Route
timeout: ${seconds(routeTimeoutMs(policy))}
retry_policy:
  retry_on: ${conditions.join(',') || '""'}
${statuses.length === 0 ? '' : `  retriable_status_codes: [${statuses.join(', ')}]\n`}  num_retries: ${attempts - 1}
${perTryMs === undefined ? '' : `  per_try_timeout: ${seconds(perTryMs)}\n`}  retry_back_off:
    base_interval: ${seconds(baseMs)}
    max_interval: ${seconds(capMs)}
${statuses.length === 0 ? '' : rateLimitedBackOff(policy)}${requestFilter(match)}${hedgeAfterMs === undefined ? '' : 'hedge_policy:\n  hedge_on_per_try_timeout: true\n'}---
# Cluster
circuit_breakers:
  thresholds:
    - retry_budget:
        budget_percent:
          value: ${budget.percent}
        min_retry_concurrency: ${budget.minConcurrency}
${match.method === undefined && hedgeAfterMs === undefined ? '' : routeMatch(match)}`,
      attempts,
      scope: hedgeAfterMs === undefined || match.path !== undefined ? scope : HEDGED_SCOPE,
      underlying: {},
      wait: (retry) => ({ minMs: 0, maxMs: Math.min(capMs, baseMs * 2 ** (retry - 1)) }),
      waitRule: 'always uses full jitter over a backoff that doubles',
      retryAfter: { kind: 'limited', limit: `in seconds, up to ${retryAfterMaxMs(policy) / 1000}` },
      defaultMaxDelayMs: 10 * baseMs,
      timeouts: { deadlineMs: routeTimeoutMs(policy) },
      ...(policy.outageMs === undefined && { hasDefaultBudget: true }),
      limits: ['attemptTimeoutMs', 'deadlineMs', 'retryBudget', 'hedgeAfterMs'],
      safeOnlyIf: proxySafety(policy, name),
      retriedErrors: effectiveErrors(PROXY_CONDITIONS, retryOn),
      notes: notes(policy),
    };
  },
);

function rateLimitedBackOff(policy: RetryPolicy): string {
  return `  rate_limited_retry_back_off:
    reset_headers:
      - { name: Retry-After, format: SECONDS }
    max_interval: ${seconds(retryAfterMaxMs(policy))}
`;
}

/**
 * Envoy adds up to 50% of jitter to the header. After a longer wait, the route could time out, and the client would get
 * a 504 instead of the response with the header.
 */
function retryAfterMaxMs(policy: RetryPolicy): number {
  return Math.max(1, Math.floor(routeTimeoutMs(policy) / 1.5));
}

/** A retry counts against the budget while it waits, and every call waits during an outage. */
function budgetOf({ retryBudget, outageMs }: RetryPolicy): ReturnType<typeof proxyBudget> {
  const budget = proxyBudget(retryBudget);
  return retryBudget === undefined && outageMs !== undefined ? { ...budget, minConcurrency: REQUESTS_MAX } : budget;
}

/**
 * Protects other requests if the settings end up in a shared route. Envoy retries if any of these headers matches, so
 * the list has only the one that excludes more writes. `:path` includes the query.
 */
function requestFilter({ method, path }: RouteMatch): string {
  const filter = (name: string, matcher: string): string =>
    `  retriable_request_headers:\n    - name: ":${name}"\n      string_match: { ${matcher} }\n`;
  if (path === undefined || isIdempotentMethod(method))
    return method === undefined ? '' : filter('method', `exact: ${method}`);
  return filter(
    'path',
    method === undefined ? `exact: ${path.text}` : `safe_regex: { regex: "${path.pattern}([?].*)?" }`,
  );
}

/** `requestFilter` already selects a gRPC method exactly, so that needs a match only for a hedge. */
function routeMatch({ method, path }: RouteMatch): string {
  if (path === undefined) return '';
  return `---
# Give that route this match, and put it before the route of the other requests
match:
  ${path.hasParameters ? `safe_regex: { regex: "${path.pattern}" }` : `path: ${yamlPath(path.text)}`}
${method === undefined ? '' : `  headers:\n    - { name: ":method", string_match: { exact: ${method} } }\n`}`;
}

function routeTimeoutMs({ deadlineMs, attemptTimeoutMs = 0 }: RetryPolicy): number {
  return deadlineMs ?? Math.max(ROUTE_TIMEOUT_MS, attemptTimeoutMs);
}

function notes(policy: RetryPolicy): string[] {
  const { attemptTimeoutMs, deadlineMs, hedgeAfterMs, retryBudget, retryOn, maxAttempts } = policy;
  const routeMs = routeTimeoutMs(policy);
  return [
    ...(attemptTimeoutMs === undefined && hedgeAfterMs === undefined && retryOn.includes('timeout')
      ? [
          'Without per_try_timeout, a hanging attempt uses up the route timeout and is not retried: set attempt_timeout_ms.',
        ]
      : []),
    ...(deadlineMs === undefined
      ? [
          `The route times out after ${routeMs / 1000} s${(attemptTimeoutMs ?? 0) * maxAttempts > routeMs ? ', before all attempts could time out' : ''}. Set deadline_ms to change that.`,
        ]
      : []),
    ...(hedgeAfterMs === undefined
      ? []
      : ['These settings use per_try_timeout as the hedge delay, so it replaces the attempt timeout.']),
    ...(retryBudget === undefined
      ? [`Retries are limited to 20% of the active requests, with a minimum of ${budgetOf(policy).minConcurrency}.`]
      : []),
  ];
}
