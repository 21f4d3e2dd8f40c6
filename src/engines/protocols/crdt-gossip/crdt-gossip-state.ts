/**
 * CRDT gossip: settings, replica state and messages.
 */

import type { MessagesOf } from '../kit/messages.ts';
import type { NodeState } from '../protocol.ts';
import { choice, type DeclaredValues, HOUR_MS, integer } from '../settings.ts';
import type { Clock } from '../vector-clock.ts';
import { DATA_TYPES, emptyPayload, type Operation, type Payload, readPayload } from './data-types.ts';

export const SETTINGS = {
  dataType: choice('data_type', DATA_TYPES, 'g_counter')('is the CRDT stored under each key'),
  replication: choice('replication', ['state_based', 'operation_based'])(
    'selects whether replicas exchange and merge full states, or send operations for exactly-once causal delivery',
  ),
  gossipMs: integer('gossip_interval_ms', 100, [1, HOUR_MS])('is how often a replica gossips with a random peer'),
};

export interface CrdtConfig extends DeclaredValues<typeof SETTINGS> {
  readonly nodes: number;
  /** Seeded bugs: apply duplicate operations, apply operations in arrival order, and merge counters by addition. */
  readonly appliesDuplicates: boolean;
  readonly appliesOnArrival: boolean;
  readonly mergesByAdding: boolean;
}

export type CrdtMessage = MessagesOf<{
  state: { clock: Clock; payloads: readonly Payload[] };
  digest: { clock: Clock };
  operations: { operations: readonly Operation[] };
}>;

/** The ID of a client's latest update. */
interface LatestUpdate {
  readonly client: number;
  readonly number: number;
}

export interface CrdtDurable {
  /** The number of updates from each node that the payloads include. */
  readonly clock: Clock;
  /** Indexed by key. */
  readonly payloads: readonly Payload[];
  /** Operations that are waiting for their causal predecessors. */
  readonly pending: readonly Operation[];
  /** Operations that some peer may lack. */
  readonly log: readonly Operation[];
  readonly clients: readonly LatestUpdate[];
}

export interface CrdtState extends CrdtDurable, NodeState<CrdtConfig> {
  /** The latest known clock of each peer. */
  readonly seen: readonly Clock[];
}

/** The value that a read of the key returns. */
export function valueAt(state: CrdtState, key: number): ReturnType<typeof readPayload> {
  return readPayload(payloadAt(state, key));
}

export function describeValue(value: ReturnType<typeof readPayload>): string {
  return typeof value === 'object' && value !== null ? `{${value.join(' ')}}` : String(value);
}

export function payloadAt(state: CrdtState, key: number): Payload {
  return state.payloads[key] ?? emptyPayload(state.config.dataType);
}
