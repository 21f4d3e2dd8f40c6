/** Runs one schedule to its end or its first violation. */
import { formatList } from '../../../../../kernel/format.ts';
import { findViolation } from '../checks/run-checks.ts';
import { readOutcome } from '../checks/serial-outcomes.ts';
import {
  type Deviation,
  exchangesOf,
  isFault,
  isMatch,
  type Outcome,
  type ServiceRun,
  type ServiceSchedule,
  type Violation,
} from '../schedule.ts';
import { DEVIATIONS } from '../search/deviations.ts';
import type { Session } from './build-request.ts';
import { Client, type Point } from './client.ts';
import { MINUTE_MS, QUIET_MS_MAX } from './progress.ts';
import { Restarts } from './restarts.ts';
import { Scheduler } from './scheduler.ts';
import type { Supervisor } from './supervisor.ts';

const EVENTS_MAX = 5_000;
/** A request that sleeps keeps its turn for this long, so that it can finish while another is held. */
const SLEEP_MS_MAX = 2_000;
const STARTUP = { stepMs: 20, stepsMax: 100 };
/**
 * The quiet periods after which `finally` is evaluated, and after which a passing run ends. Without a fault, it is
 * evaluated before any stale key can expire. A fault may leave a lease behind, and its recovery may take minutes.
 */
const QUIET_MS = {
  withoutFault: { check: 0, end: MINUTE_MS },
  withFault: { check: MINUTE_MS, end: 15 * MINUTE_MS },
};

export function runSchedule(
  supervisor: Supervisor,
  session: Session,
  schedule: ServiceSchedule,
  isInspected: boolean,
): Promise<ServiceRun> {
  return new Execution(supervisor, session, schedule, isInspected).run();
}

class Execution {
  private readonly supervisor: Supervisor;
  private readonly scheduler: Scheduler;
  private readonly schedule: ServiceSchedule;
  /** Whether every step looks for connections that bypass the proxies, which is too slow for a search. */
  private readonly isInspected: boolean;
  private readonly unreached: Set<Deviation>;
  private readonly missed: Set<Deviation>;
  private readonly restarts: Restarts;
  private paused: readonly string[] = [];
  private startupSteps = 0;
  private hasOverdueTimers = false;
  private checkedAt = -1;
  private final:
    | { readonly version: number; readonly writes: number; readonly violation: Violation | undefined }
    | undefined;
  private outcome: Outcome | undefined;
  private end: { readonly violation?: Violation | undefined; readonly pending?: string | undefined } | undefined;

  constructor(supervisor: Supervisor, session: Session, schedule: ServiceSchedule, isInspected: boolean) {
    this.supervisor = supervisor;
    this.schedule = schedule;
    this.isInspected = isInspected;
    this.scheduler = new Scheduler(supervisor, schedule.order);
    this.restarts = new Restarts(supervisor, this.scheduler);
    this.unreached = new Set(schedule.deviations);
    this.missed = new Set(schedule.deviations);
    for (const { actor, requests } of supervisor.plan.actions)
      this.scheduler.clients.set(actor, new Client(actor, requests, session, this.scheduler));
  }

  async run(): Promise<ServiceRun> {
    const { events, responses, testbed } = this.scheduler;
    while (this.end === undefined) {
      await this.step();
      if (this.end === undefined) await this.restarts.restartDue();
      await this.checkSafety();
      if (events.length > EVENTS_MAX)
        this.end ??= { pending: `the actors were still working after ${EVENTS_MAX} steps` };
    }
    return {
      schedule: this.schedule,
      events,
      responses,
      calls: testbed.calls(),
      violation: this.end.violation,
      pending: this.end.pending,
      missed: [...this.missed],
      outcome: this.outcome,
      escapes: testbed.escapes(),
      realTimePrograms: testbed.realTimePrograms(),
      log: testbed.log(),
    };
  }

