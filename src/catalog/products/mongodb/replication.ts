/**
 * MongoDB replica sets. Arbiters vote, but cannot acknowledge: a set of two data members and an arbiter elects a
 * primary with one data member down, and then cannot acknowledge `w: "majority"`.
 */

import { choice, type SettingValue, type SettingValues } from '../../../engines/protocols/settings.ts';
import { allOf } from '../../../engines/quorum/expressions/expression.ts';
import { fail, renderReceived } from '../../../kernel/failure.ts';
import type { Member, ProductQuorums, Replication } from '../replication.ts';
import { anyOfMembers, dataHolders, majorityOf, majorityOfVotes, voters } from '../voting.ts';

const MEMBERS_MAX = 50;

export const replication: Replication = {
  votersMax: 7,
  witness: 'arbiter',
  settings: [
    {
      name: 'w',
      kind: 'text',
      default: 'default',
      form: '"majority", or a number of members',
      description: 'is the write concern',
    },
    choice('readConcern', ['local', 'available', 'majority', 'linearizable', 'snapshot'])('is the read concern'),
    choice('readPreference', ['primary', 'primaryPreferred', 'secondary', 'secondaryPreferred', 'nearest'])(
      'selects the members that serve reads',
    ),
  ],
  quorums,
  consistency: ({ w, readConcern, readPreference }) => ({
    replication:
      w === 'majority' || w === 'default' ? 'consensus' : Number(w) > 1 ? 'semi_synchronous' : 'asynchronous',
    reads: readPreference !== 'primary' ? 'any' : readConcern === 'linearizable' ? 'confirmed' : 'leader',
  }),
  simulation: ({ readConcern }) => ({
    protocol: 'raft',
    settings: { pre_vote: true, check_quorum: true, reads: readConcern === 'linearizable' ? 'log' : 'local' },
    differs: 'writes are acknowledged by a majority, whatever w is',
  }),
  source: 'https://www.mongodb.com/docs/manual/reference/write-concern/',
};

function quorums(members: readonly Member[], { w }: SettingValues): ProductQuorums {
  const elected = majorityOfVotes(members);
  const voting = voters(members);
  const holders = dataHolders(members);
  const acknowledging = dataHolders(voting);
  const majority = Math.min(majorityOf(voting.length), acknowledging.length);
  const hasArbiter = acknowledging.length < voting.length;
  // The default is w: 1 where a majority would need every data member (reference/mongodb-defaults).
  const isImplicitlyOne = hasArbiter && acknowledging.length <= majorityOf(voting.length);
  const level = w === 'default' ? (isImplicitlyOne ? 1 : 'majority') : w;
  const acks =
    level === 'majority'
      ? anyOfMembers(majority, acknowledging)
      : anyOfMembers(countOf(level, holders.length), holders);
  const needsAll = hasArbiter && majority === acknowledging.length;
  return {
    reads: elected,
    writes: allOf([elected, acks]),
    formula: `a primary needs ${majorityOf(voting.length)} of ${voting.length} votes, w: ${String(level)} ${level === 'majority' ? majority : ''} data members`,
    remarks: [
      ...(needsAll
        ? [
            `An arbiter cannot acknowledge, so w: "majority" needs all ${acknowledging.length} data members: with one down such writes wait until it is back. Replace the arbiter with a data member.`,
          ]
        : []),
      ...(level === 'majority' || Number(level) >= majority
        ? []
        : [`w: ${String(level)} acknowledges writes that a failover can roll back.`]),
    ],
  };
}

function countOf(level: SettingValue | undefined, holders: number): number {
  const count = Number(level);
  if (Number.isInteger(count) && count >= 1 && count <= Math.min(holders, MEMBERS_MAX)) return count;
  return fail('input/invalid', {
    message: 'these members cannot acknowledge this write concern',
    path: 'settings.w',
    received: renderReceived(level),
    expected: `"majority", or 1 to ${holders}, the members that hold data`,
    nextStep: 'Pass {"settings":{"w":"majority"}}.',
  });
}
