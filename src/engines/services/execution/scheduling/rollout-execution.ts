/** Executes the steps of one rollout. Unlike the client of an action, its traffic continues after a failed request. */

import { FailureError, fail } from '../../../../kernel/failure.ts';
import { itemAt } from '../../../../kernel/invariant.ts';
import { expandVariables } from '../../../../kernel/services/expand-variables.ts';
import { APPLY_FILES } from '../../../../kernel/services/migration.ts';
import { MIGRATION, parseReplicaName, replicaName } from '../../../../kernel/services/service-names.ts';
import type { Testbed } from '../../../../kernel/services/testbed.ts';
import type { AttemptRow } from '../../model/client-views.ts';
import type { BrokenWrite, FilledTable } from '../../model/generated-rows.ts';
import type { MigrationEffects } from '../../model/migration-effects.ts';
import type { CheckResult, RolloutStep } from '../../model/rollout.ts';
import type { SentRequest } from '../../model/rollout-run.ts';
import {
  type Exchange,
  effectsOf,
  exchangesOf,
  type ServiceEvent,
  type ServiceRun,
  type ServiceSchedule,
} from '../../model/schedule.ts';
import { withRequests } from '../../model/service-plan.ts';
import { type UpgradePlan, type UserRequest, VERSIONS, type Version } from '../../model/upgrade-plan.ts';
import { findViolation } from '../../oracles/run-checks.ts';
import { advanceSequences, fillTables } from '../../rows/fill-tables.ts';
import { beginWriteCheck } from '../../rows/write-check.ts';
import type { Session } from '../clients/build-request.ts';
import type { Client } from '../clients/client.ts';
import { logOf, runBackgroundWork, runClient, runRequests } from '../deployment/boot.ts';
import { Aborted, type Fleet } from '../deployment/fleet.ts';
import type { Housekeeping } from '../time/housekeeping.ts';
import { QUIET_MS_MAX } from '../time/progress.ts';
import { Execution } from './execution.ts';
import { MigrationWatch } from './migration-watch.ts';
import { Scheduler } from './scheduler.ts';

/** The virtual time in which workers can process the jobs of a request. */
const JOB_WAIT_MS = 10_000;
/** These change the minutes and the seconds of every time, and every duration between two requests. */
export const SHIFT_MS = { start: 67_000, request: 1_100 };

const SKIPPED = {
  isSkipped: true,
  response: undefined,
  location: undefined,
  events: [],
  changesSession: false,
  needsWorker: false,
} as const;

/** The state of a rollout outside the testbed. It can be cloned. */
export interface History {
  /** By user. */
  readonly sessions: Map<string | undefined, Session>;
  readonly events: ServiceEvent[];
  readonly startup: Exchange[];
  readonly requests: SentRequest[];
  readonly attempts: AttemptRow[];
  readonly checks: CheckResult[];
  readonly startMs: number;
  endMs: number;
  hasNewSchema: boolean;
  race?: ServiceRun;
  effects?: MigrationEffects;
  filled?: readonly FilledTable[];
  brokenWrites?: readonly BrokenWrite[];
}

export interface ExecutionContext {
  readonly plan: UpgradePlan;
  readonly testbed: Testbed;
  readonly fleet: Fleet;
  readonly housekeeping: Housekeeping;
  readonly schedule: ServiceSchedule;
  readonly observesLocks: boolean;
}

export class RolloutExecution {
  readonly history: History;
  private readonly context: ExecutionContext;
  private watch: MigrationWatch | undefined;

  constructor(context: ExecutionContext, history?: History) {
    const hasNewSchema = context.testbed.spec.upgrade?.schema === 'new';
    this.context = context;
    this.history = history ?? {
      sessions: new Map(),
      events: [],
      startup: [],
      requests: [],
      attempts: [],
      checks: [],
      startMs: context.testbed.wallMs(),
      endMs: context.testbed.wallMs(),
      hasNewSchema,
    };
  }

  async execute(step: RolloutStep): Promise<void> {
    const { plan, fleet, testbed, observesLocks } = this.context;
    const isWorker = (name: string): boolean => plan.base.workers.includes(name);
    switch (step.kind) {
      case 'services':
        this.history.startup.push(
          ...exchangesOf(await fleet.scaleTo([...replicasOf(plan, step), ...fleet.running.filter(isWorker)])),
        );
        if (this.watch)
          this.history.effects =
            fleet.running.length > 0
              ? await this.watch.afterStartup(this.history.requests)
              : this.watch.effects(this.history.requests);
        this.watch = undefined;
        return;
      case 'workers':
        return this.startWorkers([
          ...fleet.running.filter((name) => !isWorker(name)),
          ...step.versions.flatMap((each) => plan.workers[each]),
        ]);
      case 'setup':
        return this.setUp(step.version);
      case 'migrate':
        if (!step.isObserved) return this.migrate(step.version === 'new' ? MIGRATION : step.version);
        this.watch = await MigrationWatch.observe(testbed, { observesLocks }, () => this.migrate(MIGRATION));
        return;
      case 'migrate-rows':
        return this.migrateRows(step);
      case 'race':
        return this.race(step.version);
      case 'send':
        while (this.history.requests.length < (step.until ?? plan.traffic.length)) await this.send(step.version);
    }
  }

