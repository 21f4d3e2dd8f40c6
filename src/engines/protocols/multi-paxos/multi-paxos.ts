/**
 * Multi-Paxos: a replicated log of reads and writes with a stable leader (Lamport, The Part-Time Parliament, TOCS 1998;
 * Paxos Made Simple, 2001), with the quorums of Flexible Paxos.
 *
 * Phase 1 is run once for the whole rest of the log; then each request costs one round of phase 2. Followers learn what
 * is chosen from the commit index that comes with the next accept or heartbeat. Reads go through the log. A new leader
 * finishes what it finds. Not here: log compaction, membership change, leases for local reads.
 */

import type { NodeIndex } from '../../../kernel/units.ts';
import { redirect, refuse } from '../kit/answers.ts';
import { byKind } from '../kit/messages.ts';
import { answerTo, execute, isUnderWay, openStore } from '../kit/register-store.ts';
import { cancelTimer, send, sendToOthers, stepBy, unchanged } from '../kit/steps.ts';
import { type Ballot, ballotAbove, ballotText, proposerOf, roundOf } from '../paxos/ballot.ts';
import { isQuorum, type NodeBits } from '../paxos/phase-quorums.ts';
import type { Protocol, Request } from '../protocol.ts';
import { multiPaxosProperties } from './multi-paxos-properties.ts';
import {
  armElection,
  armHeartbeat,
  BATCH,
  type Campaign,
  describeEntry,
  ELECTION,
  type Entry,
  follow,
  HEARTBEAT,
  type MultiPaxosConfig,
  type MultiPaxosDurable,
  type MultiPaxosMessage,
  type MultiPaxosOutput,
  type MultiPaxosState,
  type MultiPaxosStep,
  persist,
  type Slots,
  type Tenure,
} from './multi-paxos-state.ts';

export const multiPaxos: Protocol<MultiPaxosConfig, MultiPaxosState, MultiPaxosMessage, MultiPaxosDurable> = {
  timers: [ELECTION, HEARTBEAT],
  initial: (config, self, durable) => {
    const state: MultiPaxosState = {
      config,
      self,
      role: 'follower',
      promised: durable?.promised ?? 0,
      log: durable?.log ?? [],
      commit: 0,
      store: [],
      sessions: [],
      seen: durable?.promised ?? 0,
      attempts: 0,
      campaign: null,
      tenure: null,
    };
    return { state, outputs: [armElection(state)] };
  },
  step: stepBy<MultiPaxosState, MultiPaxosMessage, MultiPaxosStep>({
    messages: {
      prepare: onPrepare,
      promise: onPromise,
      accept: onAccept,
      accepted: onAccepted,
      rejected: onRejected,
      heartbeat: onHeartbeat,
      catch_up: onCatchUp,
      chosen: onChosen,
    },
    timers: {
      [HEARTBEAT]: onHeartbeatTimer,
      [ELECTION]: (state) => (state.role === 'leader' ? unchanged(state) : onElection(state)),
    },
    request: onRequest,
  }),
  properties: multiPaxosProperties,
  describe: {
    role: ({ role }) => role,
    term: ({ promised }) => promised,
    round: ({ promised }) => roundOf(promised),
    leads: ({ role }) => role === 'leader',
    state: describeState,
    message: byKind({
      prepare: ({ ballot, from }) => `Prepare ${ballotText(ballot)} from slot ${from}`,
      promise: ({ ballot, entries, from }) => `Promise ${ballotText(ballot)}: ${describeSlots(entries, from)}`,
      accept: ({ ballot, commit, entries, slot }) =>
        `Accept ${ballotText(ballot)}: ${describeSlots(entries, slot)}; committed ${commit}`,
      accepted: ({ ballot, end, slot }) => `Accepted ${ballotText(ballot)}: slots ${slot} to ${end - 1}`,
      rejected: ({ ballot, promised }) => `Rejected ${ballotText(ballot)}: promised ${ballotText(promised)}`,
      heartbeat: ({ ballot, commit }) => `Heartbeat ${ballotText(ballot)}, committed ${commit}`,
      catch_up: ({ from }) => `CatchUp from slot ${from}`,
      chosen: ({ entries, slot }) => `Chosen ${describeSlots(entries, slot)}`,
    }),
    messageBytes,
  },
};

