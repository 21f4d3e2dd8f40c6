/**
 * Envoy, a route and its cluster: waits are drawn from 0 to the back-off, which always doubles.
 *
 * `per_try_timeout` is set only on request: it ends slow answers too, and the call with them unless `retry_on` has
 * `reset`. A cluster retries only 3 requests at a time by default, so the budget is always set.
 */
import type { RetryPolicy } from '../policy.ts';
import { seconds } from './durations.ts';
import { errorsNamed, namesOf } from './error-names.ts';
import { statusCodes } from './http-errors.ts';
import { PROXY_CONDITIONS, proxyBudget } from './proxy-retry-on.ts';
import { defineTarget } from './target.ts';

/** Envoy's own default for a route. */
const ROUTE_TIMEOUT_MS = 15_000;
/** The policy hedges once; Envoy would send another copy after each `per_try_timeout`, up to `num_retries`. */
const HEDGED_ATTEMPTS = 2;

export const ENVOY = defineTarget(
  { name: 'envoy', title: 'Envoy', format: 'yaml', validatedBy: 'Envoy 1.40, run before failing servers' },
  (policy) => {
    const { initialDelayMs, maxDelayMs, retryOn, hedgeAfterMs } = policy;
    const attempts = hedgeAfterMs === undefined ? policy.maxAttempts : Math.min(HEDGED_ATTEMPTS, policy.maxAttempts);
    const perTryMs = hedgeAfterMs ?? policy.attemptTimeoutMs;
    const statuses = statusCodes(retryOn);
    const budget = proxyBudget(policy.retryBudget);
    const conditions = [
      ...namesOf(PROXY_CONDITIONS, retryOn),
      ...(statuses.length > 0 ? ['retriable-status-codes'] : []),
    ];
    const baseMs = Math.max(1, initialDelayMs);
    const capMs = Math.max(1, initialDelayMs, maxDelayMs);
    return {
      content: `# The route
timeout: ${seconds(routeTimeoutMs(policy))}
retry_policy:
  retry_on: ${conditions.join(',') || '""'}
${statuses.length === 0 ? '' : `  retriable_status_codes: [${statuses.join(', ')}]\n`}  num_retries: ${attempts - 1}
${perTryMs === undefined ? '' : `  per_try_timeout: ${seconds(perTryMs)}\n`}  retry_back_off:
    base_interval: ${seconds(baseMs)}
    max_interval: ${seconds(capMs)}
${hedgeAfterMs === undefined ? '' : 'hedge_policy:\n  hedge_on_per_try_timeout: true\n'}---
# Its cluster
circuit_breakers:
  thresholds:
    - retry_budget:
        budget_percent:
          value: ${budget.percent}
        min_retry_concurrency: ${budget.least}
`,
      attempts,
      wait: (retry) => ({ minMs: 0, maxMs: Math.min(capMs, baseMs * 2 ** (retry - 1)) }),
      waitRule: 'always draws from 0 to a back-off that doubles',
      limits: ['attemptTimeoutMs', 'deadlineMs', 'retryBudget', 'hedgeAfterMs'],
      retriedErrors: errorsNamed(PROXY_CONDITIONS, retryOn),
      notes: notes(policy),
    };
  },
);

function routeTimeoutMs({ deadlineMs, attemptTimeoutMs = 0 }: RetryPolicy): number {
  return deadlineMs ?? Math.max(ROUTE_TIMEOUT_MS, attemptTimeoutMs);
}

function notes(policy: RetryPolicy): string[] {
  const { attemptTimeoutMs, deadlineMs, hedgeAfterMs, retryBudget, retryOn, maxAttempts } = policy;
  const routeMs = routeTimeoutMs(policy);
  return [
    ...(attemptTimeoutMs === undefined && hedgeAfterMs === undefined && retryOn.includes('timeout')
      ? [
          'Without per_try_timeout a hanging attempt uses up the timeout of the route and is not retried: give attempt_timeout_ms.',
        ]
      : []),
    ...(deadlineMs === undefined
      ? [
          `The route times out after ${routeMs / 1000} s${(attemptTimeoutMs ?? 0) * maxAttempts > routeMs ? ', before all attempts could time out' : ''}; give deadline_ms to change that.`,
        ]
      : []),
    ...(hedgeAfterMs === undefined
      ? []
      : [
          'Envoy hedges once per_try_timeout has passed and leaves the first attempt running, so that time is now the limit per attempt.',
        ]),
    ...(retryBudget === undefined
      ? [
          'Retries may make up a fifth of the active requests, but at least 3; without this a cluster runs only 3 at a time.',
        ]
      : ['Envoy’s budget is a share of the requests active at the moment; unused retries are not saved up.']),
  ];
}
