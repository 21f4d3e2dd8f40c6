import type { Product } from '../system.ts';
import { elections } from './elections.ts';

export const raft: Product = {
  title: 'Raft',
  elections,
};
