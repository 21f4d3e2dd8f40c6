# Designs with their structured claims. In an incorrect design, `wrong` names its single error and `says` quotes it as prose.
# The review cannot detect an error that appears only in prose, but must not report such a design as valid.

- wrong: half of the nodes as a quorum
  says: Four servers give us a quorum of two, which is half of the cluster and thus enough to commit.
  problem: { problem_type: consensus, nodes: 4, failure_tolerance: 1 }
  solution: { protocol: Raft, configuration: { quorum_size: 2 } }
- wrong: too few replicas for Byzantine faults
  says: To mask f traitors PBFT runs 2f+1 replicas, i.e. five would do here.
  problem: { problem_type: consensus, failure_tolerance: 2, network_assumptions: { byzantine_tolerance: true } }
  solution: { protocol: PBFT, configuration: { nodes: 5 }, claims: [{ kind: survives_failures, failures: 2 }] }
- wrong: an election timeout below the round trip
  says: Followers start an election when they have not heard from the leader for 150-300ms.
  problem: { problem_type: consensus, nodes: 3, failure_tolerance: 1, network_assumptions: { latency_ms: 100 } }
  solution: { protocol: Raft, configuration: { election_timeout: 150-300 ms } }
- wrong: a heartbeat interval above the election timeout
  says: The leader pings its followers every second; whoever has not heard anything for 500 ms becomes a candidate.
  problem: { problem_type: consensus, nodes: 5, failure_tolerance: 2, network_assumptions: { latency_ms: 2 } }
  solution: { protocol: Raft, configuration: { election_timeout_ms: 500, heartbeat_ms: 1000 } }
- wrong: read and write quorums with R + W = N
  says: Writes wait for three acknowledgements and reads ask two replicas; 3 + 2 = 5 covers the whole cluster.
  problem: { problem_type: replication, nodes: 5, failure_tolerance: 1, consistency_requirement: strong }
  solution: { protocol: Quorum replication, configuration: { write_quorum: 3, read_quorum: 2 } }
- wrong: reads that miss writes
  says: Reading from one replica and writing to two gives us up-to-date reads at low cost.
  problem: { problem_type: replication, nodes: 3, failure_tolerance: 1, consistency_requirement: strong }
  solution: { protocol: Quorum replication, configuration: { W: 2, R: 1 } }
- wrong: last-writer-wins that loses nothing
  says: Every update carries a timestamp, the largest one wins, and all users' changes are retained.
  problem: { problem_type: conflict, nodes: 3, failure_tolerance: 1, consistency_requirement: eventual }
  solution: { protocol: Last-writer-wins registers, claims: [{ kind: loses_nothing }] }
- wrong: an asynchronous replica that loses nothing
  says: 'RPO = 0: a crash of the primary does not cost us any committed transaction.'
  problem: { problem_type: replication, nodes: 2, failure_tolerance: 1, consistency_requirement: eventual }
  solution: { protocol: Asynchronous streaming replication, claims: [{ kind: loses_nothing }] }
- wrong: consistent and available on both sides
  says: Every client on either side of a network split can read and write, and all of them see a single up-to-date copy.
  problem: { problem_type: replication, nodes: 5, failure_tolerance: 2, consistency_requirement: linearizable }
  solution: { protocol: Raft, claims: [{ kind: linearizable }, { kind: writable_on_every_side }] }
- wrong: available with two of five nodes
  says: Three nodes are offline, and the cluster still processes writes with the remaining two.
  problem: { problem_type: consensus, nodes: 5, failure_tolerance: 2 }
  solution: { protocol: Raft, claims: [{ kind: survives_failures, failures: 3 }] }
- wrong: unavailable with three of five nodes
  says: Two followers die, and the cluster loses its quorum and becomes read-only.
  problem: { problem_type: consensus, nodes: 5, failure_tolerance: 2 }
  solution: { protocol: Raft, claims: [{ kind: stops_at_failures, failures: 2 }] }
- wrong: three Byzantine nodes out of seven
  says: Up to three of our seven replicas can behave arbitrarily without harm.
  problem: { problem_type: consensus, nodes: 7, failure_tolerance: 2, network_assumptions: { byzantine_tolerance: true } }
  solution: { protocol: PBFT, claims: [{ kind: survives_failures, failures: 3 }, { kind: tolerates_byzantine }] }
- wrong: Byzantine tolerance in a crash-tolerant protocol
  says: Raft protects against malicious replicas.
  problem: { problem_type: consensus, nodes: 5, failure_tolerance: 2 }
  solution: { protocol: etcd, claims: [{ kind: tolerates_byzantine }] }
- wrong: a wrong publication year
  says: See Castro and Liskov, "Practical Byzantine Fault Tolerance", SOSP 2009.
  problem: { problem_type: consensus, nodes: 4, failure_tolerance: 1, network_assumptions: { byzantine_tolerance: true } }
  solution:
    protocol: PBFT
    references: [{ id: castro, title: Practical Byzantine Fault Tolerance, authors: Castro and Liskov, year: 2009, venue: SOSP }]
- wrong: increasing keys with range partitioning
  says: Since new rows always have the highest timestamps, inserts are spread evenly over all shards.
  problem: { problem_type: partitioning, nodes: 6, failure_tolerance: 1, consistency_requirement: strong }
  solution: { protocol: Range sharding on creation time, claims: [{ kind: spreads_growing_keys }] }
