/**
 * urllib3 2, also below requests: by default it waits not at all and retries no status; the first retry never waits.
 */
import { type ErrorNames, namesOf } from './error-names.ts';
import { httpErrors, statusCodes } from './http-errors.ts';
import { defineTarget } from './target.ts';

/** What ends without an answer is counted together. */
const READS: ErrorNames = { timeout: ['read'], connection_reset: ['read'] };

export const URLLIB3 = defineTarget(
  {
    name: 'urllib3',
    title: 'urllib3',
    format: 'python',
    validatedBy: "urllib3 2's own computation, where Python has urllib3",
  },
  (policy) => {
    const { maxAttempts, initialDelayMs, maxDelayMs, jitterMode, attemptTimeoutMs, retryOn } = policy;
    const jitterMs = jitterMode === 'none' ? 0 : initialDelayMs;
    const retriesReads = namesOf(READS, retryOn).length > 0;
    const retries = maxAttempts - 1;
    return {
      content: `import urllib3

retries = urllib3.Retry(
    total=${retries},
    connect=${retryOn.includes('unavailable') ? retries : 0},
    read=${retriesReads ? retries : 0},
    status=${retries},
    other=0,
    status_forcelist=[${statusCodes(retryOn).join(', ')}],
    allowed_methods=None,  # any, also POST
    backoff_factor=${initialDelayMs / 1000},
    backoff_max=${maxDelayMs / 1000},
    backoff_jitter=${jitterMs / 1000},
)

# With requests: session.mount("https://", requests.adapters.HTTPAdapter(max_retries=retries))
http = urllib3.PoolManager(retries=retries${attemptTimeoutMs === undefined ? '' : `, timeout=urllib3.Timeout(total=${attemptTimeoutMs / 1000})`})
`,
      wait: (retry) => {
        if (retry === 1) return { minMs: 0, maxMs: 0 };
        const backoffMs = initialDelayMs * 2 ** (retry - 1);
        return { minMs: Math.min(maxDelayMs, backoffMs), maxMs: Math.min(maxDelayMs, backoffMs + jitterMs) };
      },
      waitRule: 'does not wait before the first retry, then doubles and adds the same jitter to each',
      limits: ['attemptTimeoutMs'],
      retriedErrors: httpErrors(retryOn, READS),
      notes: ['A Retry-After header is obeyed, up to 6 hours.'],
    };
  },
);
