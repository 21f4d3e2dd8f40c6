import { fact } from '../../../kernel/fact.ts';
import type { Product } from '../product.ts';
import { configuration } from './configuration.ts';
import { consistencyRules } from './consistency-rules.ts';
import { elections } from './elections.ts';
import { log } from './log.ts';
import { replication } from './replication.ts';

export const cassandra: Product = {
  title: 'Cassandra',
  aliases: ['apache-cassandra', 'datastax'],
  versions: ['5.0'],
  configuration,
  replication: { ...replication, consistencyRules },
  elections,
  log,
  alsoFor: { replication: ['scylladb', 'scylla'], log: ['scylladb', 'scylla'] },
  qualifiers: { all: 'replication replicas quorum' },
  timeoutGuides: [
    {
      names: ['scylladb', 'scylla'],
      unless: ['operator'],
      fact: fact(
        'https://github.com/scylladb/scylladb/blob/master/db/config.cc',
        'The gossip of current ScyllaDB releases marks a node as down after failure_detector_timeout_in_ms (20000) without a reply to its echo messages.',
      ),
    },
  ],
};
