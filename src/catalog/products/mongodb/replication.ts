/**
 * MongoDB replica sets. Arbiters vote, but cannot acknowledge: a set of two data members and an arbiter elects a
 * primary with one data member down, and then cannot acknowledge `w: "majority"`.
 */

import type { PartialReplicationConfig } from '../../../engines/consistency/guarantees/replication-config.ts';
import { choice, flag, integer, type SettingValue, type SettingValues } from '../../../engines/protocols/settings.ts';
import { fact } from '../../../kernel/fact.ts';
import { fail, renderReceived } from '../../../kernel/failure.ts';
import { OFF, ON } from '../configuration.ts';
import { byDefault, usually } from '../likely-values.ts';
import type { Member, OpenSetting, ProductRules, Replication } from '../replication.ts';
import { sameAs } from '../settings.ts';
import {
  atLeast,
  candidates,
  copyConditions,
  dataHolders,
  groupOf,
  hasMajority,
  inSync,
  majorityOf,
  majorityVote,
  running,
  STOPS,
  voters,
} from '../voting.ts';
import { listArbiters } from './layout.ts';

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
    flag('causalConsistency', false)('runs the operations in a causally consistent client session'),
    integer('arbiters', 0, [0, 6])('is the number of members that vote without data, unless the nodes have that role'),
  ],
  suggestedValues: { w: ['majority'] },
  impliedByName: { psa: { arbiters: 1 } },
  layoutSettings: ['arbiters'],
  layoutRules: [listArbiters],
  writeQuorumSetting: 'w',
  spellings: {
    arbiter: (value) => ({ arbiters: ON.test(value) ? 1 : OFF.test(value) ? 0 : value }),
    writeConcern: sameAs('w'),
    'writeConcern.w': sameAs('w'),
    defaultWriteConcern: sameAs('w'),
    causallyConsistent: sameAs('causalConsistency'),
    readConcernLevel: sameAs('readConcern'),
  },
  releases: [
    {
      release: '3.4',
      source: 'https://www.mongodb.com/docs/v3.4/release-notes/3.4/',
      adds: ['readConcern=linearizable'],
    },
  ],
  olderDefaults: { before: '5.0', settings: { w: 1 }, renamed: ['slaveDelay', 'secondaryDelaySecs'] },
  releaseNames: ['psmdb'],
  assumedDefaults: [{ name: 'w', isSetByRelease: true }],
  alternatives: [{ settings: { w: 'majority' } }],
  roles: { hidden: { canLead: false }, delayed: { canLead: false } },
  recommended: { w: 'majority' },
  rules,
  consistency,
  replicationModes: { asynchronous: { w: 1 } },
  simulation: ({ w, readConcern }, nodes) => ({
    protocol: 'raft',
    settings: {
      pre_vote: true,
      check_quorum: true,
      // Above a majority, the model delays the commit, so a new leader's local reads would be stale.
      reads: readConcern === 'linearizable' || Number(w) > majorityOf(nodes) ? 'log' : 'local',
      ...(Number(w) >= 0 && Number(w) !== majorityOf(nodes) && { write_copies: Math.max(1, Number(w)) }),
    },
    mechanisms: () => ({ timers: 'mongodb' }),
    differs: `the primary serves all reads, from committed data${Number(w) === 0 ? ', and w=0 runs as w=1, which loses fewer writes' : ''}`,
  }),
  reconfiguration: { catchesUpFirst: true, keepsLeader: true },
  facts: [
    fact(
      'https://www.mongodb.com/docs/manual/reference/write-concern/',
      'A write waits for w members with data. An arbiter votes, but cannot acknowledge a write.',
    ),
  ],
};

function consistency(settings: SettingValues, replicas: number): Omit<PartialReplicationConfig, 'replicas'> {
  const { w, readConcern, readPreference, causalConsistency } = settings;
  const isConfirmed = readConcern === 'linearizable' && readPreference === 'primary';
  return {
    replication: w === 'majority' || w === 'default' ? 'consensus' : numericMode(Number(w), replicas),
    writeQuorum: Number(w) > 1 ? Number(w) : undefined,
    reads: isConfirmed ? 'confirmed' : String(readPreference).startsWith('primary') ? 'leader' : 'any',
    // secondaryPreferred uses the primary only while no secondary is available.
    readsSkipLeader: String(readPreference).startsWith('secondary'),
    stickySessions: causalConsistency === true,
    productHazard: hazardOf(settings, replicas),
  };
}

function hazardOf(
  { w, readConcern, readPreference, causalConsistency }: SettingValues,
  replicas: number,
): PartialReplicationConfig['productHazard'] {
  if (Number(w) === 0) return { because: 'w: 0 returns before any member has applied the write', needsFault: false };
  const isMinorityWrite = Number(w) < majorityOf(replicas);
  const readsCommitted = readConcern === 'majority' || readConcern === 'snapshot';
  if (causalConsistency !== true) {
    // With a smaller w, replication lag already explains a stale read from a secondary.
    if (readsCommitted && Number(w) >= replicas && !String(readPreference).startsWith('primary')) {
      const because = `a secondary serves readConcern ${readConcern} from its majority commit point, which lags behind the primary's`;
      return { because, needsFault: false };
    }
    const because = `readConcern ${readConcern} returns only writes that a majority has, which w: ${w} does not wait for`;
    return readsCommitted && isMinorityWrite ? { because, needsFault: false } : undefined;
  }
  return isMinorityWrite || readConcern === 'local' || readConcern === 'available'
    ? { because: 'a causal session survives a failover only with majority read and write concerns', needsFault: true }
    : undefined;
}

