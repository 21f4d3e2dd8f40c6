/**
 * Seeded bugs that the harness must find, regardless of the program's language. `raft` and `gossip` exist in
 * JavaScript, which also runs in simulated time, and in Python.
 */
export interface SeededBug {
  readonly program: 'raft' | 'gossip';
  /** Absent for the correct program, which must pass every run. */
  readonly mistake?: string;
  /** Request fields that differ from the defaults. */
  readonly input: object;
}

const BROADCAST = { workload: 'broadcast', rate: 50 };

export const PLANTED_MISTAKES: readonly SeededBug[] = [
  { program: 'raft', input: {} },
  { program: 'raft', mistake: 'local-reads', input: {} },
  { program: 'raft', mistake: 'small-quorum', input: {} },
  { program: 'raft', mistake: 'early-answer', input: {} },
  { program: 'raft', mistake: 'wrong-follower', input: {} },
  { program: 'raft', mistake: 'older-term', input: { seconds: 15 } },
  { program: 'raft', mistake: 'any-log', input: { seconds: 15 } },
  { program: 'raft', input: { faults: ['kill'] } },
  { program: 'raft', mistake: 'forgotten-vote', input: { faults: ['kill'] } },
  { program: 'gossip', input: BROADCAST },
  { program: 'gossip', mistake: 'no-retry', input: BROADCAST },
];
