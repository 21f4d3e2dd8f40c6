- call: analyze_quorum
  with: { node_count: 5 }
  gives:
    verdict: holds
    feasible: true
    node_count: 5
    failure_tolerance: 2
    quorum_size: 3
    read_quorums: { count: 10, smallest: 3, minimal: [ [ n1 ] ], complete: true }
    write_quorums: { count: 10, smallest: 3, minimal: [ [ n1 ] ], complete: true }
    intersection: &intersection
      read_write: { holds: true, required: 1, smallest: 1 }
      write_write: { holds: true, required: 1, smallest: 1 }
      byzantine: { holds: true, required: 1, smallest: 1 }
    resilience: { read: 2, write: 2, overall: 2, fatal: [ n1 ] }
    strategy: &strategy
      objective: load
      value: 0.6
      exact: 3/5
      load: 0.6
      capacity: 1.6667
      capacity_at_mean_load: 1.6667
      network_load: 3
      reads: [ { quorum: [ n1 ], probability: 0.2 } ]
      writes: [ { quorum: [ n1 ], probability: 0.2 } ]
      node_load: [ { node: n1, load: 0.6 } ]
- call: analyze_quorum
  with: { node_count: 5, node_availability: 0.99 }
  gives:
    verdict: holds
    feasible: true
    node_count: 5
    failure_tolerance: 2
    quorum_size: 3
    read_quorums: { count: 10, smallest: 3, minimal: [ [ n1 ] ], complete: true }
    write_quorums: { count: 10, smallest: 3, minimal: [ [ n1 ] ], complete: true }
    intersection: *intersection
    resilience: { read: 2, write: 2, overall: 2, fatal: [ n1 ] }
    strategy: *strategy
    availability:
      read: 0.99999
      write: 0.99999
      both: 0.99999
      exact: true
      unavailability: { read: 0.0000098506, write: 0.0000098506, both: 0.0000098506 }
      downtime_seconds_per_year: { read: 310.65, write: 310.65, both: 310.65 }
- call: analyze_quorum
  with: { failure_tolerance: 2, fault_model: byzantine }
  gives:
    verdict: holds
    feasible: true
    node_count: 7
    failure_tolerance: 2
    quorum_size: 5
    read_quorums: { count: 21, smallest: 5, minimal: [ [ n1 ] ], complete: false }
    write_quorums: { count: 21, smallest: 5, minimal: [ [ n1 ] ], complete: false }
    intersection:
      read_write: { holds: true, required: 1, smallest: 3 }
      write_write: { holds: true, required: 1, smallest: 3 }
      byzantine: { holds: true, required: 3, smallest: 3 }
    resilience: { read: 2, write: 2, overall: 2, fatal: [ n1 ] }
    strategy:
      objective: load
      value: 0.71429
      exact: 5/7
      load: 0.71429
      capacity: 1.4
      capacity_at_mean_load: 1.4
      network_load: 5
      reads: [ { quorum: [ n1 ], probability: 0.14286 } ]
      writes: [ { quorum: [ n1 ], probability: 0.14286 } ]
      node_load: [ { node: n1, load: 0.71429 } ]
- call: analyze_quorum
  with:
    nodes: [ { id: a, capacity: 2000 }, { id: b, capacity: 1000 }, { id: c, capacity: 2000 }, { id: d, capacity: 1000 } ]
    reads: a*b + c*d
    read_fraction: 0.8
  gives:
    verdict: holds
    feasible: true
    node_count: 4
    failure_tolerance: 1
    quorum_size: 2
    read_quorums: { count: 2, smallest: 2, minimal: [ [ a ] ], complete: true }
    write_quorums: { count: 4, smallest: 2, minimal: [ [ a ] ], complete: true }
    intersection:
      read_write: { holds: true, required: 1, smallest: 1 }
      write_write: { holds: false, required: 1, smallest: 0, counterexample: { left: [ a ], right: [ b ] } }
      byzantine: { holds: true, required: 1, smallest: 1 }
    resilience: { read: 1, write: 1, overall: 1, fatal: [ a ] }
    strategy:
      objective: load
      value: 0.0004
      exact: 1/2500
      load: 0.0004
      capacity: 2500
      capacity_at_mean_load: 2500
      network_load: 2
      reads: [ { quorum: [ a ], probability: 0.5 } ]
      writes: [ { quorum: [ a ], probability: 1 } ]
      node_load: [ { node: a, load: 0.0003 } ]
