import { choice } from '../../../engines/protocols/settings.ts';
import type { Replication } from '../replication.ts';
import { majorityQuorums } from '../voting.ts';

export const replication: Replication = {
  settings: [
    choice('consistency', ['default', 'consistent', 'stale'])(
      'is the read mode: from the leader, with confirmed leadership, or from any server',
    ),
  ],
  quorums: majorityQuorums,
  consistency: ({ consistency }) => ({
    replication: 'consensus',
    reads: consistency === 'stale' ? 'any' : consistency === 'consistent' ? 'confirmed' : 'leader',
  }),
  simulation: ({ consistency }) => ({
    protocol: 'raft',
    settings: {
      pre_vote: true,
      check_quorum: true,
      reads: consistency === 'stale' ? 'local' : consistency === 'consistent' ? 'read_index' : 'lease',
    },
  }),
  source: 'https://developer.hashicorp.com/consul/api-docs/features/consistency',
};
