/** The processes of one version, with a snapshot after each part of the setup. */

import { FailureError, fail } from '../../../../kernel/failure.ts';
import type { Revert, Testbed } from '../../../../kernel/services/testbed.ts';
import { isOutage } from '../../model/deviations.ts';
import type { StoredData } from '../../model/outcome.ts';
import { statementsByRoute } from '../../model/routes.ts';
import { type Exchange, exchangesOf, type ServiceRun, senderOf } from '../../model/schedule.ts';
import type { ClientRequest, ServicePlan } from '../../model/service-plan.ts';
import { wrapperLines } from '../../model/source-lines.ts';
import { hasBroker } from '../../model/store-views.ts';
import { sampleData } from '../../oracles/data-changes.ts';
import { readStoredData } from '../../oracles/read-outcome.ts';
import { findViolation } from '../../oracles/run-checks.ts';
import { subtract } from '../../oracles/state-difference.ts';
import type { Session } from '../clients/build-request.ts';
import { Journal } from '../ledger.ts';
import { isRateLimited } from '../reuse/process-memory.ts';
import { Execution } from '../scheduling/execution.ts';
import { Scheduler } from '../scheduling/scheduler.ts';
import { HOURLY_JUMPS_MS, Housekeeping, IDLE_JUMPS_MS, LONG_IDLE_JUMPS_MS } from '../time/housekeeping.ts';
import { type Footprint, IdleWork } from '../time/idle-work.ts';
import { finishScheduledJobs, runExactDay } from '../time/scheduled-jobs.ts';
import {
  awaitStartup,
  type BootOptions,
  continueSetup,
  entriesOf,
  runIdlePeriod,
  runSetup,
  type Started,
  startFresh,
} from './boot.ts';
import type { Deployment, ExecutorContext, RunRequest } from './deployment.ts';
import type { Supervisor } from './supervisor.ts';

const SEEDED_JOBS = 'the workers had consumed seeded jobs';

/** A request of the plan's prelude failed. */
export class PreludeError extends Error {}

export interface StartingPoint {
  readonly supervisor: Supervisor;
  readonly session: Session;
  readonly housekeeping: Housekeeping;
}

interface Snapshot {
  /** The requests of the setup and the prelude that it includes. */
  readonly requests: readonly ClientRequest[];
  readonly session: Session;
  /** The exchanges since the snapshot before this one. */
  readonly work?: readonly Exchange[];
  /** Present if the testbed can return to the snapshot before this one. */
  readonly previous?: { readonly snapshot: Snapshot; readonly revert: Revert } | undefined;
  initialData?: StoredData;
}

interface State {
  readonly supervisor: Supervisor;
  snapshot: Snapshot;
  /** Present if the prelude has run after the snapshot. */
  prelude?: Pick<Snapshot, 'session' | 'work'> | undefined;
  isUsed?: true;
  last?: { readonly run: ServiceRun; readonly execution: Execution } | undefined;
}

interface RestoreOptions {
  /** The processes whose connections a fault may have broken. */
  readonly broken?: readonly string[];
  /** A run with jumps restarts no producer, and no scheduler that was silent while idle, such as a timer for connections. */
  readonly hasJumps?: boolean;
  /** The next run ends at its responses. */
  readonly omitsJobs?: boolean;
  /** The workers that the next run does not wake. */
  readonly suspended?: readonly string[];
  readonly expectedWork?: Footprint | undefined;
  /** All other processes restart, and a new snapshot keeps what their startup writes. */
  readonly survivors?: readonly string[] | undefined;
}

export class ServiceDeployment implements Deployment {
  readonly testbed: Testbed;
  readonly journal = new Journal();
  firstPlan: ServicePlan;
  private readonly context: ExecutorContext;
  private options: BootOptions;
  /** `open` or `start` assigns it. */
  private state!: State;
  /** The combinations of a command, a store and a fault from which a process has recovered. */
  private readonly recoveries = new Set<string>();

