/**
 * The calls that generated settings retry. A client or a route usually carries other operations too, which may not be
 * safe to repeat, so each target declares how far its settings can select the requested one.
 */
import { arg, type Text, text } from '../../../kernel/text.ts';
import {
  grpcPathOf,
  HTTP_METHODS,
  type HttpMethod,
  type HttpPath,
  httpMethodOf,
  httpPathOf,
  IDEMPOTENT_METHODS,
  isIdempotentMethod,
} from '../operation-name.ts';
import { mayHaveTakenEffect, type RetryPolicy } from '../policy.ts';

export interface TargetOperation {
  /** Decides the scope and the names in the snippet: a gRPC method, an HTTP method and path, or a task. */
  readonly name: string;
  readonly isIdempotent: boolean;
  /** Neither the caller nor an HTTP method says whether the operation is idempotent, so `isIdempotent` is false. */
  readonly isIdempotencyUnknown?: boolean;
  /** The caller chose an ambiguous error or a hedge, so the policy is translated as requested. */
  readonly keepsRequestedRetries?: boolean;
  /** Idempotency is unknown and the caller chose the attempts or waits, so a target without a safe retry keeps them. */
  readonly expectsRetries?: boolean;
}

export type RetryScope = { readonly kind: 'operation' } | MethodScope | UnrestrictedScope;

/** The settings retry requests with these methods, on any path unless `only` restricts one of them. */
export interface MethodScope {
  readonly kind: 'methods';
  readonly methods: readonly HttpMethod[];
  readonly only?: PathRestriction;
}

export interface PathRestriction {
  readonly method: HttpMethod;
  readonly path: HttpPath;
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

/** For an HTTP client. If the operation names no method, the scope has those that are safe to retry, or all for a write. */
export function methodScope(operation: string, { retryOn, isWriteOutage }: RetryPolicy): MethodScope {
  const method = grpcPathOf(operation) === undefined ? httpMethodOf(operation) : 'POST';
  if (method !== undefined) return { kind: 'methods', methods: [method] };
  return {
    kind: 'methods',
    methods: retryOn.some(mayHaveTakenEffect) && !isWriteOutage ? IDEMPOTENT_METHODS : HTTP_METHODS,
  };
}

/** For an HTTP client that sees the path: a retry that can repeat a POST or PATCH must not reach another one. */
export function pathScope(operation: string, policy: RetryPolicy, scope = methodScope(operation, policy)): MethodScope {
  const { method, path } = routeScope(operation).match;
  const repeatsWrite = !isIdempotentMethod(method) && policy.retryOn.some(mayHaveTakenEffect);
  return repeatsWrite && path !== undefined ? { ...scope, only: { method: method ?? 'POST', path } } : scope;
}

/** An absent field matches every request. */
export interface RouteMatch {
  readonly method?: HttpMethod;
  readonly path?: HttpPath;
}

/**
 * For a proxy that carries both HTTP and gRPC. It cannot default to the idempotent methods, because every gRPC call is
 * a POST.
 */
export function routeScope(operation: string): { readonly scope: RetryScope; readonly match: RouteMatch } {
  const grpcPath = grpcPathOf(operation);
  if (grpcPath !== undefined) {
    const path = { text: grpcPath, pattern: grpcPath.replaceAll('.', '[.]'), hasParameters: false };
    return { scope: OPERATION_SCOPE, match: { path } };
  }
  const method = httpMethodOf(operation);
  if (method === undefined) {
    const remedy = text`set ${arg('operation')} to METHOD /path or package.Service/Method`;
    return { scope: unrestrictedScope('every request of the route', remedy), match: {} };
  }
  const path = httpPathOf(operation);
  const scope: MethodScope = { kind: 'methods', methods: [method] };
  return path === undefined
    ? { scope, match: { method } }
    : { scope: { ...scope, only: { method, path } }, match: { method, path } };
}

/** A colon can end a plain scalar in a flow mapping. */
export function yamlPath(path: string): string {
  return path.includes(':') ? `"${path}"` : path;
}
