/**
 * Plans the search of a test or a case of a scan. It runs the serial orders, the likely schedules with one deviation, the
 * others with one, and then those with two. The first failure is therefore already small.
 */

import { fingerprint } from '../../../kernel/canonical-json.ts';
import { itemAt } from '../../../kernel/invariant.ts';
import type { AttemptOptions, JudgedRun } from '../execution/confirmation/runner.ts';
import { A_DAY } from '../execution/confirmation/runner.ts';
import type { Executor } from '../execution/executor.ts';
import type { DeviationKind, Exchange, ServiceRun, ServiceSchedule } from '../model/schedule.ts';
import { isFault, isPassed, topologyFaultOf } from '../model/schedule.ts';
import { canShareReplica, type SerialResult, type ServicePlan, serialOrders } from '../model/service-plan.ts';
import type { Mismatch } from '../model/violation.ts';
import { type OracleContext, RaceOracle } from '../oracles/race-oracle.ts';
import { fieldsToRemember, findRegression, orderName } from '../oracles/remembered-results.ts';
import { Equivalence } from './equivalence.ts';
import { type Candidate, scheduleKey } from './frontier.ts';
import { Planner } from './planner.ts';
import { Search, type SearchOptions } from './search.ts';
import type { SearchCheckpoint } from './search-record.ts';

export interface RaceOptions extends SearchOptions, Pick<OracleContext, 'sharedVariation'> {
  readonly faults: readonly DeviationKind[];
  /** Every shard runs the serial orders. `index` starts at 1. */
  readonly shard?: { readonly index: number; readonly count: number } | undefined;
  readonly resume?: SearchCheckpoint | undefined;
  /** The actions differ only in their user. */
  readonly isSymmetric?: boolean | undefined;
  /** The variants of the serial orders that are left out. `known-jobs` runs the exact clock only if a scheduler needs it. */
  readonly skips?: readonly ('shared-replica' | 'scheduled-jobs' | 'known-jobs')[];
  /** Skips the schedules that are equivalent to another. The statements must name everything that the requests change. */
  readonly skipsEquivalent?: boolean;
}

export type Repetition = Pick<RaceOptions, 'isFirstUse'>;

export class RaceSearch extends Search<RaceOracle, RaceOptions> {
  readonly orders: readonly ServiceSchedule[];

  constructor(plan: ServicePlan, options: RaceOptions) {
    super(plan, (emit) => new RaceOracle({ ...options, plan, emit }), options);
    const orders = serialOrders(plan.actions, ({ identity }) => identity).map((order) => ({ order, deviations: [] }));
    const [only, second] = plan.actions;
    // A later request can interrupt a job only in an order in which that job goes first.
    const racesJobs =
      plan.checks.length === 0 && plan.workers.length > 0 && second === undefined && (only?.requests.length ?? 0) > 1;
    const variants: Partial<ServiceSchedule>[] = [{}];
    if (canShareReplica(plan) && !options.skips?.includes('shared-replica')) variants.push({ isShared: true });
    if (racesJobs) variants.push({ isSpaced: true });
    this.orders = variants.flatMap((variant) => orders.map((order) => ({ ...order, ...variant })));
  }

  /** The options with which the search must be repeated, because its processes had cached data that some run writes. */
  successor(executor: Executor): Repetition | undefined {
    return !this.options.isFirstUse && this.runner.isProvisional(executor) ? { isFirstUse: true } : undefined;
  }

  async runFirst(executor: Executor, options: AttemptOptions = {}): Promise<JudgedRun> {
    const use = this.plan.checks.length > 0 ? 'samples' : undefined;
    const run = await this.runner.decide(executor, itemAt(this.orders, 0), { ...options, ...A_DAY, use });
    this.emit({ type: 'began', run });
    return run;
  }

  /** Fills the frontier, and returns the orders that passed. Returns undefined if one failed, or the budget ended. */
  async runSerialOrders(executor: Executor, first: JudgedRun): Promise<ServiceRun[] | undefined> {
    const { plan, record, runner, options, emit } = this;
    const { housekeeping, options: mode } = executor.context;
    const [runs, variants]: [ServiceRun[], ServiceRun[]] = [[], []];
    for (const [index, order] of this.orders.entries()) {
      if (index > 0 && !options.hasBudget(0, this.started)) return undefined;
      const run = await (index === 0
        ? runner.confirm(executor, first)
        : runner.run(executor, order, A_DAY, options.isKnown));
      emit({ type: 'horizon', ms: run.longestDelayMs });
      emit({ type: 'schedule', run: await this.checkRemembered(executor, run), cost: 0, index: this.started++ });
      if (record.failure !== undefined) return undefined;
      if (isPassed(run)) runs.push(run);
    }
    const timed =
      options.skips?.includes('scheduled-jobs') ||
      (options.skips?.includes('known-jobs') && !executor.maySkipJobs(first))
        ? undefined
        : await runner.findSkippedJobs(executor, runs[0] ?? first);
    if (timed !== undefined) {
      if (!isPassed(timed)) emit({ type: 'schedule', run: timed, cost: 0, index: this.started++ });
      if (record.failure !== undefined) return undefined;
      emit({ type: 'horizon', ms: timed.longestDelayMs });
      variants.push(timed);
    }
    if (first.coldEvents)
      variants.push({ ...first, events: first.coldEvents, schedule: { ...first.schedule, isCold: true } });
    emit({ type: 'exhausted', cost: 0 });
    // A test may be about the queue itself, whereas a scan is about its jobs.
    const isBookkeeping = (each: Exchange): boolean =>
      plan.usage !== undefined && plan.workers.includes(each.actor) && housekeeping.isBookkeeping(each);
    const planner = new Planner(
      { plan, faults: options.faults, polls: housekeeping.polls, isBookkeeping },
      runs,
      options.isSymmetric && !mode.isReference,
    );
    this.planner = planner;
    if (options.skipsEquivalent && !mode.isReference) this.equivalence = new Equivalence(plan, runs);
    this.fillFrontier(planner.initial(variants));
    return runs;
  }

