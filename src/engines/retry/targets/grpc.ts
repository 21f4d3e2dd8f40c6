/**
 * gRPC service config (grpc/proposal A6): at most 5 attempts, ±20% jitter applied after the cap, and either hedging or
 * retries, never both.
 *
 * `timeout` is the deadline for all attempts. It is written with nine decimals because grpc-js parses the fractional
 * digits as nanoseconds.
 *
 * For an outage, `waitForReady` queues a call while the channel has no connection: https://grpc.io/docs/guides/wait-for-ready.
 */

import { present } from '../../../kernel/answer.ts';
import { arg, text } from '../../../kernel/text.ts';
import { type GrpcName, grpcNameOf } from '../operation-name.ts';
import type { RetryPolicy } from '../policy.ts';
import { seconds } from './durations.ts';
import { type ErrorNames, effectiveErrors, namesOf } from './error-names.ts';
import { OPERATION_SCOPE, type RetryScope, unrestrictedScope } from './scope.ts';
import { defineTarget } from './target.ts';
import type { TargetBehavior } from './target-behavior.ts';

const ATTEMPTS_MAX = 5;
/** The policy hedges once; gRPC would send another request every `hedgingDelay`, up to `maxAttempts`. */
const HEDGED_ATTEMPTS = 2;
const JITTER = 0.2;
const TOKENS_MAX = 1000;
/** The reconnection backoff: https://grpc.github.io/grpc/cpp/md_doc_connection-backoff.html. */
const RECONNECT = { firstMs: 1000, multiplier: 1.6, capMs: 120_000 };

export const GRPC_STATUS: ErrorNames = {
  connect_failure: ['UNAVAILABLE'],
  unavailable: ['UNAVAILABLE'],
  timeout: ['DEADLINE_EXCEEDED'],
  connection_reset: ['UNAVAILABLE'],
  rate_limited: ['RESOURCE_EXHAUSTED'],
  server_error: ['INTERNAL'],
  conflict: ['ABORTED'],
};

/** https://grpc.github.io/grpc/core/md_doc_statuscodes.html lists the cases in which the libraries return it. */
export const EXHAUSTED_BEFORE_EFFECT =
  'RESOURCE_EXHAUSTED never follows the effect, as it does for a response above the size limit';

export const GRPC = defineTarget(
  {
    name: 'grpc',
    title: 'gRPC',
    format: 'json',
    waitsRelease: 'grpc-go 1.69, grpc-java 1.80, grpc-js 1.14 and later',
    validatedBy: 'grpc-js 1.14 and grpc-go 1.86, run against a failing server',
  },
  (policy, operation) => {
    const { deadlineMs, retryBudget, outageMs } = policy;
    const name = grpcNameOf(operation.name);
    const codes = namesOf(GRPC_STATUS, policy.retryOn);
    const retries = policy.maxAttempts > 1 && codes.length > 0;
    const attemptsMax = policy.hedgeAfterMs === undefined ? ATTEMPTS_MAX : HEDGED_ATTEMPTS;
    const methodConfig = {
      name: [name],
      ...(outageMs !== undefined && { waitForReady: true }),
      ...(deadlineMs === undefined ? {} : { timeout: `${(deadlineMs / 1000).toFixed(9)}s` }),
      ...(retries ? attemptsConfig(policy, codes) : {}),
    };
    const config = {
      methodConfig: [methodConfig],
      ...(retryBudget === undefined ? {} : { retryThrottling: throttling(retryBudget) }),
    };
    return {
      content: formatJson(config),
      attempts: retries ? Math.min(attemptsMax, policy.maxAttempts) : 1,
      scope: scopeOf(name),
      underlying: {
        reconnectMs,
        ...(outageMs !== undefined && { waitForReady: { reconnectMs: (1 + JITTER) * reconnectCapMs(outageMs) } }),
      },
      safeOnlyIf: policy.retryOn.includes('rate_limited') ? EXHAUSTED_BEFORE_EFFECT : undefined,
      delayHeader: 'grpc-retry-pushback-ms',
      ...waits(policy),
      timeouts: { attemptTimeoutMs: Infinity },
      advice: present([channelOptions(policy), attemptLimitOptions(policy)]).join(' ') || undefined,
      caveats: caveats(policy),
      limits: ['deadlineMs', 'retryBudget', 'hedgeAfterMs'],
      retriedErrors: effectiveErrors(GRPC_STATUS, policy.retryOn),
      errorLabels: { timeout: 'a DEADLINE_EXCEEDED that the server sends' },
      notes: [
        ...(retries && policy.hedgeAfterMs === undefined ? [EARLIER_WAITS] : []),
        ...notes(policy),
        ...(name.service === undefined ? [EVERY_METHOD] : []),
      ],
    };
  },
);