- call: analyze_quorum
  with: { nodes: [ { id: a }, { id: b }, { id: c } ], reads: a, writes: b*c }
  gives:
    verdict: violated
    feasible: true
    node_count: 3
    failure_tolerance: 0
    quorum_size: 2
    read_quorums: { expression: a, count: 1, smallest: 1, minimal: [ [ a ] ], complete: true }
    write_quorums: { count: 1, smallest: 2, minimal: [ [ b ] ], complete: true }
    intersection:
      read_write: { holds: false, required: 1, smallest: 0, counterexample: { left: [ a ], right: [ b ] } }
      write_write: { holds: true, required: 1, smallest: 2 }
      byzantine: { holds: false, required: 1, smallest: 0, counterexample: { left: [ a ], right: [ b ] } }
    resilience: { read: 0, write: 0, overall: 0, fatal: [ b ] }
    strategy:
      objective: load
      value: 0.5
      exact: 1/2
      load: 0.5
      capacity: 2
      capacity_at_mean_load: 2
      network_load: 1.5
      reads: [ { quorum: [ a ], probability: 1 } ]
      writes: [ { quorum: [ b ], probability: 1 } ]
      node_load: [ { node: a, load: 0.5 } ]
- call: analyze_quorum
  with: { construction: grid, shape: [ 3, 3 ] }
  gives:
    verdict: holds
    feasible: true
    node_count: 9
    failure_tolerance: 2
    quorum_size: 5
    read_quorums: { count: 27, smallest: 3, minimal: [ [ n1 ] ], complete: false }
    write_quorums: { count: 27, smallest: 5, minimal: [ [ n1 ] ], complete: false }
    intersection:
      read_write: { holds: true, required: 1, smallest: 1 }
      write_write: { holds: true, required: 1, smallest: 2 }
      byzantine: { holds: true, required: 1, smallest: 1 }
    resilience: { read: 2, write: 2, overall: 2, fatal: [ n1 ] }
    strategy:
      objective: load
      value: 0.44444
      exact: 4/9
      load: 0.44444
      capacity: 2.25
      capacity_at_mean_load: 2.25
      network_load: 4
      reads: [ { quorum: [ n1 ], probability: 0.33333 } ]
      writes: [ { quorum: [ n1 ], probability: 0.11111 } ]
      node_load: [ { node: n1, load: 0.44444 } ]
- { call: analyze_quorum, with: { nodes: [ { id: a }, { id: b } ], reads: a*x }, gives: { code: quorum/unknown_node } }
- call: analyze_consistency
  with: { replicas: 3, read_quorum: 2, write_quorum: 2, required: [ linearizable ] }
  gives:
    verdict: violated
    guarantees: [ read-your-writes ]
    guarantees_without_faults: [ read-your-writes ]
    violates: [ { models: [ linearizable ], needs_fault: false } ]
    pacelc: PC/EC
    staleness:
      p_consistent_at_0: 1
      p_low: 0.99998
      p_high: 1
      t_visibility_ms: { p50: 0, p95: 0, p99: 0, p999: 0, p999_low: 0, p999_high: 0 }
      k: [ { versions: 1, probability: 1 } ]
      trials: 200000
    latency_ms:
      read: { p50: 0.51452, p95: 0.60356, p99: 0.89992, p999: 1.5997, p999_low: 1.5516, p999_high: 1.6449 }
      write: { p50: 0.51458, p95: 0.60417, p99: 0.90939, p999: 1.6541, p999_low: 1.62, p999_high: 1.7124 }
    cheapest: [ { replication: consensus, read_quorum: 1, write_quorum: 2, reads: lease, sticky_sessions: false, read_waits: 1, write_waits: 2 } ]
