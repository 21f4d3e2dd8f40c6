import { fact } from '../../../kernel/fact.ts';
import { configuration } from '../mysql/configuration.ts';
import type { Product } from '../product.ts';
import { RUNBOOKS } from '../runbooks.generated.ts';
import { elections } from './elections.ts';
import { log } from './log.ts';
import { replication } from './replication.ts';
import { runbookScope } from './runbook-scope.ts';

export const mysqlGroupReplication: Product = {
  title: 'MySQL Group Replication',
  aliases: ['group-replication', 'innodb-cluster', 'mysql-innodb-cluster', 'mgr', 'mysql-gr'],
  versions: ['8.0', '8.4', '9.0'],
  leaderControl: {
    isPinned: false,
    fact: fact(
      'https://dev.mysql.com/blog-archive/group-replication-prioritise-member-for-the-primary-member-election/',
      'A higher group_replication_member_weight prefers a member in the next election of a primary.',
    ),
  },
  configuration,
  replication,
  elections,
  recovery: RUNBOOKS['mysql-group-replication'],
  log,
  alsoFor: { elections: ['mysql'], recovery: ['mysql'] },
  qualifiers: { all: 'mysql percona', recovery: 'single-primary multi-primary' },
  manages: 'mysql',
  timeoutGuides: [
    {
      before: '8.0.21',
      fact: fact(
        'https://dev.mysql.com/worklog/task/?id=13773',
        'Before MySQL 8.0.21, Group Replication by default expels a member as soon as it has been silent for a fixed 5 s. group_replication_member_expel_timeout, which 5.7 lacks, defaults to 0 there; raise it to tolerate longer stalls.',
      ),
    },
  ],
  runbookScope,
};
