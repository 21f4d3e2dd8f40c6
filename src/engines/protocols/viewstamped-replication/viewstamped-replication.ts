/**
 * Viewstamped Replication: a replicated store of reads and writes (Liskov and Cowling, Viewstamped Replication
 * Revisited, MIT 2012).
 *
 * Views are numbered; the primary of view v is replica v mod n, so there is nothing to elect. A view begins with the
 * log of the latest view that a quorum knows of. The paper keeps nothing on disk and lets a replica that lost its
 * memory recover from others; with `durability` `disk` (standard) the view and the log are written before anyone hears
 * of them, and recovery is for replicas that lost their disk. A replica that restarts from disk as primary of its view
 * leaves that view: others may hold operations of it that it had not yet written. Reads go through the log. Not here:
 * checkpoints, reconfiguration, witnesses, leases for local reads.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import { redirect, refuse } from '../kit/answers.ts';
import { answerTo, execute, isUnderWay, openStore, quorumAcked } from '../kit/register-store.ts';
import { cancelTimer, send, sendToOthers, setTimer, stepBy, unchanged } from '../kit/steps.ts';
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
    return incarnation === 0 ? startFirst(config, self) : askToRecover(forgetful(config, self, incarnation));
  },
  step: (state, input) =>
    input.kind === 'message' && 'crashes' in input.message
      ? onCounted(state, input.from, input.message)
      : stepHeeded(state, input),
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

function startFirst(config: VrConfig, self: number): VrStep {
  const state = emptyState(config, self, 'normal');
  const outputs: VrOutput[] = [];
  persist(state, outputs);
  if (!isPrimary(state)) return { state, outputs: [...outputs, armViewChange(state)] };
  return { state: { ...state, acked: state.crashes }, outputs: [...outputs, armHeartbeat(state)] };
}

/** Knows nothing but that it has been there before. */
function forgetful(config: VrConfig, self: number, incarnation: number): VrState {
  const state = emptyState(config, self, 'recovering');
  return {
    ...state,
    crashes: state.crashes.map((zero, node) => (node === self ? incarnation : zero)),
    responses: state.crashes.map(() => null),
  };
}

function restart(config: VrConfig, self: number, { view, normalView, log, crashes }: VrDurable): VrStep {
  const empty = emptyState(config, self, view === normalView ? 'normal' : 'view-change');
  const nobody = crashes.map(() => null);
  const state: VrState = { ...empty, view, normalView, log, crashes };
  if (primaryOf(view, config) === self)
    return onViewChangeTimer({ ...state, status: 'view-change', announced: nobody.map(() => false), reports: nobody });
  const collecting = { ...state, announced: nobody.map((_, node) => node === self), reports: nobody };
  const next = state.status === 'normal' ? state : collecting;
  return { state: next, outputs: [armViewChange(next)] };
}

const stepHeeded = stepBy<VrState, VrMessage, VrStep>({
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
  timers: { [VIEW_CHANGE]: onViewChangeTimer, [HEARTBEAT]: onHeartbeat, [RECOVERY]: askToRecover },
  request: onRequest,
});

/** Crash vectors first: they decide whether the message is heeded at all. */
function onCounted(state: VrState, from: number, message: VrMessage & { readonly crashes: readonly number[] }): VrStep {
  if (isFromBeforeCrash(state, from, message.crashes)) return unchanged(state);
  const informed = hearOfCrashes(state, message.crashes);
  const result = stepHeeded(informed, { kind: 'message', from, message });
  if (informed === state) return result;
  const outputs: VrOutput[] = [];
  persist(informed, outputs);
  outputs.push(...result.outputs);
  return { state: result.state, outputs };
}

// The normal case (section 4.1): the primary orders requests, backups acknowledge them in order, f of them and the
// primary commit. The commit-number comes with the next Prepare, or with the Commit that the primary sends as its
// heartbeat. The heartbeat also sends again what was not acknowledged.

function onRequest(state: VrState, request: Request): VrStep {
  const { client, number, command } = request;
  if (command.kind !== 'read' && command.kind !== 'write') return refuse(state, request, 'not a read or write');
  if (!isPrimary(state))
    return redirect(state, request, state.status === 'normal' ? primaryOf(state.view, state.config) : null);
  const session = state.sessions[client] ?? null;
  if (session !== null && session.number >= number) return { state, outputs: answerTo(state.sessions, request) };
  if (isUnderWay(state.log, state.commit, request)) return unchanged(state);
  return order({ ...state, log: [...state.log, { client, number, command }] });
}

