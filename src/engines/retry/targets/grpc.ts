/**
 * gRPC service config (grpc/proposal A6): at most 5 attempts, jitter of a fifth after the cap, and hedging in place of
 * retries, never both.
 *
 * `timeout` is the deadline of all attempts together. It is written with nine decimals because grpc-js takes what
 * follows the point for nanoseconds.
 */
import type { RetryPolicy } from '../policy.ts';
import { seconds } from './durations.ts';
import { type ErrorNames, errorsNamed, namesOf } from './error-names.ts';
import { defineTarget, type TargetOperation } from './target.ts';
import type { TargetBehaviour } from './target-behavior.ts';

const ATTEMPTS_MAX = 5;
/** The policy hedges once; gRPC would send another copy each `hedgingDelay`, up to `maxAttempts`. */
const HEDGED_ATTEMPTS = 2;
const JITTER = 0.2;
const TOKENS_MAX = 1000;

const STATUS: ErrorNames = {
  unavailable: ['UNAVAILABLE'],
  timeout: ['DEADLINE_EXCEEDED'],
  connection_reset: ['UNAVAILABLE'],
  rate_limited: ['RESOURCE_EXHAUSTED'],
  server_error: ['INTERNAL'],
  conflict: ['ABORTED'],
};

export const GRPC = defineTarget(
  {
    name: 'grpc',
    title: 'gRPC',
    format: 'json',
    validatedBy: 'grpc-js 1.14 and grpc-go 1.85, run against a failing server',
  },
  (policy, operation) => {
    const { deadlineMs, retryBudget } = policy;
    const codes = namesOf(STATUS, policy.retryOn);
    const retries = policy.maxAttempts > 1 && codes.length > 0;
    const attemptsMax = policy.hedgeAfterMs === undefined ? ATTEMPTS_MAX : HEDGED_ATTEMPTS;
    const methodConfig = {
      name: [methodName(operation)],
      ...(deadlineMs === undefined ? {} : { timeout: `${(deadlineMs / 1000).toFixed(9)}s` }),
      ...(retries ? attemptsConfig(policy, codes) : {}),
    };
    const config = {
      methodConfig: [methodConfig],
      ...(retryBudget === undefined ? {} : { retryThrottling: throttling(retryBudget) }),
    };
    return {
      content: `${JSON.stringify(config, null, 2)}\n`,
      attempts: retries ? Math.min(attemptsMax, policy.maxAttempts) : 1,
      ...waits(policy),
      limits: ['deadlineMs', 'retryBudget', 'hedgeAfterMs'],
      retriedErrors: errorsNamed(STATUS, policy.retryOn),
      notes: [...notes(policy), ...(isMethod(operation) ? [] : [EVERY_METHOD])],
    };
  },
);

const EVERY_METHOD =
  'These settings are for every method: give operation as package.Service/Method to limit them to one.';

/** `orders.OrderService/Place`, or a whole service; what is no such name stands for every method. */
function isMethod({ name }: Pick<TargetOperation, 'name'>): boolean {
  return /^\w+(?:\.\w+)+(?:\/\w+)?$|^\w+\/\w+$/.test(name);
}

function methodName({ name }: TargetOperation): { service?: string; method?: string } {
  if (!isMethod({ name })) return {};
  const [service = '', method] = name.split('/');
  return method === undefined ? { service } : { service, method };
}

function attemptsConfig(policy: RetryPolicy, codes: readonly string[]): object {
  const { maxAttempts, initialDelayMs, maxDelayMs, multiplier, hedgeAfterMs } = policy;
  if (hedgeAfterMs !== undefined) {
    return {
      hedgingPolicy: { maxAttempts: HEDGED_ATTEMPTS, hedgingDelay: seconds(hedgeAfterMs), nonFatalStatusCodes: codes },
    };
  }
  return {
    retryPolicy: {
      maxAttempts,
      // Clients in Go refuse the whole config for a wait of nothing.
      initialBackoff: seconds(initialDelayMs || 1),
      maxBackoff: seconds(maxDelayMs || 1),
      backoffMultiplier: multiplier,
      retryableStatusCodes: codes,
    },
  };
}

/** Retries stop when half of the tokens are gone, so there are twice as many as retries that may be saved up. */
function throttling({ ratio, burst }: NonNullable<RetryPolicy['retryBudget']>): object {
  return {
    maxTokens: Math.min(TOKENS_MAX, Math.max(1, Math.round(2 * burst))),
    tokenRatio: Math.max(0.001, Math.floor(ratio * 1000) / 1000),
  };
}

function waits({
  hedgeAfterMs,
  initialDelayMs,
  maxDelayMs,
  multiplier,
}: RetryPolicy): Pick<TargetBehaviour, 'wait' | 'waitRule'> {
  if (hedgeAfterMs !== undefined) {
    return {
      wait: () => ({ minMs: 0, maxMs: hedgeAfterMs }),
      waitRule: 'hedges instead of retrying, and sends the next attempt immediately when one fails',
    };
  }
  return {
    wait: (retry) => {
      const backoffMs = Math.min(maxDelayMs, initialDelayMs * multiplier ** (retry - 1));
      return { minMs: backoffMs * (1 - JITTER), maxMs: backoffMs * (1 + JITTER) };
    },
    waitRule: 'always waits the back-off plus or minus a fifth, also beyond the longest wait',
  };
}

function notes({ maxAttempts, retryOn, deadlineMs, retryBudget, hedgeAfterMs }: RetryPolicy): string[] {
  return [
    ...(hedgeAfterMs === undefined
      ? []
      : [
          'Only clients for Java, .NET and Node hedge. In Go, C++, Python, Ruby and PHP these settings neither hedge nor retry: leave hedge_after_ms out for them.',
        ]),
    ...(maxAttempts > ATTEMPTS_MAX && hedgeAfterMs === undefined
      ? [
          'gRPC treats more than 5 attempts as 5, without an error; clients in Go, Java and Node have an option that raises this limit.',
        ]
      : []),
    ...(retryOn.includes('timeout')
      ? [
          'A gRPC deadline covers all attempts: DEADLINE_EXCEEDED is retried only if the server returns it while time is left.',
        ]
      : []),
    ...(deadlineMs === undefined ? ['Without a deadline a gRPC call may hang forever: set one in the client.'] : []),
    ...(retryBudget !== undefined && 2 * retryBudget.burst > TOKENS_MAX ? ['gRPC saves up at most 500 retries.'] : []),
  ];
}
