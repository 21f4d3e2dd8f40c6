/**
 * Parameterized FaB Paxos: agreement on one value in two message delays among n >= 3f + 2t + 1 nodes, of which f may be
 * Byzantine (Martin and Alvisi, Fast Byzantine Consensus, DSN 2005; IEEE TDSC 3(3), 2006). With t = 0 it needs as many
 * nodes as PBFT, and with t = f it needs the 5f + 1 of basic FaB.
 *
 * The leader proposes (PROPOSE), and acceptors broadcast their acceptance (ACCEPTED). On the fast path, a node learns
 * from ⌈(n + 3f + 1)/2⌉ acceptances, which takes two delays if at most t acceptors fail. On the slow path, ⌈(n + f +
 * 1)/2⌉ acceptances form a commit proof (COMMITPROOF), and a node learns from the same number of proofs, which takes
 * three delays if at most f fail.
 *
 * A node that times out enters the next view (proposal number) and reports its latest acceptance and commit proof
 * (REP). n - f reports form the new leader's progress certificate. The leader proposes a value that the certificate
 * vouches for, and acceptors reject any other (vouching.ts). Published FaB can get stuck here after a single leader
 * change (arXiv:1712.01367, section 3). This implementation uses the rule of arXiv:1801.10022; the published rule is
 * the variant `vouches-by-paper-rule`.
 *
 * Acceptors build commit proofs only for their current view and only from acceptances that they received, so a report
 * never omits an earlier statement of its sender. Reports are broadcast, replacing the paper's suspicion and query
 * messages: f + 1 reports pull a node into the view, and n - f start the view timer, whose timeout doubles per view. A
 * node that has not learned polls its peers, which resend their latest messages; f + 1 matching replies are enough to
 * learn.
 *
 * An acceptor persists each vote before sending it, so a crash and restart is not a Byzantine fault, but a lost disk
 * is. Not modeled: multiple values, state machine replication and real signatures.
 *
 * A decision takes n - 1 proposals, n(n - 1) acceptances and n(n - 1) commit proofs. Without failures, no node waits
 * for the commit proofs.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import { byKind } from '../kit/messages.ts';
import { cancelTimer, respond, send, sendToOthers, setTimer } from '../kit/steps.ts';
import { type Input, NO_OUTPUTS, type Protocol, type Request } from '../protocol.ts';
import { corrupt, recordDecoys } from './fab-byzantine.ts';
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
import { isCertificate, isProof, isValidReport, verdictOf, vouchesFor } from './vouching.ts';

const VIEW = 'view';
const PULL = 'pull';

/** Caps the exponential backoff of the view timeout. */
const DOUBLINGS_MAX = 4;

const INITIAL_DURABLE: FabDurable = {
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
        const by = certificate.length === 0 ? '' : ` on reports of ${formatNodes(certificate.map(({ node }) => node))}`;
        return `Propose view ${view}: ${value}${by}`;
      },
      accepted: ({ value, view }) => `Accepted view ${view}: ${value}`,
      commit_proof: ({ proof }) => `CommitProof view ${proof.view}: ${proof.value} by ${formatNodes(proof.signers)}`,
      report: ({ report }) => `Report view ${report.view}: ${describeReport(report)}`,
      pull: ({ wanted }) => (wanted === null ? 'Pull' : `Pull, wants ${wanted}`),
      learned: ({ value }) => `Learned ${value}`,
    }),
    messageBytes,
  },
};

function initial(config: FabConfig, self: NodeIndex, durable: FabDurable = INITIAL_DURABLE): FabStep {
  const { acceptedView, accepted, proof, report } = durable;
  const noVotes = Array.from({ length: config.nodes }, () => null);
  const state: FabState = {
    ...durable,
    config,
    self,
    acceptances: accepted === null ? noVotes : withVote(noVotes, self, { view: acceptedView, value: accepted }),
    commits: proof === null ? noVotes : withVote(noVotes, self, proof),
    reports: report === null ? [] : [report],
    learnedBy: noVotes,
    wanted: null,
    waiting: [],
    decoys: [],
  };
  const out: FabOutput[] = [];
  if (state.learned === null) out.push(armPull(config));
  if (timedView(state) !== NO_VIEW) out.push(armView(state));
  return { state, outputs: out };
}

function step(state: FabState, input: Input<FabMessage>): FabStep {
  const isByzantine = state.self < state.config.byzantine;
  const before = isByzantine ? recordDecoys(state, input) : state;
  const out: FabOutput[] = [];
  const after = handleInput(before, input, out);
  armTimers(before, after, out);
  if (isByzantine) return { state: after, outputs: corrupt(after, state.decoys, input, out) };
  return { state: after, outputs: out.length === 0 ? NO_OUTPUTS : out };
}

