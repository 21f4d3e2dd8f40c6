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
  workOf,
} from '../model/schedule.ts';
import type { ServicePlan } from '../model/service-plan.ts';
import { storeViews } from '../model/store-views.ts';
import type { UpgradePlan } from '../model/upgrade-plan.ts';
import { findEscapeObstacle } from '../oracles/escapes.ts';
import { type Deployment, ExecutorContext, type ExecutorOptions, type RunRequest } from './deployment/deployment.ts';
import { RolloutDeployment } from './deployment/rollout-deployment.ts';
import { ServiceDeployment, type StartingPoint } from './deployment/service-deployment.ts';
import { Journal, type LedgerEvent, type Purpose } from './ledger.ts';
import { ProcessReuse, type Repeated, type ReuseOptions } from './reuse/process-reuse.ts';
import type { RunOptions } from './scheduling/execution.ts';
import { pathsOf } from './time/deferred-work.ts';
import { type Footprint, IdleWork, idleDayOf } from './time/idle-work.ts';
import { QUIET_MS_MAX } from './time/progress.ts';

const NO_ACTIONS = { order: [], deviations: [] };

export type ExecuteOptions = RunOptions & ReuseOptions;
export type Executed = Repeated<ServiceRun>;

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
    const request = { ...options, plan, schedule, isFirstUse, ...waiting };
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

  /** Sends requests after the setup. `send` may be called more than once. */
  async play<Result>(send: (start: StartingPoint) => Promise<Result>): Promise<Result> {
    const perform = (): Promise<Result> => send(this.service().startingPoint);
    return itemAt((await this.reuse.run({ request: this.playRequest(), perform, endOf: () => '' })).all, 0);
  }

  /** Like `play`, for traffic that cannot be repeated. */
  async playOnce<Result>(send: (start: StartingPoint) => Promise<Result>): Promise<Result> {
    await this.reuse.prepare(this.playRequest());
    this.reuse.discard('they had served the recorded command');
    return this.measure('run', 'replay', () => send(this.service().startingPoint));
  }

  /** Whether a search of this run's requests counts only if it is repeated with `isFirstUse`. */
  isProvisional({ events }: ServiceRun): boolean {
    return this.context.memory.staleCache(exchangesOf(events)) !== undefined;
  }

  /** Whether runs with this work are likely to cost a restart each. */
  isCostly(work: readonly Exchange[]): boolean {
    return this.context.memory.resemblesMemory(work);
  }

  /** Whether a run can omit background work. A broker would evict a suspended consumer. */
  canMerge(): boolean {
    const hasBroker = storeViews(this.testbed.spec).some(([, { message }]) => message);
    return this.hasBackgroundWork() && !hasBroker && !this.context.options.isReference;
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
        housekeeping.idle.some((poll) => poll.actor === actor && affects(write, poll)),
      );
    return (
      options.isReference === true ||
      [...housekeeping.schedulers].some((actor) => skipsJobs || !workers.includes(actor) || readsRun(actor))
    );
  }

  /** The workers that the footprint cannot affect. Returns undefined if no process at all accesses its data. */
  async unaffectedBy(footprint: Footprint): Promise<string[] | undefined> {
    if (!this.hasBackgroundWork()) return undefined;
    const answerOf = (work: IdleWork): string[] | undefined => {
      const unaffected = work.unaffectedBy(footprint);
      const isRead = unaffected.length < plan.workers.length || footprint.some((each) => work.isPolled(each));
      return isRead ? unaffected : undefined;
    };
    const plan = this.service().firstPlan;
    // A day has all the statements of the idle period, so it is needed only to rule a process out.
    if (answerOf(this.idlePeriodOf(footprint))?.length === 0) return [];
    this.context.idleWork ??= this.observeIdleDay();
    const day = await this.context.idleWork;
    return day === undefined ? [] : answerOf(day);
  }

  /** Whether a job follows a run that lasted a day, or a poll could see its writes. */
  mayHaveJobs(run: ServiceRun): boolean {
    const trace = { work: workOf(run), delta: run.outcome };
    const polls = exchangesOf(run.events).filter(({ isSignificant }) => !isSignificant);
    return backgroundWorkOf(run).length > 0 || this.idlePeriodOf([trace], polls).isPolled(trace);
  }

  private idlePeriodOf(footprint: Footprint, polls: readonly Exchange[] = []): IdleWork {
    const tables = Object.keys(footprint[0]?.delta?.serials ?? {});
    return new IdleWork(this.service().firstPlan, idleDayOf([...this.context.housekeeping.idle, ...polls], tables));
  }

  private hasBackgroundWork(): boolean {
    return this.context.housekeeping.senders.size > 0 || this.service().firstPlan.workers.length > 0;
  }

  /** Returns undefined if the timers cannot be followed. */
  private async observeIdleDay(): Promise<IdleWork | undefined> {
    const plan = this.service().firstPlan;
    const { idleDays = {} } = this.context.options;
    if (idleDays.brief === undefined) {
      const requestCounts = Object.fromEntries(plan.actions.map(({ actor }) => [actor, 0]));
      const schedule = { ...NO_ACTIONS, requestCounts, isExact: true } as const;
      const request = {
        plan,
        schedule,
        pace: { kind: 'brief', untilMs: 0 },
        horizonMs: QUIET_MS_MAX,
        purpose: 'idle',
      } as const;
      await this.reuse.prepare(request);
      const day = await this.measure('run', 'idle', () => this.deployment.run(request));
      if (day.pending !== undefined || day.realTimePrograms.length > 0) return undefined;
      const exchanges = [...this.context.housekeeping.idle, ...exchangesOf(day.events)];
      idleDays.brief = idleDayOf(exchanges, Object.keys(await this.testbed.changes()));
    }
    return new IdleWork(plan, idleDays.brief);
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
