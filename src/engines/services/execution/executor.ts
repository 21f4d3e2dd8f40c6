/**
 * Runs plans on one testbed, for tests, scans and upgrades, and enters all work in the ledger. Its shortcuts are in `reuse`
 * and `time`. `confirmation` repeats any result but a pass without them.
 */

import { FailureError } from '../../../kernel/failure.ts';
import { invariant, itemAt } from '../../../kernel/invariant.ts';
import { Inconclusive, type Testbed, type Testbeds } from '../../../kernel/services/testbed.ts';
import { affects } from '../model/conflicts.ts';
import {
  backgroundWorkOf,
  type Exchange,
  effectsOf,
  exchangesOf,
  type ServiceRun,
  type ServiceSchedule,
  senderOf,
  workOf,
} from '../model/schedule.ts';
import type { ServicePlan } from '../model/service-plan.ts';
import { hasBroker } from '../model/store-views.ts';
import type { UpgradePlan } from '../model/upgrade-plan.ts';
import { findEscapeObstacle } from '../oracles/escapes.ts';
import { runIdlePeriod } from './deployment/boot.ts';
import { type Deployment, ExecutorContext, type ExecutorOptions, type RunRequest } from './deployment/deployment.ts';
import { RolloutDeployment } from './deployment/rollout-deployment.ts';
import { ServiceDeployment, type StartingPoint } from './deployment/service-deployment.ts';
import { Journal, type LedgerEvent, type Purpose } from './ledger.ts';
import { ProcessReuse, type Repeated, type ReuseOptions } from './reuse/process-reuse.ts';
import type { RunOptions } from './scheduling/execution.ts';
import { pathsOf } from './time/deferred-work.ts';
import { type Footprint, IdleWork } from './time/idle-work.ts';
import { MINUTE_MS, QUIET_MS_MAX } from './time/progress.ts';

const NO_ACTIONS = { order: [], deviations: [] };
/** One jump fires every weekly and monthly timer. The further ones let a worker fetch the job that such a timer enqueues. */
const LOOKAHEAD_JUMPS_MS = [32 * 24 * 60 * MINUTE_MS, MINUTE_MS, MINUTE_MS];

export type ExecuteOptions = RunOptions & ReuseOptions;
export type Executed = Repeated<ServiceRun>;

/** The work that follows the end of a run. */
export interface Lookahead extends Pick<ServiceRun, 'calls'> {
  readonly exchanges: readonly Exchange[];
}

export class Executor {
  readonly testbed: Testbed;
  readonly context: ExecutorContext;
  private readonly deployment: Deployment;
  private readonly reuse: ProcessReuse;

  static async open(plan: ServicePlan, testbeds: Pick<Testbeds, 'open'>, options: ExecutorOptions): Promise<Executor> {
    const context = new ExecutorContext(options);
    const deployment = new ServiceDeployment(plan, await openTestbed(testbeds, context), context);
    const executor = new Executor(deployment, context, 'plain');
    await executor.measure('preparation', 'startup', () => deployment.open());
    await executor.measure('run', 'idle', () => deployment.learnHousekeeping());
    return executor;
  }

  static async openUpgrade(
    plan: UpgradePlan,
    testbeds: Pick<Testbeds, 'open'>,
    context: ExecutorContext,
  ): Promise<Executor> {
    return new Executor(new RolloutDeployment(plan, await openTestbed(testbeds, context), context), context);
  }

  private constructor(deployment: Deployment, context: ExecutorContext, unused?: 'plain' | 'traced') {
    this.deployment = deployment;
    this.testbed = deployment.testbed;
    this.context = context;
    this.reuse = new ProcessReuse(deployment, context, unused);
  }

  /** Hands an unused executor to a later call, whose plan has the same setup. */
  async adopt(plan: ServicePlan, options: ExecutorOptions): Promise<Executor> {
    this.context.options = options;
    if (await this.measure('preparation', 'startup', () => this.service().adopt(plan))) return this;
    return Executor.open(plan, { open: async () => this.testbed }, options);
  }

