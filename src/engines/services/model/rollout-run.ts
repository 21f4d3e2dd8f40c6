/** The record of one rollout. */

import { invariant } from '../../../kernel/invariant.ts';
import type { ResponseRow, Row } from '../../../kernel/services/testbed.ts';
import type { BrokenWrite, FilledTable } from './generated-rows.ts';
import type { MigrationEffects } from './migration-effects.ts';
import type { Abort, CheckResult } from './rollout.ts';
import type { Exchange, ServiceEvent, ServiceRun } from './schedule.ts';
import type { Version } from './upgrade-plan.ts';

export interface SentRequest {
  readonly version: Version;
  /** Undefined if the request was never answered. */
  readonly response: ResponseRow | undefined;
  /** The target of a redirect. */
  readonly location: string | undefined;
  /** The request, its response and its jobs. */
  readonly events: readonly ServiceEvent[];
  /** The client got a cookie or saved a variable. */
  readonly changesSession: boolean;
  readonly needsWorker: boolean;
  /** The request was not sent, because of its route or of a variable that no response had given. */
  readonly isSkipped?: true;
}

/** Its events lack the startups and the setup. */
export interface RolloutRun extends ServiceRun {
  /** The time of day at the start of the deployment, and at the last work. */
  readonly startMs: number;
  readonly endMs: number;
  readonly startup: readonly Exchange[];
  readonly requests: readonly SentRequest[];
  readonly checks: readonly CheckResult[];
  /** The final rows of tables, collections and keys. */
  readonly data: ReadonlyMap<string, readonly Row[]>;
  /** The serial columns of those tables, and the references to them. */
  readonly serials?: ReadonlyMap<string, readonly string[]>;
  readonly effects?: MigrationEffects | undefined;
  readonly filled?: readonly FilledTable[] | undefined;
  readonly brokenWrites?: readonly BrokenWrite[] | undefined;
  readonly race?: ServiceRun | undefined;
  readonly abort?: Abort | undefined;
}

export function asRollout(run: ServiceRun): RolloutRun {
  invariant(run.schedule.rollout !== undefined, 'every schedule of an upgrade has a rollout');
  return run as RolloutRun;
}
