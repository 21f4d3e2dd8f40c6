/** The heartbeats and empty polls of the actors, learned from a period in which no action runs. */
import { groupBy } from '../../../kernel/group-by.ts';
import { maskTimesAndTokens, maskValues } from '../model/masks.ts';
import { type Exchange, labelOf, type Message, senderOf } from '../model/schedule.ts';

/** A hold waits this long for the next poll of a worker. A longer stall is the fault `pause`. */
export const POLL_WAIT_MS = 5_000;
/** The jumps of the idle period. Each length repeats, so that a periodic statement does too. */
export const IDLE_JUMPS_MS = [POLL_WAIT_MS, 60_000, 600_000].flatMap((ms) => [ms, ms, ms]);
/** Further jumps for hourly maintenance, and for that at every tenth poll. */
export const LONG_IDLE_JUMPS_MS = Array.from({ length: 27 }, (_, index) => (index < 4 ? 7_200_000 : 60_000));
const RECURRENCES_MIN = 3;
const CLEANUP_DELAY_MS_MIN = 3_600_000;

interface Pattern {
  readonly replies: ReadonlySet<string>;
  /** The replies without their numbers, if the statement counts or measures something. */
  readonly shapes: ReadonlySet<string>;
  /** The late replies of a statement that always writes, as when it removes what the startup has left. */
  readonly cleanups: ReadonlySet<string>;
  /** The recurring arguments, which tell apart the loops that share one statement or script. */
  readonly variants: ReadonlySet<string>;
}

export class Housekeeping {
  readonly idle: readonly Exchange[];
  /** The statements that each actor sends within `POLL_WAIT_MS` after a sleep. */
  readonly polls: ReadonlyMap<string, readonly Message[]>;
  /** The actors that remember the time of their next job, and would skip jobs after the clock is set back. */
  readonly schedulers = new Set<string>();
  /** The actors that sent anything in the idle period. */
  readonly senders: Set<string>;
  private readonly patterns = new Map<string, Pattern>();
  private readonly startupWork = new Set<string>();

  /** Without actions, a statement with a new number in each reply may be working through seeded jobs. */
  constructor(idle: readonly Exchange[] = [], hasActions = true) {
    this.idle = idle;
    this.senders = new Set(idle.map(senderOf));
    for (const [key, exchanges] of groupBy(idle, keyOf)) {
      const replies = recurring(exchanges, ({ reply = '' }) => maskTimesAndTokens(reply));
      const isCounter = hasActions && replies.size === 0;
      // A blocking read rarely times out in the idle period if a periodic job arrives in most jumps.
      for (const { wasBlocked, hasEffect, reply } of replies.size > 0 ? exchanges : [])
        if (wasBlocked && !hasEffect && reply !== undefined) replies.add(maskTimesAndTokens(reply));
      const shapes = recurring(isCounter ? exchanges : [], ({ reply = '' }) => maskValues(reply));
      const isWaiting = exchanges.some(({ reply, wasBlocked }) => wasBlocked && reply === undefined);
      const late = exchanges.every(({ hasEffect }) => hasEffect)
        ? exchanges.filter(({ atMs }) => atMs >= CLEANUP_DELAY_MS_MIN)
        : [];
      const cleanups = new Set(hasActions ? late.map(({ reply = '' }) => reply) : []);
      if (isWaiting || replies.size + shapes.size > 0)
        this.patterns.set(key, {
          replies,
          shapes,
          cleanups,
          variants: recurring(exchanges, ({ text }) => maskValues(text)),
        });
    }
    const early = idle.filter(({ atMs, wasBlocked }) => atMs <= RECURRENCES_MIN * POLL_WAIT_MS && !wasBlocked);
    const frequent = recurring(early, keyOf);
    this.polls = groupBy(
      early.filter((exchange) => frequent.delete(keyOf(exchange))),
      ({ actor }) => actor,
    );
  }

  /** Learns from a second idle period, after the data and the clock were set back. */
  compare(first: readonly Exchange[], second: readonly Exchange[]): void {
    for (const actor of silencedActors(first, second)) this.schedulers.add(actor);
    for (const exchange of first) if (!this.isPeriodic(exchange)) this.startupWork.add(keyOf(exchange));
    for (const exchange of second) this.startupWork.delete(keyOf(exchange));
  }

  /** Whether only a fresh process sends the message, some time after its start. */
  isStartupWork(message: Message): boolean {
    return this.startupWork.has(keyOf(message));
  }

  isPeriodic(message: Message): boolean {
    return this.patterns.has(keyOf(message));
  }

  /** Whether the idle period had this reply to this statement. */
  isRoutine(message: Message, reply: string, quietMs = 0): boolean {
    const pattern = this.patterns.get(keyOf(message));
    if (quietMs >= CLEANUP_DELAY_MS_MIN && pattern?.cleanups.has(reply)) return true;
    return (
      pattern !== undefined && (pattern.replies.has(maskTimesAndTokens(reply)) || pattern.shapes.has(maskValues(reply)))
    );
  }

  /** The arguments of a periodic statement, if several loops send it. */
  variantOf(message: Message): string {
    const variants = this.patterns.get(keyOf(message))?.variants;
    const text = maskValues(message.text);
    return variants !== undefined && variants.size > 1 && variants.has(text) ? text : '';
  }
}

/** The actors with a statement that recurs in the first idle period, and is missing from the second. */
function silencedActors(first: readonly Exchange[], second: readonly Exchange[]): string[] {
  const endMs = IDLE_JUMPS_MS.reduce((sum, ms) => sum + ms);
  const missing = recurring(
    first.filter(({ atMs }) => atMs <= endMs),
    keyOf,
  );
  for (const exchange of second) missing.delete(keyOf(exchange));
  const actors = [...new Set(first.filter((each) => missing.has(keyOf(each))).map(senderOf))];
  // The others may only lack the jobs that a silent actor would have sent them.
  const silent = actors.filter((actor) => !second.some((each) => senderOf(each) === actor));
  return silent.length > 0 ? silent : actors;
}

function keyOf(message: Message): string {
  return `${message.actor} ${labelOf(message)}`;
}

/** The values that occur at several different times. */
function recurring(exchanges: readonly Exchange[], valueOfExchange: (exchange: Exchange) => string): Set<string> {
  return new Set(
    [...groupBy(exchanges, valueOfExchange)]
      .filter(([, group]) => new Set(group.map(({ atMs }) => atMs)).size >= RECURRENCES_MIN)
      .map(([value]) => value),
  );
}
