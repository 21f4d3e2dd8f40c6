/**
 * Viewstamped Replication: a replicated key-value store (Liskov and Cowling, Viewstamped Replication Revisited, MIT
 * 2012).
 *
 * The primary of view v is replica v mod n, so there is no election. A view starts with the log of the latest normal
 * view reported by a quorum. In the paper, nothing is written to disk and a restarted replica recovers from its peers.
 * With the default `durability`, `disk`, the view and the log are persisted before they are sent, and recovery is
 * needed only after disk loss. A primary that restarts from disk starts a view change, because its peers may hold
 * operations that it had not yet persisted. Reads go through the log. Not modeled: checkpoints, reconfiguration,
 * witnesses and leases for local reads.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import { cachedResponse, execute, isPending, mutableCopy, quorumAcked } from '../kit/register-store.ts';
import { redirect, rejectRequest } from '../kit/responses.ts';
import { cancelTimer, createStep, send, sendToOthers, setTimer, unchanged } from '../kit/steps.ts';
import type { Protocol, Request } from '../protocol.ts';
import { describeVr } from './vr-describe.ts';
import { vrProperties } from './vr-properties.ts';
import {
  armHeartbeat,
  armViewChange,
  enterNormal,
  HEARTBEAT,
  isPrimary,
  type MessageOf,
  persist,
  primaryOf,
  RECOVERY,
  type RecoveryReport,
  VIEW_CHANGE,
  type ViewReport,
  type VrConfig,
  type VrDurable,
  type VrMessage,
  type VrOutput,
  type VrState,
  type VrStep,
} from './vr-state.ts';

export const viewstampedReplication: Protocol<VrConfig, VrState, VrMessage, VrDurable> = {
  timers: [VIEW_CHANGE, HEARTBEAT, RECOVERY],
  initial: (config, self, durable, incarnation) => {
    if (durable !== undefined) return restart(config, self, durable);
    return incarnation === 0 ? firstStart(config, self) : requestRecovery(recoveringState(config, self, incarnation));
  },
  step: (state, input) =>
    input.kind === 'message' && 'crashes' in input.message
      ? onMessageWithCrashVector(state, input.from, input.message)
      : dispatch(state, input),
  properties: vrProperties,
  describe: describeVr,
};

function emptyState(config: VrConfig, self: number, status: VrState['status']): VrState {
  const zeros = Array.from({ length: config.nodes }, () => 0);
  return {
    config,
    self,
    status,
    view: 0,
    normalView: 0,
    log: [],
    commit: 0,
    store: [],
    sessions: [],
    crashes: zeros,
    attempts: 0,
    acked: [],
    retryBelow: 0,
    announced: [],
    reports: [],
    responses: [],
  };
}

function firstStart(config: VrConfig, self: number): VrStep {
  const state = emptyState(config, self, 'normal');
  const outputs: VrOutput[] = [];
  persist(state, outputs);
  if (!isPrimary(state)) return { state, outputs: [...outputs, armViewChange(state)] };
  return { state: { ...state, acked: state.crashes }, outputs: [...outputs, armHeartbeat(state)] };
}

/** The state after a restart with no durable state: only the incarnation is known. */
function recoveringState(config: VrConfig, self: number, incarnation: number): VrState {
  const state = emptyState(config, self, 'recovering');
  return {
    ...state,
    crashes: state.crashes.map((zero, node) => (node === self ? incarnation : zero)),
    responses: state.crashes.map(() => null),
  };
}

function restart(config: VrConfig, self: number, { view, normalView, log, crashes }: VrDurable): VrStep {
  const empty = emptyState(config, self, view === normalView ? 'normal' : 'view-change');
  const noReports = crashes.map(() => null);
  const state: VrState = { ...empty, view, normalView, log, crashes };
  if (primaryOf(view, config) === self)
    return onViewChangeTimer({
      ...state,
      status: 'view-change',
      announced: noReports.map(() => false),
      reports: noReports,
    });
  const collecting = { ...state, announced: noReports.map((_, node) => node === self), reports: noReports };
  const next = state.status === 'normal' ? state : collecting;
  return { state: next, outputs: [armViewChange(next)] };
}