  /** Waits for delayed jobs and retries. */
  async finish(): Promise<void> {
    const { history, context } = this;
    if (history.filled) return;
    const [earlier, nowMs] = [history.events.length, context.testbed.wallMs()];
    await this.wait(QUIET_MS_MAX);
    history.endMs = nowMs + (effectsOf(exchangesOf(history.events.slice(earlier))).at(-1)?.atMs ?? 0);
    await this.restartCrashed();
    await this.runChecks(2);
  }

  /** The workers process the queued jobs before the next request. */
  private async startWorkers(processes: readonly string[]): Promise<void> {
    const events = await this.context.fleet.scaleTo(processes);
    this.history.startup.push(...exchangesOf(events));
    if (events.length === 0 || this.history.requests.length === 0) return;
    this.history.events.push(...events);
    await this.wait(JOB_WAIT_MS);
  }

  private async setUp(version: Version): Promise<void> {
    const { plan, fleet } = this.context;
    const { sessions } = this.history;
    fleet.assign(withRequests({ actor: version }, []));
    for (const { user, request } of plan.setup) {
      const session = sessions.get(user) ?? { ...this.sessionOf(user), cookies: new Map() };
      sessions.set(user, await runRequests(fleet.supervisor, version, [request], session));
    }
    await runBackgroundWork(this.newScheduler(), plan.base.workers.length > 0 ? JOB_WAIT_MS : 0);
  }

  private async migrate(actor: string): Promise<void> {
    const { migrations } = this.context.plan;
    if (migrations.length === 0) return;
    const scheduler = this.newScheduler();
    await runClient(scheduler, actor, migrations, this.sessionOf(undefined));
    this.history.events.push(...scheduler.events);
    this.requireMigrated(actor, scheduler.attempts);
  }

  private async migrateRows({ rows, observesLocks }: Extract<RolloutStep, { kind: 'migrate-rows' }>): Promise<void> {
    const { testbed } = this.context;
    let catalog = await testbed.catalog();
    // The old version creates these tables at its startup.
    if (rows.tables.some((table) => !catalog.has(table))) {
      for (const versions of [['old'], []] as const) await this.execute({ kind: 'services', versions });
      catalog = await testbed.catalog();
    }
    const supplied = await this.supplyRows(rows.tables);
    const tables = rows.tables.filter((table) => !supplied.includes(table));
    this.history.filled = await fillTables(testbed, catalog, { ...rows, tables });
    await advanceSequences(testbed, catalog, rows.tables);
    const checkWrites = await beginWriteCheck(testbed, catalog, rows.probed);
    const options = { observesLocks, generated: { catalog, tables: rows.tables } };
    this.history.effects = (await MigrationWatch.observe(testbed, options, () => this.migrate(MIGRATION))).effects();
    this.history.brokenWrites = await checkWrites(this.history.effects.catalog);
  }

  /** Applies the user's rows, and returns the tables that got some. */
  private async supplyRows(tables: readonly string[]): Promise<string[]> {
    const { plan, testbed } = this.context;
    if (plan.rowsFile === undefined) return [];
    const [before, scheduler, service] = [
      await testbed.tables(tables),
      this.newScheduler(),
      plan.migrations[0]?.service,
    ];
    const request = { command: [APPLY_FILES, 'autocommit', plan.rowsFile], service, save: {} };
    await runClient(scheduler, MIGRATION, [request], this.sessionOf(undefined));
    if (!scheduler.attempts[0]?.ok)
      fail('input/invalid', {
        message: 'the rows did not load into the old schema',
        path: 'field upgrade.rows',
        received: logOf(testbed, replicaName(MIGRATION, service)),
        expected: 'INSERT statements for the deployed schema, with the parents of each row first',
        nextStep: "For example: insert into users (id, name) values (1, 'Ann');",
      });
    const after = await testbed.tables(tables);
    return tables.filter((table) => before[table]?.rows.length !== after[table]?.rows.length);
  }

  private async send(planned: Version): Promise<void> {
    const { plan, fleet, schedule } = this.context;
    const { requests } = this.history;
    const version = schedule.rollout?.routes?.[requests.length] ?? planned;
    const { user, request } = await this.nextRequest();
    if (version === 'skip' || this.lacksVariable({ user, request })) {
      requests.push({ ...SKIPPED, version: planned });
      return;
    }
    fleet.assign(withRequests({ actor: version }, [request]));
    const scheduler = this.newScheduler();
    const client = await runClient(scheduler, version, [request], this.sessionOf(user));
    const own = exchangesOf(scheduler.events);
    if (effectsOf(own).length > 0 || 'message' in request)
      await runBackgroundWork(scheduler, request.waitMs ?? JOB_WAIT_MS, this.context.schedule.isExact);
    this.record(
      version,
      client,
      scheduler,
      own.some(({ actor }) => plan.base.workers.includes(actor)),
    );
  }

