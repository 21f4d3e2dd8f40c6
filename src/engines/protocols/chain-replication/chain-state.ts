/** Chain replication: settings, messages, and the state of the servers and the master. */
import type { NodeIndex } from '../../../kernel/units.ts';
import type { MessagesOf } from '../kit/messages.ts';
import type { NodeState, Output, Step } from '../protocol.ts';
import { type DeclaredValues, HOUR_MS, integer } from '../settings.ts';

export const SETTINGS = {
  leaseMs: integer('lease_ms', 1000, [10, HOUR_MS])(
    'is how long a server may serve after the master last heard from it; the master removes it after 1.25 times this',
  ),
  heartbeatMs: integer('heartbeat_ms', 100, [1, HOUR_MS])(
    "is the interval between a server's heartbeats to the master",
  ),
  retryMs: integer('retry_ms', 500, [1, HOUR_MS])('is the time before unacknowledged updates are resent'),
};

export interface ChainConfig extends DeclaredValues<typeof SETTINGS> {
  /** Servers have indices below this count; the master has this index. */
  readonly servers: number;
  /** Whether a server keeps forwarded updates until they are acknowledged. False in the seeded bug. */
  readonly keepsSent: boolean;
}

/** An update. Its index in the history is its sequence number. */
export interface Update {
  readonly client: number;
  readonly number: number;
  readonly key: number;
  readonly value: number;
}

/** The chain from head to tail, and the joining server that is catching up to become the next tail. */
export interface View {
  readonly view: number;
  readonly chain: readonly NodeIndex[];
  readonly joiner: NodeIndex | null;
}

export type ChainMessage = MessagesOf<{
  /** To the successor: `updates` start at history index `from`, and the sender's history has `total` entries. */
  update: { view: number; from: number; total: number; updates: readonly Update[] };
  /** To the predecessor: requests the updates from index `length` on. */
  need: { view: number; length: number };
  /** To the predecessor: the tail has processed the first `length` updates. */
  ack: { view: number; length: number };
  ping: { view: number; tick: number };
  pong: { view: number; tick: number };
  view: View;
  /** To the master: the joiner has every update that the tail had when the join began. */
  caught_up: { view: number };
}>;

/** A client's latest request in the history, and its index. */
export interface LatestRequest {
  readonly client: number;
  readonly number: number;
  readonly index: number;
}

export interface Server extends NodeState<ChainConfig> {
  readonly role: 'server';
  readonly view: View;
  /** The paper's Hist: all updates that the server has received, in order. */
  readonly hist: readonly Update[];
  /** Length of the prefix that the tail has processed. The rest of the history is the paper's Sent list. */
  readonly acked: number;
  /** Values by key after the acknowledged prefix. */
  readonly table: readonly (number | null)[];
  readonly seen: readonly LatestRequest[];
  /** The value of `acked` at the last retry. If it has not advanced by the next retry, the server resends. */
  readonly stuckAt: number;
  readonly tick: number;
  readonly leaseEnd: number;
}

export interface Master extends NodeState<ChainConfig> {
  readonly role: 'master';
  readonly view: View;
}

export type ChainState = Server | Master;
export type ChainDurable = Pick<Server, 'role' | 'view' | 'hist' | 'acked'> | Pick<Master, 'role' | 'view'>;
export type ChainOutput = Output<ChainMessage, ChainDurable>;
export type ChainStep = Step<ChainState, ChainMessage, ChainDurable>;

/** Maximum chain length. The master has one timer per server. */
export const SERVERS_MAX = 9;

export function durableOf({ view, hist, acked }: Server): ChainOutput {
  return { kind: 'persist', durable: { role: 'server', view, hist, acked } };
}

export function isHead({ view, self }: Server): boolean {
  return view.chain[0] === self;
}

export function isTail({ view, self }: Server): boolean {
  return view.chain[view.chain.length - 1] === self;
}

/** The next server in the chain, or the joiner if this server is the tail. */
export function successorOf({ view, self }: Server): NodeIndex | null {
  const index = view.chain.indexOf(self);
  if (index === -1) return null;
  return view.chain[index + 1] ?? view.joiner;
}

export function predecessorOf({ view, self }: Server): NodeIndex | null {
  if (view.joiner === self) return view.chain[view.chain.length - 1] ?? null;
  const index = view.chain.indexOf(self);
  return index <= 0 ? null : (view.chain[index - 1] ?? null);
}
