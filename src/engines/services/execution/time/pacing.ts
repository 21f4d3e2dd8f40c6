/**
 * The exact clock, which stops at each deadline. A periodic timer is followed for a limited number of periods without
 * progress. After those, the clock stops at whole seconds and minutes, so that cron jobs on its thread still run on time.
 */
import type { Deadline } from '../../../../kernel/services/testbed.ts';
import { Counter } from '../../model/counter.ts';
import { MINUTE_MS } from './progress.ts';

export interface Budget {
  /** The wakeups of a thread, and the polls of an actor. */
  readonly periods: number;
  /** The consecutive wakeups of a thread that lead to no round trip. */
  readonly silentPeriods: number;
}

export const BUDGETS = {
  /** While work is in progress or a check fails. */
  full: { periods: 3_000, silentPeriods: 300 },
  /** While all actors are idle and all checks pass. */
  brief: { periods: 20, silentPeriods: 20 },
} as const satisfies Record<string, Budget>;

/** A wakeup counts as one poll per round trip, up to this many, which bounds the cost of a job queue's maintenance. */
const POLLS_PER_WAKEUP = 3;
/** A thread with a long period keeps its deadlines when another thread of its actor has used up the polls. */
const OWN_PERIODS_SHARE = 1 / 20;
/** A runtime may start a new thread for each period, so the wakeups of all threads have a limit too. */
const TOTAL_PERIODS_FACTOR = 4;
/** Other timers of its thread may use up the wakeups of an actor that polls this often. */
const FAST_POLLER = { pollsMin: 300, periodMsMax: 10_000 };
/** A prefork server replaces the workers whose heartbeats a step has skipped, so each further step costs a startup. */
const RESPAWNS_MAX = 3;
const HOUR_MS = 60 * MINUTE_MS;

export class Pacing {
  /** The actors that have reached their limit of polls, so that the current step may skip some. */
  readonly skipped = new Set<string>();
  private readonly wakeups = new Counter<number>();
  private readonly silentWakeups = new Counter<number>();
  private readonly polls = new Counter();
  private readonly pollsOfWakeup = new Counter();
  private readonly fastPollers = new Set<string>();
  /** The threads that took the place of skipped ones, and get no budget of their own. */
  private readonly replacements = new Set<number>();
  private lastSkip: { readonly all: readonly Deadline[]; readonly skipped: readonly Deadline[] } | undefined;
  private respawns = 0;
  private total = 0;
  private due: readonly Deadline[] = [];

  /** Returns the part of `ms` by which the clock may move now. */
  limit(
    ms: number,
    deadlines: readonly Deadline[],
    { wallMs, quietMs }: { readonly wallMs: number; readonly quietMs: number },
    budget: Budget,
  ): number {
    this.noticeRespawn(deadlines);
    const passed = deadlines.filter(({ remainingMs }) => remainingMs < ms);
    this.skipped.clear();
    const followed = passed.filter((deadline) => this.isFollowed(deadline, budget));
    const stops = followed.map(({ remainingMs }) => Math.ceil(Math.max(1, remainingMs)));
    if (followed.length < passed.length) {
      for (const { id, owner } of passed) {
        const polls = this.polls.of(owner);
        const isFast = polls >= FAST_POLLER.pollsMin && quietMs <= polls * FAST_POLLER.periodMsMax;
        if (isFast && this.wakeups.of(id) >= BUDGETS.full.periods) this.fastPollers.add(owner);
        if (polls >= budget.periods || this.fastPollers.has(owner)) this.skipped.add(owner);
      }
      const gridMs = this.gridMs(quietMs, budget);
      stops.push(gridMs - (Math.floor(wallMs) % gridMs));
    }
    const stepMs = Math.min(ms, ...stops);
    this.due = followed.filter(({ remainingMs }) => remainingMs <= stepMs);
    const skipped = passed.filter((each) => each.remainingMs < stepMs && !followed.includes(each));
    this.lastSkip = skipped.length > 0 ? { all: deadlines, skipped } : undefined;
    return stepMs;
  }

  /** `senders` are the actors that began a round trip in that step. */
  onWake(senders: readonly string[]): void {
    this.total += 1;
    this.pollsOfWakeup.clear();
    for (const { id, owner } of this.due) {
      this.wakeups.add(id);
      if (senders.includes(owner)) this.silentWakeups.delete(id);
      else this.silentWakeups.add(id);
    }
  }

  onRoundTrip(process: string): void {
    if (this.pollsOfWakeup.add(process) <= POLLS_PER_WAKEUP) this.polls.add(process);
  }

  private noticeRespawn(deadlines: readonly Deadline[]): void {
    if (this.lastSkip === undefined) return;
    const missingFrom = (list: readonly Deadline[]) => (deadline: Deadline) =>
      !list.some(({ id }) => id === deadline.id);
    const owners = this.lastSkip.skipped.filter(missingFrom(deadlines)).map(({ owner }) => owner);
    const added = deadlines
      .filter(missingFrom(this.lastSkip.all))
      .filter(({ owner, remainingMs }) => owners.includes(owner) && remainingMs <= MINUTE_MS);
    for (const { id } of added) this.replacements.add(id);
    if (added.length > 0) this.respawns += 1;
  }

  private isFollowed({ id, owner }: Deadline, { periods, silentPeriods }: Budget): boolean {
    const limit = this.polls.of(owner) < periods ? periods : periods * OWN_PERIODS_SHARE;
    return (
      !this.replacements.has(id) &&
      this.total < TOTAL_PERIODS_FACTOR * periods &&
      this.wakeups.of(id) < limit &&
      this.silentWakeups.of(id) < silentPeriods
    );
  }

  private gridMs(quietMs: number, budget: Budget): number {
    const isBrief = budget === BUDGETS.brief;
    if (this.respawns >= RESPAWNS_MAX) return isBrief ? 6 * HOUR_MS : HOUR_MS;
    if (isBrief) return quietMs < HOUR_MS ? 5 * MINUTE_MS : HOUR_MS;
    if (this.skipped.size > 0 && quietMs >= HOUR_MS) return 15 * MINUTE_MS;
    return quietMs < 2 * MINUTE_MS ? 1_000 : MINUTE_MS;
  }
}
