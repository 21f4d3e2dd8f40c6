/**
 * Some HTTP clients retry without any configuration. Generated settings replace those retries, so whatever the caller
 * did not choose must be at least as persistent, or a request that used to succeed would fail.
 */
import { httpMethodOf, IDEMPOTENT_METHODS, isIdempotentMethod } from '../operation-name.ts';
import type { RetryPolicy } from '../policy.ts';
import { type MethodScope, pathScope, type TargetOperation } from './scope.ts';

export interface BuiltInRetries {
  /** Includes the first call. */
  readonly attempts: number;
  /** The first wait of a backoff that doubles; absent if the client does not wait. */
  readonly firstWaitMs?: number;
  readonly retriesServerErrors: boolean;
}

/** No built-in wait is longer. */
const MAX_DELAY_MS = 30_000;

/** A caller who sets a deadline or an outage has chosen how long a call persists, and keeps the waits that fit it. */
export function withBuiltInRetries(policy: RetryPolicy, builtIn: BuiltInRetries): RetryPolicy {
  const { attempts, firstWaitMs, retriesServerErrors } = builtIn;
  const extendsWaits =
    policy.hasDefaultBackoff && (policy.deadlineMs ?? policy.outageMs) === undefined && firstWaitMs !== undefined;
  const addsErrors = policy.hasDefaultErrors && retriesServerErrors && policy.retryOn.includes('unavailable');
  return {
    ...policy,
    ...(policy.hasDefaultAttempts && { maxAttempts: Math.max(policy.maxAttempts, attempts) }),
    // The shortest wait with jitter equals the built-in wait.
    ...(extendsWaits && { initialDelayMs: Math.round(firstWaitMs / (1 - policy.jitter)), maxDelayMs: MAX_DELAY_MS }),
    ...(addsErrors && { retryOn: [...new Set([...policy.retryOn, 'server_error' as const])] }),
  };
}

interface ClientScope {
  readonly scope: MethodScope;
  /** Requests with an idempotent method are still retried after every error that the client retries by default. */
  readonly keepsBuiltIn: boolean;
  readonly advice: string | undefined;
}

/** The built-in retries stay unless the caller chose the errors, or they could repeat a non-idempotent operation. */
export function clientScope(policy: RetryPolicy, operation: TargetOperation): ClientScope {
  const { name, isIdempotent, isIdempotencyUnknown = false } = operation;
  const scope = pathScope(name, policy);
  const method = httpMethodOf(name);
  const isSafe = isIdempotent || isIdempotencyUnknown || (method !== undefined && !isIdempotentMethod(method));
  if (!policy.hasDefaultErrors || policy.maxAttempts === 1 || !isSafe)
    return { scope, keepsBuiltIn: false, advice: undefined };
  return {
    scope: { ...scope, methods: [...new Set([...IDEMPOTENT_METHODS, ...scope.methods])] },
    keepsBuiltIn: true,
    advice: isIdempotencyUnknown
      ? 'A request with an idempotent method, such as GET or PUT, is also retried after the errors that the client retries by default.'
      : undefined,
  };
}

/** A JavaScript condition to append, which is false for the restricted method on another path. The others are expressions. */
export function andOnPath({ only }: MethodScope, method: string, path: string): string {
  return only === undefined
    ? ''
    : ` && (${method} !== '${only.method}' || new RegExp('^${only.path.pattern}$').test(${path}))`;
}
