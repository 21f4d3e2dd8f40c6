analyze_consistency:
  paths:
    - .summary
    - .verdict
    - .basis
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
    - .exercised
    - .exercised.consistency_models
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
    "25508750": LwAAgAE PwAwgAEAgBAI PwAwgAEAgBAI
    b98e264f: ____fw __________8P __________9_
    a011c7db: 7___f5A5 __________8P __________9_
    0d7673c3: L_4fgAE P_4_gAEAgPAP P_4_gAEAgPAP
    5189c3f3: KQIQ OQIwAAAAgPAP OQIwAAAAgPAP
    a8a389b9: -QMQ -QMwAAIAgP8P -QMwAAIAgP8P
    cd3723ff: 7wPwf5A5 _wPw______8P _wPw______9_
    0ec85fdb: __8T __8zgAMAgP8P __8zgAMAgP8P
    7a20b90f: LwAggAE PwAwgAEAgBAI PwAwgAEAgBAI
    4afa7b72: LwAggAE PwAwgAEAgBAI PwAwgAEAgBAI
    aab3bbb1: LwAggAE PwAwgAEAgBAI PwAwgAEAgBAI
    ed707356: L74fgAE P74_gAEAgP8P P74_gAEAgP8P
    ff2f2078: 6QPQAJA5 -QPwf_7___9_ -QPwf_7___9_