function handleInput(state: FabState, input: Input<FabMessage>, out: FabOutput[]): FabState {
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

/** Recounts even for a duplicate, because this node may have entered the view since the first copy arrived. */
function onAccepted(state: FabState, from: NodeIndex, { view, value }: Vote, out: FabOutput[]): FabState {
  const acceptances = withVote(state.acceptances, from, { view, value });
  const recorded = acceptances === state.acceptances ? state : { ...state, acceptances };
  const count = countVotes(acceptances, view, value);
  const proven = count < state.config.commitQuorum ? recorded : prove(recorded, view, value, out);
  return count < state.config.fastQuorum ? proven : learn(proven, value, out);
}

/** Builds a commit proof, but only for the current view, so that the report sent on entering the view stays true. */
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
  // Resends the report, because a node that has learned no longer pulls but must still join the view.
  if (report?.view === view) sendToOthers(state, { kind: 'report', report }, out);
  sendToOthers(state, { kind: 'pull', wanted: wanted ?? accepted }, out);
  out.push(armPull(state.config));
  return state;
}

/** Replies with this node's latest message of each kind. */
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

/** Returns the same array if the vote is not new. */
function withVote(votes: readonly (Vote | null)[], from: NodeIndex, { view, value }: Vote): readonly (Vote | null)[] {
  const existing = votes[from] ?? null;
  if (existing !== null && (existing.view > view || (existing.view === view && existing.value === value))) return votes;
  return votes.with(from, { view, value });
}

// Timers

const NO_VIEW = -1;

/** The view that the view timer should run for: an undecided view that enough nodes have entered. */
function timedView({ config, view, learned, wanted, accepted, acceptedView, reports }: FabState): number {
  if (learned !== null) return NO_VIEW;
  if (view === 0) return wanted === null && accepted === null ? NO_VIEW : 0;
  if (acceptedView === view) return view;
  let entered = 0;
  for (const report of reports) if (report.view >= view) entered += 1;
  return entered < config.certificateSize ? NO_VIEW : view;
}

function armTimers(before: FabState, after: FabState, out: FabOutput[]): void {
  if (before === after) return;
  const previous = timedView(before);
  const current = timedView(after);
  if (current === previous) return;
  out.push(current === NO_VIEW ? cancelTimer(VIEW) : armView(after));
}

function armView({ config, view }: FabState): FabOutput {
  const minMs = config.viewTimeoutMs * 2 ** Math.min(view, DOUBLINGS_MAX);
  return setTimer(VIEW, minMs);
}

function armPull({ pullMs }: FabConfig): FabOutput {
  return setTimer(PULL, pullMs, 2 * pullMs);
}

// View change (section 5.3 of TDSC 2006): a node enters a view by sending a report, and n - f reports form the progress
// certificate for the new leader's proposal.

function enterView(state: FabState, view: number, out: FabOutput[]): FabState {
  const { self, acceptedView, accepted, proof } = state;
  const report: Report = { node: self, view, acceptedView, accepted, proof };
  const next: FabState = { ...state, view, report };
  out.push(persist(next));
  sendToAll(next, { kind: 'report', report }, out);
  return next;
}

function onReport(state: FabState, from: NodeIndex, report: Report, out: FabOutput[]): FabState {
  if (report.node !== from || !isValidReport(report, state.config)) return state;
  const existing = state.reports.find(({ node }) => node === from);
  if (existing !== undefined && existing.view >= report.view) return state;
  const reports = [...state.reports.filter(({ node }) => node !== from), report];
  return proposeIfLeader(joinLaterView({ ...state, reports }, out), out);
}

/**
 * If f + 1 nodes are in later views, at least one of them is correct, so this node joins without waiting for its timer.
 */
function joinLaterView(state: FabState, out: FabOutput[]): FabState {
  const later = state.reports.filter(({ node, view }) => view > state.view && node !== state.self);
  if (later.length <= state.config.faults) return state;
  return enterView(state, Math.min(...later.map(({ view }) => view)), out);
}

/** Proposes once per view, as soon as there is a value and, after the first view, a certificate that allows it. */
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

// Descriptions

function describeState(state: FabState): string {
  const { view, acceptedView, accepted, proof, learned } = state;
  const parts = [`view ${view}`];
  parts.push(accepted === null ? 'accepted nothing' : `accepted ${accepted} in view ${acceptedView}`);
  if (proof !== null) parts.push(`proof of ${proof.value} in view ${proof.view}`);
  if (isLeader(state) && view > 0) parts.push(describeCertificate(state));
  if (learned !== null) parts.push(`learned ${learned}`);
  return parts.join(', ');
}

const VERDICT_LABELS = { any: 'any value', none: 'no value' } as const;

function describeCertificate(state: FabState): string {
  const { config } = state;
  const reports = reportsForView(state).slice(0, config.certificateSize);
  if (reports.length < config.certificateSize) return `${reports.length} of ${config.certificateSize} reports`;
  const verdict = verdictOf(reports, config);
  return `certificate vouches for ${verdict.kind === 'only' ? verdict.value : VERDICT_LABELS[verdict.kind]}`;
}

function describeReport({ acceptedView, accepted, proof }: Report): string {
  const acceptance = accepted === null ? 'accepted nothing' : `accepted ${accepted} in view ${acceptedView}`;
  return proof === null ? acceptance : `${acceptance}, proof of ${proof.value} in view ${proof.view}`;
}

function formatNodes(nodes: readonly number[]): string {
  return nodes.map((node) => `n${node + 1}`).join(' ');
}

/**
 * Estimates a 48-byte header with digest and authenticator, plus a 64-byte signature per signer of a proof or
 * certificate.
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
