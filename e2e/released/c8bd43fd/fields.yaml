analyze_consistency:
  paths:
    - .summary
    - .verdict
    - .guarantees
    - .guarantees_without_faults
    - .violates
    - .violates[].models
    - .violates[].needs_fault
    - .violates[].history
    - .pacelc
    - .cheapest
    - .cheapest[].replication
    - .cheapest[].read_quorum
    - .cheapest[].write_quorum
    - .cheapest[].reads
    - .cheapest[].sticky_sessions
    - .cheapest[].read_waits
    - .cheapest[].write_waits
    - .cheapest[].read_repair
    - .cheapest[].versions
    - .assumptions
    - .next_steps
    - .staleness
    - .staleness.p_consistent_at_0
    - .latency_ms
    - .latency_ms.read
    - .latency_ms.read.p50
    - .latency_ms.read.p99
    - .latency_ms.write
    - .latency_ms.write.p50
    - .latency_ms.write.p99
    - .violates[].because
    - .staleness.p_low
    - .staleness.p_high
    - .staleness.t_visibility_ms
    - .staleness.t_visibility_ms.p50
    - .staleness.t_visibility_ms.p95
    - .staleness.t_visibility_ms.p99
    - .staleness.t_visibility_ms.p999
    - .staleness.t_visibility_ms.p999_low
    - .staleness.t_visibility_ms.p999_high
    - .staleness.k
    - .staleness.k[].versions
    - .staleness.k[].probability
    - .staleness.trials
    - .latency_ms.read.p95
    - .latency_ms.read.p999
    - .latency_ms.read.p999_low
    - .latency_ms.read.p999_high
    - .latency_ms.write.p95
    - .latency_ms.write.p999
    - .latency_ms.write.p999_low
    - .latency_ms.write.p999_high
    - .evidence
    - .evidence[].kind
    - .evidence[].claim
    - .evidence[].method
    - .evidence[].result
    - .references
    - .references[].id
    - .references[].title
    - .references[].authors
    - .references[].year
    - .references[].venue
    - .references[].doi
    - .reproduce
    - .charts
    - .charts.staleness_svg
    - .charts.latency_svg
  calls:
    b98e264f: ____Pw __________8B __________8P
    a011c7db: 9___PzIH __________8B __________8P
    0d7673c3: F_8P H_8fAAAAEP4B H_8fAAAAEP4B
    5189c3f3: FQEI HQEYAAAAEP4B HQEYAAAAEP4B
    a8a389b9: _QFoQA _QH4______8B _QH4______8P
    cd3723ff: 9___PzIH __________8B __________8P
    0ec85fdb: __8f __8fQAAA8P8B __8fQAAA8P8B
    7a20b90f: _QEI _QEYQAAA8P8B _QEYQAAA8P8B
    4afa7b72: __8f __8fQAAA8P8B __8fQAAA8P8B
    aab3bbb1: 9QFoADIH _QH4______8B _QH4______8P
    ed707356: __8f __________8B __________8P
