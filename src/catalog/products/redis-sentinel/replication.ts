import { integer } from '../../../engines/protocols/settings.ts';
import { fact } from '../../../kernel/fact.ts';
import { plural } from '../../../kernel/format.ts';
import { singleServiceNode } from '../layout.ts';
import { redisConsistency, WAIT } from '../redis/consistency.ts';
import type { Member, Replication } from '../replication.ts';
import { sameAs } from '../settings.ts';
import {
  asynchronousCopies,
  atLeast,
  candidates,
  dataHolders,
  groupOf,
  leaderOrAtLeast,
  majorityOf,
  running,
  STOPS,
  serviceVoters,
} from '../voting.ts';
import { simulation } from './simulation.ts';
import { sentinelSwitchover } from './switchover.ts';

const SOURCE = 'https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/';

const SENTINELS_MAX = 50;

export const replication: Replication = {
  witness: 'Sentinel without a Redis server',
  settings: [
    integer('quorum', 2, [1, SENTINELS_MAX])('is the number of Sentinels that must see the master as down'),
    integer('min-replicas-to-write', 0, [0, SENTINELS_MAX])(
      'is the number of replicas that the master needs to accept writes',
    ),
    integer('sentinels', 0, [0, SENTINELS_MAX])('is the total number of Sentinels, or 0 for those on the nodes'),
    WAIT,
  ],
  spellings: {
    wait_replicas: sameAs('wait'),
    'min-slaves-to-write': sameAs('min-replicas-to-write'),
    sentinel_count: sameAs('sentinels'),
  },
  roles: { sentinel: { holdsData: false } },
  layoutRules: [
    (layout) => (layout.settings.sentinels ? undefined : singleServiceNode('prevents any failover')(layout)),
  ],
  partitionedAs: { id: 'redis-cluster', nodesMin: 3 },
  separateService: {
    role: 'sentinel',
    servers: ['master', 'replica'],
    count: ({ sentinels }, servers) => Number(sentinels) || servers,
    describe: (servers, count) =>
      `${plural(servers, 'Redis server')} (n1 is the master) and ${count} Sentinels, which fail separately`,
  },
  recommended: { quorum: 2 },
  rules: (members, { quorum, 'min-replicas-to-write': minReplicas, sentinels: given }) => {
    const hasListedSentinels = members.some(({ runsService }) => runsService === true);
    const sentinels = hasListedSentinels ? serviceVoters(members) : sentinelsAmong(members, Number(given));
    const total = Math.max(sentinels.length, Number(given));
    const elsewhere = total - sentinels.length;
    const needed = Math.min(total, Math.max(majorityOf(total), Number(quorum)));
    const master = members.find(({ isLeader }) => isLeader === true);
    // A Sentinel votes even if the server next to it is behind.
    const others = sentinels.filter((each) => each !== master).map((each) => ({ ...each, state: 'up' as const }));
    const servers = dataHolders(members);
    const cannotFailOver = running(sentinels).length + elsewhere < needed;
    const isPlaced = elsewhere === 0 || hasListedSentinels || sentinels.length === members.length;
    const conditions = [
      ...(needed > elsewhere ? [leaderOrAtLeast(STOPS, master, needed - elsewhere, others)] : []),
      atLeast(STOPS, 1, candidates(servers)),
      atLeast(['stops_writes'], Number(minReplicas) + 1, servers),
      atLeast(['loses_data'], 1, servers),
      asynchronousCopies(servers),
    ];
    return {
      groups: [groupOf('', 'cluster', members, conditions)],
      ...(elsewhere === 0
        ? { quorumGroup: groupOf('', 'Sentinel quorum', [], [atLeast(STOPS, needed, sentinels)]) }
        : { quorumSize: needed }),
      isLed: true,
      formula: `a failover needs the votes of ${needed} of ${total} Sentinels`,
      layout: `a failover needs ${needed} of ${total} Sentinels`,
      extent: master === undefined && cannotFailOver ? 'if the master is down' : undefined,
      outageNote: cannotFailOver
        ? `Too few Sentinels are up for a failover${master?.state === 'down' ? '' : ', but that alone does not stop a running master'}.`
        : undefined,
      servesStaleReads: true,
      scope: [
        sentinels.length === members.length ? 'each Redis server also runs a Sentinel' : '',
        sentinels.length > 0 && sentinels.every(({ holdsData }) => !holdsData)
          ? 'the Redis servers run no Sentinel (otherwise use roles such as "master+sentinel")'
          : '',
        elsewhere > 0 ? `${plural(elsewhere, 'more Sentinel')} elsewhere ${elsewhere === 1 ? 'stays' : 'stay'} up` : '',
      ],
      requires: [
        {
          isMet: Number(quorum) <= total || members.length === 1,
          missing: `quorum ${quorum} exceeds the ${plural(total, 'Sentinel')}, so no failover ever starts`,
          remedy: 'lower quorum, or add Sentinels',
        },
        {
          isMet: given === 0 || (Number(given) >= sentinels.length && isPlaced),
          missing: `The answer depends on which nodes run the ${plural(Number(given), 'Sentinel')}`,
          remedy: 'list the nodes with roles such as "master+sentinel" and "replica"',
        },
      ],
      assumes: [
        `${sentinels.length === members.length ? 'Each node runs a Sentinel, and a Redis server unless it is a witness' : `${sentinels.length} nodes run a Sentinel`}${master === undefined ? '. The master is among the nodes that are down' : ''}.`,
      ],
    };
  },
  unmodeledEffects: ['wait'],
  ...redisConsistency,
  simulation,
  switchover: (named) => `Before you stop the primary, replace it: ${sentinelSwitchover(named)}`,
  continuingForks: ['Valkey'],
  releases: [
    {
      release: '7.0',
      adds: ['shutdown-timeout', 'shutdown-on-sigterm'],
      source: 'https://github.com/redis/redis/blob/7.0/redis.conf',
    },
  ],
  facts: [
    fact(
      SOURCE,
      'quorum only sets how many Sentinels must see the master as down: the failover needs the votes of a majority of all Sentinels.',
    ),
    fact(SOURCE, 'Replication is asynchronous: a failover loses writes that the promoted replica lacks.'),
  ],
};

/**
 * The members that run one of `count` Sentinels, where 0 is an unknown count. If there are too few Sentinels for every
 * node, only the dedicated ones are known. The others are then taken to stay up, so that a violation is certain.
 */
function sentinelsAmong(members: readonly Member[], count: number): readonly Member[] {
  if (count === members.length) return members;
  if (count === 0 || count > members.length) return serviceVoters(members);
  return members.filter(({ holdsData }) => !holdsData);
}
