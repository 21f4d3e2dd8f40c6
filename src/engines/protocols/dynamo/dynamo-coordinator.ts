/**
 * Dynamo's coordinator role: any node coordinates the requests that it receives (section 4.5).
 *
 * A write is sent to the N replicas and acknowledged after W replies. A read queries the N replicas and returns the
 * merged versions of R of them. A replica that does not reply within a retry interval is contacted again. With a sloppy
 * quorum, the next nodes on the ring serve as fallbacks, even if the write is already acknowledged, so that N nodes
 * store it. The coordinator keeps the causal context that the paper's client passes from reads to writes.
 *
 * Read repair: `async` updates stale replicas after responding. `blocking` responds only once N - R + 1 replicas store
 * the result, so that every later read quorum includes one of them.
 */
import type { Milliseconds, NodeIndex } from '../../../kernel/units.ts';
import { withClient } from '../kit/lists.ts';
import { rejectRequest } from '../kit/responses.ts';
import { cancelTimer, respond, send, setTimer, unchanged } from '../kit/steps.ts';
import { NO_OUTPUTS, type Request } from '../protocol.ts';
import { type Clock, joinClocks, NO_CLOCK } from '../vector-clock.ts';
import type {
  DynamoConfig,
  DynamoMessage,
  DynamoOutput,
  DynamoState,
  DynamoStep,
  MessageOf,
  Session,
} from './dynamo-state.ts';
import { nodeAt, TIMERS } from './dynamo-state.ts';
import { clockOf, contextOf, mergeSiblings, NO_SIBLINGS, type Siblings, type Version } from './versions.ts';

const RETRY_CANCELLED: DynamoOutput = cancelTimer(TIMERS.retry);
const KINDS = ['read', 'write', 'delete'];

/**
 * Ignores stale requests. A retry gets the cached response if the request is done, and is ignored while it is in
 * progress.
 */
export function onRequest(state: DynamoState, request: Request, clockMs: Milliseconds): DynamoStep {
  const { client, number, command } = request;
  const session = state.sessions.find((each) => each.client === client);
  if (session !== undefined && session.number >= number) {
    const isCompleted = session.number === number && session.phase === 'done';
    return { state, outputs: isCompleted ? [responseOf(session)] : NO_OUTPUTS };
  }
  if (!KINDS.includes(command.kind))
    return rejectRequest(state, request, `Dynamo supports ${KINDS.join(', ')}, not ${command.kind}`);
  const isRead = command.kind === 'read';
  const newSession: Session = {
    client,
    number,
    key: command.key ?? 0,
    isRead,
    phase: isRead ? 'get' : 'put',
    siblings: isRead ? NO_SIBLINGS : [newVersion(state, request, clockMs)],
    heard: [],
    replies: [],
    isOverdue: false,
  };
  const outputs = sendToReplicas(state, newSession);
  if (isIdle(state)) outputs.push(retryTimer(state.config));
  return { state: withSession(state, newSession), outputs };
}

function newVersion({ self, contexts, config }: DynamoState, request: Request, clockMs: Milliseconds): Version {
  const { client, number, command } = request;
  const clientContext = contexts.find((each) => each.client === client && each.key === (command.key ?? 0));
  const context = config.versioning === 'vector_clock' ? (clientContext?.clock ?? NO_CLOCK) : NO_CLOCK;
  const value = command.kind === 'delete' ? null : (command.value ?? 0);
  return { client, number, value, context, stampMs: clockMs, node: self };
}

export function onGetReply(state: DynamoState, from: NodeIndex, message: MessageOf<'get_reply'>): DynamoStep {
  const session = sessionOf(state, message);
  if (session === undefined || !session.isRead || session.heard.includes(from)) return unchanged(state);
  if (session.phase === 'done') return onLateReply(state, session, from, message.siblings);
  if (session.phase !== 'get') return unchanged(state);
  const next: Session = {
    ...session,
    siblings: mergeSiblings(state.config.versioning, session.siblings, message.siblings),
    heard: [...session.heard, from],
    replies: [...session.replies, message.siblings],
  };
  if (next.heard.length < state.config.readQuorum) return unchanged(withSession(state, next));
  return endGet(state, next);
}

function endGet(state: DynamoState, session: Session): DynamoStep {
  const { config } = state;
  if (config.readRepair === 'none') return finish(state, session, []);
  if (config.readRepair === 'async') return finish(state, session, repairs(state, session));
  const holders = session.heard.filter((_, index) => !isStale(config, session.replies[index], session.siblings));
  const repairing: Session = { ...session, phase: 'repair', heard: holders, replies: [], isOverdue: false };
  if (isRepaired(config, repairing)) return finish(state, session, repairs(state, session));
  return { state: withSession(state, repairing), outputs: sendToReplicas(state, repairing) };
}

