/**
 * Searches the schedules of a service: the serial orders, the likely schedules with one deviation, the others with one,
 * and then those with two. The first failure is therefore already small. Testbeds take schedules from one sequence, and
 * the earliest failure in it wins, so the result does not depend on their number.
 */
import { fingerprint } from '../../../kernel/canonical-json.ts';
import { FailureError } from '../../../kernel/failure.ts';
import { itemAt } from '../../../kernel/invariant.ts';
import { Inconclusive, type Testbeds } from '../../../kernel/testbed.ts';
import { type ExploredRun, Explorer } from '../execution/explorer.ts';
import { sampleData } from '../oracles/data-changes.ts';
import { findObstacle } from '../oracles/requirements.ts';
import { SerialOutcomes } from '../oracles/serial-outcomes.ts';
import { canShareReplica, type ServicePlan } from '../plans/service-plan.ts';
import { type DeviationKind, isFault, type Outcome, type ServiceRun, type ServiceSchedule } from '../schedule.ts';
import { serialOrders } from './branching.ts';
import { type Candidate, STAGE, scheduleKey } from './frontier.ts';
import { Planner } from './planner.ts';
import { isPassed, Runner } from './runner.ts';
import { type SearchCheckpoint, SearchRecord } from './search-record.ts';
import { hasFirstUseWork, warmUp } from './warm-up.ts';

const COST_MAX = 2;
/** Most failures come early, and starting more testbeds would only delay them. */
const HEAD_START_MS = 1_000;

export interface SearchOptions {
  readonly faults: readonly DeviationKind[];
  /** `quick` stops after the likely schedules. */
  readonly depth: 'quick' | 'full';
  /** Every shard runs the serial orders. `index` starts at 1. */
  readonly shard?: { readonly index: number; readonly count: number } | undefined;
  readonly resume?: SearchCheckpoint | undefined;
  /** Replaces the search, and runs `runs` times. */
  readonly scenario: ServiceSchedule | undefined;
  readonly runs: number;
  readonly threads: number;
  /** Whether another schedule with this many deviations may start. */
  readonly hasBudget: (deviations: number, started: number) => boolean;
  readonly sleep: (ms: number) => Promise<void>;
  readonly onProgress: (record: SearchRecord) => void;
}

export async function searchService(
  plan: ServicePlan,
  testbeds: Testbeds,
  options: SearchOptions,
): Promise<SearchRecord> {
  const search = new Search(plan, testbeds, options);
  try {
    await search.run();
  } catch (error) {
    if (!(error instanceof Inconclusive)) throw error;
    search.record.obstacle = error.message;
  }
  return search.record;
}

class Search {
  readonly record: SearchRecord;
  private readonly plan: ServicePlan;
  private readonly testbeds: Testbeds;
  private readonly options: SearchOptions;
  private readonly runner: Runner;
  private readonly orders: readonly ServiceSchedule[];
  private readonly exactOrders = new Set<string>();
  private others: readonly Promise<Explorer | undefined>[] = [];
  private started = 0;

  constructor(plan: ServicePlan, testbeds: Testbeds, options: SearchOptions) {
    this.plan = plan;
    this.testbeds = testbeds;
    this.options = options;
    this.record = new SearchRecord(plan, options.depth);
    this.runner = new Runner(plan, this.record);
    const orders = serialOrders(plan.actions, ({ identity }) => identity).map((order) => ({ order, deviations: [] }));
    const isShared = canShareReplica(plan) && (options.scenario === undefined || options.scenario.isShared);
    this.orders = [...orders, ...(isShared ? orders.map((order) => ({ ...order, isShared: true as const })) : [])];
  }

  async run(): Promise<void> {
    const { record, runner, options } = this;
    const explorer = await this.open();
    runner.housekeeping = await explorer.learnHousekeeping();
    const initial = await sampleData(explorer.testbed);
    const first = await this.runFirst(explorer);
    if (record.obstacle !== undefined) return;
    record.coverage.addData(initial, await sampleData(explorer.testbed));
    if (options.scenario !== undefined) return this.replay(explorer, first, options.scenario);
    const planner = await this.runSerialOrders(explorer, first);
    if (planner !== undefined) await this.explore(explorer, planner);
    const { failure } = record;
    if (failure === undefined) return;
    record.failure = { ...failure, run: await runner.withoutNeedlessFaults(explorer, failure.run) };
    record.needsTwoReplicas = await runner.needsTwoReplicas(explorer, record.failure.run);
  }

  private async open(): Promise<Explorer> {
    return Explorer.open(this.plan, await this.testbeds.open(), this.options.sleep);
  }

