/**
 * Redis Sentinel, after sentinel.c. Each replica runs a Sentinel that pings the primary. When a quorum sees the primary
 * as down, a majority elects one Sentinel, which promotes the most advanced replica. Nothing fences the old primary: it
 * accepts writes while it has `min_backups` connections, and resumes its role after a restart, even without its data.
 *
 * Epochs belong to the replicas in turn, so an epoch names its primary, and a restarted primary needs no election.
 *
 * SENTINEL FAILOVER promotes a replica without a vote, and does not stop the old primary. At a shutdown, a primary waits
 * for its replicas, but starts no failover. A server then saves a snapshot only if its settings ask for one.
 *
 * Not modeled: TILT mode, replica priorities and periodic snapshots.
 */
import type { NodeIndex } from '../../../../kernel/units.ts';
import { cancelTimer, createStep, respond, send, setTimer, unchanged } from '../../kit/steps.ts';
import type { Request } from '../../protocol.ts';
import { onSuperseded } from '../backup.ts';
import type {
  MessageOf,
  PrimaryBackupMessage,
  PrimaryBackupOutput,
  Replica,
  Status,
  Store,
} from '../primary-backup-state.ts';
import { initialStore, isAhead } from '../store.ts';
import {
  askStatus,
  isDrained,
  loadReplica,
  type Manager,
  type ManagerInput,
  peersOf,
  promote,
  replicate,
  type StepOf,
  statusOf,
  withOutputs,
  withWritable,
} from './manager.ts';

interface Host extends Replica {
  readonly link: 'up' | 'pinged' | 'down';
  /** `waiting` follows a vote or an attempt, and lasts twice failover-timeout. */
  readonly phase: 'starting' | 'idle' | 'objectively_down' | 'electing' | 'elected' | 'waiting';
  readonly statuses: readonly (Status & { readonly node: NodeIndex })[];
  readonly round: number;
  readonly votes: readonly NodeIndex[];
  /** No backup of this primary is online yet. */
  readonly isResyncing: boolean;
  /** The later epoch that the Sentinels know of, while this server still acts as a primary. Otherwise 0. */
  readonly supersededBy: number;
  readonly shutdown?: 'requested' | 'granted';
}

type HostStep = StepOf<Host>;

/** The failover advances one state per tick of a timer with 10 to 19 Hz. */
const TICK_MS = { min: 53, max: 100 };
/** The states wait_start, select_slave and send_slaveof_noone each take a tick. */
const PROMOTION_TIMER = setTimer('poll', 3 * TICK_MS.min, 3 * TICK_MS.max);
/** The other replicas are reconfigured after the next INFO confirms the promotion. */
const INFO_PERIOD_MS = 1000;
/** Sentinel converts an old primary to a replica only after four publish periods. */
export const CONVERSION_MS = 8000;
const MONITORING = { link: 'up', phase: 'idle', statuses: [], votes: [] } as const;

export const sentinel: Manager = {
  initialReplica: (config, self, durable, incarnation) => {
    const state: Host = {
      ...loadReplica(config, self, durable, incarnation),
      ...MONITORING,
      round: 0,
      isResyncing: false,
      supersededBy: 0,
    };
    const loop = setTimer('loop', 1, config.heartbeatMs);
    if (incarnation === 0) return withOutputs(self === 0 ? promote(state, 1) : unchanged(state), loop);
    const isSaved = durable?.role === 'replica' && durable.isSaved === true;
    const data = config.isPersistent || isSaved ? {} : { log: [], joined: 0 };
    const restarted: Host = { ...state, ...data, epoch: Math.max(1, state.epoch), phase: 'starting' };
    if (durable !== undefined) return withOutputs(advance(restarted), loop);
    // A lost disk stands for lost data, not for a lost configuration, so the peers supply the role.
    return { state: restarted, outputs: [loop, ...askStatus(state, peersOf(state)), setTimer('poll', config.pollMs)] };
  },
  stepReplica: stepHost,
  mayExit: ({ shutdown }: Host) => shutdown === 'granted',
  initialStore: (config, self) => initialStore(config, self, undefined),
  // The Sentinels without a replica share one node. They vote, but lead no failover.
  stepStore: createStep<Store, PrimaryBackupMessage, StepOf<Store>>({
    messages: {
      pong: (state, primary, { epoch }) => ({
        state: { ...state, epoch, primary, phase: 'leased' },
        outputs: [setTimer('lease', state.config.leaseMs)],
      }),
      get_status: (state, from) => {
        const { epoch, phase, turn: round } = state;
        const status = { epoch, incarnation: 0, joined: 0, length: 0, isPrimary: false, round };
        return { state, outputs: [send(from, { kind: 'status', ...status, isDown: phase === 'lapsed' })] };
      },
      request_vote: (state, from, { epoch, round }) =>
        round > state.turn
          ? { state: { ...state, turn: round }, outputs: [send(from, { kind: 'vote', epoch, round })] }
          : unchanged(state),
    },
    timers: { lease: (state) => unchanged<Store>({ ...state, phase: 'lapsed' }) },
  }),
};

