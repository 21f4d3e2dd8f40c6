/**
 * Primary-backup replication: one replica takes all writes, the others follow its log, and a coordination store says
 * who it is.
 *
 * What is lost at failover depends on when a write is acknowledged:
 * - asynchronous: when it is on the primary's disk. Backups get it every `ship_interval_ms`, and a failover loses what
 *   was not shipped: about write rate × lag.
 * - synchronous: when it is on every disk. Nothing is lost whoever is promoted; one replica that is down stops all
 *   writes.
 * - semi-synchronous: when `acks` backups have it. Nothing is lost as long as one of these reports to the store before
 *   it promotes, which is why it waits for n - acks replicas. With a fallback timeout (MySQL's
 *   rpl_semi_sync_source_timeout) it is asynchronous after a while; with `promote: synchronous` (Patroni's
 *   synchronous_mode) the store first notes that nobody else may be promoted until backups have caught up.
 *
 * Split brain is kept out twice: the lease ends at the primary before the store promotes another, and epochs fence what
 * it sends. Sources: Alsberg and Day 1976; Lampson 1996 for leases; Lin et al., PacificA, 2008, for the store that
 * holds the configuration.
 *
 * Not decided here: which replicas belong to the group (it is fixed), and how the store itself is replicated.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import { redirect } from '../kit/answers.ts';
import { cancelTimer, send, setTimer, stepBy, unchanged } from '../kit/steps.ts';
import type { Protocol } from '../protocol.ts';
import { onAppend, onPoll, onSuperseded } from './backup.ts';
import type { Primary } from './primary.ts';
import {
  becomePrimary,
  isPrimary,
  onAloneNoted,
  onAppended,
  onDurable,
  onFallback,
  onGranted,
  onHeartbeat,
  onMismatch,
  onRequest,
  onShip,
} from './primary.ts';
import { primaryBackupProperties } from './primary-backup-properties.ts';
import type {
  Entry,
  PrimaryBackupConfig,
  PrimaryBackupDurable,
  PrimaryBackupMessage,
  PrimaryBackupOutput,
  PrimaryBackupState,
  PrimaryBackupStep,
  Replica,
  Store,
} from './primary-backup-state.ts';
import { initialStore, stepStore } from './store.ts';

const leading =
  (handle: (state: Primary) => PrimaryBackupStep) =>
  (state: Replica): PrimaryBackupStep =>
    isPrimary(state) ? handle(state) : unchanged(state);

const stepReplica = stepBy<Replica, PrimaryBackupMessage, PrimaryBackupStep>({
  messages: {
    append: onAppend,
    poll: (state, from, { epoch }) => onPoll(state, from, epoch),
    promote: (state, _from, { epoch, incarnation }) =>
      epoch === state.epoch && incarnation === state.incarnation && state.lead === null
        ? becomePrimary(state, epoch)
        : unchanged(state),
    superseded: (state, _from, { epoch }) => onSuperseded(state, epoch),
    assigned: (state, _from, { epoch, primary }) => onAssigned(state, epoch, primary),
    appended: ofEpoch((state, from, { length }) => onAppended(state, from, length)),
    mismatch: ofEpoch((state, from, message) => onMismatch(state, from, message.from, message.length)),
    durable: ofEpoch((state, _from, { length }) => onDurable(state, length)),
    granted: ofEpoch((state, _from, { tick }) => onGranted(state, tick)),
    alone: ofEpoch((state, _from, { turn, isAlone }) => onAloneNoted(state, turn, isAlone)),
  },
  timers: {
    register: (state) => ({ state, outputs: register(state) }),
    heartbeat: leading(onHeartbeat),
    ship: leading(onShip),
    fallback: leading(onFallback),
  },
  request: (state, request) => (isPrimary(state) ? onRequest(state, request) : redirect(state, request, state.primary)),
});

/** Heeded by the primary of the epoch that the message is of. */
function ofEpoch<Message extends { readonly epoch: number }>(
  handle: (state: Primary, from: NodeIndex, message: Message) => PrimaryBackupStep,
): (state: Replica, from: NodeIndex, message: Message) => PrimaryBackupStep {
  return (state, from, message) =>
    isPrimary(state) && message.epoch === state.epoch ? handle(state, from, message) : unchanged(state);
}

export const primaryBackup: Protocol<
  PrimaryBackupConfig,
  PrimaryBackupState,
  PrimaryBackupMessage,
  PrimaryBackupDurable