/** Prepares the last operation of the log. The backups write while the primary does. */
function order(state: VrState): VrStep {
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
  if (view > state.view || state.status !== 'normal') return askForState(state, from, view, state.commit);
  if (after > state.log.length) return askForState(state, from, view, state.log.length);
  const outputs: VrOutput[] = [];
  const fresh = entries.slice(state.log.length - after);
  const appended = fresh.length === 0 ? state : { ...state, log: [...state.log, ...fresh] };
  if (appended !== state) persist(appended, outputs);
  outputs.push(send(from, prepareOk(appended)), armViewChange(appended));
  return { state: executeUpTo(appended, commit), outputs };
}

function onCommit(state: VrState, from: NodeIndex, { view, commit }: MessageOf<'commit'>): VrStep {
  if (view < state.view || state.status === 'recovering') return unchanged(state);
  if (view > state.view || state.status !== 'normal') return askForState(state, from, view, state.commit);
  if (commit > state.log.length) return askForState(executeUpTo(state, commit), from, view, state.log.length);
  const next = executeUpTo(state, commit);
  return { state: next, outputs: [armViewChange(next)] };
}

/** State transfer (section 5.2): from a later view only what is committed here is kept, and the rest is asked for. */
function askForState(state: VrState, to: NodeIndex, view: number, after: number): VrStep {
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
  answerSince(next, state.commit, outputs);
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

// Executing committed operations in order of their op-numbers, each request of a client once (section 4.1: the client
// table).

/** Executes what is committed, as far as the log reaches. */
function executeUpTo(state: VrState, commit: number): VrState {
  const end = Math.min(commit, state.log.length);
  if (end <= state.commit) return state;
  const open = openStore(state);
  for (const operation of state.log.slice(state.commit, end)) execute(open, operation);
  return { ...state, commit: end, ...open };
}

/** What the primary tells the clients of the operations that it has executed since `before`. */
function answerSince({ log, sessions, commit }: VrState, before: number, outputs: VrOutput[]): void {
  for (const operation of log.slice(before, commit)) outputs.push(...answerTo(sessions, operation));
}

// View changes (section 4.2). A replica that hears no primary announces the next view; when a quorum has announced it,
// each sends its log to the new primary, which begins with the log of the latest normal view, the longest among these.
// A replica in a view change takes part in no earlier view any more; with a disk, that is durable before anyone hears
// of it.

function onViewChangeTimer(state: VrState): VrStep {
  if (state.status === 'recovering' || isPrimary(state)) return unchanged(state);
  return progress(announce(state, state.view + 1));
}

/** Leaves the view for a later one and says so. */
function announce(state: VrState, view: number): VrStep {
  const { config, self } = state;
  const outputs: VrOutput[] = isPrimary(state) ? [cancelTimer(HEARTBEAT)] : [];
  const nobody = Array.from({ length: config.nodes }, () => null);
  const next: VrState = {
    ...state,
    status: 'view-change',
    view,
    attempts: state.attempts + 1,
    acked: [],
    retryBelow: 0,
    announced: nobody.map((_, node) => node === self),
    reports: nobody,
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
  const announced = joined.state.announced.map((known, node) => known || node === from);
  return progress({ state: { ...joined.state, announced }, outputs: joined.outputs });
}

/** The view has begun, and somebody missed it. */
function repeatStartView(state: VrState, to: NodeIndex): VrStep {
  const { view, log, commit } = state;
  if (!isPrimary(state)) return unchanged(state);
  return { state, outputs: [send(to, { kind: 'start_view', view, log, commit })] };
}

function onDoViewChange(state: VrState, from: NodeIndex, message: MessageOf<'do_view_change'>): VrStep {
  const { view, report } = message;
  const isOurs = primaryOf(view, state.config) === state.self;
  if (!isOurs || view < state.view || state.status === 'recovering') return unchanged(state);
  if (view === state.view && state.status === 'normal') return repeatStartView(state, from);
  const joined = view > state.view ? announce(state, view) : unchanged(state);
  const reports = joined.state.reports.map((known, node) => (node === from ? report : known));
  return progress({ state: { ...joined.state, reports }, outputs: joined.outputs });
}

/**
 * Reports to the new primary once a quorum has announced the view; there, begins the view once a quorum has reported.
 */
function progress({ state, outputs: before }: VrStep): VrStep {
  const { config, self, view, announced, reports, normalView, log, commit } = state;
  const isAnnounced = announced.filter(Boolean).length >= config.quorum;
  const primary = primaryOf(view, config);
  const own: ViewReport = { normalView, log, commit };
  if (primary !== self) {
    if (!isAnnounced) return { state, outputs: before };
    const message = { kind: 'do_view_change', view, report: own, crashes: state.crashes } as const;
    return { state, outputs: [...before, send(primary, message)] };
  }
  // The new primary has left the earlier views as well: its own report counts at once.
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
  answerSince(next, state.commit, outputs);
  outputs.push(cancelTimer(VIEW_CHANGE), armHeartbeat(next));
  outputs.push(send(next.self, prepareOk(next)));
  return { state: next, outputs };
}

function isLater(a: ViewReport, b: ViewReport): boolean {
  return a.normalView > b.normalView || (a.normalView === b.normalView && a.log.length > b.log.length);
}

function onStartView(state: VrState, from: NodeIndex, message: MessageOf<'start_view'>): VrStep {
  const { view, log, commit } = message;
  const isNews = view > state.view || (view === state.view && state.status === 'view-change');
  if (!isNews || state.status === 'recovering') return unchanged(state);
  const outputs: VrOutput[] = [];
  if (isPrimary(state)) outputs.push(cancelTimer(HEARTBEAT));
  const next = executeUpTo(enterNormal(state, view, log), commit);
  persist(next, outputs);
  outputs.push(send(from, prepareOk(next)), armViewChange(next));
  return { state: next, outputs };
}

// Recovery of a replica that lost its memory (section 4.3), state transfer (section 5.2), and crash vectors, which
// recovery needs to be safe (Michael, Ports, Sharma, Szekeres, Recovering Shared Objects Without Stable Storage, DISC
// 2017): a recovered replica does not know what it promised before the crash, so its earlier messages must count no
// more for anyone who may be counting on the recovered one.
//
// Each message that is counted carries its sender's crash vector. Receivers merge it, and what they hold of a replica
// from before a crash that they hear of is dropped. So what is counted together is always crash-consistent. The number
// of a start comes from outside, as the nonce of the paper does; the round that asks others for it is not needed.

/** Whether the message is from before a crash of its sender that this replica has heard of. */
function isFromBeforeCrash(state: VrState, from: NodeIndex, crashes: readonly number[]): boolean {
  return !state.config.ignoresCrashes && (crashes[from] ?? 0) < (state.crashes[from] ?? 0);
}

/** The same state when the vector says nothing new. */
function hearOfCrashes(state: VrState, crashes: readonly number[]): VrState {
  if (state.config.ignoresCrashes) return state;
  const isNews = (node: NodeIndex): boolean => (crashes[node] ?? 0) > (state.crashes[node] ?? 0);
  let hasNews = false;
  for (let node = 0; node < state.config.nodes; node++) hasNews ||= isNews(node);
  if (!hasNews) return state;
  return {
    ...state,
    crashes: state.crashes.map((known, node) => Math.max(known, crashes[node] ?? 0)),
    acked: state.acked.map((op, node) => (isNews(node) ? 0 : op)),
    announced: state.announced.map((known, node) => known && !isNews(node)),
    reports: state.reports.map((report, node) => (isNews(node) ? null : report)),
    responses: state.responses.map((response, node) => (isNews(node) ? null : response)),
  };
}

/** At the start, and again until enough have answered. */
function askToRecover(state: VrState): VrStep {
  if (state.status !== 'recovering') return unchanged(state);
  const { config, crashes, self } = state;
  const outputs: VrOutput[] = [];
  sendToOthers(state, { kind: 'recovery', nonce: crashes[self] ?? 0, crashes }, outputs);
  outputs.push(setTimer(RECOVERY, config.recoveryRetryMs));
  return { state, outputs };
}

/** Only a replica that is normal answers: one in a view change does not know which log counts. */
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
  const known = state.responses[from] ?? null;
  if (!isCurrent || (known !== null && known.view > message.report.view)) return unchanged(state);
  const responses = state.responses.map((each, node) => (node === from ? message.report : each));
  return recoverWhenAnswered({ ...state, responses });
}

/** f + 1 answers, one of them from the primary of the latest view among them. */
function recoverWhenAnswered(state: VrState): VrStep {
  const { config, responses } = state;
  const given = responses.filter((response) => response !== null);
  const view = Math.max(...given.map((response) => response.view));
  const primary = responses[primaryOf(view, config)] ?? null;
  const isEnough = given.length >= config.nodes - config.quorum + 1;
  if (!isEnough || primary === null || primary.view !== view || primary.log === null) return unchanged(state);
  const next = executeUpTo(enterNormal(state, view, primary.log), primary.commit);
  const outputs: VrOutput[] = [cancelTimer(RECOVERY)];
  persist(next, outputs);
  outputs.push(send(primaryOf(view, config), prepareOk(next)), armViewChange(next));
  return { state: next, outputs };
}

/** All at once: half of what a view began with would be less than its members promise. */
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
  // From another view only committed operations can stand before what comes.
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
