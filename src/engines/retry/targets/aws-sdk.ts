/**
 * AWS SDKs: a strategy for JavaScript v3 with the waits of the policy, the configuration of boto3, and the file that all
 * SDKs read; the latter two set the attempts and no waits.
 *
 * The standard mode draws between 0 and 50 ms × 2^n, at most 20 s, from 1 s when throttled. Both have a quota of their
 * own: 500 tokens, 14 for a retry, 5 when throttled.
 */
import type { RetryableError } from '../policy.ts';
import { defineTarget } from './target.ts';
import type { TargetBehaviour } from './target-behavior.ts';
import { waitFunction } from './wait-function.ts';

const BASE_MS = 50;
const CAP_MS = 20_000;
const RETRIED: readonly RetryableError[] = [
  'unavailable',
  'timeout',
  'connection_reset',
  'rate_limited',
  'server_error',
];
const QUOTA =
  'AWS clients have a retry budget of their own that cannot be set: after about 35 retries without a success they stop retrying.';

/** What the SDKs do by themselves. */
const STANDARD_MODE: Pick<TargetBehaviour, 'wait' | 'waitRule' | 'retriedErrors' | 'notes'> = {
  wait: (retry) => ({ minMs: 0, maxMs: Math.min(CAP_MS, BASE_MS * 2 ** (retry - 1)) }),
  waitRule: 'cannot set waits; the standard mode draws them from 0',
  retriedErrors: RETRIED,
  notes: [
    QUOTA,
    'SDKs from before 2026 wait longer at first, throttled calls start at 1 s, and those of DynamoDB at 25 ms.',
  ],
};

export const AWS_SDK_JS = defineTarget(
  {
    name: 'aws-sdk-js',
    title: 'The AWS SDK for JavaScript',
    format: 'typescript',
    validatedBy: '@smithy/util-retry 4.6, stepped through failures',
  },
  (policy) => {
    const { maxAttempts, attemptTimeoutMs } = policy;
    const { source, ...waits } = waitFunction(policy);
    return {
      content: `import { ConfiguredRetryStrategy } from '@smithy/util-retry';

${source}

/** new DynamoDBClient(CLIENT_OPTIONS) */
export const CLIENT_OPTIONS = {
  retryStrategy: new ConfiguredRetryStrategy(${maxAttempts}, waitMs),${attemptTimeoutMs === undefined ? '' : `\n  requestHandler: { requestTimeout: ${attemptTimeoutMs}, throwOnRequestTimeout: true }, // each attempt`}
};
`,
      ...waits,
      limits: ['attemptTimeoutMs', 'retryBudget'],
      retriedErrors: RETRIED,
      notes: [QUOTA],
    };
  },
);

export const AWS_CONFIG = defineTarget(
  {
    name: 'aws-config',
    title: 'The AWS config file',
    format: 'ini',
    validatedBy: '@smithy/util-retry 4.6, stepped through failures',
  },
  ({ maxAttempts }) => ({
    ...STANDARD_MODE,
    content: `# ~/.aws/config, or AWS_RETRY_MODE and AWS_MAX_ATTEMPTS
[default]
retry_mode = standard
max_attempts = ${maxAttempts}
`,
    limits: ['retryBudget'],
  }),
);

/** `max_attempts` in the same place would not count the first call. */
export const BOTO3 = defineTarget(
  { name: 'boto3', title: 'boto3', format: 'python', validatedBy: 'boto3 1.43, run against a failing server' },
  ({ maxAttempts, attemptTimeoutMs }) => {
    const timeouts = ['connect_timeout', 'read_timeout'].map(
      (name) => `    ${name}=${(attemptTimeoutMs ?? 0) / 1000},\n`,
    );
    return {
      ...STANDARD_MODE,
      content: `from botocore.config import Config

# boto3.client("dynamodb", config=CONFIG)
CONFIG = Config(
    retries={"mode": "standard", "total_max_attempts": ${maxAttempts}},
${attemptTimeoutMs === undefined ? '' : timeouts.join('')})
`,
      limits: ['retryBudget', 'attemptTimeoutMs'],
    };
  },
);
