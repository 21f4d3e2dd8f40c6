/**
 * Viewstamped Replication: settings, replica state and messages.
 *
 * Op-number n is at index n - 1 of the log, so a replica's op-number is the length of its log. `crashes` is the crash
 * vector (Michael, Ports, Sharma, Szekeres, DISC 2017): for each replica, the latest known incarnation that started
 * without its state.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import type { MessagesOf } from '../kit/messages.ts';
import type { Sessions, Store } from '../kit/register-store.ts';
import { setTimer } from '../kit/steps.ts';
import type { NodeState, Output, Request, Step } from '../protocol.ts';
import { choice, type DeclaredValues, integer, TEN_MINUTES_MS } from '../settings.ts';

export const SETTINGS = {
  durability: choice('durability', ['disk', 'diskless'])(
    'selects whether replicas persist their state before replying, or keep it in memory and recover from their peers after a crash; a diskless cluster stops permanently if more than f replicas lose their state at the same time',
  ),
  viewChangeMinMs: integer('view_change_timeout_min_ms', 150, [1, TEN_MINUTES_MS])(
    'is the minimum time without a message from the primary before a backup starts a view change; it doubles with each failed view change',
  ),
  viewChangeMaxMs: integer('view_change_timeout_max_ms', 300, [1, TEN_MINUTES_MS])(
    'is the maximum view change timeout; the timeout is sampled from the range',
  ),
  heartbeatMs: integer('heartbeat_ms', 50, [1, TEN_MINUTES_MS])(
    'is the interval between Commit messages from the primary, which also trigger retransmission of unacknowledged operations',
  ),
  recoveryRetryMs: integer('recovery_retry_ms', 100, [1, TEN_MINUTES_MS])(
    'is the time before a recovering replica resends its request',
  ),
};

export interface VrConfig extends DeclaredValues<typeof SETTINGS> {
  readonly nodes: number;
  /** The quorum size for commits and view changes. */
  readonly quorum: number;
  /** Whether all state is kept only in memory. */
  readonly isDiskless: boolean;
  /** Seeded bug: crash vectors are ignored, so messages from before a recovery still count. */
  readonly ignoresCrashes: boolean;
}

export type Log = readonly Request[];

/** The payload of a DoViewChange. */
export interface ViewReport {
  /** The last view in which the replica had normal status. */
  readonly normalView: number;
  readonly log: Log;
  readonly commit: number;
}

/** The payload of a RecoveryResponse. Only the primary of `view` includes its log. */
export interface RecoveryReport {
  readonly view: number;
  readonly log: Log | null;
  readonly commit: number;
}

export interface VrState extends NodeState<VrConfig> {
  readonly status: 'normal' | 'view-change' | 'recovering';
  readonly view: number;
  readonly normalView: number;
  readonly log: Log;
  readonly commit: number;
  /** Values by key. */
  readonly store: Store;
  /** The client table. */
  readonly sessions: Sessions;
  /** The crash vector, indexed by replica. */
  readonly crashes: readonly number[];
  /** Consecutive failed view changes, for exponential backoff. */
  readonly attempts: number;
  /** On the primary: the highest op-number that each replica has acknowledged. */
  readonly acked: readonly number[];
  /** On the primary: operations up to this op-number were already pending at the last heartbeat. */
  readonly retryBelow: number;
  /** During a view change: whether each replica has announced the view. `reports` has their DoViewChange payloads. */
  readonly announced: readonly boolean[];
  readonly reports: readonly (ViewReport | null)[];
  /** During recovery: the response from each replica. */
  readonly responses: readonly (RecoveryReport | null)[];
}

export type VrDurable = Pick<VrState, 'view' | 'normalView' | 'log' | 'crashes'>;

/** Messages that count toward a quorum carry their sender's crash vector. */
export type VrMessage = MessagesOf<{
  prepare: {
    view: number;
    /** Op-number before the first of `entries`. */
    after: number;
    entries: Log;
    commit: number;
  };
  prepare_ok: { view: number; op: number; crashes: readonly number[] };
  commit: { view: number; commit: number };
  start_view_change: { view: number; crashes: readonly number[] };
  do_view_change: { view: number; report: ViewReport; crashes: readonly number[] };
  start_view: { view: number; log: Log; commit: number };
  get_state: { view: number; after: number };
  new_state: { view: number; after: number; entries: Log; commit: number };
  /** The nonce is the sender's own entry of its crash vector. */
  recovery: { nonce: number; crashes: readonly number[] };
  recovery_response: { nonce: number; report: RecoveryReport; crashes: readonly number[] };
}>;

export type MessageOf<Kind extends VrMessage['kind']> = VrMessage & { readonly kind: Kind };
export type VrOutput = Output<VrMessage, VrDurable>;
export type VrStep = Step<VrState, VrMessage, VrDurable>;

export const VIEW_CHANGE = 'view_change';
export const HEARTBEAT = 'heartbeat';
export const RECOVERY = 'recovery';

const BACKOFF_DOUBLINGS_MAX = 4;

export function primaryOf(view: number, { nodes }: VrConfig): NodeIndex {
  return view % nodes;
}

export function isPrimary({ status, view, self, config }: VrState): boolean {
  return status === 'normal' && primaryOf(view, config) === self;
}

export function armViewChange({ config, attempts }: VrState): VrOutput {
  const factor = 2 ** Math.min(attempts, BACKOFF_DOUBLINGS_MAX);
  return setTimer(VIEW_CHANGE, config.viewChangeMinMs * factor, config.viewChangeMaxMs * factor);
}

export function armHeartbeat({ config }: VrState): VrOutput {
  return setTimer(HEARTBEAT, config.heartbeatMs);
}

/** Does nothing in diskless mode. */
export function persist({ config, view, normalView, log, crashes }: VrState, outputs: VrOutput[]): void {
  if (!config.isDiskless) outputs.push({ kind: 'persist', durable: { view, normalView, log, crashes } });
}

/** Enters normal status in `view` with the given log, and clears the view change and recovery state. */
export function enterNormal(state: VrState, view: number, log: Log): VrState {
  return {
    ...state,
    status: 'normal',
    view,
    normalView: view,
    log,
    attempts: 0,
    acked: [],
    retryBelow: 0,
    announced: [],
    reports: [],
    responses: [],
  };
}
