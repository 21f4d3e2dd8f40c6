import { integer } from '../../../engines/protocols/settings.ts';
import { allOf } from '../../../engines/quorum/expressions/expression.ts';
import { withDataHolder } from '../../../engines/quorum/witness.ts';
import type { Replication } from '../replication.ts';
import { anyOfMembers, dataHolders, majorityOf, voters } from '../voting.ts';

const SENTINELS_MAX = 50;

export const replication: Replication = {
  witness: 'Sentinel without a Redis server',
  settings: [
    integer('quorum', 2, [1, SENTINELS_MAX])('is the number of Sentinels that must see the master as down'),
    integer('min-replicas-to-write', 0, [0, SENTINELS_MAX])(
      'is the number of replicas that the master needs to accept writes',
    ),
  ],
  quorums: (members, { quorum, 'min-replicas-to-write': minReplicas }) => {
    const sentinels = voters(members);
    const needed = Math.min(sentinels.length, Math.max(majorityOf(sentinels.length), Number(quorum)));
    const servers = dataHolders(members);
    const failover = withDataHolder(
      anyOfMembers(needed, sentinels),
      servers.map(({ index }) => index),
    );
    const serversNeeded = Number(minReplicas) + 1;
    return {
      reads: failover,
      writes:
        serversNeeded === 1
          ? failover
          : allOf([failover, anyOfMembers(Math.min(serversNeeded, servers.length), servers)]),
      isLed: true,
      formula: `a failover needs the votes of ${needed} of ${sentinels.length} Sentinels`,
      assumes: [
        'Each node runs a Sentinel, and a Redis server unless it is a witness; the master is among the nodes that are down.',
      ],
      remarks: [
        'quorum only sets how many Sentinels must see the master as down: the failover needs the votes of a majority of all Sentinels ever seen.',
        `Replication is asynchronous: a failover loses writes that no replica had${Number(minReplicas) === 0 ? '; min-replicas-to-write limits how many' : ''}.`,
      ],
    };
  },
  consistency: () => ({ replication: 'asynchronous', reads: 'leader' }),
  simulation: () => ({ protocol: 'primary-backup', settings: { mode: 'asynchronous' } }),
  source: 'https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/',
};
