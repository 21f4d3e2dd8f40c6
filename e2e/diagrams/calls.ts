/** One call for each tool that renders a diagram. Their screenshots appear in `docs/reference/diagrams.md`. */
export const DIAGRAM_CALLS: Readonly<Record<string, object>> = {
  analyze_quorum: { system: 'etcd', sites: { paris: 3, rome: 2 }, survive: ['zone'], response_format: 'brief' },
  solve_problem: { problem_type: 'consensus', nodes: 3, response_format: 'brief' },
  check_model: {
    protocol: 'raft',
    nodes: 3,
    variant: 'forgets-vote',
    bounds: { max_term: 1 },
    faults: { crashes: 1 },
  },
  run_simulation: { protocol: 'raft', nodes: 3, scenario: 'leader-lost', runs: 3 },
  check_history: {
    history: [
      { process: 0, f: 'write', input: 1, start_ns: 0, end_ns: 9e6 },
      { process: 0, f: 'write', input: 2, start_ns: 20e6, end_ns: 31e6 },
      { process: 1, f: 'read', output: 1, start_ns: 40e6, end_ns: 42e6 },
    ]
      .map((operation) => JSON.stringify(operation))
      .join('\n'),
  },
  interpret_logs: {
    logs: [
      {
        node: 'n1',
        text: [
          '2026-11-22 10:20:56.071254 E | rafthttp: failed to read e7bb104b6fcd405f on stream MsgApp v2 (unexpected EOF)',
          'raft2026/11/22 10:20:57 INFO: raft.node: 5e08192144a40347 lost leader e7bb104b6fcd405f at term 3',
          'raft2026/11/22 10:20:57 INFO: raft.node: 5e08192144a40347 elected leader d5704909f6826ae6 at term 3',
          '2026-11-22 10:20:57.255054 W | rafthttp: health check for peer e7bb104b6fcd405f could not connect: dial tcp 10.0.0.2:2380: connect: connection refused',
        ].join('\n'),
      },
    ],
  },
  check_specification: {
    specification: [
      '---- MODULE Lock ----',
      'VARIABLES holds, free',
      'Init == holds = [p \\in {"p1", "p2"} |-> FALSE] /\\ free = TRUE',
      "Look(p) == free /\\ free' = free /\\ holds' = [holds EXCEPT ![p] = TRUE]",
      'Next == \\E p \\in {"p1", "p2"} : Look(p)',
      'Spec == Init /\\ [][Next]_<<holds, free>>',
      '====',
    ].join('\n'),
    invariants: ['~(holds["p1"] /\\ holds["p2"])'],
  },
  analyze_consistency: { replicas: 3, read_quorum: 1, write_quorum: 1 },
  tune_timeouts: { system: 'etcd', nodes: 5, rtt_ms: 10 },
  plan_partitions: { scheme: 'hash', nodes: [{ id: 'a' }, { id: 'b' }, { id: 'c' }], partitions: 64 },
  test_implementation: {
    mode: 'real',
    program: ['./src/engines/harness/testdata/single_leader.py'],
    nodes: 2,
    faults: [],
    seconds: 1,
    majority_for: 'none',
  },
  test_service: { file: 'examples/vouchers/quorate.yaml' },
};