/** Whether enough replicas store the result that every read quorum includes one of them. */
function isRepaired({ replicas, readQuorum }: DynamoConfig, { siblings, heard }: Session): boolean {
  return siblings.length === 0 || heard.length >= replicas - readQuorum + 1;
}

function isStale({ versioning }: DynamoConfig, stored: Siblings | undefined, siblings: Siblings): boolean {
  return stored !== undefined && mergeSiblings(versioning, stored, siblings) !== stored;
}

/** Builds repair writes for the replicas that returned stale versions. */
function repairs(state: DynamoState, session: Session): DynamoOutput[] {
  const { config } = state;
  const message = putOf(state, session, null);
  const outputs: DynamoOutput[] = [];
  for (let position = 0; position < config.replicas; position++) {
    const to = nodeAt(config, session.key, position);
    const index = session.heard.indexOf(to);
    if (index !== -1 && isStale(config, session.replies[index], session.siblings)) outputs.push(send(to, message));
  }
  return outputs;
}

/** A reply that arrives after the read has completed still takes part in read repair. */
function onLateReply(state: DynamoState, session: Session, from: NodeIndex, stored: Siblings): DynamoStep {
  const { readRepair, versioning } = state.config;
  if (readRepair === 'none' || session.replies.length === 0) return unchanged(state);
  const siblings = mergeSiblings(versioning, session.siblings, stored);
  const hasNewVersions = siblings !== session.siblings;
  if (!hasNewVersions && !isStale(state.config, stored, siblings)) return unchanged(state);
  const late: Session = { ...session, heard: [...session.heard, from], replies: [...session.replies, stored] };
  const toRepair: Session = hasNewVersions ? { ...late, siblings } : { ...late, heard: [from], replies: [stored] };
  return { state: withSession(state, late), outputs: repairs(state, toRepair) };
}

export function onPutReply(state: DynamoState, from: NodeIndex, message: MessageOf<'put_reply'>): DynamoStep {
  const session = sessionOf(state, message);
  if (session?.phase !== 'put' && session?.phase !== 'repair') return onLateAck(state, from, message);
  if (session.heard.includes(from)) return unchanged(state);
  const next: Session = { ...session, heard: [...session.heard, from] };
  const isEnough = next.isRead ? isRepaired(state.config, next) : next.heard.length >= state.config.writeQuorum;
  return isEnough ? finish(state, next, []) : unchanged(withSession(state, next));
}

/** Records a late reply to an acknowledged write. Once N nodes have replied, no fallback is needed. */
function onLateAck(
  state: DynamoState,
  from: NodeIndex,
  { client, number, incarnation }: MessageOf<'put_reply'>,
): DynamoStep {
  const index = state.settling.findIndex((each) => each.client === client && each.number === number);
  const session = state.settling[index];
  if (session === undefined || incarnation !== state.incarnation || session.heard.includes(from))
    return unchanged(state);
  const late: Session = { ...session, heard: [...session.heard, from] };
  if (late.heard.length < state.config.replicas)
    return unchanged({ ...state, settling: state.settling.with(index, late) });
  const next = { ...state, settling: state.settling.filter((each) => each !== session) };
  return { state: next, outputs: isIdle(next) ? [RETRY_CANCELLED] : NO_OUTPUTS };
}

function finish(state: DynamoState, session: Session, repairOutputs: readonly DynamoOutput[]): DynamoStep {
  const done: Session = { ...session, phase: 'done', isOverdue: false };
  const next = withSettling(withContext(withSession(state, done), done), done);
  const outputs: DynamoOutput[] = [responseOf(done), ...repairOutputs];
  if (isIdle(next)) outputs.push(RETRY_CANCELLED);
  return { state: next, outputs };
}

/**
 * Keeps tracking an acknowledged write until N nodes have it, so that fallback nodes get hints for unresponsive
 * replicas.
 */
function withSettling(state: DynamoState, session: Session): DynamoState {
  const { isSloppy, replicas, nodes } = state.config;
  if (session.isRead || !isSloppy || nodes === replicas || session.heard.length >= replicas) return state;
  return { ...state, settling: [...state.settling, session] };
}

