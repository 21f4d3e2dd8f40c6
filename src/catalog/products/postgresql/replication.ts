/**
 * Streaming replication. The first node is the primary.
 */
import { choice, integer, type SettingValues } from '../../../engines/protocols/settings.ts';
import { allOf, type Expression, node } from '../../../engines/quorum/expressions/expression.ts';
import type { Replication } from '../replication.ts';
import { anyOfMembers, dataHolders } from '../voting.ts';

export const STANDBYS_MAX = 49;

export const replication: Replication = {
  settings: [
    integer('num_sync', 0, [0, STANDBYS_MAX])('is the number in synchronous_standby_names, e.g. 1 for "ANY 1 (*)"'),
    choice('synchronous_commit', ['on', 'remote_apply', 'remote_write', 'local', 'off'])(
      'determines when a commit returns',
    ),
  ],
  quorums: (members, settings) => {
    const [primary, ...standbys] = dataHolders(members);
    const acks = syncStandbys(settings);
    const first = node(primary?.index ?? 0);
    const writes: Expression =
      acks === 0 || standbys.length === 0
        ? first
        : allOf([first, anyOfMembers(Math.min(acks, standbys.length), standbys)]);
    return {
      reads: first,
      writes,
      isLed: true,
      formula: `the primary${acks === 0 ? '' : ` and ${acks} of ${standbys.length} standbys`}`,
      assumes: ['The first node is the primary.'],
      remarks: [
        'PostgreSQL has no automatic failover: without Patroni or another manager, losing the primary stops writes until an operator intervenes.',
        ...(acks === 0 ? ['Replication is asynchronous: a promoted standby may lack the last commits.'] : []),
      ],
    };
  },
  consistency: (settings) => ({
    replication: syncStandbys(settings) === 0 ? 'asynchronous' : 'semi_synchronous',
    reads: 'leader',
  }),
  simulation: (settings, nodes) => ({
    protocol: 'primary-backup',
    settings: { ...acknowledgedBy(syncStandbys(settings), nodes), failover: 'manual' },
  }),
  source: 'https://www.postgresql.org/docs/18/warm-standby.html#SYNCHRONOUS-REPLICATION',
};

function syncStandbys({ num_sync: count, synchronous_commit: commit }: SettingValues): number {
  return commit === 'local' || commit === 'off' ? 0 : Number(count);
}

/** Returns the simulator's settings for this number of synchronous standbys. */
export function acknowledgedBy(standbys: number, nodes: number) {
  return standbys === 0
    ? { mode: 'asynchronous' }
    : { mode: 'semi_synchronous', acks: Math.min(standbys, Math.max(1, nodes - 1)) };
}
