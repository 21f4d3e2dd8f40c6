import { PRIMARY_REPLICA } from '../name-qualifiers.ts';
import type { Product } from '../product.ts';
import { RUNBOOKS } from '../runbooks.generated.ts';
import { configuration } from './configuration.ts';
import { log } from './log.ts';
import { replication } from './replication.ts';
import { runbookScope } from './runbook-scope.ts';

export const postgresql: Product = {
  title: 'PostgreSQL',
  aliases: ['postgres', 'pg', 'pgsql', 'postgresql-streaming-replication'],
  // The runbooks use pg_promote(), which 12 introduced.
  versions: ['12', '18'],
  designsQuorumCommit: 'num_sync',
  configuration,
  replication,
  recovery: RUNBOOKS.postgresql,
  log,
  alsoFor: { recovery: ['cloudnative-pg'], log: ['cloudnative-pg', 'pg-auto-failover'] },
  qualifiers: {
    all: `postgresql streaming ${PRIMARY_REPLICA} percona`,
    except: 'ha operator',
    recovery: 'synchronous cloudnative-pg-operator',
  },
  runbookScope,
};
