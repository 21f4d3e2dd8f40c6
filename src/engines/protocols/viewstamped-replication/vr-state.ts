/**
 * Viewstamped Replication: what a replica holds and what it sends.
 *
 * The log is an array; op-number n stands at index n - 1, so the op-number of a replica is the length of its log.
 * `crashes` is the crash vector (Michael, Ports, Sharma, Szekeres, DISC 2017): for each replica the last start of it
 * without memory that this one has heard of.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import type { MessagesOf } from '../kit/messages.ts';
import type { Sessions, Store } from '../kit/register-store.ts';
import { setTimer } from '../kit/steps.ts';
import type { NodeState, Output, Request, Step } from '../protocol.ts';
import { choice, type DeclaredValues, integer, TEN_MINUTES_MS } from '../settings.ts';

export const SETTINGS = {
  durability: choice('durability', ['disk', 'diskless'])(
    'says whether replicas write to disk before they promise, or keep all in memory and recover from others after a crash; without a disk the cluster stops for good when more than f have lost their memory at once',
  ),
  viewChangeMinMs: integer('view_change_timeout_min_ms', 150, [1, TEN_MINUTES_MS])(
    'is how long a backup hears no primary, at least, before it starts a view change; doubles with each that fails',
  ),
  viewChangeMaxMs: integer('view_change_timeout_max_ms', 300, [1, TEN_MINUTES_MS])(
    'is the same at most; the timeout is drawn from the range',
  ),
  heartbeatMs: integer('heartbeat_ms', 50, [1, TEN_MINUTES_MS])(
    'is the time between Commit messages of the primary, which also sends again what was not acknowledged',
  ),
  recoveryRetryMs: integer('recovery_retry_ms', 100, [1, TEN_MINUTES_MS])(
    'is the time after which a recovering replica asks again',
  ),
};

export interface VrConfig extends DeclaredValues<typeof SETTINGS> {
  readonly nodes: number;
  /** Replicas that commit an operation, and that change the view. */
  readonly quorum: number;
  /** Nothing is ever written to disk: memory is all there is. */
  readonly isDiskless: boolean;
  /** Known mistake: messages from before a recovery count. */
  readonly ignoresCrashes: boolean;
}

export type Log = readonly Request[];

/** What a DoViewChange says. */
export interface ViewReport {
  /** The last view in which the replica was normal. */
  readonly normalView: number;
  readonly log: Log;
  readonly commit: number;
}

/** What a RecoveryResponse says; only the primary of `view` gives its log. */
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
  /** Crash vector, by replica. */
  readonly crashes: readonly number[];
  /** View changes in a row without a primary: they back off. */
  readonly attempts: number;
  /** As primary: the op-number up to which each replica has acknowledged. */
  readonly acked: readonly number[];
  /** As primary: operations up to this op-number were under way at the last heartbeat already. */
  readonly retryBelow: number;
  /** In a view change: who has announced it, and what was reported, by replica. */
  readonly announced: readonly boolean[];
  readonly reports: readonly (ViewReport | null)[];
  /** While recovering: what was answered, by replica. */
  readonly responses: readonly (RecoveryReport | null)[];
}

export type VrDurable = Pick<VrState, 'view' | 'normalView' | 'log' | 'crashes'>;

/** Messages that are counted carry the crash vector of their sender. */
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

/** Nothing where there is no disk. */
export function persist({ config, view, normalView, log, crashes }: VrState, outputs: VrOutput[]): void {
  if (!config.isDiskless) outputs.push({ kind: 'persist', durable: { view, normalView, log, crashes } });
}

/** The replica becomes normal in `view` with that log; what it collected before is gone. */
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