// The proposer: phase 1 once, over all slots from its own commit index on; then phase 2 for each request (Lamport 1998,
// section 3: the multi-decree parliament). For each slot that was reported it must propose the value of the highest
// ballot again; slots that no one reported get a no-op. Timers send again what got lost; a lost election backs off.

type Of<Kind extends MultiPaxosMessage['kind']> = MultiPaxosMessage & { readonly kind: Kind };
type Leader = MultiPaxosState & { readonly tenure: Tenure };

/** Phase 1a. The own promise is durable before the first prepare leaves. */
function onElection(state: MultiPaxosState): MultiPaxosStep {
  const ballot = ballotAbove(Math.max(state.seen, state.promised), state.self);
  const from = state.commit;
  const campaign: Campaign = { heard: 1 << state.self, from, merged: state.log.slice(from) };
  const next: MultiPaxosState = {
    ...state,
    role: 'candidate',
    promised: ballot,
    seen: ballot,
    attempts: state.attempts + 1,
    campaign,
  };
  const outputs: MultiPaxosOutput[] = [persist(next)];
  sendToOthers(next, { kind: 'prepare', ballot, from }, outputs);
  outputs.push(armElection(next));
  return leadWhenPromised(next, campaign, outputs);
}

function onPromise(state: MultiPaxosState, from: NodeIndex, message: Of<'promise'>): MultiPaxosStep {
  const { campaign, config } = state;
  const isCurrent = message.ballot === state.promised || config.countsStalePromises;
  if (state.role !== 'candidate' || campaign === null || !isCurrent) return unchanged(state);
  const heard = campaign.heard | (1 << from);
  if (heard === campaign.heard) return unchanged(state);
  const merged = mergeReports(campaign, message, config.takesAnyReported);
  const next: Campaign = { heard, from: campaign.from, merged };
  return leadWhenPromised({ ...state, campaign: next }, next, []);
}

/** Keeps the entry of the highest ballot of each slot. */
function mergeReports({ from, merged }: Campaign, message: Of<'promise'>, takesAny: boolean): Slots {
  const result = merged.slice();
  for (let index = 0; index < message.entries.length; index++) {
    const entry = message.entries[index] ?? null;
    const place = message.from + index - from;
    if (entry === null || place < 0) continue;
    while (result.length <= place) result.push(null);
    const known = result[place] ?? null;
    if (known === null || takesAny || entry.ballot > known.ballot) result[place] = entry;
  }
  return result;
}

function leadWhenPromised(state: MultiPaxosState, campaign: Campaign, outputs: MultiPaxosOutput[]): MultiPaxosStep {
  const { config, self, promised: ballot } = state;
  if (!isQuorum(config.quorums.phase1, campaign.heard)) return { state, outputs };
  // Slots that were learned as chosen meanwhile need no second proposal.
  const from = state.commit;
  const entries = campaign.merged.slice(from - campaign.from).map((entry) => proposeAgain(entry, ballot));
  const log = [...state.log.slice(0, from), ...entries];
  const tenure: Tenure = { acks: entries.map(() => 0), retryBelow: log.length, takeoverEnd: log.length };
  const next: MultiPaxosState = { ...state, role: 'leader', log, attempts: 0, campaign: null, tenure };
  if (entries.length > 0) {
    sendToOthers(next, { kind: 'accept', ballot, slot: from, entries, commit: from }, outputs);
    outputs.push(persist(next), send(self, { kind: 'accepted', ballot, slot: from, end: log.length }));
  }
  sendToOthers(next, { kind: 'heartbeat', ballot, commit: next.commit }, outputs);
  outputs.push(cancelTimer(ELECTION), armHeartbeat(next));
  return { state: next, outputs };
}

function proposeAgain(entry: Entry | null, ballot: Ballot): Entry {
  if (entry === null) return { ballot, client: -1, number: 0, command: { kind: 'noop' } };
  return { ballot, client: entry.client, number: entry.number, command: entry.command };
}

function onRequest(state: MultiPaxosState, request: Request): MultiPaxosStep {
  const { client, number, command } = request;
  if (command.kind !== 'read' && command.kind !== 'write') return refuse(state, request, 'not a read or write');
  if (state.role !== 'leader' || state.tenure === null)
    return redirect(state, request, state.promised > 0 ? proposerOf(state.promised) : null);
  const session = state.sessions[client] ?? null;
  if (session !== null && session.number >= number) return { state, outputs: answerTo(state.sessions, request) };
  if (isUnderWay(state.log, state.commit, request)) return unchanged(state);
  return propose(state, state.tenure, { ballot: state.promised, client, number, command });
}