/**
 * grpc-js multiplies the jittered backoff (backoff-timeout.ts), so each one exceeds the one before by at most a fixed
 * fraction of it. The earlier backoffs add up to less than the outage.
 */
function reconnectMs(outageMs: number): number {
  const { firstMs, multiplier, capMs } = RECONNECT;
  return Math.min((1 + JITTER) * capMs, (1 + JITTER) * firstMs + ((1 + JITTER) * multiplier - 1) * outageMs);
}

function reconnectCapMs(outageMs: number): number {
  return Math.min(RECONNECT.capMs, Math.max(RECONNECT.firstMs, Math.round(outageMs / 10)));
}

/**
 * A service config cannot limit the reconnection backoff. grpc-js parses `waitForReady`, but load-balancing-call.ts
 * reads it only from the metadata.
 */
function channelOptions({ outageMs }: RetryPolicy): string | undefined {
  if (outageMs === undefined) return undefined;
  return (
    `Set the channel option grpc.max_reconnect_backoff_ms to ${reconnectCapMs(outageMs)} (in Go, MaxDelay of WithConnectParams), ` +
    `or reconnecting can take ${Math.ceil(reconnectMs(outageMs) / 1000)} s. ` +
    'In Node.js, also pass new Metadata({ waitForReady: true }), because grpc-js ignores that field of the service config.'
  );
}

/** Keeps the lists of names and status codes on one line each. */
function formatJson(config: object): string {
  const collapse = (list: string): string => list.replaceAll(/\s+/g, ' ').replace('[ ', '[').replace(' ]', ']');
  return `${JSON.stringify(config, null, 2).replaceAll(/\[[^[\]]*\]/g, collapse)}\n`;
}

/** From the sources of these releases: stream.go, RetriableStream.java and retrying-call.ts. */
const EARLIER_WAITS = 'Older releases wait between 0 and the backoff (grpc-java 1.71–1.79: 40–120% of it).';

const EVERY_METHOD =
  'These settings apply to every method: set operation to package.Service/Method to limit them to one.';

function scopeOf({ service, method }: GrpcName): RetryScope {
  if (method !== undefined) return OPERATION_SCOPE;
  const owner = service === undefined ? 'channel' : `service ${service}`;
  return unrestrictedScope(`every call of the ${owner}`, text`set ${arg('operation')} to package.Service/Method`);
}

/** The options are in dialoptions.go of grpc-go, ManagedChannelBuilder of grpc-java and retrying-call.ts of grpc-js. */
function attemptLimitOptions({ maxAttempts, hedgeAfterMs }: RetryPolicy): string | undefined {
  if (maxAttempts <= ATTEMPTS_MAX || hedgeAfterMs !== undefined) return undefined;
  return `To exceed gRPC’s limit of ${ATTEMPTS_MAX} attempts, retry in the application, or use grpc.WithMaxCallAttempts(${maxAttempts}) in Go, maxRetryAttempts(${maxAttempts}) in Java, or grpc-node.retry_max_attempts_limit in Node.js.`;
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
      // Go clients reject the entire config if a backoff is zero.
      initialBackoff: seconds(initialDelayMs || 1),
      maxBackoff: seconds(maxDelayMs || 1),
      backoffMultiplier: multiplier,
      retryableStatusCodes: codes,
    },
  };
}

/** gRPC stops retrying when half of the tokens are gone, so `maxTokens` is twice the burst. */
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
}: RetryPolicy): Pick<TargetBehavior, 'wait' | 'waitRule'> {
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
    waitRule: 'always applies ±20% jitter, even beyond the maximum delay',
  };
}

function caveats({ hedgeAfterMs }: RetryPolicy): string[] {
  return [
    ...(hedgeAfterMs === undefined
      ? []
      : [
          'Only the Java, .NET and Node clients support hedging. In Go, C++, Python, Ruby and PHP these settings neither hedge nor retry: omit hedge_after_ms for those.',
        ]),
  ];
}

function notes({ retryBudget }: RetryPolicy): string[] {
  return [
    ...(retryBudget !== undefined && 2 * retryBudget.burst > TOKENS_MAX
      ? [`These settings limit the retry burst to ${TOKENS_MAX / 2}.`]
      : []),
  ];
}
