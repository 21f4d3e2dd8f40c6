import { fact } from '../../../kernel/fact.ts';
import type { Product } from '../product.ts';
import { majorityRules } from '../voting.ts';

export const clickhouseKeeper: Product = {
  title: 'ClickHouse Keeper',
  aliases: ['keeper'],
  replication: {
    settings: [],
    isCoordinator: true,
    rules: (members) => ({
      ...majorityRules(members),
      servesStaleReads: true,
    }),
    protocol: 'raft',
    facts: [
      fact(
        'https://clickhouse.com/docs/guides/sre/keeper/clickhouse-keeper',
        'ClickHouse Keeper uses Raft, and needs a majority of its servers.',
      ),
    ],
  },
  qualifiers: { all: 'ensemble quorum raft' },
  timeoutGuides: [
    {
      names: ['clickhouse', 'keeper'],
      fact: fact(
        'https://clickhouse.com/docs/guides/sre/keeper/clickhouse-keeper',
        'ClickHouse Keeper has heart_beat_interval_ms (500), election_timeout_lower_bound_ms (1000) and election_timeout_upper_bound_ms (2000) in coordination_settings.',
      ),
    },
  ],
};