analyze_quorum:
  paths:
    - .summary
    - .verdict
    - .basis
    - .exercised
    - .exercised.nodes
    - .exercised.properties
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
    - .checks
    - .checks.quorums_intersect
    - .checks.survives_node_loss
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
    - .checks.survives_zone_loss
    - .now
    - .now.down
    - .now.reads
    - .now.writes
    - .now.further_failures
    - .membership
    - .membership.one_step_is_safe
    - .membership.rule
    - .checks.available_now
    - .checks.safe_in_one_step
    - .membership.joint_quorum
    - .references[].url
    - .restart
    - .restart.batch_count
    - .restart.proven_minimal
    - .restart.batches
    - .checks.survives_site_loss
    - .membership.disjoint_majorities
    - .membership.disjoint_majorities.old
    - .membership.disjoint_majorities.new
    - .checks.survives_requested_failures
    - .restart.blocked
    - .now.may_lose_writes
    - .checks.keeps_acknowledged_writes
    - .now.up_to_date_copy
    - .run
    - .run.id
    - .run.uri
  calls:
    "16250802": ____AwEACAAAAAAAAAAAAAAO ________D_____8AAAAAAAAO ________D_____8AAAAAAAAO
    "66345140": ____AwAAAAIAAAAAADAAAAE ________D_____8AADAAAAE ________D_____8AADAAAAE
    "81667139": ___-AAAAAAsAAAAAADAAAAE ___-_e__D_v3_4MAADAA8CE ___-_e__D_v3_4MAADAA8CE
    3189152d: _________w ______________8 ______________8
    35bac551: x___d4EAAAEAAAAP ________________ ________________
    3ae26fad: ____v4AAAAEAAAAA_z8 ________D_____8A__8 ________D_____8A__8
    4abf3d13: x___AwAAAAEAAAAAAAD_ ________D____78AAAD_Dw ________D____78AAAD_Dw
    e8f96c93: x___NB4AAAEAAAAP _____f__D____4P_AAAA8A _____f__D____4P_AAAA8A
    6836b91a: ____AwAAAAIAAAAAALA ________D_____8AALA ________D_____8AALA
    4dad3d42: ____AwAAAAAAAAAAADA ________D_____8AALA ________D_____8AALA
    "469406e1": ____AwAAAAMAAAAA_7A ________D_____8A__8 ________D_____8A__8
    f3f48a05: ____AwAAAAEAAAAA_zA ________D_____8A__8 ________D_____8A__8
    5456304b: ____AwAAAAsAAAAA_w ________D_____8A_08 ________D_____8A_08
    f3915a92: ____Aw ________D_____8 ________D_____8
    ee613b6b: x___A4EAAAAAAAAP ________________ ________________
    c4bd6012: ____954A-AMAAAAA_78 ______________8A__8 ______________8A__8
    2a1e817e: ____v4AAAAEAAAAAADA ________D_____8AALA ________D_____8AALA
    0123e2f0: ____g4A ________D_____8 ________D_____8
    648ac99f: ____AwAAAAIAAAAAAADgAg ________D____78AAADgDg4 ________D____78AAADgDg4
    c026d3e4: ____AwAAAAAAAAAAAADg ________D____78AAADgDg ________D____78AAADgDg
    80ead622: ____AwAAAAAP ________D_____8AAAAAABA ________D_____8AAAAAABA
    6f5ef1c5: x___d58AAAEAAAAP ________D_______ ________D_______
    0b07522d: ____v4AAAAE ________D_____8 ________D_____8
    52fa361c: ____AAAAAAIAAAAAADAAAAE _____f__D____4MAADAA8AE _____f__D____4MAADAA8AE
    246ccf24: ____AAAAAAsAAAAAADAfAAE _____f__D____4MAADAf8SE _____f__D____4MAADAf8SE
    587eca39: ____AAAAAAMAAAAAADAAAAE _____f__D____4MAADAA8AE _____f__D____4MAADAA8AE
    7fec0842: ___-AAAAAAE ___-_e__D_v3_4MAAAAA8A ___-_e__D_v3_4MAAAAA8A
    4715833b: ___-AAAAAAEAAAAAADAA8A ___-_e__D_v3_4MAADAA8AE ___-_e__D_v3_4MAADAA8AE
    91337a04: ____AAAAAAE _____f__D____4MAAAAA8A _____f__D____4MAAAAA8A
    a6a7c2ad: ____AAAAAAsAAAAAADAfAAE _____f__D____4MAADAf8SE _____f__D____4MAADAf8SE
    14e63d1e: ____AAAAAAIAAAAAADAAAAE _____f__D____4MAADAA8AE _____f__D____4MAADAA8AE
    a3347587: ___-AAAAAAs ___-_e__D_v3_4MAAAAA8CA ___-_e__D_v3_4MAAAAA8CA
    97e50bb1: ___-AAAAAAsAAAAAADAf8CE ___-_e__D_v3_4MAADAf8SE ___-_e__D_v3_4MAADAf8SE
    37bc9226: ___-AAAAAAsAAAAAADAA8CE ___-_e__D_v3_4MAADAA8CE ___-_e__D_v3_4MAADAA8CE
    583198ce: x___AAAAAAEAAAAP _____f_______4P_AAAA8A _____f_______4P_AAAA8A
    f17b7901: ____AAAAAAcAAAAPADAf8ME _____f_______4P_ADAf8cE _____f_______4P_ADAf8cE
    5ba39772: ____AAAAAAsAAAAAADAA8CA _____f__D____4MAADAA8CE _____f__D____4MAADAA8CE
    33270d88: x__-AAAAAAEAAAAAADAfAAAB ___-_e__D_v3_4MAADAf8aEB ___-_e__D_v3_4MAADAf8aEB
    997c0c6a: ___-AAAAAAMAAAAAADAAAAE ___-_e__D_v3_4MAADAA8AE ___-_e__D_v3_4MAADAA8AE
    3c4f03b2: ____AAAAAAIAAAAAADAAAAE _____f__D____4MAADAA8AE _____f__D____4MAADAA8AE
    92da0875: ___-AAAAAAs ___-_e__D_v3_4MAAAAA8CA ___-_e__D_v3_4MAAAAA8CA
    67879cdb: ___-AAAAAAoAAAAAADAA8CE ___-_e__D_v3_4MAADAA8CE ___-_e__D_v3_4MAADAA8CE
    045b247b: ___-AAAAAAIAAAAAADAAAAE ___-_e__D_v3_4MAADAA8AE ___-_e__D_v3_4MAADAA8AE
    b7100567: ___-AAAAAAAAAAAAADAA8A ___-_e__D_v3_4MAADAA8AE ___-_e__D_v3_4MAADAA8AE
    afa93300: ___-AAAAAAMAAAAAADAf8ME ___-_e__D_v3_4MAADAf8cE ___-_e__D_v3_4MAADAf8cE
    868e8dd7: ____AAAAAAIAAAAAADAAAAE _____f__D____4MAADAA8AE _____f__D____4MAADAA8AE
    47ee3d1a: ____AAAAAAs _____f__D____4MAAAAA8CA _____f__D____4MAAAAA8CA
    45a4d04a: ____AAAAAAsAAAAAADAAAAE _____f__D____4MAADAA8CE _____f__D____4MAADAA8CE
    3cca206a: ___-NAAAAAE ___-_e__D_v3_4MAAAAA8A ___-_e__D_v3_4MAAAAA8A
    871fc8ee: ___-NAAAAAMAAAAAADAA8AE ___-_e__D_v3_4MAADAA8AE ___-_e__D_v3_4MAADAA8AE
    7c158e1c: ___-AAAAAAsAAAAAADAA8CE ___-_e__D_v3_4MAADAA8CE ___-_e__D_v3_4MAADAA8CE
    1f156ba6: ___-AAAAAAoAAAAAADAAAAE ___-_e__D_v3_4MAADAA8CE ___-_e__D_v3_4MAADAA8CE
    41085f5b: ___-NAAAAAMAAAAAADAAAAE ___-_e__D_v3_4MAADAA8AE ___-_e__D_v3_4MAADAA8AE
    352f9d4e: ___-NAAAAAE ___-_e__D_v3_4MAAAAA8A ___-_e__D_v3_4MAAAAA8A
    1940eb34: ___-NAAAAAMAAAAAADAA8AE ___-_e__D_v3_4MAADAA8AE ___-_e__D_v3_4MAADAA8AE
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
  paths:
    - .summary
    - .verdict
    - .basis
    - .checks
    - .checks.available_now
    - .checks.survives_zone_loss
    - .losses
    - .losses[].kind
    - .losses[].name
    - .losses[].outcome
    - .losses[].groups
    - .losses[].example
    - .exercised
    - .exercised.nodes
    - .exercised.replica_groups
    - .now
    - .now.replica_groups
    - .now.unreadable
    - .now.unwritable
    - .now.critical
    - .now.under_replicated
    - .at_risk
    - .warnings
    - .nodes
    - .nodes[].name
    - .nodes[].role
    - .nodes[].state
    - .nodes[].zone
    - .incomplete
    - .unread
    - .evidence
    - .assumptions
    - .references
    - .next_steps
    - .reproduce
    - .checks.survives_down
    - .at_risk[].group
    - .at_risk[].risk
    - .if_down
    - .if_down.outcome
    - .if_down.groups
    - .if_down.example
    - .restart
    - .restart.batch_count
    - .restart.proven_minimal
    - .restart.batches
    - .checks.survives_node_loss
    - .now.further_failures
    - .nodes[].host
    - .restart.blocked
  calls:
    ee621031: _w8 _____wc _____wc
    8503ea87: 3w8gAPgD 3___9_8D 3___9_8D
    a4264324: 3w8ggDJ8 3___9zf8Aw 3___9zf8Aw
    ad5aa6ec: x38AgAI8 3____we8AQ 3____we8AQ
    6a3fa751: 338AgAJ8 3____wf8AQ 3____wf8AQ
    33815a3c: x38AAAI8 3____we8 3____we8
    417b5ef2: 338AAAJ8 3____wf8 3____wf8
    43e4c66f: B3BAgAI8 3___9we8AQ 3___9we8AQ
    076778f3: H3BAgAJ8 3___9wf8AQ 3___9wf8AQ
    150f61ae: x39ggDA8 3___9ze8Aw 3___9ze8Aw
    70ecd283: 3w9ggDB8 3___9zf8Aw 3___9zf8Aw
    de921e41: x38AgAI8 3___9we8AQ 3___9we8AQ
    aad00865: 338AgAJ8 3___9wf8AQ 3___9wf8AQ
