/**
 * CRDT gossip: settings, replica state and messages.
 */

import type { MessagesOf } from '../kit/messages.ts';
import type { NodeState } from '../protocol.ts';
import { choice, type DeclaredValues, HOUR_MS, integer } from '../settings.ts';
import type { Clock } from '../vector-clock.ts';
import { DATA_TYPES, emptyPayload, type Operation, type Payload, readPayload } from './data-types.ts';

export const SETTINGS = {
  dataType: choice('data_type', DATA_TYPES, 'g_counter')('is what the keys hold'),
  replication: choice('replication', ['state_based', 'operation_based'])(
    'sends whole states, which merge, or single operations, delivered once and in causal order',
  ),
  gossipMs: integer('gossip_interval_ms', 100, [1, HOUR_MS])('is how often a replica turns to a peer drawn at random'),
};

export interface CrdtConfig extends DeclaredValues<typeof SETTINGS> {
  readonly nodes: number;
  /**
   * Known mistakes: operations applied as often as they arrive; in the order they arrive; counters merged by adding.
   */
  readonly appliesDuplicates: boolean;
  readonly appliesOnArrival: boolean;
  readonly mergesByAdding: boolean;
}

export type CrdtMessage = MessagesOf<{
  state: { clock: Clock; payloads: readonly Payload[] };
  digest: { clock: Clock };
  operations: { operations: readonly Operation[] };
}>;

/** The last update of a client. */
interface Answered {
  readonly client: number;
  readonly number: number;
}

export interface CrdtDurable {
  /** By node: how many of its updates are in the payloads. */
  readonly clock: Clock;
  /** By key. */
  readonly payloads: readonly Payload[];
  /** Operations that wait for earlier ones. */
  readonly pending: readonly Operation[];
  /** Operations that some peer may lack. */
  readonly log: readonly Operation[];
  readonly clients: readonly Answered[];
}

export interface CrdtState extends CrdtDurable, NodeState<CrdtConfig> {
  /** By node: what it is known to have. */
  readonly seen: readonly Clock[];
}

/** What a reader of the key is told. */
export function valueAt(state: CrdtState, key: number): ReturnType<typeof readPayload> {
  return readPayload(payloadAt(state, key));
}

export function describeValue(value: ReturnType<typeof readPayload>): string {
  return typeof value === 'object' && value !== null ? `{${value.join(' ')}}` : String(value);
}

export function payloadAt(state: CrdtState, key: number): Payload {
  return state.payloads[key] ?? emptyPayload(state.config.dataType);
}
