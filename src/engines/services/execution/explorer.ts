/** Runs schedules on one testbed. It keeps the processes between schedules unless their memory could affect the next. */
import { FailureError, fail } from '../../../kernel/failure.ts';
import type { Revert, Testbed } from '../../../kernel/testbed.ts';
import { isOutage } from '../model/deviations.ts';
import type { StoredData } from '../model/outcome.ts';
import { type Exchange, exchangesOf, type ServiceRun, type ServiceSchedule } from '../model/schedule.ts';
import type { ClientRequest, ServicePlan } from '../model/service-plan.ts';
import { storeViews } from '../model/store-views.ts';
import { readStoredData } from '../oracles/read-outcome.ts';
import { findViolation } from '../oracles/run-checks.ts';
import { subtract } from '../oracles/state-difference.ts';
import { awaitStartup, type BootOptions, continueSetup, runIdlePeriod, runSetup } from './boot.ts';
import type { Session } from './build-request.ts';
import { Execution, type RunOptions } from './execution.ts';
import { Housekeeping, IDLE_JUMPS_MS, LONG_IDLE_JUMPS_MS } from './housekeeping.ts';
import { Supervisor } from './supervisor.ts';

export interface ExploredRun extends ServiceRun {
  readonly isFresh: boolean;
  /** Equal for runs that began at the same snapshot. */
  readonly snapshot: object;
  /** A clause, present if the previous schedule left the processes or the stores unfit for this one. */
  readonly restartReason: string | undefined;
}

/** A request of the plan's prelude failed. */
export class PreludeError extends Error {}

interface Snapshot {
  /** The requests of the setup and the prelude that it includes. */
  readonly requests: readonly ClientRequest[];
  readonly session: Session;
  /** Present if the testbed can return to the snapshot before this one. */
  readonly previous?: { readonly snapshot: Snapshot; readonly revert: Revert } | undefined;
  initialData?: StoredData;
}

interface Deployment {
  readonly supervisor: Supervisor;
  snapshot: Snapshot;
  readonly isTraced?: boolean;
  /** A clause that says why the next run needs fresh processes. */
  discardReason?: string;
  isUsed?: true;
  last?: { readonly run: ServiceRun; readonly execution: Execution };
}

interface RestoreOptions {
  /** The processes whose connections a fault may have broken. */
  readonly broken?: readonly string[];
  /** A run with jumps needs no scheduler that the idle period left silent, such as a timer for idle connections. */
  readonly hasJumps?: boolean;
  /** The workers that the next run does not wake. */
  readonly suspended?: readonly string[];
}

export class Explorer {
  readonly testbed: Testbed;
  plan: ServicePlan;
  private readonly options: BootOptions;
  private readonly firstPlan: ServicePlan;
  private deployment: Deployment;
  /** The combinations of a command, a store and a fault from which a process has recovered. */
  private readonly recoveries = new Set<string>();

  static async open(plan: ServicePlan, testbed: Testbed, sleep: BootOptions['sleep']): Promise<Explorer> {
    await testbed.recreate();
    const seeds = await entriesOf(testbed);
    const supervisor = await awaitStartup(new Supervisor(plan, testbed), { isLazy: false, sleep });
    // Workers that consume seeded jobs at startup would leave nothing to test.
    const isLazy =
      Object.values(await testbed.changes()).some(({ removed }) => removed.length > 0) ||
      subtract(seeds, await entriesOf(testbed)).length > 0 ||
      testbed.calls().some(({ method }) => method !== 'GET');
    const options = { isLazy, sleep };
    const deployment = isLazy ? await deploy(plan, testbed, options) : await finishDeployment(supervisor);
    await validateChecks(plan, testbed);
    return new Explorer(plan, testbed, options, deployment);
  }

  private constructor(plan: ServicePlan, testbed: Testbed, options: BootOptions, deployment: Deployment) {
    this.plan = plan;
    this.testbed = testbed;
    this.options = options;
    this.firstPlan = plan;
    this.deployment = deployment;
  }

  /** Deploys the same service on another testbed. If `isTraced`, its first run can confirm a violation. */
  async openAnother(testbed: Testbed, isTraced = false): Promise<Explorer> {
    const { firstPlan, options } = this;
    testbed.traceSources(isTraced);
    return new Explorer(firstPlan, testbed, options, { ...(await deploy(firstPlan, testbed, options)), isTraced });
  }

  async learnHousekeeping(): Promise<Housekeeping> {
    const { plan, testbed } = this;
    const { supervisor } = this.deployment;
    const exchanges = await runIdlePeriod(supervisor, [...IDLE_JUMPS_MS, ...LONG_IDLE_JUMPS_MS]);
    const housekeeping = new Housekeeping(exchanges, plan.actions.length > 0);
    let obstacle = await this.restore(housekeeping, { hasJumps: exchanges.length > 0 });
    if (obstacle === undefined && exchanges.length > 0) {
      housekeeping.compare(exchanges, await runIdlePeriod(supervisor, IDLE_JUMPS_MS));
      obstacle = await this.restore(housekeeping);
    }
    // A worker that has processed the seeded jobs may remember them.
    const hasWorked = this.options.isLazy || plan.actions.length === 0;
    if (hasWorked || obstacle !== undefined) this.deployment = await deploy(plan, testbed, this.options);
    return housekeeping;
  }

