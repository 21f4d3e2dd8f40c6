/**
 * The search of one plan, which a test and each case of a scan share. It runs the serial orders, the likely schedules with
 * one deviation, the others with one, and then those with two. The first failure is therefore already small. Testbeds take
 * schedules from one sequence, and the earliest failure in it wins, so the result does not depend on their number.
 */

import { fingerprint } from '../../../kernel/canonical-json.ts';
import { itemAt } from '../../../kernel/invariant.ts';
import type { ExploredRun, Explorer } from '../execution/explorer.ts';
import type { Housekeeping } from '../execution/housekeeping.ts';
import { QUIET_MS_MAX } from '../execution/progress.ts';
import type { DeviationKind, ServiceRun, ServiceSchedule } from '../model/schedule.ts';
import { isFault, topologyFaultOf } from '../model/schedule.ts';
import type { SerialResult, ServicePlan } from '../model/service-plan.ts';
import { canShareReplica, serialOrders } from '../model/service-plan.ts';
import type { DataSample } from '../oracles/data-changes.ts';
import { sampleData } from '../oracles/data-changes.ts';
import { fieldsToRemember, findRegression, orderName } from '../oracles/remembered-results.ts';
import type { Result } from './confirm.ts';
import { confirm, needsTwoReplicas, stabilize, withoutNeedlessFaults } from './confirm.ts';
import { Equivalence } from './equivalence.ts';
import type { Emit, SearchEvent } from './events.ts';
import type { Candidate } from './frontier.ts';
import { STAGE, scheduleKey } from './frontier.ts';
import { Planner } from './planner.ts';
import type { AttemptOptions, RunnerContext } from './runner.ts';
import { isPassed, Runner } from './runner.ts';
import type { SearchCheckpoint } from './search-record.ts';
import { SearchRecord } from './search-record.ts';
import { hasFirstUseWork, hasOtherWrites, warmUp } from './warm-up.ts';

const COST_MAX = 2;
const A_DAY = { horizonMs: QUIET_MS_MAX };

export interface SearchOptions extends Pick<RunnerContext, 'noteOf' | 'idleWork' | 'recovery' | 'spare'> {
  readonly faults: readonly DeviationKind[];
  /** `quick` stops after the likely schedules. */
  readonly depth: 'quick' | 'full';
  /** Every shard runs the serial orders. `index` starts at 1. */
  readonly shard?: { readonly index: number; readonly count: number } | undefined;
  readonly resume?: SearchCheckpoint | undefined;
  /** Whether another schedule with this many deviations may start. */
  readonly hasBudget: (deviations: number, started: number) => boolean;
  readonly onEvent: (event: SearchEvent, record: SearchRecord) => void;
  /** Selects the schedules to run. */
  readonly isWanted?: (schedule: ServiceSchedule) => boolean;
  /** The actions differ only in their user. */
  readonly isSymmetric?: boolean | undefined;
  /** Makes the search continue after a finding. A known violation is not confirmed. */
  readonly isKnown?: (run: ServiceRun) => boolean;
  /** The variants of the serial orders that are left out. */
  readonly skips?: readonly ('shared-replica' | 'exact-clock')[];
  /** Skips the schedules that are equivalent to another. The statements must name everything that the requests change. */
  readonly skipsEquivalent?: boolean;
  /** The work of the requests whose repetition on the same processes changed nothing. It is shared between searches. */
  readonly repeatable?: Set<string> | undefined;
  /** Is called instead of restarting the processes for each schedule, if they remember earlier ones. */
  readonly onMemory?: ((cold: ServiceRun, warm: ServiceRun) => void) | undefined;
}

export class Search {
  readonly record: SearchRecord;
  readonly runner: Runner;
  readonly orders: readonly ServiceSchedule[];
  readonly plan: ServicePlan;
  private readonly options: SearchOptions;
  private readonly exactOrders = new Set<string>();
  private planner: Planner | undefined;
  private equivalence: Equivalence | undefined;
  private started = 0;

