import type { Product } from '../product.ts';
import { RUNBOOKS } from '../runbooks.generated.ts';
import { elections } from './elections.ts';
import { log } from './log.ts';
import { replication } from './replication.ts';

export const patroni: Product = {
  title: 'Patroni',
  aliases: ['postgresql-patroni', 'patroni-postgresql', 'spilo', 'zalando', 'postgres-operator'],
  versions: ['4.1'],
  replication,
  elections,
  recovery: RUNBOOKS.patroni,
  log,
  alsoFor: { elections: ['postgresql'] },
};
