/** A guard that the base revision has and the work tree lacks. */

/**
 * The ways in which a store stops a request:
 * - `wait`: a statement waits for a lock.
 * - `reject`: a write fails or matches nothing.
 * - `undo`: a write is rolled back.
 */
export type Intervention = 'wait' | 'reject' | 'undo';

export interface LostGuard {
  readonly kind: 'lock' | 'condition' | 'constraint' | 'transaction' | 'isolation level' | 'early commit';
  /** The operation that has lost it. Absent for a part of the schema. */
  readonly request?: string;
  /** The tables and keys on which the guard acts. */
  readonly data: readonly string[];
  /** The columns of a condition, the name of a constraint, or an isolation level. */
  readonly details: readonly string[];
  /** Each of these shows that the guard has acted. */
  readonly interventions: readonly Intervention[];
  /** A mutex protects other data than its own, so a read of any data may decide its refusal. */
  readonly isMutex?: boolean;
  /** The work tree has a new condition or constraint in its place. */
  readonly isReplaced?: boolean;
  /** `FILE:LINE` in the base. */
  readonly source?: string;
}

/** Maps each name that only one revision has to one placeholder, so that a renamed table, key or column equals itself. */
export type Canonical = (name: string) => string;
