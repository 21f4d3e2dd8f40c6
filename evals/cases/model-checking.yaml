topic: model-checking
cases:
  - id: model-two-phase-commit-5
    source: TLC on TwoPhase.tla of tlaplus/Examples; Stateright 0.31.0, examples/2pc.rs
    question: |
      How many distinct states has TwoPhase.tla of tlaplus/Examples (two-phase commit after Gray and Lamport, messages in a set that only grows) with 5 resource
      managers? And does TCConsistent hold? Give states and verdict: holds or violated.
    answer: { states: 8832, verdict: holds }
    grading: { verdict: verdict }
    calls:
      - tool: check_model
        input: { model: two_phase_commit, config: { rms: 5 }, symmetry: false }
        finds: { states: states.unique, verdict: verdict }

  - id: model-two-phase-commit-7
    headline: true
    source: TLC on TwoPhase.tla of tlaplus/Examples; Stateright 0.31.0, examples/2pc.rs
    question: |
      How many distinct states has TwoPhase.tla of tlaplus/Examples with 7 resource managers, without symmetry reduction? Give states.
    answer: { states: 296448 }
    calls:
      - tool: check_model
        input: { model: two_phase_commit, config: { rms: 7 }, symmetry: false }
        finds: { states: states.unique }

  - id: model-two-phase-commit-8
    headline: true
    source: TLC on TwoPhase.tla of tlaplus/Examples
    question: |
      How many distinct states has TwoPhase.tla of tlaplus/Examples with 8 resource managers, without symmetry reduction? Give states.
    answer: { states: 1745408 }
    large: true
    calls:
      - tool: check_model
        input: { model: two_phase_commit, config: { rms: 8 }, symmetry: false, time_limit_ms: 45000 }
        finds: { states: states.unique }

  - id: model-commit-on-majority
    source: Gray and Lamport, Consensus on Transaction Commit, 2006 (all participants must have prepared)
    question: |
      A transaction manager commits as soon as a majority of its three resource managers has prepared; any of them may still abort by itself until it has prepared. Does
      atomicity hold? Give verdict: holds or violated.
    answer: { verdict: violated }
    grading: { verdict: verdict }
    calls:
      - tool: check_model
        input: { model: two_phase_commit, config: { rms: 3, mistake: commit_on_majority } }
        finds: { verdict: verdict }

  - id: model-die-hard
    source: TLC on DieHard.tla of tlaplus/Examples
    question: |
      With a jug of 3 gallons, a jug of 5 gallons and a tap: in how many steps (fill, empty, pour) can one have exactly 4 gallons? Give steps, the fewest.
    answer: { steps: 6 }
    calls:
      - tool: check_model
        input: { model: die_hard }
        finds: { steps: counterexample.length }

  - id: model-commit-earlier-terms
    source: Ongaro and Ousterhout 2014, figure 8; length by TLC on MongoStaticRaft of will62794/logless-reconfig with the rule taken out
    question: |
      A Raft leader counts an entry as committed once a majority has it, whatever the entry's term. Is leader completeness kept? In MongoStaticRaft.tla of
      will62794/logless-reconfig with three servers and without that rule, how many steps after the initial state has a shortest behaviour that breaks it? Give verdict, holds or
      violated, and steps.
    answer: { verdict: violated, steps: 9 }
    grading: { verdict: verdict }
    calls:
      - tool: check_model
        input: { model: static_raft, config: { mistake: commit_earlier_terms } }
        finds: { verdict: verdict, steps: counterexample.length }

  - id: model-reconfiguration-without-overlap
    headline: true
    source: TLC on MongoLoglessDynamicRaft of will62794/logless-reconfig with the rule taken out
    question: |
      Four servers each have a term, at first 0, and a configuration: a set of members with a version and a term, compared by term, then version. All begin as secondaries with
      one configuration of version 1 and term 0, whose members may be any set. A quorum is more than half of the members. A step is one of these:
      an election: a server with a quorum of its own configuration, itself among them, all of which have at most its term, and configurations no newer than its own, becomes
      primary of the next term; the quorum takes over that term, the others in it become secondaries, and the term of its configuration becomes that of the election;
      a reconfiguration: a primary replaces its configuration by any set that contains itself, with the next version and its term, if a quorum of its old members has the very
      version and term of its old configuration, and a quorum of them is in its term;
      sending a configuration: a secondary takes over a newer one of another server;
      learning a term: a server takes over the higher term of another, and becomes a secondary.
      How many steps has a shortest schedule after which two servers are primary in one term? Give steps.
    answer: { steps: 4 }
    calls:
      - tool: check_model
        input:
          model: logless_reconfig
          config: { servers: 4, max_term: 2, max_config_version: 2, mistake: no_quorum_overlap }
        finds: { steps: counterexample.length }

  - id: model-reconfiguration-before-commit
    headline: true
    source: TLC on MongoLoglessDynamicRaft of will62794/logless-reconfig with the rule taken out
    question: |
      In MongoDB's logless reconfiguration a primary may install the next configuration before a quorum of the current one has it. Can two servers be primary in one
      term, and after how many steps of the specification at the earliest? Give verdict of "one primary per term", holds or violated, and steps.
    answer: { verdict: violated, steps: 5 }
    grading: { verdict: verdict }
    calls:
      - tool: check_model
        input: { model: logless_reconfig, config: { mistake: no_config_quorum_check } }
        finds: { verdict: verdict, steps: counterexample.length }

  - id: model-kafka-high-watermark
    source: TLC on hachikuji/kafka-specification (KafkaTruncateToHighWatermark); KIP-101
    question: |
      Before KIP-101 a Kafka follower that became follower of a new leader truncated its log to its high watermark. In KafkaTruncateToHighWatermark.tla of
      hachikuji/kafka-specification with 3 replicas, LogSize 2, MaxRecords 2 and MaxLeaderEpoch 2, how many steps after the initial state has a shortest behaviour that breaks
      StrongIsr? Give steps.
    answer: { steps: 8 }
    calls:
      - tool: check_model
        input: { model: kafka_isr, config: { variant: truncate_to_hw, replicas: 3 } }
        finds: { steps: counterexample.length }

  - id: model-kafka-leader-epochs
    headline: true
    source: TLC on hachikuji/kafka-specification (Kip101, Kip279, Kip320FirstTry, Kip320)
    question: |
      hachikuji's specification of Kafka replication has variants for KIP-101, KIP-279, the first try at KIP-320, and KIP-320 as adopted. With 3 replicas for the first
      three and 2 for the last: which keep StrongIsr? Give kip101, kip279, first_try and kip320, each holds or violated.
    answer: { kip101: violated, kip279: violated, first_try: violated, kip320: holds }
    grading: { kip101: verdict, kip279: verdict, first_try: verdict, kip320: verdict }
    calls:
      - tool: check_model
        input: { model: kafka_isr, config: { variant: kip101, replicas: 3 } }
        finds: { kip101: verdict }
      - tool: check_model
        input: { model: kafka_isr, config: { variant: kip279, replicas: 3 } }
        finds: { kip279: verdict }
      - tool: check_model
        input: { model: kafka_isr, config: { variant: kip320_first_try, replicas: 3 } }
        finds: { first_try: verdict }
      - tool: check_model
        input: { model: kafka_isr, config: { variant: kip320, replicas: 2 } }
        finds: { kip320: verdict }

  - id: model-forgotten-vote
    headline: true
    source: Ongaro and Ousterhout 2014, figure 2 (votedFor is on stable storage before an answer)
    question: |
      A Raft server keeps votedFor only in memory. Three servers, one crash with restart, terms up to 1. Do the safety properties of the paper hold? Give
      verdict, holds or violated, and property, the one that breaks in the fewest steps: election safety, leader append-only, log matching, leader completeness, state machine safety
      or none.
    answer: { verdict: violated, property: election safety }
    grading: { verdict: verdict }
    calls:
      - tool: check_model
        input: { protocol: raft, nodes: 3, variant: forgets-vote, bounds: { max_term: 1 }, faults: { crashes: 1 } }
        finds: { verdict: verdict, property: counterexample.property }

  - id: model-abd-register
    headline: true
    source: Stateright 0.31.0, examples/linearizable-register.rs (2 servers, 2 clients; 544 states)
    question: |
      The register of Attiya, Bar-Noy and Dolev with 2 servers and 2 clients, each of which writes once and then reads: does every schedule give a linearizable history?
      Give verdict, holds or violated, and states, how many distinct ones Stateright's example finds.
    answer: { verdict: holds, states: 544 }
    grading: { verdict: verdict }
    calls:
      - tool: check_model
        input: { model: abd_register }
        finds: { verdict: verdict, states: states.unique }

  - id: model-paxos
    headline: true
    source: Stateright 0.31.0, examples/paxos.rs (3 servers, 2 clients; 16,668 states)
    question: |
      How many distinct states has Stateright's example of single-decree Paxos with 3 servers and 2 clients, and is it linearizable in all of them? Give states and verdict,
      holds or violated.
    answer: { states: 16668, verdict: holds }
    grading: { verdict: verdict }
    calls:
      - tool: check_model
        input: { model: paxos, config: { clients: 2 } }
        finds: { states: states.unique, verdict: verdict }

  - id: model-lease-states
    source: TLC 2.15 on the same text
    question: |
      A lease in TLA+. With Clients of three model values and MaxTime = 6, how many distinct states are reachable, and is OneWriter an invariant? Give states and
      verdict: holds or violated.

      ---- MODULE Lease ----
      EXTENDS Naturals, FiniteSets
      CONSTANTS Clients, MaxTime
      VARIABLES now, expires, holder, believes
      vars == <<now, expires, holder, believes>>
      Init == now = 0 /\ expires = 0 /\ holder = {} /\ believes = {}
      Tick == now < MaxTime /\ now' = now + 1 /\ UNCHANGED <<expires, holder, believes>>
      Grant(c) == now >= expires /\ holder' = {c} /\ expires' = now + 2 /\ believes' = believes \cup {c} /\ UNCHANGED now
      Stop(c) == c \in believes /\ believes' = believes \ {c} /\ UNCHANGED <<now, expires, holder>>
      Next == Tick \/ \E c \in Clients : Grant(c) \/ Stop(c)
      Spec == Init /\ [][Next]_vars
      OneWriter == Cardinality(believes) <= 1
      ====
    answer: { states: 391, verdict: violated }
    grading: { verdict: verdict }
    calls:
      - tool: check_specification
        input:
          specification: |
            ---- MODULE Lease ----
            EXTENDS Naturals, FiniteSets
            CONSTANTS Clients, MaxTime
            VARIABLES now, expires, holder, believes
            vars == <<now, expires, holder, believes>>
            Init == now = 0 /\ expires = 0 /\ holder = {} /\ believes = {}
            Tick == now < MaxTime /\ now' = now + 1 /\ UNCHANGED <<expires, holder, believes>>
            Grant(c) == now >= expires /\ holder' = {c} /\ expires' = now + 2 /\ believes' = believes \cup {c} /\ UNCHANGED now
            Stop(c) == c \in believes /\ believes' = believes \ {c} /\ UNCHANGED <<now, expires, holder>>
            Next == Tick \/ \E c \in Clients : Grant(c) \/ Stop(c)
            Spec == Init /\ [][Next]_vars
            OneWriter == Cardinality(believes) <= 1
            ====
          constants: { Clients: '{a, b, c}', MaxTime: '6' }
          check_deadlock: false
        finds: { states: states.distinct }
      - tool: check_specification
        input:
          specification: |
            ---- MODULE Lease ----
            EXTENDS Naturals, FiniteSets
            CONSTANTS Clients, MaxTime
            VARIABLES now, expires, holder, believes
            vars == <<now, expires, holder, believes>>
            Init == now = 0 /\ expires = 0 /\ holder = {} /\ believes = {}
            Tick == now < MaxTime /\ now' = now + 1 /\ UNCHANGED <<expires, holder, believes>>
            Grant(c) == now >= expires /\ holder' = {c} /\ expires' = now + 2 /\ believes' = believes \cup {c} /\ UNCHANGED now
            Stop(c) == c \in believes /\ believes' = believes \ {c} /\ UNCHANGED <<now, expires, holder>>
            Next == Tick \/ \E c \in Clients : Grant(c) \/ Stop(c)
            Spec == Init /\ [][Next]_vars
            OneWriter == Cardinality(believes) <= 1
            ====
          constants: { Clients: '{a, b, c}', MaxTime: '6' }
          invariants: [OneWriter]
        finds: { verdict: verdict }

  - id: model-fencing-1
    headline: true
    generate: { family: fencing-specification, size: 3, seed: 1, large_size: 8 }
  - id: model-fencing-2
    headline: true
    generate: { family: fencing-specification, size: 2, seed: 2, large_size: 6 }
  - id: model-fencing-3
    headline: true
    generate: { family: fencing-specification, size: 2, seed: 3, large_size: 6 }
  - id: model-fencing-4
    headline: true
    generate: { family: fencing-specification, size: 3, seed: 5, large_size: 8 }
  - id: model-fencing-5
    headline: true
    generate: { family: fencing-specification, size: 3, seed: 7, large_size: 8 }
  - id: model-fencing-6
    headline: true
    generate: { family: fencing-specification, size: 4, seed: 8, large_size: 8 }
  - id: model-fencing-7
    headline: true
    generate: { family: fencing-specification, size: 2, seed: 9, large_size: 5 }
  - id: model-fencing-8
    headline: true
    generate: { family: fencing-specification, size: 3, seed: 10, large_size: 8 }
  - id: model-raft-rules-1
    headline: true
    generate: { family: raft-rules, size: 3, seed: 1, large_size: 4 }
  - id: model-raft-rules-2
    headline: true
    generate: { family: raft-rules, size: 3, seed: 4, large_size: 4 }
  - id: model-raft-rules-3
    headline: true
    generate: { family: raft-rules, size: 3, seed: 5, large_size: 4 }
  - id: model-raft-rules-4
    headline: true
    generate: { family: raft-rules, size: 3, seed: 7, large_size: 3 }
  - id: model-raft-rules-5
    headline: true
    generate: { family: raft-rules, size: 3, seed: 8, large_size: 3 }
  - id: model-raft-rules-6
    headline: true
    generate: { family: raft-rules, size: 3, seed: 9, large_size: 3 }
  - id: model-queue-1
    headline: true
    generate: { family: queue-specification, size: 2, seed: 1, large_size: 4 }
  - id: model-queue-2
    headline: true
    generate: { family: queue-specification, size: 2, seed: 4, large_size: 3 }
  - id: model-queue-3
    headline: true
    generate: { family: queue-specification, size: 2, seed: 5, large_size: 3 }
  - id: model-queue-4
    headline: true
    generate: { family: queue-specification, size: 2, seed: 9, large_size: 3 }
  - id: model-queue-5
    headline: true
    generate: { family: queue-specification, size: 2, seed: 12, large_size: 4 }
  - id: model-queue-6
    headline: true
    generate: { family: queue-specification, size: 2, seed: 18, large_size: 3 }
