/** Evaluates the checks during a run, and decides when and how the run ends. */
import { formatList } from '../../../../kernel/format.ts';
import { maskTimesAndTokens } from '../../model/masks.ts';
import type { StoredData } from '../../model/outcome.ts';
import { isFault, type ServiceRun, type ServiceSchedule } from '../../model/schedule.ts';
import type { Check } from '../../model/service-plan.ts';
import type { Violation } from '../../model/violation.ts';
import { readStoredData } from '../../oracles/read-outcome.ts';
import { findViolation } from '../../oracles/run-checks.ts';
import type { Restarts } from '../deployment/restarts.ts';
import type { Scheduler } from '../scheduling/scheduler.ts';
import { MINUTE_MS, QUIET_MS_MAX } from './progress.ts';

/**
 * The quiet periods after which `finally` is evaluated, and after which a passing run may end. Without a fault, it is
 * evaluated before any stale key can expire. A fault may leave a lease behind, and its recovery may take minutes.
 */
export const QUIET_MS = {
  withoutFault: { check: 0, end: MINUTE_MS },
  withFault: { check: MINUTE_MS, end: 15 * MINUTE_MS },
};

/** A periodic timer of a stub has no last period, so timers postpone the end of a run only this often. */
const POSTPONEMENTS_MAX = 10;

export type End = Partial<Pick<ServiceRun, 'violation' | 'pending' | 'pendingCode' | 'unanswered'>>;

interface Evaluation {
  readonly version: number;
  readonly writes: number;
  readonly effects: number;
  /** The end of the jump in which it happened. */
  readonly stepMs: number;
  readonly violation: Violation | undefined;
}

export class Completion {
  /** Present if the test has no checks. */
  finalData: StoredData | undefined;
  private readonly scheduler: Scheduler;
  private readonly restarts: Restarts;
  private readonly quietMs: { readonly check: number; readonly end: number };
  private readonly horizonMs: number;
  private readonly checks: readonly Check[];
  private safeAt = -1;
  private final: Evaluation | undefined;
  private hasPassed = false;
  private lastStubTimerMs = -Infinity;
  private postponements = 0;
  /** The lasting data and outside calls of a test without checks, apart from times and random tokens. */
  private state: { readonly data: unknown; readonly sinceMs: number } | undefined;

  /** A passing run ends after a quiet period of at least `horizonMs`. */
  constructor(
    scheduler: Scheduler,
    restarts: Restarts,
    { deviations, waived = [] }: ServiceSchedule,
    { horizonMs, isPartial }: { readonly horizonMs: number; readonly isPartial?: boolean },
  ) {
    this.scheduler = scheduler;
    this.restarts = restarts;
    this.checks = scheduler.plan.checks.filter(({ name }) => !waived.includes(name));
    this.quietMs = QUIET_MS[deviations.some(isFault) ? 'withFault' : 'withoutFault'];
    this.horizonMs = isPartial ? horizonMs : Math.max(horizonMs, this.quietMs.end);
  }

  get failingCheck(): string | undefined {
    return this.final?.violation?.check;
  }

  get isPassing(): boolean {
    return this.final !== undefined && this.final.violation === undefined;
  }

  /** A command is too slow for every step, and runs with the `finally` checks. */
  async checkSafety(): Promise<End | undefined> {
    const { testbed, progress, writes } = this.scheduler;
    const checks = this.checks.filter((check) => check.when === 'never' && !('command' in check));
    const version = progress.version + writes;
    if (checks.length === 0 || version === this.safeAt || (await testbed.isLocked())) return undefined;
    this.safeAt = version;
    const violation = await findViolation(checks, testbed, this.scheduler);
    return violation && { violation };
  }