check_history:
  paths:
    - .summary
    - .verdict
    - .basis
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
    - .exercised
    - .exercised.answered_operations
    - .exercised.acknowledged_writes
    - .exercised.reads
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
    - .witness.minimal_history[].label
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
    "46216939": _wEA-AMAAAAA_n8 _wEA-L8AwP8f_n8 _wEA-L8AwP8f_n8
    b3079870: ____Pw __________8f __________8f
    de2ac199: _x--HwAAAAAg _x--_z9DwP__AQ _x--_z9DwP__AQ
    07f0ec6d: _wEA2AMAAAAAMHg _wGA__8AwP8fMHg _wGA__8AwP8fMHg
    10be89b0: _wGA3wM _w-A_z8BwP9fAQ _w-A_z8BwP9fAQ
    876ba24b: _x--HwAAAAAgAIA _x--_z9DwP9_AYA _x--_z9DwP9_AYA
    b0fbdd97: _wGA3wM _wGA_z8AwP9fAQ _wGA_z8AwP9fAQ
    2093aff0: __-_Pw __-_______8f __-_______8f
    76772b9d: ____Lw __________8f __________8f
    215e2f26: _wGAzwM _wGA_38AwP8f _wGA_38AwP8f
    7942b082: __-_Pw __-__7____8f __-__7____8f
    39ee51c1: _wEA2AM _wGA_78AwP8f _wGA_78AwP8f
    f5129064: _x--HwAAAAAg _x--_39DwP__AQ _x--_39DwP__AQ
