/** Runs one schedule to its end or its first violation. */

import { fingerprint } from '../../../../kernel/canonical-json.ts';
import { formatList } from '../../../../kernel/format.ts';
import { itemAt } from '../../../../kernel/invariant.ts';
import { intern, memoizeByText } from '../../../../kernel/services/text-cache.ts';
import { mayAccess } from '../../model/conflicts.ts';
import type { StoredData } from '../../model/outcome.ts';
import {
  type Deviation,
  type Exchange,
  effectsOf,
  exchangesOf,
  isMatch,
  isTopologyFault,
  type Scope,
  type ServiceRun,
  type ServiceSchedule,
  senderOf,
  workOf,
} from '../../model/schedule.ts';
import { isWebhook } from '../../model/service-plan.ts';
import { readConsumed } from '../../model/store-views.ts';
import { ChangeRecorder } from '../../oracles/data-changes.ts';
import { needsWrites } from '../../oracles/jobs/writes.ts';
import { outcomeOf, withoutTables } from '../../oracles/read-outcome.ts';
import type { Session } from '../clients/build-request.ts';
import { Client } from '../clients/client.ts';
import { Restarts } from '../deployment/restarts.ts';
import type { Supervisor } from '../deployment/supervisor.ts';
import { Completion, type End, QUIET_MS } from '../time/completion.ts';
import { pathsOf } from '../time/deferred-work.ts';
import type { Housekeeping } from '../time/housekeeping.ts';
import type { Footprint } from '../time/idle-work.ts';
import { BUDGETS, type Budget, Pacing } from '../time/pacing.ts';
import { MINUTE_MS, QUIET_MS_MAX } from '../time/progress.ts';
import { Injector } from './injector.ts';
import { traceOf } from './run-trace.ts';
import { type Arrival, Scheduler } from './scheduler.ts';
import { ScopeGuard } from './scope-guard.ts';
import { choose, type Decision, type Offer } from './strategy.ts';

const STEPS_MAX = { work: 10_000, all: 200_000 };
/** A request that sleeps keeps its turn for this long, so that it can finish while another is held. */
const SLEEP_MS_MAX = 2_000;
/** If a held network round trip belongs to the same process, a longer sleep could make it time out. */
const SHARED_SLEEP_MS_MAX = 100;
const STARTUP = { stepMs: 20, stepsMax: 100 };
/** The events in which to look for the renewal of a lease. */
const RECENT_EVENTS = 200;

const fingerprintOf = memoizeByText(fingerprint);

/**
 * When the exact clock follows only a few periods of each timer. Until `untilMs`, it follows all of them.
 * - `patient`, the default: after a quiet minute, while the checks pass.
 * - `brief`: at once, even if a check fails.
 * - `probe`: at once, while the checks pass. Such a run only looks for jobs that jumps skip.
 */
export type Pace = { readonly kind: 'patient' | 'brief'; readonly untilMs: number } | { readonly kind: 'probe' };

const DEFAULT_PACE: Pace = { kind: 'patient', untilMs: 0 };

export interface RunOptions {
  /** A passing run ends after a quiet period of at least this length. */
  readonly horizonMs: number;
  /**
   * - `report`: a report may show the run, so it records source lines and row changes.
   * - `samples`: the caller needs the data before and after the run.
   * - `prefix`: the caller continues after the run, so `horizonMs` has no minimum.
   */
  readonly use?: 'report' | 'samples' | 'prefix' | undefined;
  readonly pace?: Pace;
  readonly scope?: Scope | undefined;
  /** The work of the requests and their setup, if it is known. A stale scheduler without a part in it keeps running. */
  readonly expectedWork?: Footprint | undefined;
  /** The outcome omits these tables and keys, unless the work of the run changes them. */
  readonly unrelatedData?: readonly string[];
  /** The paths through the code that are known to leave no timer. After others, the run waits for one. */
  readonly timerlessPaths?: ReadonlySet<string>;
}

