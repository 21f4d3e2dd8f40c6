/**
 * Microsoft.Extensions.Http.Resilience 10, `AddStandardResilienceHandler`: Polly's retries between a limit for everything
 * and one for each attempt, which always exist.
 *
 * It refuses to start with an attempt longer than everything, with a circuit breaker that looks at less than two
 * attempts, and with no retries.
 */
import { CSHARP_EXCEPTIONS, csharpPredicate, csharpTimeout, csharpWait } from './csharp-snippets.ts';
import { httpErrors } from './http-errors.ts';
import { defineTarget } from './target.ts';
import { computedWaits } from './wait-function.ts';

/** The defaults of the handler. */
const TOTAL_MS = 30_000;
const ATTEMPT_MS = 10_000;
const SAMPLING_MS = 30_000;

export const DOTNET_HTTP_RESILIENCE = defineTarget(
  {
    name: 'dotnet-http-resilience',
    title: 'Microsoft.Extensions.Http.Resilience',
    format: 'csharp',
    validatedBy: 'none',
  },
  (policy) => {
    const { maxAttempts, attemptTimeoutMs, deadlineMs, retryOn } = policy;
    const totalMs = deadlineMs ?? Math.max(TOTAL_MS, attemptTimeoutMs ?? 0);
    const attemptMs = attemptTimeoutMs ?? Math.min(ATTEMPT_MS, totalMs);
    const samplingMs = Math.max(SAMPLING_MS, 2 * attemptMs);
    const retries =
      maxAttempts === 1
        ? 'options.Retry.ShouldHandle = _ => PredicateResult.False(); // at least one retry must be allowed'
        : `options.Retry.MaxRetryAttempts = ${maxAttempts - 1}; // after the first
            options.Retry.ShouldHandle = ${csharpPredicate(retryOn, ' '.repeat(16))};
            options.Retry.DelayGenerator = args => ValueTask.FromResult<TimeSpan?>(Wait(args.AttemptNumber));`;
    return {
      content: `using System;
using System.Net.Http;
using System.Threading.Tasks;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Http.Resilience;
using Polly;
using Polly.Timeout;

public static class Resilience
{
    /// <summary>services.AddHttpClient("name").AddRetries()</summary>
    public static IHttpStandardResiliencePipelineBuilder AddRetries(this IHttpClientBuilder client) =>
        client.AddStandardResilienceHandler(options =>
        {
            options.TotalRequestTimeout.Timeout = ${csharpTimeout(totalMs)}; // everything
            options.AttemptTimeout.Timeout = ${csharpTimeout(attemptMs)}; // each attempt
            options.CircuitBreaker.SamplingDuration = ${csharpTimeout(samplingMs)}; // at least two attempts
            ${retries}
        });

${csharpWait(policy)}
}
`,
      ...computedWaits(policy),
      limits: ['attemptTimeoutMs', 'deadlineMs'],
      retriedErrors: httpErrors(retryOn, CSHARP_EXCEPTIONS),
      notes: [
        ...(deadlineMs === undefined || attemptTimeoutMs === undefined
          ? [`The handler demands limits: ${totalMs / 1000} s for everything, ${attemptMs / 1000} s for each attempt.`]
          : []),
        'The handler also has a circuit breaker: when a tenth of at least 100 requests fails, it refuses all for 5 s.',
        'The function replaces the handling of Retry-After: the header is ignored.',
      ],
    };
  },
);
