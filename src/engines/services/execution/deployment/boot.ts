/** Brings a testbed to the state in which every schedule begins: fresh processes, and the data after `setup`. */

import { FailureError, fail } from '../../../../kernel/failure.ts';
import { itemAt } from '../../../../kernel/invariant.ts';
import { excerptOf } from '../../../../kernel/services/output-excerpt.ts';
import { parseReplicaName } from '../../../../kernel/services/service-names.ts';
import type { Testbed } from '../../../../kernel/services/testbed.ts';
import { type Exchange, exchangesOf } from '../../model/schedule.ts';
import type { ClientRequest, ServicePlan } from '../../model/service-plan.ts';
import { addressVariables, storeViews } from '../../model/store-views.ts';
import { describeUndefinedVariables } from '../../oracles/undefined-variables.ts';
import type { Session } from '../clients/build-request.ts';
import { Client } from '../clients/client.ts';
import type { Journal } from '../ledger.ts';
import { Scheduler } from '../scheduling/scheduler.ts';
import { BUDGETS, Pacing } from '../time/pacing.ts';
import { MINUTE_MS, QUIET_MS_MAX } from '../time/progress.ts';
import { Supervisor } from './supervisor.ts';

export const STEPS_MAX = 20_000;
const STARTUP_MS_MAX = 10 * MINUTE_MS;
const FIRST_WAIT_MS = 20;
/** After this quiet period, the exact clock follows few polls of background work. */
const REST_MS = 1_000;
/** Workers have no sign of readiness. They get `lazy` virtual time, or else they start until they have only polled for `quiet`. */
const WORKER_STARTUP_MS = { lazy: 60, quiet: 2_000, max: 30_000 };
/** After a second of virtual time, a process may be waiting for something real, such as a DNS response. */
const REAL_WAIT = { afterMs: 1_000, ms: 50 };
const RESPONSE_LENGTH_MAX = 1_500;

export const TLS_REMEDY =
  'turn TLS off for this test, for example with sslmode=disable, or a URL scheme without the final s';

export interface BootOptions {
  /** Stops as soon as the replicas listen, so that all background work belongs to the schedules. */
  readonly isLazy: boolean;
  readonly hasFixedPhase?: boolean | undefined;
  readonly sleep: (ms: number) => Promise<void>;
}

/** Processes that have started on new data, and have served nothing. */
export interface Started {
  readonly supervisor: Supervisor;
  /** The entries of the stores before the startup. */
  readonly seeds: readonly string[];
}

export async function startFresh(
  plan: ServicePlan,
  testbed: Testbed,
  options: BootOptions,
  journal?: Journal,
): Promise<Started> {
  await testbed.recreate(options.hasFixedPhase);
  const seeds = await entriesOf(testbed);
  return { seeds, supervisor: await awaitStartup(new Supervisor(plan, testbed, journal), options) };
}

export async function entriesOf(testbed: Testbed): Promise<string[]> {
  const views = await testbed.views();
  const entries = storeViews(testbed.spec).flatMap(([name, { entry }]) =>
    (views[name] ?? []).map((row) => [row[entry.key], row[entry.value]]),
  );
  return entries.map((row) => JSON.stringify(row));
}

/** Round trips are released one actor at a time, so one replica finishes a migration at startup before another begins it. */
export async function awaitStartup(
  supervisor: Supervisor,
  { isLazy, sleep }: BootOptions,
  scheduler = new Scheduler(supervisor),
): Promise<Supervisor> {
  const { plan, testbed } = supervisor;
  const restarted = new Set<string>();
  await testbed.settle();
  for (;;) {
    if (isLazy || scheduler.runnable().length === 0) await supervisor.probe();
    if (await restartCrashed(supervisor, restarted, scheduler.nowMs)) {
      scheduler.progress.quietMs = 0;
      continue;
    }
    const [starting] = supervisor.starting;
    const point = scheduler
      .runnable()
      .find(
        (each) =>
          !isLazy ||
          scheduler.routing.withCallers([scheduler.processAt(each)]).some((name) => supervisor.starting.has(name)),
      );
    if (point !== undefined && scheduler.events.length < STEPS_MAX) {
      await scheduler.release(point);
      continue;
    }
    if (starting === undefined && (plan.workers.length === 0 || haveWorkersStarted(scheduler, isLazy))) {
      testbed.onStarted?.();
      supervisor.startupMs ||= Math.ceil(scheduler.nowMs);
      return supervisor;
    }
    if (starting !== undefined && scheduler.nowMs > STARTUP_MS_MAX)
      failToStart(
        supervisor,
        starting,
        'never listened on its port',
        remedyForPort(testbed, starting) ??
          'It opened no TCP port, so it may wait for something that its output names. The command must start an HTTP server on the port in PORT.',
      );
    if (starting !== undefined && scheduler.nowMs > REAL_WAIT.afterMs) await sleep(REAL_WAIT.ms);
    await scheduler.advance(
      Math.max(FIRST_WAIT_MS, starting === undefined && !isLazy ? scheduler.progress.quietMs : scheduler.nowMs / 10),
    );
    await testbed.settle();
  }
}

