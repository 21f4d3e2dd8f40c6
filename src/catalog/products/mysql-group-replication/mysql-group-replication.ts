import type { Product } from '../product.ts';
import { RUNBOOKS } from '../runbooks.generated.ts';
import { elections } from './elections.ts';
import { log } from './log.ts';
import { replication } from './replication.ts';

export const mysqlGroupReplication: Product = {
  title: 'MySQL Group Replication',
  aliases: ['group-replication', 'innodb-cluster', 'mysql-innodb-cluster', 'mgr', 'mysql-gr'],
  versions: ['8.0', '8.4', '9.0'],
  replication,
  elections,
  recovery: RUNBOOKS['mysql-group-replication'],
  log,
  alsoFor: { elections: ['mysql'], recovery: ['mysql'] },
};
