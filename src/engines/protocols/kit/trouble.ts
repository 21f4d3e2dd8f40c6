/**
 * What the searches for known mistakes have in common: faults, networks, clients and operations.
 */
import type { Command } from '../protocol.ts';
import type { ClusterBounds, NetworkRequest } from './conditions.ts';
import type { Fault, PartitionFault } from './fault.ts';
import type { SearchWorkload, Texts } from './mistake.ts';

/** Every message may be late, by up to a few election timeouts, lost, or there twice. */
export const UNRULY: Partial<NetworkRequest> = {
  lossProbability: 0.1,
  duplicationProbability: 0.1,
  reorderingProbability: 0.3,
  reorderingMs: 300,
};

/** Timeouts of some ten milliseconds: many elections in a short run. */
export const HASTY: Texts = { election_timeout_min_ms: '50', election_timeout_max_ms: '100', heartbeat_ms: '20' };

/** They turn to another server long before an election is over. */
export const IMPATIENT_WRITERS: SearchWorkload = {
  clients: 5,
  readFraction: 0,
  retry: { timeoutMs: 60, attempts: 20, initialDelayMs: 5, maxDelayMs: 30 },
};

export const crash = (
  atMs: number,
  untilMs: number,
  node: number | 'leader' | 'follower',
  losesDisk = false,
): Fault => ({ kind: 'crash', atMs, untilMs, nodes: [node], losesDisk, tornWrite: false });

export const cut = (
  atMs: number,
  untilMs: number,
  node: number | 'leader' | 'follower' | 'minority',
): PartitionFault => ({ kind: 'partition', atMs, untilMs, nodes: [node], direction: 'both' });

/** The same fault again and again. */
export const every = (periodMs: number, count: number, fault: (atMs: number) => Fault): readonly Fault[] =>
  Array.from({ length: count }, (_, index) => fault(periodMs * (index + 1)));

/** For checks of every schedule: one message at a time from a node to another. */
export const ONE_EACH: Partial<ClusterBounds> = { messagesPerLinkMax: 1 };

export const WRITE: Command = { kind: 'write', key: 0, value: 1 };
export const READ: Command = { kind: 'read', key: 0 };
export const TWO_WRITES: readonly (readonly Command[])[] = [[WRITE], [{ ...WRITE, value: 2 }]];
