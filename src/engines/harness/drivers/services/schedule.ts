/**
 * A schedule of a service test, and the record of its run. A schedule is an order of the actions plus deviations from
 * the default, in which an actor continues until it ends or blocks. Deviations name their point by actor and statement,
 * so a schedule survives unrelated changes to the service.
 */
import type { CallRow, Reply, ResponseRow, Row, Statement, Testbed } from '../../../../kernel/testbed.ts';

export type DeviationKind = 'switch' | 'lose-response' | 'pause' | 'error' | 'lose-request' | 'kill';

export interface Deviation {
  readonly kind: DeviationKind;
  readonly actor: string;
  /** A part of the statement. */
  readonly at: string;
  /** Selects the nth of the actor's statements that match, from 1. */
  readonly occurrence: number;
  /** For `switch`: the actors that run first. */
  readonly first?: readonly string[] | undefined;
  readonly pauseMs?: number | undefined;
  readonly isOptional?: boolean | undefined;
}

export interface ServiceSchedule {
  readonly order: readonly string[];
  readonly deviations: readonly Deviation[];
  /** Each action also waits for the background work of its predecessor. */
  readonly isSpaced?: true;
}

/** A request of an actor's client, the response to it, or a round trip to a store or stub. */
export interface Message extends Statement {
  readonly role: 'request' | 'response' | 'round-trip';
  readonly actor: string;
  readonly target: string;
  /** The template without the values that vary between runs. */
  readonly name: string;
  /** The client is repeating its request. */
  readonly isRetry?: boolean;
}

export interface Exchange extends Message, Partial<Omit<Reply, 'text'>> {
  readonly kind: 'exchange';
  readonly atMs: number;
  /** The other actors that could have run instead. */
  readonly rivals: readonly string[];
  readonly fault: DeviationKind | undefined;
  reply?: string;
  wasBlocked?: boolean;
  /** False for polling that found nothing new. */
  isSignificant: boolean;
}

export type ServiceEvent =
  | Exchange
  | ({ readonly atMs: number } & (
      | { readonly kind: 'clock'; readonly ms: number }
      | { readonly kind: 'deviation'; readonly deviation: Deviation; readonly message: Message }
      | { readonly kind: 'kill' | 'restart'; readonly actor: string }
      | { readonly kind: 'exit'; readonly actor: string; readonly reason: string }
    ));

export interface Violation {
  readonly check: string;
  readonly when: 'never' | 'finally' | 'serial';
  readonly rows: readonly string[];
}

/** A final state without its generated values. */
export interface Outcome {
  readonly tables: Readonly<Record<string, readonly Row[]>>;
  readonly expiringKeys: Readonly<Record<string, string>>;
}

export interface ServiceRun {
  readonly schedule: ServiceSchedule;
  readonly events: readonly ServiceEvent[];
  readonly responses: readonly ResponseRow[];
  readonly calls: readonly CallRow[];
  readonly violation: Violation | undefined;
  /** A clause that names the work that had not finished. */
  readonly pending: string | undefined;
  /** The deviations that did not happen. */
  readonly missed: readonly Deviation[];
  /** Present if the test has no checks. */
  readonly outcome: Outcome | undefined;
  readonly escapes: ReturnType<Testbed['escapes']>;
  readonly realTimePrograms: readonly string[];
  readonly log: ReturnType<Testbed['log']>;
}

export function exchangesOf(events: readonly ServiceEvent[]): Exchange[] {
  return events.filter((event) => event.kind === 'exchange');
}

export function isFault({ kind }: Deviation): boolean {
  return kind !== 'switch';
}

export function hasDiverged({ missed }: ServiceRun): boolean {
  return missed.some(({ isOptional }) => !isOptional);
}

/** The text by which a deviation finds its point. */
export function labelOf({ role, target, name }: Message): string {
  return `${role === 'round-trip' ? target : role} ${name}`;
}

export function isMatch({ actor, at }: Pick<Deviation, 'actor' | 'at'>, message: Message): boolean {
  if (actor !== message.actor) return false;
  const wanted = at.toLowerCase();
  const labels = [message.name, message.text].map((name) => labelOf({ ...message, name }).toLowerCase());
  // A client's message needs its prefix, because the service often calls a stub with the same path.
  return labels.some((label) => (message.role === 'round-trip' ? label.includes(wanted) : label.startsWith(wanted)));
}