- call: analyze_consistency
  with: { replicas: 3, read_quorum: 1, write_quorum: 1, latency: { preset: linkedin-disk, trials: 1000 } }
  gives:
    violates: [ { models: [ linearizable ], needs_fault: false } ]
    pacelc: PA/EL
    staleness:
      p_consistent_at_0: 0.452
      p_low: 0.4214
      p_high: 0.48297
      t_visibility_ms: { p50: 0.3909, p95: 13.298, p99: 25.946, p999: 38.52, p999_low: 36.717, p999_high: 44.226 }
      k: [ { versions: 1, probability: 0.33333 } ]
      trials: 1000
    latency_ms:
      read: { p50: 0.48915, p95: 0.52711, p99: 0.55769, p999: 0.66059, p999_low: 0.59034, p999_high: 0.6609 }
      write: { p50: 1.5462, p95: 4.2772, p99: 6.739, p999: 12.504, p999_low: 9.1781, p999_high: 13.207 }
- call: analyze_consistency
  with: { replication: consensus, reads: any, sticky_sessions: true }
  gives:
    guarantees: [ sequential ]
    guarantees_without_faults: [ sequential ]
    violates: [ { models: [ linearizable ], needs_fault: false } ]
    pacelc: PC/EL
    staleness:
      p_consistent_at_0: 0.97813
      p_low: 0.97748
      p_high: 0.97876
      t_visibility_ms: { p50: 0, p95: 0, p99: 0.47473, p999: 1.8613, p999_low: 1.7893, p999_high: 1.9647 }
      k: [ { versions: 1, probability: 0.66667 } ]
      trials: 200000
    latency_ms:
      read: { p50: 0.48897, p95: 0.53071, p99: 0.56351, p999: 0.6609, p999_low: 0.65204, p999_high: 0.67762 }
      write: { p50: 0.51458, p95: 0.60417, p99: 0.90939, p999: 1.6541, p999_low: 1.62, p999_high: 1.7124 }
- { call: analyze_consistency, with: { replicas: 3, read_quorum: 4 }, gives: { code: input/conflict } }
- call: run_simulation
  with: { protocol: raft, nodes: 3, runs: 1, duration_ms: 500, settle_ms: 500, seed: 7 }
  gives:
    verdict: holds
    protocol: Raft
    nodes: [ n1 ]
    runs_done: 1
    runs_broken: 0
    invariants: [ { kind: always, verdict: holds, broken_in: 0 } ]
    metrics:
      latency_ms: { count: 44, mean: 29.84, min: 4.176, p50: 5.69, p90: 6.93, p99: 403, max: 403.1 }
      write_latency_ms: { count: 25, mean: 34.94, min: 4.176, p50: 5.69, p90: 6.67, p99: 403, max: 403.1 }
      throughput: 51.76
      availability: { mean: 0.4, min: 0.4 }
      leaderless_fraction: 0.2615
      elections_per_run: 1
      operations: { ok: 44, failed: 0, open: 0, shed: 0 }
      lost_writes: { count: 0, runs: 0 }
      messages_per_op: 5.273
      bytes_per_op: 725.1
      messages_sent: 232
      messages_lost: 0
      events: 401
- call: run_simulation
  with:
    protocol: paxos
    runs: 1
    duration_ms: 500
    scenario: none
    given_states: [ { promised: 1.n1, accepted_in: 1.n1, accepted: 7 }, { promised: 2.n2 }, { promised: 2.n2 } ]
  gives:
    verdict: holds
    nodes: [ n1 ]
    runs_done: 1
    runs_broken: 0
    invariants: [ { kind: always, verdict: holds, broken_in: 0 } ]
    metrics:
      latency_ms: { count: 405, mean: 2.019, min: 2, p50: 2, p90: 2, p99: 2, max: 9.418 }
      write_latency_ms: { count: 405, mean: 2.019, min: 2, p50: 2, p90: 2, p99: 2, max: 9.418 }
      throughput: 130.6
      availability: { mean: 1, min: 1 }
      leaderless_fraction: 1
      elections_per_run: 0
      operations: { ok: 405, failed: 0, open: 0, shed: 0 }
      messages_per_op: 0.03457
      bytes_per_op: 8.849
      messages_sent: 14
      messages_lost: 0
      events: 1233
