/** Seeded bugs on which the search may be tuned. The comment on each bug says how clients observe it. */
import type { BugsByProtocol } from './protocols.ts';

export const TUNING_BUGS: BugsByProtocol = {
  'multi-paxos': [
    // The acceptor restarts after its promise and accepts the old leader's write, which the new leader overwrites.
    {
      name: 'promise-not-persisted',
      description: 'An acceptor keeps the promise of phase 1 only in memory.',
      find: '    follow(null);\n    promise(ballot);',
      replace: '    follow(null);\n    promised = ballot;',
    },
    // A deposed leader is elected again, and its own unchosen value replaces an acknowledged write.
    {
      name: 'adopts-first-value',
      description: 'A new leader adopts the first value reported for a slot, not the one with the highest ballot.',
      find: ' || entry.ballot > adopted.get(entry.slot).ballot',
      replace: '',
    },
    // A lagging candidate fills the compacted slots with no-ops, and serves reads without their writes.
    {
      name: 'promise-omits-snapshot',
      description: 'A promise does not tell the candidate that slots were compacted.',
      find: 'entries, snapshot: snapshotAfter(after)',
      replace: 'entries',
    },
    // The follower applies an unchosen value instead of the chosen one, and serves that state once it leads.
    {
      name: 'learns-stale-value',
      description: 'A follower applies its accepted value for a decided slot without comparing ballots.',
      find: 'accepted.get(applied + 1)?.ballot === ballot',
      replace: 'accepted.has(applied + 1)',
    },
  ],
  caspaxos: [
    // The acceptor restarts after its promise and accepts a delayed lower ballot, whose write the higher ballot undoes.
    {
      name: 'promise-not-persisted',
      description: 'An acceptor keeps its promise only in memory.',
      find: 'save({ ...register, promised: ballot })',
      replace: 'registers.set(key, { ...register, promised: ballot })',
    },
    // Two of five nodes complete both phases, and miss a write of the other three.
    {
      name: 'counts-duplicate-replies',
      description: 'A proposer counts a duplicated reply twice.',
      find: 'if (round.replies.some((reply) => reply.src === src)) return;',
      replace: '',
    },
    // The cas fails on a value that only a minority has, and a later read returns the value that the cas expected.
    {
      name: 'failed-cas-skips-accept',
      description: 'A compare-and-set that finds another value fails without phase 2.',
      find: 'Object.assign(round,',
      replace: 'if (result.code === 22) return finish(round, result);\n  Object.assign(round,',
    },
    // Acceptors that restart after a compaction have lost each key that was not used since.
    {
      name: 'compaction-drops-keys',
      description: 'Compaction keeps only the registers with a round in progress.',
      find: 'rewriteWal([...registers.values()]);',
      replace: 'rewriteWal([...registers.values()].filter(({ promised, accepted }) => promised > accepted));',
    },
  ],
  viewstamped: [
    // The replica drops a write that it acknowledged, and joins a view change before the new state arrives.
    {
      name: 'truncates-before-state-transfer',
      description: 'A replica adopts a new view and truncates its log before the state transfer, as in the paper.',
      find: "send(primary, { type: 'get_state', view, after });",
      replace: "log.length = after;\n  lastNormalView = view;\n  send(primary, { type: 'get_state', view, after });",
    },
    // A retried or duplicated write runs again, which undoes a later write.
    {
      name: 'no-client-table',
      description: 'A replica does not record the requests that it has executed.',
      find: 'clientTable.set(request.client, { seq: request.seq, result });',
      replace: '',
    },
    // A late `start_view` removes a write that the replica acknowledged, and the next view change loses it.
    {
      name: 'start-view-applied-twice',
      description: 'A replica accepts `start_view` for a view in which it is already normal.',
      find: "if (status === 'normal') return;",
      replace: '',
    },
    // The empty replica and a lagging one form a view without an acknowledged write.
    {
      name: 'recovering-replica-votes',
      description: 'A recovering replica takes part in a view change.',
      find: 'start_view_change: guarded(onStartViewChange),',
      replace: 'start_view_change: (src, body) => body.view >= view && onStartViewChange(src, body),',
    },
  ],
  leases: [
    // A delayed acknowledgement lets the old leader read after its successor has acknowledged a write.
    {
      name: 'lease-from-ack',
      description: 'The leader counts its lease from the arrival of an acknowledgement.',
      find: 'raise(grantTimes, src, body.sent_at);',
      replace: 'raise(grantTimes, src, now());',
    },
    // The restarted node elects a waiting candidate, which acknowledges a write while the old leader still reads.
    {
      name: 'restart-forgets-lease',
      description: 'A restarted node votes without waiting for the lease that it granted.',
      find: 'grantLease(); // The previous process may have granted one just before it crashed.',
      replace: '',
    },
    // A restarted majority elects a leader with an empty store.
    {
      name: 'recovers-wrong-file',
      description: 'Recovery reads another file than the one that the node writes.',
      inRuntime: true,
      find: 'const source = walPath();',
      replace: "const source = walPath().replace('.wal', '.log');",
    },
    // A backward step extends the lease of a partitioned leader past the first write of its successor.
    {
      name: 'lease-on-wall-clock',
      description: 'Leases are measured with the wall clock.',
      find: 'return performance.now();',
      replace: 'return Date.now();',
    },
  ],
  'two-phase-commit': [
    // A power loss removes acknowledged appends.
    {
      name: 'never-syncs',
      description: 'The node never syncs its files.',
      inRuntime: true,
      find: 'fsyncSync(descriptor);',
      replace: '',
    },
    // A read at the restarted participant misses an append that the coordinator has acknowledged.
    {
      name: 'locks-not-recovered',
      description: 'Recovery does not lock the keys of transactions that are in doubt.',
      find: 'for (const [id, { ops }] of prepared) locks.set(id, ops);',
      replace: '',
    },
    // A late copy of `prepare` and a repeated `commit` apply an append twice.
    {
      name: 'prepares-finished-transaction',
      description: 'A participant prepares a transaction that it has already finished.',
      find: ' || finished.has(id)',
      replace: '',
    },
    // A writer commits on two nodes between a reader's prepares, and the reader sees only half of it.
    {
      name: 'read-locks-released-at-vote',
      description: 'A participant releases its shared locks when it votes.',
      find: '  locks.set(id, ops);\n',
      replace: "  locks.set(id, ops.filter(([f]) => f === 'append'));\n",
    },
  ],
};
