/**
 * A log with in-sync replicas, as in Kafka: the leader keeps a list of replicas that have kept up, a record is
 * committed when all of these have it, and only one of them may be elected. A failure shrinks the list instead of
 * stopping writes, so that f + 1 replicas survive f failures; who holds the list and the epochs is a controller.
 *
 * The default is the protocol after KIP-320. The steps that led there are variants, each with the hole that the next
 * one closed. Sources: the Kafka improvement proposals 101, 279 and 320, and the TLA+ specifications of
 * hachikuji/kafka-specification.
 *
 * Not decided here: leases of the leader. As in Kafka, a leader that is cut off goes on to answer reads below its high
 * watermark, so reads may be stale; writes cannot be acknowledged by it.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import { redirect } from '../kit/answers.ts';
import { byKind } from '../kit/messages.ts';
import { send, setTimer, stepBy, unchanged } from '../kit/steps.ts';
import { NO_OUTPUTS, type Protocol } from '../protocol.ts';
import { firstPartition, initialController, SESSION_TIMERS, stepController } from './isr-controller.ts';
import { isrLogProperties } from './isr-log-properties.ts';
import type {
  IsrLogConfig,
  IsrLogDurable,
  IsrLogMessage,
  IsrLogOutput,
  IsrLogState,
  IsrLogStep,
  LogRecord,
  Partition,
  Replica,
} from './isr-log-state.ts';
import {
  askAgain,
  askLeader,
  becomeFollower,
  becomeLeader,
  isLeader,
  onDurable,
  onEpochEnd,
  onEpochQuery,
  onFetch,
  onFetched,
  onIsr,
  onLag,
  onRequest,
} from './isr-replica.ts';

const stepReplica = stepBy<Replica, IsrLogMessage, IsrLogStep>({
  messages: {
    leader_and_isr: (state, _from, partition) => onPartition(state, partition),
    epoch_end: onEpochEnd,
    fetched: onFetched,
    fetch: (state, from, message) => (isLeader(state) ? onFetch(state, from, message) : unchanged(state)),
    epoch_query: (state, from, { epoch, lastEpoch }) =>
      isLeader(state) ? onEpochQuery(state, from, epoch, lastEpoch) : unchanged(state),
    durable: (state, _from, { epoch, offset }) =>
      isLeader(state) && epoch === state.epoch ? onDurable(state, offset) : unchanged(state),
  },
  timers: {
    heartbeat: (state) => ({ state, outputs: heartbeat(state) }),
    lag: (state) => (isLeader(state) ? onLag(state) : unchanged(state)),
    fetch: (state) =>
      state.leader !== null && state.lead === null
        ? { state, outputs: askLeader(state, state.leader) }
        : unchanged(state),
  },
  request: (state, request) => (isLeader(state) ? onRequest(state, request) : redirect(state, request, state.leader)),
});

export const isrLog: Protocol<IsrLogConfig, IsrLogState, IsrLogMessage, IsrLogDurable> = {
  timers: ['heartbeat', 'fetch', 'lag', 'rebalance', ...SESSION_TIMERS],
  initial: (config, self, durable, incarnation) =>
    self === config.replicas
      ? initialController(config, self, durable?.role === 'controller' ? durable : undefined)
      : initialReplica(config, self, durable?.role === 'replica' ? durable : undefined, incarnation),
  step: (state, input) => (state.role === 'controller' ? stepController(state, input) : stepReplica(state, input)),
  properties: isrLogProperties,
  describe: {
    role: (state) => {
      if (state.role === 'controller') return 'controller';
      return state.lead === null ? 'follower' : 'leader';
    },
    term: (state) => (state.role === 'controller' ? state.partition.epoch : state.epoch),
    leads: (state) => state.role === 'replica' && state.lead !== null,
    state: (state) => {
      if (state.role === 'replica') return describeReplica(state);
      const { epoch, leader, isr } = state.partition;
      return `epoch ${epoch}, leader ${leader === null ? 'none' : `n${leader + 1}`}, in sync ${names(isr)}`;
    },
    message: byKind({
      heartbeat: ({ epoch }) => `heartbeat epoch ${epoch}`,
      leader_and_isr: ({ epoch, isr, leader }) =>
        `LeaderAndIsr epoch ${epoch}: leader ${leader === null ? 'none' : `n${leader + 1}`}, in sync ${names(isr)}`,
      alter_isr: ({ epoch, isr }) => `AlterIsr epoch ${epoch}: ${names(isr)}`,
      epoch_query: ({ lastEpoch }) => `where does epoch ${lastEpoch} end?`,
      epoch_end: ({ end, found }) => `epoch ${found} ends at ${end}`,
      fetch: ({ epoch, offset }) => `Fetch from ${offset}, epoch ${epoch}`,
      fetched: ({ hw, offset, records }) => `${describeLog(records)} from ${offset}, high watermark ${hw}`,
      durable: ({ offset }) => `durable to ${offset}`,
    }),
    messageBytes: (message, payloadBytes) =>
      HEADER_BYTES + (message.kind === 'fetched' ? message.records.length * (RECORD_BYTES + payloadBytes) : 0),
  },
};

/** At the first start everybody knows the first leader; later the controller says who leads. */
function initialReplica(
  config: IsrLogConfig,
  self: NodeIndex,
  kept: Pick<Replica, 'epoch' | 'log' | 'hw'> | undefined,
  incarnation: number,
): IsrLogStep {
  const log = kept?.log ?? [];
  const replica: Replica = {
    config,
    self,
    role: 'replica',
    incarnation,
    epoch: kept?.epoch ?? 0,
    version: 0,
    leader: null,
    log,
    hw: Math.min(kept?.hw ?? 0, log.length),
    isTruncating: false,
    lead: null,
  };
  const { state, outputs } = incarnation === 0 ? onPartition(replica, firstPartition(config)) : unchanged(replica);
  return { state, outputs: state.role === 'replica' ? [...outputs, ...heartbeat(state)] : outputs };
}