const dispatch = createStep<VrState, VrMessage, VrStep>({
  messages: {
    prepare: onPrepare,
    prepare_ok: onPrepareOk,
    commit: onCommit,
    start_view_change: onStartViewChange,
    do_view_change: onDoViewChange,
    start_view: onStartView,
    get_state: onGetState,
    new_state: onNewState,
    recovery: onRecovery,
    recovery_response: onRecoveryResponse,
  },
  timers: { [VIEW_CHANGE]: onViewChangeTimer, [HEARTBEAT]: onHeartbeat, [RECOVERY]: requestRecovery },
  request: onRequest,
});

/** Checks and merges the crash vector first, because it determines whether the message is stale. */
function onMessageWithCrashVector(
  state: VrState,
  from: number,
  message: VrMessage & { readonly crashes: readonly number[] },
): VrStep {
  if (isFromBeforeCrash(state, from, message.crashes)) return unchanged(state);
  const merged = mergeCrashVector(state, message.crashes);
  const result = dispatch(merged, { kind: 'message', from, message });
  if (merged === state) return result;
  const outputs: VrOutput[] = [];
  persist(merged, outputs);
  outputs.push(...result.outputs);
  return { state: result.state, outputs };
}

// The normal case (section 4.1): the primary orders requests, backups acknowledge them in order, and an operation
// commits once the primary and f backups have it. The commit-number is sent with the next Prepare, or with the Commit
// that serves as the heartbeat. The heartbeat also resends unacknowledged operations.

function onRequest(state: VrState, request: Request): VrStep {
  const { client, number, command } = request;
  if (command.kind !== 'read' && command.kind !== 'write') return rejectRequest(state, request, 'not a read or write');
  if (!isPrimary(state))
    return redirect(state, request, state.status === 'normal' ? primaryOf(state.view, state.config) : null);
  const session = state.sessions[client] ?? null;
  if (session !== null && session.number >= number) return { state, outputs: cachedResponse(state.sessions, request) };
  if (isPending(state.log, state.commit, request)) return unchanged(state);
  return prepareLast({ ...state, log: [...state.log, { client, number, command }] });
}

/**
 * Prepares the last operation in the log. The Prepare is sent before the local disk write, so all replicas write in
 * parallel.
 */
function prepareLast(state: VrState): VrStep {
  const { view, log, commit } = state;
  const outputs: VrOutput[] = [];
  sendToOthers(state, { kind: 'prepare', view, after: log.length - 1, entries: log.slice(-1), commit }, outputs);
  persist(state, outputs);
  outputs.push(send(state.self, prepareOk(state)));
  return { state, outputs };
}

function prepareOk({ view, log, crashes }: VrState): VrMessage {
  return { kind: 'prepare_ok', view, op: log.length, crashes };
}

function onPrepare(state: VrState, from: NodeIndex, message: MessageOf<'prepare'>): VrStep {
  const { view, after, entries, commit } = message;
  if (view < state.view || state.status === 'recovering') return unchanged(state);
  if (view > state.view || state.status !== 'normal') return requestState(state, from, view, state.commit);
  if (after > state.log.length) return requestState(state, from, view, state.log.length);
  const outputs: VrOutput[] = [];
  const fresh = entries.slice(state.log.length - after);
  const appended = fresh.length === 0 ? state : { ...state, log: [...state.log, ...fresh] };
  if (appended !== state) persist(appended, outputs);
  outputs.push(send(from, prepareOk(appended)), armViewChange(appended));
  return { state: executeUpTo(appended, commit), outputs };
}

function onCommit(state: VrState, from: NodeIndex, { view, commit }: MessageOf<'commit'>): VrStep {
  if (view < state.view || state.status === 'recovering') return unchanged(state);
  if (view > state.view || state.status !== 'normal') return requestState(state, from, view, state.commit);
  if (commit > state.log.length) return requestState(executeUpTo(state, commit), from, view, state.log.length);
  const next = executeUpTo(state, commit);
  return { state: next, outputs: [armViewChange(next)] };
}

/**
 * State transfer (section 5.2). On moving to a later view, only the committed prefix is kept and the rest is requested.
 */
function requestState(state: VrState, to: NodeIndex, view: number, after: number): VrStep {
  const outputs: VrOutput[] = [send(to, { kind: 'get_state', view, after })];
  if (!isPrimary(state)) outputs.push(armViewChange(state));
  return { state, outputs };
}

