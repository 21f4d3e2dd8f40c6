import { fact } from '../../../kernel/fact.ts';
import type { Product } from '../product.ts';
import { RUNBOOKS } from '../runbooks.generated.ts';
import { elections } from './elections.ts';
import { log } from './log.ts';
import { replication } from './replication.ts';
import { runbookScope } from './runbook-scope.ts';

export const cockroachdb: Product = {
  title: 'CockroachDB',
  aliases: ['cockroach', 'crdb'],
  versions: ['23.1', '23.2', '24.1', '24.3', '25.2'],
  leaderControl: {
    isPinned: true,
    fact: fact(
      'https://www.cockroachlabs.com/docs/stable/configure-replication-zones',
      'In a replication zone, constraints keeps a replica in a region, and lease_preferences places the leaseholder there.',
    ),
  },
  replication,
  elections,
  recovery: RUNBOOKS.cockroachdb,
  log,
  qualifiers: { all: 'raft replicas' },
  timeoutGuides: [
    {
      before: '25.2',
      fact: fact(
        'https://github.com/cockroachdb/cockroach/blob/master/pkg/base/config.go',
        'Before v25.2, CockroachDB uses epoch leases, which move only after the liveness record of the failed node expires: within 6 s, or 9 s before v23.1.',
      ),
    },
  ],
  runbookScope,
};