  constructor(plan: ServicePlan, testbed: Testbed, context: ExecutorContext, isLazy = false) {
    this.firstPlan = plan;
    this.testbed = testbed;
    this.context = context;
    this.options = { isLazy, hasFixedPhase: context.options.isScan, sleep: context.options.sleep };
  }

  /** The processes and the client's session, before the actions. */
  get startingPoint(): StartingPoint {
    const { supervisor, snapshot, prelude = snapshot } = this.state;
    return { supervisor, session: prelude.session, housekeeping: this.context.housekeeping };
  }

  private get plan(): ServicePlan {
    return this.state.supervisor.plan;
  }

  copyTo(testbed: Testbed): ServiceDeployment {
    return new ServiceDeployment(this.firstPlan, testbed, this.context, this.options.isLazy);
  }

  /** The first start decides how the later ones treat the workers. */
  async open(): Promise<void> {
    const { firstPlan: plan, testbed } = this;
    const { supervisor, seeds } = await this.boot(plan);
    // Workers that consume seeded jobs at startup would leave nothing to test.
    const isLazy =
      Object.values(await testbed.changes()).some(({ removed }) => removed.length > 0) ||
      subtract(seeds, await entriesOf(testbed)).length > 0 ||
      testbed.calls().some(({ method }) => method !== 'GET');
    this.options = { ...this.options, isLazy };
    if (!isLazy) this.context.memory.learnStartup(this.journal.exchanges);
    if (isLazy) this.journal.restartReason = SEEDED_JOBS;
    await (isLazy ? this.start(plan) : this.setUp(supervisor));
    await validateChecks(plan, testbed);
  }

  /** Continues `open` with another plan, whose setup is equal. Returns false if a process has exited meanwhile. */
  async adopt(plan: ServicePlan): Promise<boolean> {
    const { state } = this;
    if (state.supervisor.exits.size > 0) return false;
    this.firstPlan = plan;
    state.supervisor.plan = plan;
    state.snapshot = { ...state.snapshot, requests: plan.setup };
    await validateChecks(plan, this.testbed);
    return true;
  }

  async start(plan = this.firstPlan): Promise<void> {
    await this.setUp((await this.boot(plan)).supervisor);
  }

  async learnHousekeeping(): Promise<void> {
    const { plan, context } = this;
    const startMs = this.testbed.wallMs();
    const exchanges = await runIdlePeriod(this.state.supervisor, [...IDLE_JUMPS_MS, ...LONG_IDLE_JUMPS_MS]);
    const housekeeping = new Housekeeping(exchanges, plan.actions.length > 0);
    context.housekeeping = housekeeping;
    await this.learnScheduledJobs(startMs);
    // The replay of a scan needs working schedulers, because it reveals whether the requests depend on them.
    const hasJumps = exchanges.length > 0 && housekeeping.scheduled.length === 0;
    const obstacle = (await this.findSchedulers()) ?? (await this.rollBack({ hasJumps }));
    // A worker that has processed the seeded jobs may remember them.
    if (!this.options.isLazy && plan.actions.length > 0 && obstacle === undefined) return;
    this.journal.restartReason = obstacle ?? SEEDED_JOBS;
    await this.start();
  }

  /** Keeps a snapshot after the first plan's setup, so that a later plan can start there on the same processes. */
  async deploy(request: RunRequest, kept: readonly string[]): Promise<readonly string[]> {
    const used = await this.restartAllBut(kept, request);
    if (used.length === 0) await this.start({ ...request.plan, setup: this.firstPlan.setup });
    if ((await this.restore(request)) === undefined) return used;
    await this.start(request.plan);
    await this.restore(request);
    return [];
  }

