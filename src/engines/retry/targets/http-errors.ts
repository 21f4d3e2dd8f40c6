/** How the kinds of errors look to clients of HTTP: status codes, and the codes of Node's errors. */
import type { RetryableError } from '../policy.ts';
import { type ErrorNames, errorsNamed, namesOf } from './error-names.ts';

const STATUS_CODES: Readonly<Partial<Record<RetryableError, readonly number[]>>> = {
  rate_limited: [429],
  server_error: [500, 502, 504],
  unavailable: [503],
};

/** Of sockets, DNS, axios and undici. */
const NODE_ERROR_CODES: ErrorNames = {
  unavailable: ['ECONNREFUSED', 'EHOSTUNREACH', 'ENETUNREACH', 'EAI_AGAIN', 'UND_ERR_CONNECT_TIMEOUT'],
  timeout: ['ETIMEDOUT', 'ECONNABORTED', 'UND_ERR_HEADERS_TIMEOUT', 'UND_ERR_BODY_TIMEOUT'],
  connection_reset: ['ECONNRESET', 'EPIPE', 'UND_ERR_SOCKET'],
};

export function statusCodes(errors: readonly RetryableError[]): number[] {
  return errors.flatMap((error) => STATUS_CODES[error] ?? []).toSorted((a, b) => a - b);
}

export function nodeErrorCodes(errors: readonly RetryableError[]): string[] {
  return namesOf(NODE_ERROR_CODES, errors);
}

/** HTTP has no word for a transaction that lost against another. `names` are those under which errors are caught. */
export function httpErrors(errors: readonly RetryableError[], names: ErrorNames = {}): RetryableError[] {
  return [...new Set([...errorsNamed(names, errors), ...errors.filter((error) => error !== 'conflict')])];
}

/** What AbortSignal.timeout ends a fetch with; its code is a number of another kind. */
const ABORTED_FETCH = 'TimeoutError';

/**
 * Declares `isRetryable(error)` for errors that carry `code` or `status`, as those of Node and axios do, or have them
 * in their cause, as those of fetch.
 */
export function isRetryableFunction(errors: readonly RetryableError[]): string {
  const aborted = errors.includes('timeout') ? [ABORTED_FETCH] : [];
  return `const RETRYABLE = new Set<unknown>(${printList([...statusCodes(errors), ...nodeErrorCodes(errors), ...aborted])});

/** fetch does not fail on a status: throw an error with \`status\` for those. */
function isRetryable(error: unknown): boolean {
  const { status, code, name, cause } = error as Error & { status?: number; code?: string; cause?: { code?: string } };
  return [status, code, name, cause?.code].some((sign) => RETRYABLE.has(sign));
}`;
}

export function printList(items: readonly (string | number)[]): string {
  return `[${items.map((item) => (typeof item === 'string' ? `'${item}'` : item)).join(', ')}]`;
}