type Result = Omit<ServiceRun, 'outcome' | 'escapes'>;

export class Execution {
  private readonly supervisor: Supervisor;
  private readonly housekeeping: Housekeeping;
  private readonly schedule: ServiceSchedule;
  private readonly options: RunOptions;
  private readonly scheduler: Scheduler;
  private readonly restarts: Restarts;
  private readonly injector: Injector;
  private readonly completion: Completion;
  private readonly guard: ScopeGuard;
  private atRest: { readonly run: Result; readonly data: StoredData } | undefined;
  private unreached: readonly Deviation[];
  /** The deviations that have reached their point, each with that point's position and number. */
  private readonly reached: Deviation[] = [];
  private running: string | undefined;
  private startupSteps = 0;
  private sleptMs = 0;
  private hasOverdueTimers = false;
  private hasDividedJumps = false;
  private pacing = { version: 0, clock: new Pacing() };
  /** The first jump of the exact clock that could have let a lease expire. */
  private skip: { readonly actors: readonly string[]; readonly failingCheck: string | undefined } | undefined;

  constructor(
    { supervisor, session }: { readonly supervisor: Supervisor; readonly session: Session },
    housekeeping: Housekeeping,
    schedule: ServiceSchedule,
    options: RunOptions,
  ) {
    this.supervisor = supervisor;
    this.housekeeping = housekeeping;
    this.schedule = schedule;
    this.options = options;
    this.scheduler = new Scheduler(supervisor, schedule, housekeeping, options.scope?.suspended);
    this.guard = new ScopeGuard(this.scheduler, options.scope);
    this.restarts = new Restarts(supervisor, this.scheduler);
    this.injector = new Injector(this.scheduler, this.restarts);
    this.completion = new Completion(this.scheduler, this.restarts, schedule, {
      horizonMs: options.horizonMs,
      isPartial: options.use === 'prefix',
    });
    this.unreached = schedule.deviations;
    for (const { actor, requests } of supervisor.plan.actions) {
      const length = schedule.requestCounts?.[actor] ?? requests.length;
      const sent = Array.from({ length }, (_, index) => itemAt(requests, index % requests.length));
      if (sent.length > 0) this.scheduler.clients.set(actor, new Client(actor, sent, session, this.scheduler));
    }
  }

  /** The run has an outcome only if it gets the `initialData`. It lacks its scope if it has exceeded that. */
  async run(initialData?: StoredData): Promise<ServiceRun> {
    const { plan, testbed } = this.scheduler;
    if (this.schedule.shiftMs) testbed.shiftWallClock(this.schedule.shiftMs);
    const startMs = testbed.wallMs();
    const end = await this.runToEnd();
    this.injector.isClosed = true;
    const scope = this.guard.scopeAtEnd(end);
    const run = (scope && this.atRest?.run) ?? this.resultOf(this.unlessSkipped(end));
    const finalData = (scope && this.atRest?.data) ?? this.completion.finalData;
    this.supervisor.journal.notes.push(...traceOf(run, this.options.scope, scope));
    const requests = exchangesOf(run.events).filter(({ actor }) => !plan.workers.includes(actor));
    // Until the workers have run, their queues are the pending work.
    const internal = scope?.restMs === 0 ? [] : this.housekeeping.consumerKeys(exchangesOf(run.events));
    const work = effectsOf(workOf(run)).filter(({ isPoll }) => !isPoll);
    const omitted = (this.options.unrelatedData ?? []).filter((name) => !work.some((each) => mayAccess(each, name)));
    const compared = (data: StoredData): StoredData =>
      this.housekeeping.withoutQueues(withoutTables(data, omitted), requests, [...internal, ...omitted]);
    const outcome =
      initialData && finalData && outcomeOf(plan, run, [compared(initialData), compared(finalData)], startMs);
    return { ...run, scope, startMs, outcome, escapes: testbed.escapes(), consumed: await readConsumed(testbed) };
  }