  async restore(request: RunRequest): Promise<string | undefined> {
    const { state } = this;
    const { plan } = request;
    state.supervisor.plan = plan;
    const { isUsed } = state;
    const obstacle = isUsed && (await this.reset(request));
    if (obstacle !== undefined) return obstacle;
    Object.assign(state, { isUsed: true, last: undefined, prelude: undefined });
    await this.undoOverdueJobs();
    if (!(await this.extend(plan.setup, false))) return 'the setup failed on used processes';
    if (await this.extend(requestsBefore(plan), true)) return undefined;
    if (isUsed && state.prelude?.work?.some(isRateLimited)) return 'they had reached a rate limit';
    throw new PreludeError();
  }

  async run(request: RunRequest): Promise<ServiceRun> {
    const { state, startingPoint, testbed } = this;
    const before = request.use === 'samples' ? await sampleData(testbed) : undefined;
    const execution = new Execution(startingPoint, startingPoint.housekeeping, request.schedule, request);
    const run = await execution.run(await this.readInitialData());
    state.last = { run, execution };
    return {
      ...run,
      snapshot: state.snapshot,
      ...(request.use === 'samples' && { samples: [before, await sampleData(testbed)] }),
      ...(request.use === 'report' && { wrappers: this.wrappersOf(run) }),
    };
  }

  private wrappersOf({ events }: ServiceRun): string[] {
    const exchanges = [...(this.state.prelude?.work ?? []), ...exchangesOf(events)];
    for (let each: Snapshot | undefined = this.state.snapshot; each; each = each.previous?.snapshot)
      exchanges.unshift(...(each.work ?? []));
    return wrapperLines(statementsByRoute(exchanges));
  }

  /** A broker needs too many steps for a day, and a program with real timers would not notice it. */
  private async learnScheduledJobs(startMs: number): Promise<void> {
    const { plan, context, testbed } = this;
    const { housekeeping, options } = context;
    if (!options.isScan || options.isReference || hasBroker(testbed.spec) || testbed.realTimePrograms().length > 0)
      return;
    const day = await runExactDay(this.state.supervisor, housekeeping, startMs);
    if (day === undefined) return;
    housekeeping.learnScheduled(day, plan.workers);
    const tables = (await testbed.isLocked()) ? [] : Object.keys(await testbed.changes());
    context.idleWork = new IdleWork(plan, [...housekeeping.idle, ...day], tables);
  }

  /** Repeats the idle periods after the clock was set back. Returns a clause if the processes cannot continue. */
  private async findSchedulers(): Promise<string | undefined> {
    const { housekeeping } = this.context;
    const { idle, scheduled, schedulers, exactSchedulers, producers } = housekeeping;
    const { supervisor } = this.state;
    const rollBack = (): Promise<string | undefined> => this.rollBack({ hasJumps: true, expectedWork: [] });
    for (let isKnown = idle.length === 0; !isKnown;) {
      const obstacle = await rollBack();
      if (obstacle !== undefined) return obstacle;
      const longJumpsMs = exactSchedulers.size > 0 ? LONG_IDLE_JUMPS_MS : producers.size > 0 ? HOURLY_JUMPS_MS : [];
      const jumpsMs = [...IDLE_JUMPS_MS, ...longJumpsMs];
      isKnown = housekeeping.compare(idle, await runIdlePeriod(supervisor, jumpsMs));
    }
    const obstacle = scheduled.length > 0 ? await rollBack() : undefined;
    if (obstacle === undefined && scheduled.some((each) => !schedulers.has(senderOf(each))))
      housekeeping.compareScheduled((await runExactDay(supervisor, housekeeping, this.testbed.wallMs())) ?? []);
    return obstacle;
  }

  private async boot(plan: ServicePlan): Promise<Started> {
    const { testbed, options, journal } = this;
    const prestart = this.context.options.prestarted?.(testbed);
    const started = options.isLazy ? undefined : await prestart?.take(plan, journal);
    return started ?? startFresh(plan, testbed, options, journal);
  }

