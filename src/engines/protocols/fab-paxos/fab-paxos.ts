/**
 * Parametrised FaB Paxos: agreement on one value in two message delays, among n >= 3f + 2t + 1 nodes of which f may do
 * anything (Martin and Alvisi, Fast Byzantine Consensus, DSN 2005; IEEE TDSC 3(3), 2006). With t = 0 it needs no more
 * nodes than PBFT, with t = f the 5f + 1 of FaB proper.
 *
 * The leader proposes (PROPOSE), acceptors accept and say so to all (ACCEPTED). ⌈(n + 3f + 1)/2⌉ acceptances are
 * learned at once: two delays, as long as no more than t acceptors fail. Fewer, but ⌈(n + f + 1)/2⌉, make a commit
 * proof (COMMITPROOF), and as many proofs are learned too: three delays, as long as no more than f fail.
 *
 * Who waits too long enters the next view, or proposal number, and reports what it has accepted and proven (REP). n - f
 * reports are the new leader's progress certificate; it proposes what that vouches for, and acceptors accept nothing
 * else (vouching.ts). That is where FaB as published can get stuck, in the first decision, after one change of the
 * leader: arXiv:1712.01367, section 3. The rule used here is that of arXiv:1801.10022; the published one is the variant
 * `vouches-by-paper-rule`.
 *
 * Acceptors make proofs of their own view alone and only from acceptances that they received, so that a report misses
 * nothing that its sender said before. Reports go to all, in place of the paper's suspicions and queries: f + 1 of them
 * take others along, n - f start the clock of the view, whose timeout doubles. Who has not learned pulls: others answer
 * with all that stands, and f + 1 equal answers are learned.
 *
 * An acceptor's word is on disk before it is given: a crash with a restart is no Byzantine fault, a lost disk is one.
 * Not decided here: more than one value, state machine replication, signatures in detail.
 *
 * A decision costs n - 1 proposals, n(n - 1) acceptances, and n(n - 1) commit proofs, which nobody waits for when no
 * acceptor fails.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import { byKind } from '../kit/messages.ts';
import { cancelTimer, respond, send, sendToOthers, setTimer } from '../kit/steps.ts';
import { type Input, NO_OUTPUTS, type Protocol, type Request } from '../protocol.ts';
import { corrupt, noteDecoys } from './fab-byzantine.ts';
import { fabProperties } from './fab-paxos-properties.ts';
import {
  type CommitProof,
  countVotes,
  type FabConfig,
  type FabDurable,
  type FabMessage,
  type FabOutput,
  type FabState,
  type FabStep,
  isLeader,
  leaderOf,
  type Proposal,
  persist,
  type Report,
  reportsForView,
  sendToAll,
  type Vote,
} from './fab-paxos-state.ts';
import { isCertificate, isProof, isSound, verdictOf, vouchesFor } from './vouching.ts';

const VIEW = 'view';
const PULL = 'pull';

/** Timeouts double up to this often: the wait for the next try stays bounded. */
const DOUBLINGS_MAX = 4;

const FIRST: FabDurable = {
  view: 0,
  acceptedView: -1,
  accepted: null,
  proof: null,
  report: null,
  proposal: null,
  learned: null,
};

export const fabPaxos: Protocol<FabConfig, FabState, FabMessage, FabDurable> = {
  timers: [VIEW, PULL],
  initial,
  step,
  properties: fabProperties,
  describe: {
    role: (state) => {
      if (state.self < state.config.byzantine) return 'byzantine';
      if (state.learned !== null) return 'learned';
      return isLeader(state) ? 'leader' : 'acceptor';
    },
    term: ({ view }) => view,
    leads: (state) => isLeader(state),
    state: describeState,
    message: byKind({
      propose: ({ proposal }) => {
        const { view, value, certificate } = proposal;
        const by = certificate.length === 0 ? '' : ` on reports of ${nodesText(certificate.map(({ node }) => node))}`;
        return `Propose view ${view}: ${value}${by}`;
      },
      accepted: ({ value, view }) => `Accepted view ${view}: ${value}`,
      commit_proof: ({ proof }) => `CommitProof view ${proof.view}: ${proof.value} by ${nodesText(proof.signers)}`,
      report: ({ report }) => `Report view ${report.view}: ${reportText(report)}`,
      pull: ({ wanted }) => (wanted === null ? 'Pull' : `Pull, wants ${wanted}`),
      learned: ({ value }) => `Learned ${value}`,
    }),
    messageBytes,
  },
};