  /** The clients of the actions, in the order of the plan. */
  get clients(): Client[] {
    return [...this.scheduler.clients.values()].filter((client) => client instanceof Client);
  }

  processOf(actor: string, service?: string): string {
    return this.scheduler.processOf(actor, service);
  }

  /** Lets the work finish that a violation interrupted, so that the processes can run another schedule. */
  async drain(): Promise<boolean> {
    const { scheduler, injector } = this;
    const { clients, progress } = scheduler;
    if (injector.topology.isActive) return false;
    while (await injector.endDue(true));
    while (!this.isOverLimit()) {
      const [point] = scheduler.runnable();
      if (point !== undefined) await scheduler.release(point);
      else if (progress.quietMs < 2 * MINUTE_MS)
        await scheduler.advance(progress.nextStepMs('idle') - progress.quietMs);
      else return [...clients.values()].every(({ state }) => state === 'done');
    }
    return false;
  }

  private async runToEnd(): Promise<End> {
    const { plan, testbed, events } = this.scheduler;
    const changes =
      this.options.use === 'report' || needsWrites(plan, this.schedule) ? new ChangeRecorder(testbed) : undefined;
    await changes?.record(events);
    for (;;) {
      this.guard.afterStep(this.sleptMs);
      let end = (await this.step()) ? undefined : await this.onIdle();
      await changes?.record(events);
      if (end === undefined) await this.restarts.restartDue();
      // In a search, the parent of a schedule has passed the steps before its last deviation.
      if (this.unreached[0]?.position === undefined) end = (await this.completion.checkSafety()) ?? end;
      if (this.isOverLimit()) end ??= { pending: `the actors were still working after ${events.length} steps` };
      end = (await this.injector.topology.afterStep(end !== undefined)) ?? end;
      if (end !== undefined) return end;
    }
  }

  /** Keeps the state after the rest of the scope, and returns whether the run can end there. */
  private endsAtRest(): boolean {
    const data = this.completion.finalData;
    if (!this.guard.isAtRest() || data === undefined || this.unreached.length > 0) return false;
    this.atRest = { run: this.resultOf({}), data };
    this.guard.onRest();
    const isTimerless = pathsOf(exchangesOf(this.scheduler.events), this.scheduler.plan.workers).every((path) =>
      this.options.timerlessPaths?.has(path),
    );
    this.supervisor.journal.notes.push(isTimerless ? 'skipped the timers of known paths' : 'awaited the timers');
    return isTimerless;
  }

  /** Returns false if nothing can happen until time passes. */
  private async step(): Promise<boolean> {
    const { scheduler, injector } = this;
    await this.supervisor.probe();
    const offers = scheduler.runnable().flatMap((point): Offer<Arrival> | [] => {
      const status = injector.statusOf(point);
      return status === undefined ? [] : { point, status: this.awaitsPredecessor(point) ? 'waiting' : status };
    });
    if (await this.awaitSleepers(offers)) return true;
    const decision = choose(offers, {
      running: this.running,
      unreached: this.unreached,
      positionOf: (point) => this.positionOf(point),
      matchesOf: (deviation) => this.matchesOf(deviation),
    });
    if (decision !== undefined) await this.execute(decision);
    return decision !== undefined;
  }

  private async execute({ point, choice, deviation }: Decision<Arrival>): Promise<void> {
    const { scheduler, injector } = this;
    // A response is not a scheduling decision, so it leaves the next choice as free as its own was.
    if (point.role !== 'response') this.running = point.actor;
    this.pacing.clock.onRoundTrip(scheduler.processAt(point));
    if (deviation === undefined) return injector.deliver(point, choice);
    const position = this.positionOf(point);
    const located = { ...deviation, position, occurrence: 1 + this.matchesOf(deviation) };
    this.unreached = this.unreached.filter((each) => each !== deviation);
    this.reached.push(located);
    const { release: _, ...message } = point;
    const pause = deviation.kind === 'pause' && { pauseMs: deviation.pauseMs ?? scheduler.plan.pauseMs };
    scheduler.events.push({ kind: 'deviation', atMs: scheduler.nowMs, deviation: located, message, ...pause });
    return injector.apply(located, point, choice);
  }

