/** The acceptor invariant shared by Paxos and Multi-Paxos. */
import { type AlwaysProperty, checkedOnSteps } from '../property.ts';
import { type Ballot, formatBallot } from './ballot.ts';

export function promisesAreKept<State extends { readonly promised: Ballot }>(source: string): AlwaysProperty<State> {
  return {
    kind: 'always',
    name: 'promises are kept',
    statement: "A running node's promised ballot never decreases.",
    source,
    ...checkedOnSteps<State>((node, before, after) =>
      after.promised < before.promised
        ? `n${node + 1} had promised ${formatBallot(before.promised)} but lowered its promise to ${formatBallot(after.promised)}`
        : undefined,
    ),
  };
}