  constructor(plan: ServicePlan, housekeeping: Housekeeping, options: SearchOptions) {
    this.plan = plan;
    this.options = options;
    this.record = new SearchRecord(plan, options.depth);
    const { noteOf, idleWork, recovery, spare } = options;
    this.runner = new Runner({
      plan,
      housekeeping,
      record: this.record,
      emit: this.emit,
      noteOf,
      idleWork,
      recovery,
      spare,
    });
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

  readonly emit: Emit = (event) => {
    this.record.apply(event);
    this.options.onEvent(event, this.record);
  };

  async runFirst(explorer: Explorer): Promise<ExploredRun> {
    const { plan, runner } = this;
    const order = itemAt(this.orders, 0);
    const sample = async (): Promise<DataSample | undefined> =>
      plan.checks.length > 0 ? sampleData(explorer.testbed) : undefined;
    const initial = await sample();
    let run = await runner.attempt(explorer, order, A_DAY);
    // A request may wait for a job that the jumps have skipped.
    if (run.unanswered !== undefined) run = await runner.attempt(explorer, { ...order, isExact: true }, A_DAY);
    this.emit({ type: 'began', run, data: [initial, await sample()] });
    return run;
  }

  /** Fills the frontier, and returns the orders that passed. Returns undefined if one failed, or the budget ended. */
  async runSerialOrders(explorer: Explorer, first: ExploredRun): Promise<ServiceRun[] | undefined> {
    const { plan, record, runner, options, emit } = this;
    const { run: cold } = await this.resolve(explorer, first, A_DAY);
    const clock = cold.schedule.isExact && { isExact: true as const };
    const warm = isPassed(cold) ? await this.warmUp(explorer, cold) : cold;
    const resolve = async (schedule: ServiceSchedule, isProbe = false): Promise<ServiceRun> =>
      (await this.resolve(explorer, await runner.attempt(explorer, schedule, { ...A_DAY, isProbe }), A_DAY)).run;
    const runs: ServiceRun[] = [];
    for (const [index, order] of this.orders.entries()) {
      if (index > 0 && !options.hasBudget(0, this.started)) return undefined;
      let run = index === 0 ? warm : await resolve({ ...order, ...clock });
      if (isPassed(run) && hasOtherWrites(plan, run, [cold, warm, ...runs])) run = await this.warmUp(explorer, run);
      else if (isPassed(run) && hasFirstUseWork(run, cold, warm)) run = await resolve(run.schedule);
      emit({ type: 'horizon', ms: run.longestDelayMs });
      emit({ type: 'schedule', run: await this.checkRemembered(explorer, run), cost: 0, index: this.started++ });
      if (record.failure !== undefined) return undefined;
      if (isPassed(run)) runs.push(run);
    }

    // A scheduler may skip a job that is late, and that job may be the one with the bug.
    const exact =
      clock || options.skips?.includes('exact-clock') ? warm : await resolve({ ...warm.schedule, isExact: true }, true);
    if (!isPassed(exact) && exact !== warm) emit({ type: 'schedule', run: exact, cost: 0, index: this.started++ });
    if (record.failure !== undefined) return undefined;
    emit({ type: 'horizon', ms: exact.longestDelayMs });
    emit({ type: 'exhausted', cost: 0 });
    this.planner = new Planner(
      { plan, faults: options.faults, polls: runner.context.housekeeping.polls },
      runs,
      options.isSymmetric,
    );
    if (options.skipsEquivalent) this.equivalence = new Equivalence(plan, runs);
    this.fillFrontier(this.planner.initial([exact, { ...cold, schedule: { ...cold.schedule, isCold: true } }]));
    return runs;
  }

  /** Runs the frontier until it is empty or the budget ends. Another call continues it. */
  async explore(first: Explorer, others: readonly Promise<Explorer | undefined>[] = []): Promise<void> {
    const { record, options } = this;
    const { frontier } = record;
    const mayStart = (candidate: Candidate | undefined): boolean =>
      candidate !== undefined &&
      (record.failure === undefined || options.isKnown !== undefined) &&
      options.hasBudget(candidate.cost, this.started);
    for (;;) {
      this.removeEquivalent();
      if (frontier.count(record.lastStage) === 0) this.emit({ type: 'exhausted', cost: 1 });
      const queue = frontier.generation(options.depth === 'quick' ? STAGE.likely : STAGE.beyond).reverse();
      if (!mayStart(queue.at(-1))) break;
      const work = async (explorer: Explorer | undefined): Promise<undefined> => {
        while (explorer !== undefined && mayStart(queue.at(-1)))
          await this.runCandidate(explorer, itemAt(queue.splice(-1), 0));
      };
      const main = work(first);
      await Promise.all([main, ...others.map(async (other) => work(await Promise.race([other, main])))]);
    }
    if (frontier.count(STAGE.beyond) === 0 && !frontier.isTruncated) this.emit({ type: 'exhausted', cost: 2 });
  }

  /** Runs one schedule `runs` times on fresh processes, instead of a search. */
  async replay(explorer: Explorer, first: ServiceRun, scenario: ServiceSchedule, runs: number): Promise<void> {
    const { plan, record, runner, emit } = this;
    const serial = [plan.checks.length === 0 ? await this.warmUp(explorer, first) : first];
    // An error counts as the result of a race only if no serial order has it.
    if (!scenario.deviations.some(isFault) || topologyFaultOf(scenario))
      for (const order of this.orders.slice(1)) serial.push(await runner.attempt(explorer, order));
    emit({ type: 'replaying', runs });
    for (const each of serial) {
      const run = await this.checkRemembered(explorer, each);
      if (run !== each) return emit({ type: 'schedule', run, cost: 0, index: 0 });
    }
    const options = { needsFresh: true, isConfirming: true, ...(scenario.deviations.length === 0 && A_DAY) };
    for (let index = 0; index < runs; index++) {
      const attempt = await runner.attempt(explorer, scenario, options);
      const isFirstFailure = attempt.violation !== undefined && record.failure === undefined;
      const hasJumped = !scenario.isExact && attempt.events.some(({ kind }) => kind === 'clock');
      let run = isFirstFailure && hasJumped ? (await confirm(runner, explorer, attempt)).run : attempt;
      if (isFirstFailure && run.violation !== undefined) run = await withoutNeedlessFaults(runner, explorer, run);
      emit({ type: 'schedule', run, cost: 0, index });
    }
    return emit({ type: 'exhausted', cost: 0 });
  }

  /** Emits a confirmed violation as a finding. */
  async report(explorer: Explorer, failing: ServiceRun): Promise<void> {
    const run = await withoutNeedlessFaults(this.runner, explorer, failing);
    const isSchedule = run.violation?.kind !== 'regression';
    const serialResults = this.options.isKnown && (await this.resultsToRemember(explorer, run));
    this.emit({
      type: 'finding',
      run,
      serialResults,
      needsTwoReplicas: isSchedule && (await needsTwoReplicas(this.runner, explorer, run)),
    });
  }

  async resultsToRemember(explorer: Explorer, failing: ServiceRun): Promise<ServicePlan['serialResults']> {
    return this.plan.checks.length > 0 ? undefined : this.measure(explorer, () => fieldsToRemember(failing, this.plan));
  }

  /** Measures the fields of each order's template, for a saved test to remember. */
  async measure(
    explorer: Explorer,
    templateOf: (order: string) => SerialResult | undefined,
  ): Promise<Record<string, SerialResult>> {
    const results: Record<string, SerialResult> = {};
    for (const order of this.orders.filter(({ isShared }) => !isShared)) {
      const template = templateOf(orderName(order));
      if (template !== undefined) results[orderName(order)] = await this.runner.measure(explorer, order, template);
    }
    return results;
  }

  private async checkRemembered(explorer: Explorer, run: ServiceRun): Promise<ServiceRun> {
    const remembered = this.plan.serialResults?.[orderName(run.schedule)];
    if (remembered === undefined || run.schedule.isShared || run.outcome === undefined || !isPassed(run)) return run;
    const mismatch = findRegression(await this.runner.measure(explorer, run.schedule, remembered), remembered);
    return mismatch === undefined ? run : { ...run, violation: { ...mismatch, when: 'serial' } };
  }

  private async resolve(explorer: Explorer, first: ExploredRun, options?: AttemptOptions): Promise<Result> {
    const run = await stabilize(this.runner, explorer, first, options);
    return run.violation === undefined || this.options.isKnown?.(run) ? { run } : confirm(this.runner, explorer, run);
  }

  private async warmUp(explorer: Explorer, cold: ServiceRun): Promise<ServiceRun> {
    const { plan, record, runner, options } = this;
    if (record.restartReason !== undefined) return cold;
    const repeat = (): Promise<ServiceRun> =>
      runner.attempt(explorer, cold.schedule, plan.checks.length > 0 ? A_DAY : {});
    const { warm, restartReason: reason } = await warmUp(plan, cold, repeat, options.repeatable);
    if (reason !== undefined) options.onMemory?.(cold, warm);
    if (reason === undefined || options.onMemory) return warm;
    this.emit({ type: 'restart', reason, isPermanent: true });
    return cold;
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
    else for (const candidate of candidates.filter(isOwn)) record.frontier.add(candidate);
    const delegated = bounded.flatMap((each) => (isOwn(each) ? [] : each.schedule.deviations.map(({ kind }) => kind)));
    this.emit({ type: 'planned', digest, delegated });
  }

  private readonly isWanted = ({ schedule }: Candidate): boolean => this.options.isWanted?.(schedule) ?? true;

  private async runCandidate(explorer: Explorer, candidate: Candidate): Promise<void> {
    const { record, runner, options, planner } = this;
    const { frontier } = record;
    if (this.equivalence?.covers(candidate.schedule)) return frontier.remove(candidate);
    const index = this.started++;
    const horizon = candidate.schedule.deviations.length === 0 ? A_DAY : {};
    const { run, needsExactClock } = await this.resolve(
      explorer,
      await runner.attempt(explorer, candidate.schedule, horizon),
      horizon,
    );
    if (run.violation !== undefined && options.isKnown !== undefined) {
      if (options.isKnown(run)) this.emit({ type: 'recurrence', run });
      else await this.report(explorer, run);
    }
    frontier.remove(candidate);
    if (needsExactClock) return this.addExactOrder(candidate);
    if (run.pending === undefined && run.missed.length === 0) this.equivalence?.add(run);
    frontier.isTruncated ||= options.depth === 'quick' || !options.hasBudget(COST_MAX, this.started);
    const costMax = frontier.isTruncated ? Math.max(1, candidate.cost) : COST_MAX;
    const children =
      planner && isPassed(run) && run.missed.length === 0 ? planner.childrenOf(run, candidate, costMax) : [];
    for (const child of children.filter(this.isWanted)) frontier.add(child);
    const isLeaf = children.every(({ stage }) => stage > record.lastStage);
    this.emit({ type: 'schedule', run, cost: candidate.cost, index, candidate, isLeaf });
  }

  private removeEquivalent(): void {
    const { frontier } = this.record;
    for (const candidate of this.equivalence ? frontier.list(STAGE.likely) : [])
      if (this.equivalence?.covers(candidate.schedule)) frontier.remove(candidate);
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
