/**
 * Polly 8: by default it waits 2 s each time without jitter, so the waits are computed by a function of ours; timeouts
 * are strategies around and inside of the retries.
 */
import { CSHARP_EXCEPTIONS, csharpPredicate, csharpTimeout, csharpWait } from './csharp-snippets.ts';
import { httpErrors } from './http-errors.ts';
import { defineTarget } from './target.ts';
import { computedWaits } from './wait-function.ts';

export const POLLY = defineTarget(
  { name: 'polly', title: 'Polly', format: 'csharp', validatedBy: 'none' },
  (policy) => {
    const { maxAttempts, attemptTimeoutMs, deadlineMs, retryOn } = policy;
    return {
      content: `using System;
using System.Net.Http;
using System.Threading.Tasks;
using Polly;
using Polly.Retry;
using Polly.Timeout;

public static class Resilience
{
    public static readonly ResiliencePipeline<HttpResponseMessage> Pipeline = new ResiliencePipelineBuilder<HttpResponseMessage>()
${deadlineMs === undefined ? '' : `        .AddTimeout(${csharpTimeout(deadlineMs)}) // everything\n`}${
  maxAttempts < 2
    ? ''
    : `        .AddRetry(new RetryStrategyOptions<HttpResponseMessage>
        {
            MaxRetryAttempts = ${maxAttempts - 1}, // after the first
            ShouldHandle = ${csharpPredicate(retryOn, ' '.repeat(16))},
            DelayGenerator = args => ValueTask.FromResult<TimeSpan?>(Wait(args.AttemptNumber)),
        })
`
}${attemptTimeoutMs === undefined ? '' : `        .AddTimeout(${csharpTimeout(attemptTimeoutMs)}) // each attempt\n`}        .Build();

${csharpWait(policy)}
}
`,
      ...computedWaits(policy),
      limits: ['attemptTimeoutMs', 'deadlineMs'],
      retriedErrors: httpErrors(retryOn, CSHARP_EXCEPTIONS),
      notes:
        attemptTimeoutMs === undefined && retryOn.includes('timeout')
          ? ['Without a limit per attempt nothing times out within the retries, so no timeout is retried.']
          : [],
    };
  },
);