  /** Advances the clock if an actor should wake before any other runs, and returns whether it did. */
  private async awaitSleepers(offers: readonly Offer<Arrival>[]): Promise<boolean> {
    const { scheduler, supervisor, injector } = this;
    const { order, clients, progress, nowMs } = scheduler;
    const canRun = (actor: string): boolean =>
      offers.some(({ point, status }) => [point.actor, senderOf(point)].includes(actor) && status !== 'overtaken');
    const isAsleep = (actor: string): boolean => !canRun(actor) && !scheduler.isBlocked(actor);
    if (injector.awaited && (canRun(injector.awaited.actor) || nowMs >= injector.awaited.untilMs))
      injector.awaited = undefined;
    const { awaited, pauseEndMs } = injector;
    const [current = ''] = order;
    // A request that repeats a statement is waiting for another actor, and yields.
    const isWaiting = clients.get(current)?.state === 'waiting' && progress.repetitions(current) === 0;
    // A poll from before the run may hold the connection that the request needs.
    const isOwnPoll = ({ point }: Offer<Arrival>): boolean =>
      scheduler.processAt(point) === scheduler.currentProcess(current) && progress.isPoll(point, point.task);
    const keepsTurn = isWaiting && (nowMs > 0 || !offers.some(isOwnPoll));
    if (nowMs < pauseEndMs) {
      if (this.schedule.isExact && offers.length > 0) return false;
      await this.advance(pauseEndMs - nowMs);
      if (scheduler.nowMs >= pauseEndMs) progress.quietMs = 0;
    } else if ([...supervisor.starting].some(isAsleep) && this.startupSteps++ < STARTUP.stepsMax)
      await this.advance(STARTUP.stepMs);
    else if (awaited) await this.advance(Math.min(scheduler.jumpMs('working'), awaited.untilMs - nowMs), awaited.actor);
    else if (keepsTurn && isAsleep(current) && progress.quietMs < this.sleepLimitMs(current))
      await this.advance(scheduler.jumpMs('working'), current);
    else return false;
    return true;
  }

  private sleepLimitMs(actor: string): number {
    const { scheduler } = this;
    const own = scheduler.testbed.held().filter((each) => each.actor === scheduler.currentProcess(actor));
    return own.some(({ isLocal }) => !isLocal) ? SHARED_SLEEP_MS_MAX : SLEEP_MS_MAX;
  }

  /** In a serial order, an action does not begin while another sleeps. Only a topology fault keeps the order serial. */
  private awaitsPredecessor({ actor, role }: Arrival): boolean {
    const { clients, progress, plan, responses } = this.scheduler;
    if (role !== 'request' || this.reached.some(({ kind }) => !isTopologyFault(kind))) return false;
    const isEarly =
      progress.quietMs <
      Math.max((this.schedule.isSpaced && this.options.scope?.restMs) || MINUTE_MS, plan.jobDelayMs ?? 0);
    if (this.schedule.hasLateWebhooks && isWebhook(actor))
      return isEarly && this.clients.some(({ state }) => state !== 'done');
    if (clients.get(actor)?.state !== 'new')
      return (
        this.schedule.isSpaced === true &&
        isEarly &&
        plan.actions.length === 1 &&
        responses.length > 0 &&
        !isWebhook(actor)
      );
    const states = [...clients.values()].map(({ state }) => state).filter((state) => state !== 'new');
    // An action may be waiting for this one, but such a run cannot be the reference of a test without checks.
    if (states.some((state) => state !== 'done')) return isEarly || plan.checks.length === 0;
    return this.schedule.isSpaced === true && isEarly && states.length > 0;
  }

