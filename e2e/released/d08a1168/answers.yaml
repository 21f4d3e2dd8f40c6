- call: analyze_quorum
  with: { system: cassandra, sites: { a: 3, b: 1 }, response_format: brief }
  gives:
    verdict: violated
    basis: proof
    node_count: 4
    failure_tolerance: 0
    quorum_size: 1
    restart: { batch_count: 2, proven_minimal: true, batches: [ [ n1 ] ], blocked: [ n4 ] }
    read_quorums: { count: 3, smallest: 1 }
    write_quorums: { count: 3, smallest: 1 }
    intersection: { read_write: { holds: false, required: 1, smallest: 0, counterexample: { left: [ n1 ], right: [ n2 ] } } }
    resilience: { read: 0, write: 0, overall: 0, fatal: [ n4 ], zones: 0, fatal_zones: [ a ] }
    strategy: { load: 0.33333 }
- { call: plan_recovery, with: { system: etcd, scenario: two nodes died, response_format: brief }, gives: { deployment: unknown } }
- { call: test_implementation, with: { program: [ ./unreplicated.mjs ], workload: no-such-workload }, gives: { code: input/invalid } }
