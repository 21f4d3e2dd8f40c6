/**
 * Describes the analysis of user-supplied acceptor states: each value that is chosen, may be chosen or can still be
 * chosen, and what a new proposer must propose. Quorums that force the same value share a line.
 */
import { formatBallot, NO_BALLOT } from './ballot.ts';
import { type AcceptorAnalysis, analyzeAcceptors, type Candidate, type GivenAcceptor } from './given-state.ts';
import type { PaxosConfig } from './paxos-state.ts';

interface GivenAcceptorFindings {
  readonly chosen: readonly string[];
  readonly proposals: readonly string[];
}

/** Further quorums are counted but not listed. */
const LISTED_QUORUMS_MAX = 10;

/** Expects states that `givenPaxosSteps` has validated. */
export function describeGivenAcceptors(
  config: PaxosConfig,
  acceptorStates: readonly GivenAcceptor[],
): GivenAcceptorFindings {
  const state = analyzeAcceptors(acceptorStates, config.quorums);
  return { chosen: describeChosen(acceptorStates, state), proposals: describeProposals(state) };
}

/** The three categories overlap, so each ballot is reported only in the strongest one. */
function describeChosen(acceptorStates: readonly GivenAcceptor[], state: AcceptorAnalysis): string[] {
  const { chosen, maybeChosen, choosableInOldBallot } = state;
  const maybe = maybeChosen.filter(isNotIn(chosen));
  const later = choosableInOldBallot.filter(isNotIn([...chosen, ...maybeChosen]));
  const lines = [
    ...chosen.map((each) => `${each.value} is chosen ${describeSupport(each, acceptorStates)}`),
    ...maybe.map((each) => `${each.value} may be chosen ${describeSupport(each, acceptorStates)}`),
    ...later.map((each) => `${each.value} can still be chosen ${describeSupport(each, acceptorStates)}`),
  ];
  return lines.length === 0 ? ['No value is chosen, and no existing ballot can choose one.'] : lines;
}

function isNotIn(list: readonly Candidate[]): (each: Candidate) => boolean {
  return ({ ballot }) => !list.some((other) => other.ballot === ballot);
}

function describeSupport({ ballot, acceptors }: Candidate, acceptorStates: readonly GivenAcceptor[]): string {
  const nodesWhere = (matches: (last: number) => boolean): number[] =>
    acceptors.filter((node) => matches(acceptorStates[node]?.acceptedBallot ?? NO_BALLOT));
  const parts: readonly (readonly [number[], string])[] = [
    [nodesWhere((last) => last === ballot), 'accepted it'],
    [nodesWhere((last) => last > ballot), 'may have accepted it before a later ballot'],
    [nodesWhere((last) => last < ballot), 'may still accept it'],
  ];
  const clauses = parts.flatMap(([nodes, predicate]) =>
    nodes.length === 0 ? [] : [`${formatNodes(nodes)} ${predicate}`],
  );
  return `in ballot ${formatBallot(ballot)}: ${clauses.join(', ')}.`;
}

function describeProposals({ next, choosableInNewBallot }: AcceptorAnalysis): string[] {
  return choosableInNewBallot.map((value) => {
    const quorums = next.filter((each) => each.value === value).map(({ quorum }) => `{${quorum.map(name).join(', ')}}`);
    const rest = quorums.length - LISTED_QUORUMS_MAX;
    const listed =
      rest > 0 ? `${quorums.slice(0, LISTED_QUORUMS_MAX).join(', ')} or ${rest} more sets` : quorums.join(' or ');
    const constraint = value === null ? 'may propose any value' : `must propose ${value}`;
    return `A new proposer with promises from ${listed} ${constraint}.`;
  });
}

function formatNodes(nodes: readonly number[]): string {
  const last = nodes.at(-1);
  if (last === undefined) return 'no node';
  return nodes.length === 1 ? name(last) : `${nodes.slice(0, -1).map(name).join(', ')} and ${name(last)}`;
}

function name(node: number): string {
  return `n${node + 1}`;
}
