/**
 * The primary: takes writes into its log, ships them to the backups, and acknowledges when the mode's number of disks
 * has them.
 *
 * The lease is counted in heartbeats: a grant for the renewal sent with heartbeat t lets the primary serve until
 * heartbeat t + L, so that it runs from when it asked. Only committed values are read, so nothing is read that a
 * failover could take back.
 *
 * Writes of earlier epochs count as committed only together with everything the log held at the promotion (`start`): a
 * backup below that may still lose to one that followed a later primary, as in figure 8 of the Raft paper.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import { refuse, tell } from '../kit/answers.ts';
import { withApplied } from '../kit/lists.ts';
import { cancelTimer, respond, send, setTimer, unchanged } from '../kit/steps.ts';
import { NO_OUTPUTS, type Request } from '../protocol.ts';
import type { Entry, Lead, PrimaryBackupOutput, PrimaryBackupStep, Replica, Seen } from './primary-backup-state.ts';
import { durableOf, epochAt, leaseTicks } from './primary-backup-state.ts';

/** Entries in one message. */
const BATCH_MAX = 64;

export interface Primary extends Replica {
  readonly lead: Lead;
}

export function isPrimary(state: Replica): state is Primary {
  return state.lead !== null;
}

/** The replica leads `epoch` from now on, and puts itself to work. */
export function becomePrimary(replica: Replica, epoch: number): PrimaryBackupStep {
  const { config, self, log } = replica;
  const backups = config.replicas;
  const lead: Lead = {
    start: log.length,
    tick: 1,
    leaseEnd: 0,
    confirmed: 0,
    acked: Array.from({ length: backups }, () => -1),
    next: Array.from({ length: backups }, () => log.length),
    committed: 0,
    table: [],
    seen: seenIn(log),
    isDegraded: false,
    turn: 0,
  };
  const state: Primary = { ...replica, epoch, joined: epoch, errant: 0, primary: self, lead };
  return {
    state,
    outputs: [
      cancelTimer('register'),
      send(config.replicas, { kind: 'renew', epoch, tick: 1 }),
      setTimer('heartbeat', config.heartbeatMs),
      ...shipAll(state),
      shipTimer(state),
      ...(config.fallbackMs > 0 ? [fallbackTimer(state)] : []),
      durableOf(state),
      send(self, { kind: 'durable', epoch, length: log.length }),
    ],
  };
}

function seenIn(log: readonly Entry[]): Seen[] {
  const seen: Seen[] = [];
  for (const [index, { client, number }] of log.entries()) {
    const at = seen.findIndex((each) => each.client === client);
    seen[at === -1 ? seen.length : at] = { client, number, index };
  }
  return seen;
}

export function onRequest(state: Primary, request: Request): PrimaryBackupStep {
  const { lead } = state;
  const { command } = request;
  if (lead.tick >= lead.leaseEnd) return tell(state, request, { status: 'redirect' });
  if (command.kind === 'write') return onWrite(state, request);
  if (command.kind !== 'read') return refuse(state, request, `a replica does not know ${command.kind}`);
  if (lead.committed < lead.start) return refuse(state, request, 'the backups have not confirmed the log yet');
  const value = lead.table[command.key ?? 0] ?? null;
  return tell(state, request, { status: 'ok', value });
}

function onWrite(state: Primary, request: Request): PrimaryBackupStep {
  const { lead, epoch, self, config } = state;
  const { client, number, command } = request;
  const at = lead.seen.findIndex((each) => each.client === client);
  const seen = lead.seen[at];
  if (seen !== undefined && seen.number >= number)
    return seen.number === number && seen.index < lead.committed
      ? tell(state, request, { status: 'ok' })
      : unchanged(state);
  const entry: Entry = { epoch, client, number, key: command.key ?? 0, value: command.value ?? 0 };
  const log = [...state.log, entry];
  const seenNow = lead.seen.slice();
  seenNow[at === -1 ? seenNow.length : at] = { client, number, index: log.length - 1 };
  const after: Primary = { ...state, log, lead: { ...lead, seen: seenNow } };
  const write: PrimaryBackupOutput[] = [durableOf(after), send(self, { kind: 'durable', epoch, length: log.length })];
  if (config.mode === 'asynchronous') return { state: after, outputs: write };
  const startsWaiting = config.fallbackMs > 0 && !lead.isDegraded && lead.committed === state.log.length;
  return shipNew(after, startsWaiting ? [fallbackTimer(after), ...write] : write);
}