/**
 * A process may crash because a replica migrated after both had read the catalog. It gets one more start, once the other
 * replicas listen or seem to wait for it. Some programs exit with 0 after an error. Returns whether a process was restarted.
 */
async function restartCrashed(supervisor: Supervisor, restarted: Set<string>, nowMs: number): Promise<boolean> {
  const { plan, testbed, exits, starting } = supervisor;
  const replicas = [...plan.processes.keys()].filter((actor) => !plan.workers.includes(actor) && !exits.has(actor));
  for (const [actor, { reason, isSuccess }] of exits)
    if (restarted.has(actor) || replicas.length === 0)
      failToStart(supervisor, actor, `ended at startup with ${reason}`, remedyForExit(isSuccess, testbed, actor));
  const [crashed] = exits.keys();
  if (crashed === undefined || (nowMs < MINUTE_MS && replicas.some((actor) => starting.has(actor)))) return false;
  restarted.add(crashed);
  await supervisor.restart(crashed, 'a process crashed at its startup');
  return true;
}

function remedyForPort(testbed: Testbed, actor: string): string | undefined {
  const ports = testbed.otherPorts?.(actor) ?? [];
  if (ports.length === 0) return undefined;
  const value = ports.length === 1 ? ports.join() : `[${ports.join(', ')}]`;
  return `It bound port ${ports.join(' and ')} instead of the one in PORT. Declare that in the test file, as port: ${value}.`;
}

function remedyForExit(isSuccess: boolean, testbed: Testbed, actor: string): string {
  if (/EADDRINUSE|already in use/i.test(logOf(testbed, actor)))
    return (
      remedyForPort(testbed, actor) ??
      'List every port that is fixed in the source under port, the one that serves HTTP first.'
    );
  return isSuccess
    ? 'It must keep running. If its output has an error, correct the command or env. A command that ends belongs under actions, as { run: COMMAND }.'
    : 'Fix the error in its output. A missing setting belongs under env, as in env: { NAME: value }.';
}

function haveWorkersStarted({ nowMs, progress }: Scheduler, isLazy: boolean): boolean {
  const { lazy, quiet, max } = WORKER_STARTUP_MS;
  return isLazy ? nowMs >= lazy : progress.quietMs >= quiet || nowMs >= max;
}

/** Runs the `setup` of the test, and then that of each action. */
export async function runSetup(supervisor: Supervisor): Promise<Session> {
  const { plan, testbed } = supervisor;
  const initial: Session = {
    variables: new Map(Object.entries({ ...testbed.urls(), ...plan.secrets })),
    cookies: new Map(),
  };
  if ([plan, ...plan.actions].some(({ setup }) => setup?.length)) await testbed.alignTimers();
  const shared = await runRequests(supervisor, itemAt(plan.testbed.actors, 0), plan.setup, initial);
  // A login on an inherited session would end that session, or make all actions share it.
  const anonymous: Session = { ...shared, cookies: new Map() };
  const byActor = new Map<string, Session>();
  for (const { actor, setup } of plan.actions)
    if (setup !== undefined) byActor.set(actor, await runRequests(supervisor, actor, setup, anonymous));
  return { ...shared, byActor };
}

/** Runs further requests of the setup. Returns undefined if one fails. */
export function continueSetup(
  supervisor: Supervisor,
  requests: readonly ClientRequest[],
  session: Session,
): Promise<Session | undefined> {
  const { testbed, secrets = {} } = supervisor.plan;
  const variables = new Map([...Object.entries(secrets), ...session.variables]);
  return runRequests(supervisor, itemAt(testbed.actors, 0), requests, { ...session, variables }).catch(
    (error: unknown) => {
      if (error instanceof FailureError) return undefined;
      throw error;
    },
  );
}

export async function runRequests(
  supervisor: Supervisor,
  actor: string,
  requests: readonly ClientRequest[],
  session: Session,
): Promise<Session> {
  if (requests.length === 0) return session;
  const { plan, testbed } = supervisor;
  const scheduler = new Scheduler(supervisor);
  const { events, responses } = scheduler;
  const count = 1 + requests.findIndex(({ waitMs }) => waitMs !== undefined) || requests.length;
  const client = await runClient(scheduler, actor, requests.slice(0, count), session);
  const problem = client.problem ?? scheduler.webhooks.rejection();
  if (client.state === 'done' && problem === undefined && responses.every(({ ok }) => ok)) {
    await runBackgroundWork(scheduler, itemAt(requests, count - 1).waitMs ?? 0);
    // The requests gave the expected responses, so their refusals do not concern the schedules that follow.
    testbed.dismissObstacles?.();
    return runRequests(supervisor, actor, requests.slice(count), client.session);
  }
  const last = exchangesOf(events).findLast((each) => each.actor === actor && each.role !== 'round-trip');
  return fail('program/not_started', {
    message: `setup failed: ${problem ?? (last?.role === 'response' ? `the response ${last.name} was an error` : `${last?.name} got no response`)}`,
    path: plan.setup.includes(itemAt(requests, 0)) ? 'field setup' : `field setup of the action ${actor}`,
    received: `${last?.text.slice(0, RESPONSE_LENGTH_MAX)}\n${logOf(testbed, scheduler.processOf(actor, last?.service))}`,
    nextStep: testbed.demandsTls()
      ? `It demands TLS: ${TLS_REMEDY}.`
      : (describeUndefinedVariables(plan) ?? 'Correct the request, so that it succeeds without any fault.'),
  });
}