  private async race(version: Version): Promise<void> {
    const { plan, fleet, housekeeping, schedule } = this.context;
    const { user, request } = await this.nextRequest();
    fleet.assign(withRequests({ actor: version }, [request]), withRequests({ actor: MIGRATION }, plan.migrations));
    const start = { supervisor: fleet.supervisor, session: this.sessionOf(user) };
    const execution = new Execution(start, housekeeping, schedule, { horizonMs: JOB_WAIT_MS, use: 'prefix' });
    const run = await execution.run();
    this.history.race = run;
    this.record(version, itemAt(execution.clients, 0), run, false);
    this.requireMigrated(MIGRATION, run.attempts);
  }

  private lacksVariable({ user, request }: UserRequest): boolean {
    const earlier = this.context.plan.traffic.slice(0, this.history.requests.length);
    const { variables } = this.sessionOf(user);
    let isLacking = false;
    expandVariables(JSON.stringify(request), (name) => {
      isLacking ||= !variables.has(name) && earlier.some((each) => each.user === user && name in each.request.save);
      return undefined;
    });
    return isLacking;
  }

  private async nextRequest(): Promise<UserRequest> {
    const { plan, testbed, schedule } = this.context;
    const index = this.history.requests.length;
    await this.restartCrashed();
    if (index === plan.roundLength) await this.runChecks(1);
    if (schedule.rollout?.isShifted) testbed.shiftWallClock(SHIFT_MS.request);
    return itemAt(plan.traffic, index);
  }

  private record(
    version: Version,
    { session, response }: Client,
    run: Pick<ServiceRun, 'events' | 'attempts' | 'responses'>,
    needsWorker: boolean,
  ): void {
    const { sessions, events, requests, attempts } = this.history;
    const { user = '', request } = itemAt(this.context.plan.traffic, requests.length);
    // Checks know a client by the name of its action.
    const own = <Row extends { readonly actor: string }>(rows: readonly Row[], earlier: number): Row[] =>
      rows
        .filter(({ actor }) => actor === version)
        .map((row, index) => ({ ...row, actor: user, seq: earlier + index + 1 }));
    sessions.set(user, session);
    events.push(...run.events);
    attempts.push(...own(run.attempts, attempts.length));
    const service = 'service' in request ? request.service : undefined;
    const serving = VERSIONS.filter((each) => this.context.fleet.running.includes(replicaName(each, service)));
    requests.push({
      version: serving.includes(version) ? version : (serving[0] ?? version),
      response: own(run.responses, requests.length)[0],
      location: response?.headers?.location,
      events: run.events,
      changesSession: (response?.cookies.length ?? 0) + Object.keys(request.save).length > 0,
      needsWorker,
    });
  }

  /** A deployment does not repeat a failed migration, so only the first attempt counts. */
  private requireMigrated(actor: string, attempts: readonly AttemptRow[]): void {
    const { plan, testbed } = this.context;
    const own = attempts.filter((attempt) => attempt.actor === actor);
    const failed = plan.migrations.find((_, index) => !own[index]?.ok);
    if (failed)
      throw new Aborted({ step: 'migration', actor, output: logOf(testbed, replicaName(actor, failed.service)) });
    this.history.hasNewSchema = actor === MIGRATION;
  }

  private async restartCrashed(): Promise<void> {
    const { fleet } = this.context;
    for (const [actor, { reason, isSuccess }] of fleet.supervisor.exits)
      this.history.events.push({ kind: 'exit', atMs: 0, actor, reason, isSuccess });
    await fleet.scaleTo(fleet.running);
  }

  /** A check may need the new schema, and then has no result on the old one. */
  private async runChecks(round: number): Promise<void> {
    const { plan, testbed } = this.context;
    const { requests, attempts, checks, hasNewSchema } = this.history;
    const views = { attempts, responses: requests.flatMap(({ response }) => response ?? []) };
    for (const check of plan.base.checks)
      try {
        checks.push({ name: check.name, round, rows: (await findViolation([check], testbed, views))?.rows });
      } catch (error) {
        if (hasNewSchema || !(error instanceof FailureError)) throw error;
      }
  }

  private async wait(ms: number): Promise<void> {
    const scheduler = this.newScheduler();
    await runBackgroundWork(scheduler, ms, this.context.schedule.isExact);
    this.history.events.push(...scheduler.events);
  }

  private sessionOf(user: string | undefined): Session {
    const { plan, testbed } = this.context;
    const { sessions } = this.history;
    const variables = new Map(Object.entries({ ...testbed.urls(), ...plan.base.secrets }));
    return sessions.get(user) ?? sessions.get(undefined) ?? { variables, cookies: new Map() };
  }

  private newScheduler(): Scheduler {
    return new Scheduler(this.context.fleet.supervisor, undefined, this.context.housekeeping);
  }
}

function replicasOf(
  { base }: UpgradePlan,
  { versions, odd = '' }: Extract<RolloutStep, { versions: unknown }>,
): string[] {
  return [...base.processes.keys()].filter((name) => {
    const { actor, service } = parseReplicaName(name);
    return versions.some((version) => version === actor) !== (service === odd);
  });
}
