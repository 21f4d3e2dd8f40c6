/**
 * A replica, first as the leader, then as a follower.
 *
 * The leader takes records, answers fetches, moves the high watermark, and keeps the list of in-sync replicas. The high
 * watermark is the smallest offset that a member of the ISR has fetched up to. What counts as having fetched is where
 * KIP-320 is strict: only fetches of the leader's own epoch. While the controller has not confirmed a larger ISR, both
 * the old and the new members count.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import { refuse, tell } from '../kit/answers.ts';
import { withApplied } from '../kit/lists.ts';
import { cancelTimer, respond, send, setTimer, unchanged } from '../kit/steps.ts';
import { NO_OUTPUTS, type Request } from '../protocol.ts';
import type {
  IsrLogMessage,
  IsrLogOutput,
  IsrLogStep,
  Leader,
  LogRecord,
  MessageOf,
  Partition,
  Replica,
  Seen,
} from './isr-log-state.ts';
import { durableOf, endOfEpoch, epochBefore } from './isr-log-state.ts';

/** Records in one message. */
const BATCH_MAX = 64;

export function isLeader(state: Replica): state is Leader {
  return state.lead !== null;
}

export function becomeLeader(replica: Replica, { epoch, version, isr }: Partition): IsrLogStep {
  const { config, self, log, hw } = replica;
  const none = Array.from({ length: config.replicas }, () => false);
  const state: Leader = {
    ...replica,
    epoch,
    version,
    leader: self,
    isTruncating: false,
    lead: {
      start: log.length,
      isr,
      asked: null,
      confirmed: 0,
      fetched: none.map(() => -1),
      parked: none,
      caughtUp: none,
      seen: seenIn(log),
      table: withApplied([], log, 0, hw),
    },
  };
  const durable: IsrLogMessage = { kind: 'durable', epoch, offset: log.length };
  return {
    state,
    outputs: [durableOf(state), send(self, durable), setTimer('lag', config.lagMs), cancelTimer('fetch')],
  };
}

function seenIn(log: readonly LogRecord[]): Seen[] {
  const seen: Seen[] = [];
  for (const [offset, { client, number }] of log.entries()) {
    const at = seen.findIndex((each) => each.client === client);
    seen[at === -1 ? seen.length : at] = { client, number, offset };
  }
  return seen;
}

export function onRequest(state: Leader, request: Request): IsrLogStep {
  const { lead, config } = state;
  const { client, number, command } = request;
  if (command.kind === 'read')
    return tell(state, request, { status: 'ok', value: lead.table[command.key ?? 0] ?? null });
  if (command.kind !== 'write' && command.kind !== 'append')
    return refuse(state, request, `a replica does not know ${command.kind}`);
  const at = lead.seen.findIndex((each) => each.client === client);
  const seen = lead.seen[at];
  if (seen !== undefined && seen.number >= number)
    return seen.number === number && seen.offset < state.hw && hasEnoughInSync(state)
      ? tell(state, request, { status: 'ok' })
      : unchanged(state);
  if (!hasEnoughInSync(state))
    return refuse(state, request, `${lead.isr.length} in sync, where ${config.minIsr} are asked for`);
  return append(state, { epoch: state.epoch, client, number, key: command.key ?? 0, value: command.value ?? 0 }, at);
}

/** Else a record may be in the log, but nobody is told that it is safe (NOT_ENOUGH_REPLICAS_AFTER_APPEND). */
function hasEnoughInSync({ lead, config }: Leader): boolean {
  return lead.isr.length >= config.minIsr;
}

/** Appends the record, and answers the fetches that wait for it. */
function append(state: Leader, record: LogRecord, seenAt: number): IsrLogStep {
  const { lead, epoch, self, config } = state;
  const log = [...state.log, record];
  const seen = lead.seen.slice();
  seen[seenAt === -1 ? seen.length : seenAt] = { client: record.client, number: record.number, offset: log.length - 1 };
  const outputs: IsrLogOutput[] = [];
  const parked = lead.parked.slice();
  for (let to = 0; to < config.replicas; to++) {
    if (parked[to] !== true) continue;
    parked[to] = false;
    outputs.push(fetched(state, to, log, lead.fetched[to] ?? 0));
  }
  const after: Leader = { ...state, log, lead: { ...lead, seen, parked } };
  outputs.push(durableOf(after), send(self, { kind: 'durable', epoch, offset: log.length }));
  return { state: after, outputs };
}

function fetched({ epoch, hw }: Leader, to: NodeIndex, log: readonly LogRecord[], offset: number): IsrLogOutput {
  const records = log.slice(offset, offset + BATCH_MAX);
  return send(to, { kind: 'fetched', epoch, offset, records, hw });
}

