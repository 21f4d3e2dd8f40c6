import type { Product } from '../product.ts';
import { RUNBOOKS } from '../runbooks.generated.ts';
import { elections } from './elections.ts';
import { log } from './log.ts';
import { replication } from './replication.ts';
import { runbookScope } from './runbook-scope.ts';

export const tikv: Product = {
  title: 'TiKV',
  versions: ['5.0', '5.4', '6.1', '6.5', '7.5', '8.5'],
  replication,
  elections,
  recovery: RUNBOOKS.tikv,
  log,
  alsoFor: { replication: ['tidb'], elections: ['tidb'], recovery: ['tidb'] },
  qualifiers: { all: 'pd raft' },
  runbookScope,
};