function onPrepareOk(state: VrState, from: NodeIndex, { view, op }: MessageOf<'prepare_ok'>): VrStep {
  if (!isPrimary(state) || view !== state.view || op <= (state.acked[from] ?? 0)) return unchanged(state);
  const acked = state.acked.slice();
  acked[from] = op;
  const next = executeUpTo({ ...state, acked }, quorumAcked(acked, state.config.quorum));
  const outputs: VrOutput[] = [];
  respondSince(next, state.commit, outputs);
  return { state: next, outputs };
}

function onHeartbeat(state: VrState): VrStep {
  if (!isPrimary(state)) return unchanged(state);
  const { config, view, log, commit } = state;
  const outputs: VrOutput[] = [];
  for (let to = 0; to < config.nodes; to++) {
    if (to === state.self) continue;
    const after = Math.max(commit, state.acked[to] ?? 0);
    const message: VrMessage =
      after < state.retryBelow
        ? { kind: 'prepare', view, after, entries: log.slice(after), commit }
        : { kind: 'commit', view, commit };
    outputs.push(send(to, message));
  }
  outputs.push(armHeartbeat(state));
  return { state: state.retryBelow === log.length ? state : { ...state, retryBelow: log.length }, outputs };
}

// Execution: committed operations run in op-number order, and the client table deduplicates requests (section 4.1).

/** Executes committed operations, up to the end of the log. */
function executeUpTo(state: VrState, commit: number): VrState {
  const end = Math.min(commit, state.log.length);
  if (end <= state.commit) return state;
  const machine = mutableCopy(state);
  for (const operation of state.log.slice(state.commit, end)) execute(machine, operation);
  return { ...state, commit: end, ...machine };
}

/** Responds to the clients of the operations executed after op-number `before`. */
function respondSince({ log, sessions, commit }: VrState, before: number, outputs: VrOutput[]): void {
  for (const operation of log.slice(before, commit)) outputs.push(...cachedResponse(sessions, operation));
}

// View changes (section 4.2). A replica that times out on the primary announces the next view. Once a quorum has
// announced it, each replica sends its log to the new primary, which picks the longest log from the latest normal view.
// A replica in a view change ignores earlier views; with a disk, it persists the new view before announcing it.

function onViewChangeTimer(state: VrState): VrStep {
  if (state.status === 'recovering' || isPrimary(state)) return unchanged(state);
  return advanceViewChange(announce(state, state.view + 1));
}

/** Moves to a later view and broadcasts StartViewChange. */
function announce(state: VrState, view: number): VrStep {
  const { config, self } = state;
  const outputs: VrOutput[] = isPrimary(state) ? [cancelTimer(HEARTBEAT)] : [];
  const noReports = Array.from({ length: config.nodes }, () => null);
  const next: VrState = {
    ...state,
    status: 'view-change',
    view,
    attempts: state.attempts + 1,
    acked: [],
    retryBelow: 0,
    announced: noReports.map((_, node) => node === self),
    reports: noReports,
  };
  persist(next, outputs);
  sendToOthers(next, { kind: 'start_view_change', view, crashes: next.crashes }, outputs);
  outputs.push(armViewChange(next));
  return { state: next, outputs };
}

function onStartViewChange(state: VrState, from: NodeIndex, message: MessageOf<'start_view_change'>): VrStep {
  const { view } = message;
  if (view < state.view || state.status === 'recovering') return unchanged(state);
  if (view === state.view && state.status === 'normal') return repeatStartView(state, from);
  const joined = view > state.view ? announce(state, view) : unchanged(state);
  if (joined.state.announced[from] === true) return joined;
  const announced = joined.state.announced.map((previous, node) => previous || node === from);
  return advanceViewChange({ state: { ...joined.state, announced }, outputs: joined.outputs });
}

/** Resends StartView to a replica that missed it. */
function repeatStartView(state: VrState, to: NodeIndex): VrStep {
  const { view, log, commit } = state;
  if (!isPrimary(state)) return unchanged(state);
  return { state, outputs: [send(to, { kind: 'start_view', view, log, commit })] };
}