check_model:
  paths:
    - .summary
    - .verdict
    - .basis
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
    - .exercised
    - .exercised.states
    - .exercised.properties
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
    - .exercised.configurations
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
    315d6d0a: __8 ________Bw ________Bw
    1f800972: _wcPAAAA-AM _wf__w8A-H8 _wf__w8A-H8
    fabdf6b7: __8 ______8HAIA ______8HAIA
    a27a8295: _wcPAAQAAAAD _wf__w8AAAAD _wf__w8AAAAD
check_specification:
  paths:
    - .summary
    - .verdict
    - .basis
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
    - .exercised
    - .exercised.states
    - .exercised.properties
    - .states.waiting
    - .actions
    - .actions[].action
    - .actions[].generated
    - .actions[].module
    - .actions[].line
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
    - .exercised.behaviors
    - .exercised.steps
    - .simulation
    - .simulation.behaviors
    - .simulation.steps
    - .simulation.longest
    - .simulation.generated
    - .simulation.seed
    - .simulation.depth
    - .actions[].taken
    - .departure
    - .departure.lines
    - .departure.lines[].file
    - .departure.lines[].line
    - .departure.lines[].action
    - .departure.lines[].conjunct
    - .departure.lines[].conjunct.text
    - .departure.lines[].conjunct.values
    - .departure.lines[].conjunct.values.2 * Cardinality(received[n])
    - .departure.lines[].conjunct.values.received[n]
    - .departure.lines[].conjunct.values.n
    - .departure.lines[].conjunct.values.Cardinality(Node)
    - .departure.lines[].conjunct.values.Node
    - .departure.lines[].conjunct.module
    - .departure.lines[].conjunct.line
    - .departure.lines[].conjunct.column
    - .departure.state
    - .departure.state.vote
    - .departure.state.received
    - .departure.state.leaders
    - .departure.last_choice
    - .departure.last_choice.file
    - .departure.last_choice.line
    - .exercised.runs
    - .exercised.lines
    - .runs
    - .runs[].name
    - .runs[].status
    - .runs[].lines
    - .runs[].matched
    - .never_fired[].action
    - .never_fired[].line
    - .never_fired[].module
    - .never_fired[].column
    - .checkpoint
  calls:
    d662f0f7: __8_ ______8 ______8
    f7e6306b: BwBAAED_ BwBAgPD_ BwBAgPD_
    b9e88236: _wDAAUAAAQ _wDA__8AAQ _wDA__8AAQ
    fa02f40d: __8fAAAAfg ___f__8Afg ___f__8Afg
    3d11ad05: _x88AAAAgA _x_8__8AgA _x_8__8AgA
    7ffcbdeb: BwBAAEAAAAE BwBAgPAAAAE BwBAgPAAAAE
    844d1c83: __8fAAAAIB4 ___f__8AIB4 ___f__8AIB4
    8083927e: hwNAAEAAAWA hwNA_P8AAeB_ hwNA_P8AAeB_
    9e5f0977: BwAAAFAAAACA__8_ BwDAgP8AAACA____Hw BwDAgP8AAACA____Hw
    e9827820: BwAAAFAAAQCA__8Hfw BwDAgP8AAQCA___H_wE BwDAgP8AAQCA___H_wE
    fe0627dd: _wPAAUAAAAE _wPA__8AAIE_AAAAAAI _wPA__8AAIE_AAAAAAI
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
    - .longest_call_ms
    - .assumptions
    - .idempotency.key
    - .idempotency.window_s
    - .idempotency.needed_window_s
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
    - .schedule[].in_time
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
    - .policy.attempt_timeout_ms
    - .policy.deadline_ms
    - .policy.retry_budget
  calls:
    1ed31237: ____ ____________fw ____________fw
    019cc4e6: gX_3vz_4Aw g3_3v__7____fw g3_3v__7____fw
    a75a6296: _3_3 _3_3___7____fw _3_3___7____fw
    5107bbb3: gX_B_w g3_3___7____fw g3_3___7____fw
    183b670a: __8_ __8_________fw __8_________fw
    975164fc: ___B _____________wE _____________wE
    f1bc538b: gX_3vz_4P_wAAAI g3_3v__7____fwI g3_3v__7____fwI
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
    7002eb3b: _--TGAAAAAQ _____f_-_88 _____f____8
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
    b8e7bbb5: w_4DAACADw 0___IBCADw 0___IBCADw
    28ab5c1e: Q_CDAAAA8A 0___IAAA8A 0___IAAA8A
    af952594: Q_CDAAAAAP8D 0___IAAAAP8D 0___IAAAAP8D
    ffcffd0f: DwAAQA 3___4A 3___4A
    8532654f: QwCA UwD8IA UwD8IA
    67abd8a1: 8_4BABA 8__9PxA 8__9PxA
    f74eb37d: Pw ____Pw ____Pw
    5ba5a027: fwAAAOAD ____P-ADBwAE ____P-ADBwAE
    c19f78cb: NwAAAAAAAAAY dwD8PwAAAAAY dwD8PwAAAAAY
    d31f4956: NwAAAAAAAAAo dwD8PwAAAAAo dwD8PwAAAAAo
    4d57f3b8: NwAAAAAAAABI dwD8PwAAAABI dwD8PwAAAABI
    5686ee1d: BwAAAAI VwD8IAI VwD8IAI
    06e08d24: A_ABAOAD 0__9IOAD 0__9IOAD
    5f1e31c7: A_ABAOAD 0__9IOAD 0__9IOAD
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
    - .steps[].number
    - .steps[].action
    - .steps[].purpose
    - .steps[].on
    - .steps[].command
    - .steps[].verify
    - .steps[].verify.expect
    - .steps[].verify.command
    - .steps[].danger
    - .steps[].verify.wait_seconds
    - .assumptions
    - .steps[].continue_if_unverified
    - .steps[].stop_if_verified
    - .steps[].sets
    - .steps[].loses
    - .scenario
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
    - .next_steps
    - .reproduce
    - .steps[].versions
    - .outline
    - .steps[].skip_if
  calls:
    82a4fca2: __8f _____w8 _____w8
    1dc244b6: __8fABA _____x8 _____x8
    7dad9705: _58B _9_h_w8 _9_h_w8
    0a198428: __8B ___h_w8 ___h_w8
    "9e209002": PwABACA PwBhCCw PwBhCCw
    b6b3d442: _38B _3_h_w8 _3_h_w8
    3e3a6f59: __8BABA ___h_x8 ___h_x8
    db9478ee: __8H ___n_w8 ___n_w8
    83cd3bb1: __8bAEA ___7_08 ___7_08
    f52747bc: __8XABA ___3_x8 ___3_x8
    e290f7de: __8X ___3_w8 ___3_w8
    9fe4c582: __8X ___3_w8 ___3_w8
    "06733936": __8XAEA ___3_08 ___3_08
    f8319ac3: __8XAEA ___3_08 ___3_08
    381212d7: PwAAACA PwBhCCw PwBhCCw
    a5b3ce55: PwAAACA PwBhCCw PwBhCCw
    69ecc790: PwAAACA PwBhCCw PwBhCCw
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
    - .pattern_condition
    - .crash_matrix[].condition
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
    - .plan[].condition
    - .definitions[].target
    - .definitions[].format
    - .definitions[].content
    - .definitions[].validated_by
    - .definitions[].warnings
  calls:
    8d02779f: ____Aw _________w _________w
    27de7c1a: _394 __94fIV_YA __94fIV_YA
    84a9782f: _394 ____fP3_bx8 ____fP3_bx8
    337117db: _394AIAAAB8 _____P__fx8 _____P__fx8
