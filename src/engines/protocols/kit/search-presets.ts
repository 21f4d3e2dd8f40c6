/** Faults, networks, workloads and operations shared by the searches for seeded bugs. */
import type { Command } from '../protocol.ts';
import type { ClusterBounds, NetworkRequest } from './conditions.ts';
import type { Fault, PartitionFault } from './fault.ts';
import type { SearchWorkload, SettingStrings } from './seeded-bug.ts';

/** Any message may be dropped, duplicated or delayed by up to a few election timeouts. */
export const UNRELIABLE_NETWORK: Partial<NetworkRequest> = {
  lossProbability: 0.1,
  duplicationProbability: 0.1,
  reorderingProbability: 0.3,
  reorderingMs: 300,
};

/** Timeouts of tens of milliseconds, which produce many elections in a short run. */
export const SHORT_TIMEOUTS: SettingStrings = {
  election_timeout_min_ms: '50',
  election_timeout_max_ms: '100',
  heartbeat_ms: '20',
};

/** Writers that retry on another server long before an election completes. */
export const FAST_RETRY_WRITERS: SearchWorkload = {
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

export const partition = (
  atMs: number,
  untilMs: number,
  node: number | 'leader' | 'follower' | 'minority',
): PartitionFault => ({ kind: 'partition', atMs, untilMs, nodes: [node], direction: 'both' });

/** Repeats a fault `count` times, once per period. */
export const every = (periodMs: number, count: number, fault: (atMs: number) => Fault): readonly Fault[] =>
  Array.from({ length: count }, (_, index) => fault(periodMs * (index + 1)));

/** A model checking bound of one message in flight per link. */
export const ONE_MESSAGE_PER_LINK: Partial<ClusterBounds> = { messagesPerLinkMax: 1 };

export const WRITE: Command = { kind: 'write', key: 0, value: 1 };
export const READ: Command = { kind: 'read', key: 0 };
export const TWO_WRITES: readonly (readonly Command[])[] = [[WRITE], [{ ...WRITE, value: 2 }]];