  /** A service with a fixed port or lock file cannot run twice, and then the first testbed does all the work. */
  private openAdditional(warmUpSchedule: ServiceSchedule): Promise<Explorer | undefined> {
    const open = async (): Promise<Explorer | undefined> => {
      await this.options.sleep(HEAD_START_MS);
      if (this.record.unconfirmed.size > 0 || this.record.failure !== undefined) return undefined;
      const explorer = await this.open();
      if (this.record.restartReason === undefined) await this.runner.attempt(explorer, warmUpSchedule);
      return explorer;
    };
    const opening = open().catch((error: unknown) => {
      if (error instanceof FailureError || error instanceof Inconclusive) return undefined;
      throw error;
    });
    // The search may end before it awaits this testbed.
    opening.catch(() => {});
    return opening;
  }

  private async runFirst(explorer: Explorer): Promise<ExploredRun> {
    const { plan, record, runner } = this;
    const order = itemAt(this.orders, 0);
    let run = await runner.attempt(explorer, order);
    // A request may wait for a job that the jumps have skipped.
    if (run.unanswered !== undefined) run = await runner.attempt(explorer, { ...order, isExact: true });
    record.shown = run;
    record.horizonMs = run.longestDelayMs;
    record.obstacle = findObstacle(plan, run, explorer.testbed.demandsTls());
    return run;
  }

  /** Fills the frontier. Returns undefined if an order failed, or the budget ended. */
  private async runSerialOrders(explorer: Explorer, first: ExploredRun): Promise<Planner | undefined> {
    const { plan, record, runner, options } = this;
    const { run: cold } = await runner.resolve(explorer, first);
    const clock = cold.schedule.isExact && { isExact: true as const };
    if (isPassed(cold))
      this.others = Array.from({ length: options.threads - 1 }, () => this.openAdditional(cold.schedule));
    const warm = isPassed(cold) ? await this.warmUp(explorer, cold) : cold;
    const resolve = async (schedule: ServiceSchedule, isProbe = false): Promise<ServiceRun> =>
      (await runner.resolve(explorer, await runner.attempt(explorer, schedule, { isProbe }))).run;
    const runs: ServiceRun[] = [];
    for (const [index, order] of this.orders.entries()) {
      if (index > 0 && !options.hasBudget(0, this.started)) return undefined;
      let run = index === 0 ? warm : await resolve({ ...order, ...clock });
      if (isPassed(run) && hasFirstUseWork(run, cold, warm)) run = await resolve(run.schedule);
      record.add(run, 0, this.started++);
      options.onProgress(record);
      if (record.failure !== undefined) return undefined;
      if (isPassed(run)) runs.push(run);
    }
    // A scheduler may skip a job that is late, and that job may be the one with the bug.
    const exact = clock ? warm : await resolve({ ...warm.schedule, isExact: true }, true);
    if (!isPassed(exact) && exact !== warm) record.add(exact, 0, this.started++);
    if (record.failure !== undefined) return undefined;
    record.horizonMs = Math.max(exact.longestDelayMs, ...runs.map(({ longestDelayMs }) => longestDelayMs));
    await this.learnSerialOutcomes(
      explorer,
      runs.map(({ schedule }) => schedule),
    );
    record.level(0).isExhausted = true;
    const planner = new Planner({ plan, faults: options.faults, polls: runner.housekeeping.polls }, runs);
    this.fillFrontier(planner.initial([exact, { ...cold, schedule: { ...cold.schedule, isCold: true } }]));
    return planner;
  }

  private async warmUp(explorer: Explorer, cold: ServiceRun): Promise<ServiceRun> {
    const result = await warmUp(this.plan, cold, () => this.runner.attempt(explorer, cold.schedule));
    if ('warm' in result) return result.warm;
    this.record.restartReason = result.restartReason;
    return cold;
  }

  /** A candidate's descendants stay in its shard. */
  private fillFrontier(candidates: readonly Candidate[]): void {
    const { record } = this;
    const { shard = { index: 1, count: 1 }, resume, onProgress } = this.options;
    const keys = candidates.map(({ schedule }) => scheduleKey(schedule));
    record.planDigest = fingerprint(
      keys.filter((_, index) => itemAt(candidates, index).stage <= record.lastStage).sort(),
    );
    const isResumed = resume?.planDigest === record.planDigest;
    if (isResumed) record.restore(resume);
    for (const [index, candidate] of candidates.entries()) {
      const isOwn = Number.parseInt(itemAt(keys, index), 16) % shard.count === shard.index - 1;
      if (isOwn && !isResumed) record.frontier.add(candidate);
      if (!isOwn && candidate.stage <= record.lastStage)
        for (const { kind } of candidate.schedule.deviations) record.delegated.add(kind);
    }
    onProgress(record);
  }

