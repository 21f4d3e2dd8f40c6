import { fact } from '../../../kernel/fact.ts';
import type { Product } from '../product.ts';
import { RUNBOOKS } from '../runbooks.generated.ts';
import { configuration } from './configuration.ts';
import { elections } from './elections.ts';
import { log } from './log.ts';
import { replication } from './replication.ts';
import { runbookScope } from './runbook-scope.ts';
import { timeoutGuides } from './timeout-guides.ts';

export const mongodb: Product = {
  title: 'MongoDB',
  aliases: ['mongo', 'mongod', 'mongodb-replica-set', 'percona-server-for-mongodb', 'percona-server-mongodb', 'psmdb'],
  versions: ['4.2', '5.0', '6.0', '7.0', '8.0', '8.3'],
  leaderControl: {
    isPinned: true,
    fact: fact(
      'https://www.mongodb.com/docs/manual/tutorial/force-member-to-be-primary/',
      'The member with the highest members[n].priority becomes the primary.',
    ),
  },
  configuration,
  replication,
  elections,
  recovery: RUNBOOKS.mongodb,
  log,
  qualifiers: {
    all: 'replica-set replicaset replica replicas replication primary psa percona community enterprise',
    replication: 'atlas',
    recovery: 'arbiter',
  },
  timeoutGuides,
  runbookScope,
};
