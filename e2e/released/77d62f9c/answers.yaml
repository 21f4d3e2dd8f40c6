- { call: test_service, with: { file: "service: node server.js" }, gives: { code: input/invalid } }
- call: analyze_quorum
  with: { nodes: 4, response_format: brief }
  gives:
    verdict: holds
    basis: proof
    exercised: { nodes: 4, properties: 2 }
    node_count: 4
    failure_tolerance: 1
    quorum_size: 3
    read_quorums: { count: 4, smallest: 3 }
    write_quorums: { count: 4, smallest: 3 }
    intersection: { read_write: { holds: true, required: 1, smallest: 2 } }
    resilience: { read: 1, write: 1, overall: 1, fatal: [ n1 ] }
    strategy: { load: 0.75 }