analyze_quorum:
  paths:
    - .summary
    - .verdict
    - .node_count
    - .failure_tolerance
    - .quorum_size
    - .write_quorums
    - .write_quorums.count
    - .write_quorums.smallest
    - .intersection
    - .intersection.read_write
    - .intersection.read_write.holds
    - .intersection.read_write.required
    - .intersection.read_write.smallest
    - .resilience
    - .resilience.read
    - .resilience.write
    - .resilience.overall
    - .resilience.fatal
    - .strategy
    - .strategy.load
    - .references
    - .references[].id
    - .read_quorums
    - .read_quorums.expression
    - .read_quorums.count
    - .read_quorums.smallest
    - .read_quorums.minimal
    - .write_quorums.expression
    - .write_quorums.minimal
    - .intersection.write_write
    - .intersection.write_write.holds
    - .intersection.write_write.required
    - .intersection.write_write.smallest
    - .strategy.objective
    - .strategy.value
    - .strategy.exact
    - .strategy.capacity
    - .strategy.network_load
    - .strategy.reads
    - .strategy.reads[].quorum
    - .strategy.reads[].probability
    - .strategy.writes
    - .strategy.writes[].quorum
    - .strategy.writes[].probability
    - .strategy.node_load
    - .strategy.node_load[].node
    - .strategy.node_load[].load
    - .next_steps
    - .intersection.write_write.counterexample
    - .intersection.write_write.counterexample.left
    - .intersection.write_write.counterexample.right
    - .intersection.write_write.counterexample.common
    - .assumptions
    - .feasible
    - .formula
    - .read_quorums.complete
    - .write_quorums.complete
    - .intersection.byzantine
    - .intersection.byzantine.holds
    - .intersection.byzantine.required
    - .intersection.byzantine.smallest
    - .strategy.capacity_at_mean_load
    - .certificate
    - .certificate.method
    - .certificate.bound
    - .certificate.gap
    - .certificate.verified
    - .certificate.node_prices
    - .certificate.node_prices[].node
    - .certificate.node_prices[].price
    - .evidence
    - .evidence[].kind
    - .evidence[].claim
    - .evidence[].method
    - .evidence[].result
    - .references[].title
    - .references[].authors
    - .references[].year
    - .references[].venue
    - .references[].doi
    - .reproduce
    - .intersection.read_write.counterexample
    - .intersection.read_write.counterexample.left
    - .intersection.read_write.counterexample.right
    - .intersection.read_write.counterexample.common
    - .intersection.byzantine.counterexample
    - .intersection.byzantine.counterexample.left
    - .intersection.byzantine.counterexample.right
    - .intersection.byzantine.counterexample.common
    - .availability
    - .availability.read
    - .availability.write
    - .availability.both
    - .availability.unavailability
    - .availability.unavailability.write
    - .availability.downtime_seconds_per_year
    - .availability.downtime_seconds_per_year.write
    - .availability.unavailability.read
    - .availability.unavailability.both
    - .availability.downtime_seconds_per_year.read
    - .availability.downtime_seconds_per_year.both
    - .resilience.zones
    - .resilience.fatal_zones
    - .availability.exact
    - .now
    - .now.down
    - .now.reads
    - .now.writes
    - .now.further_failures
    - .membership
    - .membership.one_step_is_safe
    - .membership.rule
    - .membership.joint_quorum
    - .references[].url
    - .membership.disjoint_majorities
    - .membership.disjoint_majorities.old
    - .membership.disjoint_majorities.new
    - .run
    - .run.id
    - .run.uri
  calls:
    "16250802": __8_EACAAAAAAAAAAADg ________8P___wEAAADg ________8P___wEAAADg
    "66345140": __8_AAAAAAAAAAAAYA ________8P___wEAYA ________8P___wEAYA
    3189152d: ________Dw _____________wE _____________wE
    35bac551: __9_FwgAEAAAAB4 ______________8B ______________8B
    3ae26fad: ____CwgAEAAAAAD-fw ________8P___wH-_w ________8P___wH-_w
    4abf3d13: __8_AAAAAAAAAAAAAP8 ________8P__fwEAAP8D ________8P__fwEAAP8D
    e8f96c93: __9P4wEAEAAAAB4 ___f____8P__B_8B ___f____8P__B_8B
    6836b91a: __8_AAAAAAAAAAAAYA ________8P___wEAYA ________8P___wEAYA
    4dad3d42: __8_AAAAAAAAAAAAYA ________8P___wEAYA ________8P___wEAYA
    "469406e1": __8_AAAAEAAAAAD-YQ ________8P___wH-_w ________8P___wH-_w
    f3f48a05: __8_AAAAEAAAAAD-YQ ________8P___wH-_w ________8P___wH-_w
    5456304b: __8_AAAAEAAAAAD-AQ ________8P___wH-nw ________8P___wH-nw
    f3915a92: __8_ ________8P___wE ________8P___wE
    ee613b6b: __8_EAgAAAAAAB4 ______________8B ______________8B
    c4bd6012: __9_7wmAHwAAAAD-fw _____________wH-_w _____________wH-_w
    2a1e817e: ____CwgAEAAAAAAAYA ________8P___wEAYA ________8P___wEAYA
    0123e2f0: __8_CAg ________8P___wE ________8P___wE
    648ac99f: __8_AAAAAAAAAAAAAOA ________8P__fwEAAOAf ________8P__fwEAAOAf
    c026d3e4: __8_AAAAAAAAAAAAAOA ________8P__fwEAAOAD ________8P__fwEAAOAD
    80ead622: __8_AAAAAB4 ________8P___wE ________8P___wE
    6f5ef1c5: __9_9wkAEAAAAB4 ________8P____8B ________8P____8B
    0b07522d: ____CwgAEA ________8P___wE ________8P___wE
    52fa361c: __8PAAAAAAAAAAAAYA ___f____8P__BwEAYA ___f____8P__BwEAYA
    7fec0842: _-8PAAAAEA _-_f__7_8O__BwE _-_f__7_8O__BwE
    4715833b: _-8PAAAAEAAAAAAAYA _-_f__7_8O__BwEAYA _-_f__7_8O__BwEAYA
    91337a04: __9PAwAAEA ___f____8P__BwE ___f____8P__BwE
    a6a7c2ad: __9PAwAAEAAAAAAAYB8 ___f____8P__BwEAYB8 ___f____8P__BwEAYB8
    14e63d1e: __9PAwAAEAAAAAAAYA ___f____8P__BwEAYA ___f____8P__BwEAYA
    a3347587: _-8PAAAAEA _-_f__7_8O__BwE _-_f__7_8O__BwE
    97e50bb1: _-8PAAAAEAAAAAAAYB8 _-_f__7_8O__BwEAYB8 _-_f__7_8O__BwEAYB8
    37bc9226: _-8PAAAAEAAAAAAAYA _-_f__7_8O__BwEAYA _-_f__7_8O__BwEAYA
    583198ce: __8PAAAAEAAAAB4 ___f________B_8B ___f________B_8B
    f17b7901: __8PAAAAEAAAAB4AYB8 ___f________B_8BYB8 ___f________B_8BYB8
    5ba39772: __8PAAAAEAAAAB4AYA ___f________B_8BYA ___f________B_8BYA
    afa93300: _-8PAAAAEAAAAAAAYB8 _-_f__7_8O__BwEAYB8 _-_f__7_8O__BwEAYB8
    868e8dd7: _-8PAAAAEAAAAAAAYA _-_f__7_8O__BwEAYA _-_f__7_8O__BwEAYA
    3cca206a: _-8PAAAAEA _-_f__7_8O__BwE _-_f__7_8O__BwE
    871fc8ee: _-8PAAAAEAAAAAAAYA _-_f__7_8O__BwEAYA _-_f__7_8O__BwEAYA
read_run:
  paths:
    - .summary
    - .parts
    - .parts[].name
    - .parts[].items
    - .items
    - .total
    - .origin
    - .reproduce
    - .next_cursor
  calls:
    b928eade: Dw _w _w
    73205b5f: MQE _wE _wE
audit_cluster:
  paths: []
  calls: {}
