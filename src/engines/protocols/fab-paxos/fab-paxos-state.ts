/**
 * Parameterized FaB Paxos: settings, node state and messages. Every node is a proposer, an acceptor and a learner.
 *
 * Signatures are modeled implicitly. A commit proof lists its signers, and a progress certificate contains its signers'
 * reports. Correct nodes include only messages that they received, and the Byzantine behaviors in this folder lie only
 * about the node itself, which is all that unforgeable signatures allow. Clients sign their proposals, so a Byzantine
 * node can propose only a value that some client requested.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import type { MessagesOf } from '../kit/messages.ts';
import { send, sendToOthers } from '../kit/steps.ts';
import type { NodeState, Output, Step } from '../protocol.ts';
import { choice, type DeclaredValues, integer, TEN_MINUTES_MS } from '../settings.ts';

/** The rule for interpreting a progress certificate (see vouching.ts). */
type VouchingRule = 'highest_view' | 'no_other_value' | 'reports_alone';

export const SETTINGS = {
  fastFaults: integer(
    'fast_faults',
    0,
    [0, 4],
  )('is t, the number of acceptor failures up to which a value is learned in two message delays'),
  byzantine: integer(
    'byzantine_nodes',
    0,
    [0, 8],
  )('is the number of Byzantine nodes; they have the lowest indices, so they include n1, the first leader'),
  behavior: choice('byzantine_behavior', ['equivocate', 'lie', 'withhold'])(
    'selects what Byzantine nodes do: send conflicting messages, send false votes, or omit messages to some nodes',
  ),
  viewTimeoutMs: integer('view_timeout_ms', 500, [1, TEN_MINUTES_MS])(
    'is the timeout of the first view; it doubles with each view, up to four times',
  ),
  pullMs: integer('pull_ms', 400, [1, TEN_MINUTES_MS])(
    'is the minimum time before a node that has not learned a value polls its peers; the maximum is twice that',
  ),
};

export interface FabConfig extends DeclaredValues<typeof SETTINGS> {
  readonly nodes: number;
  /** f, the number of Byzantine faults tolerated without losing safety. */
  readonly faults: number;
  /** Acceptances needed to learn on the fast path: ⌈(n + 3f + 1)/2⌉. */
  readonly fastQuorum: number;
  /** Acceptances needed for a commit proof, and commit proofs needed to learn: ⌈(n + f + 1)/2⌉. */
  readonly commitQuorum: number;
  /** Reports in a progress certificate: exactly n - f. */
  readonly certificateSize: number;
  /** The minimum number of reports of a chosen value in any certificate: ⌈(n - f + 1)/2⌉. */
  readonly vouchingReports: number;
  readonly vouching: VouchingRule;
}

/** Proof that the signers accepted the value in the view. At most one value per view can have a proof. */
export interface CommitProof {
  readonly view: number;
  readonly value: number;
  readonly signers: readonly NodeIndex[];
}

/** REP: an acceptor's state at the time it entered `view`. */
export interface Report {
  readonly node: NodeIndex;
  readonly view: number;
  /** View of the last acceptance, or -1 if there is none. */
  readonly acceptedView: number;
  readonly accepted: number | null;
  readonly proof: CommitProof | null;
}

/** PROPOSE. Every view except the first requires a progress certificate. */
export interface Proposal {
  readonly view: number;
  readonly value: number;
  readonly certificate: readonly Report[];
}

export type FabMessage = MessagesOf<{
  propose: { proposal: Proposal };
  accepted: { view: number; value: number };
  commit_proof: { proof: CommitProof };
  report: { report: Report };
  /** Sent by a node that has not learned a value, to request its peers' state and to forward its client's value. */
  pull: { wanted: number | null };
  learned: { value: number };
}>;

/** The state that survives a crash. */
export interface FabDurable {
  /** The proposal number: the highest view that was entered. */
  readonly view: number;
  readonly acceptedView: number;
  readonly accepted: number | null;
  readonly proof: CommitProof | null;
  /** The report sent on entering `view`; null in the first view. */
  readonly report: Report | null;
  /** This node's latest proposal as leader. */
  readonly proposal: Proposal | null;
  readonly learned: number | null;
}

export interface Vote {
  readonly view: number;
  readonly value: number;
}

interface WaitingRequest {
  readonly client: number;
  readonly number: number;
}

export interface FabState extends FabDurable, NodeState<FabConfig> {
  /** The latest acceptance received from each node. */
  readonly acceptances: readonly (Vote | null)[];
  /** The latest commit proof received from each node. */
  readonly commits: readonly (Vote | null)[];
  /** Each node's report for its highest view, in order of arrival. */
  readonly reports: readonly Report[];
  /** The value that each node claims to have learned. */
  readonly learnedBy: readonly (number | null)[];
  /** The first value that a client requested at this node. */
  readonly wanted: number | null;
  readonly waiting: readonly WaitingRequest[];
  /** For a Byzantine node: two values to equivocate with. */
  readonly decoys: readonly number[];
}

export type FabOutput = Output<FabMessage, FabDurable>;
export type FabStep = Step<FabState, FabMessage, FabDurable>;

export function leaderOf({ nodes }: FabConfig, view: number): NodeIndex {
  return view % nodes;
}

export function isLeader({ config, self, view }: FabState): boolean {
  return leaderOf(config, view) === self;
}

/** The reports for this node's current view, in order of arrival. */
export function reportsForView({ reports, view }: FabState): readonly Report[] {
  return reports.filter((each) => each.view === view);
}

export function countVotes(votes: readonly (Vote | null)[], view: number, value: number): number {
  let count = 0;
  for (const vote of votes) if (vote !== null && vote.view === view && vote.value === value) count += 1;
  return count;
}

export function persist(state: FabState): FabOutput {
  const { view, acceptedView, accepted, proof, report, proposal, learned } = state;
  return { kind: 'persist', durable: { view, acceptedView, accepted, proof, report, proposal, learned } };
}

/** Sends to all peers and then to the node itself, which receives the message once earlier writes are durable. */
export function sendToAll(state: FabState, message: FabMessage, out: FabOutput[]): void {
  sendToOthers(state, message, out);
  out.push(send(state.self, message));
}
