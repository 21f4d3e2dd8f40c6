/**
 * A step of a business transaction, as described by the caller. Missing details stay undefined, so that the lint can
 * ask for them.
 */

export type StepKind =
  /** A later failure undoes it. */
  | 'compensatable'
  /** Go or no-go: once it is done, the transaction is completed. */
  | 'pivot'
  /** After the pivot: repeated until it succeeds. */
  | 'retriable';

export interface Step {
  readonly name: string;
  /** The service, database or system that does it. */
  readonly participant: string;
  readonly action: string;
  readonly kind: StepKind;
  /** Whether the caller gave the kind; otherwise it is inferred. */
  readonly isKindGiven: boolean;
  /** Undoes the action; `cancel` in try-confirm-cancel. */
  readonly compensation?: Action;
  /** Uses what the action has reserved (try-confirm-cancel). */
  readonly confirmation?: Action;
  readonly isIdempotent?: boolean;
  readonly timeoutMs?: number;
  /** Attempts in all. */
  readonly maxAttempts?: number;
  /** Steps that come before it. */
  readonly dependsOn: readonly string[];
  /** It has an external effect that cannot be undone: an e-mail, a parcel. */
  readonly isOutside: boolean;
  /** How other transactions are protected between the step and its compensation. */
  readonly countermeasure?: Countermeasure;
  /** Position of its compensation among those listed as steps. */
  readonly undoneAt?: number;
  /**
   * Whether the participant has a fence table: a record of what was tried, confirmed and cancelled
   * (try-confirm-cancel).
   */
  readonly hasFence?: boolean;
}

export interface Action {
  readonly name: string;
  readonly isIdempotent?: boolean;
}

/** C. Richardson, Microservices Patterns, 2018, section 4.3, after L. Frank and T. Zahle, 1998. */
export const COUNTERMEASURES = [
  'semantic_lock',
  'commutative_updates',
  'pessimistic_view',
  'reread_value',
  'version_file',
  'by_value',
] as const;

export type Countermeasure = (typeof COUNTERMEASURES)[number];
