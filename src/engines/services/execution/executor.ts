/**
 * Runs plans on one testbed, for tests, scans and upgrades. It decides which runs reuse processes, jump over timers or
 * suspend workers, and enters all work in the ledger. runner.ts repeats any result but a pass without these shortcuts.
 */

import { FailureError } from '../../../kernel/failure.ts';
import { invariant, itemAt } from '../../../kernel/invariant.ts';
import { Inconclusive, type Testbed, type Testbeds } from '../../../kernel/testbed.ts';
import { type Exchange, exchangesOf, isFault, type ServiceRun, type ServiceSchedule } from '../model/schedule.ts';
import type { ServicePlan } from '../model/service-plan.ts';
import { storeViews } from '../model/store-views.ts';
import type { UpgradePlan } from '../model/upgrade-plan.ts';
import { findEscapeObstacle } from '../oracles/escapes.ts';
import { type Deployment, ExecutorContext, type ExecutorOptions, type RunRequest } from './deployment/deployment.ts';
import { RolloutDeployment } from './deployment/rollout-deployment.ts';
import { PreludeError, ServiceDeployment, type StartingPoint } from './deployment/service-deployment.ts';
import { Journal, type LedgerEvent, type Purpose } from './ledger.ts';
import type { Trace } from './reuse/process-memory.ts';
import type { RestBudget, RunOptions } from './scheduling/execution.ts';
import { type Footprint, FootprintExceeded, type IdleDay, IdleWork, idleDayOf } from './time/idle-work.ts';
import { QUIET_MS_MAX } from './time/progress.ts';

/** A prefork server has several processes to warm up. */
const RUNS_MAX = 5;
const NO_ACTIONS = { order: [], deviations: [] };

export interface ExecuteOptions extends RunOptions {
  readonly purpose: Purpose;
  /** The caller asks how processes behave that have served nothing but the setup. */
  readonly isFirstUse?: boolean;
  /** A run that does more throws `FootprintExceeded`. */
  readonly footprint?: Footprint | undefined;
}

export interface Executed<Result = ServiceRun> {
  readonly result: Result;
  /** The result and its valid repetitions, the coldest first. */
  readonly all: readonly Result[];
  readonly isFresh: boolean;
  /** A clause, present if the previous run left the processes or the stores unfit for this one. */
  readonly restartReason: string | undefined;
}

type Request = RunRequest & ExecuteOptions;

export class Executor {
  readonly testbed: Testbed;
  readonly context: ExecutorContext;
  private readonly deployment: Deployment;
  /** The processes have run nothing yet. If they are `traced`, they can confirm a violation. */
  private unused: 'plain' | 'traced' | undefined;
  private lastWork: readonly Exchange[] = [];
  private discardReason: string | undefined;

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

