import { fact } from '../../../kernel/fact.ts';
import type { Product } from '../product.ts';
import { RUNBOOKS } from '../runbooks.generated.ts';
import { configuration } from './configuration.ts';
import { elections } from './elections.ts';
import { log } from './log.ts';
import { replication } from './replication.ts';
import { runbookScope } from './runbook-scope.ts';

export const redisSentinel: Product = {
  title: 'Redis Sentinel',
  aliases: ['sentinel', 'valkey-sentinel', 'redis-with-sentinel'],
  versions: ['5.0', '6.2', '7.0', '7.2', '7.4', '8.0'],
  leaderControl: {
    isPinned: false,
    fact: fact(
      'https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/',
      'A lower replica-priority prefers a replica in the next failover.',
    ),
  },
  configuration,
  replication,
  elections,
  recovery: RUNBOOKS['redis-sentinel'],
  log,
  alsoFor: { replication: ['redis'], elections: ['redis'], recovery: ['redis'] },
  qualifiers: {
    all: 'replication replica replicas primary master slave quorum sentinels sentinel-cluster',
    except: 'cluster clusters',
  },
  manages: 'redis',
  runbookScope,
};
