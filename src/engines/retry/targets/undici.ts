/**
 * undici 7 and 8, RetryAgent: it has no built-in jitter, so a custom function decides whether to retry and how long to
 * wait.
 */
import { formatList, nodeErrorCodes, statusCodes } from './http-errors.ts';
import { defineTarget } from './target.ts';
import { waitFunction } from './wait-function.ts';

/** The default of headersTimeout and bodyTimeout. */
const TIMEOUT_MS = 300_000;

export const UNDICI = defineTarget(
  {
    name: 'undici',
    title: 'undici',
    format: 'typescript',
    validatedBy: 'undici 7.30 and 8.12, run against a failing server',
    requiresIntegerMs: true,
  },
  (policy) => {
    const { maxAttempts, attemptTimeoutMs, retryOn } = policy;
    const { source, ...waits } = waitFunction(policy);
    const timeouts =
      attemptTimeoutMs === undefined ? '' : `{ headersTimeout: ${attemptTimeoutMs}, bodyTimeout: ${attemptTimeoutMs} }`;
    return {
      content: `import { Agent, RetryAgent } from 'undici';

const STATUS_CODES = ${formatList(statusCodes(retryOn))};
const ERROR_CODES = ${formatList(nodeErrorCodes(retryOn))};

${source}

export const dispatcher = new RetryAgent(new Agent(${timeouts}), {
  statusCodes: STATUS_CODES,
  retry: (error, { state }, callback) => {
    const { code = '', statusCode = 0 } = error as { code?: string; statusCode?: number };
    const isRetryable = ERROR_CODES.includes(code) || STATUS_CODES.includes(statusCode);
    if (!isRetryable || state.counter > ${maxAttempts - 1}) callback(error);
    else setTimeout(() => callback(null), waitMs(state.counter));
  },
});
`,
      ...waits,
      defaultMaxDelayMs: 30_000,
      timeouts: { attemptTimeoutMs: attemptTimeoutMs ?? TIMEOUT_MS },
      limits: ['attemptTimeoutMs'],
      caveats: ['The custom retry function replaces the built-in Retry-After handling, so the header is ignored.'],
    };
  },
);