  /** The second runs are on other processes, so that their ids and ports show as variation. */
  private async learnSerialOutcomes(explorer: Explorer, orders: readonly ServiceSchedule[]): Promise<void> {
    if (this.plan.checks.length > 0) return;
    const { horizonMs } = this.record;
    const outcomesOf = async (schedules: readonly ServiceSchedule[], startsFresh: boolean): Promise<Outcome[]> => {
      const outcomes: Outcome[] = [];
      for (const schedule of schedules) {
        const needsFresh = startsFresh && outcomes.length === 0;
        const { outcome, pending } = await this.runner.attempt(explorer, schedule, { needsFresh, horizonMs });
        if (outcome === undefined) throw new Inconclusive(`A serial order did not finish: ${pending}.`);
        outcomes.push(outcome);
      }
      return outcomes;
    };
    const spaced = orders.map((order) => ({ ...order, isSpaced: true as const }));
    this.record.serial = new SerialOutcomes(
      this.plan,
      await outcomesOf([...orders, ...spaced], false),
      await outcomesOf(orders, true),
    );
  }

  private async replay(explorer: Explorer, first: ServiceRun, scenario: ServiceSchedule): Promise<void> {
    const { plan, record, runner, options } = this;
    if (plan.checks.length === 0) await this.warmUp(explorer, first);
    // An error counts as the result of a race only if no serial order has it.
    else if (!scenario.deviations.some(isFault))
      for (const order of this.orders.slice(1)) await runner.attempt(explorer, order, { horizonMs: 0 });
    await this.learnSerialOutcomes(explorer, this.orders);
    record.repeats = options.runs;
    for (let index = 0; index < options.runs; index++) {
      const attempt = await runner.attempt(explorer, scenario, { needsFresh: true, isConfirming: true });
      const isFirstFailure = attempt.violation !== undefined && record.failure === undefined;
      const hasJumped = !scenario.isExact && attempt.events.some(({ kind }) => kind === 'clock');
      let run = isFirstFailure && hasJumped ? (await runner.confirm(explorer, attempt)).run : attempt;
      if (isFirstFailure && run.violation !== undefined) run = await runner.withoutNeedlessFaults(explorer, run);
      record.shown = run;
      record.add(run, 0, index);
      options.onProgress(record);
    }
    record.level(0).isExhausted = true;
  }

  private async explore(first: Explorer, planner: Planner): Promise<void> {
    const { record, options } = this;
    const { frontier } = record;
    const mayStart = (candidate: Candidate | undefined): boolean =>
      candidate !== undefined && record.failure === undefined && options.hasBudget(candidate.cost, this.started);
    for (;;) {
      record.level(1).isExhausted ||= frontier.count(record.lastStage) === 0;
      const queue = frontier.generation(options.depth === 'quick' ? STAGE.likely : STAGE.beyond).reverse();
      if (!mayStart(queue.at(-1))) break;
      const work = async (explorer: Explorer | undefined): Promise<undefined> => {
        while (explorer !== undefined && mayStart(queue.at(-1)))
          await this.runCandidate(explorer, itemAt(queue.splice(-1), 0), planner);
      };
      const main = work(first);
      await Promise.all([main, ...this.others.map(async (other) => work(await Promise.race([other, main])))]);
    }
    record.level(2).isExhausted = frontier.count(STAGE.beyond) === 0 && !frontier.isTruncated;
  }

  private async runCandidate(explorer: Explorer, candidate: Candidate, planner: Planner): Promise<void> {
    const { record, runner, options } = this;
    const { frontier } = record;
    const index = this.started++;
    const { run, needsExactClock } = await runner.resolve(explorer, await runner.attempt(explorer, candidate.schedule));
    frontier.remove(candidate);
    if (needsExactClock) return this.addExactOrder(candidate);
    record.add(run, candidate.cost, index, candidate);
    frontier.isTruncated ||= options.depth === 'quick' || !options.hasBudget(COST_MAX, this.started);
    const costMax = frontier.isTruncated ? Math.max(1, candidate.cost) : COST_MAX;
    if (isPassed(run) && run.missed.length === 0)
      for (const child of planner.childrenOf(run, candidate, costMax)) frontier.add(child);
    options.onProgress(record);
  }

  /** Searches the candidate's serial order again, with the exact clock. */
  private addExactOrder({ schedule, stage, path }: Candidate): void {
    const order = { ...schedule, deviations: [], isExact: true } as const;
    const known = this.exactOrders.size;
    if (stage === STAGE.beyond) this.record.frontier.isTruncated = true;
    else if (this.exactOrders.add(scheduleKey(order)).size > known)
      this.record.frontier.add({ schedule: order, cost: 0, stage, rank: 0, path });
  }
}
