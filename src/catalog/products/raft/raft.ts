import type { System } from '../system.ts';
import { elections } from './elections.ts';

export const raft: System = {
  title: 'Raft',
  elections,
};