function stepHost(before: Host, input: ManagerInput): HostStep {
  const { state, outputs } = stepSentinel(before, input) ?? replicate(before, input);
  const online = state.isResyncing ? 0 : (state.lead?.connected?.length ?? 0);
  const after = withWritable(state, online >= state.config.minBackups && state.shutdown === undefined);
  if (after.shutdown === 'requested' && isDrained(after)) return withOutputs(finishShutdown(after), ...outputs);
  // +switch-master resets the Sentinel's state.
  const hasSwitched = after.epoch !== before.epoch && after.phase !== 'starting';
  return { state: hasSwitched ? { ...after, ...MONITORING } : after, outputs };
}

function finishShutdown(state: Host): HostStep {
  const { epoch, joined, log, errant, config } = state;
  const snapshot = { role: 'replica', epoch, joined, log, errant, isSaved: true } as const;
  return {
    state: { ...state, shutdown: 'granted' },
    outputs: config.savesAtShutdown ? [{ kind: 'persist', durable: snapshot }] : [],
  };
}

function onCommand(state: Host, request: Request): HostStep | undefined {
  const { kind } = request.command;
  const { shutdownWaitMs } = state.config;
  if (kind === 'shutdown')
    return shutdownWaitMs === 0
      ? finishShutdown(state)
      : { state: { ...state, shutdown: 'requested' }, outputs: [setTimer('handover', shutdownWaitMs)] };
  if (kind !== 'switchover') return undefined;
  const outputs = [...askStatus(state, peersOf(state)), PROMOTION_TIMER, respond(request, { status: 'ok' })];
  return { state: { ...state, phase: 'elected', statuses: [] }, outputs };
}

const TIMERS: Readonly<Record<string, (state: Host) => HostStep>> = {
  loop: onLoop,
  deadline: (state) => (state.link === 'pinged' ? askSentinels({ ...state, link: 'down' }) : unchanged(state)),
  poll: advance,
  retry: (state) => unchanged<Host>({ ...state, phase: 'idle' }),
  convert: (state) => onSuperseded({ ...state, supersededBy: 0 } as Host, state.supersededBy) as HostStep,
  handover: finishShutdown,
  resync: (state) => unchanged({ ...state, isResyncing: false }),
};

function stepSentinel(state: Host, input: ManagerInput): HostStep | undefined {
  if (input.kind === 'timer') return TIMERS[input.timer]?.(state);
  if (input.kind === 'request') return onCommand(state, input.request);
  if (input.kind !== 'message') return undefined;
  const { from, message } = input;
  const { epoch, link, round } = state;
  if (state.lead !== null && (message.kind === 'append' || message.kind === 'superseded') && message.epoch > epoch) {
    const outputs = state.supersededBy === 0 ? [setTimer('convert', CONVERSION_MS)] : [];
    return { state: { ...state, supersededBy: message.epoch }, outputs };
  }
  switch (message.kind) {
    case 'ping':
      return { state, outputs: state.lead === null ? [] : [send(from, { kind: 'pong', epoch })] };
    case 'pong':
      return message.epoch < epoch
        ? unchanged(state)
        : { state: { ...state, link: 'up' }, outputs: [cancelTimer('deadline')] };
    case 'get_status':
      return { state, outputs: [send(from, { kind: 'status', ...statusOf(state), isDown: link === 'down', round })] };
    case 'status':
      return onStatus(state, from, message);
    case 'request_vote':
      return onRequestVote(state, from, message);
    case 'vote':
      return onVote(state, from, message);
    case 'promote':
      return message.epoch > epoch ? promoteHost(state, message.epoch, INFO_PERIOD_MS) : unchanged(state);
    default:
      return undefined;
  }
}

/** The down-after time counts from the oldest unanswered ping. */
function onLoop(state: Host): HostStep {
  const { config, epoch, link } = state;
  const outputs: PrimaryBackupOutput[] = [
    setTimer('loop', config.heartbeatMs),
    send(primaryOf(state), { kind: 'ping', epoch }),
  ];
  if (state.lead !== null && config.otherSentinels > 0) outputs.push(send(config.replicas, { kind: 'pong', epoch }));
  if (link === 'down') return withOutputs(askSentinels(state), ...outputs);
  if (link === 'up') outputs.push(setTimer('deadline', config.leaseMs));
  return { state: { ...state, link: 'pinged' }, outputs };
}