export function onDurable(state: Leader, offset: number): IsrLogStep {
  if (offset <= state.lead.confirmed) return unchanged(state);
  return advance({ ...state, lead: { ...state.lead, confirmed: offset } }, NO_OUTPUTS);
}

/** Answers at once when there are records, or when it is asked again; else the follower waits for the next record. */
export function onFetch(state: Leader, from: NodeIndex, message: MessageOf<'fetch'>): IsrLogStep {
  const { config, log, lead } = state;
  const { offset, lastEpoch } = message;
  if (config.truncation === 'kip_320' && message.epoch !== state.epoch) return unchanged(state);
  const diverges = offset > log.length || epochBefore(log, offset) !== lastEpoch;
  if (config.truncation === 'kip_320_first_try' && diverges)
    return { state, outputs: [send(from, epochEnd(state, lastEpoch))] };
  const isOld = offset < (lead.fetched[from] ?? -1) && config.truncation === 'kip_320';
  if (isOld) return { state, outputs: [fetched(state, from, log, offset)] };
  const isAtEnd = offset >= log.length;
  const isRepeated = lead.parked[from] === true && lead.fetched[from] === offset;
  const outputs = isAtEnd && !isRepeated ? NO_OUTPUTS : [fetched(state, from, log, offset)];
  if (isRepeated && lead.caughtUp[from] === isAtEnd) return { state, outputs };
  const after: Leader = {
    ...state,
    lead: {
      ...lead,
      fetched: withAt(lead.fetched, from, offset),
      parked: withAt(lead.parked, from, isAtEnd),
      caughtUp: isAtEnd ? withAt(lead.caughtUp, from, true) : lead.caughtUp,
    },
  };
  const { state: grown, outputs: asked } = expand(after, from, offset);
  return advance(grown, asked.length === 0 ? outputs : [...outputs, ...asked]);
}

function withAt<Value>(values: readonly Value[], index: number, value: Value): readonly Value[] {
  if (values[index] === value) return values;
  const now = values.slice();
  now[index] = value;
  return now;
}

interface Asking {
  readonly state: Leader;
  readonly outputs: readonly IsrLogOutput[];
}

/**
 * A replica that has caught up may be in sync again. Since KIP-320 it must have all that the leader had when it was
 * elected.
 */
function expand(state: Leader, replica: NodeIndex, offset: number): Asking {
  const { lead, hw, config } = state;
  const isStrict = config.truncation === 'kip_320' || config.truncation === 'kip_320_first_try';
  const needed = isStrict ? Math.max(hw, lead.start) : hw;
  if (lead.asked !== null || offset < needed || lead.isr.includes(replica)) return unchanged(state);
  return ask(state, [...lead.isr, replica]);
}

function ask(state: Leader, isr: readonly NodeIndex[]): Asking {
  return { state: { ...state, lead: { ...state.lead, asked: isr } }, outputs: [askAgain(state, isr)] };
}

export function askAgain(
  { epoch, version, config }: Pick<Replica, 'epoch' | 'version' | 'config'>,
  isr: readonly NodeIndex[],
): IsrLogOutput {
  return send(config.replicas, { kind: 'alter_isr', epoch, version, isr });
}

/** Asks for an ISR without those who have not been at the end of the log for a while. */
export function onLag(state: Leader): IsrLogStep {
  const { lead, self, config } = state;
  const timer = setTimer('lag', config.lagMs);
  const kept = lead.isr.filter(
    (member) => member === self || lead.caughtUp[member] === true || lead.fetched[member] === state.log.length,
  );
  const after: Leader = { ...state, lead: { ...lead, caughtUp: lead.caughtUp.map(() => false) } };
  if (lead.asked !== null || kept.length === lead.isr.length) return { state: after, outputs: [timer] };
  const asking = ask(after, kept);
  return { state: asking.state, outputs: [...asking.outputs, timer] };
}

/** The controller has changed the ISR within the epoch. */
export function onIsr(state: Leader, { version, isr }: Partition): IsrLogStep {
  if (version <= state.version) return unchanged(state);
  return advance({ ...state, version, lead: { ...state.lead, isr, asked: null } }, NO_OUTPUTS);
}

/** Moves the high watermark as far as the ISR has fetched, and answers for what it passes if enough are in sync. */
function advance(state: Leader, outputs: readonly IsrLogOutput[]): IsrLogStep {
  const { lead, log, hw } = state;
  let reached = lead.confirmed;
  for (const member of lead.isr) reached = Math.min(reached, offsetOf(state, member));
  for (const member of lead.asked ?? NO_OUTPUTS) reached = Math.min(reached, offsetOf(state, member));
  if (reached <= hw) return { state, outputs };
  const told = outputs.slice();
  for (let offset = hw; offset < reached && hasEnoughInSync(state); offset++) {
    const { client, number } = log[offset] ?? { client: 0, number: 0 };
    told.push(respond({ client, number }, { status: 'ok' }));
  }
  return {
    state: { ...state, hw: reached, lead: { ...lead, table: withApplied(lead.table, log, hw, reached) } },
    outputs: told,
  };
}

