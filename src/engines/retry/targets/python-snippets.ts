/** What requests raises for each kind of error, as a predicate in Python. */
import type { RetryableError, RetryPolicy } from '../policy.ts';
import { type ErrorNames, namesOf } from './error-names.ts';
import { statusCodes } from './http-errors.ts';
import { jitterShape } from './jitter-shape.ts';

/** A refused and a broken connection are one exception. */
export const PYTHON_EXCEPTIONS: ErrorNames = {
  unavailable: ['requests.ConnectionError'],
  connection_reset: ['requests.ConnectionError'],
  timeout: ['requests.Timeout'],
};

/** With a comma after the last, which a tuple of one needs. */
export function pythonTuple(names: readonly string[]): string {
  return `(${names
    .map((name) => `${name}, `)
    .join('')
    .trimEnd()})`;
}

export function pythonPredicate(errors: readonly RetryableError[]): string {
  return `def is_retryable(error: BaseException) -> bool:
    """For calls that end with response.raise_for_status()."""
    response = getattr(error, "response", None)
    if response is not None:
        return response.status_code in [${statusCodes(errors).join(', ')}]
    return isinstance(error, ${pythonTuple(namesOf(PYTHON_EXCEPTIONS, errors))})`;
}

/** The body of a function; `retry` is an expression for the number of the retry, from 1. */
export function pythonWait(policy: RetryPolicy, retry: string): string {
  const { low, high } = jitterShape(policy);
  const first = policy.initialDelayMs / 1000;
  const cap = policy.maxDelayMs / 1000;
  return `backoff = min(${cap}, ${first} * ${policy.multiplier} ** (${retry} - 1))
    return min(${cap}, backoff * random.uniform(${low}, ${high}))`;
}
