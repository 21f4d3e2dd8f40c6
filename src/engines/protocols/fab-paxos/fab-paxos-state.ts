/**
 * Parametrised FaB Paxos: what a node holds and what it sends. Every node is proposer, acceptor and learner.
 *
 * Signatures. A commit proof names those who signed, and a progress certificate holds reports of those who signed them.
 * Honest nodes put only there what they received, and the Byzantine steps in this folder lie about themselves alone.
 * That is what unforgeable signatures leave a liar to do. Clients sign what they propose: a liar proposes only what
 * some client asked for.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import type { MessagesOf } from '../kit/messages.ts';
import { send, sendToOthers } from '../kit/steps.ts';
import type { NodeState, Output, Step } from '../protocol.ts';
import { choice, type DeclaredValues, integer, TEN_MINUTES_MS } from '../settings.ts';

/** How a progress certificate is read (vouching.ts). */
type VouchingRule = 'highest_view' | 'no_other_value' | 'reports_alone';

export const SETTINGS = {
  fastFaults: integer(
    'fast_faults',
    0,
    [0, 4],
  )('is t: a value is learned in two message delays as long as no more acceptors than this fail'),
  byzantine: integer(
    'byzantine_nodes',
    0,
    [0, 8],
  )('is how many nodes lie; they are the first ones, so n1, the first leader, is among them'),
  behavior: choice('byzantine_behavior', ['equivocate', 'lie', 'withhold'])(
    'is what they do: tell different nodes different things, vote wrongly, or leave some out',
  ),
  viewTimeoutMs: integer('view_timeout_ms', 500, [1, TEN_MINUTES_MS])(
    'is how long a node waits for an outcome in the first view; doubles with each view, four times',
  ),
  pullMs: integer('pull_ms', 400, [1, TEN_MINUTES_MS])(
    'is the shortest time a node that has not learned waits before it asks the others; the longest is twice that',
  ),
};

export interface FabConfig extends DeclaredValues<typeof SETTINGS> {
  readonly nodes: number;
  /** Faults despite which it is safe: f. */
  readonly faults: number;
  /** Acceptances that are learned at once: ⌈(n + 3f + 1)/2⌉. */
  readonly fastQuorum: number;
  /** Acceptances that make a commit proof, and commit proofs that are learned: ⌈(n + f + 1)/2⌉. */
  readonly commitQuorum: number;
  /** Reports in a progress certificate: n - f, no more and no fewer. */
  readonly certificateSize: number;
  /** Reports of a certificate that a chosen value has at least: ⌈(n - f + 1)/2⌉. */
  readonly vouchingReports: number;
  readonly vouching: VouchingRule;
}

/** That one value was accepted in one view by all these; enough of them that no other value has a proof in the view. */
export interface CommitProof {
  readonly view: number;
  readonly value: number;
  readonly signers: readonly NodeIndex[];
}

/** REP: what an acceptor has done before it entered `view`. */
export interface Report {
  readonly node: NodeIndex;
  readonly view: number;
  /** View of the last acceptance; -1 without one. */
  readonly acceptedView: number;
  readonly accepted: number | null;
  readonly proof: CommitProof | null;
}

/** PROPOSE; only the first view goes without a progress certificate. */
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
  /** A node that has not learned asks the others for everything they know, and passes on what is to be decided. */
  pull: { wanted: number | null };
  learned: { value: number };
}>;

/** What survives a crash. */
export interface FabDurable {
  /** The proposal number: the highest view that was entered. */
  readonly view: number;
  readonly acceptedView: number;
  readonly accepted: number | null;
  readonly proof: CommitProof | null;
  /** What was said on entering `view`; null in the first view. */
  readonly report: Report | null;
  /** What this node, as leader, has proposed last. */
  readonly proposal: Proposal | null;
  readonly learned: number | null;
}

export interface Vote {
  readonly view: number;
  readonly value: number;
}

interface Waiting {
  readonly client: number;
  readonly number: number;
}

export interface FabState extends FabDurable, NodeState<FabConfig> {
  /** The last acceptance of each node that was heard of. */
  readonly acceptances: readonly (Vote | null)[];
  /** The same of commit proofs. */
  readonly commits: readonly (Vote | null)[];
  /** The report of each node for the highest view, in order of arrival. */
  readonly reports: readonly Report[];
  /** What each node says to have learned. */
  readonly learnedBy: readonly (number | null)[];
  /** What the first client here wanted. */
  readonly wanted: number | null;
  readonly waiting: readonly Waiting[];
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

/** The reports for the view that this node is in, in order of arrival. */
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

/** To all others, and last to the node itself, which so hears it when its disk has what stands before. */
export function sendToAll(state: FabState, message: FabMessage, out: FabOutput[]): void {
  sendToOthers(state, message, out);
  out.push(send(state.self, message));
}
