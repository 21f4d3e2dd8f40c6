/** Gives the rollouts of an upgrade to the search: those of its order, of a rollback, and of other orders. */

import { fingerprint } from '../../../kernel/canonical-json.ts';
import { itemAt } from '../../../kernel/invariant.ts';
import { APPLY_FILES, type Catalog } from '../../../kernel/services/migration.ts';
import { Inconclusive } from '../../../kernel/services/testbed.ts';
import { A_DAY } from '../execution/confirmation/runner.ts';
import type { Executor } from '../execution/executor.ts';
import { covers } from '../findings/finding-id.ts';
import { symptomOf } from '../findings/upgrade-symptom.ts';
import type { Incompatibility, Rollout } from '../model/rollout.ts';
import { asRollout, type RolloutRun } from '../model/rollout-run.ts';
import { isPassed, type ServiceSchedule, workOf } from '../model/schedule.ts';
import { type Order, testbedOf } from '../model/upgrade-plan.ts';
import {
  type Boundary,
  type Direction,
  directionsOf,
  REPEATED_MIGRATION,
  ROLLBACK,
  RolloutPlanner,
  scheduleOf,
} from '../plans/rollouts.ts';
import { type Candidate, childPath, STAGE, scheduleKey } from '../search/frontier.ts';
import { Search } from '../search/search.ts';
import { RowCheck } from './check-rows.ts';
import { preemptionsOf, racingRequests, usesDataOf, writesOf } from './races.ts';
import { boundariesOf, onlyVersionsOf, writeAlike } from './references.ts';
import { type Assessment, addResult, type DirectionResult, statusOf, type UpgradeRecord } from './upgrade-record.ts';

const ORDERS = (['first', 'last', 'offline'] as const).flatMap((migration) =>
  [false, true].map((hasWorkersFirst): Order => ({ migration, hasWorkersFirst })),
);
/** The other directions include these, and would only repeat their failure. */
const PREREQUISITES: readonly Direction[] = ['old-code-new-schema', 'new-code-old-schema', 'old-jobs'];
/** One rollout of each runs before all others, the likeliest failure first. */
const FIRST_PASS = ['old-code-new-schema', 'new-code-old-schema', 'old-data'] as const;
const HANDOVERS: readonly Direction[] = ['old-to-new', 'new-to-old', 'alternating'];
/** These include the other directions. */
const COMPOSITES: readonly Direction[] = ['alternating', 'live-migration'];
const BUDGET_ENDED = 'The budget ended before the last rollout: raise or remove seconds and schedules.';

export interface UpgradeOptions {
  readonly executor: Executor;
  readonly others: readonly Promise<Executor | undefined>[];
  readonly accepted: readonly string[];
  /** Gets the number of rollouts that have started in this call. */
  readonly hasBudget: (started: number) => boolean;
  /** Is asked once the migration has run without any effect, and ends the check if it returns true. */
  readonly isUnchanged: () => Promise<boolean>;
  /** The text of the new SQL files that the migration command has read. */
  readonly loadedScripts: () => Promise<readonly string[]>;
  /** Creates a database with the new version, and returns its catalog. */
  readonly newCatalog: () => Promise<Catalog>;
  readonly onProgress: (direction: Direction) => void;
}

export class UpgradeCheck {
  private readonly record: UpgradeRecord;
  private readonly options: UpgradeOptions;
  /** Orders share batches of rollouts, which run only once. */
  private readonly results = new Map<string, DirectionResult>();
  /** Three requests can fail together where no two do, but only if the versions write different fields. */
  private readonly isPairwiseEnough: boolean;

  constructor(record: UpgradeRecord, options: UpgradeOptions) {
    this.record = record;
    this.options = options;
    this.isPairwiseEnough =
      record.plan.depth === 'quick' && options.accepted.length === 0 && writeAlike(record.references);
  }

  /** The results so far stay valid if this throws `Inconclusive`. */
  async run(): Promise<void> {
    const { record } = this;
    const { order } = record.plan;
    const hasTraffic = record.plan.roundLength > 0;
    const directions = hasTraffic ? directionsOf(order) : (['old-data'] as const);
    await this.runFirstPass(record.deployment, order, directions);
    if (hasTraffic && record.hasNoEffect && (await this.options.isUnchanged())) return;
    await this.runRest(record.deployment, order, directions, true);
    const [first] = record.deployment.results;
    if (first?.problem?.run.abort?.step === 'migration' && record.plan.usesSchemaCommand) {
      const { result } = await this.options.executor.run(record.plan.base, scheduleOf(REPEATED_MIGRATION), {
        ...A_DAY,
        purpose: 'comparison',
      });
      record.isUnrepeatable = asRollout(result).abort !== undefined;
    }
    if (hasTraffic) await this.assessAlternatives();
    // With requests, the new version has already created a database. A folder refuses an edit of an applied file.
    else if (record.effects && record.plan.migrations.some(({ command }) => command[0] !== APPLY_FILES))
      record.newCatalog = await this.options.newCatalog();
    await this.checkRows();
  }

