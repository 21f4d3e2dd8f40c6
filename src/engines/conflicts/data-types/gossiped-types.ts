/** Adapters for the CRDTs that the gossip protocol implements: counters, 2P-set and LWW-register. */
import type { Json } from '../../../kernel/canonical-json.ts';
import {
  applyOperation,
  type DataType,
  type Effect,
  emptyPayload,
  mergePayloads,
  type Payload,
  prepare,
  readPayload,
  UPDATES,
} from '../../protocols/crdt-gossip/data-types.ts';
import { NO_CLOCK } from '../../protocols/vector-clock.ts';
import type { Action } from '../script/steps.ts';
import type { ReplicatedType } from './replicated-type.ts';

export const gCounter = fromGossipType('g_counter', amountOf);
export const pnCounter = fromGossipType('pn_counter', amountOf);
export const twoPhaseSet = fromGossipType('two_phase_set', elementsOf);
export const lwwRegister = fromGossipType('lww_register', (read, values) => values[read as number] ?? null);

type Read = ReturnType<typeof readPayload>;

function fromGossipType(
  dataType: DataType,
  format: (read: Read, values: readonly Json[]) => Json,
): ReplicatedType<Payload, Effect> {
  return {
    actions: UPDATES[dataType] as readonly Action[],
    empty: emptyPayload(dataType),
    prepare: (state, { action, value, stampMs }) => prepare(state, { kind: action, value }, stampMs),
    apply: (state, effect, dot) => applyOperation(state, { ...dot, context: NO_CLOCK, key: 0, effect }),
    merge: mergePayloads,
    read: (state, values) => format(readPayload(state), values),
  };
}

function amountOf(read: Read): Json {
  return read;
}

function elementsOf(read: Read, values: readonly Json[]): Json {
  return (read as readonly number[]).map((element) => values[element] ?? null);
}