/** Workers run only if a request needs them, so jobs that `setup` enqueues are left for the schedules. */
export async function runClient(
  scheduler: Scheduler,
  actor: string,
  requests: readonly ClientRequest[],
  session: Session,
): Promise<Client> {
  const { progress, events } = scheduler;
  const client = new Client(actor, requests, session, scheduler);
  const pacing = new Pacing();
  scheduler.clients.set(actor, client);
  while ((progress.quietMs < QUIET_MS_MAX || client.redirect) && events.length < STEPS_MAX) {
    const point = scheduler
      .runnable()
      .find((each) => scheduler.clients.has(each.actor) || progress.quietMs >= REAL_WAIT.afterMs);
    if (point !== undefined) await scheduler.release(point);
    else if ([...scheduler.clients.values()].every(({ state }) => state === 'done')) break;
    // A jump could make the request miss its deadline, and nothing would repeat it.
    else if (client.state === 'waiting' && progress.quietMs < MINUTE_MS)
      await advanceExactly(scheduler, pacing, scheduler.jumpMs('working'), 'full');
    else await scheduler.advance(scheduler.jumpMs('working'));
  }
  return client;
}

/** Lets all actors work for `ms`, in steps of growing length. */
export async function runBackgroundWork(scheduler: Scheduler, ms: number, isExact = false): Promise<void> {
  const [pacing, startMs] = [new Pacing(), scheduler.nowMs];
  while (ms > 0 && scheduler.events.length < STEPS_MAX) {
    const [point] = scheduler.runnable();
    const waitedMs = Math.ceil(scheduler.nowMs - startMs);
    const stepMs = Math.min(Math.max(FIRST_WAIT_MS, waitedMs), ms - waitedMs);
    if (point !== undefined) await scheduler.release(point);
    else if (stepMs <= 0) return;
    else if (isExact)
      await advanceExactly(scheduler, pacing, stepMs, scheduler.progress.quietMs < REST_MS ? 'full' : 'brief');
    else await scheduler.advance(stepMs);
  }
}

export async function advanceExactly(
  scheduler: Scheduler,
  pacing: Pacing,
  ms: number,
  budget: keyof typeof BUDGETS,
): Promise<void> {
  const { testbed, progress, routing } = scheduler;
  const held = routing.withCallers(scheduler.heldProcesses());
  const deadlines = testbed.timers().filter(({ owner }) => !held.includes(owner));
  await scheduler.advance(
    pacing.limit(ms, deadlines, { wallMs: testbed.wallMs(), quietMs: progress.quietMs }, BUDGETS[budget]),
  );
  pacing.onWake(scheduler.heldProcesses());
}

/** Lets the processes run without any action, and returns their round trips. */
export async function runIdlePeriod(supervisor: Supervisor, jumpsMs: readonly number[]): Promise<Exchange[]> {
  const scheduler = new Scheduler(supervisor);
  const jumps = [...jumpsMs];
  while (scheduler.events.length < STEPS_MAX) {
    const [point] = scheduler.runnable();
    if (point !== undefined) await scheduler.release(point);
    else if (jumps.length > 0) await scheduler.advance(itemAt(jumps.splice(0, 1), 0));
    else break;
  }
  return exchangesOf(scheduler.events).map((exchange) => ({ ...exchange }));
}

function failToStart({ plan, testbed }: Supervisor, actor: string, problem: string, remedy: string): never {
  const { service } = parseReplicaName(actor);
  const [subject, field] = plan.workers.includes(actor)
    ? [`worker ${actor}`, `workers.${actor}`]
    : service === undefined
      ? ['service', 'service']
      : [`service ${service}`, `services.${service}`];
  return fail('program/not_started', {
    message: `the ${subject} ${problem}`,
    path: `field ${field}`,
    received: logOf(testbed, actor) || 'no output',
    expected: `a process that takes its addresses from PORT, ${addressVariables(plan.testbed)}`,
    nextStep: testbed.demandsTls() ? `It demands TLS: ${TLS_REMEDY}.` : remedy,
  });
}

export function logOf(testbed: Testbed, actor: string): string {
  const lines = testbed.log().flatMap((line) => (line.actor === actor ? line.text : []));
  return excerptOf(lines.join('\n'));
}