/** Adds the versions that the client read or wrote to its causal context. */
function withContext(state: DynamoState, { client, number, key, isRead, siblings }: Session): DynamoState {
  if (state.config.versioning !== 'vector_clock') return state;
  const index = state.contexts.findIndex((each) => each.client === client && each.key === key);
  const before = state.contexts[index]?.clock ?? NO_CLOCK;
  const observed: Clock = isRead ? contextOf(siblings) : clockOf(client, number);
  const clock = joinClocks(before, observed);
  if (clock === before) return state;
  const clientContext = { client, key, clock };
  return {
    ...state,
    contexts: index === -1 ? [...state.contexts, clientContext] : state.contexts.with(index, clientContext),
  };
}

/**
 * Resends requests that were already in flight at the previous firing, or sends them to fallback nodes. Newer requests
 * get one more interval.
 */
export function onRetry(state: DynamoState): DynamoStep {
  if (isIdle(state)) return unchanged(state);
  const outputs: DynamoOutput[] = [];
  for (const session of state.sessions) if (session.isOverdue) outputs.push(...sendToReplicas(state, session));
  for (const session of state.settling) if (session.isOverdue) outputs.push(...sendToFallbacks(state, session));
  const sessions = state.sessions.map((each) =>
    isOpen(each) && !each.isOverdue ? { ...each, isOverdue: true } : each,
  );
  const settling = state.settling.filter((each) => !each.isOverdue).map((each) => ({ ...each, isOverdue: true }));
  const next = { ...state, sessions, settling };
  if (!isIdle(next)) outputs.push(retryTimer(state.config));
  return { state: next, outputs };
}

/** Sends to the replicas that have not replied. On a retry with sloppy quorums, also sends to their fallback nodes. */
function sendToReplicas(state: DynamoState, session: Session): DynamoOutput[] {
  const { config } = state;
  const outputs: DynamoOutput[] = [];
  for (let position = 0; position < config.replicas; position++) {
    const to = nodeAt(config, session.key, position);
    if (!session.heard.includes(to)) outputs.push(send(to, requestMessage(state, session, null)));
  }
  if (session.isOverdue && config.isSloppy) outputs.push(...sendToFallbacks(state, session));
  return outputs;
}

/** For each unresponsive replica, sends to the next node after the preference list, while such nodes remain. */
function sendToFallbacks(state: DynamoState, session: Session): DynamoOutput[] {
  const { config } = state;
  const { key, heard } = session;
  const outputs: DynamoOutput[] = [];
  let next = config.replicas;
  for (let position = 0; position < config.replicas && next < config.nodes; position++) {
    const node = nodeAt(config, key, position);
    if (heard.includes(node)) continue;
    const to = nodeAt(config, key, next);
    next += 1;
    if (!heard.includes(to)) outputs.push(send(to, requestMessage(state, session, node)));
  }
  return outputs;
}

function requestMessage(state: DynamoState, session: Session, hintFor: NodeIndex | null): DynamoMessage {
  const { client, number, key, phase } = session;
  if (phase === 'get') return { kind: 'get', client, number, incarnation: state.incarnation, key };
  return putOf(state, session, hintFor);
}

function putOf({ incarnation }: DynamoState, session: Session, hintFor: NodeIndex | null): DynamoMessage {
  const { client, number, key, siblings } = session;
  return { kind: 'put', client, number, incarnation, key, siblings, hintFor };
}

/** A read returns null for a missing key, a single value, or a list of values if there are siblings. */
function responseOf({ client, number, isRead, siblings }: Session): DynamoOutput {
  if (!isRead) return respond({ client, number }, { status: 'ok' });
  const values = siblings.flatMap(({ value }) => (value === null ? [] : [value])).sort((a, b) => a - b);
  const value = values.length > 1 ? values : (values[0] ?? null);
  return respond({ client, number }, { status: 'ok', value });
}

function sessionOf(state: DynamoState, message: MessageOf<'get_reply' | 'put_reply'>): Session | undefined {
  if (message.incarnation !== state.incarnation) return undefined;
  const session = state.sessions.find(({ client }) => client === message.client);
  return session?.number === message.number ? session : undefined;
}

function isIdle({ sessions, settling }: DynamoState): boolean {
  return settling.length === 0 && !sessions.some(isOpen);
}

export function isOpen({ phase }: Session): boolean {
  return phase !== 'done';
}

function retryTimer({ retryMs }: DynamoConfig): DynamoOutput {
  return setTimer(TIMERS.retry, retryMs);
}

function withSession(state: DynamoState, session: Session): DynamoState {
  return { ...state, sessions: withClient(state.sessions, session) };
}
