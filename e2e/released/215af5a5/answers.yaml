- call: analyze_quorum
  with: { system: cassandra, sites: { a: 3, b: 3 } }
  gives:
    verdict: violated
    basis: proof
    exercised: { nodes: 6, properties: 1 }
    checks: { quorums_intersect: false, survives_node_loss: true, survives_site_loss: true }
    feasible: true
    node_count: 6
    failure_tolerance: 2
    quorum_size: 1
    restart: { batch_count: 2, proven_minimal: true, batches: [ [ n1 ] ] }
    read_quorums: { count: 3, smallest: 1, minimal: [ [ n1 ] ], complete: true }
    write_quorums: { count: 3, smallest: 1, minimal: [ [ n1 ] ], complete: true }
    intersection:
      read_write: { holds: false, required: 1, smallest: 0, counterexample: { left: [ n1 ], right: [ n2 ] } }
      write_write: { holds: false, required: 1, smallest: 0, counterexample: { left: [ n1 ], right: [ n2 ] } }
      byzantine: { holds: false, required: 1, smallest: 0, counterexample: { left: [ n1 ], right: [ n2 ] } }
    resilience: { read: 2, write: 2, overall: 2, fatal: [ n1 ], zones: 0, fatal_zones: [ a ] }
    strategy:
      objective: load
      value: 0.33333
      exact: 1/3
      load: 0.33333
      capacity: 3
      capacity_at_mean_load: 3
      network_load: 1
      reads: [ { quorum: [ n3 ], probability: 0.33333 } ]
      writes: [ { quorum: [ n3 ], probability: 0.33333 } ]
      node_load: [ { node: n1, load: 0.33333 } ]
- call: analyze_quorum
  with: { system: kafka, node_count: 3, settings: { min.insync.replicas: 2 }, down: [ n1 ], response_format: brief }
  gives:
    verdict: holds
    basis: proof
    exercised: { nodes: 3, properties: 2 }
    checks: { survives_node_loss: false }
    node_count: 3
    failure_tolerance: 1
    quorum_size: 2
    now: { down: [ n1 ], reads: true, writes: true, further_failures: 0 }
    read_quorums: { count: 3, smallest: 1 }
    write_quorums: { count: 3, smallest: 2 }
    intersection: { read_write: { holds: true, required: 0 } }
    resilience: { read: 2, write: 1, overall: 1, fatal: [ n1 ] }
    strategy: { load: 0.5 }
- call: analyze_quorum
  with: { system: etcd, sites: { a: 2, b: 2, c: 1 }, survive: [ zone ] }
  gives:
    verdict: holds
    basis: proof
    exercised: { nodes: 5, properties: 2 }
    checks: { quorums_intersect: true, survives_node_loss: true, survives_site_loss: true }
    feasible: true
    node_count: 5
    failure_tolerance: 2
    quorum_size: 3
    restart: { batch_count: 3, proven_minimal: true, batches: [ [ n1 ] ] }
    read_quorums: { count: 10, smallest: 3, minimal: [ [ n1 ] ], complete: true }
    write_quorums: { count: 10, smallest: 3, minimal: [ [ n1 ] ], complete: true }
    intersection:
      read_write: { holds: true, required: 1, smallest: 1 }
      write_write: { holds: true, required: 1, smallest: 1 }
      byzantine: { holds: true, required: 1, smallest: 1 }
    resilience: { read: 2, write: 2, overall: 2, fatal: [ n1 ], zones: 1, fatal_zones: [ a ] }
    strategy:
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
- call: analyze_consistency
  with: { system: mongodb, required: [ linearizable ] }
  gives:
    verdict: violated
    basis: proof
    exercised: { consistency_models: 1 }
    guarantees_without_faults: [ linearizable ]
    violates: [ { models: [ linearizable ], needs_fault: true } ]
    pacelc: PC/EC
    cheapest: [ { replication: consensus, read_quorum: 1, write_quorum: 2, reads: confirmed, sticky_sessions: false, read_waits: 2, write_waits: 2 } ]
- { call: analyze_consistency, with: { system: dynamodb }, gives: { verdict: unknown, basis: proof, exercised: { consistency_models: 0 } } }
- call: audit_cluster
  with:
    text: |
      Topic: t PartitionCount: 1 ReplicationFactor: 3 Configs: min.insync.replicas=2
      Topic: t Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: 1,2
    survive: [ node ]
  gives:
    verdict: violated
    basis: observed
    exercised: { nodes: 3, replica_groups: 1 }
    checks: { available_now: unknown, survives_node_loss: violated }
    now: { replica_groups: 1, unreadable: 0, unwritable: 0, critical: 1, under_replicated: 1 }
    at_risk: [ { risk: critical } ]
    nodes: [ { name: "1", role: broker, state: up } ]
    losses: [ { kind: node, name: "1", outcome: stops_writes, groups: 1 } ]
- call: check_specification
  with:
    specification: |-
      ---- MODULE C ----
      EXTENDS Naturals
      VARIABLE x
      Init == x = 0
      Inc == x' = x + 1
      Next == Inc
      Spec == Init /\ [][Next]_x
      ====
    trace:
      [
        '{"action":"Inc","state":{"x":1}}

          {"action":"Inc","state":{"x":3}}'
      ]
  gives:
    verdict: violated
    basis: observed
    exercised: { runs: 1, lines: 1, states: 2 }
    departure: { lines: [ { file: trace, line: 2, action: Inc, mismatch: { field: x, logged: "3", possible: [ "2" ] } } ], state: { x: "1" } }
    runs: [ { name: trace, status: violated, lines: 2, matched: 1 } ]
- { call: plan_recovery, with: { system: etcd, scenario: two nodes died }, gives: { scenario: other, deployment: unknown } }
- call: tune_timeouts
  with: { system: patroni, rtt_ms: 20 }
  gives:
    recommended:
      source: computed
      heartbeat_ms: 10000
      election_timeout_min_ms: 30000
      election_timeout_max_ms: 30000
      settings: [ { name: ttl, value: 30, default: 30 } ]
    failover_ms: { p50: 25000, p99: 30000, max: 30000, mean: 25000 }
    failover_windows: [ { min_ms: 20060, max_ms: 30120, parts: [ { min_ms: -10000, max_ms: 0 } ] } ]
    false_election_rate: 0
    failure_detector: { kind: fixed, phi: 143.14, phi_8_after_ms: 10053.2 }
- call: solve_problem
  with: { problem_type: consensus, nodes: 5, failure_tolerance: 2, response_format: brief }
  gives:
    protocol: Raft
    configuration:
      nodes: 5
      failure_tolerance: 2
      quorum_size: 3
      election_timeout_min_ms: 150
      election_timeout_max_ms: 300
      heartbeat_interval_ms: 50
    claims: [ { kind: survives_failures, failures: 2 } ]