/** Ships what each backup was not sent yet, before the other outputs. */
function shipNew(state: Primary, others: readonly PrimaryBackupOutput[]): PrimaryBackupStep {
  const { lead, log, self, config } = state;
  const outputs: PrimaryBackupOutput[] = [];
  const next = lead.next.slice();
  for (let to = 0; to < config.replicas; to++) {
    const from = next[to] ?? 0;
    if (to === self || from >= log.length) continue;
    outputs.push(append(state, to, from));
    next[to] = Math.min(log.length, from + BATCH_MAX);
  }
  for (const output of others) outputs.push(output);
  return { state: { ...state, lead: { ...lead, next } }, outputs };
}

function append({ epoch, log, lead }: Primary, to: NodeIndex, from: number): PrimaryBackupOutput {
  const entries = log.slice(from, from + BATCH_MAX);
  const message = { kind: 'append', epoch, start: lead.start, from, fromEpoch: epochAt(log, from), entries } as const;
  return send(to, message);
}

function shipAll(state: Primary): PrimaryBackupOutput[] {
  const outputs: PrimaryBackupOutput[] = [];
  for (let to = 0; to < state.config.replicas; to++)
    if (to !== state.self) outputs.push(append(state, to, state.lead.next[to] ?? 0));
  return outputs;
}

function shipTimer({ config }: Primary): PrimaryBackupOutput {
  const ms = config.mode === 'asynchronous' ? config.shipIntervalMs : config.retryMs;
  return setTimer('ship', ms);
}

function fallbackTimer({ config }: Primary): PrimaryBackupOutput {
  return setTimer('fallback', config.fallbackMs);
}

/** Sends again what was not acknowledged; in asynchronous mode this is what ships new writes too. */
export function onShip(state: Primary): PrimaryBackupStep {
  const { lead, log, self, config } = state;
  const outputs: PrimaryBackupOutput[] = [];
  let next: number[] | undefined;
  for (let to = 0; to < config.replicas; to++) {
    const acked = lead.acked[to] ?? -1;
    if (to === self || acked >= log.length) continue;
    const from = acked === -1 ? (lead.next[to] ?? 0) : acked;
    outputs.push(append(state, to, from));
    if (acked === -1) continue;
    next ??= lead.next.slice();
    next[to] = Math.min(log.length, from + BATCH_MAX);
  }
  outputs.push(shipTimer(state));
  return { state: next === undefined ? state : { ...state, lead: { ...lead, next } }, outputs };
}

export function onHeartbeat(state: Primary): PrimaryBackupStep {
  const { lead, config, epoch } = state;
  const tick = lead.tick + 1;
  const after: Primary = { ...state, lead: { ...lead, tick } };
  const outputs: PrimaryBackupOutput[] = [
    send(config.replicas, { kind: 'renew', epoch, tick }),
    setTimer('heartbeat', config.heartbeatMs),
  ];
  // Every acknowledged write is on enough backups again; said with each heartbeat, as messages get lost.
  return lead.turn > 0 && !lead.isDegraded ? tellStore(after, false, outputs) : { state: after, outputs };
}

export function onGranted(state: Primary, tick: number): PrimaryBackupStep {
  const leaseEnd = tick + leaseTicks(state.config);
  if (leaseEnd <= state.lead.leaseEnd) return unchanged(state);
  return unchanged({ ...state, lead: { ...state.lead, leaseEnd } });
}

export function onDurable(state: Primary, length: number): PrimaryBackupStep {
  return commit({ ...state, lead: { ...state.lead, confirmed: Math.max(state.lead.confirmed, length) } });
}

