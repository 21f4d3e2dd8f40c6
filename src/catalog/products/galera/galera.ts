import { fact } from '../../../kernel/fact.ts';
import type { Product } from '../product.ts';
import { RUNBOOKS } from '../runbooks.generated.ts';
import { configuration } from './configuration.ts';
import { log } from './log.ts';
import { replication } from './replication.ts';
import { runbookScope } from './runbook-scope.ts';

export const galera: Product = {
  title: 'Galera Cluster',
  aliases: ['mariadb-galera', 'galera-cluster', 'pxc', 'xtradb-cluster'],
  versions: ['10.4', '10.6', '10.11', '11.4', '11.8'],
  configuration,
  replication,
  recovery: RUNBOOKS.galera,
  log,
  alsoFor: { recovery: ['mariadb'] },
  qualifiers: { all: 'mysql mariadb percona', replication: 'replication', recovery: 'garbd haproxy proxysql' },
  manages: 'mysql',
  isSqlCompatible: true,
  timeoutGuides: [
    {
      fact: fact(
        'https://galeracluster.com/library/kb/wan-replication.html',
        'Galera evicts a silent node after evs.suspect_timeout (5 s) if all others agree, and otherwise after evs.inactive_timeout (15 s). Commits stall until then. The remaining nodes need a majority, so two nodes need an arbitrator. For a WAN, its manual suggests evs.keepalive_period=PT3S, evs.suspect_timeout=PT30S, evs.inactive_timeout=PT1M and evs.install_timeout=PT1M in wsrep_provider_options.',
      ),
    },
  ],
  runbookScope,
};