check_history:
  paths:
    - .summary
    - .verdict
    - .consistency
    - .model
    - .operations
    - .operations.total
    - .operations.open
    - .anomalies
    - .anomalies[].type
    - .anomalies[].count
    - .anomalies[].forbidden
    - .witness
    - .witness.culprit
    - .witness.culprit.process
    - .witness.culprit.did
    - .witness.culprit.line
    - .witness.minimal_history
    - .witness.minimal_history[].process
    - .witness.minimal_history[].did
    - .witness.minimal_history[].line
    - .witness.is_minimal
    - .witness.clock_slack_ns
    - .levels
    - .levels.holds
    - .levels.violated
    - .levels.not_checked
    - .remarks
    - .assumptions
    - .next_steps
    - .format
    - .operations.ok
    - .operations.failed
    - .operations.processes
    - .operations.span_ms
    - .operations.objects
    - .anomalies[].text
    - .witness.text
    - .witness.culprit.completed_line
    - .witness.possible_states
    - .witness.possible_states[].state
    - .witness.possible_states[].why_not
    - .witness.minimal_history[].completed_line
    - .witness.longest_valid_prefix
    - .witness.longest_valid_prefix.operations
    - .witness.longest_valid_prefix.last
    - .witness.longest_valid_prefix.last[].process
    - .witness.longest_valid_prefix.last[].did
    - .witness.longest_valid_prefix.last[].line
    - .witness.longest_valid_prefix.last[].completed_line
    - .ruled_out
    - .strongest_not_ruled_out
    - .evidence
    - .evidence[].kind
    - .evidence[].claim
    - .evidence[].method
    - .evidence[].result
    - .references
    - .references[].id
    - .references[].title
    - .references[].authors
    - .references[].year
    - .references[].venue
    - .references[].doi
    - .reproduce
    - .operations.keys
    - .witness.cycle
    - .references[].url
    - .unknown
    - .unknown.because
    - .unknown.advice
    - .outcomes
    - .outcomes.open_reads
    - .outcomes.open_reads[].read
    - .outcomes.open_reads[].read.process
    - .outcomes.open_reads[].read.did
    - .outcomes.open_reads[].read.line
    - .outcomes.open_reads[].may_return
    - .outcomes.final_states
    - .outcomes.final_states[].object
    - .outcomes.final_states[].states
    - .outcomes.complete
    - .witness.key
  calls:
    "46216939": _wAAHAAAAAD4_wE _wAA_AUA_v_4_wE _wAA_AUA_v_4_wE
    b3079870: ____Hw __________8 __________8
    de2ac199: _w_fDw _w_f_xkC_v8H _w_f_xkC_v8H
    07f0ec6d: _wAADAAAAADA4AE _wDA_wcA_v_A4AE _wDA_wcA_v_A4AE
    10be89b0: _wDADw _wfA_wkA_v8F _wfA_wkA_v8F
    876ba24b: _w_fDwAAAAAAAAI _w_f_xkC_v8FAAI _w_f_xkC_v8FAAI
    b0fbdd97: _wDADw _wDA_wEA_v8F _wDA_wEA_v8F
    2093aff0: ___fHw ___f______8 ___f______8
    76772b9d: ____Fw __________8 __________8
    215e2f26: _wDABw _wDA_wMA_v8 _wDA_wMA_v8
    7942b082: ___fHw ___f__3___8 ___f__3___8
    39ee51c1: _wAADA _wDA_wUA_v8 _wDA_wUA_v8
    f5129064: _w_fDw _w_f_xsC_v8H _w_f_xsC_v8H
check_model:
  paths:
    - .summary
    - .verdict
    - .properties
    - .properties[].name
    - .properties[].status
    - .states
    - .states.unique
    - .states.depth
    - .exhaustive
    - .assumptions
    - .counterexample
    - .counterexample.property
    - .counterexample.shortest
    - .counterexample.length
    - .counterexample.decisive
    - .bounds
    - .subject
    - .states.generated
    - .states.frontier
    - .states.bytes
    - .reductions
    - .expected_collisions
    - .properties[].kind
    - .properties[].statement
    - .evidence
    - .evidence[].kind
    - .evidence[].claim
    - .evidence[].method
    - .evidence[].result
    - .references
    - .next_steps
    - .reproduce
    - .properties[].text
    - .properties[].steps
    - .counterexample.values
    - .counterexample.steps
    - .counterexample.steps[].text
    - .counterexample.steps[].changes
    - .counterexample.diagram
    - .counterexample.replay
    - .references[].id
    - .references[].title
    - .references[].authors
    - .references[].year
    - .references[].venue
    - .references[].url
    - .references[].doi
    - .sweep
    - .sweep[].configuration
    - .sweep[].verdict
    - .sweep[].states
    - .sweep[].states.unique
    - .sweep[].violated
    - .sweep[].states.generated
    - .sweep[].states.depth
    - .sweep[].states.frontier
    - .sweep[].states.bytes
    - .sweep[].exhaustive
    - .counterexample.state
    - .stopped_by
    - .checkpoint
  calls:
    315d6d0a: _38 ______9_ ______9_
    1f800972: _4MAAACAHw _4P__wCA_wM _4P__wCA_wM
    fabdf6b7: _38 _____38AAAQ _____38AAAQ
    a27a8295: _4MAQAAAABg _4P__wAAABg _4P__wAAABg
