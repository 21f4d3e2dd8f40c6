/** The analysis of a request, and the findings that the summary draws from it. */

import type { Text } from '../../src/kernel/text.ts';
import type { Behavior, Success } from './behavior.ts';
import type { Herd, Recovery, Throttled } from './effects.ts';
import type { ParsedRequest } from './request.ts';
import type { RetryReport, RetryRequest } from './schema.ts';
import type { TargetConfig } from './target-configs.ts';

export interface PolicyAnalysis extends ParsedRequest {
  /** Includes the chosen values. */
  readonly request: RetryRequest;
  readonly providedArguments: readonly string[] | undefined;
  readonly choices: Choices;
  /** The caller gave the argument. */
  readonly isGiven: (argument: keyof RetryRequest) => boolean;
  /** The caller did not give the argument, and quorate had no reason to replace its default. */
  readonly isDefault: (argument: keyof RetryRequest) => boolean;
  readonly configs: readonly TargetConfig[];
  /** The operation is idempotent, or every target discards duplicates. */
  readonly isRepeatable: boolean;
  /** The server checks an idempotency key. Generated settings send none, so this is false with a target. */
  readonly hasKey: boolean;
  readonly behavior: Behavior;
}

export interface Analysis extends PolicyAnalysis {
  readonly warnings: RetryReport['warnings'];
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
  /** The outcome says that the arguments do not decide what the caller asked. */
  readonly isUndecided?: boolean;
  readonly remedy?: Text;
  /** Set with `harm`. */
  readonly problem?: Problem;
  /** The alternative changes of arguments that the remedy names. Each one solves the problem. */
  readonly suggestions?: readonly Change[];
}

export type Problem =
  | 'duplicates'
  | 'missed_outage'
  | 'unretried_outage'
  | 'short_dedup_window'
  | 'slow_attempts'
  | 'multiplied_layers'
  | 'short_deadline'
  | 'missing_timeout'
  | 'synchronized_retries'
  | 'contention'
  | 'overload'
  | 'unbounded_call'
  | 'endless_call'
  | 'extendable_call';

export type Reason = Problem | 'many_clients';
/** The omitted arguments whose default quorate replaced. */
export type Choices = Readonly<Partial<Record<keyof RetryRequest, Reason>>>;

export type Change = Partial<RetryRequest>;
