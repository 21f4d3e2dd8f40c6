import { fact } from '../../../kernel/fact.ts';
import type { Product } from '../product.ts';
import { RUNBOOKS } from '../runbooks.generated.ts';
import { singleRaftGroup } from '../voting.ts';
import { log } from './log.ts';
import { runbookScope } from './runbook-scope.ts';

export const pd: Product = {
  title: 'PD',
  versions: ['8.5'],
  aliases: ['placement-driver', 'tidb-pd'],
  replication: {
    isCoordinator: true,
    ...singleRaftGroup(
      'the nodes are PD members (TiKV stores are not covered)',
      fact(
        'https://docs.pingcap.com/tidb/stable/tidb-scheduling/',
        'PD manages the cluster, and schedules its Regions.',
      ),
    ),
    // PD embeds etcd with its strict reconfiguration check.
    reconfiguration: { addsOnlyIfHealthy: true },
  },
  recovery: RUNBOOKS.pd,
  log,
  qualifiers: { all: 'tidb tikv' },
  runbookScope,
};
