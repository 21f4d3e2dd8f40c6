/**
 * A third of the bugs for `raft.mjs`, chosen by a seeded shuffle after all were written. They measure how well the
 * search generalizes, so do not read them or tune on them when changing the search.
 */
import type { Bug } from './bugs.ts';

export const HELD_OUT_BUGS: readonly Bug[] = [
  {
    name: 'stale-vote',
    description: 'A candidate counts a vote that was granted in an earlier term.',
    find: "role === 'candidate' && body.term === currentTerm && body.vote_granted",
    replace: "role === 'candidate' && body.vote_granted",
  },
  {
    name: 'vote-cleared-in-same-term',
    description: 'A node forgets its vote when it first hears from the leader of the same term.',
    find: 'if (term > currentTerm) saveHardState(term, null);',
    replace: 'saveHardState(term, null);',
  },
  {
    name: 'longer-log-wins',
    description: 'A voter accepts a longer log even if its last term is older.',
    find: '(logTerm === lastTerm() && logIndex >= lastIndex())',
    replace: 'logIndex >= lastIndex()',
  },
  {
    name: 'replay-keeps-overwritten-suffix',
    description: 'Recovery replaces an overwritten entry but keeps the stale entries after it.',
    find: 'entries.splice(position, entries.length, entry);',
    replace: 'entries.splice(position, 1, entry);',
  },
  {
    name: 'stale-snapshot',
    description: 'A follower installs a delayed snapshot that is older than its own state.',
    find: 'if (index > commitIndex) {',
    replace: 'if (index !== commitIndex) {',
  },
  {
    name: 'snapshot-discards-suffix',
    description: 'A follower that installs a snapshot discards the acknowledged entries after it.',
    find: 'saveSnapshot(received, entriesAfter(received, log));',
    replace: 'saveSnapshot(received, []);',
  },
  {
    name: 'snapshot-omits-sessions',
    description: 'A snapshot does not include the client sessions.',
    find: 'sessions: [...sessions],',
    replace: 'sessions: [],',
  },
  {
    name: 'read-before-no-op',
    description: 'A new leader serves reads before it has committed an entry of its own term.',
    find: 'const index = Math.max(commitIndex, termStartIndex);',
    replace: 'const index = commitIndex;',
  },
];
