/** The results of an upgrade test, from which its verdict and its report derive. */
import { fingerprint } from '../../../kernel/canonical-json.ts';
import type { VerdictStatus } from '../../../kernel/verdict.ts';
import type { RolloutRun } from '../model/rollout-run.ts';
import { type Exchange, labelOf, workOf } from '../model/schedule.ts';
import { MIGRATION, type Order, type UpgradePlan } from '../model/upgrade-plan.ts';
import { Agreement } from '../oracles/agreement.ts';
import type { Direction } from '../plans/rollouts.ts';
import { writesOf } from './races.ts';
import { boundariesOf, type References, runsOf } from './references.ts';

const SCHEMA_CHANGE = /^\s*(?:alter|create|drop)\b/im;

export interface Trial {
  /** `unknown` if a failure did not recur, or if a race missed its preemption. */
  readonly status: Exclude<VerdictStatus, 'holds'>;
  readonly run: RolloutRun;
}

export interface DirectionResult {
  readonly direction: Direction;
  readonly rollouts: number;
  /** The violated trial, or else the first without a result. */
  readonly problem: Trial | undefined;
}

export interface Assessment {
  readonly results: DirectionResult[];
  isComplete: boolean;
}

export type UpgradeCheckpoint = Pick<UpgradeRecord, 'planDigest' | 'covered'>;

export class UpgradeRecord {
  readonly deployment: Assessment = { results: [], isComplete: false };
  readonly rollback: Assessment = { results: [], isComplete: false };
  /** Null if every order has failed. */
  safeOrder: Order | null | undefined;
  /** The migration command fails on the schema that it has created itself, as one that also seeds does. */
  isUnrepeatable = false;
  /** The distinct writes of the migration. */
  readonly migration = new Map<string, Exchange>();
  /** A change of the schema that the new version made at its startup. */
  startupMigration: Exchange | undefined;
  readonly agreement: Agreement;
  readonly references: References;
  /** The rollouts of this call. */
  readonly runs: RolloutRun[] = [];
  /** The keys of the rollouts that another call need not repeat. */
  readonly covered: string[];
  readonly resumed: number;
  readonly planDigest: string;
  /** The accepted ids that occurred. */
  readonly accepted = new Set<string>();
  readonly plan: UpgradePlan;

  constructor(plan: UpgradePlan, references: References, resume?: UpgradeCheckpoint) {
    // A report copies the record to mask it, and needs no uploads.
    this.plan = { ...plan, base: { ...plan.base, uploads: new Map() } };
    this.references = references;
    this.agreement = new Agreement(runsOf(references), plan.base);
    this.planDigest = fingerprint([plan.roundLength, boundariesOf(plan, references)]);
    this.covered = resume?.planDigest === this.planDigest ? [...resume.covered] : [];
    this.resumed = this.covered.length;
  }

  /** Returns whether the run showed more of the migration. */
  add(run: RolloutRun): boolean {
    const [size, startup] = [this.migration.size, this.startupMigration];
    this.runs.push(run);
    for (const write of writesOf(workOf(run))) if (write.actor === MIGRATION) this.migration.set(labelOf(write), write);
    const usual = this.references.old.first.startup.map(labelOf);
    this.startupMigration ??= run.startup.find(
      (each) => SCHEMA_CHANGE.test(each.template) && !usual.includes(labelOf(each)),
    );
    return size < this.migration.size || startup !== this.startupMigration;
  }
}

export function statusOf({ results, isComplete }: Assessment): VerdictStatus {
  if (results.some(({ problem }) => problem?.status === 'violated')) return 'violated';
  return isComplete && results.every(({ problem }) => problem === undefined) ? 'holds' : 'unknown';
}
