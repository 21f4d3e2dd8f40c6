topic: conflicts
cases:
  - id: conflicts-vector-clocks
    source: vector clocks by hand; concurrency from the closure of happened-before
    question: |
      Processes P1 to P5 ran these events, as listed: e1 P4 sends m1 to P2; e2 P4 sends m2 to P1; e3 P1 receives m2; e4 P2 receives m1; e5 P3 sends m3 to P1;
      e6 P2 sends m4 to P4; e7 P1 receives m3; e8 P2 sends m5 to P1; e9 P4 receives m4; e10 P1 receives m5; e11 P1 sends m6 to P3; e12 P2 sends m7 to P4;
      e13 P3 receives m6; e14 P3 sends m8 to P2; e15 P5 sends m9 to P1; e16 P2 receives m8; e17 P4 receives m7; e18 P3 sends m10 to P1; e19 P3 local event;
      e20 P5 sends m11 to P1; e21 P1 receives m11; e22 P3 local event; e23 P1 receives m10; e24 P2 local event.
      Every event adds 1 to its own component; a receive first takes the maximum with the clock of the message. Give clocks, a map from e22, e23 and e24 to
      {"P1": n, …, "P5": n}; concurrent_pairs, how many pairs of the 24 events are concurrent; and longest_chain, the events of the longest causal chain.
    answer:
      clocks:
        e22: { P1: 4, P2: 3, P3: 6, P4: 2, P5: 0 }
        e23: { P1: 6, P2: 3, P3: 4, P4: 2, P5: 2 }
        e24: { P1: 4, P2: 6, P3: 3, P4: 2, P5: 0 }
      concurrent_pairs: 115
      longest_chain: 11
    grading: { clocks: { map: exact } }
    calls:
      - tool: resolve_conflict
        input:
          operations:
            - P4 sends m1 to P2
            - P4 sends m2 to P1
            - P1 receives m2
            - P2 receives m1
            - P3 sends m3 to P1
            - P2 sends m4 to P4
            - P1 receives m3
            - P2 sends m5 to P1
            - P4 receives m4
            - P1 receives m5
            - P1 sends m6 to P3
            - P2 sends m7 to P4
            - P3 receives m6
            - P3 sends m8 to P2
            - P5 sends m9 to P1
            - P2 receives m8
            - P4 receives m7
            - P3 sends m10 to P1
            - P3 local event
            - P5 sends m11 to P1
            - P1 receives m11
            - P3 local event
            - P1 receives m10
            - P2 local event
        finds:
          clocks: { e22: 'events[id=e22].clock', e23: 'events[id=e23].clock', e24: 'events[id=e24].clock' }
          concurrent_pairs: causality.concurrent_pairs
          longest_chain: 'causality.longest_chain | count'

  - id: conflicts-two-sets
    source: Shapiro et al. 2011; both sets played twice by separate programs
    question: |
      Replicas A, B and C of a set are empty; "X merges Y" changes only X. C: add(q); C: add(s); A: remove(p); B merges C; A: remove(s); C: remove(s); A: add(q);
      C: remove(s); C merges A; C: add(p); A: add(r); C: remove(s); B merges C; C merges B; A merges C; A: add(s); C: add(s); B merges C; B: remove(r); B: remove(q).
      Give or_set and two_phase_set, maps from each replica to the elements that it shows, if the set is an OR-Set and if it is a 2P-Set (whose removals count only
      for elements that the replica shows). Give or_set_merged and two_phase_set_merged too, the elements that all show once every replica has merged every other.
    answer:
      or_set: { A: [p, q, r, s], B: [p, s], C: [p, q, s] }
      two_phase_set: { A: [p, q, r], B: [p], C: [p, q] }
      or_set_merged: [p, r, s]
      two_phase_set_merged: [p, r]
    grading: { or_set: { map: set }, two_phase_set: { map: set }, or_set_merged: set, two_phase_set_merged: set }
    calls:
      - tool: resolve_conflict
        input:
          operations:
            - 'C: add(q)'
            - 'C: add(s)'
            - 'A: remove(p)'
            - B merges C
            - 'A: remove(s)'
            - 'C: remove(s)'
            - 'A: add(q)'
            - 'C: remove(s)'
            - C merges A
            - 'C: add(p)'
            - 'A: add(r)'
            - 'C: remove(s)'
            - B merges C
            - C merges B
            - A merges C
            - 'A: add(s)'
            - 'C: add(s)'
            - B merges C
            - 'B: remove(r)'
            - 'B: remove(q)'
        finds:
          or_set: 'comparison[strategy=or_set].replicas'
          two_phase_set: 'comparison[strategy=two_phase_set].replicas'
          or_set_merged: 'comparison[strategy=or_set].merged'
          two_phase_set_merged: 'comparison[strategy=two_phase_set].merged'

  - id: conflicts-interleaving-libraries
    headline: true
    source: Yjs 13.6, Automerge 3.5 and Loro 1.17 run with one character an insert; Weidner and Kleppmann, The Art of the Fugue, 2023
    question: |
      Two users write a passage backwards, each character in front of the last, offline and at the same place; each character is an insertion of its own. In which of the
      libraries yjs (13.6), automerge (3.5) and loro (1.17) do their letters come out interleaved? Give interleaved, a list of these names.
    answer: { interleaved: [automerge] }
    grading: { interleaved: set }
    wrong: { interleaved: [yjs, automerge, loro] }
    calls:
      - tool: resolve_conflict
        input:
          data_type: text
          strategy: libraries
          operations:
            - 'A: insert(0, c)'
            - 'A: insert(0, b)'
            - 'A: insert(0, a)'
            - 'B: insert(0, z)'
            - 'B: insert(0, y)'
            - 'B: insert(0, x)'
            - A merges B
            - B merges A
        finds: { interleaved: 'summary | all /(\w+) gives "[^"]*", and interleaves the text/' }

  - id: conflicts-dynamo-cart
    source: DeCandia et al., Dynamo, SOSP 2007, figure 3
    question: |
      Versions of one object and their vector clocks: D1 {Sx:1}, D2 {Sx:2}, D3 {Sx:2, Sy:1}, D4 {Sx:2, Sz:1}. Which versions does a read have to return? Give
      siblings, their names.
    answer: { siblings: [D3, D4] }
    grading: { siblings: set }
    wrong: { siblings: [D4] }
    calls:
      - tool: resolve_conflict
        input:
          versions:
            - { id: D1, value: 1, clock: { Sx: 1 } }
            - { id: D2, value: 2, clock: { Sx: 2 } }
            - { id: D3, value: 3, clock: { Sx: 2, Sy: 1 } }
            - { id: D4, value: 4, clock: { Sx: 2, Sz: 1 } }
        finds: { siblings: 'siblings[].id' }

  - id: conflicts-last-write-loses
    source: Lamport 1978; a wall clock orders what causality does not
    question: |
      A profile is written on both sides of a partition: v1 on A with clock {A:1} at 1000 ms, v2 on B with clock {B:1} at 990 ms. The last write by timestamp wins.
      Give kept and lost, the names of the versions.
    answer: { kept: v1, lost: [v2] }
    calls:
      - tool: resolve_conflict
        input:
          strategy: lww
          versions:
            - { id: v1, value: v1, clock: { A: 1 }, timestamp: 1000, node: A }
            - { id: v2, value: v2, clock: { B: 1 }, timestamp: 990, node: B }
        finds: { kept: merged, lost: 'lost_updates[].id' }

  - id: conflicts-causal-1
    generate: { family: causal-order, size: 24, seed: 1, large_size: 1000 }
  - id: conflicts-causal-2
    generate: { family: causal-order, size: 60, seed: 2, large_size: 2000 }
  - id: conflicts-causal-3
    generate: { family: causal-order, size: 150, seed: 3, large_size: 500 }
  - id: conflicts-causal-4
    generate: { family: causal-order, size: 300, seed: 4, large_size: 1500 }
  - id: conflicts-set-1
    generate: { family: observed-remove-set, size: 20, seed: 1, large_size: 400 }
  - id: conflicts-set-2
    generate: { family: observed-remove-set, size: 50, seed: 2, large_size: 600 }
  - id: conflicts-set-3
    generate: { family: observed-remove-set, size: 120, seed: 3, large_size: 800 }
  - id: conflicts-set-4
    generate: { family: observed-remove-set, size: 250, seed: 4, large_size: 1000 }
