/** A rollout of an upgrade, and the ways in which it can fail. */
import type { RowRequest } from './generated-rows.ts';
import type { Overwrite } from './migration-effects.ts';
import type { Version } from './upgrade-plan.ts';

export type RolloutStep =
  /** Starts these versions of the service or of the workers, and stops the others. The `odd` service has the other version. */
  | { readonly kind: 'services' | 'workers'; readonly versions: readonly Version[]; readonly odd?: string }
  | { readonly kind: 'setup'; readonly version: Version }
  /** An observed migration runs alone, and the next step starts the service. */
  | { readonly kind: 'migrate'; readonly version: Version; readonly isObserved?: true }
  /** Generates rows, and observes the migration on them. No step may follow. */
  | { readonly kind: 'migrate-rows'; readonly rows: RowRequest; readonly observesLocks: boolean }
  /** Sends the traffic up to this number of requests, by default all. */
  | { readonly kind: 'send'; readonly version: Version; readonly until?: number | undefined }
  /** Sends the next request during the migration. */
  | { readonly kind: 'race'; readonly version: Version };

export interface Rollout {
  /** The steps before the traffic. Consecutive rollouts with equal ones share a snapshot. */
  readonly prefix: readonly RolloutStep[];
  readonly steps: readonly RolloutStep[];
  /** By index, the requests that go to another version than that of their step, or to none. */
  readonly routes?: Readonly<Record<number, Version | 'skip'>>;
  /** One version runs alone. A process that does not start is then an error in the input. */
  readonly isSingleVersion?: true;
  /** The time of day is later, and more time passes between requests. */
  readonly isShifted?: true;
}

export interface CheckResult {
  readonly name: string;
  readonly round: number;
  /** Undefined if the check passed. */
  readonly rows: readonly string[] | undefined;
}

/** The step at which a rollout ended early. */
export interface Abort {
  readonly step: 'migration' | 'startup';
  readonly actor: string;
  readonly output: string;
}

export type Subject =
  | { readonly kind: 'response'; readonly index: number }
  | { readonly kind: 'stub' | 'data'; readonly name: string }
  | { readonly kind: 'exits' | 'deadlocks' };

export interface Fact {
  readonly subject: Subject;
  /**
   * - `count`: the number of rows, calls or events.
   * - `value`: the values of a field, in any order.
   * - `rows`: the values of several columns, row by row.
   * - `type`: their JSON types, which a random token has too.
   * - `time`: the times in a field, in seconds after the start of the run.
   * - `content`: a word or number occurs, under whichever field name. It survives a rename, and applies to HTML.
   */
  readonly aspect: 'count' | 'value' | 'rows' | 'type' | 'time' | 'content';
  /** A path such as `body.items[].price`. For `content`, the word. */
  readonly field: string;
  readonly value: string;
}

export type Incompatibility =
  | ({ readonly kind: 'abort' } & Abort)
  | ({ readonly kind: 'check' } & CheckResult)
  | ({ readonly kind: 'overwrite'; readonly read: NonNullable<Overwrite['read']> } & Overwrite)
  /** `actual` is undefined if the run lacks the field. `fields` has all fields of the subject that differ. */
  | {
      readonly kind: 'difference';
      readonly expected: Fact;
      readonly actual: string | undefined;
      readonly fields: readonly string[];
    };