  /** Runs one schedule `runs` times, instead of a search. */
  async replay(executor: Executor, first: ServiceRun, scenario: ServiceSchedule, runs: number): Promise<void> {
    const { record, runner, emit } = this;
    const serial = [first];
    // An error counts as the result of a race only if no serial order has it.
    if (!scenario.deviations.some(isFault) || topologyFaultOf(scenario))
      for (const order of this.orders.slice(1)) serial.push(await runner.attempt(executor, order));
    emit({ type: 'replaying', runs });
    for (const each of serial) {
      const run = await this.checkRemembered(executor, each);
      if (run !== each) return emit({ type: 'schedule', run, cost: 0, index: 0 });
    }
    const options: AttemptOptions = { use: 'report', ...(scenario.deviations.length === 0 && A_DAY) };
    for (let index = 0; index < runs; index++) {
      const isFirst = record.failure === undefined;
      let run: ServiceRun = await runner.replay(executor, scenario, options, isFirst);
      if (isFirst && run.violation !== undefined) run = await this.withoutNeedlessFaults(executor, run);
      emit({ type: 'schedule', run, cost: 0, index });
    }
    return emit({ type: 'exhausted', cost: 0 });
  }

  override async report(executor: Executor, failing: ServiceRun): Promise<void> {
    const run = await this.withoutNeedlessFaults(executor, failing);
    const serialResults = this.options.isKnown && (await this.resultsToRemember(executor, run));
    this.emit({ type: 'finding', run, serialResults });
  }

  async resultsToRemember(executor: Executor, failing: ServiceRun): Promise<ServicePlan['serialResults']> {
    return this.plan.checks.length > 0
      ? undefined
      : this.measure(executor, () => fieldsToRemember(failing, this.plan), failing);
  }

  /** Measures the fields of each order's template, for a saved test to remember. */
  async measure(
    executor: Executor,
    templateOf: (order: string) => SerialResult | undefined,
    failing?: ServiceRun,
  ): Promise<Record<string, SerialResult>> {
    const results: Record<string, SerialResult> = {};
    for (const order of this.orders.filter(({ isShared }) => !isShared)) {
      const template = templateOf(orderName(order));
      if (template !== undefined)
        results[orderName(order)] = await this.oracle.measure(
          order,
          template,
          this.runner.inquiry(executor, { use: 'report' }, failing),
        );
    }
    return results;
  }

  private async checkRemembered(executor: Executor, run: ServiceRun): Promise<ServiceRun> {
    const remembered = this.plan.serialResults?.[orderName(run.schedule)];
    if (remembered === undefined || run.schedule.isShared || run.outcome === undefined || !isPassed(run)) return run;
    const compare = async (options: AttemptOptions): Promise<Mismatch | undefined> =>
      findRegression(
        await this.oracle.measure(run.schedule, remembered, this.runner.inquiry(executor, options)),
        remembered,
      );
    // Only a difference is worth a restart.
    const mismatch = (await compare({})) && (await compare({ use: 'report' }));
    return mismatch === undefined ? run : { ...run, violation: { ...mismatch, when: 'serial' } };
  }

  private async withoutNeedlessFaults(executor: Executor, failing: ServiceRun): Promise<ServiceRun> {
    const { schedule, violation } = failing;
    const deviations = schedule.deviations.filter((deviation) => !isFault(deviation));
    // The serial orders of a search have already passed for a day.
    const isKnown = deviations.length === 0 && this.record.level(0).isExhausted;
    if (isKnown || deviations.length === schedule.deviations.length) return failing;
    const attempt = await this.runner.attempt(
      executor,
      { ...schedule, deviations },
      { ...A_DAY, purpose: 'confirmation' },
    );
    if (attempt.violation?.kind !== violation?.kind || attempt.violation?.check !== violation?.check) return failing;
    const run = await this.runner.confirm(executor, attempt);
    return run.violation === undefined ? failing : run;
  }

  /** A candidate's descendants stay in its shard. */
  private fillFrontier(all: readonly Candidate[]): void {
    const { record } = this;
    const { shard = { index: 1, count: 1 }, resume } = this.options;
    const candidates = all
      .filter(this.isWanted)
      .map((each) => (this.equivalence?.isAtLongCommit(each.schedule) ? { ...each, rank: 0 } : each));
    const isOwn = ({ schedule }: Candidate): boolean =>
      Number.parseInt(scheduleKey(schedule), 16) % shard.count === shard.index - 1;
    const bounded = candidates.filter(({ stage }) => stage <= record.lastStage);
    const digest = fingerprint(bounded.map(({ schedule }) => scheduleKey(schedule)).sort());
    if (resume?.planDigest === digest) record.restore(resume);
    else this.add(candidates.filter(isOwn));
    const delegated = bounded.flatMap((each) => (isOwn(each) ? [] : each.schedule.deviations.map(({ kind }) => kind)));
    this.emit({ type: 'planned', digest, delegated });
  }
}