check_specification:
  paths:
    - .summary
    - .verdict
    - .states
    - .states.distinct
    - .states.generated
    - .states.depth
    - .properties
    - .properties[].name
    - .properties[].status
    - .counterexample
    - .counterexample.kind
    - .counterexample.property
    - .counterexample.broken
    - .counterexample.broken.text
    - .counterexample.broken.module
    - .counterexample.broken.line
    - .counterexample.broken.column
    - .counterexample.steps
    - .counterexample.steps[].action
    - .counterexample.steps[].changes
    - .counterexample.steps[].changes.x
    - .states.waiting
    - .evidence
    - .evidence[].kind
    - .evidence[].claim
    - .evidence[].method
    - .evidence[].result
    - .assumptions
    - .references
    - .next_steps
    - .reproduce
    - .errors
    - .errors[].module
    - .errors[].line
    - .errors[].column
    - .errors[].message
    - .errors[].expected
    - .errors[].line_text
    - .errors[].next_step
    - .never_fired
    - .counterexample.steps[].changes.now
    - .counterexample.steps[].changes.expires
    - .counterexample.steps[].changes.holder
    - .counterexample.steps[].changes.believes
    - .counterexample.steps[].with
    - .counterexample.steps[].with.c
    - .counterexample.loop_from
    - .stopped_by
    - .counterexample.steps[].changes.pc
    - .counterexample.steps[].changes.n
    - .counterexample.steps[].changes.t
    - .counterexample.steps[].with.self
    - .checkpoint
  calls:
    d662f0f7: __8f ____fw ____fw
    f7e6306b: AwAAoH8 AwBA-H8 AwBA-H8
    b9e88236: fwAAIIA fwDgf4A fwDgf4A
    fa02f40d: __8PAAA_ ___vfwA_ ___vfwA_
    3d11ad05: _w8eAABA _w_-fwBA _w_-fwBA
    7ffcbdeb: AwAAIACA AwBAeACA AwBAeACA
    844d1c83: __8PAAAQDw ___vfwAQDw ___vfwAQDw
    fe0627dd: _wEAIACA _wHgfwCAEA _wHgfwCAEA
generate_retry_config:
  paths:
    - .summary
    - .configs
    - .configs[].target
    - .configs[].format
    - .configs[].content
    - .configs[].validated_by
    - .configs[].warnings
    - .warnings
    - .idempotency
    - .idempotency.required
    - .success_probability
    - .amplification
    - .amplification.usual
    - .amplification.outage
    - .amplification.all_layers
    - .assumptions
    - .idempotency.key
    - .idempotency.window_s
    - .idempotency.earliest_duplicate_ms
    - .idempotency.in_flight
    - .warnings[].rule
    - .warnings[].message
    - .policy
    - .policy.max_attempts
    - .policy.initial_delay_ms
    - .policy.max_delay_ms
    - .policy.multiplier
    - .policy.jitter_mode
    - .policy.jitter
    - .policy.retry_on
    - .schedule
    - .schedule[].attempt
    - .schedule[].wait_ms
    - .schedule[].wait_ms.min
    - .schedule[].wait_ms.mean
    - .schedule[].wait_ms.max
    - .schedule[].waited_ms
    - .schedule[].waited_ms.min
    - .schedule[].waited_ms.mean
    - .schedule[].waited_ms.max
    - .total_wait_ms
    - .total_wait_ms.min
    - .total_wait_ms.mean
    - .total_wait_ms.max
    - .total_wait_ms.p50
    - .total_wait_ms.p90
    - .total_wait_ms.p99
    - .throttles
    - .throttles[].throttle
    - .throttles[].load
    - .throttles[].success_probability
    - .herd
    - .herd[].jitter_mode
    - .herd[].completion_ms
    - .herd[].calls
    - .overload
    - .overload[].retries
    - .overload[].recovers
    - .overload[].recovery_ms
    - .overload[].success_after
    - .overload[].load_after
    - .evidence
    - .evidence[].kind
    - .evidence[].claim
    - .evidence[].method
    - .evidence[].result
    - .references
    - .references[].id
    - .references[].title
    - .references[].authors
    - .references[].year
    - .references[].venue
    - .references[].url
    - .references[].doi
    - .next_steps
    - .reproduce
    - .longest_call_ms
    - .policy.attempt_timeout_ms
    - .policy.deadline_ms
    - .idempotency.needed_window_s
    - .schedule[].in_time
    - .policy.retry_budget
  calls:
    1ed31237: __8_ ____________Dw ____________Dw
    019cc4e6: gf__7w9_ g___7_______Dw g___7_______Dw
    a75a6296: __8w ___7________Dw ___7________Dw
    5107bbb3: gf_wPw g___________Dw g___________Dw
    183b670a: __8_ ____________Dw ____________Dw
    975164fc: __8wAAAAAAAAEA _____________wE _____________wE
    f1bc538b: gf__7w__hx8AAAI g___7_______DwI g___7_______DwI
interpret_logs:
  paths:
    - .summary
    - .findings
    - .findings[].mode
    - .findings[].confidence
    - .findings[].certainty
    - .findings[].root_cause
    - .findings[].nodes
    - .findings[].evidence
    - .findings[].evidence[].source
    - .findings[].evidence[].line
    - .key_lines
    - .key_lines[].line
    - .key_lines[].means
    - .coverage
    - .coverage.lines
    - .coverage.recognized
    - .key_lines[].source
    - .key_lines[].excerpt
    - .key_lines[].time
    - .key_lines[].nodes
    - .key_lines[].count
    - .key_lines[].weight
    - .findings[].from
    - .findings[].evidence[].excerpt
    - .findings[].consequences
    - .findings[].would_decide
    - .findings[].resolution
    - .findings[].recovery
    - .timeline
    - .leaders
    - .leaders[].leader
    - .leaders[].term
    - .leaders[].from
    - .leaders[].ended
    - .events
    - .events[].type
    - .events[].time
    - .events[].node
    - .events[].source
    - .events[].line
    - .events[].about
    - .events[].detail
    - .events[].term
    - .clock_skew
    - .coverage.parsed
    - .coverage.sources
    - .coverage.sources[].source
    - .coverage.sources[].node
    - .coverage.sources[].systems
    - .coverage.sources[].lines
    - .unrecognized
    - .evidence
    - .evidence[].kind
    - .evidence[].claim
    - .evidence[].method
    - .evidence[].result
    - .assumptions
    - .references
    - .next_steps
    - .reproduce
    - .coverage.sources[].from
    - .coverage.sources[].until
    - .findings[].until
    - .leaders[].until
  calls:
    66f625c3: __8 _________w8 _________z8
    54ea4dc1: __8ACA __-7_e___w8 __-7_e___w8
    5affdcaf: __8ACA _____f___w8 _____f___z8
    7002eb3b: __8ACA _____f_-_88 _____f____8
