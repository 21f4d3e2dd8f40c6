/** The record of one rollout. */
import type { CallRow, ResponseRow, Row } from '../../../kernel/testbed.ts';
import type { Exchange, ServiceEvent, ServiceRun } from '../model/schedule.ts';
import type { Version } from '../model/upgrade-plan.ts';
import type { Rollout } from './rollouts.ts';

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

export interface RolloutRun {
  readonly rollout: Rollout;
  readonly isFresh: boolean;
  /** Without the startups and the setup. */
  readonly events: readonly ServiceEvent[];
  readonly startup: readonly Exchange[];
  readonly requests: readonly SentRequest[];
  readonly checks: readonly CheckResult[];
  readonly calls: readonly CallRow[];
  /** The final rows of tables, collections and keys. */
  readonly data: ReadonlyMap<string, readonly Row[]>;
  readonly race?: ServiceRun | undefined;
  readonly abort?: Abort | undefined;
  readonly log: ServiceRun['log'];
}
