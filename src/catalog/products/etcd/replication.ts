import { choice } from '../../../engines/protocols/settings.ts';
import type { Replication } from '../replication.ts';
import { majorityQuorums } from '../voting.ts';

export const replication: Replication = {
  settings: [
    choice('consistency', ['l', 's'])(
      'is the read mode: l is linearizable, s is serializable and served by any member',
    ),
  ],
  quorums: majorityQuorums,
  consistency: ({ consistency }) => ({
    replication: 'consensus',
    reads: consistency === 's' ? 'any' : 'confirmed',
  }),
  simulation: ({ consistency }) => ({
    protocol: 'raft',
    settings: { pre_vote: true, check_quorum: true, reads: consistency === 's' ? 'local' : 'read_index' },
  }),
  source: 'https://etcd.io/docs/v3.6/learning/api_guarantees/',
};