  private async step(): Promise<void> {
    const { scheduler, supervisor } = this;
    await supervisor.probe();
    const points = scheduler.runnable();
    const runnable = points.map(({ actor }) => actor);
    if (
      [...supervisor.starting].some((actor) => this.isAsleep(actor, runnable)) &&
      this.startupSteps++ < STARTUP.stepsMax
    )
      return this.advance(STARTUP.stepMs);
    if (this.keepsTurn(runnable)) return this.advance(scheduler.progress.jump('working'));
    const point = points.find((each) => !this.paused.includes(each.actor) && !this.awaitsPredecessor(each));
    return point === undefined
      ? this.onIdle()
      : this.visit(
          point,
          runnable.filter((actor) => actor !== point.actor),
        );
  }

  /** Until the first deviation, an action does not begin while another sleeps, or a serial order would not be serial. */
  private awaitsPredecessor({ actor, role }: Point): boolean {
    const { clients, progress, plan } = this.scheduler;
    const { deviations, isSpaced } = this.schedule;
    if (role !== 'request' || clients.get(actor)?.state !== 'new' || this.unreached.size < deviations.length)
      return false;
    const states = [...clients.values()].map(({ state }) => state).filter((state) => state !== 'new');
    const isEarly = progress.quietMs < MINUTE_MS;
    // An action may be waiting for this one, but such a run cannot be the reference of a test without checks.
    if (states.some((state) => state !== 'done')) return isEarly || plan.checks.length === 0;
    return isSpaced === true && isEarly && states.length > 0;
  }

  private isAsleep(actor: string, runnable: readonly string[]): boolean {
    return !runnable.includes(actor) && !this.scheduler.testbed.isBlocked(actor);
  }

  /** A request that repeats a statement is waiting for another actor, and yields. */
  private keepsTurn(runnable: readonly string[]): boolean {
    const {
      order: [actor = ''],
      clients,
      progress,
    } = this.scheduler;
    const isWorking = clients.get(actor)?.state === 'waiting' && progress.repetitions(actor) === 0;
    return isWorking && this.isAsleep(actor, runnable) && progress.quietMs < SLEEP_MS_MAX;
  }

  private async visit(point: Point, rivals: readonly string[]): Promise<void> {
    const { scheduler } = this;
    const { actor } = point;
    const deviation = [...this.unreached].find(
      (each) =>
        isMatch(each, point) &&
        DEVIATIONS[each.kind].appliesTo(point) &&
        each.occurrence === 1 + exchangesOf(scheduler.events).filter((earlier) => isMatch(each, earlier)).length,
    );
    if (deviation === undefined) return scheduler.release(point, { rivals });
    this.unreached.delete(deviation);
    scheduler.events.push({ kind: 'deviation', atMs: scheduler.nowMs, deviation, message: point });
    const { fate } = DEVIATIONS[deviation.kind];
    if (fate === undefined) return this.hold(deviation, rivals);
    const onDone = (): void => {
      // The reply to a blocking command can arrive after the end of its schedule.
      if (this.end !== undefined) return;
      this.missed.delete(deviation);
      if (deviation.kind === 'kill') this.restarts.kill(actor);
    };
    return scheduler.release(point, { fate, fault: deviation.kind, rivals, onDone });
  }

  private async hold(deviation: Deviation, rivals: readonly string[]): Promise<void> {
    const { scheduler } = this;
    const { kind, actor, first = rivals.slice(0, 1), pauseMs = scheduler.plan.pauseMs } = deviation;
    scheduler.defer(actor);
    if (kind === 'pause') {
      this.missed.delete(deviation);
      this.paused = [...this.paused, actor];
      scheduler.progress.quietMs = 0;
      return this.advance(pauseMs);
    }
    if (first.some((each) => rivals.includes(each))) this.missed.delete(deviation);
    scheduler.prefer(first);
    return this.resume(first);
  }

  private async resume(actors: readonly string[]): Promise<void> {
    if (!actors.some((actor) => this.paused.includes(actor))) return;
    this.paused = this.paused.filter((actor) => !actors.includes(actor));
    this.scheduler.progress.quietMs = 0;
    await this.scheduler.testbed.advance(0, this.paused);
  }

  private advance(ms: number): Promise<void> {
    this.hasOverdueTimers ||= this.scheduler.testbed.held().some(({ actor }) => !this.paused.includes(actor));
    return this.scheduler.advance(ms, this.paused);
  }

