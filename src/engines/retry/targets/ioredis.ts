/**
 * ioredis 6: what is retried is the connection, and commands wait for it; every `maxRetriesPerRequest` + 1 failed
 * connections those that wait are given up.
 */
import { defineTarget } from './target.ts';
import { waitFunction } from './wait-function.ts';

export const IOREDIS = defineTarget(
  { name: 'ioredis', title: 'ioredis', format: 'typescript', validatedBy: 'ioredis 6.2, run against a closed port' },
  (policy, { isIdempotent }) => {
    const { maxAttempts, attemptTimeoutMs, deadlineMs } = policy;
    const { source, ...waits } = waitFunction(policy);
    return {
      content: `import type { RedisOptions } from 'ioredis';

${source}

/** new Redis(REDIS_OPTIONS) */
export const REDIS_OPTIONS: RedisOptions = {
  retryStrategy: (retry) => waitMs(retry),
  maxRetriesPerRequest: ${maxAttempts - 1}, // after the first
  autoResendUnfulfilledCommands: ${isIdempotent}, // those that were sent when the connection broke${
    attemptTimeoutMs === undefined ? '' : `\n  connectTimeout: ${attemptTimeoutMs},`
  }${deadlineMs === undefined ? '' : `\n  commandTimeout: ${deadlineMs}, // with all waiting`}
};
`,
      ...waits,
      limits: ['deadlineMs'],
      retriedErrors: isIdempotent ? ['unavailable', 'connection_reset'] : ['unavailable'],
      notes: [
        'ioredis counts connections, not commands: one that comes when others have waited already gets fewer attempts.',
        ...(deadlineMs === undefined
          ? ['A command that the server never answers waits for good: deadline_ms becomes its commandTimeout.']
          : []),
      ],
    };
  },
);
