/**
 * Simulated Raft elections after a leader crash. Used for calibration, and as the reference for the election model in
 * `src/engines/elections`.
 */
import type { NodeState, Step } from '../../../protocols/protocol.ts';
import { initial } from '../../../protocols/raft/raft.ts';
import { raftDefinition } from '../../../protocols/raft/raft-definition.ts';
import { withEntries } from '../../../protocols/raft/raft-log.ts';
import { electionTimer, type RaftConfig, type RaftState, stateOf } from '../../../protocols/raft/raft-state.ts';
import { defaultSettings } from '../../../protocols/settings.ts';
import type { DelayModel } from '../../latency/delay-model.ts';
import { run } from '../../run/run.ts';
import { streamOf } from '../../run/streams.ts';

export interface Election {
  readonly config: RaftConfig;
  readonly delay: DelayModel;
  readonly diskMs: readonly [number, number];
  /** The log length of each server. */
  readonly logs: readonly number[];
  readonly limitMs: number;
}

export function configOf(minMs: number, maxMs: number, nodes = 5): RaftConfig {
  const settings = {
    ...defaultSettings(raftDefinition.settings),
    election_timeout_min_ms: minMs,
    election_timeout_max_ms: maxMs,
    heartbeat_ms: minMs / 2,
  };
  return raftDefinition.configure({ nodes, settings });
}

/**
 * Raft in which only granted votes incur disk latency. A real server also persists new terms and a candidate's own
 * vote, but including those writes raises the median for 12 to 24 ms timeouts from the measured 30 ms to 37 ms. Longer
 * timeouts fit either way.
 */
const withVoteOnlyDiskLatency: typeof raftDefinition.protocol = {
  ...raftDefinition.protocol,
  step: (state, input) => {
    const { state: next, outputs } = raftDefinition.protocol.step(state, input);
    const grants = outputs.some(
      (output) =>
        output.kind === 'send' && output.to !== state.self && output.message.kind === 'Vote' && output.message.granted,
    );
    return { state: next, outputs: grants ? outputs : outputs.filter(({ kind }) => kind !== 'persist') };
  },
};

/** All servers have just received a heartbeat of n1, the leader of term 1. */
function afterHeartbeat(config: RaftConfig, logs: readonly number[]): Step<NodeState<unknown>, unknown, unknown>[] {
  return logs.map((length, node) => {
    const { state } = initial(config, node, undefined, 0);
    const entries = Array.from({ length }, () => ({ term: 1, request: null, membership: null }));
    const follower: RaftState = stateOf({ ...state, term: 1, leader: 0, log: withEntries(state.log, entries) });
    const durable = { term: 1, votedFor: null, log: follower.log };
    return { state: follower, outputs: [{ kind: 'persist', durable }, electionTimer(follower)] };
  });
}

/** Milliseconds from the crash of n1 to the first heartbeat of its successor, or `limitMs` if there is none by then. */
export function electionMs({ config, delay, diskMs, logs, limitMs }: Election, seed: number): number {
  // The leader crashes right after the heartbeat that set the followers' timers. The random crash offset is subtracted
  // from the result instead.
  const sinceHeartbeatMs = streamOf(seed, 'faults').nextFloat() * config.heartbeatMs;
  let endUs: number | undefined;
  run({
    definition: { ...raftDefinition, protocol: withVoteOnlyDiskLatency },
    config,
    replicaCount: logs.length,
    seed,
    durationMs: limitMs,
    settleMs: 0,
    network: {
      delay,
      lossProbability: 0,
      duplicationProbability: 0,
      reorderingProbability: 0,
      reorderingMs: 0,
      fifo: false,
      payloadBytes: 0,
    },
    disk: { writeMinMs: diskMs[0], writeMaxMs: diskMs[1] },
    clients: {
      count: 0,
      delay,
      thinkMs: 0,
      readFraction: 0,
      keys: 1,
      zipf: 0,
      retry: { timeoutMs: 1, attempts: 1, initialDelayMs: 1, maxDelayMs: 1, multiplier: 1, jitter: 0 },
    },
    faults: [{ kind: 'crash', nodes: [0], atMs: 0, losesDisk: false, tornWrite: false }],
    given: afterHeartbeat(config, logs),
    stopAtViolation: true,
    traceEventsMax: 0,
    // Stop soon after the election, because the rest of the run is irrelevant.
    budget: { spend: () => endUs === undefined, exhausted: undefined, stepsSpent: 0 },
    watch: (timeUs, node, state) => {
      const { term, role, leader } = state as RaftState;
      if (term > 1 && role === 'follower' && leader !== null && leader !== node) endUs ??= timeUs;
    },
  });
  return (endUs ?? limitMs * 1000) / 1000 - sinceHeartbeatMs;
}