  /** Deploys the same service on another testbed. */
  async openAnother(testbed: Testbed, isTraced = false): Promise<Executor> {
    const deployment = this.service().copyTo(testbed);
    const executor = new Executor(deployment, this.context, isTraced ? 'traced' : 'plain');
    testbed.traceSources(isTraced);
    await executor.measure('preparation', 'startup', () => deployment.start());
    return executor;
  }

  /** The result lacks the scope if the run needs the work that this omits. The caller must then repeat it without one. */
  async run(plan: ServicePlan, wanted: ServiceSchedule, options: ExecuteOptions): Promise<Executed> {
    const { deployment, context, reuse } = this;
    const schedule: ServiceSchedule = context.options.isReference ? { ...wanted, isExact: true } : wanted;
    const { scope, isFirstUse = schedule.isCold ?? schedule.rollout?.isSingleVersion ?? false } = options;
    // Waiting for the timers of a run costs round trips only if an awake process polls. Each path then waits once.
    const learnsPaths =
      scope?.restMs !== undefined && [...context.housekeeping.senders].some((each) => !scope.suspended.includes(each));
    const waiting = learnsPaths && { horizonMs: QUIET_MS_MAX, timerlessPaths: new Set(context.timerlessPaths) };
    const unrelatedData = context.unrelatedData(options.expectedWork);
    const request = { ...options, plan, schedule, isFirstUse, unrelatedData, ...waiting };
    const executed = await reuse.run({
      request,
      perform: () => deployment.run(request),
      endOf: ({ violation, pending, escapes }) =>
        pending || findEscapeObstacle(escapes) ? undefined : `${violation?.check}`,
    });
    if (executed.result.scope !== scope) return executed;
    if (learnsPaths)
      for (const path of pathsOf(exchangesOf(executed.result.events), plan.workers)) context.timerlessPaths.add(path);
    if (!executed.isFresh && reuse.whyNoReuse()) return this.run(plan, wanted, options);
    if (!reuse.needsRestart(request)) return { ...executed, all: executed.all.filter((each) => each.scope === scope) };
    const result = { ...executed.result, snapshot: undefined };
    return { ...executed, result, all: [result] };
  }

  /** Continues the last run for a month. A broker needs too many steps for that. */
  async lookAhead(): Promise<Lookahead> {
    const { testbed } = this;
    if (hasBroker(testbed.spec)) return { exchanges: [], calls: [] };
    const earlier = testbed.calls().length;
    const { supervisor } = this.service().startingPoint;
    const exchanges = await this.measure('run', 'idle', () => runIdlePeriod(supervisor, LOOKAHEAD_JUMPS_MS));
    return { exchanges, calls: testbed.calls().slice(earlier) };
  }

  /** Sends requests after the setup. `send` may be called more than once. */
  async play<Result>(send: (start: StartingPoint) => Promise<Result>, isFirstUse = false): Promise<Result> {
    const perform = (): Promise<Result> => send(this.service().startingPoint);
    return itemAt(
      (await this.reuse.run({ request: { ...this.playRequest(), isFirstUse }, perform, endOf: () => '' })).all,
      0,
    );
  }

  /** Like `play`, for traffic that cannot be repeated. */
  async playOnce<Result>(send: (start: StartingPoint) => Promise<Result>): Promise<Result> {
    await this.reuse.prepare(this.playRequest());
    this.reuse.discard('they had served the recorded command');
    return this.measure('run', 'replay', () => send(this.service().startingPoint));
  }

  /** Whether the work changes data that processes cache, so that a later run on them can have a wrong result. */
  changesCachedData(work: readonly Exchange[]): boolean {
    return this.context.memory.staleCache(work) !== undefined;
  }

  /** Whether runs with this work are likely to cost a restart each. */
  isCostly(work: readonly Exchange[]): boolean {
    return this.context.memory.resemblesMemory(work);
  }

