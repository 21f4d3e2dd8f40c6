/**
 * Analyzes user-supplied acceptor states: which values may already be chosen, which can still be chosen, and what a new
 * proposer must propose for each phase-1 quorum (Lamport, Paxos Made Simple, 2001, P2c).
 *
 * The analysis is exact because it enumerates all 2^n sets of acceptors. An acceptor records only its last acceptance,
 * so earlier acceptances are assumed possible unless something rules them out. A contradiction proves that the state is
 * unreachable, but the absence of one does not prove that it is reachable.
 */
import { fail } from '../../../kernel/failure.ts';
import { type Ballot, formatBallot } from './ballot.ts';
import { isQuorum, type NodeBits, type PhaseQuorums } from './phase-quorums.ts';

export interface GivenAcceptor {
  readonly promised: Ballot;
  readonly acceptedBallot: Ballot;
  /** Null if nothing was accepted. */
  readonly accepted: number | null;
}

/** A value, its ballot and the acceptors that support it. */
export interface Candidate {
  readonly value: number;
  readonly ballot: Ballot;
  readonly acceptors: readonly number[];
}

interface NextProposal {
  /** A minimal phase-1 quorum. */
  readonly quorum: readonly number[];
  /** Null if the proposer may propose any value. */
  readonly value: number | null;
}

export interface AcceptorAnalysis {
  readonly contradictions: readonly string[];
  /** Values that a phase-2 quorum has accepted. */
  readonly chosen: readonly Candidate[];
  /** Values that may have been chosen, because acceptors now in later ballots may have accepted them earlier. */
  readonly maybeChosen: readonly Candidate[];
  /** Values that accept messages still in flight could get chosen in their existing ballot. */
  readonly choosableInOldBallot: readonly Candidate[];
  readonly next: readonly NextProposal[];
  /** Values that a higher ballot can choose. Null stands for any value. */
  readonly choosableInNewBallot: readonly (number | null)[];
}

/** The analysis is exponential in the number of acceptors. */
const GIVEN_ACCEPTORS_MAX = 12;

export function analyzeAcceptors(acceptors: readonly GivenAcceptor[], quorums: PhaseQuorums): AcceptorAnalysis {
  if (acceptors.length > GIVEN_ACCEPTORS_MAX) {
    fail('input/too_large', {
      message: 'too many acceptors to enumerate all their subsets',
      path: 'given_states',
      received: String(acceptors.length),
      expected: `at most ${GIVEN_ACCEPTORS_MAX}`,
      nextStep: 'Pass only the reachable acceptors.',
    });
  }
  const next = minimalSets(acceptors.length, quorums).map((set) => ({
    quorum: nodesOf(set),
    value: highestReport(acceptors, set),
  }));
  return {
    contradictions: contradictionsOf(acceptors, quorums),
    chosen: candidatesWhere(acceptors, quorums, ({ acceptedBallot }, ballot) => acceptedBallot === ballot),
    maybeChosen: candidatesWhere(acceptors, quorums, ({ acceptedBallot }, ballot) => acceptedBallot >= ballot).filter(
      (each) => isNotSuperseded(acceptors, each),
    ),
    choosableInOldBallot: candidatesWhere(
      acceptors,
      quorums,
      ({ acceptedBallot, promised }, ballot) => acceptedBallot >= ballot || promised <= ballot,
    ).filter((each) => isNotSuperseded(acceptors, each)),
    next,
    choosableInNewBallot: [...new Set(next.map(({ value }) => value))],
  };
}

type SupportTest = (acceptor: GivenAcceptor, ballot: Ballot) => boolean;

/** Returns the accepted ballots whose supporting acceptors form a phase-2 quorum. */
function candidatesWhere(
  acceptors: readonly GivenAcceptor[],
  { phase2 }: PhaseQuorums,
  supports: SupportTest,
): Candidate[] {
  const candidates: Candidate[] = [];
  for (const { acceptedBallot: ballot, accepted: value } of acceptors) {
    if (value === null || candidates.some((each) => each.ballot === ballot)) continue;
    const bits = bitsOf(acceptors, (acceptor) => supports(acceptor, ballot));
    if (isQuorum(phase2, bits)) candidates.push({ value, ballot, acceptors: nodesOf(bits) });
  }
  return candidates.sort((a, b) => a.ballot - b.ballot);
}

/**
 * Once a value is chosen, every higher ballot carries it. A different value in a higher ballot proves that it was not
 * chosen.
 */
function isNotSuperseded(acceptors: readonly GivenAcceptor[], { ballot, value }: Candidate): boolean {
  return acceptors.every((acceptor) => acceptor.acceptedBallot < ballot || acceptor.accepted === value);
}

function contradictionsOf(acceptors: readonly GivenAcceptor[], quorums: PhaseQuorums): string[] {
  const contradictions: string[] = [];
  for (const [index, { promised, acceptedBallot: ballot, accepted }] of acceptors.entries()) {
    const name = `n${index + 1}`;
    if (ballot > promised)
      contradictions.push(
        `${name} accepted in ${formatBallot(ballot)} but has promised only ${formatBallot(promised)}`,
      );
    if (accepted === null) continue;
    const other = acceptors.findIndex(
      (each, at) => at > index && each.acceptedBallot === ballot && each.accepted !== accepted,
    );
    if (other !== -1)
      contradictions.push(`${name} and n${other + 1} hold different values for ballot ${formatBallot(ballot)}`);
    const promises = bitsOf(acceptors, (each) => each.promised >= ballot);
    if (!isQuorum(quorums.phase1, promises))
      contradictions.push(`${name} accepted in ${formatBallot(ballot)}, which no phase-1 quorum has promised`);
  }
  const chosen = candidatesWhere(acceptors, quorums, ({ acceptedBallot }, ballot) => acceptedBallot === ballot);
  for (const each of chosen)
    if (!isNotSuperseded(acceptors, each))
      contradictions.push(
        `${each.value} is chosen in ${formatBallot(each.ballot)}, but a higher ballot holds another value`,
      );
  return contradictions;
}

function highestReport(acceptors: readonly GivenAcceptor[], set: NodeBits): number | null {
  let highest: GivenAcceptor | undefined;
  for (const index of nodesOf(set)) {
    const acceptor = acceptors[index];
    if (acceptor !== undefined && acceptor.acceptedBallot > (highest?.acceptedBallot ?? 0)) highest = acceptor;
  }
  return highest?.accepted ?? null;
}

/** Returns the minimal phase-1 quorums. */
function minimalSets(count: number, { phase1 }: PhaseQuorums): NodeBits[] {
  const sets: NodeBits[] = [];
  for (let set = 1; set < 1 << count; set++)
    if (isQuorum(phase1, set) && nodesOf(set).every((node) => !isQuorum(phase1, set & ~(1 << node)))) sets.push(set);
  return sets;
}

function bitsOf(acceptors: readonly GivenAcceptor[], isIn: (acceptor: GivenAcceptor) => boolean): NodeBits {
  let bits = 0;
  for (const [index, acceptor] of acceptors.entries()) if (isIn(acceptor)) bits |= 1 << index;
  return bits;
}

function nodesOf(bits: NodeBits): number[] {
  const nodes: number[] = [];
  for (let node = 0; bits >> node !== 0; node++) if ((bits & (1 << node)) !== 0) nodes.push(node);
  return nodes;
}
