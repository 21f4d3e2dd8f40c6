/** Builds quorum expressions from cluster members. */
import { choose, type Expression, node, weighted } from '../../engines/quorum/expressions/expression.ts';
import { withDataHolder } from '../../engines/quorum/witness.ts';
import type { Member, ProductQuorums } from './replication.ts';

export function voters(members: readonly Member[]): readonly Member[] {
  return members.filter(({ votes }) => votes > 0);
}

export function dataHolders(members: readonly Member[]): readonly Member[] {
  return members.filter(({ holdsData }) => holdsData);
}

export function majorityOf(count: number): number {
  return Math.floor(count / 2) + 1;
}

export function anyOfMembers(needed: number, members: readonly Member[]): Expression {
  return choose(
    needed,
    members.map(({ index }) => node(index)),
  );
}

/** Requires more than half of the votes, including at least one member that holds data. */
export function majorityOfVotes(members: readonly Member[]): Expression {
  const voting = voters(members);
  const total = voting.reduce((sum, { votes }) => sum + votes, 0);
  const quorums = weighted(
    majorityOf(total),
    voting.map(({ index }) => node(index)),
    voting.map(({ votes }) => votes),
  );
  return withDataHolder(
    quorums,
    dataHolders(members).map(({ index }) => index),
  );
}

/** Both reads and writes need a majority, as in Raft, Zab and Paxos. */
export function majorityQuorums(members: readonly Member[]): ProductQuorums {
  const quorums = majorityOfVotes(members);
  const count = voters(members).length;
  return { reads: quorums, writes: quorums, formula: `a majority of ${count}: ${majorityOf(count)}` };
}
