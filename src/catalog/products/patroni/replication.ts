import { choice, flag, integer } from '../../../engines/protocols/settings.ts';
import { allOf } from '../../../engines/quorum/expressions/expression.ts';
import { acknowledgedBy, STANDBYS_MAX } from '../postgresql/replication.ts';
import type { Replication } from '../replication.ts';
import { anyOfMembers, dataHolders, majorityOf, majorityOfVotes, voters } from '../voting.ts';

export const replication: Replication = {
  witness: 'member of the store without PostgreSQL',
  settings: [
    choice('synchronous_mode', ['off', 'on', 'quorum'])('restricts failover to standbys that have every commit'),
    flag('synchronous_mode_strict', false)('blocks writes while no standby is synchronous'),
    integer('synchronous_node_count', 1, [1, STANDBYS_MAX])('is the number of synchronous standbys'),
  ],
  /** The store that holds the leader key (etcd, Consul, ZooKeeper) usually runs on the same machines. */
  quorums: (members, { synchronous_mode: mode, synchronous_mode_strict: isStrict, synchronous_node_count: count }) => {
    const leaderQuorum = majorityOfVotes(members);
    const holders = dataHolders(members);
    const nodesNeeded = mode === 'off' || isStrict !== true ? 1 : Math.min(holders.length, Number(count) + 1);
    const votes = voters(members).length;
    return {
      reads: leaderQuorum,
      writes: nodesNeeded === 1 ? leaderQuorum : allOf([leaderQuorum, anyOfMembers(nodesNeeded, holders)]),
      formula: `the leader key needs ${majorityOf(votes)} of ${votes} members of the store${nodesNeeded === 1 ? '' : `, a write ${nodesNeeded} PostgreSQL nodes`}`,
      assumes: [
        'Each node also runs a member of the store that holds the leader key (etcd, Consul, ZooKeeper); if the store runs elsewhere, analyze it separately.',
      ],
      remarks: [
        mode === 'off'
          ? 'Replication is asynchronous: a failover may lose the last commits, up to maximum_lag_on_failover.'
          : 'Only a synchronous standby is promoted: if it fails together with the primary, there is no automatic failover.',
      ],
    };
  },
  consistency: ({ synchronous_mode: mode }) => ({
    replication: mode === 'off' ? 'asynchronous' : 'semi_synchronous',
    reads: 'leader',
  }),
  simulation: (
    { synchronous_mode: mode, synchronous_mode_strict: isStrict, synchronous_node_count: count },
    nodes,
  ) => ({
    protocol: 'primary-backup',
    settings: {
      ...acknowledgedBy(mode === 'off' ? 0 : Number(count), nodes),
      ...(mode !== 'off' && isStrict !== true ? { fallback_ms: FALLBACK_MS, promote: 'synchronous' } : {}),
    },
  }),
  source: 'https://patroni.readthedocs.io/en/latest/replication_modes.html',
};

/**
 * Patroni drops a synchronous standby in its next loop iteration. The simulation uses a much shorter loop than the real
 * 10 s.
 */
const FALLBACK_MS = 500;