  /** Returns the processes that keep running. If there are none, all must start on new data. */
  private async restartAllBut(candidates: readonly string[], request: RunRequest): Promise<readonly string[]> {
    const { firstPlan: plan, state } = this;
    const asleep = wakesWorkers(requestsBefore(request.plan)) ? [] : (request.scope?.suspended ?? []);
    const kept = candidates.filter((each) => asleep.includes(each) || !this.context.housekeeping.schedulers.has(each));
    // A replica may need its memory of the first plan's setup, which no snapshot precedes.
    const losesSetup =
      [plan, ...plan.actions].some(({ setup }) => setup?.length) &&
      subtract([...plan.processes.keys()], [...kept, ...plan.workers]).length > 0;
    if (kept.length === 0 || losesSetup || this.options.isLazy) return [];
    state.supervisor.plan = request.plan;
    if ((await this.reset({ ...request, plan }, kept)) !== undefined) return [];
    const { requests, session } = state.snapshot;
    this.state = { supervisor: state.supervisor, snapshot: await takeSnapshot(this.testbed, { requests, session }) };
    return kept;
  }

  private async setUp(supervisor: Supervisor): Promise<void> {
    const earlier = this.journal.exchanges.length;
    const session = await runSetup(supervisor);
    const work = this.journal.exchanges.slice(earlier);
    this.state = {
      supervisor,
      snapshot: await takeSnapshot(this.testbed, { requests: supervisor.plan.setup, session, work }),
    };
  }

  private async readInitialData(): Promise<StoredData | undefined> {
    const { snapshot, prelude } = this.state;
    if (this.plan.checks.length > 0) return undefined;
    if (prelude !== undefined) return readStoredData(this.testbed);
    snapshot.initialData ??= await readStoredData(this.testbed);
    return snapshot.initialData;
  }

  /** Sends the requests that the snapshot lacks. A prelude gets a snapshot only if the next plan can undo it. */
  private async extend(requests: readonly ClientRequest[], isPrelude: boolean): Promise<boolean> {
    const { state, testbed, journal } = this;
    const { supervisor, snapshot } = state;
    if (snapshot.requests.length >= requests.length) return true;
    const earlier = journal.exchanges.length;
    const session = await continueSetup(supervisor, requests.slice(snapshot.requests.length), snapshot.session);
    const work = journal.exchanges.slice(earlier);
    const revert = session && (await testbed.keepSnapshot());
    if (session === undefined || (isPrelude && revert === undefined))
      state.prelude = { session: session ?? snapshot.session, work };
    else {
      state.snapshot = await takeSnapshot(testbed, {
        requests,
        session,
        work,
        previous: revert && { snapshot, revert },
      });
      await this.undoOverdueJobs();
    }
    return session !== undefined;
  }

  /**
   * The alignment of the timers fires a daily job only at some phases, which depend on the time of day and on earlier
   * runs. Such a job would race with the first request, so it finishes now and its work is undone. The next alignment
   * may fire the job of another process.
   */
  private async undoOverdueJobs(): Promise<void> {
    const { supervisor } = this.state;
    const processes = [...this.plan.processes.keys()];
    for (const _ of processes) {
      if (!(await finishScheduledJobs(supervisor, this.context.housekeeping))) return;
      await this.testbed.restore(processes);
    }
  }

  /** Returns to the latest snapshot that the plan continues. */
  private async reset(
    { plan, schedule, scope, expectedWork }: RunRequest,
    survivors?: readonly string[],
  ): Promise<string | undefined> {
    const { state } = this;
    const path = requestsBefore(plan);
    const undone = [...(state.prelude?.work ?? [])];
    while (state.snapshot.requests.some((request, index) => request !== path[index])) {
      const { previous, work = [] } = state.snapshot;
      if (previous === undefined) return 'the setup has changed';
      previous.revert();
      undone.unshift(...work);
      state.snapshot = previous.snapshot;
    }
    const remembered = undone.filter(({ actor, process = actor }) => survivors?.includes(process) ?? true);
    const obstacle = this.context.memory.obstacleOf(remembered, plan);
    if (obstacle !== undefined) return obstacle;
    const asleep = wakesWorkers(path.slice(state.snapshot.requests.length)) ? [] : (scope?.suspended ?? []);
    const omitsJobs = scope?.restMs === 0;
    const options = { hasJumps: !schedule.isExact, omitsJobs, suspended: asleep, expectedWork, survivors };
    if (state.last === undefined) return this.rollBack(options);
    const { run, execution } = state.last;
    const isUnfinished = run.violation?.when === 'never' ? !(await execution.drain()) : run.pending !== undefined;
    if (isUnfinished) return 'a schedule left work unfinished';
    const broken = this.unrecoveredActors(run, execution).map((actor) => execution.processOf(actor));
    return this.rollBack({ ...options, broken });
  }