- { call: run_simulation, with: { protocol: pbft, nodes: 3 }, gives: { code: input/invalid } }
- { call: run_simulation, with: { replay: q1.00000000.e30 }, gives: { code: simulation/foreign_token } }
- call: check_model
  with: { model: two_phase_commit, config: { rms: 3 } }
  gives:
    verdict: holds
    states: { unique: 288, generated: 1146, depth: 11, frontier: 0 }
    exhaustive: true
    expected_collisions: 2.2482e-15
    properties: [ { name: TCConsistent, kind: always, status: holds } ]
- call: check_model
  with: { model: two_phase_commit, config: { rms: 4 }, max_states: 100 }
  gives:
    verdict: unknown
    states: { unique: 472, generated: 1683, depth: 5, frontier: 216 }
    exhaustive: false
    expected_collisions: 6.0386e-15
    properties: [ { name: TCConsistent, kind: always, status: unknown } ]
- call: check_model
  with: { model: die_hard }
  gives:
    verdict: violated
    states: { unique: 14, generated: 73, depth: 6, frontier: 2 }
    exhaustive: false
    expected_collisions: 5.3126e-18
    properties: [ { kind: always, status: violated, steps: 6 } ]
    counterexample: { shortest: true, length: 6 }
- { call: check_model, with: { model: die_hard, properties: [ "contents[0] <= " ] }, gives: { code: model/bad_expression } }
- { call: check_model, with: { continue: "00000000000000000000000000000000" }, gives: { code: model/unknown_checkpoint } }
- call: check_history
  with:
    history: |
      {:process 0, :type :invoke, :f :write, :value 1}
      {:process 0, :type :ok, :f :write, :value 1}
      {:process 1, :type :invoke, :f :write, :value 2}
      {:process 1, :type :ok, :f :write, :value 2}
      {:process 0, :type :invoke, :f :read, :value nil}
      {:process 0, :type :ok, :f :read, :value 1}
  gives:
    verdict: violated
    consistency: linearizable
    model: register
    format: jepsen_edn
    operations: { total: 3, ok: 3, failed: 0, open: 0, processes: 2, objects: 1 }
    anomalies: [ { type: not-linearizable, count: 1, forbidden: true } ]
    witness:
      culprit: { process: "0", line: 5, completed_line: 6 }
      possible_states: [ { state: "2" } ]
      minimal_history: [ { process: "0", line: 1, completed_line: 2 } ]
      is_minimal: true
      longest_valid_prefix: { operations: 2, last: [ { process: "0", line: 1, completed_line: 2 } ] }
    ruled_out: [ linearizable ]
    strongest_not_ruled_out: [ sequential ]
- call: check_history
  with:
    history: |
      {:process 0, :type :invoke, :f :write, :value 1}
      {:process 0, :type :ok, :f :write, :value 1}
      {:process 1, :type :invoke, :f :read, :value nil}
      {:process 1, :type :ok, :f :read, :value 1}
  gives:
    verdict: holds
    consistency: linearizable
    model: register
    format: jepsen_edn
    operations: { total: 2, ok: 2, failed: 0, open: 0, processes: 2, objects: 1 }
    strongest_not_ruled_out: [ linearizable ]
- { call: check_history, with: { history: "{:process 0, :type" }, gives: { code: history/unreadable } }
- call: interpret_logs
  with:
    logs:
      - node: n1
        text: |
          2024-05-01T10:00:00Z [INFO] raft_election: Node 3 became leader for term 42
          2024-05-01T10:00:05Z [WARN] replication_lag: Follower 2 is 1500ms behind
          2024-05-01T10:00:09Z [ERROR] split_brain: Detected two leaders in term 42
  gives:
    findings: [ { mode: split_brain, confidence: 0.96, nodes: [ n1 ], from: 2024-05-01T10:00:09.000Z } ]
    events: [ { type: leader_elected, time: 2024-05-01T10:00:00.000Z, node: n1, source: n1, line: 1, about: "3", term: 42 } ]
    coverage: { lines: 3, parsed: 3, recognized: 3, sources: [ { source: n1, node: n1, systems: [ plain ], lines: 3 } ] }