function offsetOf({ lead, self, log }: Leader, member: NodeIndex): number {
  return member === self ? lead.confirmed : Math.min(log.length, lead.fetched[member] ?? -1);
}

export function onEpochQuery(state: Leader, from: NodeIndex, epoch: number, lastEpoch: number): IsrLogStep {
  const isFenced = state.config.truncation === 'kip_320' && epoch !== state.epoch;
  return { state, outputs: isFenced ? NO_OUTPUTS : [send(from, epochEnd(state, lastEpoch))] };
}

function epochEnd({ epoch, log }: Leader, asked: number): IsrLogMessage {
  const end = endOfEpoch(log, asked);
  return { kind: 'epoch_end', epoch, asked, found: epochBefore(log, end), end };
}

// A follower: cuts its log to where it agrees with the leader's, then fetches.
//
// Where to cut is the story of KIP-101, KIP-279 and KIP-320. The high watermark of a follower lags behind the leader's,
// so cutting there loses committed records. The end of the follower's last epoch in the leader's log (KIP-101) misses
// that the leader may not have that epoch at all (KIP-279), and the answer means something only while both are in the
// same epoch (KIP-320).

export function becomeFollower(replica: Replica, { epoch, version, leader }: Partition): IsrLogStep {
  const { truncation } = replica.config;
  const isCut = truncation === 'high_watermark' && leader !== null && replica.log.length > replica.hw;
  const asks = truncation === 'kip_101' || truncation === 'kip_279' || truncation === 'kip_320';
  const state: Replica = {
    ...replica,
    epoch,
    version,
    leader,
    log: isCut ? replica.log.slice(0, replica.hw) : replica.log,
    isTruncating: asks && replica.log.length > 0,
    lead: null,
  };
  const outputs: IsrLogOutput[] = [durableOf(state), cancelTimer('lag')];
  return { state, outputs: leader === null ? outputs : [...outputs, ...askLeader(state, leader)] };
}

/** The next question to the leader: where to cut, or what comes next. Repeated until it is answered. */
export function askLeader({ config, epoch, log, isTruncating }: Replica, leader: NodeIndex): IsrLogOutput[] {
  const lastEpoch = epochBefore(log, log.length);
  const message: IsrLogMessage = isTruncating
    ? { kind: 'epoch_query', epoch, lastEpoch }
    : { kind: 'fetch', epoch, offset: log.length, lastEpoch };
  return [send(leader, message), setTimer('fetch', config.retryMs)];
}

export function onEpochEnd(state: Replica, from: NodeIndex, message: MessageOf<'epoch_end'>): IsrLogStep {
  const { config, log, leader } = state;
  const isFirstTry = config.truncation === 'kip_320_first_try';
  const isFenced = config.truncation === 'kip_320' && message.epoch !== state.epoch;
  const isAwaited = (state.isTruncating || isFirstTry) && message.asked === epochBefore(log, log.length);
  if (from !== leader || isFenced || !isAwaited) return unchanged(state);
  const { found, end } = message;
  const isSimple = config.truncation === 'kip_101';
  const cut = Math.min(end, isSimple ? log.length : endOfEpoch(log, found));
  const isAgreed = isSimple || cut === 0 || epochBefore(log, cut) === found;
  const after: Replica = {
    ...state,
    log: cut < log.length ? log.slice(0, cut) : log,
    hw: Math.min(state.hw, cut),
    isTruncating: !isAgreed && !isFirstTry,
  };
  return { state: after, outputs: [durableOf(after), ...askLeader(after, leader)] };
}

export function onFetched(state: Replica, from: NodeIndex, message: MessageOf<'fetched'>): IsrLogStep {
  const { config, leader, log } = state;
  const isFenced = config.truncation === 'kip_320' && message.epoch !== state.epoch;
  if (from !== leader || isFenced || state.isTruncating || message.offset !== log.length) return unchanged(state);
  const { records } = message;
  const hw = Math.min(message.hw, log.length + records.length);
  if (records.length === 0) return unchanged(hw === state.hw ? state : { ...state, hw });
  const after: Replica = { ...state, log: [...log, ...records], hw };
  return { state: after, outputs: [durableOf(after), ...askLeader(after, leader)] };
}