function askSentinels(state: Host): HostStep {
  if (state.phase !== 'idle') return unchanged(state);
  return { state: { ...state, statuses: [] }, outputs: askStatus(state, sentinelNodes(state)) };
}

function onStatus(state: Host, node: NodeIndex, status: Status): HostStep {
  if (status.epoch > state.epoch) return onSuperseded(state, status.epoch) as HostStep;
  const statuses = [...state.statuses.filter((each) => each.node !== node), { ...status, node }];
  const after = { ...state, statuses };
  if (state.phase === 'starting' && statuses.length === state.config.replicas - 1) return advance(after);
  const agreeing = statuses.filter(({ isDown, epoch }) => isDown && epoch === state.epoch).map((each) => each.node);
  if (state.phase !== 'idle' || state.link !== 'down' || countSentinels(state, agreeing) < state.config.sentinelQuorum)
    return unchanged(after);
  return { state: { ...after, phase: 'objectively_down' }, outputs: [setTimer('poll', TICK_MS.min, TICK_MS.max)] };
}

function advance(state: Host): HostStep {
  const { config, epoch, phase, statuses } = state;
  if (phase === 'starting') {
    if (primaryOf(state) === state.self) return promoteHost(state, epoch + config.replicas, config.resyncMs);
    return unchanged<Host>({ ...state, phase: 'idle' });
  }
  if (phase === 'elected') return { state: { ...state, phase: 'waiting' }, outputs: promoteBestReplica(state) };
  if (phase !== 'objectively_down') return unchanged(state);
  const round = 1 + Math.max(state.round, ...statuses.map((each) => each.round ?? 0));
  return {
    state: { ...state, phase: 'electing', votes: [] },
    outputs: sentinelNodes(state).map((node) => send(node, { kind: 'request_vote', epoch, round })),
  };
}

function onRequestVote(state: Host, from: NodeIndex, { epoch, round }: MessageOf<'request_vote'>): HostStep {
  if (round <= state.round || epoch !== state.epoch || state.phase === 'starting') return unchanged(state);
  return {
    state: { ...state, round, phase: from === state.self ? 'electing' : 'waiting' },
    outputs: [send(from, { kind: 'vote', epoch, round }), setTimer('retry', 2 * state.config.managerTimeoutMs)],
  };
}

function onVote(state: Host, from: NodeIndex, { round }: MessageOf<'vote'>): HostStep {
  if (state.phase !== 'electing' || round !== state.round || state.votes.includes(from)) return unchanged(state);
  const { replicas, otherSentinels, sentinelQuorum } = state.config;
  const votes = [...state.votes, from];
  const needed = Math.max(sentinelQuorum, Math.floor((replicas + otherSentinels) / 2) + 1);
  if (countSentinels(state, votes) < needed) return unchanged({ ...state, votes });
  return { state: { ...state, votes, phase: 'elected' }, outputs: [PROMOTION_TIMER] };
}

function promoteBestReplica(state: Host): PrimaryBackupOutput[] {
  const { replicas } = state.config;
  const candidates = state.statuses.filter(({ node }) => node < replicas && node !== primaryOf(state));
  const best = candidates.find((each) => !candidates.some((other) => isAhead(other, each)));
  if (best === undefined) return [];
  // The epoch skips a turn, so that it also exceeds the one that the old primary takes at a restart.
  const epoch = state.epoch + replicas + ((best.node - primaryOf(state) + replicas) % replicas);
  return [send(best.node, { kind: 'promote', epoch, incarnation: best.incarnation })];
}

function promoteHost(state: Host, epoch: number, resyncMs: number): HostStep {
  return withOutputs(
    promote<Host>({ ...state, phase: 'idle', isResyncing: true }, epoch),
    setTimer('resync', resyncMs),
  );
}

function primaryOf({ epoch, config }: Host): NodeIndex {
  return (epoch - 1) % config.replicas;
}

function sentinelNodes(state: Host): NodeIndex[] {
  return [state.self, ...peersOf(state), ...(state.config.otherSentinels > 0 ? [state.config.replicas] : [])];
}

function countSentinels({ config }: Host, nodes: readonly NodeIndex[]): number {
  return nodes.reduce((sum, node) => sum + (node === config.replicas ? config.otherSentinels : 1), 0);
}