/** Phase 2a: the others write while this node does. */
function propose(state: MultiPaxosState, tenure: Tenure, entry: Entry): MultiPaxosStep {
  const slot = state.log.length;
  const { acks, retryBelow, takeoverEnd } = tenure;
  const next: MultiPaxosState = {
    ...state,
    log: [...state.log, entry],
    tenure: { acks: [...acks, 0], retryBelow, takeoverEnd },
  };
  const outputs: MultiPaxosOutput[] = [];
  sendToOthers(next, { kind: 'accept', ballot: entry.ballot, slot, entries: [entry], commit: state.commit }, outputs);
  outputs.push(persist(next));
  outputs.push(send(state.self, { kind: 'accepted', ballot: entry.ballot, slot, end: slot + 1 }));
  return { state: next, outputs };
}

/** Phase 2b: a slot is chosen when a phase-2 quorum has accepted it in this ballot. */
function onAccepted(state: MultiPaxosState, from: NodeIndex, message: Of<'accepted'>): MultiPaxosStep {
  const { tenure, commit } = state;
  if (tenure === null || message.ballot !== state.promised) return unchanged(state);
  const acks = withAcks(tenure.acks, Math.max(0, message.slot - commit), message.end - commit, 1 << from);
  if (acks === tenure.acks) return unchanged(state);
  return commitAccepted(state, tenure, acks);
}

function withAcks(acks: readonly NodeBits[], start: number, end: number, bit: NodeBits): readonly NodeBits[] {
  let copy: NodeBits[] | undefined;
  for (let index = start; index < Math.min(end, acks.length); index++) {
    const known = acks[index] ?? 0;
    if ((known & bit) !== 0) continue;
    copy ??= acks.slice();
    copy[index] = known | bit;
  }
  return copy ?? acks;
}

function commitAccepted(state: MultiPaxosState, tenure: Tenure, acks: readonly NodeBits[]): MultiPaxosStep {
  let chosen = 0;
  while (chosen < acks.length && isQuorum(state.config.quorums.phase2, acks[chosen] ?? 0)) chosen += 1;
  const { retryBelow, takeoverEnd } = tenure;
  if (chosen === 0) return unchanged({ ...state, tenure: { acks, retryBelow, takeoverEnd } });
  const applied = applyUpTo(state, state.commit + chosen);
  const outputs: MultiPaxosOutput[] = [];
  answerFrom(applied, state.commit, outputs);
  const isTakenOver = takeoverEnd > 0 && applied.commit >= takeoverEnd;
  if (isTakenOver)
    sendToOthers(applied, { kind: 'heartbeat', ballot: state.promised, commit: applied.commit }, outputs);
  const left: Tenure = { acks: acks.slice(chosen), retryBelow, takeoverEnd: isTakenOver ? 0 : takeoverEnd };
  return { state: { ...applied, tenure: left }, outputs };
}

function onHeartbeatTimer(state: MultiPaxosState): MultiPaxosStep {
  const { tenure, promised: ballot, commit, log } = state;
  if (tenure === null) return unchanged(state);
  const outputs: MultiPaxosOutput[] = [];
  sendToOthers(state, { kind: 'heartbeat', ballot, commit }, outputs);
  for (let to = 0; to < state.config.nodes; to++) if (to !== state.self) sendAgain({ ...state, tenure }, to, outputs);
  outputs.push(armHeartbeat(state));
  if (tenure.retryBelow === log.length) return { state, outputs };
  const { acks, takeoverEnd } = tenure;
  return { state: { ...state, tenure: { acks, retryBelow: log.length, takeoverEnd } }, outputs };
}

/** Entries that were under way at the last heartbeat and that `to` has not accepted. */
function sendAgain(
  { tenure, promised: ballot, commit, log }: Leader,
  to: NodeIndex,
  outputs: MultiPaxosOutput[],
): void {
  let slot = commit;
  while (slot < tenure.retryBelow && ((tenure.acks[slot - commit] ?? 0) & (1 << to)) !== 0) slot += 1;
  if (slot >= tenure.retryBelow) return;
  const entries = log.slice(slot, Math.min(tenure.retryBelow, slot + BATCH));
  outputs.push(send(to, { kind: 'accept', ballot, slot, entries, commit }));
}