- { call: interpret_logs, with: {}, gives: { code: input/missing } }
- call: generate_retry_config
  with: {}
  gives:
    policy:
      max_attempts: 5
      initial_delay_ms: 50
      max_delay_ms: 5000
      multiplier: 2
      jitter_mode: proportional
      jitter: 0.2
      retry_on: [ unavailable ]
    warnings: [ { rule: repeats_without_key } ]
    idempotency: { required: true, window_s: 300, earliest_duplicate_ms: 40 }
    schedule: [ { attempt: 1, wait_ms: { min: 0, mean: 0, max: 0 }, waited_ms: { min: 0, mean: 0, max: 0 } } ]
    total_wait_ms: { min: 600, mean: 750, max: 900, p50: 750, p90: 821.1, p99: 859.7 }
    success_probability: 0.99999
    amplification: { usual: 1.111, outage: 5, all_layers: 5 }
    throttles: [ { throttle: none, load: 1.111, success_probability: 1 } ]
    herd: [ { jitter_mode: none, completion_ms: 163927, calls: 1855 } ]
    overload: [ { retries: none, recovers: true, recovery_ms: 7000, success_after: 1, load_after: 0.815 } ]
- call: generate_retry_config
  with: { idempotent: true, attempt_timeout_ms: 1000, deadline_ms: 10000, targets: [ grpc, envoy ] }
  gives:
    policy:
      max_attempts: 5
      initial_delay_ms: 50
      max_delay_ms: 5000
      multiplier: 2
      jitter_mode: proportional
      jitter: 0.2
      attempt_timeout_ms: 1000
      deadline_ms: 10000
      retry_on: [ unavailable ]
    warnings: [ { rule: no_budget } ]
    configs: [ { target: grpc, format: json } ]
    idempotency: { required: false, window_s: 300, needed_window_s: 6.9, earliest_duplicate_ms: 40 }
    schedule: [ { attempt: 1, wait_ms: { min: 0, mean: 0, max: 0 }, waited_ms: { min: 0, mean: 0, max: 0 }, in_time: 1 } ]
    total_wait_ms: { min: 600, mean: 750, max: 900, p50: 750, p90: 821.1, p99: 859.7 }
    longest_call_ms: 5900
    success_probability: 0.99999
    amplification: { usual: 1.111, outage: 5, all_layers: 5 }
    throttles: [ { throttle: none, load: 1.111, success_probability: 1 } ]
    herd: [ { jitter_mode: none, completion_ms: 163927, calls: 1855 } ]
    overload: [ { retries: none, recovers: true, recovery_ms: 7000, success_after: 1, load_after: 0.815 } ]
- { call: generate_retry_config, with: { initial_delay_ms: 1000, max_delay_ms: 100 }, gives: { code: input/conflict } }
- call: tune_timeouts
  with: { system: etcd, nodes: 5, rtt_ms: 130, rtt_p99_ms: 180 }
  gives:
    recommended:
      heartbeat_ms: 130
      election_timeout_min_ms: 1300
      election_timeout_max_ms: 2600
      settings: [ { name: heartbeat-interval, value: 130, default: 100 } ]
    config: { file: etcd.conf.yml }
    failover_ms: { p50: 1783.2, p99: 3860.8, max: 5908.7, mean: 1889.9 }
    failover_windows: [ { min_ms: 1560, max_ms: 3140, parts: [ { min_ms: -130, max_ms: 0 } ] } ]
    split_vote_rate: 0.014019
    false_election_rate: 2.4202e-94
    failure_detector: { kind: fixed, phi: 100.04, phi_8_after_ms: 272.51 }
- { call: tune_timeouts, with: { system: etcd, rtt_ms: 200, election_timeout_min_ms: 100 }, gives: { code: input/conflict } }
- call: resolve_conflict
  with: { versions: [ { id: v1, value: x, clock: { A: 2, B: 1 }, timestamp: 100 }, { id: v2, value: y, clock: { A: 1, B: 2 }, timestamp: 200 } ], strategy: lww }
  gives:
    merged: y
    converges: true
    siblings: [ { id: v1, value: x } ]
    lost_updates: [ { id: v1, value: x } ]
    causality: { ordered_pairs: 0, concurrent_pairs: 1, undecided_pairs: 0 }
    relations: [ { a: v1, relation: concurrent, b: v2 } ]
    comparison: [ { strategy: siblings, merged: [ x ] } ]