export function onAppended(state: Primary, from: NodeIndex, length: number): PrimaryBackupStep {
  const { lead, log } = state;
  if (length <= (lead.acked[from] ?? -1)) return unchanged(state);
  const acked = lead.acked.with(from, length);
  const next = lead.next.slice();
  const isBehind = (next[from] ?? 0) <= length && length < log.length && length < lead.start;
  next[from] = Math.max(length, next[from] ?? 0);
  const after = { ...state, lead: { ...lead, acked, next } };
  return isBehind ? shipNew(after, NO_OUTPUTS) : commit(after);
}

/**
 * The logs differ before `from`: tries earlier. An acknowledgement is withdrawn only when the backup has lost its disk.
 */
export function onMismatch(state: Primary, backup: NodeIndex, from: number, length: number): PrimaryBackupStep {
  const { lead, log } = state;
  const known = lead.acked[backup] ?? -1;
  const isGap = known !== -1 && from > known;
  const begin = Math.max(isGap ? known : 0, Math.min(length, from - 1));
  const next = lead.next.with(backup, isGap ? Math.min(log.length, begin + BATCH_MAX) : begin);
  const acked = lead.acked.with(backup, isGap ? known : -1);
  return { state: { ...state, lead: { ...lead, next, acked } }, outputs: [append(state, backup, begin)] };
}

/** Waited long enough: from now on its own disk is enough. */
export function onFallback(state: Primary): PrimaryBackupStep {
  const { lead, log } = state;
  if (lead.committed === log.length || lead.isDegraded) return unchanged(state);
  if (state.config.promotion === 'synchronous') return tellStore(state, true, [fallbackTimer(state)]);
  return commit({ ...state, lead: { ...lead, isDegraded: true } });
}

/** Before a write counts that no backup has, the store must know that no backup may be promoted. */
function tellStore(state: Primary, isAlone: boolean, others: readonly PrimaryBackupOutput[]): PrimaryBackupStep {
  const { epoch, config, lead } = state;
  const turn = lead.turn + 1;
  return {
    state: { ...state, lead: { ...lead, turn } },
    outputs: [...others, send(config.replicas, { kind: 'alone', epoch, turn, isAlone })],
  };
}

/** The store has noted it. */
export function onAloneNoted(state: Primary, turn: number, isAlone: boolean): PrimaryBackupStep {
  const { lead, log } = state;
  if (!isAlone || turn !== lead.turn || lead.committed === log.length) return unchanged(state);
  return commit({ ...state, lead: { ...lead, isDegraded: true } });
}

/** Moves the committed length as far as the mode allows, and answers for what it passes. */
function commit(state: Primary): PrimaryBackupStep {
  const { lead, log, config } = state;
  const replicated = replicatedLength(state);
  const isDegraded = lead.isDegraded && replicated < log.length;
  const reached = isDegraded || config.acks === 0 ? lead.confirmed : replicated;
  const isForward = reached > lead.committed && reached >= lead.start;
  if (!isForward)
    return unchanged(isDegraded === lead.isDegraded ? state : { ...state, lead: { ...lead, isDegraded } });
  const table = withApplied(lead.table, log, lead.committed, reached);
  const outputs: PrimaryBackupOutput[] = log
    .slice(lead.committed, reached)
    .map((entry) => respond(entry, { status: 'ok' }));
  if (config.fallbackMs > 0 && !isDegraded)
    outputs.push(reached < log.length ? fallbackTimer(state) : cancelTimer('fallback'));
  return { state: { ...state, lead: { ...lead, committed: reached, table, isDegraded } }, outputs };
}

/** The longest prefix that its own disk and those of `acks` backups hold. */
function replicatedLength({ lead, config, self }: Primary): number {
  let best = 0;
  for (let candidate = 0; candidate < config.replicas; candidate++) {
    const length = candidate === self ? lead.confirmed : Math.min(lead.confirmed, lead.acked[candidate] ?? -1);
    if (length <= best) continue;
    let holders = 0;
    for (let backup = 0; backup < config.replicas; backup++)
      if (backup !== self && (lead.acked[backup] ?? -1) >= length) holders += 1;
    if (holders >= config.acks) best = length;
  }
  return best;
}