// The acceptor: promises, accepts, and reports what it accepted. Both leave the node only when they are durable
// (Lamport, The Part-Time Parliament, 1998, section 2: the ledger). An acceptor that takes an accept of a higher ballot
// has promised that ballot as well.

function onPrepare(state: MultiPaxosState, from: NodeIndex, message: Of<'prepare'>): MultiPaxosStep {
  if (message.ballot < state.promised) return reject(state, from, message.ballot);
  const outputs: MultiPaxosOutput[] = [];
  const next = raisePromise(state, message.ballot, outputs);
  if (next.promised !== state.promised) outputs.push(persist(next));
  const entries = next.log.slice(message.from);
  outputs.push(send(from, { kind: 'promise', ballot: message.ballot, from: message.from, entries }));
  outputs.push(armElection(next));
  return { state: next, outputs };
}

function onAccept(state: MultiPaxosState, from: NodeIndex, message: Of<'accept'>): MultiPaxosStep {
  const { ballot, slot, entries, commit } = message;
  if (ballot < state.promised) return reject(state, from, ballot);
  const outputs: MultiPaxosOutput[] = [];
  const raised = raisePromise(state, ballot, outputs, state.config.acceptKeepsPromise);
  const log = withEntries(raised.log, slot, entries);
  const accepted = log === raised.log ? raised : { ...raised, log };
  if (accepted.log !== state.log || accepted.promised !== state.promised) outputs.push(persist(accepted));
  const answer: MultiPaxosMessage = { kind: 'accepted', ballot, slot, end: slot + entries.length };
  outputs.push(send(from, answer));
  return { state: applyChosenOf(accepted, ballot, commit), outputs };
}

function onHeartbeat(state: MultiPaxosState, from: NodeIndex, message: Of<'heartbeat'>): MultiPaxosStep {
  const { ballot, commit } = message;
  if (ballot < state.promised) return reject(state, from, ballot);
  const outputs: MultiPaxosOutput[] = [];
  const raised = raisePromise(state, ballot, outputs, state.config.acceptKeepsPromise);
  if (raised.promised !== state.promised) outputs.push(persist(raised));
  const calm = raised.attempts === 0 ? raised : { ...raised, attempts: 0 };
  const next = applyChosenOf(calm, ballot, commit);
  outputs.push(armElection(next));
  if (next.commit < commit) outputs.push(send(from, { kind: 'catch_up', ballot, from: next.commit }));
  return { state: next, outputs };
}

/** Ends an own tenure that the ballot outranks. */
function raisePromise(
  state: MultiPaxosState,
  ballot: Ballot,
  outputs: MultiPaxosOutput[],
  keepsPromise = false,
): MultiPaxosState {
  if (ballot <= state.promised) return state;
  if (state.role === 'leader') outputs.push(cancelTimer(HEARTBEAT), armElection(state));
  const next = follow(state, ballot);
  return keepsPromise ? next : { ...next, promised: ballot };
}

function reject(state: MultiPaxosState, to: NodeIndex, ballot: Ballot): MultiPaxosStep {
  const message: MultiPaxosMessage = { kind: 'rejected', ballot, promised: state.promised };
  return { state, outputs: [send(to, message)] };
}

/** A candidate or leader whose ballot is outranked gives up; its next ballot will be higher. */
function onRejected(state: MultiPaxosState, _from: NodeIndex, message: Of<'rejected'>): MultiPaxosStep {
  if (message.promised <= state.seen) return unchanged(state);
  const outputs: MultiPaxosOutput[] = state.role === 'leader' ? [cancelTimer(HEARTBEAT)] : [];
  const next = follow(state, message.promised);
  if (state.role !== 'follower') outputs.push(armElection(next));
  return { state: next, outputs };
}

/** The same log when it holds all of them already. */
function withEntries(log: Slots, slot: number, entries: Slots): Slots {
  let copy: Slots[number][] | undefined;
  for (let index = 0; index < entries.length; index++) {
    const entry = entries[index] ?? null;
    if (entry === null || log[slot + index]?.ballot === entry.ballot) continue;
    copy ??= log.slice();
    while (copy.length < slot + index) copy.push(null);
    copy[slot + index] = entry;
  }
  return copy ?? log;
}

