/**
 * The events of one source as they are read: with repetitions counted, and with the reasons that stand on
 * later lines.
 */
import { EVENT_TYPES, type EventDetails, type EventType, type LogEvent, NO_DETAILS, STARTED_AGAIN } from './event.ts';
import type { Restart } from './lines/restarts.ts';
import { errorKindOf } from './patterns/error-kind.ts';

/** So many alike events of a writer are kept one by one. */
const REPEATS_MAX = 50;
/** Never folded: without them, later crashes would look like pauses or partitions. */
const LIFECYCLE: ReadonlySet<EventType> = new Set(['process_started', 'shutdown_requested']);
/** Events whose `kind` is why the other end was not reached, unless a format says more. */
const UNREACHED: ReadonlySet<EventType> = new Set([
  'member_unreachable',
  'replica_disconnected',
  'dcs_unreachable',
  'lock_renew_failed',
]);

type Open<T> = { -readonly [name in keyof T]: T[name] };
/** An event whose reason or repetitions may still come. */
export type OpenEvent = Open<Omit<LogEvent, 'details'>> & { readonly details: Open<EventDetails> };

export class EventList {
  readonly events: OpenEvent[] = [];
  /** How many there are of a type. Only where there are many it is worth to see which are alike. */
  private readonly counts = new Map<EventType, number>();
  private readonly repeats = new Map<number, { count: number; last: OpenEvent }>();
  /** The last event of each writer, if its message did not tell why. */
  private readonly unexplained = new Map<number, OpenEvent>();
  /** Writers who led no more: if they say again that they lead, that is news. */
  private readonly steppedDown = new Set<number>();
  private readonly withKnownStart = new Set<number>();
  /** Starts without a time stamp. */
  private readonly undated = new Map<number, OpenEvent>();

  /** Takes the event over; `message` is what it was read from, on a line with a time stamp or without. */
  add(open: OpenEvent, message: string, hasStamp: boolean): void {
    this.unexplained.delete(open.writer);
    if (!hasStamp && open.type === 'process_started') this.undated.set(open.writer, open);
    if (open.details.kind === undefined && UNREACHED.has(open.type)) {
      const kind = errorKindOf(open.details.reason ?? message);
      if (kind === undefined) this.unexplained.set(open.writer, open);
      else open.details.kind = kind;
    }
    const { type } = open;
    if (type === 'leader_stepped_down') this.steppedDown.add(open.writer);
    const isNews = LIFECYCLE.has(type) || (type === 'leader_elected' && this.steppedDown.delete(open.writer));
    const count = (this.counts.get(type) ?? 0) + 1;
    this.counts.set(type, count);
    if (count === REPEATS_MAX) for (const event of this.events) if (event.type === type) this.isRepeated(event);
    if (isKnownStart(open)) this.withKnownStart.add(open.writer);
    if (count < REPEATS_MAX || !this.isRepeated(open, isNews)) this.events.push(open);
  }

  /** A start that no format knows; not of a writer whose starts are known. */
  addRestart({ line, atMs }: Restart, source: number, writer: number): void {
    if (this.withKnownStart.has(writer)) return;
    const place = this.events.findLastIndex((event) => event.line < line) + 1;
    this.events.splice(place, 0, {
      type: 'process_started',
      system: '',
      source,
      writer,
      line,
      atMs,
      details: { ...NO_DETAILS },
      statement: STARTED_AGAIN,
    });
  }

  move(writer: number, byMs: number): void {
    for (const event of this.events) if (event.writer === writer && event.atMs !== undefined) event.atMs += byMs;
  }

  /** Whether the event was counted on the last alike instead of being kept. */
  private isRepeated(event: OpenEvent, isNews = false): boolean {
    const key = alikeKey(event);
    const repeated = this.repeats.get(key);
    if (repeated === undefined) {
      this.repeats.set(key, { count: 1, last: event });
      return false;
    }
    if (++repeated.count <= REPEATS_MAX || isNews) {
      repeated.last = event;
      return false;
    }
    repeated.last.count = (repeated.last.count ?? 1) + 1;
    repeated.last.lastLine = event.line;
    return true;
  }

  /** Whether the last event of this writer may be explained by the lines that follow. */
  isUnexplained(writer: number): boolean {
    return this.unexplained.has(writer);
  }

  /** A line without a time stamp belongs to the one before: Java tells there why a connection failed. */
  explain(text: string, writer: number, line: number): void {
    const event = this.unexplained.get(writer);
    const kind = errorKindOf(text);
    if (kind === undefined || event === undefined) return;
    event.details.kind = kind;
    event.reasonLine = line;
    this.unexplained.delete(writer);
  }

  /**
   * A line with a time stamp begins something else. A start that had none belongs to it, and not to the life before.
   */
  close(writer: number, atMs: number | undefined): void {
    if (this.unexplained.size > 0) this.unexplained.delete(writer);
    const start = this.undated.size > 0 ? this.undated.get(writer) : undefined;
    if (start === undefined) return;
    start.atMs = atMs;
    this.undated.delete(writer);
  }
}

function isKnownStart({ type, statement }: OpenEvent): boolean {
  return type === 'process_started' && statement !== STARTED_AGAIN;
}

const TYPE_NUMBERS = new Map(Object.keys(EVENT_TYPES).map((type, number) => [type, number]));

/**
 * Number of 53 bits for what alike events have in common. Others may meet it by chance and then count as repetitions,
 * but a text for each event would cost a tenth of the time that reading takes.
 */
function alikeKey({ writer, type, details: { kind, about, peer, term = -1, group } }: OpenEvent): number {
  let high = (Math.imul(writer + 1, 0x9e3779b1) + Math.imul(TYPE_NUMBERS.get(type) as number, 0x85ebca6b) + term) | 0;
  let low = Math.imul(term, 0x85ebca6b) ^ Math.floor(term / 2 ** 32);
  for (const text of [kind, about, peer, group]) {
    const length = text?.length ?? 0;
    for (let at = 0; at < length; at++) {
      const code = (text as string).charCodeAt(at);
      high = Math.imul(high ^ code, 0x01000193);
      low = (Math.imul(low, 31) + code) | 0;
    }
    high = Math.imul(high ^ 0xffff, 0x01000193);
    low = (Math.imul(low ^ (low >>> 15), 0x85ebca6b) + 1) | 0;
  }
  return (high >>> 0) * 0x200000 + (low >>> 11);
}