function initial(config: FabConfig, self: NodeIndex, durable: FabDurable = FIRST): FabStep {
  const { acceptedView, accepted, proof, report } = durable;
  const nobody = Array.from({ length: config.nodes }, () => null);
  const state: FabState = {
    ...durable,
    config,
    self,
    acceptances: accepted === null ? nobody : withVote(nobody, self, { view: acceptedView, value: accepted }),
    commits: proof === null ? nobody : withVote(nobody, self, proof),
    reports: report === null ? [] : [report],
    learnedBy: nobody,
    wanted: null,
    waiting: [],
    decoys: [],
  };
  const out: FabOutput[] = [];
  if (state.learned === null) out.push(armPull(config));
  if (awaited(state) !== NOTHING) out.push(armView(state));
  return { state, outputs: out };
}

function step(state: FabState, input: Input<FabMessage>): FabStep {
  const isByzantine = state.self < state.config.byzantine;
  const before = isByzantine ? noteDecoys(state, input) : state;
  const out: FabOutput[] = [];
  const after = act(before, input, out);
  armTimers(before, after, out);
  if (isByzantine) return { state: after, outputs: corrupt(after, state.decoys, input, out) };
  return { state: after, outputs: out.length === 0 ? NO_OUTPUTS : out };
}

function act(state: FabState, input: Input<FabMessage>, out: FabOutput[]): FabState {
  switch (input.kind) {
    case 'request':
      return onRequest(state, input.request, out);
    case 'timer':
      return input.timer === VIEW ? enterView(state, state.view + 1, out) : onPullTimer(state, out);
    case 'message':
      return onMessage(input.message, state, input.from, out);
    case 'choice':
      return state;
  }
}

const onMessage = byKind<FabMessage, FabState, [state: FabState, from: NodeIndex, out: FabOutput[]]>({
  propose: ({ proposal }, state, from, out) => onPropose(state, from, proposal, out),
  accepted: (message, state, from, out) => onAccepted(state, from, message, out),
  commit_proof: ({ proof }, state, from, out) => onCommitProof(state, from, proof, out),
  report: ({ report }, state, from, out) => onReport(state, from, report, out),
  pull: ({ wanted }, state, from, out) => onPull(state, from, wanted, out),
  learned: ({ value }, state, from, out) => onLearned(state, from, value, out),
});

// The proposer

function onRequest(state: FabState, { client, number, command }: Request, out: FabOutput[]): FabState {
  if (command.kind !== 'propose' || command.value === undefined) {
    const response = { status: 'failed', reason: 'not a proposal of a value' } as const;
    out.push(respond({ client, number }, response));
    return state;
  }
  if (state.learned !== null) {
    out.push(respond({ client, number }, { status: 'ok', value: state.learned }));
    return state;
  }
  const others = state.waiting.filter((each) => each.client !== client);
  const wanted = state.wanted ?? command.value;
  return proposeIfLeader({ ...state, wanted, waiting: [...others, { client, number }] }, out);
}

// The acceptor

function onPropose(state: FabState, from: NodeIndex, proposal: Proposal, out: FabOutput[]): FabState {
  const { config } = state;
  const { view, value, certificate } = proposal;
  if (from !== leaderOf(config, view) || view < state.view || view <= state.acceptedView) return state;
  const isAllowed = view === 0 || (isCertificate(certificate, view, config) && vouchesFor(certificate, value, config));
  if (!isAllowed) return state;
  const next: FabState = { ...state, view, acceptedView: view, accepted: value };
  out.push(persist(next));
  sendToAll(next, { kind: 'accepted', view, value }, out);
  return next;
}

/** Counted again even when it was heard before: this node may have entered its view since. */
function onAccepted(state: FabState, from: NodeIndex, { view, value }: Vote, out: FabOutput[]): FabState {
  const acceptances = withVote(state.acceptances, from, { view, value });
  const heard = acceptances === state.acceptances ? state : { ...state, acceptances };
  const count = countVotes(acceptances, view, value);
  const proven = count < state.config.commitQuorum ? heard : prove(heard, view, value, out);
  return count < state.config.fastQuorum ? proven : learn(proven, value, out);
}