prepare_handoff:
  paths:
    - .summary
    - .handoff
    - .handoff.to
    - .handoff.if_unavailable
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
    - .message
    - .reproduce
  calls:
    baf190dd: _____w _____wE _____wE
    e5e9bbcf: __z__w __z__wE __z__wE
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
    - .basis
    - .valid
    - .violations
    - .claims_checked
    - .claims
    - .not_checked
    - .next_steps
    - .exercised
    - .exercised.claims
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
    8ca89967: _x8 ____Bw ____Bw
    6252d89c: _xkAeA _____wM _____wM
    ae61101e: _xkAeA ____fw ____fw
run_simulation:
  paths:
    - .summary
    - .verdict
    - .basis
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
    - .exercised
    - .exercised.runs
    - .exercised.acknowledged_writes
    - .exercised.fault_kinds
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
    "8224e360": _____w8 ______________8D ______________8D
    654d0aef: ____f_A ____f_D______x8E ____f_D______x8E
    37c4e4f1: _x84XvA _x84XvB_AMD__z8I _x84XvB_AMD__z8I
    8bd5244c: BwAAAPAAAAAAAABw _x8AQvB_AMDf_z94 _x8AQvB_AMDf_z94
    76f17d08: BwAAAPAAAAAAAACQAQ _x8AXvB_AMD__x-YAw _x8AXvB_AMD__x-YAw
    9f5533cd: ____Y_A ____Y_D______x8M ____Y_D______x8M
    1fc36941: __8_YvA __8_YvD__8Hf_x8M __8_YvD__8Hf_x8M
    95760cb7: DwAAADA BwAAADAAAAAAABA BwAAADAAAAAAABA
    57c02a1a: DwAAADA BwAAADAAAAAAABA BwAAADAAAAAAABA
    817e2fbe: BwAAAPAAAAAAAACQAQ _x_AX_B_AP7__x-YAw _x_AX_B_AP7__x-YAw
    76c06d1c: BwAAAPAAAAAAAABw __8_YvD__8Hf_x98 __8_YvD__8Hf_x98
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
    - .handoff.if_unavailable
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
    7d60bbbd: __8H ___3_________x8 ___3_________x8
    621200f5: __8H ___3_________x8 ___3_________x8
    7092f00e: __8HAAAAAAAAAOA ___3__________8 ___3__________8
    3fe3403d: __8H ___3_________x8 ___3_________x8
    2e55fa8f: __8HAAAAAAAAAOAB ___3__________8B ___3__________8B