  private async onIdle(): Promise<End | undefined> {
    const { injector } = this;
    if (this.hasOverdueTimers) {
      this.hasOverdueTimers = false;
      await this.scheduler.testbed.advance(0, [...injector.paused, ...this.scheduler.suspended]);
      return undefined;
    }
    if (await injector.endDue()) return undefined;
    const end =
      injector.isActive || this.scheduler.waitMs < Infinity
        ? undefined
        : await this.completion.checkEnd(this.unreached[0]?.position !== undefined);
    if (end !== undefined) return end;
    if (!injector.isActive && this.endsAtRest()) return this.completion.whyUnfinished(undefined) ?? {};
    const isWorking = injector.remainingMs < Infinity || this.isAnyoneWorking();
    this.running = undefined;
    const { quietMs } = this.scheduler.progress;
    // After its rest, a run only looks for a timer. One jump fires that, and each further one would repeat all polls.
    const skipsHours = this.atRest !== undefined && quietMs >= QUIET_MS.withFault.end && quietMs < QUIET_MS_MAX;
    const ms = skipsHours ? QUIET_MS_MAX - quietMs : this.scheduler.jumpMs(isWorking ? 'working' : 'idle');
    await this.advance(Math.min(ms, injector.remainingMs));
    return undefined;
  }

  /** Moves the clock by at most `wantedMs`. The timers of `awake` fire even if its process has a held round trip. */
  private async advance(wantedMs: number, awake?: string): Promise<void> {
    const { scheduler, injector, options } = this;
    const ms = Math.min(wantedMs, injector.topology.jumpLimitMs);
    const { testbed, progress } = scheduler;
    const exempt = [
      awake && scheduler.currentProcess(awake),
      injector.late && scheduler.processAt(injector.late.point),
    ];
    const isDelayed = (process: string): boolean => !exempt.includes(process) && !injector.paused.includes(process);
    // A caller must not time out because quorate holds its callee.
    const held = scheduler.routing.withCallers(scheduler.heldProcesses().filter(isDelayed)).filter(isDelayed);
    const suspended = [...injector.paused, ...held, ...scheduler.suspended];
    this.hasOverdueTimers ||= held.length > 0;
    if (!this.schedule.isExact) return this.jump(ms, suspended);
    if (this.pacing.version !== progress.workVersion)
      this.pacing = { version: progress.workVersion, clock: new Pacing() };
    const { clock } = this.pacing;
    const budget = this.budget();
    // The timeout of an idle consumer's blocking read only repeats that read.
    const skipsStores = options.pace?.kind === 'brief' && budget === BUDGETS.brief;
    const deadlines = testbed
      .timers()
      .filter(({ owner }) => !suspended.includes(owner) && (!skipsStores || scheduler.plan.processes.has(owner)));
    const stepMs = clock.limit(ms, deadlines, { wallMs: testbed.wallMs(), quietMs: progress.quietMs }, budget);
    const actors = [...clock.skipped].filter(
      (actor) => options.use === 'report' && !this.skip && this.isRenewing(actor),
    );
    if (actors.length > 0) this.skip = { actors, failingCheck: this.completion.failingCheck };
    await this.jump(stepMs, suspended);
    clock.onWake(scheduler.heldProcesses().filter((each) => !suspended.includes(each)));
  }

  /** Chooses the budget of the exact clock. It also ends the tracing, which would double the cost of the remaining polls. */
  private budget(): Budget {
    const { scheduler, completion } = this;
    const { progress, testbed, nowMs } = scheduler;
    const { pace = DEFAULT_PACE } = this.options;
    const isBrief = pace.kind === 'brief';
    // A long job makes no progress, but renews its lease.
    const isAtRest = pace.kind !== 'patient' || Math.min(progress.quietMs, nowMs - scheduler.lastEffectMs) >= MINUTE_MS;
    const isPastSuspect = pace.kind === 'probe' || (isAtRest && nowMs >= pace.untilMs);
    // A brief run is cheap, and may still reach the job that its report shows.
    if (isPastSuspect && !isBrief && completion.failingCheck !== undefined) testbed.traceSources(false);
    if (progress.quietMs >= (scheduler.waitMs < Infinity ? QUIET_MS.withFault.end : QUIET_MS_MAX)) return BUDGETS.brief;
    return BUDGETS[isPastSuspect && (isBrief || completion.isPassing) ? 'brief' : 'full'];
  }