/** Only in its own view: what it has reported on entering that must not become false. */
function prove(state: FabState, view: number, value: number, out: FabOutput[]): FabState {
  if (view !== state.view || (state.proof?.view ?? -1) >= view) return state;
  const signers = state.acceptances.flatMap((vote, node) =>
    vote !== null && vote.view === view && vote.value === value ? [node] : [],
  );
  const proof: CommitProof = { view, value, signers };
  const next: FabState = { ...state, proof };
  out.push(persist(next));
  sendToAll(next, { kind: 'commit_proof', proof }, out);
  return next;
}

// The learner

function onCommitProof(state: FabState, from: NodeIndex, proof: CommitProof, out: FabOutput[]): FabState {
  if (!isProof(proof, state.config)) return state;
  const { view, value } = proof;
  const commits = withVote(state.commits, from, { view, value });
  if (commits === state.commits) return state;
  const next: FabState = { ...state, commits };
  return countVotes(commits, view, value) < state.config.commitQuorum ? next : learn(next, value, out);
}

function onLearned(state: FabState, from: NodeIndex, value: number, out: FabOutput[]): FabState {
  if (state.learned !== null || state.learnedBy[from] === value) return state;
  const learnedBy = state.learnedBy.with(from, value);
  const next: FabState = { ...state, learnedBy };
  const count = learnedBy.reduce<number>((sum, each) => sum + (each === value ? 1 : 0), 0);
  return count <= state.config.faults ? next : learn(next, value, out);
}

function learn(state: FabState, value: number, out: FabOutput[]): FabState {
  if (state.learned !== null) return state;
  const next: FabState = { ...state, learned: value, waiting: [] };
  out.push(persist(next));
  for (const { client, number } of state.waiting) out.push(respond({ client, number }, { status: 'ok', value }));
  out.push(cancelTimer(PULL));
  return next;
}

function onPullTimer(state: FabState, out: FabOutput[]): FabState {
  if (state.learned !== null) return state;
  const { view, report, wanted, accepted } = state;
  // A node that has learned does not pull, but still has to be brought along.
  if (report?.view === view) sendToOthers(state, { kind: 'report', report }, out);
  sendToOthers(state, { kind: 'pull', wanted: wanted ?? accepted }, out);
  out.push(armPull(state.config));
  return state;
}

/** Answers with all that stands of what this node has said. */
function onPull(state: FabState, to: NodeIndex, wanted: number | null, out: FabOutput[]): FabState {
  const { view, acceptedView, accepted, proof, report, proposal, learned } = state;
  const messages: FabMessage[] = [];
  if (report?.view === view) messages.push({ kind: 'report', report });
  if (proposal?.view === view) messages.push({ kind: 'propose', proposal });
  if (accepted !== null) messages.push({ kind: 'accepted', view: acceptedView, value: accepted });
  if (proof !== null) messages.push({ kind: 'commit_proof', proof });
  if (learned !== null) messages.push({ kind: 'learned', value: learned });
  for (const message of messages) out.push(send(to, message));
  if (wanted === null || state.wanted !== null || learned !== null) return state;
  return proposeIfLeader({ ...state, wanted }, out);
}

/** The same votes when it says nothing newer. */
function withVote(votes: readonly (Vote | null)[], from: NodeIndex, { view, value }: Vote): readonly (Vote | null)[] {
  const held = votes[from] ?? null;
  if (held !== null && (held.view > view || (held.view === view && held.value === value))) return votes;
  return votes.with(from, { view, value });
}

// Timers

const NOTHING = -1;

/** What runs out with the view timer: the wait for an outcome in a view that enough nodes are in. */
function awaited({ config, view, learned, wanted, accepted, acceptedView, reports }: FabState): number {
  if (learned !== null) return NOTHING;
  if (view === 0) return wanted === null && accepted === null ? NOTHING : 0;
  if (acceptedView === view) return view;
  let entered = 0;
  for (const report of reports) if (report.view >= view) entered += 1;
  return entered < config.certificateSize ? NOTHING : view;
}

function armTimers(before: FabState, after: FabState, out: FabOutput[]): void {
  if (before === after) return;
  const was = awaited(before);
  const is = awaited(after);
  if (is === was) return;
  out.push(is === NOTHING ? cancelTimer(VIEW) : armView(after));
}

function armView({ config, view }: FabState): FabOutput {
  const minMs = config.viewTimeoutMs * 2 ** Math.min(view, DOUBLINGS_MAX);
  return setTimer(VIEW, minMs);
}

function armPull({ pullMs }: FabConfig): FabOutput {
  return setTimer(PULL, pullMs, 2 * pullMs);
}

// How the next leader comes in (section 5.3 of TDSC 2006): nodes enter a view by a report, and n - f reports are the
// progress certificate on which its leader proposes.