plan_partitions:
  paths:
    - .summary
    - .lookups
    - .lookups[].key
    - .lookups[].node
    - .references
    - .references[].id
    - .next_steps
    - .placement
    - .placement.algorithm
    - .placement.nodes
    - .placement.nodes[].node
    - .placement.nodes[].share
    - .balance
    - .balance.peak_to_mean
    - .balance.cv
    - .balance.fullest
    - .balance.of
    - .hot_keys
    - .evidence
    - .evidence[].kind
    - .evidence[].claim
    - .evidence[].method
    - .evidence[].result
    - .assumptions
    - .references[].title
    - .references[].authors
    - .references[].year
    - .references[].venue
    - .references[].url
    - .reproduce
    - .lookups[].slot
    - .lookups[].crc16
    - .lookups[].partition
    - .lookups[].murmur2
    - .lookups[].crc32
    - .lookups[].table
    - .lookups[].points
    - .movement
    - .movement.fraction
    - .movement.ideal
    - .movement.needless
    - .movement.busiest
    - .movement.seconds
    - .placement.copies
    - .placement.copies.zones
    - .placement.copies.in_one_zone
    - .placement.copies.peak_to_mean
    - .balance.all_keys_cv
    - .hot_keys[].key
    - .hot_keys[].share
    - .hot_keys[].parts
    - .hot_keys[].over_limit
    - .ranges
    - .ranges.splits
    - .ranges.splits[].start
    - .ranges.splits[].size
    - .tenants
    - .tenants.isolated
    - .tenants.isolated[].tenant
    - .tenants.isolated[].share
    - .tenants.isolated[].partitions
    - .tenants.others
    - .tenants.others.tenants
    - .tenants.others.share
    - .tenants.others.partitions
    - .tenants.hashed_peak_to_mean
    - .hot_keys[].node
    - .lookups[].hash
    - .lookups[].hash_hex
    - .lookups[].hash_value
    - .lookups[].position
    - .balance.cv_low
    - .balance.cv_high
    - .lookups[].token
  calls:
    9e76e04a: fw ____Pw ____Pw
    dbbf1f0d: BwAAQA VwD84A VwD84A
    b67dba8f: BwAAAAE VwD8IAM VwD8IAM
    d1b39e78: BwAAAAE VwD8IAU VwD8IAU
    33b350dc: s_4BAAg 8__9Pwg 8__9Pwg
    77e1ca2e: 8_ABAPB_ 8__9P_B_ 8__9P_B_
    b8e7bbb5: 8_6DAACADw 8___PxCADw 8___PxCADw
    28ab5c1e: Q_CDAAAA8A 0___IAAA8A 0___IAAA8A
    af952594: Q_CDAAAAAP8D 0___IAAAAP8D 0___IAAAAP8D
    ffcffd0f: DwCAQA 3___4A 3___4A
    8532654f: wwCA UwD8IA UwD8IA
    67abd8a1: 8_4BABA 8__9PxA 8__9PxA
    f74eb37d: Pw ____Pw ____Pw
    5ba5a027: fwAAAOAD ____P-ADBwAE ____P-ADBwAE
    c19f78cb: NwAAAAAAAAAY dwD8PwAAAAAY dwD8PwAAAAAY
    d31f4956: NwAAAAAAAAAo dwD8PwAAAAAo dwD8PwAAAAAo
    4d57f3b8: NwAAAAAAAABI dwD8PwAAAABI dwD8PwAAAABI
    5686ee1d: BwAAAAI VwD8IAI VwD8IAI
    06e08d24: Q_ABAOAD 0__9IOAD 0__9IOAD
    5f1e31c7: A_CBAOAD 0__9IOAD 0__9IOAD
    0d8e18f8: Q_ABAOADAACAAQ 0__9IOADAACAAQ 0__9IOADAACAAQ
    3f607670: BwAAAAAAAAAAAg VwD8IAAAAAAAAg VwD8IAAAAAAAAg