  private async assessAlternatives(): Promise<void> {
    const { record } = this;
    const { order } = record.plan;
    if (statusOf(record.deployment) === 'holds') record.safeOrder = order;
    if (record.deployment.results[0]?.problem?.run.abort === undefined)
      await this.assess(record.rollback, { ...order, migration: 'first' }, ROLLBACK);
    if (statusOf(record.deployment) === 'violated') record.safeOrder = await this.findSafeOrder();
  }

  /** No checkpoint has these runs, so they come last. They use the budget of time, but not that of rollouts. */
  private async checkRows(): Promise<void> {
    const { plan, runs, effects } = this.record;
    const { executor, accepted, hasBudget } = this.options;
    if (effects === undefined || plan.migrations.length === 0) return;
    const run = async (rollout: Rollout): Promise<RolloutRun> => {
      if (!hasBudget(0)) throw new Inconclusive('search/stopped', BUDGET_ENDED);
      const options = { ...A_DAY, purpose: 'comparison', isFirstUse: true } as const;
      return asRollout((await executor.run(plan.base, scheduleOf(rollout), options)).result);
    };
    const scripts = plan.scripts?.length ? plan.scripts : await this.options.loadedScripts();
    this.record.rows = await new RowCheck({ plan, scripts, runs, effects, accepted, run }).run();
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

  private async assess(assessment: Assessment, order: Order, directions: readonly Direction[]): Promise<void> {
    await this.runFirstPass(assessment, order, directions);
    await this.runRest(assessment, order, directions, false);
  }

  private plannerOf(order: Order): RolloutPlanner {
    const { plan, references } = this.record;
    return new RolloutPlanner(plan, order, boundariesOf(plan, references), onlyVersionsOf(plan, references));
  }

  /** Stops at the first violated direction, unless it `listsAll` that fail independently. */
  private async runRest(
    assessment: Assessment,
    order: Order,
    directions: readonly Direction[],
    listsAll: boolean,
  ): Promise<void> {
    const planner = this.plannerOf(order);
    const failures = (): DirectionResult[] =>
      assessment.results.filter(({ problem }) => problem?.status === 'violated');
    for (const direction of directions.toSorted((a, b) => costOf(a) - costOf(b))) {
      const isDecided = failures().some(
        (each) =>
          !listsAll ||
          each.problem?.run.abort ||
          PREREQUISITES.includes(each.direction) ||
          COMPOSITES.includes(direction),
      );
      if (isDecided) break;
      for (const batch of await this.batchesOf(direction, planner, order))
        if (!failures().some((each) => each.direction === direction))
          addResult(assessment, await this.resultOf(direction, batch));
    }
    assessment.isComplete = true;
  }

  /** Each of these rollouts restarts everything, so each gets a testbed of its own. */
  private async runFirstPass(assessment: Assessment, order: Order, directions: readonly Direction[]): Promise<void> {
    const planner = this.plannerOf(order);
    const { executor, others } = this.options;
    const run = async (direction: (typeof FIRST_PASS)[number], own: Executor): Promise<void> =>
      addResult(
        assessment,
        await this.resultOf(
          direction,
          planner
            .rolloutsOf(direction)
            .slice(0, 1)
            .map((each) => scheduleOf(each)),
          own,
        ),
      );
    const [first, second] = FIRST_PASS.filter((each) => directions.includes(each));
    const main = first && run(first, executor);
    const rest = async (): Promise<void> => {
      const other = await Promise.race([others[0], main?.then(() => undefined)]);
      if (other === undefined) await main;
      if (second) await run(second, other ?? executor);
    };
    for (const each of await Promise.allSettled([main, rest()])) if (each.status === 'rejected') throw each.reason;
  }

  private async batchesOf(direction: Direction, planner: RolloutPlanner, order: Order): Promise<ServiceSchedule[][]> {
    const { plan, references, migration } = this.record;
    if (direction === 'live-migration') {
      if (this.record.isPlainSchemaChange) return [];
      const requests = references[planner.liveVersion].second.requests.slice(0, plan.roundLength).map(workOf);
      return racingRequests(requests, [...migration.values()], plan.depth).map((index) => planner.races(index));
    }
    const all = planner.rolloutsOf(direction).map((rollout) => scheduleOf(rollout));
    const schedules = all.slice(Number(FIRST_PASS.some((each) => each === direction)));
    if (direction === 'old-data' && order.migration !== 'offline') {
      const boundaries = boundariesOf(plan, references).toReversed();
      return [schedules.filter((_, index) => this.needsOldData(itemAt(boundaries, index)))];
    }
    if (!HANDOVERS.includes(direction) || !this.isPairwiseEnough) return [schedules];
    const pairwise = planner.pairwise().map((rollout) => scheduleOf(rollout));
    // Only the rollouts of the single directions can tell which of them has failed.
    const { problem } = await this.resultOf('alternating', pairwise);
    return [...(problem ? [schedules] : []), ...(direction === 'alternating' ? [pairwise] : [])];
  }

  /** The other directions cover a boundary at a lower cost, unless the migration may meet the data of its request. */
  private needsOldData({ position }: Boundary): boolean {
    const { plan, references, migration, startupMigration } = this.record;
    const work = workOf(itemAt(references.old.second.requests, position - 1));
    if (migration.size === 0 || plan.depth === 'full') return migration.size > 0 || startupMigration !== undefined;
    return !this.record.isPlainSchemaChange && usesDataOf(writesOf(work), [...migration.values()]);
  }

  private async resultOf(
    direction: Direction,
    batch: readonly ServiceSchedule[],
    own?: Executor,
  ): Promise<DirectionResult> {
    const key = fingerprint(batch).slice(0, 12);
    const result = this.results.get(key) ?? (await this.search(direction, batch, key, own));
    this.results.set(key, result);
    return result;
  }

  private async search(
    direction: Direction,
    batch: readonly ServiceSchedule[],
    key: string,
    own?: Executor,
  ): Promise<DirectionResult> {
    const { record, options } = this;
    const { plan, covered, runs } = record;
    const keyOf = (schedule: ServiceSchedule): string => `${key} ${scheduleKey(schedule)}`;
    const [earlier, resumed] = [runs.length, covered.filter((each) => each.startsWith(key)).length];
    // A later call must repeat a rollout that has told the report something, and the parent of one that it must repeat.
    const parents: string[] = [];
    const search = new Search(
      { ...plan.base, testbed: testbedOf(plan, 'old') },
      () => ({ judge: async (run) => this.judge(asRollout(run)) }),
      {
        depth: 'quick',
        hasBudget: (_, started) => options.hasBudget(earlier + started),
        isWanted: (schedule) => !covered.includes(keyOf(schedule)),
        onEvent: (event, { unconfirmed }) => {
          if (event.type !== 'schedule') return;
          const run = asRollout(event.run);
          const ids = record.agreement.compare(run).flatMap((each) => this.acceptanceOf(each, run) ?? []);
          const isNews = record.add(run) || ids.some((id) => !record.accepted.has(id));
          for (const id of ids) record.accepted.add(id);
          if (isPassed(run) && !isNews && unconfirmed.size === 0)
            (event.isLeaf ? covered : parents).push(keyOf(run.schedule));
          options.onProgress(direction);
        },
      },
    );
    const space = { plan: plan.base, faults: [], polls: options.executor.context.housekeeping.polls };
    search.planner = {
      childrenOf: (run, { cost, path }) => {
        const { race } = asRollout(run);
        return race && cost === 0 ? candidatesOf(preemptionsOf(race, space, plan.depth), path) : [];
      },
    };
    search.add(candidatesOf(batch, ''));
    await search.explore(own ?? options.executor, own ? [] : options.others);
    const { failure, unconfirmed, levels, schedules } = search.record;
    if (failure)
      return {
        direction,
        rollouts: resumed + failure.index + 1,
        problem: { status: 'violated', run: asRollout(failure.run) },
      };
    if (!search.record.level(1).isExhausted) throw new Inconclusive('search/stopped', BUDGET_ENDED);
    const rollouts = resumed + schedules;
    if (parents.length + covered.filter((each) => each.startsWith(key)).length === rollouts) covered.push(...parents);
    const [undecided] = [...unconfirmed, ...levels.flatMap(({ firstIncomplete }) => firstIncomplete ?? [])];
    return { direction, rollouts, problem: undecided && { status: 'unknown', run: asRollout(undecided) } };
  }

  private judge(run: RolloutRun): RolloutRun {
    this.record.observe(run);
    const incompatibilities = this.record.agreement.compare(run).filter((each) => !this.acceptanceOf(each, run));
    return incompatibilities.length === 0
      ? run
      : { ...run, violation: { kind: 'incompatible', when: 'serial', incompatibilities } };
  }

  /** A rollout that ended early has tested nothing after that point, so its failure cannot be accepted. */
  private acceptanceOf(each: Incompatibility, run: RolloutRun): string | undefined {
    return run.abort
      ? undefined
      : this.options.accepted.find((id) => covers(id, symptomOf(each, run, this.record.plan)));
  }
}

/** Each rollout of `old-data` restarts everything, so it follows the directions that share their processes. */
function costOf(direction: Direction): number {
  return COMPOSITES.includes(direction) ? 2 : Number(direction === 'old-data');
}

function candidatesOf(schedules: readonly ServiceSchedule[], parent: string): Candidate[] {
  return schedules.map((schedule, index) => ({
    schedule,
    cost: schedule.deviations.length,
    stage: STAGE.likely,
    rank: 0,
    path: childPath(parent, index),
  }));
}
