/**
 * Python snippets for the requests library: its exceptions for each kind of error, the retry predicate and the wait
 * function.
 */
import { mayHaveTakenEffect, type RetryableError, type RetryPolicy } from '../policy.ts';
import { type ErrorNames, namesOf } from './error-names.ts';
import { statusCodes } from './http-errors.ts';
import { jitterShape } from './jitter-shape.ts';

/** Refused and reset connections raise the same exception. */
export const PYTHON_EXCEPTIONS: ErrorNames = {
  connect_failure: ['requests.ConnectionError'],
  unavailable: ['requests.ConnectionError'],
  connection_reset: ['requests.ConnectionError'],
  timeout: ['requests.Timeout'],
};

/** Always adds a trailing comma, which a one-element tuple needs. */
export function pythonTuple(names: readonly string[]): string {
  return `(${names
    .map((name) => `${name}, `)
    .join('')
    .trimEnd()})`;
}

export const PYTHON_PREDICATE_CAVEAT =
  'is_retryable expects the exceptions of requests, and a call to raise_for_status(): for other code, list the exceptions that it raises.';

export function pythonPredicate(errors: readonly RetryableError[]): string {
  const redirectCheck = errors.some(mayHaveTakenEffect)
    ? ''
    : ' and not response.history  # a redirect can follow a request that took effect';
  return `def is_retryable(error: BaseException) -> bool:
    """Expects the call to use response.raise_for_status()."""
    response = getattr(error, "response", None)
    if response is not None:
        return response.status_code in [${statusCodes(errors).join(', ')}]${redirectCheck}
    return isinstance(error, ${pythonTuple(namesOf(PYTHON_EXCEPTIONS, errors))})`;
}

/** The imports of `PYTHON_RETRY_AFTER`. */
export const PYTHON_RETRY_AFTER_IMPORTS = `import time
from email.utils import mktime_tz, parsedate_tz`;

export const PYTHON_RETRY_AFTER = `def retry_after(response) -> float:
    """Returns the seconds that a Retry-After header asks for, as a number or a date; 0 if there is none."""
    value = "" if response is None else response.headers.get("Retry-After", "")
    if value.isdecimal():
        return float(value)
    date = parsedate_tz(value)
    return 0.0 if date is None else max(0.0, mktime_tz(date) - time.time())`;

/** The body of a wait function. `retry` is a Python expression for the 1-based retry number. */
export function pythonWait(policy: RetryPolicy, retry: string, atLeast?: string): string {
  const { low, high } = jitterShape(policy);
  const first = policy.initialDelayMs / 1000;
  const cap = policy.maxDelayMs / 1000;
  const jittered = `min(${cap}, backoff * random.uniform(${low}, ${high}))`;
  return `backoff = min(${cap}, ${first} * ${policy.multiplier} ** (${retry} - 1))
    return ${atLeast === undefined ? jittered : `max(${atLeast}, ${jittered})`}`;
}
