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
  )('is the number of coordinators beside the servers; a client always asks the same one'),
  retryMs: integer('retry_ms', 300, [1, MINUTE_MS])(
    'is the shortest time a gateway waits before it asks silent servers again; the longest is twice that',
  ),
};

export interface AbdConfig extends DeclaredValues<typeof SETTINGS> {
  /** Servers are the nodes below this, gateways those from it on. */
  readonly servers: number;
  /** Answers that end a phase; a majority, unless a variant says less. */
  readonly quorum: number;
  /** Readers store what they found before they answer; a variant does not. */
  readonly writesBack: boolean;
}

/** A value under its tag. Tags are ordered by time, then client, then number. */
export interface Cell {
  readonly time: number;
  readonly client: number;
  readonly number: number;
  readonly value: number;
}

/** What is stored by key; null where nothing was written. */
export type Registers = readonly (Cell | null)[];

export type AbdMessage = MessagesOf<{
  query: { client: number; number: number; key: number };
  query_reply: { client: number; number: number; cell: Cell | null };
  update: { client: number; number: number; key: number; cell: Cell | null };
  /** Names the tag that is stored: an answer to an update from before a restart does not count for another one. */
  update_reply: { client: number; number: number; cell: Cell | null };
}>;

/** What a gateway does for one client: its latest request. */
export interface Session {
  readonly client: number;
  readonly number: number;
  readonly key: number;
  /** What a write writes; null for a read. */
  readonly value: number | null;
  readonly phase: 'query' | 'update' | 'done';
  /** The largest found so far, later what is stored and answered. */
  readonly cell: Cell | null;
  /** Servers that answered in this phase. */
  readonly heard: readonly NodeIndex[];
  /** Whether a retry timer fired since the phase began: the next one sends again. */
  readonly isOverdue: boolean;
}

export interface AbdServer extends NodeState<AbdConfig> {
  readonly role: 'server';
  readonly registers: Registers;
}

export interface AbdGateway extends NodeState<AbdConfig> {
  readonly role: 'gateway';
  readonly sessions: readonly Session[];
  /** Each client's latest write under its tag, as on disk. */
  readonly chosen: readonly Cell[];
}

export type AbdState = AbdServer | AbdGateway;

export interface AbdDurable {
  readonly registers: Registers;
  readonly chosen: readonly Cell[];
}

/** Compares by tag; nothing written comes first. */
export function compareTags(one: Cell | null, other: Cell | null): number {
  if (one === null || other === null) return (one === null ? 0 : 1) - (other === null ? 0 : 1);
  return one.time - other.time || one.client - other.client || one.number - other.number;
}

/** `7 under 2.0.1`: the value and its tag, time first. */
export function describeCell(cell: Cell | null): string {
  return cell === null ? 'nothing' : `${cell.value} under ${cell.time}.${cell.client}.${cell.number}`;
}
