/**
 * Reads that bypass the log: ReadIndex (dissertation 6.4) and leader leases (6.4.1).
 *
 * Messages carry a round number, which replies echo. Once a majority has acknowledged a round, this node was still the
 * leader when the round began. A lease is a timer that starts with a heartbeat's round. A node that acknowledged the
 * round votes for no other candidate during the minimum election timeout, so after a majority has acknowledged it, no
 * other node can lead before the timer expires, provided that clock drift is bounded. Two timers alternate so that
 * leases overlap.
 */
import type { Milliseconds } from '../../../kernel/units.ts';
import { NO_OUTPUTS, type Request } from '../protocol.ts';
import { broadcast } from './broadcast.ts';
import { termAt } from './raft-log.ts';
import {
  isQuorum,
  type PendingRead,
  type RaftConfig,
  type RaftOutput,
  type RaftState,
  type RaftStep,
  timer,
  withElement,
  withTenure,
} from './raft-state.ts';

export function onRead(state: RaftState, { client, number, command }: Request): RaftStep {
  const key = command.key ?? 0;
  const { reads } = state.config;
  if (reads === 'local' || (reads === 'lease' && holdsLease(state) && canServeReads(state)))
    return { state, outputs: [readResponse(state, { client, number, key })] };
  const { pendingReads } = state.tenure;
  if (pendingReads.some((each) => each.client === client && each.number === number))
    return { state, outputs: NO_OUTPUTS };
  const round = state.tenure.round + 1;
  const pendingRead: PendingRead = { client, number, key, index: state.commitIndex, round };
  const confirming = withTenure(state, { round, pendingReads: [...pendingReads, pendingRead] });
  const outputs: RaftOutput[] = [];
  const next = serveReads(broadcast(confirming, outputs));
  return { state: next.state, outputs: [...outputs, ...next.outputs] };
}

/** Starts a new round and its lease timer, replacing the older of the two leases. */
export function startLease(state: RaftState, outputs: RaftOutput[]): RaftState {
  const { config } = state;
  const { leaseRounds } = state.tenure;
  if (leaseRounds.length === 0) return state;
  const slot = (leaseRounds[0] ?? 0) <= (leaseRounds[1] ?? 0) ? 0 : 1;
  outputs.push(timer(slot === 0 ? 'lease_0' : 'lease_1', config.rules.leaseMs(config)));
  const round = state.tenure.round + 1;
  return withTenure(state, { round, leaseRounds: withElement(leaseRounds, slot, round) });
}

/** Shortens the lease to allow for a fast follower clock and a slow leader clock. */
export function leaseMs({ electionTimeoutMinMs, maxClockDrift }: RaftConfig): Milliseconds {
  return (electionTimeoutMinMs * (1 - maxClockDrift)) / (1 + maxClockDrift);
}

export function onLeaseTimer(state: RaftState, slot: 0 | 1): RaftStep {
  const { leaseRounds } = state.tenure;
  if ((leaseRounds[slot] ?? 0) === 0) return { state, outputs: NO_OUTPUTS };
  return { state: withTenure(state, { leaseRounds: withElement(leaseRounds, slot, 0) }), outputs: NO_OUTPUTS };
}

export function holdsLease(state: RaftState): boolean {
  return state.tenure.leaseRounds.some((round) => round > 0 && isConfirmed(state, round));
}

/** Whether a majority, including this node, has acknowledged the round or a later one. */
function isConfirmed({ tenure, membership, self }: RaftState, round: number): boolean {
  const marked = tenure.answeredRound.map((acknowledged, node) => node === self || acknowledged >= round);
  return isQuorum(membership, marked);
}

/** A leader's commit index is current only after it has committed an entry in its own term. */
export function canServeReads({ log, commitIndex, term }: RaftState): boolean {
  return termAt(log, commitIndex) === term;
}

/** Responds to the pending reads whose rounds are confirmed. */
export function serveReads(state: RaftState): RaftStep {
  const waiting = state.tenure.pendingReads;
  if (waiting.length === 0 || !canServeReads(state)) return { state, outputs: NO_OUTPUTS };
  const ready = waiting.filter(({ round }) => isConfirmed(state, round));
  if (ready.length === 0) return { state, outputs: NO_OUTPUTS };
  const pendingReads = waiting.filter((read) => !ready.includes(read));
  return { state: withTenure(state, { pendingReads }), outputs: ready.map((read) => readResponse(state, read)) };
}

function readResponse(
  { machine }: RaftState,
  { client, number, key }: Pick<PendingRead, 'client' | 'number' | 'key'>,
): RaftOutput {
  return { kind: 'respond', client, number, response: { status: 'ok', value: machine.values[key] ?? null } };
}
