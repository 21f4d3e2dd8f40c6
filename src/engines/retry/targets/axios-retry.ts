/**
 * axios-retry 4: by default it waits not at all, retries no POST, and lets all attempts share one timeout; each is set
 * here.
 */
import { isRetryableFunction } from './http-errors.ts';
import { defineTarget } from './target.ts';
import { waitFunction } from './wait-function.ts';

const IMPORTS = ["import axios from 'axios';", "import axiosRetry, { retryAfter } from 'axios-retry';"];

export const AXIOS_RETRY = defineTarget(
  {
    name: 'axios-retry',
    title: 'axios-retry',
    format: 'typescript',
    validatedBy: 'axios-retry 4.5, run against a failing server',
  },
  (policy) => {
    const { maxAttempts, attemptTimeoutMs, retryOn } = policy;
    const { source, ...waits } = waitFunction(policy);
    return {
      content: `${IMPORTS.join('\n')}

${isRetryableFunction(retryOn)}

${source}

export const client = axios.create(${attemptTimeoutMs === undefined ? '' : `{ timeout: ${attemptTimeoutMs} }`});

axiosRetry(client, {
  retries: ${maxAttempts - 1},
  retryCondition: isRetryable,
  retryDelay: (retry, error) => Math.max(waitMs(retry), retryAfter(error)),
  shouldResetTimeout: true, // the timeout is for each attempt
});
`,
      ...waits,
      limits: ['attemptTimeoutMs'],
    };
  },
);