  /** Restarts the broken processes and the schedulers that the next run needs, including those that this attempt reveals. */
  private async rollBack({
    broken = [],
    hasJumps = false,
    omitsJobs = false,
    suspended = [],
    expectedWork,
    survivors,
  }: RestoreOptions = {}): Promise<string | undefined> {
    const { schedulers, exactSchedulers, senders, producers } = this.context.housekeeping;
    if (survivors !== undefined) {
      const kept = subtract(survivors, broken);
      const asleep = kept.filter((each) => suspended.includes(each));
      return this.restartWith(subtract([...this.plan.processes.keys()], kept), asleep, [], asleep);
    }
    for (let work = expectedWork; ;) {
      const known = [...schedulers];
      const missesTicks = (actor: string): boolean => exactSchedulers.has(actor) && (hasJumps || omitsJobs);
      const unrelated = known.filter((actor) => missesTicks(actor) || !this.context.needsJobsOf(actor, work));
      const kept = known.filter(
        (actor) => unrelated.includes(actor) || (senders.has(actor) ? suspended.includes(actor) : hasJumps),
      );
      const ahead = subtract(known, kept).filter(
        (actor) => hasJumps && producers.has(actor) && this.plan.workers.includes(actor),
      );
      const restarted = subtract(known, [...kept, ...ahead]);
      if (restarted.length > 0)
        this.journal.restartReason ??= `process ${restarted[0]} remembers the time of its next scheduled job`;
      const obstacle = await this.restoreWith([...restarted, ...broken], kept, ahead);
      if (obstacle === undefined) return undefined;
      const stale = this.testbed.staleSchedulers();
      // A broker's client sends heartbeats that are no round trips, so it is not silent.
      const hidden = kept.filter((actor) => stale.includes(actor) && !senders.has(actor));
      for (const actor of stale) schedulers.add(actor);
      for (const actor of hidden) senders.add(actor);
      const behind = ahead.filter((actor) => stale.includes(actor) && producers.delete(actor));
      // A process that spins until the time of day has returned cannot keep running.
      const spinning = unrelated.filter((actor) => stale.includes(actor));
      for (const actor of spinning) exactSchedulers.delete(actor);
      if (spinning.length > 0) work = undefined;
      else if (schedulers.size === known.length && hidden.length + behind.length === 0) return obstacle;
    }
  }

  /** Undoes what the `restarted` processes write at their startup. */
  private async restoreWith(
    restarted: readonly string[],
    mayBeStale: readonly string[],
    ahead: readonly string[],
  ): Promise<string | undefined> {
    const obstacle = await this.restartWith(restarted, mayBeStale, ahead);
    return obstacle === undefined && restarted.length > 0 ? this.restartWith([], mayBeStale, ahead) : obstacle;
  }

