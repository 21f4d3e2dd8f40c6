import type { Product } from '../product.ts';
import { elections } from './elections.ts';

export const raft: Product = {
  title: 'Raft',
  elections,
};
