/**
 * The calls that generated settings retry. A client or a route usually carries other operations too, which may not be
 * safe to repeat, so each target declares how far its settings can select the requested one.
 */
import { arg, type Text, text } from '../../../kernel/text.ts';
import { grpcPathOf, HTTP_METHODS, type HttpMethod, httpMethodOf, IDEMPOTENT_METHODS } from '../operation-name.ts';
import { mayHaveTakenEffect, type RetryPolicy } from '../policy.ts';

export interface TargetOperation {
  /** Decides the scope and the names in the snippet: a gRPC method, an HTTP method and path, or a task. */
  readonly name: string;
  readonly isIdempotent: boolean;
  /** Neither the caller nor an HTTP method says whether the operation is idempotent, so `isIdempotent` is false. */
  readonly isIdempotencyUnknown?: boolean;
  /** Idempotency is unknown and the caller chose an ambiguous error or a hedge, so the policy applies as requested. */
  readonly keepsRequestedRetries?: boolean;
}

export type RetryScope = { readonly kind: 'operation' } | MethodScope | UnrestrictedScope;

/** The settings retry requests with these methods, on any path. */
export interface MethodScope {
  readonly kind: 'methods';
  readonly methods: readonly HttpMethod[];
}

export interface UnrestrictedScope {
  readonly kind: 'unrestricted';
  /** The retried calls, e.g. `every command of the connection`. */
  readonly calls: string;
  /** How the user limits the retries to the operation. */
  readonly remedy: Text;
}

export const OPERATION_SCOPE: RetryScope = { kind: 'operation' };

/** For a function, decorator or annotation that runs the user's code without seeing its requests. */
export const WRAPPER_SCOPE = unrestrictedScope('every call that they wrap');

export function unrestrictedScope(calls: string, remedy: Text = 'use them only for this operation'): UnrestrictedScope {
  return { kind: 'unrestricted', calls, remedy };
}

/** For an HTTP client. If the operation names no method, the scope has every method for which the retries are safe. */
export function methodScope(operation: string, { retryOn }: RetryPolicy): MethodScope {
  const method = grpcPathOf(operation) === undefined ? httpMethodOf(operation) : 'POST';
  if (method !== undefined) return { kind: 'methods', methods: [method] };
  return { kind: 'methods', methods: retryOn.some(mayHaveTakenEffect) ? IDEMPOTENT_METHODS : HTTP_METHODS };
}

export interface RouteMatch {
  readonly field: 'method' | 'path';
  readonly value: string;
}

/**
 * For a proxy that carries both HTTP and gRPC. It cannot default to the idempotent methods, because every gRPC call is
 * a POST.
 */
export function routeScope(operation: string): { readonly scope: RetryScope; readonly match?: RouteMatch } {
  const path = grpcPathOf(operation);
  if (path !== undefined) return { scope: OPERATION_SCOPE, match: { field: 'path', value: path } };
  const method = httpMethodOf(operation);
  return method === undefined
    ? {
        scope: unrestrictedScope(
          'every request of the route',
          text`set ${arg('operation')} to METHOD /path or package.Service/Method`,
        ),
      }
    : { scope: { kind: 'methods', methods: [method] }, match: { field: 'method', value: method } };
}
