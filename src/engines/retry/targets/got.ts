/**
 * got 14: its own back-off starts at a second and has no multiplier, so the waits are computed by a function of ours.
 */
import { nodeErrorCodes, printList, statusCodes } from './http-errors.ts';
import { defineTarget } from './target.ts';
import { waitFunction } from './wait-function.ts';

const METHODS = ['GET', 'HEAD', 'OPTIONS', 'PUT', 'DELETE', 'TRACE', 'POST', 'PATCH'];

export const GOT = defineTarget(
  {
    name: 'got',
    title: 'got',
    format: 'typescript',
    validatedBy: 'got 14.6 and 16.1, run against a failing server',
  },
  (policy) => {
    const { maxAttempts, attemptTimeoutMs, retryOn } = policy;
    const { source, ...waits } = waitFunction(policy);
    return {
      content: `import got from 'got';

${source}

export const client = got.extend({${attemptTimeoutMs === undefined ? '' : `\n  timeout: { request: ${attemptTimeoutMs} }, // each attempt`}
  retry: {
    limit: ${maxAttempts - 1},
    methods: ${printList(METHODS)},
    statusCodes: ${printList(statusCodes(retryOn))},
    errorCodes: ${printList(nodeErrorCodes(retryOn))},
    // 0 means that got does not want to retry
    calculateDelay: ({ attemptCount, computedValue, retryAfter }) =>
      computedValue === 0 ? 0 : (retryAfter ?? Math.max(1, waitMs(attemptCount))),
  },
});
`,
      ...waits,
      limits: ['attemptTimeoutMs'],
    };
  },
);