- call: resolve_conflict
  with: { versions: { v1: { data: x, vector_clock: { A: 2 }, ts: 5 }, v2: { payload: y, vv: { A: 3 }, time: 6 } } }
  gives:
    merged: y
    converges: true
    siblings: [ { id: v2, value: y } ]
    causality: { ordered_pairs: 1, concurrent_pairs: 0, undecided_pairs: 0 }
    relations: [ { a: v1, relation: before, b: v2 } ]
    comparison: [ { strategy: siblings, merged: y } ]
- call: resolve_conflict
  with: { operations: [ "A: add(x)", "B: add(y)", "A: remove(x)", B merges A ], data_type: or_set }
  gives: { merged: [ y ], converges: true, comparison: [ { strategy: or_set, merged: [ y ], replicas: { B: [ y ] }, converges: true } ] }
- call: plan_partitions
  with: { nodes: 3, partitions: 12, keys: [ user:1, user:2, user:3 ] }
  gives:
    placement: { algorithm: consistent_hash, nodes: [ { node: "0", share: 0.342 } ] }
    balance: { peak_to_mean: 1.026, cv: 0.02618, fullest: "0" }
    lookups: [ { key: user:1, node: "1" } ]
- call: plan_partitions
  with: { scheme: consistent hashing, nodes: "a,b,c", keys: { user:1: 50, user:2: 7 }, change: { add: d } }
  gives:
    placement: { algorithm: consistent_hash, nodes: [ { node: a, share: 0.3914 } ] }
    balance: { peak_to_mean: 1.174, cv: 0.1349, fullest: a }
    movement: { fraction: 0.2504, ideal: 0.25, needless: 0, busiest: d }
    hot_keys: [ { key: user:1, share: 0.8772, node: b, parts: 11 } ]
    lookups: [ { key: user:1, node: b } ]
- { call: plan_partitions, with: { algorithm: redis, keys: [ "{user:1}.cart" ] }, gives: { lookups: [ { slot: 10778, crc16: "0x6A1A" } ] } }
- call: plan_partitions
  with: { algorithm: kafka, partitions: 15, keys: [ TT0124 ] }
  gives: { lookups: [ { key: TT0124, murmur2: -1442328778, partition: 10 } ] }
- call: plan_partitions
  with: { algorithm: maglev, hosts: [ 127.0.0.1:90, 127.0.0.1:91 ], weights: [ 1, 2 ], table_size: 17 }
  gives:
    placement: { algorithm: envoy_maglev_table, nodes: [ { node: 127.0.0.1:90, share: 0.3529 } ] }
    balance: { peak_to_mean: 1.059, cv: 0.04159, fullest: 127.0.0.1:90 }
    lookups: [ { table: [ 1 ] } ]
- { call: plan_partitions, with: { nodes: [ a, b, c ], change: { remove: [ x ] } }, gives: { code: input/invalid } }
- call: plan_transaction
  with: { steps: [ { name: reserve, compensation: release }, { name: charge, type: pivot }, ship ] }
  gives:
    pattern: saga
    plan:
      - step: reserve
        participant: reserve
        kind: compensatable
        action: reserve
        compensation: release
        timeout_ms: 10000
        max_attempts: 5
    lint: [ { rule: missing-timeout, severity: warning } ]
    crash_matrix: [ { fault: refusal, who: participant, at: [ reserve ], outcome: compensated, ends: compensated, open_ms: 0 } ]
    blocking: { possible: false }
    definitions: [ { target: step-functions, format: json } ]
    alternatives: [ { pattern: local } ]
- call: plan_transaction
  with: { participants: [ orders, payments ], pattern: 2pc }
  gives:
    pattern: 2pc
    plan: [ { participant: orders, kind: compensatable, action: orders, timeout_ms: 10000, max_attempts: 5 } ]
    lint: [ { rule: missing-timeout, severity: warning } ]
    crash_matrix: [ { fault: crash, who: coordinator, outcome: blocked, ends: aborted, in_doubt: [ orders ], open_ms: 3600 } ]
    blocking: { possible: true, in_doubt: [ orders ] }
    definitions: [ { target: postgresql, format: sql } ]
    alternatives: [ { pattern: local } ]
