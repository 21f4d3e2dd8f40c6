/**
 * What lock nodes, the resource and the workers know and tell each other.
 */
import type { Milliseconds, NodeIndex } from '../../../kernel/units.ts';
import type { MessagesOf } from '../kit/messages.ts';
import type { NodeState, Output, Step } from '../protocol.ts';
import { choice, type DeclaredValues, decimal, flag, HOUR_MS, integer, TEN_MINUTES_MS } from '../settings.ts';

export const SETTINGS = {
  service: choice('service', ['redlock', 'single'])('keeps the lock at a majority of the nodes, or at a single node'),
  isFenced: flag(
    'fencing',
    true,
  )('gives every lease a token, and has the resource refuse writes with a smaller one than it has seen'),
  workers: integer(
    'workers',
    2,
    [1, 8],
  )('is the number of workers that want the lock; a client always asks the same one'),
  ttlMs: integer('lease_ttl_ms', 1000, [1, HOUR_MS])(
    'is how long a lock node keeps the lock for a worker, by its wall clock',
  ),
  driftAllowance: decimal(
    'drift_allowance',
    0.2,
    [0, 0.9],
  )('is the fraction of lease_ttl_ms by which a worker stops relying on its lease before the lock nodes free it'),
  acquireTimeoutMs: integer('acquire_timeout_ms', 500, [1, TEN_MINUTES_MS])(
    'is how long a worker waits for a majority before it lets go and tries again',
  ),
  backoffMs: integer('backoff_ms', 50, [2, TEN_MINUTES_MS])(
    'is the mean time between two attempts of a worker, from half to one and a half of it',
  ),
  workMs: integer('work_ms', 20, [2, TEN_MINUTES_MS])(
    'is the mean time that a worker works under the lock before it writes',
  ),
  retryMs: integer('retry_ms', 200, [1, TEN_MINUTES_MS])(
    'is how long a worker waits for the resource before it sends its write again',
  ),
};

export interface LeaseLockConfig extends DeclaredValues<typeof SETTINGS> {
  /** Lock nodes are the nodes below this, then comes the resource, then the workers. */
  readonly lockNodes: number;
  /** Whether a release names the lease it releases; a variant frees whatever lock there is. */
  readonly comparesOnRelease: boolean;
  /** How long a worker relies on its lease, from before it asked. */
  readonly validityMs: Milliseconds;
}

/** One attempt of a worker to get the lock: unique forever. */
export interface Lease {
  readonly worker: NodeIndex;
  readonly incarnation: number;
  readonly attempt: number;
}

export type LeaseLockMessage = MessagesOf<{
  lock: { lease: Lease };
  unlock: { lease: Lease };
  /** `counter` is the largest fencing counter that the node was told. */
  granted: { lease: Lease; counter: number };
  refused: { lease: Lease };
  fence: { lease: Lease; counter: number };
  fenced: { lease: Lease; counter: number };
  write: { lease: Lease; token: number } & Job;
  written: { lease: Lease };
  rejected: { lease: Lease };
}>;

/** What a client wants done under the lock. */
export interface Job {
  readonly client: number;
  readonly number: number;
  readonly value: number;
}

/** The last request of a client that took effect. */
interface Done {
  readonly client: number;
  readonly number: number;
}

export interface LockNode extends NodeState<LeaseLockConfig> {
  readonly role: 'lock';
  readonly lease: Lease | null;
  readonly counter: number;
}

export interface Resource extends NodeState<LeaseLockConfig> {
  readonly role: 'resource';
  /** The write that was accepted last. */
  readonly last: { readonly lease: Lease; readonly token: number; readonly value: number } | null;
  /** The largest token of a write that was accepted. */
  readonly token: number;
  readonly done: readonly Done[];
}

export interface Worker extends NodeState<LeaseLockConfig> {
  readonly role: 'worker';
  readonly incarnation: number;
  readonly attempts: number;
  readonly phase: 'idle' | 'acquire' | 'fence' | 'hold' | 'write' | 'backoff';
  /** The attempt under way; null when idle and between two attempts. */
  readonly lease: Lease | null;
  /** Lock nodes that agreed in this phase, and those that refused. */
  readonly agreed: readonly NodeIndex[];
  readonly refused: readonly NodeIndex[];
  /** The largest counter heard of, then the one that is to be installed. */
  readonly counter: number;
  /** What is to be done, in order; the first is under way. */
  readonly jobs: readonly Job[];
  readonly done: readonly Done[];
}

export type LeaseLockState = LockNode | Resource | Worker;

export type LeaseLockDurable =
  | Pick<LockNode, 'role' | 'lease' | 'counter'>
  | Pick<Resource, 'role' | 'last' | 'token' | 'done'>;

export type LeaseLockOutput = Output<LeaseLockMessage, LeaseLockDurable>;
export type LeaseLockStep = Step<LeaseLockState, LeaseLockMessage, LeaseLockDurable>;

export const TIMERS = {
  expiry: 'expiry',
  acquire: 'acquire',
  validity: 'validity',
  backoff: 'backoff',
  work: 'work',
  retry: 'retry',
} as const;

export function isSameLease(one: Lease | null, other: Lease | null): boolean {
  if (one === null || other === null) return one === other;
  return one.worker === other.worker && one.incarnation === other.incarnation && one.attempt === other.attempt;
}

/** Whether the worker believes that the lock is its own. */
export function believes({ phase }: Worker): boolean {
  return phase === 'hold' || phase === 'write';
}

/** Orders by counter, then by worker, so that no two workers have the same. 0 where tokens are not used. */
export function tokenOf({ config, self, counter }: Worker): number {
  return config.isFenced ? counter * config.workers + (self - config.lockNodes - 1) : 0;
}

export function withDone(done: readonly Done[], client: number, number: number): readonly Done[] {
  return [...done.filter((each) => each.client !== client), { client, number }];
}

/** `w1#3`: the third attempt of the first worker; `w1.1#3` after its restart. */
export function describeLease({ worker, incarnation, attempt }: Lease, { lockNodes }: LeaseLockConfig): string {
  return `w${worker - lockNodes}${incarnation === 0 ? '' : `.${incarnation}`}#${attempt}`;
}
