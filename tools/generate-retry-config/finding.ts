/** The analysis of a request, and the findings that the summary draws from it. */

import type { Text } from '../../src/kernel/text.ts';
import type { Behavior, Success } from './behavior.ts';
import type { Herd, Recovery, Throttled } from './effects.ts';
import type { ParsedRequest } from './request.ts';
import type { RetryReport, RetryRequest } from './schema.ts';
import type { TargetConfig } from './target-configs.ts';

export interface PolicyAnalysis extends ParsedRequest {
  readonly request: RetryRequest;
  readonly providedArguments: readonly string[] | undefined;
  readonly isOmitted: (argument: keyof RetryRequest) => boolean;
  readonly configs: readonly TargetConfig[];
  /** The operation is idempotent, or every target discards duplicates. */
  readonly isRepeatable: boolean;
  /** The server checks an idempotency key. Generated settings send none, so this is false with a target. */
  readonly hasKey: boolean;
  readonly behavior: Behavior;
  /** The default number of attempts was lowered to those that can start before the deadline. */
  readonly hasFittedAttempts?: true;
  readonly warnings: RetryReport['warnings'];
}

export interface Analysis extends PolicyAnalysis {
  readonly failureRate: number;
  /** Success probability for the target with the fewest attempts. */
  readonly success: Success;
  readonly throttles: readonly Throttled[];
  readonly herd: readonly Herd[];
  readonly recovery: readonly Recovery[];
  readonly hedging: RetryReport['hedging'];
}

/** The texts have no final period. */
export interface Finding {
  /** A clause in lowercase. */
  readonly outcome: Text;
  /** The conclusion, as a predicate of "the settings". Absent, like the remedy, if the outcome is not a problem. */
  readonly harm?: string;
  /** The caller's own values cause the problem, whatever the defaults are. */
  readonly isRequested?: boolean;
  readonly remedy?: Text;
  /** Set if other arguments can solve the problem. */
  readonly problem?: Problem;
  /** The alternative changes of arguments that the remedy names. Each one solves the problem. */
  readonly suggestions?: readonly Fix[];
  /** The suggestion that is applied to the returned settings, because the policy is broken without it. */
  readonly fix?: Fix;
}

export type Problem =
  | 'slow_attempts'
  | 'short_deadline'
  | 'missing_timeout'
  | 'unused_deadline'
  | 'short_dedup_window'
  | 'duplicates'
  | 'multiplied_layers'
  | 'synchronized_retries'
  | 'overload';

export type Fix = Partial<RetryRequest>;
