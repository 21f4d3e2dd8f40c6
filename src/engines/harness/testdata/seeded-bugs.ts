/**
 * Seeded bugs that the harness must find, regardless of the program's language. `raft` and `gossip` exist in
 * JavaScript, which also runs in simulated time, and in Python.
 */
export interface SeededBug {
  readonly program: 'raft' | 'gossip';
  /** Absent for the correct program, which must pass every run. */
  readonly bug?: string;
  /** Request fields that differ from the defaults. */
  readonly input: object;
}

const BROADCAST = { workload: 'broadcast', rate: 50 };

export const SEEDED_BUGS: readonly SeededBug[] = [
  { program: 'raft', input: {} },
  { program: 'raft', bug: 'local-reads', input: {} },
  { program: 'raft', bug: 'small-quorum', input: {} },
  { program: 'raft', bug: 'early-answer', input: {} },
  { program: 'raft', bug: 'wrong-follower', input: {} },
  { program: 'raft', bug: 'older-term', input: { seconds: 15 } },
  { program: 'raft', bug: 'any-log', input: { seconds: 15 } },
  { program: 'raft', input: { faults: ['kill'] } },
  { program: 'raft', bug: 'forgotten-vote', input: { faults: ['kill'] } },
  { program: 'gossip', input: BROADCAST },
  { program: 'gossip', bug: 'no-retry', input: BROADCAST },
];