test_implementation:
  paths:
    - .summary
    - .verdict
    - .basis
    - .exercised
    - .exercised.schedules
    - .exercised.simulated_seconds
    - .exercised.elections
    - .exercised.answers
    - .exercised.acknowledged_writes
    - .exercised.answers_during_faults
    - .exercised.faults
    - .mode
    - .history
    - .findings
    - .faults
    - .statistics
    - .statistics.ok
    - .statistics.failed
    - .statistics.unknown
    - .repeats
    - .repeats.failed
    - .repeats.runs
    - .assumptions
    - .next_steps
    - .statistics.messages_per_operation
    - .statistics.latency_ms
    - .statistics.latency_ms.p50
    - .statistics.latency_ms.p99
    - .replay
    - .replay.seed
    - .replay.faults
    - .replay.simulation
    - .replay.simulation.schedules
    - .replay.simulation.faults
    - .evidence
    - .evidence[].kind
    - .evidence[].claim
    - .evidence[].method
    - .evidence[].result
    - .references
    - .reproduce
    - .exercised.runs
    - .findings[].kind
    - .findings[].blame
    - .findings[].text
    - .findings[].operation
    - .findings[].nodes
    - .findings[].log_lines
    - .steps
    - .scenario
    - .scenario.nodes
    - .scenario.latency_ms
    - .scenario.latency_distribution
    - .scenario.seed
    - .scenario.steps
    - .scenario.steps[].do
    - .scenario.steps[].count
    - .scenario.steps[].ms
    - .findings[].at_ms
    - .findings[].others
    - .replay.simulation.scenario
    - .replay.simulation.scenario.nodes
    - .replay.simulation.scenario.latency_ms
    - .replay.simulation.scenario.latency_distribution
    - .replay.simulation.scenario.seed
    - .replay.simulation.scenario.steps
    - .replay.simulation.scenario.steps[].do
    - .replay.simulation.scenario.steps[].count
    - .replay.simulation.scenario.steps[].ms
  calls:
    1dc77cf2: ____ ______8B ______8B
    07c556f2: j___AAAC j___f_wD j___f_wD
    bcce502e: B_j_AAD8_wM ______z9__8f ______z9__8f
tune_timeouts:
  paths:
    - .summary
    - .recommended
    - .recommended.source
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
    959917f4: ____Hw ________Pw ________Pw
    0ecd7024: ___7Hw ___7____Nw ___7____Nw
    ee64453f: __87 __974P9_EA __974P9_EA
    dbfbb04b: ___7 ___74P__Nw ___74P__Nw
    81afd4d6: __8_ __9_4P9_EA __9_4P9_EA