- { call: plan_transaction, with: { steps: [ { name: a, after: b }, { name: b, after: a } ] }, gives: { code: input/conflict } }
- call: check_history
  with: { history: "r(x,0)w(y,1)|r(y,0)w(x,1)", consistency: serializable }
  gives:
    verdict: violated
    consistency: serializable
    model: rw-register
    format: session_text
    operations: { total: 2, ok: 2, failed: 0, open: 0, processes: 2 }
    anomalies: [ { type: G2-item, count: 1, forbidden: true } ]
    witness: { minimal_history: [ { process: "0", line: 1, completed_line: 1 } ], is_minimal: true }
    ruled_out: [ repeatable-read ]
    strongest_not_ruled_out: [ strong-snapshot-isolation ]
- call: plan_recovery
  with: { system: etcd, version: "3.5", scenario: member-lost, topology: { nodes: [ etcd-1, etcd-2, etcd-3 ], affected: [ etcd-3 ] } }
  gives: { scenario: member-lost, steps: [ { on: [ etcd-1 ], verify: { expect: "2" } } ] }
- call: plan_recovery
  with:
    system: etcd
    version: "3.5"
    scenario: member-lost
    topology: { members: [ { id: a, ip: 10.0.0.1, role: leader }, { id: b, ip: 10.0.0.2 }, { id: c, ip: 10.0.0.3, status: down } ] }
  gives: { scenario: member-lost, steps: [ { on: [ a ], verify: { expect: "2" } } ] }
- { call: plan_recovery, with: { system: ectd, scenario: quorum-lost }, gives: { code: input/invalid } }
- call: solve_problem
  with: { problem_type: consensus, nodes: 5, failure_tolerance: 2, network_assumptions: { byzantine_tolerance: true } }
  gives: { code: solution/infeasible }
- call: solve_problem
  with: { problem_type: replication, nodes: 3, failure_tolerance: 1 }
  gives:
    protocol: Raft
    configuration:
      nodes: 3
      failure_tolerance: 1
      quorum_size: 2
      election_timeout_min_ms: 150
      election_timeout_max_ms: 300
      heartbeat_interval_ms: 50
      retry: { max_attempts: 5, initial_delay_ms: 50, max_delay_ms: 5000, multiplier: 2, jitter: 0.2, attempt_timeout_ms: 300, deadline_ms: 2400 }
    checklist: [ { item: Partition, status: simulated } ]
    implementations: [ etcd ]
    handoff: &handoff
      to: 03-database-design
      expected_output_schema:
        type: object
        required: [ design ]
        properties: { design: { type: string }, settings: { type: array, items: { type: string } }, risks: { type: array, items: { type: string } } }
      depth: 1
      visited: [ 02-distributed-systems ]
- call: review_solution
  with:
    problem: { problem_type: consensus, nodes: 4, failure_tolerance: 2 }
    solution: { protocol: Raft, correctness_proof: Four nodes tolerate two failures., failure_scenarios: [], performance_characteristics: { latency: "", throughput: "", availability: "" } }
  gives: { verdict: violated, valid: false, violations: [ { path: protocol } ], claims_checked: 3 }
- call: review_solution
  with:
    problem: { problem_type: consensus, nodes: 5, failure_tolerance: 2 }
    solution: { protocol: Raft, correctness_proof: Five nodes tolerate three failures., failure_scenarios: [], performance_characteristics: { latency: "", throughput: "", availability: "" } }
  gives: { verdict: violated, valid: false, violations: [ { path: correctness_proof } ], claims_checked: 3 }
- call: review_solution
  with:
    problem: { problem_type: consensus, nodes: 5, failure_tolerance: 2 }
    solution: { protocol: Raft, correctness_proof: Five nodes tolerate two failures., failure_scenarios: [], performance_characteristics: { latency: "", throughput: "", availability: "" } }
  gives: { verdict: holds, valid: true, claims_checked: 3 }
- call: prepare_handoff
  with: { to: 03-database-design, reason: A schema., conversation: [ { kind: question, text: Which key? } ] }
  gives: { handoff: *handoff }
- call: prepare_handoff
  with: { to: 03-database-design, reason: A schema., conversation: Which key?, visited: [ 03-database-design ] }
  gives: { code: handoff/loop }
- { call: read_run, with: { run_id: "00000000000000000000000000000000" }, gives: { code: run/not_found } }