  /** No point can run during this call. A run that `awaitsPoint` continues for up to a day. */
  async checkEnd(awaitsPoint: boolean): Promise<End | undefined> {
    const { testbed, clients, progress } = this.scheduler;
    const isOver = this.msSinceStubTimers() >= QUIET_MS_MAX && progress.quietMs >= QUIET_MS_MAX;
    const unanswered = [...clients.values()].filter(({ state }) => state !== 'done').map(({ actor }) => actor);
    if (unanswered.length > 0)
      return isOver ? { unanswered, pending: `${formatList(unanswered)} had not responded after a day` } : undefined;
    if (progress.quietMs < this.quietMs.check) return undefined;
    if (this.isStale()) {
      if (await testbed.isLocked()) return isOver ? { pending: 'a table was still locked after a day' } : undefined;
      await this.evaluate();
    }
    const violation = this.final?.violation;
    if (violation?.when === 'never') return { violation };
    this.hasPassed = violation === undefined && (this.hasPassed || progress.quietMs >= this.quietMs.end);
    const endsEarly = violation === undefined && !awaitsPoint && this.horizonMs < QUIET_MS_MAX;
    const isQuiet = endsEarly ? progress.quietMs >= this.horizonMs : isOver;
    if (!isQuiet && (awaitsPoint || !this.hasRepeatedForADay())) return undefined;
    return this.whyUnfinished(violation) ?? { violation };
  }

  /** A daily job with a new id is progress each time, even if it changes nothing. */
  private hasRepeatedForADay(): boolean {
    const { nowMs, progress } = this.scheduler;
    const unchangedMs = Math.min(nowMs - (this.state?.sinceMs ?? nowMs), this.msSinceStubTimers());
    return unchangedMs >= QUIET_MS_MAX && progress.quietMs >= this.quietMs.end;
  }

  /** Negative while a timer is pending. */
  private msSinceStubTimers(): number {
    const { testbed } = this.scheduler;
    const dueMs = testbed.lastStubTimerMs();
    if (dueMs > this.lastStubTimerMs && this.postponements++ < POSTPONEMENTS_MAX) this.lastStubTimerMs = dueMs;
    return testbed.wallMs() - this.lastStubTimerMs;
  }

  /** `finally` is evaluated again only after an actor has done something, so expiry alone neither fixes nor fails it. */
  private isStale(): boolean {
    const { final } = this;
    const { progress, writes, effects } = this.scheduler;
    if (final === undefined) return true;
    if (this.hasPassed && final.effects === effects) return false;
    const isNextStep = progress.quietMs >= Math.max(this.quietMs.end, final.stepMs);
    return final.version !== progress.version || (isNextStep && final.writes !== writes);
  }

  private async evaluate(): Promise<void> {
    const { testbed, progress, writes, effects } = this.scheduler;
    const checks = this.checks.toSorted((a, b) => Number(a.when === 'finally') - Number(b.when === 'finally'));
    const violation = await findViolation(checks, testbed, this.scheduler);
    this.final = { version: progress.version, writes, effects, stepMs: progress.nextStepMs('idle'), violation };
    if (checks.length > 0) return;
    this.finalData = await readStoredData(testbed);
    const { tables, entries } = this.finalData;
    const calls = testbed.calls().filter(({ method }) => method !== 'GET');
    const data = [tables, entries.filter(({ expires }) => !expires), calls.length];
    const textOf = (each: unknown): string => maskTimesAndTokens(JSON.stringify(each));
    if (this.state === undefined || textOf(data) !== textOf(this.state.data))
      this.state = { data, sinceMs: this.scheduler.nowMs };
  }

  /** A failed `finally` check is a violation only if no more work can follow. */
  whyUnfinished(violation: Violation | undefined): End | undefined {
    const { clients, testbed, events, webhooks } = this.scheduler;
    const programs = testbed.realTimePrograms();
    const because = (pendingCode: End['pendingCode'], pending: string | undefined): End | undefined =>
      pending === undefined ? undefined : { pending, pendingCode };
    return (
      because('action/failed', [...clients.values()].find(({ problem }) => problem !== undefined)?.problem) ??
      // After a deviation, a provider that gives up is part of the result.
      because(
        'stub/webhook_rejected',
        events.some(({ kind }) => kind === 'deviation') ? undefined : webhooks.rejection(),
      ) ??
      because('service/crash_loop', this.restarts.crashLoop()) ??
      (violation !== undefined && programs.length > 0
        ? because(
            'clock/real_timers',
            `"${violation.check}" failed, but quorate cannot fire the timers of ${formatList(programs)}`,
          )
        : undefined)
    );
  }
}