  private async onIdle(): Promise<void> {
    const { clients, progress, testbed } = this.scheduler;
    if (this.hasOverdueTimers) {
      this.hasOverdueTimers = false;
      return testbed.advance(0, this.paused);
    }
    const unfinished = [...clients.values()].filter(({ state }) => state !== 'done').map(({ actor }) => actor);
    if (this.paused.length > 0) {
      if (progress.quietMs >= MINUTE_MS) return this.resume(this.paused);
    } else if (unfinished.length === 0) await this.checkCompletion();
    else if (progress.quietMs >= QUIET_MS_MAX)
      this.end = { pending: `${formatList(unfinished)} had not responded after a day` };
    return this.end === undefined
      ? this.advance(progress.jump(this.isAnyoneWorking() ? 'working' : 'idle'))
      : undefined;
  }

  /** A worker counts as working until it blocks, or polls without finding anything new. */
  private isAnyoneWorking(): boolean {
    const { order, clients, events, testbed } = this.scheduler;
    const exchanges = exchangesOf(events);
    return order.some((actor) => {
      if (this.paused.includes(actor) || (testbed.isBlocked(actor) && !clients.has(actor))) return false;
      const last = exchanges.findLast((each) => each.actor === actor);
      return clients.get(actor)?.state === 'waiting' || (last?.role === 'round-trip' && last.isSignificant);
    });
  }

  /** A failed `finally` check is evaluated again only after an actor has done something, so expiry alone cannot fix it. */
  private async checkCompletion(): Promise<void> {
    const { plan, testbed, responses, clients, writes } = this.scheduler;
    const { quietMs, version } = this.scheduler.progress;
    const quiet = QUIET_MS[this.schedule.deviations.some(isFault) ? 'withFault' : 'withoutFault'];
    if (quietMs < quiet.check) return;
    const hasProgressed = this.final?.version !== version;
    if (this.final === undefined || hasProgressed || (quietMs >= quiet.end && this.final.writes !== writes)) {
      if (await testbed.isLocked()) {
        if (quietMs >= QUIET_MS_MAX) this.end = { pending: 'a table was still locked after a day' };
        return;
      }
      const checks = plan.checks.toSorted((a, b) => Number(a.when === 'finally') - Number(b.when === 'finally'));
      this.final = { version, writes, violation: await findViolation(checks, testbed, responses) };
      if (checks.length === 0) this.outcome = await readOutcome(plan, testbed, responses);
    }
    const { violation } = this.final;
    const problem = [...clients.values()].find((client) => client.problem !== undefined)?.problem;
    if (violation?.when === 'never') this.end = { violation };
    else if (quietMs >= (violation === undefined ? quiet.end : QUIET_MS_MAX)) {
      const pending =
        problem ?? this.restarts.crashLoop() ?? (violation && this.whyUnfinished(violation, hasProgressed));
      this.end = pending === undefined ? { violation } : { pending };
    }
  }

  /** A failed `finally` check is a violation only if no more work can follow. */
  private whyUnfinished({ check }: Violation, hasProgressed: boolean): string | undefined {
    const programs = this.scheduler.testbed.realTimePrograms();
    if (programs.length > 0) return `"${check}" failed, but quorate cannot fire the timers of ${formatList(programs)}`;
    return hasProgressed ? `"${check}" failed while the actors were still working after a day` : undefined;
  }

  /** A command is too slow for every step, and runs with the `finally` checks. */
  private async checkSafety(): Promise<void> {
    const { plan, testbed, responses, progress, writes } = this.scheduler;
    const checks = plan.checks.filter((check) => check.when === 'never' && !('command' in check));
    const version = progress.version + writes;
    // In a search, the parent of a schedule has passed the steps before its last deviation.
    const isKnown = !this.isInspected && this.unreached.size > 0;
    if (checks.length === 0 || isKnown || version === this.checkedAt || (await testbed.isLocked())) return;
    this.checkedAt = version;
    const violation = await findViolation(checks, testbed, responses);
    if (violation !== undefined) this.end = { violation };
  }
}