plan_recovery:
  paths:
    - .summary
    - .deployment
    - .preconditions
    - .never
    - .data_loss
    - .steps
    - .steps[].action
    - .steps[].on
    - .steps[].command
    - .steps[].verify
    - .steps[].verify.expect
    - .steps[].verify.command
    - .steps[].danger
    - .steps[].stop_if_verified
    - .scenario
    - .evidence
    - .evidence[].kind
    - .evidence[].claim
    - .evidence[].method
    - .evidence[].result
    - .assumptions
    - .references
    - .references[].id
    - .references[].title
    - .references[].authors
    - .references[].year
    - .references[].venue
    - .references[].url
    - .next_steps
    - .reproduce
    - .steps[].versions
  calls:
    82a4fca2: _z8 ____Pw ____Pw
    1dc244b6: _z8QQA ____fw ____fw
    7dad9705: _wcQ _9f_Pw _9f_Pw
    0a198428: _x8Q _9__Pw _9__Pw
    b6b3d442: _x8Q _9__Pw _9__Pw
    3e3a6f59: _x8QQA _9__fw _9__fw
    db9478ee: _x8Q _9__Pw _9__Pw
    83cd3bb1: _z8Q ____Pw ____Pw
    f52747bc: _z8QQA ____fw ____fw
    e290f7de: _z8Q ____Pw ____Pw
    9fe4c582: _x8Q _9__Pw _9__Pw
    "06733936": _x8Q _9__Pw _9__Pw
    f8319ac3: _z8Q ____Pw ____Pw
    381212d7: _x8Q _9__Pw _9__Pw
    a5b3ce55: _z8Q ____Pw ____Pw
    69ecc790: _x8Q _9__Pw _9__Pw
plan_transaction:
  paths:
    - .summary
    - .pattern
    - .unmet
    - .gives_up
    - .lint
    - .lint[].step
    - .lint[].rule
    - .lint[].severity
    - .lint[].why
    - .lint[].fix
    - .blocking
    - .blocking.possible
    - .blocking.when
    - .blocking.in_doubt
    - .blocking.window
    - .crash_matrix
    - .crash_matrix[].who
    - .crash_matrix[].outcome
    - .crash_matrix[].recovery
    - .alternatives
    - .alternatives[].pattern
    - .alternatives[].why_not
    - .assumptions
    - .crash_matrix[].ends
    - .plan
    - .plan[].step
    - .plan[].participant
    - .plan[].kind
    - .plan[].action
    - .plan[].compensation
    - .plan[].timeout_ms
    - .plan[].max_attempts
    - .plan[].idempotency_key
    - .crash_matrix[].fault
    - .crash_matrix[].at
    - .crash_matrix[].in_doubt
    - .crash_matrix[].open_ms
    - .definitions
    - .alternatives[].gives_up
    - .evidence
    - .evidence[].kind
    - .evidence[].claim
    - .evidence[].method
    - .evidence[].result
    - .references
    - .references[].id
    - .references[].title
    - .references[].authors
    - .references[].year
    - .references[].venue
    - .references[].doi
    - .next_steps
    - .reproduce
    - .definitions[].target
    - .definitions[].format
    - .definitions[].content
    - .definitions[].validated_by
    - .definitions[].warnings
  calls:
    8d02779f: ____ ________Hw ________Hw
    27de7c1a: _394 __94X-EfGA __94X-EfGA
    84a9782f: _394 ____X___-wM ____X___-wM
    337117db: _394ACAA4AM _________wM _________wM
prepare_handoff:
  paths:
    - .summary
    - .handoff
    - .handoff.to
    - .handoff.reason
    - .handoff.question
    - .handoff.inputs
    - .handoff.evidence
    - .handoff.evidence[].claim
    - .handoff.evidence[].reproduce
    - .handoff.assumptions
    - .handoff.expected_output_schema
    - .handoff.expected_output_schema.type
    - .handoff.expected_output_schema.required
    - .handoff.expected_output_schema.properties
    - .handoff.expected_output_schema.properties.design
    - .handoff.expected_output_schema.properties.design.type
    - .handoff.expected_output_schema.properties.design.description
    - .handoff.expected_output_schema.properties.settings
    - .handoff.expected_output_schema.properties.settings.type
    - .handoff.expected_output_schema.properties.settings.items
    - .handoff.expected_output_schema.properties.settings.items.type
    - .handoff.expected_output_schema.properties.settings.description
    - .handoff.expected_output_schema.properties.risks
    - .handoff.expected_output_schema.properties.risks.type
    - .handoff.expected_output_schema.properties.risks.items
    - .handoff.expected_output_schema.properties.risks.items.type
    - .handoff.expected_output_schema.properties.risks.description
    - .handoff.depth
    - .handoff.visited
    - .handoff.trace_id
    - .reproduce
  calls:
    baf190dd: ____Pw ____fw ____fw
    e5e9bbcf: f_7_Pw f_7_fw f_7_fw
resolve_conflict:
  paths:
    - .summary
    - .merged
    - .converges
    - .siblings
    - .siblings[].id
    - .lost_updates
    - .causality
    - .causality.by
    - .causality.ordered_pairs
    - .causality.concurrent_pairs
    - .causality.undecided_pairs
    - .relations
    - .relations[].a
    - .relations[].relation
    - .relations[].b
    - .comparison
    - .comparison[].strategy
    - .comparison[].merged
    - .comparison[].loses
    - .comparison[].note
    - .comparison[].certain
    - .assumptions
    - .siblings[].value
    - .evidence
    - .evidence[].kind
    - .evidence[].claim
    - .evidence[].method
    - .evidence[].result
    - .references
    - .references[].id
    - .references[].title
    - .references[].authors
    - .references[].year
    - .references[].venue
    - .references[].url
    - .references[].doi
    - .next_steps
    - .reproduce
    - .causality.longest_chain
    - .events
    - .events[].id
    - .events[].clock
    - .events[].clock.P1
    - .events[].clock.P2
    - .events[].lamport
    - .lost_updates[].id
    - .lost_updates[].because
    - .comparison[].replicas
    - .comparison[].replicas.A
    - .comparison[].replicas.B
    - .comparison[].replicas.C
    - .lost_updates[].value
    - .comparison[].converges
    - .events[].clock.P3
    - .events[].clock.P4
    - .events[].clock.P5
    - .merged.m
    - .merged.m.y
    - .comparison[].replicas.a
    - .comparison[].replicas.a.m
    - .comparison[].replicas.a.m.y
    - .comparison[].replicas.b
    - .comparison[].replicas.b.m
    - .comparison[].replicas.b.m.y
    - .comparison[].merged.m
    - .comparison[].merged.m.y
    - .comparison[].merged.m.x
    - .comparison[].replicas.a.m.x
    - .comparison[].replicas.b.m.x
    - .merged.list
    - .comparison[].replicas.a.list
    - .comparison[].replicas.b.list
    - .comparison[].merged.list
  calls:
    131ee8a6: __8_ _____z8 _____z8
    1e56cd16: wQcgAMAf wQeg__8f wQeg__8f
    1665f88b: J4ApAADgBw J4Cv_zvgHw J4Cv_zvgHw
    822e2adc: wQcgAMAf4A wQeg__8f4A wQeg__8f4A
    76f890bf: J4AnAACABw J4Cv_zuAFw J4Cv_zuAFw
    847763ab: __8g ___v_zc ___v_zc
    3c982f51: _38gAABg _____z9gCA _____z9gCA
    44f447ae: J4ApAADgAP8 J4Cv_zvgGP8f J4Cv_zvgGP8f
    ea2dafb4: J4ApAADgACTg J4Cv_zvgGCTgAQ J4Cv_zvgGCTgAQ
    3b1fe298: _38g _____z8 _____z8
    9e80e40a: J4ApAACAAw J4Cv_zuAEw J4Cv_zuAEw