// The learner: which slots are chosen, and what applying them does. A slot is chosen when its leader says so; the value
// is then what this node accepted in that leader's ballot, or else is fetched. Slots are applied in order, each request
// of a client once.

/**
 * Applies the slots below `commit` as far as this node has accepted them in `ballot`: an older entry may have been
 * outvoted.
 */
function applyChosenOf(state: MultiPaxosState, ballot: Ballot, commit: number): MultiPaxosState {
  let end = state.commit;
  while (end < commit && state.log[end]?.ballot === ballot) end += 1;
  return applyUpTo(state, end);
}

function applyUpTo(state: MultiPaxosState, end: number): MultiPaxosState {
  if (end <= state.commit) return state;
  const open = openStore(state);
  for (const entry of state.log.slice(state.commit, end)) if (isRequest(entry)) execute(open, entry);
  return { ...state, commit: end, ...open };
}

function isRequest(entry: Entry | null): entry is Entry {
  return entry !== null && entry.client >= 0;
}

/** What the leader tells the clients of the slots that it has just applied. */
function answerFrom({ log, sessions, commit }: MultiPaxosState, slot: number, outputs: MultiPaxosOutput[]): void {
  for (const entry of log.slice(slot, commit)) if (isRequest(entry)) outputs.push(...answerTo(sessions, entry));
}

/** Whoever lags asks; entries below `commit` are chosen whoever sends them. */
function onCatchUp(state: MultiPaxosState, from: NodeIndex, message: Of<'catch_up'>): MultiPaxosStep {
  if (message.from >= state.commit) return unchanged(state);
  const entries = state.log.slice(message.from, Math.min(state.commit, message.from + BATCH));
  const answer: MultiPaxosMessage = {
    kind: 'chosen',
    ballot: message.ballot,
    slot: message.from,
    entries,
    commit: state.commit,
  };
  return { state, outputs: [send(from, answer)] };
}

function onChosen(state: MultiPaxosState, from: NodeIndex, message: Of<'chosen'>): MultiPaxosStep {
  const { ballot, slot, entries, commit } = message;
  const end = slot + entries.length;
  // A leader learns from the answers to its own ballot alone.
  if (state.role === 'leader' || slot > state.commit || end <= state.commit) return unchanged(state);
  const log = state.log.slice();
  for (let index = state.commit; index < end; index++) {
    const entry = entries[index - slot] ?? null;
    // A later ballot in this node's log holds the same value, so it may stay.
    if (entry !== null && (log[index]?.ballot ?? 0) < entry.ballot) log[index] = entry;
  }
  const next = applyUpTo({ ...state, log }, end);
  const outputs: MultiPaxosOutput[] = [persist(next)];
  if (next.commit < commit) outputs.push(send(from, { kind: 'catch_up', ballot, from: end }));
  return { state: next, outputs };
}

// In words

function describeSlots(slots: Slots, from: number): string {
  if (slots.length === 0) return 'no entries';
  return slots
    .map(
      (entry, index) =>
        `${from + index}:${entry === null ? 'nothing' : `${describeEntry(entry)} at ${ballotText(entry.ballot)}`}`,
    )
    .join(', ');
}

function describeState({ promised, log, commit, campaign, tenure }: MultiPaxosState): string {
  const heard = campaign === null ? '' : `, heard ${nodesText(campaign.heard)}`;
  const acks =
    tenure === null || tenure.acks.length === 0 ? '' : `, accepted by ${tenure.acks.map(nodesText).join(' | ')}`;
  return `promised ${ballotText(promised)}, log ${describeSlots(log, 0)}, committed ${commit}${heard}${acks}`;
}

function nodesText(bits: number): string {
  const nodes: string[] = [];
  for (let node = 0; node < 32; node++) if ((bits & (1 << node)) !== 0) nodes.push(`n${node + 1}`);
  return nodes.join(' ') || 'none';
}

const HEADER_BYTES = 32;
const ENTRY_BYTES = 24;

function messageBytes(message: MultiPaxosMessage, payloadBytes: number): number {
  return 'entries' in message ? HEADER_BYTES + message.entries.length * (ENTRY_BYTES + payloadBytes) : HEADER_BYTES;
}