function enterView(state: FabState, view: number, out: FabOutput[]): FabState {
  const { self, acceptedView, accepted, proof } = state;
  const report: Report = { node: self, view, acceptedView, accepted, proof };
  const next: FabState = { ...state, view, report };
  out.push(persist(next));
  sendToAll(next, { kind: 'report', report }, out);
  return next;
}

function onReport(state: FabState, from: NodeIndex, report: Report, out: FabOutput[]): FabState {
  if (report.node !== from || !isSound(report, state.config)) return state;
  const held = state.reports.find(({ node }) => node === from);
  if (held !== undefined && held.view >= report.view) return state;
  const reports = [...state.reports.filter(({ node }) => node !== from), report];
  return proposeIfLeader(joinOthers({ ...state, reports }, out), out);
}

/** f + 1 nodes in later views: one of them is correct, so this one need not wait for its own timer. */
function joinOthers(state: FabState, out: FabOutput[]): FabState {
  const later = state.reports.filter(({ node, view }) => view > state.view && node !== state.self);
  if (later.length <= state.config.faults) return state;
  return enterView(state, Math.min(...later.map(({ view }) => view)), out);
}

/** Once a view, as soon as there is something to propose and, after the first view, a certificate that allows it. */
function proposeIfLeader(state: FabState, out: FabOutput[]): FabState {
  const { config, view } = state;
  if (!isLeader(state) || state.proposal?.view === view) return state;
  const certificate = view === 0 ? [] : reportsForView(state).slice(0, config.certificateSize);
  if (view > 0 && certificate.length < config.certificateSize) return state;
  const value = valueToPropose(state, certificate);
  if (value === null) return state;
  const proposal: Proposal = { view, value, certificate };
  const next: FabState = { ...state, proposal };
  out.push(persist(next));
  sendToAll(next, { kind: 'propose', proposal }, out);
  return next;
}

function valueToPropose({ config, wanted, accepted }: FabState, certificate: readonly Report[]): number | null {
  const verdict = verdictOf(certificate, config);
  switch (verdict.kind) {
    case 'only':
      return verdict.value;
    case 'none':
      return null;
    case 'any':
      return wanted ?? accepted ?? certificate.find((each) => each.accepted !== null)?.accepted ?? null;
  }
}

// How people see FaB Paxos's states and messages.

function describeState(state: FabState): string {
  const { view, acceptedView, accepted, proof, learned } = state;
  const parts = [`view ${view}`];
  parts.push(accepted === null ? 'accepted nothing' : `accepted ${accepted} in view ${acceptedView}`);
  if (proof !== null) parts.push(`proof of ${proof.value} in view ${proof.view}`);
  if (isLeader(state) && view > 0) parts.push(describeCertificate(state));
  if (learned !== null) parts.push(`learned ${learned}`);
  return parts.join(', ');
}

const WORDS = { any: 'any value', none: 'no value' } as const;

function describeCertificate(state: FabState): string {
  const { config } = state;
  const reports = reportsForView(state).slice(0, config.certificateSize);
  if (reports.length < config.certificateSize) return `${reports.length} of ${config.certificateSize} reports`;
  const verdict = verdictOf(reports, config);
  return `certificate vouches for ${verdict.kind === 'only' ? verdict.value : WORDS[verdict.kind]}`;
}

function reportText({ acceptedView, accepted, proof }: Report): string {
  const has = accepted === null ? 'accepted nothing' : `accepted ${accepted} in view ${acceptedView}`;
  return proof === null ? has : `${has}, proof of ${proof.value} in view ${proof.view}`;
}

function nodesText(nodes: readonly number[]): string {
  return nodes.map((node) => `n${node + 1}`).join(' ');
}

/**
 * A header of 48 bytes with digest and authenticator; proofs and certificates hold one signature of 64 bytes per
 * signer.
 */
function messageBytes(message: FabMessage, payloadBytes: number): number {
  switch (message.kind) {
    case 'propose':
      return 48 + payloadBytes + message.proposal.certificate.reduce((sum, each) => sum + reportBytes(each), 0);
    case 'commit_proof':
      return 48 + 64 * message.proof.signers.length;
    case 'report':
      return reportBytes(message.report);
    case 'accepted':
    case 'pull':
    case 'learned':
      return 48;
  }
}

function reportBytes({ proof }: Report): number {
  return 112 + (proof === null ? 0 : 48 + 64 * proof.signers.length);
}
