/** One-line bugs for the reference Raft, `raft.mjs`. The search may be tuned on these, but not on `held-out-bugs.ts`. */

export interface Bug {
  readonly name: string;
  readonly description: string;
  /** Text that occurs exactly once in the program. */
  readonly find: string;
  readonly replace: string;
}

/** Returns `source`, the text of the program, with one bug applied. */
export function applyBug(source: string, bug: Bug): string {
  const parts = source.split(bug.find);
  if (parts.length !== 2) throw new Error(`The bug ${bug.name} matches ${parts.length - 1} places instead of one.`);
  return parts.join(bug.replace);
}

export const BUGS: readonly Bug[] = [
  {
    name: 'duplicate-vote',
    description: 'A candidate counts a duplicated vote twice.',
    find: 'if (!votes.includes(voter)) votes.push(voter);',
    replace: 'votes.push(voter);',
  },
  {
    name: 'last-term-after-compaction',
    description: 'The last log term is 0 when compaction has emptied the log.',
    find: 'log.at(-1)?.term ?? snapshot.last_included_term',
    replace: 'log.at(-1)?.term ?? 0',
  },
  {
    name: 'no-election-timer-after-step-down',
    description: 'A leader that steps down does not restart its election timer.',
    find: 'resetElectionTimer(); // A leader has no election timer.',
    replace: '',
  },
  {
    name: 'truncate-on-reordered-append',
    description: 'A follower truncates its log at entries that it already has, so a delayed append removes later ones.',
    find: 'entry.index > compacted && termAt(entry.index) !== entry.term',
    replace: 'entry.index > compacted',
  },
  {
    name: 'stale-append-response',
    description: 'A leader accepts a replication response from an earlier term.',
    find: "if (role !== 'leader' || body.term !== currentTerm) return;",
    replace: "if (role !== 'leader') return;",
  },
  {
    name: 'acknowledge-whole-log',
    description:
      'A follower reports its last index as matching, including a stale suffix that the leader has not checked.',
    find: 'success: true, match_index: matchIndex',
    replace: 'success: true, match_index: lastIndex()',
  },
  {
    name: 'commit-earlier-term',
    description: 'A leader commits an entry of an earlier term by counting replicas (Figure 8 of the Raft paper).',
    find: 'if (termAt(index) === currentTerm) commit(index);',
    replace: 'commit(index);',
  },
  {
    name: 'commit-unchecked-suffix',
    description:
      'A follower limits the commit index by its last index, not by the last entry that the leader has checked.',
    find: 'commit(Math.min(body.leader_commit, matchIndex));',
    replace: 'commit(Math.min(body.leader_commit, lastIndex()));',
  },
  {
    name: 'vote-not-persisted',
    description: 'A node grants a vote without writing it to disk.',
    find: 'if (votedFor === null) saveHardState(term, src);',
    replace: 'votedFor = src;',
  },
  {
    name: 'append-not-synced',
    description: 'A follower acknowledges entries without syncing the write-ahead log.',
    find: '    fsyncSync(walDescriptor);',
    replace: '',
  },
  {
    name: 'rename-not-synced',
    description: 'The directory is not synced after a file is replaced by a rename.',
    find: '  syncDirectory(directory);',
    replace: '',
  },
  {
    name: 'torn-tail-kept',
    description:
      'Recovery appends to the write-ahead log after a torn record, which hides later records from the next recovery.',
    find: 'rewriteWal(); // Removes a torn tail, and syncs what the previous process did not.',
    replace: 'openWal();',
  },
  {
    name: 'read-joins-earlier-round',
    description: 'A read shares a confirmation round that started before the read arrived.',
    find: 'round: round + 1 }',
    replace: 'round: reads[0]?.round ?? round + 1 }',
  },
  {
    name: 'stale-round-echoed',
    description:
      "A follower's rejection of an earlier term's message echoes its round, which the sender counts in the current term.",
    find: 'success: false, round: 0',
    replace: 'success: false, round: body.round',
  },
  {
    name: 'session-matches-last-only',
    description: "Only a client's last request counts as a duplicate, so a delayed earlier one is applied again.",
    find: 'seq <= sessions.get(client).seq',
    replace: 'seq === sessions.get(client).seq',
  },
  {
    name: 'proposals-survive-step-down',
    description: 'A deposed leader answers a waiting write with the result of the entry that replaced it.',
    find: 'proposals.clear();',
    replace: '',
  },
];
