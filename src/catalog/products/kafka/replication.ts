import { choice, flag, integer } from '../../../engines/protocols/settings.ts';
import { choose, type Expression } from '../../../engines/quorum/expressions/expression.ts';
import type { Member, Replication } from '../replication.ts';
import { anyOfMembers, dataHolders } from '../voting.ts';

const REPLICAS_MAX = 50;

/** Where the replicas of a partition are apart: at sites if there are enough, else on brokers. */
function placesOf(brokers: readonly Member[], replicas: number): readonly (readonly Member[])[] {
  const sites = [...new Set(brokers.map(({ site }) => site))];
  if (sites.length < Math.max(2, replicas)) return brokers.map((broker) => [broker]);
  return sites.map((site) => brokers.filter((broker) => broker.site === site));
}

function allUp(place: readonly Member[]): Expression {
  return anyOfMembers(place.length, place);
}

export const replication: Replication = {
  settings: [
    choice('acks', ['all', '1', '0'])('says how many replicas acknowledge a record: all in sync, the leader, none'),
    integer('min.insync.replicas', 1, [1, REPLICAS_MAX])('is how many must be in sync for acks=all'),
    integer('replication.factor', 0, [0, REPLICAS_MAX])('is how many brokers have each partition, 0 for all'),
    flag('unclean.leader.election.enable', false)('lets a replica lead that is not in sync'),
  ],
  quorums: (members, { acks, 'min.insync.replicas': least, 'replication.factor': factor }) => {
    const brokers = dataHolders(members);
    const replicas = Math.min(brokers.length, Number(factor) || brokers.length);
    const needed = acks === 'all' ? Number(least) : 1;
    const places = placesOf(brokers, replicas);
    // Each place where a broker is down may have a replica of the same partition.
    const upWith = (copies: number): Expression => choose(places.length - replicas + copies, places.map(allUp));
    return {
      reads: upWith(1),
      writes: upWith(Math.min(needed, replicas)),
      isLed: true,
      formula: `acks=${String(acks)}: ${needed} of ${replicas} replicas in sync`,
      remarks: [
        ...(needed === 1 && replicas > 1
          ? [
              'A record may be on one replica alone when it is acknowledged: acks=all with min.insync.replicas=2 ends that.',
            ]
          : []),
        ...(needed > 1 && needed >= replicas
          ? ['min.insync.replicas needs every replica, so producers fail whenever one is down: add a replica.']
          : []),
      ],
      assumes: [
        'The leader is a replica that is in sync, so it has every record that acks=all acknowledged.',
        'A majority of the controllers is up.',
        Number(factor) === 0
          ? 'Every broker has a replica of each partition; else give replication.factor.'
          : places.length === brokers.length
            ? 'Every partition has to go on, whichever brokers have it.'
            : 'Every partition has to go on, and has its replicas at different sites, as with broker.rack.',
      ],
    };
  },
  simulation: ({ 'min.insync.replicas': least, 'unclean.leader.election.enable': unclean }) => ({
    protocol: 'isr-log',
    settings: { min_isr: Number(least), unclean_election: unclean === true },
  }),
  source: 'https://kafka.apache.org/41/documentation.html#topicconfigs_min.insync.replicas',
};
