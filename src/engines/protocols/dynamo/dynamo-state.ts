/**
 * What the nodes of a Dynamo cluster know and tell each other, and where a key lives.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import type { MessagesOf } from '../kit/messages.ts';
import type { NodeState, Output, Step } from '../protocol.ts';
import { choice, type DeclaredValues, flag, integer, MINUTE_MS, TEN_MINUTES_MS } from '../settings.ts';
import type { Clock } from '../vector-clock.ts';
import type { Siblings } from './versions.ts';

export const SETTINGS = {
  replicas: integer('n_replicas', 3, [1, 25])('is N, the number of replicas of each key'),
  readQuorum: integer('read_quorum', 2, [1, 25])('is R, the number of replicas that a read waits for'),
  writeQuorum: integer('write_quorum', 2, [1, 25])('is W, the number of replicas that a write waits for'),
  isSloppy: flag(
    'sloppy_quorum',
    true,
  )('lets nodes beyond the N stand in for silent ones and hand over to them later (hinted handoff)'),
  versioning: choice('versioning', ['vector_clock', 'last_writer_wins'])(
    'keeps concurrent versions as siblings, or the one with the largest clock reading of its coordinator',
  ),
  readRepair: choice(
    'read_repair',
    ['none', 'async', 'blocking'],
    'async',
  )('tells stale replicas what a read found: not at all, after the answer, or before it'),
  retryMs: integer('retry_ms', 200, [1, MINUTE_MS])(
    'is the shortest time a coordinator waits before it asks silent replicas again, or stand-ins; the longest is twice that',
  ),
  handoffMs: integer('handoff_interval_ms', 500, [1, TEN_MINUTES_MS])(
    'is how often a node tries to hand over the hints that it keeps',
  ),
  antiEntropyMs: integer(
    'anti_entropy_interval_ms',
    500,
    [0, 86_400_000],
  )('is how often a node compares its keys with the next peer; 0 is never'),
  gcGraceMs: integer(
    'gc_grace_ms',
    0,
    [0, 864_000_000],
  )(
    'is the age at which tombstones are collected (Cassandra: 864000000, ten days); 0 is never, the only safe value without a bound on outages',
  ),
};

export interface DynamoConfig extends DeclaredValues<typeof SETTINGS> {
  readonly nodes: number;
  /** Whether reads are claimed to be monotonic: a variant claims it and does not repair. */
  readonly claimsMonotonicReads: boolean;
}

/**
 * Coordination of one request: by client, number and the start of the coordinator, so that answers to an earlier life
 * do not count.
 */
interface Coordinated {
  readonly client: number;
  readonly number: number;
  readonly incarnation: number;
}

export type DynamoMessage = MessagesOf<{
  get: Coordinated & { key: number };
  get_reply: Coordinated & { siblings: Siblings };
  /** `hintFor`: the receiver stands in for that node. */
  put: Coordinated & { key: number; siblings: Siblings; hintFor: NodeIndex | null };
  put_reply: Coordinated;
  handoff: { key: number; siblings: Siblings };
  handoff_reply: { key: number; siblings: Siblings };
  /** Anti-entropy: all that the sender holds; the answer to one tells what its sender lacks. */
  sync: { store: Store; isReply: boolean };
}>;

/** Siblings by key. */
export type Store = readonly Siblings[];

/** Kept for a node that did not answer. */
export interface Hint {
  readonly node: NodeIndex;
  readonly key: number;
  readonly siblings: Siblings;
}

/** What a coordinator does for one client: its latest request. */
export interface Session {
  readonly client: number;
  readonly number: number;
  readonly key: number;
  readonly isRead: boolean;
  /** `repair` is the end of a read that stores what it found before it answers. */
  readonly phase: 'get' | 'put' | 'repair' | 'done';
  /** What was found, or is to be stored. */
  readonly siblings: Siblings;
  /** Nodes that answered in this phase, and in a read what each holds. */
  readonly heard: readonly NodeIndex[];
  readonly replies: readonly Siblings[];
  /** Whether a retry timer fired since the phase began: the next one asks again. */
  readonly isOverdue: boolean;
}

/** What a client was told of a key through this coordinator: the context of its next write. */
interface KnownContext {
  readonly client: number;
  readonly key: number;
  readonly clock: Clock;
}

export interface DynamoState extends NodeState<DynamoConfig> {
  readonly incarnation: number;
  readonly store: Store;
  readonly hints: readonly Hint[];
  readonly sessions: readonly Session[];
  /** Writes that are answered, but not by N replicas yet. */
  readonly settling: readonly Session[];
  readonly contexts: readonly KnownContext[];
  /** The peer of the next anti-entropy, as a distance on the ring. */
  readonly distance: number;
  /** Tombstones that the last collection saw, as `key/client/number`: the next one takes them. */
  readonly doomed: readonly string[];
}

export type DynamoDurable = Pick<DynamoState, 'store' | 'hints'>;

export type MessageOf<Kind extends DynamoMessage['kind']> = DynamoMessage & { readonly kind: Kind };
export type DynamoOutput = Output<DynamoMessage, DynamoDurable>;
export type DynamoStep = Step<DynamoState, DynamoMessage, DynamoDurable>;

export const TIMERS = { retry: 'retry', handoff: 'handoff', antiEntropy: 'anti-entropy', gc: 'tombstone-gc' } as const;

/** The node at a position of the key's walk around the ring; positions below N are its preference list. */
export function nodeAt({ nodes }: DynamoConfig, key: number, position: number): NodeIndex {
  return (key + position) % nodes;
}

/** Whether the node is in the key's preference list. */
export function isReplica({ nodes, replicas }: DynamoConfig, key: number, node: NodeIndex): boolean {
  return (node - (key % nodes) + nodes) % nodes < replicas;
}