review_solution:
  paths:
    - .summary
    - .verdict
    - .valid
    - .violations
    - .claims_checked
    - .claims
    - .not_checked
    - .next_steps
    - .not_checked[].path
    - .not_checked[].text
    - .evidence
    - .evidence[].kind
    - .evidence[].claim
    - .evidence[].method
    - .evidence[].result
    - .assumptions
    - .references
    - .references[].id
    - .references[].title
    - .references[].authors
    - .references[].year
    - .references[].venue
    - .references[].url
    - .reproduce
    - .violations[].path
    - .violations[].claim
    - .violations[].computed
    - .violations[].evidence
    - .claims[].claim
    - .claims[].verdict
    - .claims[].computed
  calls:
    8ca89967: _wM ____ ____
    6252d89c: _wMADw ____fw ____fw
    ae61101e: _wMADw ____Dw ____Dw
run_simulation:
  paths:
    - .summary
    - .verdict
    - .invariants
    - .invariants[].name
    - .invariants[].verdict
    - .metrics
    - .metrics.operations
    - .metrics.operations.ok
    - .metrics.operations.failed
    - .metrics.operations.open
    - .metrics.operations.shed
    - .metrics.throughput
    - .metrics.latency_ms
    - .metrics.latency_ms.p50
    - .metrics.latency_ms.p99
    - .metrics.write_latency_ms
    - .metrics.write_latency_ms.p50
    - .metrics.write_latency_ms.p99
    - .metrics.availability
    - .metrics.availability.mean
    - .metrics.availability.min
    - .metrics.failover_ms
    - .metrics.failover_ms.p50
    - .metrics.failover_ms.max
    - .metrics.elections_per_run
    - .metrics.lost_writes
    - .metrics.lost_writes.count
    - .metrics.lost_writes.runs
    - .metrics.messages_per_op
    - .assumptions
    - .counterexample
    - .counterexample.property
    - .counterexample.seed
    - .counterexample.explanation
    - .counterexample.minimal
    - .protocol
    - .nodes
    - .runs_done
    - .runs_broken
    - .invariants[].kind
    - .invariants[].statement
    - .invariants[].broken_in
    - .metrics.latency_ms.count
    - .metrics.latency_ms.mean
    - .metrics.latency_ms.min
    - .metrics.latency_ms.p90
    - .metrics.latency_ms.max
    - .metrics.write_latency_ms.count
    - .metrics.write_latency_ms.mean
    - .metrics.write_latency_ms.min
    - .metrics.write_latency_ms.p90
    - .metrics.write_latency_ms.max
    - .metrics.failover_ms.count
    - .metrics.failover_ms.mean
    - .metrics.failover_ms.min
    - .metrics.failover_ms.p90
    - .metrics.failover_ms.p99
    - .metrics.leaderless_fraction
    - .metrics.messages_sent
    - .metrics.messages_lost
    - .metrics.events
    - .faults
    - .timeline
    - .diagram
    - .messages_expected
    - .hash
    - .evidence
    - .evidence[].kind
    - .evidence[].claim
    - .evidence[].method
    - .evidence[].result
    - .references
    - .references[].id
    - .references[].title
    - .references[].authors
    - .references[].year
    - .references[].venue
    - .references[].doi
    - .next_steps
    - .reproduce
    - .invariants[].first
    - .counterexample.values
    - .counterexample.faults
    - .counterexample.reduced
    - .counterexample.replay
    - .metrics.bytes_per_op
    - .references[].url
    - .given
    - .given.chosen
    - .given.proposals
    - .given.electable
    - .given.entries
    - .given.repair
  calls:
    "8224e360": _____wc _____________x8 _____________x8
    654d0aef: ____Pw ____P_j______yA ____P_j______yA
    37c4e4f1: _w8cLw _w8cL_gDAP7__0E _w8cL_gDAP7__0E
    8bd5244c: AwAAAAAAAAAAAIAD _w8AIfgDAP7-_8ED _w8AIfgDAP7-_8ED
    76f17d08: AwAAAAAAAAAAAIAM _w8AL_gDAP7__8Ac _w8AL_gDAP7__8Ac
    9f5533cd: ____MQ ____Mfj______2A ____Mfj______2A
    1fc36941: __8fMQ __8fMfj_D_7-_2A __8fMfj_D_7-_2A
    57c02a1a: __8fPw __8fP_j_D_7__yA __8fP_j_D_7__yA
    817e2fbe: AwAAAAAAAAAAAIAM _w_gL_gD8P___8Ac _w_gL_gD8P___8Ac
    76c06d1c: AwAAAAAAAAAAAIAD __8fMfj_D_7-_-AD __8fMfj_D_7-_-AD
