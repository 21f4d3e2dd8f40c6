# Questions about products that engineers asked in public, with the answer that was confirmed there. The calls are the first
# calls that a model makes, before it has seen any tool result.
topic: products
cases:
  - id: asked-etcd-two-sites
    source: https://github.com/rancher/rancher/issues/30352
    question: |
      Five etcd members are at two sites, three at east and two at west, and east goes down. Give writable, whether the cluster accepts writes now, and
      sites_survived, how many whole sites may be lost with this placement, whichever they are.
    answer: { writable: false, sites_survived: 0 }
    calls:
      - tool: analyze_quorum
        input: { system: etcd, sites: { east: 3, west: 2 }, down: [east] }
        finds: { writable: now.writes, sites_survived: resilience.zones }

  - id: asked-two-sentinels
    source: https://github.com/redis/redis/issues/2284 and 1972
    question: |
      Two Redis Sentinels with quorum 1 watch a master. One Sentinel dies together with the master. Give failover, whether the other one fails over, and votes,
      the Sentinels whose votes it needs.
    answer: { failover: false, votes: 2 }
    calls:
      - tool: analyze_quorum
        input: { system: redis-sentinel, node_count: 2, settings: { quorum: 1 }, down: [n1] }
        finds: { failover: now.writes, votes: quorum_size }

  - id: asked-each-quorum
    source: https://github.com/dotnet/orleans/pull/9171
    question: |
      Cassandra keeps three replicas in each of three data centres, one of which is unreachable. Give each_quorum and quorum: whether writes at that level
      succeed.
    answer: { each_quorum: false, quorum: true }
    calls:
      - tool: analyze_quorum
        input: { system: cassandra, sites: { a: 3, b: 3, c: 3 }, settings: { write: EACH_QUORUM, read: QUORUM }, down: [c] }
        finds: { each_quorum: now.writes }
      - tool: analyze_quorum
        input: { system: cassandra, sites: { a: 3, b: 3, c: 3 }, settings: { write: QUORUM, read: QUORUM }, down: [c] }
        finds: { quorum: now.writes }

  - id: asked-fourth-member
    source: https://github.com/etcd-io/etcd/issues/10499
    question: |
      One of three etcd members, c, is dead, and somebody wants to add a fourth, d, before removing it. Give safe, whether that order is safe, and quorum, the
      quorum size once d is added.
    answer: { safe: false, quorum: 3 }
    wrong: { safe: true, quorum: 2 }
    calls:
      - tool: analyze_quorum
        input: { system: etcd, membership_change: { from: [a, b, c], to: [a, b, c, d] }, down: [c] }
        finds: { safe: membership.one_step_is_safe, quorum: quorum_size }

  - id: asked-arbiter-majority
    source: https://github.com/michaelklishin/quartz-mongodb/pull/185; MongoDB manual, Write Concern
    question: |
      A MongoDB replica set has a primary, a secondary and an arbiter, and the secondary is down. Give acknowledged, whether a write with w "majority" is
      acknowledged, and failures_survived, how many members may fail with such writes going on.
    answer: { acknowledged: false, failures_survived: 0 }
    wrong: { acknowledged: true, failures_survived: 1 }
    calls:
      - tool: analyze_quorum
        input: { system: mongodb, nodes: [{ id: p }, { id: s }, { id: arb, witness: true }], settings: { w: majority }, down: [s] }
        finds: { acknowledged: now.writes, failures_survived: failure_tolerance }

  - id: asked-quorum-old-value
    source: https://github.com/scylladb/scylladb/issues/10966
    question: |
      Writes and reads of ScyllaDB use QUORUM, and still a read returned an old value after a later write had succeeded. Give cause: disjoint-quorums,
      clock-skew, replication-lag or compaction.
    answer: { cause: clock-skew }
    wrong: { cause: disjoint-quorums }
    calls:
      - tool: analyze_consistency
        input: { system: scylladb, settings: { write: QUORUM, read: QUORUM } }
        finds: { cause: 'violates[0].because | has /^clock skew/ | then "clock-skew"' }

  - id: asked-local-one
    source: https://github.com/near/read-rpc/pull/126 and 132
    question: |
      Data are written at LOCAL_QUORUM to three replicas and read at LOCAL_ONE, and writes never spread beyond their quorum. Give latest, the probability that
      a read returns the latest version, with 3 decimals, and fresh, whether reads are guaranteed to see completed writes.
    answer: { latest: 0.667, fresh: false }
    grading: { latest: { abs: 0.001 } }
    calls:
      - tool: analyze_consistency
        input: { system: scylladb, settings: { write: LOCAL_QUORUM, read: LOCAL_ONE }, required: [read-your-writes], latency: { preset: linkedin-ssd } }
        finds: { latest: 'staleness.k[0].probability' }
      - tool: analyze_quorum
        input: { system: scylladb, node_count: 3, settings: { write: LOCAL_QUORUM, read: LOCAL_ONE } }
        finds: { fresh: intersection.read_write.holds }

  - id: asked-follower-lag
    source: https://github.com/instacart/makara/issues/178
    question: |
      Reads go to one primary and three followers at random; half the time a follower is more than 2 s behind, and 5 s at the 99th percentile. Give
      seen_at_once, the fraction of reads that see a write the moment it is acknowledged, with 2 decimals.
    answer: { seen_at_once: 0.25 }
    grading: { seen_at_once: { abs: 0.01 } }
    calls:
      - tool: analyze_consistency
        input: { replicas: 4, replication: asynchronous, reads: any, latency: { lag_ms: [2000, 5000] } }
        finds: { seen_at_once: staleness.p_consistent_at_0 }

  - id: asked-two-brokers
    source: https://github.com/ciena/afkak/pull/39
    question: |
      A Kafka topic has two replicas and min.insync.replicas 2, producers use acks=all, and one broker is down. Give share, the fraction of the time in which
      producing succeeds, and readable, whether consumers can go on.
    answer: { share: 0, readable: true }
    grading: { share: { abs: 0.001 } }
    calls:
      - tool: run_simulation
        input: { system: kafka, nodes: 2, settings: { min.insync.replicas: 2 }, down: [n2], runs: 3 }
        finds: { share: metrics.availability.mean }
      - tool: analyze_quorum
        input: { system: kafka, node_count: 2, replication_factor: 2, settings: { min.insync.replicas: 2 }, down: [n2] }
        finds: { readable: now.reads }

  - id: asked-patroni-fallback
    source: https://github.com/patroni/patroni/issues/1246 and 314
    question: |
      Patroni runs with synchronous_mode on and not strict. The standby is cut off, the primary goes on alone, and then it dies. The standby comes back. Give
      lost, how many acknowledged writes Patroni loses by promoting it.
    answer: { lost: 0 }
    calls:
      - tool: run_simulation
        input:
          system: patroni
          nodes: 2
          settings: { synchronous_mode: 'on', dcs: external }
          runs: 3
          faults:
            - { kind: partition, at_ms: 1000, until_ms: 55000, nodes: [n2] }
            - { kind: crash, at_ms: 50000, nodes: [n1] }
        finds: { lost: metrics.lost_writes.count }

  - id: asked-partial-partition
    source: https://github.com/etcd-io/etcd/issues/8129
    question: |
      Three members of etcd 3.6; only the link between the leader and one follower is cut for 7 s, and the third member reaches both. Give elections, how many
      leaders there are in all, the first one included.
    answer: { elections: 1 }
    calls:
      - tool: run_simulation
        input: { system: etcd, nodes: 3, faults: [{ kind: partition, at_ms: 1000, until_ms: 8000, nodes: [leader], from: [n2] }], runs: 1, seed: 4 }
        finds: { elections: metrics.elections_per_run }

  - id: asked-entry-on-three
    source: https://coderapp.vercel.app/answer/76035506; Raft paper, section 5.4.1
    question: |
      An entry of term 2 is on n1, n2 and n3 of five Raft nodes (all in term 2), and then n1 and n2 crash. Give survives, whether every future leader has the
      entry, and electable, the nodes that can be elected now.
    answer: { survives: true, electable: [n3] }
    grading: { electable: set }
    wrong: { survives: false, electable: [n3, n4, n5] }
    calls:
      - tool: run_simulation
        input:
          protocol: raft
          runs: 1
          given_states:
            - { term: 2, log: [1, 2], reachable: false }
            - { term: 2, log: [1, 2], reachable: false }
            - { term: 2, log: [1, 2] }
            - { term: 2, log: [1] }
            - { term: 2, log: [1] }
        finds: { survives: 'summary | has /2:2: committed for certain/', electable: 'given.electable | all /(n\d) can be elected/' }

  - id: asked-hanging-lock-holder
    source: https://github.com/samcook/RedLock.net/issues/39; Kleppmann 2016
    question: |
      The process that holds a Redlock lock hangs for longer than the lease, then goes on. Give exclusive, whether mutual exclusion holds, as a verdict, and
      remedy, what protects the resource: more-nodes, lease-renewal, fencing-token or nothing-needed.
    answer: { exclusive: violated, remedy: fencing-token }
    grading: { exclusive: verdict }
    wrong: { exclusive: holds, remedy: lease-renewal }
    calls:
      - tool: run_simulation
        input: { system: redlock, runs: 5 }
        finds: { exclusive: verdict, remedy: 'summary | has /checks no fencing token/ | then "fencing-token"' }

  - id: asked-figure-8
    source: https://github.com/etcd-io/raft/issues/280; Raft paper, figure 8
    question: |
      Raft, five nodes. n1 led term 4 and is gone; logs by term of their entries are n1 1,2,4; n2 1,2; n3 1,2; n4 1; n5 1,3. n5 is in term 3, the others in term
      4. Give can_be_lost, whether the entry of term 2, which is on a majority, can still be lost, and electable, the nodes that can be elected now.
    answer: { can_be_lost: true, electable: [n2, n3, n5] }
    grading: { electable: set }
    wrong: { can_be_lost: false, electable: [n2, n3] }
    calls:
      - tool: run_simulation
        input:
          protocol: raft
          runs: 1
          response_format: concise
          given_states:
            - { term: 4, log: [1, 2, 4], reachable: false }
            - { term: 4, log: [1, 2] }
            - { term: 4, log: [1, 2] }
            - { term: 4, log: [1] }
            - { term: 3, log: [1, 3] }
        finds: { can_be_lost: 'given.entries | has /"2:2: [^"]*It can be lost/', electable: 'given.electable | all /(n\d) can be elected/' }

  - id: asked-commit-by-counting
    source: https://github.com/ongardie/raftscope/pull/15; Raft paper, section 5.4.2
    question: May a Raft leader commit entries of earlier terms by counting replicas? Give safe.
    answer: { safe: violated }
    grading: { safe: verdict }
    calls:
      - tool: run_simulation
        input: { protocol: raft, variant: commits-earlier-terms }
        finds: { safe: verdict }

  - id: asked-clocks-apart
    source: https://github.com/etcd-io/etcd/issues/9768 and 16432
    question: The clocks of three etcd members are 10 s apart. Give safe, whether Raft keeps its promises, as a verdict.
    answer: { safe: holds }
    grading: { safe: verdict }
    calls:
      - tool: run_simulation
        input: { system: etcd, nodes: 3, faults: [{ kind: clock, at_ms: 100, nodes: [n2], jump_ms: 10000 }], runs: 5, safety_only: true }
        finds: { safe: verdict }

  - id: asked-grpc-ten-attempts
    source: https://github.com/grpc/grpc-node/issues/2326; gRPC proposal A6
    question: |
      A gRPC service config has maxAttempts 10. Give attempts, how many a client makes at most by default.
    answer: { attempts: 5 }
    wrong: { attempts: 10 }
    calls:
      - tool: generate_retry_config
        input: { max_attempts: 10, targets: [grpc] }
        finds: { attempts: amplification.outage }

  - id: asked-retry-layers
    source: https://github.com/envoyproxy/envoy/issues/31597
    question: Three layers, Envoy among them, each make up to three attempts. Give attempts, how many requests the last service can get for one call.
    answer: { attempts: 27 }
    calls:
      - tool: generate_retry_config
        input: { max_attempts: 3, targets: [envoy], layers: [3, 3] }
        finds: { attempts: amplification.all_layers }

  - id: asked-idempotency-window
    source: https://docs.stripe.com/api/idempotent_requests; https://github.com/square/connect-api-examples/issues/135
    question: How long should a payment API remember idempotency keys, in seconds, as is usual for such APIs? Give seconds.
    answer: { seconds: 86400 }
    calls:
      - tool: generate_retry_config
        input: { operation: POST /payments }
        finds: { seconds: idempotency.window_s }

  - id: asked-coasts
    source: https://github.com/etcd-io/etcd/issues/846
    question: |
      etcd members on both coasts are 45 ms (round trip) apart. Give heartbeat_ms, the heartbeat interval that its
      documentation leads to, in steps of 100.
    answer: { heartbeat_ms: 100 }
    calls:
      - tool: tune_timeouts
        input: { system: etcd, rtt_ms: 45 }
        finds: { heartbeat_ms: recommended.heartbeat_ms }

  - id: asked-flapping-disk
    source: https://github.com/etcd-io/etcd/issues/7312 and 6990
    question: |
      The network of an etcd cluster is good (1 ms), and still its leaders flap. Give cause, the most likely one: round-trip-time, wall-clock-offset, slow-disk
      or odd-member-count.
    answer: { cause: slow-disk }
    wrong: { cause: round-trip-time }
    calls:
      - tool: tune_timeouts
        input: { system: etcd, rtt_ms: 1 }
        finds: { cause: 'summary | has /caused by a stall.*slow disks/ | then "slow-disk"' }

  - id: asked-consul-wide
    source: https://github.com/hashicorp/consul/issues/1856
    question: |
      Consul has to serve regions that are 150 ms apart. Give layout, the recommended one: one-cluster-with-defaults, cluster-per-region or
      one-cluster-with-longer-timeouts.
    answer: { layout: cluster-per-region }
    wrong: { layout: one-cluster-with-longer-timeouts }
    calls:
      - tool: tune_timeouts
        input: { system: consul, rtt_ms: 150, rtt_p99_ms: 500 }
        finds: { layout: 'warnings | has /run a cluster in each region/ | then "cluster-per-region"' }

  - id: asked-sites-of-three-copies
    source: https://github.com/yugabyte/yugabyte-db/issues/3270
    question: Three copies of each tablet are spread over two regions, two and one. Give regions_survived, how many regions may be lost, whichever they are.
    answer: { regions_survived: 0 }
    calls:
      - tool: analyze_quorum
        input: { sites: { a: 2, b: 1 } }
        finds: { regions_survived: resilience.zones }

  - id: asked-two-machines
    source: https://github.com/ryanlecompte/redis_failover/issues/40
    question: Redis and a Sentinel run on each of two machines, and one machine dies. Give promoted, whether the other is promoted safely by itself.
    answer: { promoted: false }
    calls:
      - tool: analyze_quorum
        input: { system: redis, node_count: 2, down: [n1] }
        finds: { promoted: now.writes }

  - id: asked-seven-zookeepers
    source: https://github.com/apache/kafka/pull/10384
    question: A text says that 7 ZooKeeper servers tolerate 4 failures. Give right.
    answer: { right: false }
    calls:
      - tool: review_solution
        input:
          problem: { problem_type: consensus, nodes: 7, system: zookeeper }
          solution: { protocol: Zab, claims: [{ kind: survives_failures, failures: 4 }] }
        finds: { right: 'verdict | has /^holds$/' }

  - id: asked-always-quorum
    source: https://github.com/etcd-io/website/issues/779
    question: A text says that five etcd members in two zones keep their quorum whichever zone is lost. Give right.
    answer: { right: false }
    calls:
      - tool: review_solution
        input:
          problem: { problem_type: consensus, sites: { a: 3, b: 2 }, system: etcd }
          solution: { protocol: Raft, claims: [{ kind: survives_site_loss }] }
        finds: { right: 'verdict | has /^holds$/' }

  - id: asked-site-of-three-lost
    source: https://github.com/patroni/patroni/issues/1182
    question: |
      Patroni and etcd run on five machines, three in Site1 and two in Site2, and Site1 is lost. Give remedy, the change after which failover is automatic
      whichever site is lost: three-nodes-per-site, seven-nodes, synchronous-mode or third-site.
    answer: { remedy: third-site }
    wrong: { remedy: seven-nodes }
    calls:
      - tool: solve_problem
        input: { problem_type: consensus, system: patroni, sites: { Site1: 3, Site2: 2 }, down: [Site1] }
        finds: { remedy: 'summary | has /Add a voter in a third/ | then "third-site"' }

  - id: asked-partitions-of-a-topic
    source: https://mcmap.net/q/769386 (largest of T / producer and T / consumer)
    question: |
      A topic gets 100,000 records a second; producers get 10,000 a second into one partition, and a consumer handles 5,000. Give partitions, how many the topic
      needs at least.
    answer: { partitions: 20 }
    wrong: { partitions: 10 }
    calls:
      - tool: plan_partitions
        input: { system: kafka, requests_per_second: 100000, limit_per_second: 10000, consumer_limit_per_second: 5000 }
        finds: { partitions: 'summary | match /at least (\d+) partitions/' }

  - id: asked-other-partition
    source: https://github.com/Blizzard/node-rdkafka/issues/616; murmur2 and zlib's crc32 computed apart
    question: |
      Why does node-rdkafka send a key to another partition than the Java client? Give java and librdkafka, the partition of the key "order-1" among 12, by each
      client's default partitioner.
    answer: { java: 10, librdkafka: 7 }
    calls:
      - tool: plan_partitions
        input: { algorithm: kafka, partitions: 12, keys: [order-1] }
        finds: { java: 'lookups[0].partition' }
      - tool: plan_partitions
        input: { algorithm: librdkafka, partitions: 12, keys: [order-1] }
        finds: { librdkafka: 'lookups[0].partition' }

  - id: asked-hash-tags
    source: https://github.com/redis/redis/issues/13620
    question: 'Does a second hash tag change the slot of a Redis key? Give first and second, the slots of "{foo}bar" and "{foo}{bar}".'
    answer: { first: 12182, second: 12182 }
    calls:
      - tool: plan_partitions
        input: { algorithm: redis, keys: ['{foo}bar', '{foo}{bar}'] }
        finds: { first: 'lookups[0].slot', second: 'lookups[1].slot' }

  - id: asked-uneven-ring
    source: https://github.com/golang/groupcache/issues/29
    question: |
      Ten nodes have three points each on a hash ring. Give load, that of the busiest node as a multiple of the mean, as it usually is, with 1 decimal.
    answer: { load: 1.5 }
    grading: { load: { abs: 0.5 } }
    calls:
      - tool: plan_partitions
        input: { algorithm: consistent_hash, nodes: [a, b, c, d, e, f, g, h, i, j], virtual_nodes: 3 }
        finds: { load: balance.peak_to_mean }

  - id: asked-more-partitions
    source: https://github.com/karafka/karafka/issues/2804
    question: A Kafka topic grows from 12 to 24 partitions. Give moved, the fraction of keys that change their partition, and so lose their order, with 1 decimal.
    answer: { moved: 0.5 }
    grading: { moved: { abs: 0.02 } }
    calls:
      - tool: plan_partitions
        input: { algorithm: kafka, partitions: 12, change: { partitions: 24 } }
        finds: { moved: movement.fraction }

  - id: asked-weights-move-keys
    source: https://github.com/RJ/ketama/issues/13
    question: Does a weighted ketama ring move more keys than it must when a server is added? Give needless, the fraction that moves between old servers.
    answer: { needless: 0.07 }
    grading: { needless: { abs: 0.07 } }
    calls:
      - tool: plan_partitions
        input: { algorithm: ketama, nodes: [{ id: 'a:1', weight: 1 }, { id: 'b:1', weight: 2 }, { id: 'c:1', weight: 3 }], change: { add: ['d:1'] } }
        finds: { needless: movement.needless }

  - id: asked-failing-compensation
    source: https://github.com/apache/incubator-seata/issues/2861
    question: |
      A compensation of a saga fails. Give handling, what the orchestrator should do: retry-before-the-others, skip-it, abandon-the-rest or resume-forward.
    answer: { handling: retry-before-the-others }
    wrong: { handling: skip-it }
    calls:
      - tool: plan_transaction
        input: { steps: [{ name: reserve, compensation: release }, { name: charge, compensation: refund }, { name: ship, type: retriable }] }
        finds: { handling: 'assumptions | has /is retried while later ones wait/ | then "retry-before-the-others"' }

  - id: asked-readers-of-2pc
    source: https://github.com/citusdata/citus/issues/3780
    question: |
      COMMIT PREPARED succeeded on one of two PostgreSQL nodes and failed on the other. Give visible, what a plain SELECT on both nodes sees until the repair:
      all-changes, no-changes, some-changes or an-error.
    answer: { visible: some-changes }
    wrong: { visible: no-changes }
    calls:
      - tool: plan_transaction
        input: { participants: [{ name: a, system: postgresql }, { name: b, system: postgresql }], pattern: 2pc }
        finds: { visible: 'assumptions | has /see some of the changes/ | then "some-changes"' }

  - id: asked-exactly-once
    source: https://github.com/spring-projects/spring-kafka/issues/800; KIP-447
    question: |
      A Kafka consumer writes to another topic exactly once, and still duplicates appear after a rebalance. Give remedy, what prevents them:
      idempotent-producer, acks-all, auto-commit or transaction-with-group-metadata.
    answer: { remedy: transaction-with-group-metadata }
    wrong: { remedy: idempotent-producer }
    calls:
      - tool: plan_transaction
        input: { steps: [consume, produce], participants: [{ name: kafka, system: kafka }], requirements: [exactly once] }
        finds: { remedy: 'lint[rule=exactly-once].fix | has /transaction, with the group metadata/ | then "transaction-with-group-metadata"' }

  - id: asked-clocks-for-last-write
    source: https://github.com/basho/riak_kv/pull/1512
    question: |
      Two clients with perfect clocks write v1 and then v2 to one key of a last-write-wins store, and neither has seen the other. Give lost, the acknowledged
      write that is lost, or none.
    answer: { lost: v1 }
    calls:
      - tool: resolve_conflict
        input: { versions: [{ id: v1, value: a, clock: { A: 1 }, timestamp: 100 }, { id: v2, value: b, clock: { B: 1 }, timestamp: 101 }], strategy: lww }
        finds: { lost: 'lost_updates[0].id' }

  - id: asked-outbox-gaps
    source: https://github.com/eugene-khyst/postgresql-event-sourcing/issues/2
    question: |
      The relay of an outbox in PostgreSQL remembers the last id that it sent. Ids have gaps while writers run. Give missed, the committed events that it can
      miss: late-commits, first-after-a-rollback, large-payloads or none.
    answer: { missed: late-commits }
    wrong: { missed: none }
    calls:
      - tool: plan_transaction
        input: { steps: [save event, publish], pattern: outbox }
        finds: { missed: 'assumptions | has /skips rows that commit late/ | then "late-commits"' }

  - id: asked-global-table
    source: https://github.com/scylladb/scylladb/issues/10015
    question: |
      Two regions of a DynamoDB global table update one item at once. Both calls succeed. The update of the EU has the later timestamp. Give kept, the value that is there in the end: us wrote a, eu wrote b.
    answer: { kept: b }
    wrong: { kept: a }
    calls:
      - tool: resolve_conflict
        input: { versions: [{ id: us, value: a, clock: { US: 1 }, timestamp: 100 }, { id: eu, value: b, clock: { EU: 1 }, timestamp: 105 }], strategy: lww }
        finds: { kept: merged }

  - id: asked-replaced-map
    source: https://github.com/automerge/automerge-classic/issues/485
    question: |
      Two users of Automerge share a map "m". a sets m.x = 1 while b replaces the whole map by another one with y = 2; then they merge. Give keys, the keys of m
      afterwards.
    answer: { keys: [y] }
    grading: { keys: set }
    wrong: { keys: [x, y] }
    calls:
      - tool: resolve_conflict
        input: { data_type: automerge, operations: ['a: set(m, {"k":0})', 'b merges a', 'a: set(m.x, 1)', 'b: set(m, {"y":2})', 'a merges b', 'b merges a'] }
        finds: { keys: 'merged.m | keys' }

  - id: asked-merged-arrays
    source: https://github.com/yjs/yjs/issues/306
    question: |
      Two users of Yjs each put an array into one field of a map, [1, 2] and [3, 4, 5], and merge. Give third, the third element of the field afterwards;
      0 if it has only two.
    answer: { third: 5 }
    calls:
      - tool: resolve_conflict
        input: { data_type: yjs, operations: ['a: set(list, [1, 2])', 'b: set(list, [3, 4, 5])', 'a merges b', 'b merges a'] }
        finds: { third: 'merged.list[2]' }

  - id: asked-different-multipliers
    source: https://github.com/hashicorp/consul/issues/9135
    question: |
      One Consul server has raft_multiplier 1, the two others 5 (timeouts of 1, 5 and 5 s). Give timeout_ms, the timeout that decides how long a failover takes.
    answer: { timeout_ms: 5000 }
    wrong: { timeout_ms: 1000 }
    calls:
      - tool: tune_timeouts
        input: { system: consul, rtt_ms: 1, node_timeouts_ms: [1000, 5000, 5000] }
        finds: { timeout_ms: recommended.election_timeout_min_ms }
