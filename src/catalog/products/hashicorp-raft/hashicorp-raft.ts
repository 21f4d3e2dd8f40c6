import type { Product } from '../product.ts';
import { elections } from './elections.ts';
import { log } from './log.ts';

export const hashicorpRaft: Product = {
  title: 'hashicorp/raft',
  elections,
  log,
  alsoFor: { log: ['consul', 'nomad', 'vault'] },
};
