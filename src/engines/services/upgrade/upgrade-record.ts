/** The results of an upgrade test, from which its verdict and its report derive. */
import type { VerdictStatus } from '../../../kernel/verdict.ts';
import { type Exchange, labelOf } from '../model/schedule.ts';
import { MIGRATION, type Order, type UpgradePlan } from '../model/upgrade-plan.ts';
import { Agreement, type Incompatibility } from './agreement.ts';
import { writesOf } from './races.ts';
import { type References, runsOf, workOf } from './references.ts';
import type { RolloutRun } from './rollout-run.ts';
import type { Direction, Rollout } from './rollouts.ts';

const SCHEMA_CHANGE = /^\s*(?:alter|create|drop)\b/im;

export interface Trial {
  /** `unknown` if a failure did not recur on fresh processes, or if a race missed its preemption. */
  readonly status: VerdictStatus;
  readonly run: RolloutRun;
  readonly incompatibilities: readonly Incompatibility[];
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
  readonly trials = new Map<string, Trial>();
  readonly plan: UpgradePlan;

  constructor(plan: UpgradePlan, references: References) {
    // A report copies the record to mask it, and needs no uploads.
    this.plan = { ...plan, base: { ...plan.base, uploads: new Map() } };
    this.references = references;
    this.agreement = new Agreement(runsOf(references), plan.base);
  }

  trialOf(rollout: Rollout): Trial | undefined {
    return this.trials.get(JSON.stringify(rollout));
  }

  add(trial: Trial): void {
    const { run } = trial;
    this.trials.set(JSON.stringify(run.rollout), trial);
    for (const write of writesOf(workOf(run))) if (write.actor === MIGRATION) this.migration.set(labelOf(write), write);
    const usual = this.references.old.first.startup.map(labelOf);
    this.startupMigration ??= run.startup.find(
      (each) => SCHEMA_CHANGE.test(each.template) && !usual.includes(labelOf(each)),
    );
  }
}

export function statusOf({ results, isComplete }: Assessment): VerdictStatus {
  if (results.some(({ problem }) => problem?.status === 'violated')) return 'violated';
  return isComplete && results.every(({ problem }) => problem === undefined) ? 'holds' : 'unknown';
}
