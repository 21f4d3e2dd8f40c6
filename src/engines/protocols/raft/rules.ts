/**
 * The rules of the paper, as `RaftConfig` holds them.
 */
import { beginTerm, isElected } from './elections.ts';
import { changeTo } from './membership.ts';
import { recall } from './raft.ts';
import type { RaftRules } from './raft-state.ts';
import { leaseMs } from './reads.ts';
import { append, mayCommit } from './replication.ts';

export const RULES: RaftRules = {
  recall,
  isElected,
  beginTerm,
  append,
  commitIndexOf: (own, told) => (told > own ? told : own),
  mayCommit,
  leaseMs,
  changeTo: (state, voters) => changeTo(state, voters),
};
