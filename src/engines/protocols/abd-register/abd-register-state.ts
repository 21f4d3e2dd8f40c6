/**
 * ABD: settings, node state and messages.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import type { MessagesOf } from '../kit/messages.ts';
import type { NodeState } from '../protocol.ts';
import { type DeclaredValues, integer, MINUTE_MS } from '../settings.ts';

export const SETTINGS = {
  gateways: integer(
    'gateways',
    2,
    [1, 8],
  )('is the number of coordinators in addition to the servers; each client always uses the same one'),
  retryMs: integer('retry_ms', 300, [1, MINUTE_MS])(
    'is the minimum time before a gateway resends to servers that have not replied; the maximum is twice that',
  ),
};

export interface AbdConfig extends DeclaredValues<typeof SETTINGS> {
  /** Servers have indices below this count; the remaining nodes are gateways. */
  readonly servers: number;
  /** Replies needed to complete a phase: a majority, except in a seeded bug. */
  readonly quorum: number;
  /** Whether a read writes its value back before responding. False in a seeded bug. */
  readonly writesBack: boolean;
}

/** A value and its tag. Tags are ordered by time, then client, then number. */
export interface Cell {
  readonly time: number;
  readonly client: number;
  readonly number: number;
  readonly value: number;
}

/** Indexed by key; null for keys that were never written. */
export type Registers = readonly (Cell | null)[];

export type AbdMessage = MessagesOf<{
  query: { client: number; number: number; key: number };
  query_reply: { client: number; number: number; cell: Cell | null };
  update: { client: number; number: number; key: number; cell: Cell | null };
  /** Echoes the tag, so that a reply to an update from before a restart does not count toward a different update. */
  update_reply: { client: number; number: number; cell: Cell | null };
}>;

/** A gateway's state for the latest request of one client. */
export interface Session {
  readonly client: number;
  readonly number: number;
  readonly key: number;
  /** The value to write; null for a read. */
  readonly value: number | null;
  readonly phase: 'query' | 'update' | 'done';
  /** In the query phase, the cell with the largest tag so far. Afterwards, the cell to store and return. */
  readonly cell: Cell | null;
  /** Servers that have replied in this phase. */
  readonly heard: readonly NodeIndex[];
  /** Whether the retry timer has fired during this phase. If so, the next firing resends. */
  readonly isOverdue: boolean;
}

export interface AbdServer extends NodeState<AbdConfig> {
  readonly role: 'server';
  readonly registers: Registers;
}

export interface AbdGateway extends NodeState<AbdConfig> {
  readonly role: 'gateway';
  readonly sessions: readonly Session[];
  /** Each client's latest write and its tag, as persisted. */
  readonly chosen: readonly Cell[];
}

export type AbdState = AbdServer | AbdGateway;

export interface AbdDurable {
  readonly registers: Registers;
  readonly chosen: readonly Cell[];
}

/** Compares by tag. Null sorts first. */
export function compareTags(a: Cell | null, b: Cell | null): number {
  if (a === null || b === null) return (a === null ? 0 : 1) - (b === null ? 0 : 1);
  return a.time - b.time || a.client - b.client || a.number - b.number;
}

/** Formats a value and its tag (time.client.number), e.g. `7 under 2.0.1`. */
export function describeCell(cell: Cell | null): string {
  return cell === null ? 'nothing' : `${cell.value} under ${cell.time}.${cell.client}.${cell.number}`;
}