  private constructor(deployment: Deployment, context: ExecutorContext, unused?: Executor['unused']) {
    this.deployment = deployment;
    this.testbed = deployment.testbed;
    this.context = context;
    this.unused = unused;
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

  async run(plan: ServicePlan, wanted: ServiceSchedule, options: ExecuteOptions): Promise<Executed> {
    const { deployment, testbed, context } = this;
    const schedule: ServiceSchedule = context.options.isReference ? { ...wanted, isExact: true } : wanted;
    const { idleWork, suspended } = await this.suspension(options.footprint);
    const request = { ...options, plan, schedule, suspended };
    const perform = async (): Promise<ServiceRun> => {
      const run = await deployment.run(request);
      if (suspended.length === 0 || findEscapeObstacle(run.escapes)) return run;
      if (testbed.held().some((trip) => suspended.includes(trip.actor) && idleWork?.isMessage(trip)))
        this.discardReason = 'a worker had a message of an earlier schedule';
      if (this.discardReason || run.pending) throw new FootprintExceeded();
      return run;
    };
    const executed = await this.execute(request, perform, ({ violation, pending, escapes }) =>
      pending || findEscapeObstacle(escapes) ? undefined : `${violation?.check}`,
    );
    // This follows the repetitions, without which the processes would be unfit for another run.
    for (const { events, outcome } of executed.all)
      if (suspended.some((worker) => idleWork?.affects({ work: exchangesOf(events), delta: outcome }, worker)))
        throw new FootprintExceeded();
    if (!executed.isFresh && this.whyNoReuse()) return this.run(plan, wanted, options);
    if (!(this.whyNoReuse() ?? context.memory.memoryOf(this.lastWork, plan))) return executed;
    const result = { ...executed.result, snapshot: undefined };
    return { ...executed, result, all: [result] };
  }

  /** Sends requests after the setup. `send` may be called more than once. */
  async play<Result>(send: (start: StartingPoint) => Promise<Result>): Promise<Result> {
    const { all } = await this.execute(
      this.playRequest(),
      () => send(this.service().startingPoint),
      () => '',
    );
    return itemAt(all, 0);
  }

  /** Like `play`, for traffic that cannot be repeated. */
  async playOnce<Result>(send: (start: StartingPoint) => Promise<Result>): Promise<Result> {
    await this.prepare(this.playRequest());
    this.discardReason = 'they had served the recorded command';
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

  /** Whether a process that remembers the time of its next job may skip one that concerns the footprint's last request. */
  async hasScheduler(footprint: Footprint | undefined): Promise<boolean> {
    const { housekeeping } = this.context;
    const { idleWork } = await this.suspension(footprint);
    const { suspended } = await this.suspension(
      idleWork?.hasSkippedJobs(housekeeping) ? footprint : footprint?.slice(-1),
    );
    return [...housekeeping.schedulers].some((actor) => !suspended.includes(actor));
  }

  /** Whether some poll may access the writes. Learning that pays off in a scan, and for the rare polls after a kill. */
  async isPolled(trace: Footprint[number], isKill: boolean): Promise<boolean> {
    const { housekeeping, options } = this.context;
    if (!isKill && !options.acceptsProvisional) return true;
    if (housekeeping.senders.size === 0) return false;
    return (await this.idleWork(isKill ? 'sparse' : 'brief'))?.isPolled(trace) ?? true;
  }

  /** Repeats the work while it has new steps or the processes are cold. `endOf` is undefined for work without a result. */
  private async execute<Result>(
    request: Request,
    perform: () => Promise<Result>,
    endOf: (result: Result) => string | undefined,
  ): Promise<Executed<Result>> {
    const { plan, schedule, purpose, isFirstUse = schedule.isCold ?? schedule.rollout?.isReference } = request;
    const { memory } = this.context;
    const { journal } = this.deployment;
    const observe = (why: Purpose): Promise<Trace & { readonly result: Result }> =>
      this.measure('run', why, async () => {
        this.lastWork = journal.exchanges;
        const result = await perform();
        return { result, exchanges: journal.exchanges, end: `${endOf(result)}` };
      });
    const isFaultless = !schedule.deviations.some(isFault);
    let start = await this.prepare({ ...request, isFirstUse: isFirstUse === true });
    let last = await observe(purpose);
    if (isFaultless && memory.contradictsEarlierRuns(last.exchanges, plan) && !start.isFresh) {
      const used = last;
      start = await this.prepare({ ...request, purpose: 'repetition', isFirstUse: true });
      last = await observe('repetition');
      memory.compare(last, used, plan, true);
    }
    const traces = [last];
    // The points of a schedule are counted on warm processes. A fault may restart a process, which is then cold.
    const isCold = ({ exchanges }: Trace): boolean => isFaultless && memory.isCold(exchanges, plan);
    const isReusable = (): boolean =>
      !isFirstUse && endOf(last.result) !== undefined && !this.whyNoReuse() && !memory.memoryOf(last.exchanges, plan);
    while (traces.length < RUNS_MAX && isReusable() && (isCold(last) || memory.hasNewStep(last.exchanges, plan))) {
      this.discardReason = await this.measure('preparation', 'repetition', () => this.deployment.restore(request));
      if (this.discardReason !== undefined) break;
      const hasRestarted = journal.starts > 0;
      const again = await observe('repetition');
      memory.compare(last, again, plan, schedule.deviations.length === 0);
      if (!isReusable()) {
        this.lastWork = [...last.exchanges, ...again.exchanges];
        break;
      }
      last = again;
      traces.push(last);
      if (isCold(last) && (hasRestarted || journal.starts > 0 || traces.length === RUNS_MAX))
        memory.acceptAsWarm(last.exchanges, plan);
    }
    return {
      ...start,
      result: (traces.find((each) => !isCold(each)) ?? last).result,
      all: traces.map(({ result }) => result),
    };
  }

  private prepare(request: Request): Promise<Pick<Executed, 'isFresh' | 'restartReason'>> {
    const { plan, purpose, isFirstUse, isConfirming = false, suspended = [] } = request;
    const { deployment, unused, lastWork, context } = this;
    const needsFresh = (isFirstUse || context.options.isReference === true) && unused !== 'traced';
    const obstacle = this.whyNoReuse() ?? this.discardReason ?? context.memory.obstacleOf(lastWork, plan);
    const ofSuspended = lastWork.filter(({ actor }) => suspended.includes(actor));
    const areSuspendedFit = (this.discardReason ?? context.memory.obstacleOf(ofSuspended, plan)) === undefined;
    [this.unused, this.lastWork, this.discardReason] = [undefined, [], undefined];
    this.testbed.traceSources(isConfirming);
    return this.measure('preparation', purpose, async () => {
      try {
        if (needsFresh || (obstacle !== undefined && !unused)) {
          await deployment.deploy(areSuspendedFit ? request : { ...request, suspended: [] });
          return { isFresh: true, restartReason: needsFresh ? undefined : obstacle };
        }
        const restartReason = await deployment.restore(request);
        if (restartReason !== undefined) await deployment.deploy({ ...request, suspended: [] });
        return { isFresh: restartReason !== undefined || unused !== undefined, restartReason };
      } catch (error) {
        if (!(error instanceof PreludeError)) this.discardReason = 'a deployment had failed';
        throw error;
      }
    });
  }

  private whyNoReuse(): string | undefined {
    const { options, memory } = this.context;
    if (options.isReference) return 'this is the reference mode';
    return options.acceptsProvisional ? undefined : memory.staleCache();
  }

  private async suspension(
    footprint: Footprint | undefined,
  ): Promise<{ readonly idleWork?: IdleWork | undefined; readonly suspended: readonly string[] }> {
    // A broker evicts a suspended consumer.
    const hasBroker = storeViews(this.testbed.spec).some(([, { message }]) => message);
    const isPossible = footprint && !hasBroker && !this.context.options.isReference;
    const idleWork =
      isPossible && this.service().firstPlan.workers.length > 0 ? await this.idleWork('brief') : undefined;
    return { idleWork, suspended: idleWork?.unaffectedBy(footprint ?? []) ?? [] };
  }

  /** Observes a day without requests, once for all testbeds. Returns undefined if the timers cannot be followed. */
  private idleWork(restBudget: RestBudget): Promise<IdleWork | undefined> {
    const plan = this.service().firstPlan;
    const { idleWork, options } = this.context;
    const { idleDays = {} } = options;
    const observe = async (): Promise<IdleDay | undefined> => {
      const requestCounts = Object.fromEntries(plan.actions.map(({ actor }) => [actor, 0]));
      const schedule = { ...NO_ACTIONS, requestCounts, isExact: true } as const;
      const request = { plan, schedule, restBudget, horizonMs: QUIET_MS_MAX, purpose: 'idle' } as const;
      await this.prepare(request);
      const { events, pending, realTimePrograms } = await this.measure('run', 'idle', () =>
        this.deployment.run(request),
      );
      if (pending !== undefined || realTimePrograms.length > 0) return undefined;
      idleDays[restBudget] = idleDayOf(exchangesOf(events), Object.keys(await this.testbed.changes()));
      return idleDays[restBudget];
    };
    idleWork[restBudget] ??= Promise.resolve(idleDays[restBudget] ?? observe()).then(
      (day) => day && new IdleWork(plan, day),
    );
    return idleWork[restBudget];
  }

  private playRequest(): Request {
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