/** A numeric write concern waits until that many members have applied the write. */
function numericMode(w: number, replicas: number): 'asynchronous' | 'semi_synchronous' | 'synchronous' {
  if (w > 1) return w < replicas ? 'semi_synchronous' : 'synchronous';
  return 'asynchronous';
}

function rules(members: readonly Member[], { w, readConcern, readPreference }: SettingValues): ProductRules {
  const voting = voters(members);
  const holders = dataHolders(members);
  const acknowledging = dataHolders(voting);
  const majority = Math.min(majorityOf(voting.length), acknowledging.length);
  const hasArbiter = acknowledging.length < voting.length;
  // The default is w: 1 where a majority would need every data member (reference/mongodb-defaults).
  const isImplicitlyOne = hasArbiter && acknowledging.length <= majorityOf(voting.length);
  const level = w === 'default' ? (isImplicitlyOne ? 1 : 'majority') : w;
  const [acks, ackers] = level === 'majority' ? [majority, acknowledging] : [countOf(level), holders];
  const isLinearizable = readConcern === 'linearizable';
  const readsNeedPrimary = readPreference === 'primary' || isLinearizable;
  const election = [majorityVote(members), atLeast(STOPS, 1, candidates(acknowledging))];
  const conditions = [
    ...(readsNeedPrimary
      ? election
      : [
          ...election.map((condition) => ({ ...condition, effects: ['stops_writes'] as const })),
          atLeast(['stops_reads'], 1, holders),
        ]),
    atLeast(['stops_writes'], acks, ackers),
    ...(isLinearizable ? [atLeast(['stops_reads'], majority, acknowledging)] : []),
    ...copyConditions(holders, acks, ackers),
  ];
  const needsAll = hasArbiter && majority === acknowledging.length;
  const hasCandidate = running(candidates(acknowledging)).length > 0;
  const waiting =
    missingAcks(`w: ${String(level)}`, acks, ackers) ??
    (isLinearizable ? missingAcks('readConcern linearizable', majority, acknowledging) : undefined);
  return {
    groups: [groupOf('', 'replica set', members, conditions)],
    formula: `a primary needs ${majorityOf(voting.length)} of ${voting.length} votes, and w: ${String(level)} needs ${acks} of ${ackers.length} data members`,
    scope: w === 'default' ? [`w=${String(level)}, the default for these members since MongoDB 5.0`] : [],
    openSettings: [openWriteConcern(isImplicitlyOne)],
    // Reads from secondaries are stale by choice, so their quorums need not intersect those of writes.
    ...(readsNeedPrimary
      ? {}
      : {
          isLed: true,
          layout: `a primary needs ${majorityOf(voting.length)} votes, and reads from a secondary may be stale`,
        }),
    outageNote:
      hasMajority(voting) && (hasCandidate || waiting !== undefined)
        ? waiting
        : secondaryReads(members, readsNeedPrimary, isLinearizable),
    requires: [
      {
        isMet: !isLinearizable || String(readPreference).startsWith('primary'),
        missing: 'Only the primary serves readConcern linearizable, so a read that is routed to a secondary fails',
        remedy: 'set readPreference to primary',
      },
    ],
    remarks: [
      ...(needsAll
        ? [
            `An arbiter cannot acknowledge, so w: "majority" needs all ${acknowledging.length} data members: with one down such writes wait until it is back, and majority reads return old data. Replace the arbiter with a data member.`,
          ]
        : []),
      ...(level === 'majority' || Number(level) >= majority
        ? []
        : [`w: ${String(level)} acknowledges writes that a failover can roll back.`]),
    ],
  };
}

function openWriteConcern(isImplicitlyOne: boolean): OpenSetting {
  if (isImplicitlyOne) return { name: 'w', assumed: byDefault(1), other: usually('majority') };
  return {
    name: 'w',
    assumed: { value: 'majority', origin: 'the default since MongoDB 5.0' },
    other: { value: 1, origin: 'the default before 5.0' },
    isSetByRelease: true,
    decidesOnlyWriteLoss: true,
  };
}

function missingAcks(concern: string, acks: number, ackers: readonly Member[]): string | undefined {
  const available = running(inSync(ackers)).length;
  if (available === 0 || available >= acks) return undefined;
  return `A majority can still vote, but ${concern} waits for ${acks} data members and only ${available} can acknowledge.`;
}

function secondaryReads(
  members: readonly Member[],
  readsNeedPrimary: boolean,
  isLinearizable: boolean,
): string | undefined {
  if (isLinearizable || dataHolders(running(members)).length === 0) return undefined;
  return readsNeedPrimary
    ? 'There is no primary, but readPreference=secondaryPreferred still reads from a secondary, possibly stale data.'
    : 'There is no primary, so reads need a secondary that is not hidden, and may be stale.';
}

function countOf(level: SettingValue | undefined): number {
  const count = Number(level);
  if (Number.isInteger(count) && count >= 0 && count <= MEMBERS_MAX) return Math.max(1, count);
  return fail('input/invalid', {
    message: 'the write concern is invalid, or a custom one, which is not modeled',
    path: 'settings.w',
    received: renderReceived(level),
    expected: '"majority", or a number of members',
    nextStep: 'Pass {"settings":{"w":"majority"}}.',
  });
}