function heartbeat({ config, incarnation, epoch, version, lead }: Replica): IsrLogOutput[] {
  const beat: IsrLogOutput = send(config.replicas, { kind: 'heartbeat', incarnation, epoch, version });
  const again = lead?.asked == null ? NO_OUTPUTS : [askAgain({ config, epoch, version }, lead.asked)];
  return [beat, ...again, setTimer('heartbeat', config.heartbeatMs)];
}

/** What the controller has decided. Within an epoch only the leader heeds it, except for who has just started. */
function onPartition(state: Replica, partition: Partition): IsrLogStep {
  const { epoch, version, leader, incarnation } = partition;
  const isNew = epoch > state.epoch || (epoch === state.epoch && state.leader === null && version > state.version);
  if (!isNew) return epoch < state.epoch ? unchanged(state) : onSameEpoch(state, partition);
  if (leader !== state.self) return becomeFollower(state, partition);
  return incarnation === state.incarnation ? becomeLeader(state, partition) : unchanged(state);
}

function onSameEpoch(state: Replica, partition: Partition): IsrLogStep {
  if (isLeader(state)) return onIsr(state, partition);
  const { version } = partition;
  return unchanged(version > state.version ? { ...state, version } : state);
}

// The replicated log in words.

/** Bytes of a header, and of a record without its payload. */
const HEADER_BYTES = 32;
const RECORD_BYTES = 24;

function describeReplica({ epoch, log, hw, isTruncating, lead }: Replica): string {
  const role = lead === null ? (isTruncating ? ', truncating' : '') : `, in sync ${names(lead.isr)}`;
  return `epoch ${epoch}, log ${describeLog(log)}, high watermark ${hw}${role}`;
}

function describeLog(log: readonly LogRecord[]): string {
  return log.length === 0 ? 'empty' : log.map(({ epoch, value }) => `${epoch}:${value}`).join(' ');
}

function names(replicas: readonly number[]): string {
  return replicas.map((replica) => `n${replica + 1}`).join(' ');
}
