/** Envoy's settings that Istio takes over: what `retry_on` calls each kind of error, and the budget. */
import type { RetryPolicy } from '../policy.ts';
import type { ErrorNames } from './error-names.ts';

/** `reset` is any attempt without an answer, so a broken connection and a timeout are one to it. */
export const PROXY_CONDITIONS: ErrorNames = {
  unavailable: ['connect-failure', 'refused-stream', 'unavailable'],
  timeout: ['reset'],
  connection_reset: ['reset'],
  rate_limited: ['resource-exhausted'],
  server_error: ['internal'],
};

/** How many of the requests that are active at a time may be retries; a cluster alone would allow 3. */
export function proxyBudget(budget: RetryPolicy['retryBudget']): { readonly percent: number; readonly least: number } {
  return budget === undefined
    ? { percent: 20, least: 3 }
    : { percent: Math.min(100, budget.ratio * 100), least: Math.max(1, Math.round(budget.burst)) };
}
