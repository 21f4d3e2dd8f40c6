/**
 * Tells work from polling, which never ends. A round trip is progress if its actor has not had this reply to this
 * statement before, apart from times and random tokens. While there is no progress, the clock jumps by growing steps.
 */
import { maskTimes, maskTimesAndTokens } from '../masks.ts';
import type { Exchange } from '../schedule.ts';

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
/** A heartbeat with a counter is always new, so one statement can end only this many quiet periods. */
const RESTARTS_MAX = 20;

export class Progress {
  quietMs = 0;
  /** Grows with every step that is progress. */
  version = 0;
  private readonly lastReplies = new Map<string, string>();
  private readonly recurrences = new Map<string, number>();
  private readonly restarts = new Map<string, number>();
  /** The repetitions of each statement since the last progress or jump, by actor. */
  private readonly repeats = new Map<string, Map<string, number>>();
  /** The exchanges since the last jump. All of an actor's are significant once one of them is. */
  private recent: Exchange[] = [];
  private readonly activeActors = new Set<string>();

  onRelease(exchange: Exchange): void {
    this.recent.push(exchange);
    exchange.isSignificant = this.activeActors.has(exchange.actor);
    if (exchange.role !== 'round-trip' || exchange.fault !== undefined) this.onProgress(exchange);
  }

  onReply(exchange: Exchange, rawReply: string): void {
    const { actor, target, text } = exchange;
    const statement = `${actor} ${target} ${maskTimesAndTokens(text)}`;
    const reply = maskTimes(rawReply);
    const hasChanged = this.lastReplies.get(statement) !== reply;
    this.lastReplies.set(statement, reply);
    if (hasChanged && increment(this.recurrences, `${statement} ${reply}`) <= RECURRENCES_MAX) {
      this.onProgress(exchange);
      return;
    }
    const repeats = this.repeats.get(actor) ?? new Map<string, number>();
    increment(repeats, statement);
    this.repeats.set(actor, repeats);
  }

  /** How often the actor has repeated one statement without progress by anyone. */
  repetitions(actor: string): number {
    return Math.max(0, ...(this.repeats.get(actor)?.values() ?? []));
  }

  /** Returns the length of the next jump. */
  jump(state: keyof typeof QUIET_STEPS_MS): number {
    const before = this.quietMs;
    this.quietMs = QUIET_STEPS_MS[state].find((ms) => ms > before) ?? before;
    this.repeats.clear();
    this.activeActors.clear();
    this.recent = [];
    return this.quietMs - before;
  }

  private onProgress(exchange: Exchange): void {
    const { actor, name } = exchange;
    this.version += 1;
    this.repeats.clear();
    if (this.quietMs > 0 && increment(this.restarts, `${actor} ${name}`) <= RESTARTS_MAX) this.quietMs = 0;
    exchange.isSignificant = true;
    if (this.activeActors.has(actor)) return;
    this.activeActors.add(actor);
    for (const each of this.recent) each.isSignificant ||= each.actor === actor;
  }
}

function increment(counts: Map<string, number>, key: string): number {
  const count = (counts.get(key) ?? 0) + 1;
  counts.set(key, count);
  return count;
}
