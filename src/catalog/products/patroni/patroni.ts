import { fact } from '../../../kernel/fact.ts';
import { PRIMARY_REPLICA } from '../name-qualifiers.ts';
import type { Product } from '../product.ts';
import { RUNBOOKS } from '../runbooks.generated.ts';
import { configuration } from './configuration.ts';
import { elections } from './elections.ts';
import { log } from './log.ts';
import { replication } from './replication.ts';
import { runbookScope } from './runbook-scope.ts';

export const patroni: Product = {
  title: 'Patroni',
  aliases: ['postgresql-patroni', 'patroni-postgresql', 'spilo', 'zalando', 'postgres-operator'],
  versions: ['4.1'],
  leaderControl: {
    isPinned: false,
    fact: fact(
      'https://patroni.readthedocs.io/en/latest/yaml_configuration.html',
      'The tag failover_priority only breaks ties between the most up-to-date standbys in a failover.',
    ),
  },
  quorumCommit: { synchronous_mode: 'quorum' },
  configuration,
  replication,
  elections,
  recovery: RUNBOOKS.patroni,
  log,
  alsoFor: { elections: ['postgresql'] },
  qualifiers: {
    all: 'postgresql etcd consul zookeeper percona external',
    replication: `postgresql streaming ${PRIMARY_REPLICA} raft`,
    elections: 'raft',
    recovery: 'haproxy pgbouncer crunchy pgo stackgres',
  },
  manages: 'postgresql',
  runbookScope,
};