solve_problem:
  paths:
    - .summary
    - .protocol
    - .configuration
    - .configuration.nodes
    - .configuration.failure_tolerance
    - .configuration.quorum_size
    - .correctness_proof
    - .failure_scenarios
    - .failure_scenarios[].scenario
    - .failure_scenarios[].behavior
    - .failure_scenarios[].recovery
    - .performance_characteristics
    - .performance_characteristics.latency
    - .performance_characteristics.throughput
    - .performance_characteristics.availability
    - .assumptions
    - .claims
    - .claims[].kind
    - .claims[].failures
    - .configuration.gossip_interval_ms
    - .configuration.retry
    - .configuration.retry.max_attempts
    - .configuration.retry.initial_delay_ms
    - .configuration.retry.max_delay_ms
    - .configuration.retry.multiplier
    - .configuration.retry.jitter
    - .configuration.retry.attempt_timeout_ms
    - .configuration.retry.deadline_ms
    - .alternatives
    - .alternatives[].protocol
    - .alternatives[].why_not
    - .checklist
    - .checklist[].item
    - .checklist[].status
    - .checklist[].answer
    - .formal_proof
    - .implementations
    - .diagram
    - .evidence
    - .evidence[].kind
    - .evidence[].claim
    - .evidence[].method
    - .evidence[].result
    - .evidence[].run
    - .references
    - .references[].id
    - .references[].title
    - .references[].authors
    - .references[].year
    - .references[].venue
    - .references[].doi
    - .next_steps
    - .reproduce
    - .references[].url
    - .handoff
    - .handoff.to
    - .handoff.reason
    - .handoff.question
    - .handoff.inputs
    - .handoff.evidence
    - .handoff.evidence[].claim
    - .handoff.evidence[].reproduce
    - .handoff.evidence[].run
    - .handoff.assumptions
    - .handoff.expected_output_schema
    - .handoff.expected_output_schema.type
    - .handoff.expected_output_schema.required
    - .handoff.expected_output_schema.properties
    - .handoff.expected_output_schema.properties.design
    - .handoff.expected_output_schema.properties.design.type
    - .handoff.expected_output_schema.properties.design.description
    - .handoff.expected_output_schema.properties.settings
    - .handoff.expected_output_schema.properties.settings.type
    - .handoff.expected_output_schema.properties.settings.items
    - .handoff.expected_output_schema.properties.settings.items.type
    - .handoff.expected_output_schema.properties.settings.description
    - .handoff.expected_output_schema.properties.risks
    - .handoff.expected_output_schema.properties.risks.type
    - .handoff.expected_output_schema.properties.risks.items
    - .handoff.expected_output_schema.properties.risks.items.type
    - .handoff.expected_output_schema.properties.risks.description
    - .handoff.depth
    - .handoff.visited
    - .handoff.trace_id
    - .configuration.election_timeout_min_ms
    - .configuration.election_timeout_max_ms
    - .configuration.heartbeat_interval_ms
    - .configuration.partitions
  calls:
    5edbf3a2: __8P ________Hw ________Hw
    7d60bbbd: __8H ___3_________w8 ___3_________w8
    3fe3403d: __8HAAAAAAAAAHA ___3_________38 ___3_________38
    2e55fa8f: __8HAAAAAAAAAPA ___3__________8 ___3__________8
test_implementation:
  paths: []
  calls: {}
tune_timeouts:
  paths:
    - .summary
    - .recommended
    - .recommended.heartbeat_ms
    - .recommended.election_timeout_min_ms
    - .recommended.election_timeout_max_ms
    - .recommended.settings
    - .recommended.settings[].name
    - .recommended.settings[].value
    - .recommended.settings[].default
    - .config
    - .config.file
    - .config.content
    - .failover_ms
    - .failover_ms.p50
    - .failover_ms.p99
    - .failover_ms.max
    - .failover_ms.mean
    - .split_vote_rate
    - .warnings
    - .next_steps
    - .assumptions
    - .references
    - .references[].id
    - .recommended.leader_lease_ms
    - .lease
    - .lease.safe
    - .lease.longest_safe_ms
    - .lease.tolerated_drift_ppm
    - .failover_windows
    - .failover_windows[].until
    - .failover_windows[].min_ms
    - .failover_windows[].max_ms
    - .failover_windows[].parts
    - .failover_windows[].parts[].part
    - .failover_windows[].parts[].min_ms
    - .failover_windows[].parts[].max_ms
    - .false_election_rate
    - .failure_detector
    - .failure_detector.kind
    - .failure_detector.phi
    - .failure_detector.phi_8_after_ms
    - .evidence
    - .evidence[].kind
    - .evidence[].claim
    - .evidence[].method
    - .evidence[].result
    - .references[].title
    - .references[].authors
    - .references[].year
    - .references[].venue
    - .references[].url
    - .reproduce
    - .references[].doi
  calls:
    959917f4: ____Dw ________Hw ________Hw
    0ecd7024: ___9Dw ___9____Gw ___9____Gw
    dbfbb04b: __99 __998P__Gw __998P__Gw
    81afd4d6: __8f __8_8P8_CA __8_8P8_CA
