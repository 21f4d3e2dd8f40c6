import type { Text } from '../../../kernel/text.ts';
import type { RetryableError, RetryPolicy } from '../policy.ts';
import type { WaitRange } from '../wait-range.ts';
import type { RetryScope } from './scope.ts';

/** The actual retry behavior of a target configured with `content`. */
export interface TargetBehavior {
  readonly content: string;
  readonly scope: RetryScope;
  readonly underlying: UnderlyingDefaults;
  readonly attempts: number;
  /** `content` sets no attempt limit. */
  readonly isUnlimited?: boolean;
  /** The server lines of the upstream limit the attempts, and `attempts` assumes as many lines. */
  readonly triesEachServer?: boolean;
  /** A source of repeated executions that `attempts` does not limit. */
  readonly redelivery?: Redelivery | undefined;
  /** An action or decision that is required before using `content`. The summary states it. */
  readonly advice?: Text | undefined;
  /** The setting, named in `advice`, without which `content` harms other requests. */
  readonly prerequisite?: string | undefined;
  /** A clause. Unless it is true, an error that counts as unambiguous can follow the effect of the operation. */
  readonly safeOnlyIf?: string | undefined;
  /** The longest total wait of a call that starts during an outage, if reconnection makes it exceed the backoff. */
  readonly outageWaitMs?: number;
  /** The conditions under which the target makes another number of attempts. The summary states them. */
  readonly attemptConditions?: readonly string[];
  readonly wait: (retry: number) => WaitRange;
  /** The longer wait after rate limiting, if the target has one. It bounds the call. */
  readonly throttledWait?: (retry: number) => WaitRange;
  /**
   * Describes the target's backoff, as a predicate that follows its name. Reported if the waits differ from the policy.
   */
  readonly waitRule: string;
  /** The cap of the library's own exponential backoff if none is configured; Infinity if there is no cap. */
  readonly defaultMaxDelayMs?: number;
  /** The policy limits that `content` sets or that the target enforces by default. */
  readonly limits: readonly PolicyLimit[];
  /** Absent if the target does not see HTTP responses. */
  readonly retryAfter?: RetryAfterSupport;
  /** Another response header with which a server overrides the wait. */
  readonly delayHeader?: string | undefined;
  /** The attempt timeout does not end a response whose data keeps arriving. */
  readonly hasIdleTimeout?: true;
  /** The target checks the deadline only between attempts. */
  readonly deadlineLetsAttemptsHang?: true;
  /** The timeouts in force where they are not the policy's, e.g. defaults. Infinity means that none can be set. */
  readonly timeouts?: Timeouts;
  /** The target limits retries even if the policy has no budget. */
  readonly hasDefaultBudget?: true;
  /** Limits of `content` that change the answer. */
  readonly caveats?: readonly string[];
  readonly retriedErrors: readonly RetryableError[];
  /** Narrower descriptions of the errors that the target retries only in part. */
  readonly errorLabels?: ErrorLabels;
  /** Other limits of `content`, and the parts that the user must adapt. */
  readonly notes: readonly string[];
}

/**
 * What still waits, queues or resends beneath the settings, so that the promises can name it. It is empty if the
 * settings disable all of that.
 */
export interface UnderlyingDefaults {
  /** A call can block for this long before its deadline starts. */
  readonly blocksMs?: number;
  /** A clause: a wait that no timeout of the settings covers. */
  readonly waits?: string | undefined;
  /** A clause: how the operation can still run after the call has failed. */
  readonly queues?: string | undefined;
  /** The wrapped client can add attempts of its own. */
  readonly resends?: true;
  /** The longest delay between the end of an outage and the next connection attempt. */
  readonly reconnectMs?: (outageMs: number) => number;
  /** A call waits for the connection without using an attempt. `reconnectMs` is that delay with the options in `advice`. */
  readonly waitForReady?: { readonly reconnectMs: number };
  /** The retries that a single call can make before it exhausts a token bucket. */
  readonly retryQuota?: number | undefined;
  /** All calls share a limit on retries that is no budget of the policy, such as a circuit breaker. */
  readonly sharesRetries?: true;
  /** A call may fail during a longer outage, whatever its waits are. */
  readonly outageLimitMs?: number;
}

/** How the settings treat the Retry-After header of a response that they retry. */
export type RetryAfterSupport =
  | { readonly kind: 'followed' | 'ignored' }
  /** `limit` completes "follow Retry-After only". */
  | { readonly kind: 'limited'; readonly limit: string };

interface Redelivery {
  /** A clause. */
  readonly cause: string;
  /** An imperative sentence without its period. */
  readonly remedy: string;
}

export type ErrorLabels = Readonly<Partial<Record<RetryableError, string>>>;

export type Timeouts = Pick<RetryPolicy, 'attemptTimeoutMs' | 'deadlineMs'>;

export type PolicyLimit = 'attemptTimeoutMs' | 'deadlineMs' | 'retryBudget' | 'hedgeAfterMs';
