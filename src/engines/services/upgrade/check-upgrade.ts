/** Runs the planned rollouts of an upgrade through its oracle: those of its order, of a rollback, and of other orders. */
import { Inconclusive } from '../../../kernel/testbed.ts';
import { Housekeeping } from '../execution/housekeeping.ts';
import { hasDiverged } from '../model/schedule.ts';
import { MIGRATION, type Order } from '../model/upgrade-plan.ts';
import { preemptionsOf, racingRequests } from './races.ts';
import { boundariesOf, skipsStore, workOf } from './references.ts';
import type { MixOptions, RolloutRunner } from './rollout-runner.ts';
import {
  type Direction,
  directionsOf,
  REPEATED_MIGRATION,
  ROLLBACK,
  type Rollout,
  RolloutPlanner,
} from './rollouts.ts';
import { type Assessment, statusOf, type Trial, type UpgradeRecord } from './upgrade-record.ts';

const ORDERS = (['first', 'last', 'offline'] as const).flatMap((migration) =>
  [false, true].map((hasWorkersFirst): Order => ({ migration, hasWorkersFirst })),
);
/** The other directions include these, and would only repeat their failure. */
const PREREQUISITES: readonly Direction[] = ['old-code-new-schema', 'new-code-old-schema', 'old-jobs'];
/** These include the other directions. */
const COMPOSITES: readonly Direction[] = ['alternating', 'live-migration'];

export class UpgradeCheck {
  private readonly record: UpgradeRecord;
  private readonly runner: RolloutRunner;
  private readonly options: MixOptions;
  private readonly mayStart: (direction: Direction, finished: number) => boolean;

  constructor(record: UpgradeRecord, runner: RolloutRunner, mayStart: UpgradeCheck['mayStart']) {
    const { references } = record;
    this.record = record;
    this.runner = runner;
    this.mayStart = mayStart;
    this.options = {
      housekeeping: new Housekeeping([...references.old.idle, ...references.new.idle]),
      tables: [...references.old.first.data.keys()],
    };
  }

  /** The results so far stay valid if this throws `Inconclusive`. */
  async run(): Promise<void> {
    const { record } = this;
    const { order } = record.plan;
    await this.assess(record.deployment, order, directionsOf(order), true);
    const [first] = record.deployment.results;
    if (first?.problem?.run.abort?.step === 'migration')
      record.isUnrepeatable = (await this.runner.runMix(REPEATED_MIGRATION, this.options)).abort !== undefined;
    if (statusOf(record.deployment) === 'holds') record.safeOrder = order;
    if (first?.problem?.run.abort === undefined)
      await this.assess(record.rollback, { ...order, migration: 'first' }, ROLLBACK);
    if (statusOf(record.deployment) === 'violated') record.safeOrder = await this.findSafeOrder();
  }

  private async findSafeOrder(): Promise<Order | null | undefined> {
    let isDecided = true;
    for (const order of ORDERS) {
      if (order.hasWorkersFirst && this.record.plan.base.workers.length === 0) continue;
      if (order.migration === 'last' && this.record.migration.size === 0) continue;
      const assessment = { results: [], isComplete: false };
      await this.assess(assessment, order, directionsOf(order));
      if (statusOf(assessment) === 'holds') return order;
      isDecided &&= statusOf(assessment) === 'violated';
    }
    return isDecided ? null : undefined;
  }

  /** Stops at the first violated direction, unless it `listsAll` that fail independently. */
  private async assess(
    assessment: Assessment,
    order: Order,
    directions: readonly Direction[],
    listsAll = false,
  ): Promise<void> {
    const planner = new RolloutPlanner(this.record.plan, order, boundariesOf(this.record.plan, this.record.references));
    for (const direction of directions) {
      if (COMPOSITES.includes(direction) && statusOf(assessment) === 'violated') break;
      const trials: Trial[] = [];
      for await (const trial of this.trialsOf(direction, planner, order)) {
        trials.push(trial);
        if (trial.status === 'violated') break;
      }
      const violated = trials.find(({ status }) => status === 'violated');
      const problem = violated ?? trials.find(({ status }) => status === 'unknown');
      if (trials.length > 0) assessment.results.push({ direction, rollouts: trials.length, problem });
      if (violated && (!listsAll || violated.run.abort || PREREQUISITES.includes(direction))) break;
    }
    assessment.isComplete = true;
  }

  private async *trialsOf(direction: Direction, planner: RolloutPlanner, order: Order): AsyncGenerator<Trial> {
    if (direction === 'live-migration') return yield* this.races(planner);
    for (const rollout of planner.rolloutsOf(direction)) {
      yield await this.attempt(direction, rollout);
      // Without a migration, the rollouts of the other directions cover the remaining boundaries at a lower cost.
      const hasMigration = this.record.migration.size > 0 || this.record.startupMigration !== undefined;
      if (direction === 'old-data' && !hasMigration && order.migration !== 'offline') return;
    }
  }

  private async *races(planner: RolloutPlanner): AsyncGenerator<Trial> {
    const { base, depth, roundLength } = this.record.plan;
    const version = planner.liveVersion;
    const requests = this.record.references[version].second.requests.slice(0, roundLength).map(workOf);
    const space = { plan: base, faults: [], polls: this.options.housekeeping.polls };
    for (const index of racingRequests(requests, [...this.record.migration.values()], depth))
      for (const order of [
        [MIGRATION, version],
        [version, MIGRATION],
      ]) {
        const serial = await this.attempt('live-migration', planner.race(index, { order, deviations: [] }));
        yield serial;
        for (const schedule of serial.run.race ? preemptionsOf(serial.run.race, space, depth) : [])
          yield await this.attempt('live-migration', planner.race(index, schedule));
      }
  }

  /** Orders share rollouts, which run only once. */
  private async attempt(direction: Direction, rollout: Rollout): Promise<Trial> {
    const known = this.record.trialOf(rollout);
    if (known !== undefined) return known;
    if (!this.mayStart(direction, this.record.trials.size))
      throw new Inconclusive(
        'search/stopped',
        'The budget ended before the last rollout: raise or remove seconds and schedules.',
      );
    const trial = await this.confirm(await this.runOnce(rollout, false));
    this.record.add(trial);
    return trial;
  }

  private async confirm(suspect: Trial): Promise<Trial> {
    const { status, run } = suspect;
    if (status === 'holds' && (run.isFresh || !skipsStore(run, this.record.references))) return suspect;
    const fresh = await this.runOnce(run.rollout, true);
    return status === 'violated' && run.isFresh && fresh.status === 'holds' ? { ...suspect, status: 'unknown' } : fresh;
  }

  private async runOnce(rollout: Rollout, isConfirming: boolean): Promise<Trial> {
    const run = await this.runner.runMix(rollout, { ...this.options, isConfirming });
    const incompatibilities = this.record.agreement.judge(run);
    const status = incompatibilities.length > 0 ? 'violated' : run.race && hasDiverged(run.race) ? 'unknown' : 'holds';
    return { status, run, incompatibilities };
  }
}
