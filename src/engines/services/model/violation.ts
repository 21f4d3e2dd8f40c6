/** A violation as data. Only reports turn it into sentences. */

import type { Json } from '../../../kernel/canonical-json.ts';
import type { Row } from '../../../kernel/services/testbed.ts';
import type { AttemptRow } from './client-views.ts';
import type { Item } from './outcome.ts';
import type { Incompatibility } from './rollout.ts';

export type Violation = CheckViolation | (Anomaly & { readonly when: 'serial'; readonly check?: undefined });

export interface CheckViolation {
  readonly kind: 'check';
  readonly check: string;
  readonly when: 'never' | 'finally';
  /** The output of the user's check. */
  readonly rows: readonly string[];
}

/** A behavior that no serial order has. */
export type Anomaly =
  | { readonly kind: 'error'; readonly errors: readonly RaceError[] }
  | { readonly kind: 'hang'; readonly actors: readonly string[] }
  | {
      readonly kind: 'failed-request';
      readonly fault: 'lag' | 'stop' | 'failover';
      readonly attempts: readonly AttemptRow[];
    }
  | { readonly kind: 'stale-connection'; readonly actor: string; readonly store: string; readonly forMs: number }
  | { readonly kind: 'incompatible'; readonly incompatibilities: readonly Incompatibility[] }
  | Mismatch;

export type RaceError = { readonly actor: string } & (
  | { readonly code: 'deadlock'; readonly store: string }
  | { readonly code: number; readonly request: string; readonly isRepaired: boolean }
);

export interface Mismatch {
  /**
   * - `state`: the data or the outside calls differ.
   * - `refusal`: they differ from the serial orders without the refused requests.
   * - `partial`: after a fault, they are not those of zero, one or two executions.
   * - `acknowledgement`: a request succeeded, but the data is that of an order in which it does not.
   * - `expiring`: an expiring key has another value.
   * - `leak`: a response has a value that belongs in the response to another request.
   * - `response`: a response differs in any other way.
   * - `early-response`: a request misses the effect of one whose response preceded it.
   * - `regression`: a serial order differs from the result that the test file remembers.
   */
  readonly kind:
    | 'state'
    | 'refusal'
    | 'partial'
    | 'acknowledgement'
    | 'expiring'
    | 'leak'
    | 'response'
    | 'early-response'
    | 'regression';
  readonly differences: readonly Difference[];
  /** For `acknowledgement`: the status with which the serial order refuses the request. */
  readonly refusedWith?: number | undefined;
  /** For `state`: the normal behavior of a job that explains the whole run. */
  readonly explainedBy?: JobBehavior;
  /** The differences that a report shows, if they are clearer than those from which the id is derived. */
  readonly damage?: readonly Difference[];
}

export type JobBehavior = 'job-in-progress' | 'job-retried' | 'job-compensated';

/** A row that only one side has, or that both have with different fields. */
export interface Difference extends Pick<Item, 'source' | 'resource'> {
  readonly got: Row | undefined;
  readonly serial: Row | undefined;
  /** Empty unless both sides have the row. */
  readonly fields: readonly FieldDifference[];
  /** For `partial`: a restarted process writes this table or key on its own. */
  readonly isFromRestart?: boolean;
  /** For `refusal`: no request that succeeds writes such a row. */
  readonly isOnlyOnRefusal?: boolean;
}

export interface FieldDifference {
  /** A column, or a dotted path into JSON. */
  readonly name: string;
  readonly got: Json;
  readonly serial: Json;
}

export function differencesOf(violation: Anomaly | CheckViolation | undefined): readonly Difference[] {
  return violation !== undefined && 'differences' in violation ? violation.differences : [];
}

export function incompatibilitiesOf(violation: Violation | undefined): readonly Incompatibility[] {
  return violation?.kind === 'incompatible' ? violation.incompatibilities : [];
}

export function errorsOf(violation: Violation | undefined): readonly RaceError[] {
  return violation?.kind === 'error' ? violation.errors : [];
}