  /** Whether a run can omit background work. A broker would evict a suspended consumer. */
  canMerge(expectedWork: Footprint | undefined): boolean {
    return this.hasBackgroundWork(expectedWork) && !hasBroker(this.testbed.spec) && !this.context.options.isReference;
  }

  /**
   * Whether a scheduler may skip a job of this run after a jump. One that does not read the run's data has the same jobs
   * in every run, so the first day with the exact clock answers for all.
   */
  maySkipJobs(run: ServiceRun): boolean {
    const { housekeeping, skipsJobs = true, options } = this.context;
    const { workers } = this.service().firstPlan;
    const readsRun = (actor: string): boolean =>
      !housekeeping.producers.has(actor) &&
      effectsOf(workOf(run)).some((write) =>
        [...housekeeping.idle, ...housekeeping.scheduled].some((poll) => poll.actor === actor && affects(write, poll)),
      );
    const actors = [...new Set([...housekeeping.schedulers, ...housekeeping.scheduled.map(senderOf)])].filter((actor) =>
      this.context.needsJobsOf(actor, [{ work: workOf(run), delta: run.outcome }]),
    );
    return (
      options.isReference === true || actors.some((actor) => skipsJobs || !workers.includes(actor) || readsRun(actor))
    );
  }

  /** The workers that the footprint cannot affect. Returns undefined if no process at all accesses its data. */
  unaffectedBy(footprint: Footprint): string[] | undefined {
    if (!this.hasBackgroundWork()) return undefined;
    const { idleWork } = this.context;
    if (idleWork === undefined) return [];
    const unaffected = idleWork.unaffectedBy(footprint);
    const { workers } = this.service().firstPlan;
    return unaffected.length < workers.length || footprint.some((each) => idleWork.isPolled(each))
      ? unaffected
      : undefined;
  }

  /** Whether a job follows a run that lasted a day, or a poll could see its writes. */
  mayHaveJobs(run: ServiceRun): boolean {
    const trace = { work: workOf(run), delta: run.outcome };
    const polls = exchangesOf(run.events).filter(({ isSignificant }) => !isSignificant);
    const tables = Object.keys(run.outcome?.serials ?? {});
    const idle = new IdleWork(this.service().firstPlan, [...this.context.housekeeping.idle, ...polls], tables);
    return backgroundWorkOf(run).length > 0 || idle.isPolled(trace);
  }

  /** A stale scheduler that the work does not need stays silent. */
  private hasBackgroundWork(work?: Footprint): boolean {
    const { context } = this;
    const { senders, schedulers, exactSchedulers } = context.housekeeping;
    const isActive = (actor: string): boolean =>
      !schedulers.has(actor) || exactSchedulers.has(actor) || context.needsJobsOf(actor, work);
    return [...senders].some(isActive) || this.service().firstPlan.workers.length > 0;
  }

  private playRequest(): RunRequest & ReuseOptions {
    return { plan: this.service().firstPlan, schedule: NO_ACTIONS, horizonMs: 0, purpose: 'replay' };
  }

  private service(): ServiceDeployment {
    invariant(this.deployment instanceof ServiceDeployment, 'an upgrade runs only rollouts');
    return this.deployment;
  }

  private measure<Result>(type: LedgerEvent['type'], purpose: Purpose, work: () => Promise<Result>): Promise<Result> {
    return this.context.options.ledger.measure(type, purpose, this.deployment.journal, work);
  }
}

/** A service with a fixed port or lock file cannot run twice, and then the first testbed does all the work. */
export function openAdditional(open: () => Promise<Executor | undefined>): Promise<Executor | undefined> {
  const opening = open().catch((error: unknown) => {
    if (error instanceof FailureError || error instanceof Inconclusive) return undefined;
    throw error;
  });
  // The search may end before it awaits this testbed.
  opening.catch(() => {});
  return opening;
}

function openTestbed(testbeds: Pick<Testbeds, 'open'>, { options }: ExecutorContext): Promise<Testbed> {
  return options.ledger.measure('preparation', 'startup', new Journal(), () => testbeds.open());
}
