/**
 * Mistakes that trials have to find, whichever language the program is written in. `raft` and `gossip` exist as JavaScript,
 * for simulated time too, and as Python.
 */
export interface PlantedMistake {
  readonly program: 'raft' | 'gossip';
  /** Absent for the right program, which has to hold in every run. */
  readonly mistake?: string;
  /** Fields of the request that differ from the usual. */
  readonly input: object;
}

const BROADCAST = { workload: 'broadcast', rate: 50 };

export const PLANTED_MISTAKES: readonly PlantedMistake[] = [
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