function onDoViewChange(state: VrState, from: NodeIndex, message: MessageOf<'do_view_change'>): VrStep {
  const { view, report } = message;
  const isNewPrimary = primaryOf(view, state.config) === state.self;
  if (!isNewPrimary || view < state.view || state.status === 'recovering') return unchanged(state);
  if (view === state.view && state.status === 'normal') return repeatStartView(state, from);
  const joined = view > state.view ? announce(state, view) : unchanged(state);
  const reports = joined.state.reports.map((previous, node) => (node === from ? report : previous));
  return advanceViewChange({ state: { ...joined.state, reports }, outputs: joined.outputs });
}

/**
 * A backup sends DoViewChange once a quorum has announced the view. The new primary starts the view once a quorum has
 * reported.
 */
function advanceViewChange({ state, outputs: before }: VrStep): VrStep {
  const { config, self, view, announced, reports, normalView, log, commit } = state;
  const isAnnounced = announced.filter(Boolean).length >= config.quorum;
  const primary = primaryOf(view, config);
  const own: ViewReport = { normalView, log, commit };
  if (primary !== self) {
    if (!isAnnounced) return { state, outputs: before };
    const message = { kind: 'do_view_change', view, report: own, crashes: state.crashes } as const;
    return { state, outputs: [...before, send(primary, message)] };
  }
  // The new primary has left the earlier views too, so its own report counts immediately.
  const counted = reports.map((report, node) => (node === self ? own : report)).filter((report) => report !== null);
  return counted.length >= config.quorum ? startView(state, counted, before) : { state, outputs: before };
}

function startView(state: VrState, reports: readonly ViewReport[], before: VrStep['outputs']): VrStep {
  const best = reports.reduce((chosen, each) => (isLater(each, chosen) ? each : chosen));
  const entered = enterNormal(state, state.view, best.log);
  const commit = Math.max(...reports.map((report) => report.commit));
  const next = { ...executeUpTo(entered, commit), acked: Array.from({ length: state.config.nodes }, () => 0) };
  const outputs: VrOutput[] = [...before];
  persist(next, outputs);
  sendToOthers(next, { kind: 'start_view', view: next.view, log: next.log, commit: next.commit }, outputs);
  respondSince(next, state.commit, outputs);
  outputs.push(cancelTimer(VIEW_CHANGE), armHeartbeat(next));
  outputs.push(send(next.self, prepareOk(next)));
  return { state: next, outputs };
}

function isLater(a: ViewReport, b: ViewReport): boolean {
  return a.normalView > b.normalView || (a.normalView === b.normalView && a.log.length > b.log.length);
}

function onStartView(state: VrState, from: NodeIndex, message: MessageOf<'start_view'>): VrStep {
  const { view, log, commit } = message;
  const isNewer = view > state.view || (view === state.view && state.status === 'view-change');
  if (!isNewer || state.status === 'recovering') return unchanged(state);
  const outputs: VrOutput[] = [];
  if (isPrimary(state)) outputs.push(cancelTimer(HEARTBEAT));
  const next = executeUpTo(enterNormal(state, view, log), commit);
  persist(next, outputs);
  outputs.push(send(from, prepareOk(next)), armViewChange(next));
  return { state: next, outputs };
}

// Recovery of a replica that lost its state (section 4.3), state transfer (section 5.2), and the crash vectors that
// make recovery safe (Michael, Ports, Sharma, Szekeres, Recovering Shared Objects Without Stable Storage, DISC 2017). A
// recovered replica has no record of its promises from before the crash, so its earlier messages must no longer count
// toward a quorum.
//
// Every message that counts toward a quorum carries its sender's crash vector. The receiver merges the vector and
// discards what it had collected from any replica that has since crashed, so quorums are always crash-consistent. The
// driver supplies the incarnation number, like the paper's nonce, so no extra round is needed to obtain it.

/** Whether the message was sent before a known crash of its sender. */
function isFromBeforeCrash(state: VrState, from: NodeIndex, crashes: readonly number[]): boolean {
  return !state.config.ignoresCrashes && (crashes[from] ?? 0) < (state.crashes[from] ?? 0);
}