> = {
  timers: ['heartbeat', 'ship', 'fallback', 'register', 'lease', 'poll', 'operator'],
  initial: (config, self, durable, incarnation) =>
    self === config.replicas
      ? initialStore(config, self, durable?.role === 'store' ? durable : undefined)
      : initialReplica(config, self, durable, incarnation),
  step: (state, input) => (state.role === 'store' ? stepStore(state, input) : stepReplica(state, input)),
  properties: primaryBackupProperties,
  describe: {
    role: (state) => (state.role === 'store' ? 'store' : state.lead === null ? 'backup' : 'primary'),
    term: ({ epoch }) => epoch,
    leads: (state) => state.role === 'replica' && state.lead !== null && state.lead.tick < state.lead.leaseEnd,
    state: (state) => (state.role === 'store' ? describeStore(state) : describeReplica(state)),
    message: describeMessage,
    messageBytes: (message, payloadBytes) =>
      HEADER_BYTES + (message.kind === 'append' ? message.entries.length * (ENTRY_BYTES + payloadBytes) : 0),
  },
};

/** The group starts with n1 as the primary of epoch 1. A server that restarts leads nothing, and asks the store. */
function initialReplica(
  config: PrimaryBackupConfig,
  self: NodeIndex,
  durable: PrimaryBackupDurable | undefined,
  incarnation: number,
): PrimaryBackupStep {
  const kept = durable?.role === 'replica' ? durable : undefined;
  const isFirst = incarnation === 0;
  const state: Replica = {
    config,
    self,
    role: 'replica',
    incarnation,
    epoch: kept?.epoch ?? (isFirst ? 1 : 0),
    joined: kept?.joined ?? (isFirst ? 1 : 0),
    log: kept?.log ?? [],
    errant: kept?.errant ?? 0,
    primary: isFirst ? 0 : null,
    lead: null,
  };
  if (isFirst) return self === 0 ? becomePrimary(state, 1) : unchanged(state);
  return { state, outputs: register(state) };
}

function register({ config, incarnation }: Replica): PrimaryBackupOutput[] {
  return [send(config.replicas, { kind: 'register', incarnation }), setTimer('register', config.retryMs)];
}

function onAssigned(state: Replica, epoch: number, primary: NodeIndex): PrimaryBackupStep {
  const isNews = epoch >= state.epoch && primary !== state.self && state.lead === null;
  if (!isNews) return unchanged(state);
  return {
    state: state.epoch === epoch && state.primary === null ? { ...state, primary } : state,
    outputs: [cancelTimer('register')],
  };
}

// Primary-backup in words: states and messages as people read them in transcripts and diagrams.

/** Bytes of a header, and of an entry without its payload. */
const HEADER_BYTES = 32;
const ENTRY_BYTES = 24;

function describeStore({ epoch, primary, phase }: Store): string {
  return `epoch ${epoch}, ${phase}${primary === null ? '' : `, primary n${primary + 1}`}`;
}

function describeReplica({ epoch, log, lead, errant }: Replica): string {
  const own = errant === 0 ? '' : `, ${errant} errant`;
  if (lead === null) return `epoch ${epoch}, log ${describeLog(log)}${own}`;
  const lease = lead.tick < lead.leaseEnd ? '' : ', no lease';
  const degraded = lead.isDegraded ? ', fallen back to asynchronous' : '';
  return `epoch ${epoch}, log ${describeLog(log)}, committed ${lead.committed}${degraded}${lease}`;
}

/** `1:7 2:8`: epoch and value. */
function describeLog(log: readonly Entry[]): string {
  return log.length === 0 ? 'empty' : log.map(({ epoch, value }) => `${epoch}:${value}`).join(' ');
}

function describeMessage(message: PrimaryBackupMessage): string {
  switch (message.kind) {
    case 'append':
      return `append epoch ${message.epoch}, ${describeLog(message.entries)} behind ${message.from}`;
    case 'appended':
      return `appended epoch ${message.epoch}, length ${message.length}`;
    case 'mismatch':
      return `mismatch epoch ${message.epoch} before ${message.from}, may agree up to ${message.length}`;
    case 'renew':
    case 'granted':
      return `${message.kind} lease of epoch ${message.epoch}`;
    case 'register':
      return 'register';
    case 'assigned':
      return `assigned epoch ${message.epoch}, primary n${message.primary + 1}`;
    case 'report':
      return `report epoch ${message.epoch}: joined ${message.joined}, length ${message.length}`;
    default:
      return `${message.kind} epoch ${message.epoch}`;
  }
}
