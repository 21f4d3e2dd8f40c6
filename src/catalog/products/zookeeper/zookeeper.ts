import type { Product } from '../product.ts';
import { RUNBOOKS } from '../runbooks.generated.ts';
import { elections } from './elections.ts';
import { log } from './log.ts';
import { replication } from './replication.ts';

export const zookeeper: Product = {
  title: 'ZooKeeper',
  aliases: ['zk', 'apache-zookeeper'],
  versions: ['3.5', '3.6', '3.7', '3.8', '3.9'],
  replication,
  elections,
  recovery: RUNBOOKS.zookeeper,
  log,
};