  async run(
    schedule: ServiceSchedule,
    housekeeping: Housekeeping,
    options: RunOptions & { readonly needsFresh: boolean },
  ): Promise<ExploredRun> {
    const { isFresh, restartReason, ...deployment } = await this.prepare(housekeeping, options, !schedule.isExact);
    const execution = new Execution(deployment, housekeeping, schedule, options);
    const run = await execution.run(await this.readInitialData(deployment.session));
    this.deployment.last = { run, execution };
    return { ...run, snapshot: this.deployment.snapshot, isFresh, restartReason };
  }

  /** Returns to the state after the setup and prelude of the plan. */
  async prepare(
    housekeeping: Housekeeping,
    { needsFresh, isConfirming = false }: { readonly needsFresh: boolean; readonly isConfirming?: boolean },
    hasJumps = false,
  ): Promise<
    Pick<Deployment, 'supervisor'> & Pick<Snapshot, 'session'> & Pick<ExploredRun, 'isFresh' | 'restartReason'>
  > {
    const { isUsed, isTraced } = this.deployment;
    this.testbed.traceSources(isConfirming);
    const restartReason = needsFresh
      ? undefined
      : ((await this.reset(housekeeping, hasJumps)) ?? (await this.extendSetup()));
    const isFresh = !isUsed || needsFresh || restartReason !== undefined;
    if (isFresh && (isUsed || (isConfirming && !isTraced))) await this.redeploy();
    Object.assign(this.deployment, { isUsed: true, last: undefined });
    const session = await this.runPrelude();
    return { supervisor: this.deployment.supervisor, session, isFresh, restartReason };
  }

  /** The plan must have the same processes. They keep running if its setup continues that of a kept snapshot. */
  switchPlan(plan: ServicePlan): void {
    this.plan = plan;
    this.deployment.supervisor.plan = plan;
    this.deployment.isUsed = true;
  }

  /** Makes the next run start fresh processes. */
  discardProcesses(reason = 'the setup has changed'): void {
    this.deployment.discardReason = reason;
  }

  /** Keeps a snapshot after the first plan's setup, so that a later plan can start there on the same processes. */
  private async redeploy(): Promise<void> {
    const { plan, testbed, options, firstPlan } = this;
    this.discardProcesses();
    if (firstPlan.setup.length < plan.setup.length) {
      this.deployment = await deploy({ ...plan, setup: firstPlan.setup }, testbed, options);
      this.deployment.supervisor.plan = plan;
      if ((await this.extendSetup()) === undefined) return;
      this.discardProcesses();
    }
    this.deployment = await deploy(plan, testbed, options);
  }

  private async readInitialData(session: Session): Promise<StoredData | undefined> {
    const { snapshot } = this.deployment;
    if (this.plan.checks.length > 0) return undefined;
    if (session !== snapshot.session) return readStoredData(this.testbed);
    snapshot.initialData ??= await readStoredData(this.testbed);
    return snapshot.initialData;
  }

  /** Runs the part of the setup that the snapshot lacks. Returns the reason if that needs a new deployment. */
  private async extendSetup(): Promise<string | undefined> {
    const { supervisor, snapshot, discardReason } = this.deployment;
    const { setup } = this.plan;
    if (discardReason !== undefined) return discardReason;
    if (snapshot.requests.length >= setup.length) return undefined;
    const session = await continueSetup(supervisor, setup.slice(snapshot.requests.length), snapshot.session);
    if (session === undefined) return 'the setup failed on used processes';
    const revert = await this.testbed.keepSnapshot();
    this.deployment.snapshot = await takeSnapshot(this.testbed, setup, session, revert && { snapshot, revert });
    return undefined;
  }

  /** The prelude gets a snapshot only if the next plan can undo it. Otherwise it runs before each schedule. */
  private async runPrelude(): Promise<Session> {
    const { supervisor, snapshot } = this.deployment;
    const requests = requestsBefore(this.plan);
    if (snapshot.requests.length === requests.length) return snapshot.session;
    const session = await continueSetup(supervisor, requests.slice(snapshot.requests.length), snapshot.session);
    if (session === undefined) throw new PreludeError();
    const revert = await this.testbed.keepSnapshot();
    if (revert === undefined) return session;
    this.deployment.snapshot = await takeSnapshot(this.testbed, requests, session, { snapshot, revert });
    return this.deployment.snapshot.session;
  }

  private isOnPath({ requests }: Snapshot): boolean {
    const path = requestsBefore(this.plan);
    return requests.every((request, index) => request === path[index]);
  }

