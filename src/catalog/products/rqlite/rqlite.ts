/** rqlite's own messages. Its Raft messages come from hashicorp/raft. */

import { choice } from '../../../engines/protocols/settings.ts';
import { fact } from '../../../kernel/fact.ts';
import type { Product } from '../product.ts';
import { sameAs } from '../settings.ts';
import { majorityRules, withLocalReads } from '../voting.ts';

export const rqlite: Product = {
  title: 'rqlite',
  replication: {
    rules: (members, { level }) =>
      level === 'none'
        ? withLocalReads(majorityRules(members), members)
        : { ...majorityRules(members), servesStaleReads: true },
    protocol: 'raft',
    facts: [
      fact(
        'https://rqlite.io/docs/clustering/general-guidelines/',
        'rqlite uses Raft, and needs a majority of its voting nodes.',
      ),
    ],
    // https://rqlite.io/docs/api/read-consistency
    settings: [
      choice('level', ['weak', 'none', 'linearizable', 'strong'])(
        'is the read consistency: weak reads from the leader without confirming its leadership, and none from any node',
      ),
    ],
    roles: { read_only: { votes: 0 }, read_replica: { votes: 0 } },
    spellings: { consistency: sameAs('level') },
    forwardsReads: true,
    consistency: ({ level }) => ({
      replication: 'consensus',
      reads: level === 'none' ? 'any' : level === 'weak' ? 'leader' : 'confirmed',
    }),
  },
  log: {
    companions: ['hashicorp-raft'],
    rows: [
      ['process_started', 'rqlite starting, version'],
      ['leader_elected', 'this node (ID={self}, addr={self}) is now Leader'],
      ['leader_elected', 'this node (ID={self}) is now Leader'],
      ['leader_elected', 'node {about} is now Leader'],
      ['member_joined', 'node with ID {about}, at {same}, joined successfully as {kind}'],
      ['member_joined', 'node {about} at {same} joined successfully'],
      ['member_left', 'node {about} removed successfully', { kind: 'member_removed' }],
      ['member_left', 'node {about} was reaped successfully', { kind: 'reaped' }],
      ['no_leader', 'leader not found'],
      ['member_unreachable', 'failed to join cluster at {about}: {reason}'],
      ['member_unreachable', 'failed to join cluster…: {reason}'],
      ['view_change', 'cluster bootstrap successful', { kind: 'cluster_bootstrap' }],
      ['shutdown_requested', 'rqlite server stopped'],
    ],
  },
};