  /** The `restarted` processes start with the data and time of the snapshot. */
  private async restartWith(
    restarted: readonly string[],
    mayBeStale: readonly string[],
    ahead: readonly string[],
    suspended: readonly string[] = [],
  ): Promise<string | undefined> {
    const { testbed } = this;
    const { supervisor } = this.state;
    if ([...supervisor.exits.keys(), ...supervisor.starting].some((actor) => !restarted.includes(actor)))
      return 'a process had exited';
    for (const process of restarted) testbed.kill(process);
    if (restarted.length > 0) await testbed.settle();
    if (!(await testbed.restore(mayBeStale, ahead)))
      return testbed.restoreObstacle() ?? 'the stores could not be reset';
    if (restarted.length === 0) return undefined;
    // A scheduler that ran its job during the startup would otherwise remember a time after the snapshot, and wait for it.
    if (restarted.some((process) => this.plan.workers.includes(process))) testbed.shiftWallClock(-supervisor.startupMs);
    for (const process of new Set(restarted)) await supervisor.restart(process, 'a fault may have broken a connection');
    try {
      await awaitStartup(supervisor, this.options, new Scheduler(supervisor, undefined, undefined, suspended));
    } catch (error) {
      if (error instanceof FailureError) return 'a process did not start with the data of the setup';
      throw error;
    }
    return undefined;
  }

  /** A process may have a broken connection after a fault, unless its program is known to use the store again. */
  private unrecoveredActors({ events }: ServiceRun, execution: Execution): string[] {
    const all = exchangesOf(events).map((each) =>
      each.service === undefined ? each : { ...each, actor: execution.processOf(each.actor, each.service) },
    );
    const demoted = events.flatMap((each) =>
      each.kind === 'deviation' && each.deviation.kind === 'failover' ? each.message.target : [],
    );
    return all.flatMap((exchange, index) => {
      const { actor, target, role, fault, verb } = exchange;
      if (demoted.includes(target)) return this.plan.processes.has(execution.processOf(actor)) ? actor : [];
      if (fault === undefined || fault === 'kill' || role !== 'round-trip' || verb === 'call') return [];
      const affected = isOutage(fault) ? all.flatMap((each) => (each.target === target ? each.actor : [])) : [actor];
      return [...new Set(affected)].filter((each) => !this.hasRecovered(each, all, index, exchange));
    });
  }

  private hasRecovered(actor: string, all: readonly Exchange[], index: number, { target, fault }: Exchange): boolean {
    const key = JSON.stringify([this.plan.processes.get(actor), target, fault === 'error']);
    const later = all.slice(index + 1).filter((each) => each.actor === actor);
    const last = later.findLast((each) => each.target === target);
    if (this.plan.workers.includes(actor)) {
      // The maintenance of a worker may continue although the loop that fetches its jobs has died.
      const own = all.filter((each) => each.actor === actor);
      const poll = own.find(({ isSignificant }) => isSignificant) ?? own[0];
      if (last === undefined || !later.some(({ name }) => name === poll?.name)) return false;
    }
    // An outage also closes idle connections, which a process may notice only at its next request.
    if (last === undefined) return !isOutage(fault) && this.recoveries.has(key);
    if (!last.isError) this.recoveries.add(key);
    return !last.isError;
  }
}

async function takeSnapshot(testbed: Testbed, snapshot: Snapshot): Promise<Snapshot> {
  await testbed.snapshot();
  const epochMs = testbed.wallMs();
  await testbed.alignTimers();
  return { ...snapshot, session: { ...snapshot.session, epochMs } };
}

function requestsBefore({ setup, prelude = [] }: ServicePlan): ClientRequest[] {
  return [...setup, ...prelude];
}

function wakesWorkers(requests: readonly ClientRequest[]): boolean {
  return requests.some(({ waitMs }) => waitMs);
}

/** A `finally` module or command may assume that the work is done, so only queries are tried early. */
async function validateChecks({ checks }: ServicePlan, testbed: Testbed): Promise<void> {
  for (const check of checks.filter((each) => each.when === 'never' || 'sql' in each)) {
    const violation = await findViolation([check], testbed, { responses: [], attempts: [] });
    if (violation?.when !== 'never') continue;
    fail('input/invalid', {
      message: `the check "${check.name}" fails before any action has run`,
      path: `field never.${check.name}`,
      received: violation.rows[0] ?? 'a row',
      expected: 'no rows in the initial state',
      nextStep:
        'Select the rows that must not exist. If the condition is required only at the end, move it to finally.',
    });
  }
}