  /** Returns the reason if the next schedule needs a new deployment. */
  private async reset(housekeeping: Housekeeping, hasJumps: boolean): Promise<string | undefined> {
    const { deployment } = this;
    const { last, isUsed, discardReason } = deployment;
    if (!isUsed || discardReason !== undefined) return undefined;
    while (deployment.snapshot.previous !== undefined && !this.isOnPath(deployment.snapshot)) {
      deployment.snapshot.previous.revert();
      deployment.snapshot = deployment.snapshot.previous.snapshot;
    }
    if (!this.isOnPath(deployment.snapshot)) return 'the setup has changed';
    const { suspendsWorkers, workers, remembered } = this.plan;
    const remaining = requestsBefore(this.plan).slice(deployment.snapshot.requests.length);
    if (remaining.some((request) => remembered?.has(request))) return 'used processes skip a write of the setup';
    const awaitsJobs = remaining.some(({ waitMs }) => waitMs);
    const suspended = suspendsWorkers && hasJumps && !awaitsJobs ? workers : [];
    if (last === undefined) return this.restore(housekeeping, { suspended });
    const { run, execution } = last;
    const isUnfinished = run.violation?.when === 'never' ? !(await execution.drain()) : run.pending !== undefined;
    if (isUnfinished) return 'a schedule left work unfinished';
    const broken = this.unrecoveredActors(run, execution).map((actor) => execution.processOf(actor));
    return this.restore(housekeeping, { broken, hasJumps, suspended });
  }

  /** Restarts the broken processes and the schedulers that the next run needs, including those that this attempt reveals. */
  private async restore(
    { schedulers, senders }: Housekeeping,
    { broken = [], hasJumps = false, suspended = [] }: RestoreOptions = {},
  ): Promise<string | undefined> {
    for (;;) {
      const known = [...schedulers];
      const kept = known.filter((actor) => (senders.has(actor) ? suspended.includes(actor) : hasJumps));
      const obstacle = await this.restoreWith([...subtract(known, kept), ...broken], kept);
      if (obstacle === undefined) return undefined;
      const stale = this.testbed.staleSchedulers();
      // A broker's client sends heartbeats that are no round trips, so it is not silent.
      const hidden = kept.filter((actor) => stale.includes(actor) && !senders.has(actor));
      for (const actor of stale) schedulers.add(actor);
      for (const actor of hidden) senders.add(actor);
      if (schedulers.size === known.length && hidden.length === 0) return obstacle;
    }
  }

  /** The `restarted` processes start with the data and time of the snapshot, and what they write is then undone. */
  private async restoreWith(restarted: readonly string[], mayBeStale: readonly string[]): Promise<string | undefined> {
    const { testbed } = this;
    const { supervisor } = this.deployment;
    if ([...supervisor.exits.keys(), ...supervisor.starting].some((actor) => !restarted.includes(actor)))
      return 'a process had exited';
    for (const process of restarted) testbed.kill(process);
    if (restarted.length > 0) await testbed.settle();
    if (!(await testbed.restore(mayBeStale))) return testbed.restoreObstacle() ?? 'the stores could not be reset';
    if (restarted.length === 0) return undefined;
    // A scheduler that ran its job during the startup would otherwise remember a time after the snapshot, and wait for it.
    if (restarted.some((process) => this.plan.workers.includes(process))) testbed.shiftWallClock(-supervisor.startupMs);
    for (const process of new Set(restarted)) await supervisor.restart(process);
    try {
      await awaitStartup(supervisor, this.options);
    } catch (error) {
      if (error instanceof FailureError) return 'a process did not start with the data of the setup';
      throw error;
    }
    return this.restoreWith([], mayBeStale);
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
      const { actor, target, role, fault, isStubCall } = exchange;
      if (demoted.includes(target)) return this.plan.processes.has(execution.processOf(actor)) ? actor : [];
      if (fault === undefined || fault === 'kill' || role !== 'round-trip' || isStubCall) return [];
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

async function deploy(plan: ServicePlan, testbed: Testbed, options: BootOptions): Promise<Deployment> {
  await testbed.recreate();
  return finishDeployment(await awaitStartup(new Supervisor(plan, testbed), options));
}

async function finishDeployment(supervisor: Supervisor): Promise<Deployment> {
  const { testbed, plan } = supervisor;
  return { supervisor, snapshot: await takeSnapshot(testbed, plan.setup, await runSetup(supervisor)) };
}

async function takeSnapshot(
  testbed: Testbed,
  requests: readonly ClientRequest[],
  session: Session,
  previous?: Snapshot['previous'],
): Promise<Snapshot> {
  await testbed.snapshot();
  const epochMs = testbed.wallMs();
  await testbed.alignTimers();
  return { requests, session: { ...session, epochMs }, previous };
}

function requestsBefore({ setup, prelude = [] }: ServicePlan): ClientRequest[] {
  return [...setup, ...prelude];
}

async function entriesOf(testbed: Testbed): Promise<string[]> {
  const views = await testbed.views();
  const entries = storeViews(testbed.spec).flatMap(([name, { entry }]) =>
    (views[name] ?? []).map((row) => [row[entry.key], row[entry.value]]),
  );
  return entries.map((row) => JSON.stringify(row));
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
