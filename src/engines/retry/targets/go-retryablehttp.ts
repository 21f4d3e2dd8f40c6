/**
 * hashicorp/go-retryablehttp: its back-off has no jitter and its check retries nearly everything, so both are functions
 * of ours.
 */
import { goDuration, goErrorFunction, goImports } from './go-snippets.ts';
import { jitterShape } from './jitter-shape.ts';
import { defineTarget } from './target.ts';
import { computedWaits } from './wait-function.ts';

export const GO_RETRYABLEHTTP = defineTarget(
  {
    name: 'go-retryablehttp',
    title: 'go-retryablehttp',
    format: 'go',
    validatedBy: 'go-retryablehttp 0.7, run against a failing server',
  },
  (policy) => {
    const { maxAttempts, initialDelayMs, maxDelayMs, multiplier, attemptTimeoutMs, retryOn } = policy;
    const { low, high } = jitterShape(policy);
    const errors = goErrorFunction(retryOn);
    return {
      content: `package resilience

${goImports(['context', 'math', 'math/rand/v2', 'net/http', 'time', ...errors.imports], 'github.com/hashicorp/go-retryablehttp')}

// NewClient returns a client whose Do retries.
func NewClient() *retryablehttp.Client {
	client := retryablehttp.NewClient()
	client.RetryMax = ${maxAttempts - 1} // after the first
	client.RetryWaitMin = ${goDuration(initialDelayMs)}
	client.RetryWaitMax = ${goDuration(maxDelayMs)}
	client.Backoff = wait
${attemptTimeoutMs === undefined ? '' : `	client.HTTPClient.Timeout = ${goDuration(attemptTimeoutMs)} // each attempt\n`}	client.CheckRetry = func(ctx context.Context, response *http.Response, err error) (bool, error) {
		if ctx.Err() != nil {
			return false, ctx.Err()
		}
		return isRetryable(response, err), nil
	}
	return client
}

// wait is called with 0 before the first retry.
func wait(shortest, longest time.Duration, retry int, _ *http.Response) time.Duration {
	backoff := math.Min(float64(longest), float64(shortest)*math.Pow(${multiplier}, float64(retry)))
	return time.Duration(math.Min(float64(longest), backoff*(${low}+${Number((high - low).toFixed(6))}*rand.Float64())))
}

${errors.source}
`,
      ...computedWaits(policy),
      limits: ['attemptTimeoutMs'],
      notes: ['The function replaces the library’s own handling of Retry-After: the header is ignored.'],
    };
  },
);
