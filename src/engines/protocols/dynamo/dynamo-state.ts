/** Dynamo: settings, node state, messages and key placement. */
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
  )(
    'lets nodes outside the preference list take writes for unresponsive replicas and deliver them later (hinted handoff)',
  ),
  versioning: choice('versioning', ['vector_clock', 'last_writer_wins'])(
    'keeps concurrent versions as siblings, or only the version with the latest coordinator timestamp',
  ),
  readRepair: choice(
    'read_repair',
    ['none', 'async', 'blocking'],
    'async',
  )('selects when a read updates stale replicas: never, after responding, or before responding'),
  retryMs: integer('retry_ms', 200, [1, MINUTE_MS])(
    'is the minimum time before a coordinator resends to unresponsive replicas or uses fallback nodes; the maximum is twice that',
  ),
  handoffMs: integer('handoff_interval_ms', 500, [1, TEN_MINUTES_MS])('is how often a node tries to deliver its hints'),
  antiEntropyMs: integer(
    'anti_entropy_interval_ms',
    500,
    [0, 86_400_000],
  )('is how often a node syncs its keys with the next peer; 0 disables anti-entropy'),
  gcGraceMs: integer(
    'gc_grace_ms',
    0,
    [0, 864_000_000],
  )(
    'is the age at which tombstones are collected (Cassandra: 864000000, ten days); 0 disables collection, the only safe value if outages are unbounded',
  ),
};

export interface DynamoConfig extends DeclaredValues<typeof SETTINGS> {
  readonly nodes: number;
  /** Whether the `monotonic reads` property is checked. A seeded bug claims it without read repair. */
  readonly claimsMonotonicReads: boolean;
}

/**
 * Identifies a request. The coordinator's incarnation is included so that replies from before a restart are ignored.
 */
interface RequestId {
  readonly client: number;
  readonly number: number;
  readonly incarnation: number;
}

export type DynamoMessage = MessagesOf<{
  get: RequestId & { key: number };
  get_reply: RequestId & { siblings: Siblings };
  /** If `hintFor` is set, the receiver is a fallback for that node. */
  put: RequestId & { key: number; siblings: Siblings; hintFor: NodeIndex | null };
  put_reply: RequestId;
  handoff: { key: number; siblings: Siblings };
  handoff_reply: { key: number; siblings: Siblings };
  /**
   * Anti-entropy: the sender's whole store. The receiver replies with its own store if the sender is missing versions.
   */
  sync: { store: Store; isReply: boolean };
}>;

/** Siblings by key. */
export type Store = readonly Siblings[];

/** Versions stored on behalf of an unresponsive node. */
export interface Hint {
  readonly node: NodeIndex;
  readonly key: number;
  readonly siblings: Siblings;
}

/** A coordinator's state for the latest request of one client. */
export interface Session {
  readonly client: number;
  readonly number: number;
  readonly key: number;
  readonly isRead: boolean;
  /** `repair` is the write-back phase of a read with blocking read repair. */
  readonly phase: 'get' | 'put' | 'repair' | 'done';
  /** The versions read so far, or the version to write. */
  readonly siblings: Siblings;
  /** Nodes that have replied in this phase. For a read, `replies` has the versions that each one returned. */
  readonly heard: readonly NodeIndex[];
  readonly replies: readonly Siblings[];
  /** Whether the retry timer has fired during this phase. If so, the next firing resends. */
  readonly isOverdue: boolean;
}

/** The versions of a key that a client has observed through this coordinator, used as the context of its next write. */
interface ClientContext {
  readonly client: number;
  readonly key: number;
  readonly clock: Clock;
}

export interface DynamoState extends NodeState<DynamoConfig> {
  readonly incarnation: number;
  readonly store: Store;
  readonly hints: readonly Hint[];
  readonly sessions: readonly Session[];
  /** Acknowledged writes that have not yet reached N nodes. */
  readonly settling: readonly Session[];
  readonly contexts: readonly ClientContext[];
  /** The next anti-entropy peer, as a distance on the ring. */
  readonly distance: number;
  /** Tombstones seen by the last garbage collection, as `key/client/number`. The next collection removes them. */
  readonly doomed: readonly string[];
}

export type DynamoDurable = Pick<DynamoState, 'store' | 'hints'>;

export type MessageOf<Kind extends DynamoMessage['kind']> = DynamoMessage & { readonly kind: Kind };
export type DynamoOutput = Output<DynamoMessage, DynamoDurable>;
export type DynamoStep = Step<DynamoState, DynamoMessage, DynamoDurable>;

export const TIMERS = { retry: 'retry', handoff: 'handoff', antiEntropy: 'anti-entropy', gc: 'tombstone-gc' } as const;

/** The node at `position` on the ring, counted from the key. Positions below N form the preference list. */
export function nodeAt({ nodes }: DynamoConfig, key: number, position: number): NodeIndex {
  return (key + position) % nodes;
}

/** Whether the node is in the key's preference list. */
export function isReplica({ nodes, replicas }: DynamoConfig, key: number, node: NodeIndex): boolean {
  return (node - (key % nodes) + nodes) % nodes < replicas;
}
