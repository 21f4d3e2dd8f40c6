/** The results of an upgrade test, from which its verdict and its report derive. */

import { fingerprint } from '../../../kernel/canonical-json.ts';
import type { Catalog } from '../../../kernel/services/migration.ts';
import { MIGRATION } from '../../../kernel/services/service-names.ts';
import type { VerdictStatus } from '../../../kernel/verdict.ts';
import { commandsOf } from '../model/meaning.ts';
import type { MigrationEffects } from '../model/migration-effects.ts';
import type { RolloutRun } from '../model/rollout-run.ts';
import { type Exchange, labelOf, workOf } from '../model/schedule.ts';
import type { Order, UpgradePlan } from '../model/upgrade-plan.ts';
import { Agreement } from '../oracles/agreement.ts';
import { DIRECTIONS, type Direction } from '../plans/rollouts.ts';
import type { RowReport } from './check-rows.ts';
import { isPlainSchemaChange, writesOf } from './races.ts';
import { boundariesOf, type References, runsOf } from './references.ts';

/** Raise it when the keys of the rollouts change. */
const FORMAT = 2;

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
  /** Joins the observations of all rollouts. */
  effects: MigrationEffects | undefined;
  /** The catalog of a database that the new version has created. Empty if it cannot differ from the migrated one. */
  newCatalog: Catalog;
  /** Absent if the test has no migration command, or if it ended before the generated rows. */
  rows: RowReport | undefined;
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
  /** The rollouts that have added to `effects`. */
  private readonly informative = new Set<string>();

  constructor(plan: UpgradePlan, references: References, resume?: UpgradeCheckpoint) {
    // A report copies the record to mask it, and needs no uploads.
    this.plan = { ...plan, base: { ...plan.base, uploads: new Map() } };
    this.references = references;
    this.newCatalog = references.new.catalog;
    this.agreement = new Agreement(runsOf(references), plan.base);
    this.planDigest = fingerprint([FORMAT, plan.roundLength, boundariesOf(plan, references)]);
    this.covered = resume?.planDigest === this.planDigest ? [...resume.covered] : [];
    this.resumed = this.covered.length;
  }

  /** The rollouts so far have passed, and the migration has kept the catalog and the rows without a lock. */
  get hasNoEffect(): boolean {
    const { effects, deployment } = this;
    if (effects === undefined || deployment.results.some(({ problem }) => problem)) return false;
    const hasLocked = effects.locks?.statements.some(({ locks }) => locks.size > 0);
    const isSame = JSON.stringify([...effects.catalog]) === JSON.stringify([...effects.oldCatalog]);
    return isSame && !hasLocked && effects.overwritten.length + effects.deleted.length === 0;
  }

  /** A quick test then needs no races, and no further states of the data. */
  get isPlainSchemaChange(): boolean {
    const { plan, effects, references } = this;
    const hasRoutine = [...this.migration.values()].some(
      (each) => each.routines && commandsOf(each).some(({ verb }) => verb === 'query'),
    );
    return (
      plan.depth === 'quick' && !hasRoutine && isPlainSchemaChange(effects?.locks, runsOf(references).flatMap(workOf))
    );
  }

  /** Takes every run, because only the first one has the locks. */
  observe(run: RolloutRun): void {
    const { effects } = run;
    if (effects === undefined) return;
    const known = this.effects ?? { ...effects, overwritten: [], deleted: [] };
    const overwritten = effects.overwritten.filter(
      ({ table, column }) => !known.overwritten.some((each) => each.table === table && each.column === column),
    );
    const deleted = effects.deleted.filter((table) => !known.deleted.includes(table));
    if (this.effects === undefined || overwritten.length + deleted.length > 0)
      this.informative.add(JSON.stringify(run.schedule.rollout));
    this.effects = {
      ...known,
      locks: known.locks ?? effects.locks,
      overwritten: [...known.overwritten, ...overwritten],
      deleted: [...known.deleted, ...deleted],
    };
  }

  /** Returns whether the run showed more of the migration. */
  add(run: RolloutRun): boolean {
    const [size, startup] = [this.migration.size, this.startupMigration];
    this.runs.push(run);
    for (const write of writesOf(workOf(run))) if (write.actor === MIGRATION) this.migration.set(labelOf(write), write);
    const usual = this.references.old.first.startup.map(labelOf);
    this.startupMigration ??= run.startup.find(
      (each) => commandsOf(each).some(({ verb }) => verb === 'schema') && !usual.includes(labelOf(each)),
    );
    const isInformative = this.informative.has(JSON.stringify(run.schedule.rollout));
    return isInformative || size < this.migration.size || startup !== this.startupMigration;
  }
}

/** Keeps one result per direction, the most basic first. A failure of the migration itself explains all others. */
export function addResult({ results }: Assessment, { direction, rollouts, problem }: DirectionResult): void {
  if (rollouts === 0) return;
  if (direction === 'old-data' && problem?.status === 'violated' && problem.run.abort)
    results.splice(0, Infinity, ...results.filter((each) => each.problem?.run.abort === undefined));
  const index = results.findIndex((each) => each.direction === direction);
  const [earlier] = index < 0 ? [] : results.splice(index, 1);
  results.push({
    direction,
    rollouts: rollouts + (earlier?.rollouts ?? 0),
    problem: problem?.status === 'violated' ? problem : (earlier?.problem ?? problem),
  });
  results.sort((a, b) => DIRECTIONS.indexOf(a.direction) - DIRECTIONS.indexOf(b.direction));
}

export function statusOf({ results, isComplete }: Assessment): VerdictStatus {
  if (results.some(({ problem }) => problem?.status === 'violated')) return 'violated';
  return isComplete && results.every(({ problem }) => problem === undefined) ? 'holds' : 'unknown';
}
