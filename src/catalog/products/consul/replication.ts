import { choice, type SettingValues } from '../../../engines/protocols/settings.ts';
import { fact } from '../../../kernel/fact.ts';
import type { Replication } from '../replication.ts';
import { sameAs } from '../settings.ts';
import { majorityRules, withLocalReads } from '../voting.ts';
import { PRE_VOTE_SINCE } from './elections.ts';

const SOURCE = 'https://developer.hashicorp.com/consul/api-docs/features/consistency';

/** The HTTP API selects a mode with a query parameter that needs no value, and the clients with a boolean. */
function selects(consistency: string): (value: string) => SettingValues {
  return (value) => (/^(?:false|0|no|off)$/i.test(value) ? {} : { consistency });
}

export const replication: Replication = {
  settings: [
    choice('consistency', ['default', 'consistent', 'stale'])(
      'is the read mode: from the leader, with confirmed leadership, or from any server',
    ),
  ],
  spellings: {
    stale: selects('stale'),
    allow_stale: selects('stale'),
    consistent: selects('consistent'),
    require_consistent: selects('consistent'),
    consistency_mode: sameAs('consistency'),
  },
  roles: { client: { votes: 0, holdsData: false }, read_replica: { votes: 0 } },
  rules: (members, { consistency }) =>
    consistency === 'stale'
      ? withLocalReads(majorityRules(members), members)
      : { ...majorityRules(members), servesStaleReads: true },
  forwardsReads: true,
  consistency: ({ consistency }) => ({
    replication: 'consensus',
    reads: consistency === 'stale' ? 'any' : consistency === 'consistent' ? 'confirmed' : 'leader',
  }),
  readBehavior: ({ consistency }) =>
    consistency === 'consistent'
      ? fact(SOURCE, 'Each HTTP read must request the consistent mode. DNS queries use the stale mode by default.')
      : undefined,
  simulation: ({ consistency }) => ({
    protocol: 'raft',
    preVoteSince: PRE_VOTE_SINCE,
    settings: {
      pre_vote: true,
      check_quorum: true,
      reads: consistency === 'stale' ? 'local' : consistency === 'consistent' ? 'read_index' : 'lease',
    },
  }),
  reconfiguration: { catchesUpFirst: true },
  voterRemoval: {
    fact: fact(
      'https://developer.hashicorp.com/consul/docs/manage/scale/autopilot',
      'If servers fail one at a time, autopilot removes them from the voters by default.',
    ),
    votersMin: 2,
  },
  facts: [
    fact(
      SOURCE,
      'The Raft leader serves default reads, and first confirms its leadership with a quorum for consistent reads. Any server serves stale reads.',
    ),
  ],
};
