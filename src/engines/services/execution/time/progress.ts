/**
 * Tells work from polling, which never ends. A round trip is progress if it is not housekeeping, and its actor has not had
 * this reply to this statement before, apart from times and random tokens. While there is no progress, the clock jumps by
 * growing steps.
 */
import { Counter } from '../../model/counter.ts';
import { maskAfterFirstToken, maskTimes, maskTimesAndTokens, maskValues } from '../../model/masks.ts';
import { type Exchange, labelOf, type Message } from '../../model/schedule.ts';
import { type Housekeeping, POLL_WAIT_MS, statementKeyOf } from './housekeeping.ts';

export const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
export const QUIET_MS_MAX = 25 * HOUR_MS;
/**
 * The lengths of a quiet period after each jump. While an actor sleeps in the middle of its work, small steps keep its
 * leases from expiring early. Otherwise large steps save rounds of polling.
 */
const LONG_STEPS_MS = [15 * MINUTE_MS, 2 * HOUR_MS, 7 * HOUR_MS, 12 * HOUR_MS, QUIET_MS_MAX];
const QUIET_STEPS_MS = {
  working: [
    ...[0.01, 0.1, 0.5, 1, 2, 3, 5, 10, 20, 30, 60, 120, 300].map((seconds) => 1_000 * seconds),
    ...LONG_STEPS_MS,
  ],
  idle: [1_000, 10_000, MINUTE_MS, ...LONG_STEPS_MS],
};
/** A job that is delivered again has a known reply. A reply that keeps alternating is periodic. */
const RECURRENCES_MAX = 3;
/** An endless retry with a counter is always new, so one statement can end only this many quiet periods. */
const RESTARTS_MAX = 20;
/** This long after the last work, a poll is progress only once, because a queue's maintenance always finds its own old jobs. */
const MAINTENANCE_DELAY_MS = 15 * MINUTE_MS;

export class Progress {
  quietMs = 0;
  /** Grows with every step that is progress. */
  version = 0;
  /** The same without periodic statements, whose replies may change with the date. */
  workVersion = 0;
  /** The longest quiet period after which an actor changed data. More than an hour counts as a day. */
  longestDelayMs = 0;
  private readonly housekeeping: Housekeeping;
  private readonly lastReplies = new Map<
    string,
    { readonly reply: string; readonly keys: string; readonly exchange: Exchange }
  >();
  private readonly recurrences = new Counter();
  private readonly restarts = new Counter();
  private readonly lateRestarts = new Counter();
  /** The repetitions of each statement since the last progress or jump, by actor. */
  private readonly repeats = new Map<string, Counter>();
  /** The exchanges since the last jump. All of a task's are significant once one of them is. */
  private recent: Exchange[] = [];
  private readonly workingTasks = new Set<number>();
  private delayMs = 0;
  /** The time since the last progress of a statement that is not periodic. */
  private sinceWorkMs = 0;

  private readonly statements = new Counter();
  private readonly successfulPolls = new Counter();
  /** The polls since the last progress. */
  private readonly polls = new Counter();
  private lastProgress = '';

  constructor(housekeeping: Housekeeping) {
    this.housekeeping = housekeeping;
  }

  /** Whether the message is periodic, and its task has found no work yet. */
  isPoll(message: Message, task: number): boolean {
    return !this.workingTasks.has(task) && this.housekeeping.isPeriodic(message);
  }

  /**
   * Identifies a point in all runs with the same history. The number of empty polls may vary between them, so work is
   * numbered without polls, and a poll is numbered from the last progress.
   */
  positionOf(message: Message, task: number): string {
    const key = statementKeyOf(message);
    if (!this.isPoll(message, task)) return `${key} #${this.statements.of(key)}`;
    const poll = key + this.housekeeping.variantOf(message);
    return `${poll} #${this.polls.of(poll)} after ${this.lastProgress}`;
  }

  onRelease(exchange: Exchange, isDeviation: boolean): void {
    this.recent.push(exchange);
    if (exchange.isPoll) this.polls.add(statementKeyOf(exchange) + this.housekeeping.variantOf(exchange));
    else this.statements.add(statementKeyOf(exchange));
    exchange.isSignificant = this.workingTasks.has(exchange.task);
    if (exchange.role !== 'round-trip' || isDeviation) this.onProgress(exchange);
  }