/** Returns the same state if the vector has no new crashes. */
function mergeCrashVector(state: VrState, crashes: readonly number[]): VrState {
  if (state.config.ignoresCrashes) return state;
  const hasCrashed = (node: NodeIndex): boolean => (crashes[node] ?? 0) > (state.crashes[node] ?? 0);
  let hasNewCrash = false;
  for (let node = 0; node < state.config.nodes; node++) hasNewCrash ||= hasCrashed(node);
  if (!hasNewCrash) return state;
  return {
    ...state,
    crashes: state.crashes.map((previous, node) => Math.max(previous, crashes[node] ?? 0)),
    acked: state.acked.map((op, node) => (hasCrashed(node) ? 0 : op)),
    announced: state.announced.map((previous, node) => previous && !hasCrashed(node)),
    reports: state.reports.map((report, node) => (hasCrashed(node) ? null : report)),
    responses: state.responses.map((response, node) => (hasCrashed(node) ? null : response)),
  };
}

/** Broadcasts Recovery on startup, and again until enough replicas have responded. */
function requestRecovery(state: VrState): VrStep {
  if (state.status !== 'recovering') return unchanged(state);
  const { config, crashes, self } = state;
  const outputs: VrOutput[] = [];
  sendToOthers(state, { kind: 'recovery', nonce: crashes[self] ?? 0, crashes }, outputs);
  outputs.push(setTimer(RECOVERY, config.recoveryRetryMs));
  return { state, outputs };
}

/** Only a replica in normal status responds, because during a view change the current log is undetermined. */
function onRecovery(state: VrState, from: NodeIndex, { nonce }: MessageOf<'recovery'>): VrStep {
  if (state.status !== 'normal') return unchanged(state);
  const { view, log, commit, crashes } = state;
  const report: RecoveryReport = { view, log: isPrimary(state) ? log : null, commit };
  return {
    state,
    outputs: [send(from, { kind: 'recovery_response', nonce, report, crashes })],
  };
}

function onRecoveryResponse(state: VrState, from: NodeIndex, message: MessageOf<'recovery_response'>): VrStep {
  const isCurrent = state.status === 'recovering' && message.nonce === state.crashes[state.self];
  const previous = state.responses[from] ?? null;
  if (!isCurrent || (previous !== null && previous.view > message.report.view)) return unchanged(state);
  const responses = state.responses.map((each, node) => (node === from ? message.report : each));
  return tryRecover({ ...state, responses });
}

/** Recovery needs f + 1 responses, including one from the primary of the latest view among them. */
function tryRecover(state: VrState): VrStep {
  const { config, responses } = state;
  const received = responses.filter((response) => response !== null);
  const view = Math.max(...received.map((response) => response.view));
  const primary = responses[primaryOf(view, config)] ?? null;
  const isEnough = received.length >= config.nodes - config.quorum + 1;
  if (!isEnough || primary === null || primary.view !== view || primary.log === null) return unchanged(state);
  const next = executeUpTo(enterNormal(state, view, primary.log), primary.commit);
  const outputs: VrOutput[] = [cancelTimer(RECOVERY)];
  persist(next, outputs);
  outputs.push(send(primaryOf(view, config), prepareOk(next)), armViewChange(next));
  return { state: next, outputs };
}

/** Sends the whole suffix at once, because a replica must not join a view with only part of its initial log. */
function onGetState(state: VrState, from: NodeIndex, { view, after }: MessageOf<'get_state'>): VrStep {
  if (state.status !== 'normal' || state.view < view) return unchanged(state);
  const { log, commit } = state;
  const entries = log.slice(after);
  return {
    state,
    outputs: [send(from, { kind: 'new_state', view: state.view, after, entries, commit })],
  };
}

function onNewState(state: VrState, _from: NodeIndex, message: MessageOf<'new_state'>): VrStep {
  const { view, after, entries, commit } = message;
  if (view < state.view || state.status === 'recovering' || primaryOf(view, state.config) === state.self)
    return unchanged(state);
  const isSameView = view === state.view && state.status === 'normal';
  // When the view differs, only committed operations may precede the transferred entries.
  if (after > (isSameView ? state.log.length : state.commit)) return unchanged(state);
  if (isSameView && after + entries.length <= state.log.length) return unchanged(executeUpTo(state, commit));
  const outputs: VrOutput[] = isPrimary(state) ? [cancelTimer(HEARTBEAT)] : [];
  const log = [...state.log.slice(0, after), ...entries];
  const entered = isSameView ? { ...state, log } : enterNormal(state, view, log);
  persist(entered, outputs);
  outputs.push(send(primaryOf(view, state.config), prepareOk(entered)));
  outputs.push(armViewChange(entered));
  return { state: executeUpTo(entered, commit), outputs };
}
