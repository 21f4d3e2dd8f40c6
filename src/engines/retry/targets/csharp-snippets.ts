/** What Polly and what is built on it need in C#: which results are worth another attempt, and the waits of the policy. */
import type { RetryableError, RetryPolicy } from '../policy.ts';
import { type ErrorNames, namesOf } from './error-names.ts';
import { statusCodes } from './http-errors.ts';
import { jitterShape } from './jitter-shape.ts';

/** A refused and a broken connection are one exception. */
export const CSHARP_EXCEPTIONS: ErrorNames = {
  unavailable: ['HttpRequestException'],
  connection_reset: ['HttpRequestException'],
  timeout: ['TimeoutRejectedException'],
};

/** Polly refuses shorter timeouts, and those above a day, which no policy has. */
const TIMEOUT_MS_MIN = 10;

export function csharpTimeout(ms: number): string {
  return `TimeSpan.FromMilliseconds(${Math.max(TIMEOUT_MS_MIN, ms)})`;
}

/** A `PredicateBuilder`, its calls on lines with this indentation. */
export function csharpPredicate(errors: readonly RetryableError[], indent: string): string {
  const statuses = statusCodes(errors);
  const calls = [
    ...namesOf(CSHARP_EXCEPTIONS, errors).map((name) => `.Handle<${name}>()`),
    ...(statuses.length > 0 ? [`.HandleResult(response => (int)response.StatusCode is ${statuses.join(' or ')})`] : []),
  ];
  return ['new PredicateBuilder<HttpResponseMessage>()', ...calls].join(`\n${indent}`);
}

/** Declares `Wait(retry)`, where the first retry is 0. */
export function csharpWait(policy: RetryPolicy): string {
  const { initialDelayMs, maxDelayMs, multiplier } = policy;
  const { low, high } = jitterShape(policy);
  return `    /// <summary>The first retry is 0.</summary>
    private static TimeSpan Wait(int retry)
    {
        var backoffMs = Math.Min(${maxDelayMs}, ${initialDelayMs} * Math.Pow(${multiplier}, retry));
        return TimeSpan.FromMilliseconds(Math.Min(${maxDelayMs}, backoffMs * (${low} + ${Number((high - low).toFixed(6))} * Random.Shared.NextDouble())));
    }`;
}