  onReply(exchange: Exchange, rawReply: string): void {
    const { actor, target, text, task } = exchange;
    const statement = `${actor} ${target} ${maskTimesAndTokens(text)}`;
    const reply = maskTimes(rawReply);
    const keys = exchange.writes?.join() ?? '';
    const last = this.lastReplies.get(statement);
    // A periodic counter with the date in its key starts again each day.
    const isRollover =
      exchange.isPoll && last !== undefined && last.keys !== keys && maskValues(last.reply) === maskValues(reply);
    const hasChanged = last?.reply !== reply && !isRollover;
    this.lastReplies.set(statement, { reply, keys, exchange });
    exchange.isRoutine = this.housekeeping.isRoutine(exchange, rawReply, this.quietMs);
    // The task was waiting for its next job, so it has finished the previous one.
    if (exchange.isRoutine && exchange.wasBlocked) this.workingTasks.delete(task);
    // Two jobs that run at once may differ only in their ids, and a shared connection hides the task of a statement.
    const isOtherJob =
      last?.exchange.isSignificant && last.exchange.atMs === exchange.atMs && last.exchange.text !== text;
    if (isOtherJob && !exchange.isRoutine) this.markAsWork(exchange);
    const isNew = !exchange.isRoutine && hasChanged && this.recurrences.add(`${statement} ${reply}`) <= RECURRENCES_MAX;
    if (isNew && !this.isRecurringJob(exchange, rawReply) && this.mayEndQuiet(exchange)) {
      this.onProgress(exchange);
      if (exchange.hasEffect) this.longestDelayMs = Math.max(this.longestDelayMs, this.delayMs);
      return;
    }
    const repeats = this.repeats.get(actor) ?? new Counter();
    repeats.add(exchange.isPoll ? `${task} ${labelOf(exchange)}${this.housekeeping.variantOf(exchange)}` : statement);
    this.repeats.set(actor, repeats);
  }

  /** How often the actor has repeated one statement without progress by anyone. */
  repetitions(actor: string): number {
    return Math.max(0, ...(this.repeats.get(actor)?.values() ?? []));
  }

  /** The quiet period at which the next jump ends. */
  nextStepMs(state: keyof typeof QUIET_STEPS_MS): number {
    return QUIET_STEPS_MS[state].find((ms) => ms > this.quietMs) ?? this.quietMs + QUIET_MS_MAX;
  }

  onJump(ms: number): void {
    // A poll that finds a job ends the quiet period, and the job may start only after the next jump.
    const earlierMs = this.sinceWorkMs > 0 ? this.delayMs : 0;
    this.quietMs += ms;
    this.sinceWorkMs += ms;
    // A reset keeps the phase of a daily timer, so in another run the same job may be up to a day away.
    this.delayMs = this.quietMs > HOUR_MS ? QUIET_MS_MAX : Math.max(earlierMs, this.quietMs);
    this.repeats.clear();
    this.recent = [];
  }

  /** A client has waited for a date, so the work that follows is not delayed work of the service. */
  onWaitEnd(): void {
    this.quietMs = 0;
    this.delayMs = 0;
  }

  /** A job that reschedules itself forever is claimed with a new lease each time, and by any process. */
  private isRecurringJob(exchange: Exchange, reply: string): boolean {
    if (!exchange.isPoll || !exchange.hasEffect || this.quietMs <= POLL_WAIT_MS) return false;
    return this.recurrences.add(`${labelOf(exchange)} ${maskAfterFirstToken(reply)}`) > RECURRENCES_MAX;
  }

  private mayEndQuiet(exchange: Exchange): boolean {
    if (this.sinceWorkMs >= MAINTENANCE_DELAY_MS) {
      // The fetch of a daily job is progress only if that job does something.
      if (this.housekeeping.isBookkeeping(exchange)) return false;
      if (exchange.isPoll) return this.lateRestarts.add(labelOf(exchange)) === 1;
    }
    return this.quietMs === 0 || this.restarts.add(statementKeyOf(exchange)) <= RESTARTS_MAX;
  }

  private onProgress(exchange: Exchange): void {
    const { isPoll, position } = exchange;
    this.version += 1;
    if (!this.housekeeping.isPeriodic(exchange)) {
      this.workVersion += 1;
      this.sinceWorkMs = 0;
      this.lateRestarts.clear();
    }
    this.quietMs = 0;
    this.repeats.clear();
    // Only a change can give a poll something new to find, and a process with a cold cache makes more reads.
    if (exchange.hasEffect !== false && !this.housekeeping.isStartupWork(exchange)) {
      this.polls.clear();
      this.lastProgress = isPoll
        ? `${statementKeyOf(exchange)} poll ${this.successfulPolls.add(statementKeyOf(exchange))}`
        : position;
    }
    this.markAsWork(exchange);
  }

  private markAsWork(exchange: Exchange): void {
    const { task } = exchange;
    exchange.isSignificant = true;
    if (this.workingTasks.has(task)) return;
    this.workingTasks.add(task);
    for (const each of this.recent) each.isSignificant ||= each.task === task;
  }
}
