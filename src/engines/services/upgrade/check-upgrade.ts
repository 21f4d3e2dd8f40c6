/** Gives the rollouts of an upgrade to the search: those of its order, of a rollback, and of other orders. */

import { fingerprint } from '../../../kernel/canonical-json.ts';
import { Inconclusive } from '../../../kernel/testbed.ts';
import type { Executor } from '../execution/executor.ts';
import { covers } from '../findings/finding-id.ts';
import { symptomOf } from '../findings/upgrade-symptom.ts';
import type { Incompatibility } from '../model/rollout.ts';
import { asRollout, type RolloutRun } from '../model/rollout-run.ts';
import { isPassed, type ServiceSchedule, workOf } from '../model/schedule.ts';
import { type Order, testbedOf } from '../model/upgrade-plan.ts';
import {
  type Direction,
  directionsOf,
  REPEATED_MIGRATION,
  ROLLBACK,
  RolloutPlanner,
  scheduleOf,
} from '../plans/rollouts.ts';
import { type Candidate, childPath, STAGE, scheduleKey } from '../search/frontier.ts';
import { A_DAY, Search } from '../search/search.ts';
import { preemptionsOf, racingRequests } from './races.ts';
import { boundariesOf, onlyVersionsOf } from './references.ts';
import { type Assessment, addResult, type DirectionResult, statusOf, type UpgradeRecord } from './upgrade-record.ts';

const ORDERS = (['first', 'last', 'offline'] as const).flatMap((migration) =>
  [false, true].map((hasWorkersFirst): Order => ({ migration, hasWorkersFirst })),
);
/** The other directions include these, and would only repeat their failure. */
const PREREQUISITES: readonly Direction[] = ['old-code-new-schema', 'new-code-old-schema', 'old-jobs'];
/** One rollout of each runs before all others, the likeliest failure first. */
const FIRST_PASS: readonly Direction[] = ['old-code-new-schema', 'new-code-old-schema', 'old-data'];
/** These include the other directions. */
const COMPOSITES: readonly Direction[] = ['alternating', 'live-migration'];

export interface UpgradeOptions {
  readonly executor: Executor;
  readonly others: readonly Promise<Executor | undefined>[];
  readonly accepted: readonly string[];
  /** Gets the number of rollouts that have started in this call. */
  readonly hasBudget: (started: number) => boolean;
  readonly onProgress: (direction: Direction) => void;
}

export class UpgradeCheck {
  private readonly record: UpgradeRecord;
  private readonly options: UpgradeOptions;
  /** Orders share batches of rollouts, which run only once. */
  private readonly results = new Map<string, DirectionResult>();

  constructor(record: UpgradeRecord, options: UpgradeOptions) {
    this.record = record;
    this.options = options;
  }

  /** The results so far stay valid if this throws `Inconclusive`. */
  async run(): Promise<void> {
    const { record } = this;
    const { order } = record.plan;
    const hasTraffic = record.plan.roundLength > 0;
    await this.assess(record.deployment, order, hasTraffic ? directionsOf(order) : ['old-data'], true);
    const [first] = record.deployment.results;
    if (first?.problem?.run.abort?.step === 'migration') {
      const { result } = await this.options.executor.run(record.plan.base, scheduleOf(REPEATED_MIGRATION), {
        ...A_DAY,
        purpose: 'comparison',
      });
      record.isUnrepeatable = asRollout(result).abort !== undefined;
    }
    if (!hasTraffic) return;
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
    const { plan, references } = this.record;
    const planner = new RolloutPlanner(plan, order, boundariesOf(plan, references), onlyVersionsOf(plan, references));
    const { results } = assessment;
    const failures = (): DirectionResult[] => results.filter(({ problem }) => problem?.status === 'violated');
    for (const [direction, isFirstPass] of stagesOf(directions)) {
      const isDecided = failures().some(
        (each) =>
          !listsAll ||
          each.problem?.run.abort ||
          PREREQUISITES.includes(each.direction) ||
          COMPOSITES.includes(direction),
      );
      // The report needs the observation of the migration, whatever the verdict is.
      if (isDecided && !(listsAll && isFirstPass)) break;
      for (const batch of this.batchesOf(direction, isFirstPass, planner, order)) {
        if (failures().some((each) => each.direction === direction)) break;
        const key = fingerprint(batch).slice(0, 12);
        const result = this.results.get(key) ?? (await this.search(direction, batch, key));
        this.results.set(key, result);
        addResult(assessment, result);
      }
    }
    assessment.isComplete = true;
  }

  private *batchesOf(
    direction: Direction,
    isFirstPass: boolean,
    planner: RolloutPlanner,
    order: Order,
  ): Generator<ServiceSchedule[]> {
    const { plan, references, migration } = this.record;
    if (direction === 'live-migration') {
      const requests = references[planner.liveVersion].second.requests.slice(0, plan.roundLength).map(workOf);
      return yield* racingRequests(requests, [...migration.values()], plan.depth).map((index) => planner.races(index));
    }
    const schedules = planner.rolloutsOf(direction).map((rollout) => scheduleOf(rollout));
    if (isFirstPass) return yield schedules.slice(0, 1);
    // Without a migration, the rollouts of the other directions cover the remaining boundaries at a lower cost.
    const isCovered = migration.size === 0 && !this.record.startupMigration && order.migration !== 'offline';
    if (direction !== 'old-data' || !isCovered) yield schedules.slice(Number(FIRST_PASS.includes(direction)));
  }

  private async search(direction: Direction, batch: readonly ServiceSchedule[], key: string): Promise<DirectionResult> {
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
    await search.explore(options.executor, options.others);
    const { failure, unconfirmed, levels, schedules } = search.record;
    if (failure)
      return {
        direction,
        rollouts: resumed + failure.index + 1,
        problem: { status: 'violated', run: asRollout(failure.run) },
      };
    if (!search.record.level(1).isExhausted)
      throw new Inconclusive(
        'search/stopped',
        'The budget ended before the last rollout: raise or remove seconds and schedules.',
      );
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

/** Each rollout of `old-data` restarts everything, so all but its first follow the directions that share their processes. */
function stagesOf(directions: readonly Direction[]): (readonly [Direction, isFirstPass: boolean])[] {
  const rankOf = (direction: Direction): number =>
    COMPOSITES.includes(direction) ? 2 : Number(direction === 'old-data');
  return [
    ...FIRST_PASS.filter((each) => directions.includes(each)).map((each) => [each, true] as const),
    ...directions.toSorted((a, b) => rankOf(a) - rankOf(b)).map((each) => [each, false] as const),
  ];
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
