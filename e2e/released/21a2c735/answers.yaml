- call: analyze_quorum
  with:
    system: kafka
    node_count: 3
    replication_factor: 3
    settings: { acks: all, min.insync.replicas: 2 }
    no_write_loss: true
    response_format: brief
  gives:
    verdict: holds
    basis: proof
    exercised: { nodes: 3, properties: 3 }
    node_count: 3
    failure_tolerance: 1
    quorum_size: 2
    read_quorums: { count: 3, smallest: 1 }
    write_quorums: { count: 3, smallest: 2 }
    intersection: { read_write: { holds: true, required: 0 } }
    resilience: { read: 2, write: 1, overall: 1, fatal: [ n1 ] }
    strategy: { load: 0.5 }
