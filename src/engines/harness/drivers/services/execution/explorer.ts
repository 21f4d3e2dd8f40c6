/** Runs schedules on one testbed. It keeps the processes between schedules unless their memory could affect the next. */
import { FailureError, fail } from '../../../../../kernel/failure.ts';
import type { Testbed } from '../../../../../kernel/testbed.ts';
import { findViolation } from '../checks/run-checks.ts';
import { subtract } from '../checks/serial-outcomes.ts';
import { storeViews } from '../checks/store-views.ts';
import { exchangesOf, type ServiceRun, type ServiceSchedule } from '../schedule.ts';
import type { ServicePlan } from '../service-plan.ts';
import { awaitStartup, type BootOptions, runSetup } from './boot.ts';
import type { Session } from './build-request.ts';
import { runSchedule } from './run-schedule.ts';
import { Supervisor } from './supervisor.ts';

export interface ExploredRun extends ServiceRun {
  readonly isFresh: boolean;
}

interface Deployment {
  readonly supervisor: Supervisor;
  readonly session: Session;
  /** Absent while the processes are fresh. */
  lastRun?: ServiceRun;
}

export class Explorer {
  readonly testbed: Testbed;
  private readonly plan: ServicePlan;
  private readonly options: BootOptions;
  private deployment: Deployment;
  /** The combinations of a command, a store and a fault from which a process has recovered. */
  private readonly recoveries = new Set<string>();

  static async open(plan: ServicePlan, testbed: Testbed, sleep: BootOptions['sleep']): Promise<Explorer> {
    await testbed.recreate();
    const seeds = await contentOf(testbed);
    const supervisor = await awaitStartup(new Supervisor(plan, testbed), { isLazy: false, sleep });
    // Workers that consume seeded jobs at startup would leave nothing to test.
    const isLazy =
      subtract(seeds, await contentOf(testbed)).length > 0 || (seeds.length > 0 && testbed.calls().length > 0);
    const options = { isLazy, sleep };
    const deployment = isLazy ? await deploy(plan, testbed, options) : await finishDeployment(supervisor);
    await validateChecks(plan, testbed);
    return new Explorer(plan, testbed, options, deployment);
  }

  private constructor(plan: ServicePlan, testbed: Testbed, options: BootOptions, deployment: Deployment) {
    this.plan = plan;
    this.testbed = testbed;
    this.options = options;
    this.deployment = deployment;
  }

  async run(schedule: ServiceSchedule, { needsFresh = false, isInspected = false } = {}): Promise<ExploredRun> {
    const { lastRun } = this.deployment;
    const isReused = lastRun !== undefined && !needsFresh && (await this.resetAfter(lastRun));
    if (lastRun !== undefined && !isReused) this.deployment = await deploy(this.plan, this.testbed, this.options);
    const run = await runSchedule(this.deployment.supervisor, this.deployment.session, schedule, isInspected);
    this.deployment.lastRun = run;
    return { ...run, isFresh: !isReused };
  }

  /** Returns false if the next schedule needs a new deployment. */
  private async resetAfter(run: ServiceRun): Promise<boolean> {
    const { supervisor } = this.deployment;
    const isClean = (run.violation ?? run.pending ?? run.missed[0]) === undefined;
    if (!isClean || supervisor.exits.size + supervisor.starting.size > 0) return false;
    for (const actor of this.unrecoveredActors(run)) {
      await supervisor.restart(actor);
      try {
        await awaitStartup(supervisor, { ...this.options, isLazy: false });
      } catch (error) {
        // The data that the fault left behind may keep the process from starting.
        if (error instanceof FailureError) return false;
        throw error;
      }
    }
    return this.testbed.restore();
  }

  /** A process may have a broken connection after a fault, unless its program is known to use the store again. */
  private unrecoveredActors({ events }: ServiceRun): string[] {
    return exchangesOf(events).flatMap(({ actor, target, role, fault, isStubCall }, index, all) => {
      if (fault === undefined || fault === 'kill' || role !== 'round-trip' || isStubCall) return [];
      const key = JSON.stringify([this.plan.processes.get(actor), target, fault === 'error']);
      const later = all.slice(index + 1).filter((each) => each.actor === actor);
      const last = later.findLast((each) => each.target === target);
      if (this.plan.workers.includes(actor)) {
        // A worker's first statement is its poll. Its maintenance may continue although that loop has died.
        const poll = all.find((each) => each.actor === actor);
        if (last === undefined || !later.some(({ name }) => name === poll?.name)) return [actor];
      }
      if (last === undefined) return this.recoveries.has(key) ? [] : [actor];
      if (last.reply?.startsWith('ERR')) return [actor];
      this.recoveries.add(key);
      return [];
    });
  }
}

async function deploy(plan: ServicePlan, testbed: Testbed, options: BootOptions): Promise<Deployment> {
  await testbed.recreate();
  return finishDeployment(await awaitStartup(new Supervisor(plan, testbed), options));
}

async function finishDeployment(supervisor: Supervisor): Promise<Deployment> {
  const session = await runSetup(supervisor);
  await supervisor.testbed.snapshot();
  await supervisor.testbed.alignTimers();
  return { supervisor, session };
}

async function contentOf(testbed: Testbed): Promise<string[]> {
  const rows = Object.values(await testbed.tables()).flatMap((table) => table.rows);
  const views = await testbed.views();
  const entries = storeViews(testbed.spec).flatMap(([name, { entry }]) =>
    (views[name] ?? []).map((row) => [row[entry.key], row[entry.value]]),
  );
  return [...rows, ...entries].map((row) => JSON.stringify(row));
}

/** A `finally` module or command may assume that the work is done, so only queries are tried early. */
async function validateChecks({ checks }: ServicePlan, testbed: Testbed): Promise<void> {
  for (const check of checks.filter((each) => each.when === 'never' || 'sql' in each)) {
    const violation = await findViolation([check], testbed, []);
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