  private jump(ms: number, suspended: string[]): Promise<void> {
    const limitMs = this.scheduler.testbed.limitJump(ms);
    this.hasDividedJumps ||= limitMs < ms;
    const waiting = [...this.scheduler.clients.values()].filter(({ state }) => state === 'waiting');
    if (waiting.some(({ actor }) => !suspended.includes(this.scheduler.currentProcess(actor)))) this.sleptMs += limitMs;
    return this.scheduler.advance(limitMs, suspended);
  }

  /** A worker counts as working until it blocks, or polls without finding anything new. */
  private isAnyoneWorking(): boolean {
    const { scheduler } = this;
    const { order, clients, lastExchanges } = scheduler;
    return order.some((actor) => {
      const isPaused = this.injector.paused.includes(scheduler.currentProcess(actor));
      if (isPaused || (scheduler.isBlocked(actor) && !clients.has(actor))) return false;
      const last = lastExchanges.get(actor);
      return clients.get(actor)?.state === 'waiting' || (last?.role === 'round-trip' && last.isSignificant);
    });
  }

  private isRenewing(actor: string): boolean {
    return exchangesOf(this.scheduler.events.slice(-RECENT_EVENTS)).some(
      (each) => senderOf(each) === actor && each.hasEffect,
    );
  }

  /** A violation that appears only after skipped heartbeats may be their result. */
  private unlessSkipped(end: End): End {
    const { skip } = this;
    const { violation } = end;
    if (skip === undefined || violation === undefined || violation.check === skip.failingCheck) return end;
    return {
      pendingCode: 'clock/skipped_timers',
      pending: `"${violation.check}" failed only after the clock had skipped heartbeats of ${formatList(skip.actors)}`,
    };
  }

  private positionOf(point: Arrival): string {
    return fingerprintOf(this.scheduler.progress.positionOf(point, point.task));
  }

  private matchesOf(deviation: Deviation): number {
    return exchangesOf(this.scheduler.events).filter((exchange) => isMatch(deviation, exchange)).length;
  }

  private isOverLimit(): boolean {
    const { events, progress } = this.scheduler;
    return (
      progress.version > STEPS_MAX.work ||
      events.length > STEPS_MAX[this.schedule.isExact || this.hasDividedJumps ? 'all' : 'work']
    );
  }

  private resultOf({ violation, pending, pendingCode, unanswered }: End): Result {
    const { events, responses, attempts, testbed, progress } = this.scheduler;
    const deviations = [...this.reached, ...this.unreached];
    return {
      schedule: { ...this.schedule, deviations },
      events: events.map((event) => (event.kind === 'exchange' ? compactCopy(event) : event)),
      responses: [...responses],
      attempts: [...attempts],
      calls: [...testbed.calls()],
      violation,
      pending,
      pendingCode,
      unanswered,
      missed: deviations.filter((deviation) => !this.injector.done.has(deviation)),
      sleptMs: this.sleptMs,
      longestDelayMs: progress.longestDelayMs,
      realTimePrograms: testbed.realTimePrograms(),
      log: testbed.log(),
    };
  }
}

/**
 * A blocked statement can get its reply after the end of the run, so the result needs a copy. A scan retains the runs of
 * all open cases, and V8 stores the original as a large hash table.
 */
function compactCopy(exchange: Exchange): Exchange {
  return { ...exchange, text: intern(exchange.text), position: intern(exchange.position) };
}
