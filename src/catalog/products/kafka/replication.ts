import { choice, flag, integer } from '../../../engines/protocols/settings.ts';
import { choose, type Expression } from '../../../engines/quorum/expressions/expression.ts';
import type { Member, Replication } from '../replication.ts';
import { anyOfMembers, dataHolders } from '../voting.ts';

const REPLICAS_MAX = 50;

/**
 * Returns the failure domains across which a partition's replicas are spread: sites if there are enough, or else
 * brokers.
 */
function failureDomainsOf(brokers: readonly Member[], replicas: number): readonly (readonly Member[])[] {
  const sites = [...new Set(brokers.map(({ site }) => site))];
  if (sites.length < Math.max(2, replicas)) return brokers.map((broker) => [broker]);
  return sites.map((site) => brokers.filter((broker) => broker.site === site));
}

function allUp(domain: readonly Member[]): Expression {
  return anyOfMembers(domain.length, domain);
}

export const replication: Replication = {
  settings: [
    choice('acks', ['all', '1', '0'])(
      'is the replicas that must acknowledge a record: all in sync, the leader, or none',
    ),
    integer('min.insync.replicas', 1, [1, REPLICAS_MAX])('is the minimum number of in-sync replicas for acks=all'),
    integer('replication.factor', 0, [0, REPLICAS_MAX])(
      'is the number of replicas per partition, or 0 for all brokers',
    ),
    flag('unclean.leader.election.enable', false)('allows an out-of-sync replica to become leader'),
  ],
  quorums: (members, { acks, 'min.insync.replicas': minIsr, 'replication.factor': factor }) => {
    const brokers = dataHolders(members);
    const replicas = Math.min(brokers.length, Number(factor) || brokers.length);
    const needed = acks === 'all' ? Number(minIsr) : 1;
    const domains = failureDomainsOf(brokers, replicas);
    // Every failure domain with a failed broker may hold a replica of the same partition.
    const availableWith = (count: number): Expression => choose(domains.length - replicas + count, domains.map(allUp));
    return {
      reads: availableWith(1),
      writes: availableWith(Math.min(needed, replicas)),
      isLed: true,
      formula: `acks=${String(acks)}: ${needed} of ${replicas} replicas in sync`,
      remarks: [
        ...(needed === 1 && replicas > 1
          ? [
              'A record may be acknowledged while on only one replica; acks=all with min.insync.replicas=2 prevents that.',
            ]
          : []),
        ...(needed > 1 && needed >= replicas
          ? ['min.insync.replicas needs every replica, so producers fail whenever one is down: add a replica.']
          : []),
      ],
      assumes: [
        'The leader is an in-sync replica, so it has every record that acks=all acknowledged.',
        'A majority of the controllers is up.',
        Number(factor) === 0
          ? 'Every broker has a replica of each partition; otherwise set replication.factor.'
          : domains.length === brokers.length
            ? 'Every partition must stay available, whichever brokers hold it.'
            : 'Every partition must stay available, and has its replicas at different sites, as with broker.rack.',
      ],
    };
  },
  simulation: ({ 'min.insync.replicas': minIsr, 'unclean.leader.election.enable': unclean }) => ({
    protocol: 'isr-log',
    settings: { min_isr: Number(minIsr), unclean_election: unclean === true },
  }),
  source: 'https://kafka.apache.org/41/documentation.html#topicconfigs_min.insync.replicas',
};