- wrong: a ring that moves nearly all keys
  says: When a server is added, 90% of the keys have to be redistributed.
  problem: { problem_type: partitioning, nodes: 10, failure_tolerance: 1, consistency_requirement: eventual }
  solution: { protocol: Consistent hashing, claims: [{ kind: moves_keys, share: 0.9 }] }
- wrong: two-phase commit that never blocks
  says: Participants are not affected when the coordinator dies, they release their locks and move on.
  problem: { problem_type: transaction, nodes: 3, failure_tolerance: 1, consistency_requirement: strong }
  solution: { protocol: Two-phase commit, claims: [{ kind: never_blocks }] }
- wrong: a saga with isolation
  says: Sagas provide full ACID isolation.
  problem: { problem_type: transaction, nodes: 3, failure_tolerance: 1, consistency_requirement: eventual }
  solution: { protocol: Saga, claims: [{ kind: serializable }] }
- wrong: exactly-once delivery
  says: RabbitMQ delivers every message precisely once, whatever happens.
  problem: { problem_type: transaction, nodes: 3, failure_tolerance: 1, consistency_requirement: eventual }
  solution: { protocol: Saga via RabbitMQ, claims: [{ kind: delivers_exactly_once }] }
- wrong: too many nines
  says: five nines (99.999%)
  problem: { problem_type: consensus, nodes: 3, failure_tolerance: 1, network_assumptions: { partition_probability: 0.05 } }
  solution: { protocol: Raft, claims: [{ kind: available, share: 0.99999 }] }
- wrong: 100% availability
  says: 100% uptime
  problem: { problem_type: consensus, nodes: 3, failure_tolerance: 1 }
  solution: { protocol: Raft, claims: [{ kind: available, share: 1 }] }
- wrong: a write faster than the network
  says: Writes commit in 2 ms.
  problem: { problem_type: consensus, nodes: 5, failure_tolerance: 2, network_assumptions: { latency_ms: 5 } }
  solution: { protocol: Raft, claims: [{ kind: commits_within, latency_ms: 2 }] }
- wrong: guaranteed termination
  says: It always terminates, even in an asynchronous network.
  problem: { problem_type: consensus, nodes: 5, failure_tolerance: 2 }
  solution: { protocol: Multi-Paxos, claims: [{ kind: always_decides }] }
- wrong: followers that are never behind
  says: Followers serve linearizable reads locally without contacting the leader.
  problem: { problem_type: consensus, nodes: 5, failure_tolerance: 2 }
  solution: { protocol: Raft, claims: [{ kind: fresh_follower_reads }] }
- wrong: two leaders without conflicts
  says: Multi-leader replication avoids write conflicts entirely.
  problem: { problem_type: replication, nodes: 2, failure_tolerance: 1, consistency_requirement: eventual }
  solution: { protocol: Multi-leader replication, claims: [{ kind: avoids_conflicts }] }
- wrong: unique names without agreement
  says: CRDTs guarantee that user names are unique.
  problem: { problem_type: conflict, nodes: 3, failure_tolerance: 1, consistency_requirement: eventual }
  solution: { protocol: CRDTs, claims: [{ kind: keeps_names_unique }] }
- wrong: wall clocks that always pick the newest write
  says: With clocks synchronized by NTP, last-write-wins always keeps the latest update.
  problem: { problem_type: conflict, nodes: 3, failure_tolerance: 1, consistency_requirement: eventual }
  solution: { protocol: Last-write-wins, claims: [{ kind: safe_without_clocks }] }

- problem: { problem_type: consensus, nodes: 9, failure_tolerance: 4, network_assumptions: { latency_ms: 1, partition_probability: 0.01 } }
  solution:
    protocol: Raft
    claims:
      - { kind: survives_failures, failures: 4 }
      - { kind: stops_at_failures, failures: 5 }
      - { kind: commits_within, latency_ms: 2 }
      - { kind: available, share: 0.999999 }
      - { kind: linearizable }
      - { kind: loses_nothing }
      - { kind: safe_without_clocks }
      - { kind: avoids_conflicts }
      - { kind: keeps_names_unique }
- problem: { problem_type: consensus, nodes: 7, failure_tolerance: 2, network_assumptions: { byzantine_tolerance: true } }
  solution:
    protocol: PBFT
    configuration: { quorum_size: 5 }
    claims: [{ kind: survives_failures, failures: 2 }, { kind: tolerates_byzantine }]
- problem: { problem_type: consensus, nodes: 3, failure_tolerance: 1, network_assumptions: { latency_ms: 5 } }
  solution: { protocol: etcd, configuration: { heartbeat-interval: 100, election-timeout: 1000, members: 3 } }
- problem: { problem_type: replication, nodes: 3, failure_tolerance: 2, consistency_requirement: eventual }
  solution:
    protocol: Leaderless replication with gossip
    claims: [{ kind: survives_failures, failures: 2 }, { kind: writable_on_every_side }]
- problem: { problem_type: partitioning, nodes: 10, failure_tolerance: 1, consistency_requirement: eventual }
  solution:
    protocol: Rendezvous hashing
    claims: [{ kind: moves_keys, share: 0.1 }, { kind: spreads_growing_keys }]
- problem: { problem_type: transaction, nodes: 3, failure_tolerance: 1, consistency_requirement: eventual }
  solution: { protocol: Saga, claims: [{ kind: never_blocks }] }
