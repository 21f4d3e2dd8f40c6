analyze_consistency:
  paths:
    - .summary
    - .verdict
    - .basis
    - .guarantees
    - .guarantees_without_faults
    - .violates
    - .violates[].models
    - .violates[].because
    - .violates[].needs_fault
    - .violates[].history
    - .pacelc
    - .staleness
    - .staleness.p_consistent_at_0
    - .latency_ms
    - .latency_ms.read
    - .latency_ms.read.p50
    - .latency_ms.read.p99
    - .latency_ms.write
    - .latency_ms.write.p50
    - .latency_ms.write.p99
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
    - .references
    - .assumptions
    - .next_steps
    - .exercised
    - .exercised.consistency_models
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
    - .next_calls
    - .next_calls[].purpose
    - .next_calls[].tool
    - .next_calls[].arguments
    - .next_calls[].arguments.replication
    - .next_calls[].arguments.write_quorum
    - .next_calls[].arguments.read_quorum
    - .next_calls[].arguments.read_repair
    - .next_calls[].arguments.versions
    - .next_calls[].arguments.replicas
    - .next_calls[].arguments.required
    - .evidence
    - .evidence[].kind
    - .evidence[].claim
    - .evidence[].method
    - .evidence[].result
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
    - .next_calls[].arguments.reads
    - .generic_fields
    - .premises
    - .premises[].url
    - .premises[].text
    - .premises[].versions
    - .premises[].verified
    - .next_calls[].arguments.system
    - .next_calls[].arguments.settings
    - .next_calls[].arguments.settings.num_sync
    - .next_calls[].arguments.settings.synchronous_commit
  calls:
    "25508750": LwAAwAcAAAAAADA PwAAwAcAAA8IQPAD PwAAwAcAAA8IQPAD
    b98e264f: _____wE ____________fw _____________wM
    a011c7db: 7____yFz _________z_-fwQ _________z_-_wc
    0d7673c3: LwTw_wc PwTw_wcAAAAIfw PwTw_wcAAAAIfw
    5189c3f3: KQQAwAE OQQAwAEAAAAIfw OQQAwAEAAAAIfw
    a8a389b9: -R8AwAEAAAAAADg -f8PwPn__wD4f_gB -f8PwPn__wD4__sB
    cd3723ff: 7____iFzAAAAADg _____v___wD4f_gB _____v___wD4__sB
    0ec85fdb: _wfwzwEAAAAAADA _wfwzwcAAA_-f_Af _wfwzwcAAA_-f_Af
    7a20b90f: LwAAwAcAAAAAADA PwAAwAcAAA8IQPAD PwAAwAcAAA8IQPAD
    4afa7b72: LwAAwAcAAAAAADA PwAAwAcAAA8IQPAD PwAAwAcAAA8IQPAD
    aab3bbb1: LwAAwAcAAAAAADA PwAAwAcAAA8IQPAD PwAAwAcAAA8IQPAD
    ed707356: LwTw_gcAAAAAADA P_z__v___wD4f_gB P_z__v___wD4__sB
    ff2f2078: 6R8AwCFzAAAAADg -f8PwPn__wD4__sB -f8PwPn__wD4__sB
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
    - .read_quorums
    - .read_quorums.expression
    - .read_quorums.count
    - .read_quorums.smallest
    - .read_quorums.minimal
    - .write_quorums
    - .write_quorums.expression
    - .write_quorums.count
    - .write_quorums.smallest
    - .write_quorums.minimal
    - .intersection
    - .intersection.read_write
    - .intersection.read_write.holds
    - .intersection.read_write.required
    - .intersection.read_write.smallest
    - .intersection.write_write
    - .intersection.write_write.holds
    - .intersection.write_write.required
    - .intersection.write_write.smallest
    - .intersection.write_write.counterexample
    - .intersection.write_write.counterexample.left
    - .intersection.write_write.counterexample.right
    - .intersection.write_write.counterexample.common
    - .resilience
    - .resilience.read
    - .resilience.write
    - .resilience.overall
    - .resilience.fatal
    - .strategy
    - .strategy.objective
    - .strategy.value
    - .strategy.exact
    - .strategy.load
    - .strategy.network_load
    - .strategy.capacity
    - .strategy.reads
    - .strategy.reads[].quorum
    - .strategy.reads[].probability
    - .strategy.writes
    - .strategy.writes[].quorum
    - .strategy.writes[].probability
    - .strategy.node_load
    - .strategy.node_load[].node
    - .strategy.node_load[].load
    - .assumptions
    - .references
    - .references[].id
    - .next_steps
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
    - .resilience.zones
    - .resilience.fatal_zones
    - .availability
    - .availability.read
    - .availability.write
    - .availability.both
    - .availability.unavailability
    - .availability.unavailability.read
    - .availability.unavailability.write
    - .availability.unavailability.both
    - .availability.downtime_seconds_per_year
    - .availability.downtime_seconds_per_year.read
    - .availability.downtime_seconds_per_year.write
    - .availability.downtime_seconds_per_year.both
    - .checks.survives_zone_loss
    - .availability.exact
    - .now
    - .now.down
    - .now.reads
    - .now.writes
    - .now.further_failures
    - .membership
    - .membership.one_step_is_safe
    - .membership.rule
    - .premises
    - .premises[].url
    - .checks.safe_in_one_step
    - .checks.available_now
    - .membership.joint_quorum
    - .premises[].text
    - .premises[].versions
    - .premises[].verified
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
    - .checks.keeps_acknowledged_writes
    - .now.may_lose_writes
    - .now.up_to_date_copy
    - .run
    - .run.id
    - .run.uri
  calls:
    "16250802": _1v_AD8C4AEAAAAAAAAAAADAAQ ____D_________8AAAAAAADAAQ ____D_________8AAAAAAADAAQ
    "66345140": _1v7AD8C4AMAAAAAAwAAACA ____D_________8AAwAAACA ____D_________8AAwAAACA
    "81667139": _1t7AD8CYAsAAAAAAwAAAyA __9_B___f_v3_4MAAwAA4z4E __9_B___f_v3_4MAAwAA4z4E
    3189152d: _________wE ______________8 ______________8
    35bac551: x3v_AD8D4AEAAAAP ________________ ________________
    3ae26fad: _9_7AD8D4AEAAAAA_z8 ____D_________8A__8 ____D_________8A__8
    4abf3d13: x1v7AD8C4AEAAAAAAAD_Aw ____D________78AAAD__wE ____D________78AAAD__wE
    e8f96c93: x1v7Dz8CYAEAAAAPAAAAAw ____D___f____4P_AAAA4x4 ____D___f____4P_AAAA4x4
    6836b91a: _1v7AD8C4AMAAAAAA0A ____D_________8AA0A ____D_________8AA0A
    4dad3d42: _1v7AD8C4AEAAAAAAw ____D_________8AA0A ____D_________8AA0A
    "469406e1": _1v7AD8C4AMAAAAAf1U ____D_________8A__8 ____D_________8A__8
    f3f48a05: _1v7AD8C4AEAAAAAfxU ____D_________8A__8 ____D_________8A__8
    5456304b: _1v7AD8C4AsAAAAAfBU ____D_________8A_L8 ____D_________8A_L8
    f3915a92: _1v7AD8C4AE ____D_________8 ____D_________8
    ee613b6b: x1v_AD8D4AEAAAAP ________________ ________________
    c4bd6012: __v7_z8D4AMAAAAA_38 ______________8A__8 ______________8A__8
    2a1e817e: _9_7AD8D4AEAAAAAAw ____D_________8AA0A ____D_________8AA0A
    0123e2f0: _9v7AD8D4AE ____D_________8 ____D_________8
    648ac99f: _1v7AD8C4AMAAAAAAADgBA ____D________78AAADgFMEB ____D________78AAADgFMEB
    c026d3e4: _1v7AD8C4AEAAAAAAADg ____D________78AAADgFAE ____D________78AAADgFAE
    80ead622: _1v7AD8C4AEP ____D_________8AAAAAAAAC ____D_________8AAAAAAAAC
    6f5ef1c5: x3v_Dz8D4AEAAAAP ____D___________ ____D___________
    0b07522d: _9_7AD8D4AE ____D_________8 ____D_________8
    52fa361c: _1v7AD8CYAMAAAAAAwAAAyA ____D___f____4MAAwAA4z4 ____D___f____4MAAwAA4z4
    246ccf24: _1v7AD8CYAsAAAAAAwAfAyA ____D___f____4MAAwAf6z4E ____D___f____4MAAwAf6z4E
    587eca39: _1v7AD8CYAMAAAAAAwAAAyA ____D___f____4MAAwAA4z4 ____D___f____4MAAwAA4z4
    7fec0842: _1t7AD8CYAEAAAAAAAAAAw __9_B___f_v3_4MAAAAA4x4 __9_B___f_v3_4MAAAAA4x4
    4715833b: _1t7AD8CYAEAAAAAAwAAAx4 __9_B___f_v3_4MAAwAA4z4 __9_B___f_v3_4MAAwAA4z4
    91337a04: _1v7AD8CYAEAAAAAAAAAAw ____D___f____4MAAAAA4x4 ____D___f____4MAAAAA4x4
    a6a7c2ad: _1v7AD8CYAsAAAAAAwAfAyA ____D___f____4MAAwAf6z4E ____D___f____4MAAwAf6z4E
    14e63d1e: _1v7AD8CYAMAAAAAAwAAAyA ____D___f____4MAAwAA4z4 ____D___f____4MAAwAA4z4
    a3347587: _1t7AD8CYAsAAAAAAAAAAw __9_B___f_v3_4MAAAAA4x4E __9_B___f_v3_4MAAAAA4x4E
    97e50bb1: _1t7AD8CYAsAAAAAAwAfAz4E __9_B___f_v3_4MAAwAf6z4E __9_B___f_v3_4MAAwAf6z4E
    37bc9226: _1t7AD8CYAsAAAAAAwAAAz4E __9_B___f_v3_4MAAwAA4z4E __9_B___f_v3_4MAAwAA4z4E
    583198ce: x1v7AD8CYAEAAAAPAAAAAw ________f____4P_AAAA4x4 ________f____4P_AAAA4x4
    f17b7901: _1v7AD8CYAcAAAAPAwAfAz4Y ________f____4P_AwAf6z4Y ________f____4P_AwAf6z4Y
    5ba39772: x1v7AD8CYAEAAAAPAwAAAx4E ________f____4P_AwAA4z4E ________f____4P_AwAA4z4E
    33270d88: x1t7AD8CYAEAAAAAAwAfAwAg __9_B___f_v3_4MAAwAf6z4s __9_B___f_v3_4MAAwAf6z4s
    997c0c6a: _1t7AD8CYAMAAAAAAwAAAyA __9_B___f_v3_4MAAwAA4z4 __9_B___f_v3_4MAAwAA4z4
    3c4f03b2: _1v7AD8CYAMAAAAAAwAAAyA ____D___f____4MAAwAA4z4 ____D___f____4MAAwAA4z4
    92da0875: _1t7AD8CYAsAAAAAAAAAAw __9_B___f_v3_4MAAAAA4x4E __9_B___f_v3_4MAAAAA4x4E
    67879cdb: _1t7AD8CYAsAAAAAAwAAAz4E __9_B___f_v3_4MAAwAA4z4E __9_B___f_v3_4MAAwAA4z4E
    045b247b: _1t7AD8CYAMAAAAAAwAAAyA __9_B___f_v3_4MAAwAA4z4 __9_B___f_v3_4MAAwAA4z4
    b7100567: _1t7AD8CYAEAAAAAAwAAAx4 __9_B___f_v3_4MAAwAA4z4 __9_B___f_v3_4MAAwAA4z4
    afa93300: _1t7AD8CYAMAAAAAAwAfAz4Y __9_B___f_v3_4MAAwAf6z4Y __9_B___f_v3_4MAAwAf6z4Y
    868e8dd7: _1v7AD8CYAMAAAAAAwAAAyA ____D___f____4MAAwAA4z4 ____D___f____4MAAwAA4z4
    47ee3d1a: _1v7AD8CYAsAAAAAAAAAAw ____D___f____4MAAAAA4x4E ____D___f____4MAAAAA4x4E
    45a4d04a: _1v7AD8CYAsAAAAAAwAAAyA ____D___f____4MAAwAA4z4E ____D___f____4MAAwAA4z4E
    3cca206a: _1t7AD8CYAEAAAAAAAAAAw __9_B___f_v3_4MAAAAA4x4 __9_B___f_v3_4MAAAAA4x4
    871fc8ee: _1t7AD8CYAMAAAAAAwAAAz4 __9_B___f_v3_4MAAwAA4z4 __9_B___f_v3_4MAAwAA4z4
    7c158e1c: _1t7AD8CYAsAAAAAAwAAAz4E __9_B___f_v3_4MAAwAA4z4E __9_B___f_v3_4MAAwAA4z4E
    1f156ba6: _1t7AD8CYAsAAAAAAwAAAyA __9_B___f_v3_4MAAwAA4z4E __9_B___f_v3_4MAAwAA4z4E
    41085f5b: _1t7AD8CYAMAAAAAAwAAAyA __9_B___f_v3_4MAAwAA4z4 __9_B___f_v3_4MAAwAA4z4
    352f9d4e: _1t7AD8CYAEAAAAAAAAAAw __9_B___f_v3_4MAAAAA4x4 __9_B___f_v3_4MAAAAA4x4
    1940eb34: _1t7AD8CYAMAAAAAAwAAAz4 __9_B___f_v3_4MAAwAA4z4 __9_B___f_v3_4MAAwAA4z4
    f014d1c1: x1t7AD8CYAEAAAAAAAAAAw __9_B___f_v3_4MAAAAA4x4I __9_B___f_v3_4MAAAAA4x4I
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
    - .incomplete
    - .premises
    - .premises[].url
    - .assumptions
    - .references
    - .next_steps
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
    - .unread
    - .premises[].text
    - .premises[].versions
    - .premises[].verified
    - .evidence
    - .reproduce
    - .checks.survives_down
    - .at_risk[].group
    - .at_risk[].risk
    - .if_down
    - .if_down.outcome
    - .if_down.groups
    - .if_down.example
    - .checks.survives_node_loss
    - .restart
    - .restart.batch_count
    - .restart.proven_minimal
    - .restart.batches
    - .now.further_failures
    - .nodes[].host
    - .restart.blocked
  calls:
    ee621031: __8D ______8 ______8
    8503ea87: 3_8DCAB_ 3_____1_ 3_____1_
    a4264324: 3-8DCACGDw 3_____2Gfw 3_____2Gfw
    ad5aa6ec: x-8fAAAADw 3_____8APw 3_____8APw
    6a3fa751: 3-8fAACADw 3_____-APw 3_____-APw
    33815a3c: x-8fAAAADw 3_____8AHw 3_____8AHw
    417b5ef2: 3-8fAACADw 3_____-AHw 3_____-AHw
    43e4c66f: B-AfEAAADw 3_____0APw 3_____0APw
    076778f3: H-AfEACADw 3_____2APw 3_____2APw
    150f61ae: x-8fGAAGDw 3_____0Gfw 3_____0Gfw
    70ecd283: 3-8DGACGDw 3_____2Gfw 3_____2Gfw
    de921e41: x-8fAAAADw 3_____0APw 3_____0APw
    aad00865: 3-8fAACADw 3_____2APw 3_____2APw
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
    - .references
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
    "46216939": _wEA-AcAAAAA_n8 _wEA-H8BgP8f_n8 _wEA-H8BgP8f_n8
    b3079870: ____fw __________8f __________8f
    de2ac199: _x--fwAAAAAg _x--_3-GgP__AQ _x--_3-GgP__AQ
    07f0ec6d: _wEA-AcAAAAAMHg _wGA__8BgP8fMHg _wGA__8BgP8fMHg
    10be89b0: _wGA_wc _w-A_38CgP9fAQ _w-A_38CgP9fAQ
    876ba24b: _x--fwAAAAAgAIA _x--_3-GgP9_AYA _x--_3-GgP9_AYA
    b0fbdd97: _wGA_wc _wGA_38AgP9fAQ _wGA_38AgP9fAQ
    2093aff0: __-_fw __-_______8f __-_______8f
    76772b9d: ____fw __________8f __________8f
    215e2f26: _wGA_wc _wGA__8AgP8f _wGA__8AgP8f
    7942b082: __-_fw __-__3____8f __-__3____8f
    39ee51c1: _wEA-Ac _wGA_38BgP8f _wGA_38BgP8f
    f5129064: _x--fwAAAAAg _x--__-GgP__AQ _x--__-GgP__AQ
check_model:
  paths:
    - .summary
    - .verdict
    - .basis
    - .properties
    - .properties[].name
    - .properties[].status
    - .counterexample
    - .counterexample.property
    - .counterexample.shortest
    - .counterexample.length
    - .counterexample.decisive
    - .states
    - .states.unique
    - .states.depth
    - .exhaustive
    - .references
    - .assumptions
    - .next_steps
    - .exercised
    - .exercised.states
    - .exercised.properties
    - .subject
    - .states.generated
    - .states.frontier
    - .states.bytes
    - .bounds
    - .reductions
    - .expected_collisions
    - .properties[].kind
    - .properties[].statement
    - .properties[].text
    - .properties[].steps
    - .counterexample.values
    - .counterexample.steps
    - .counterexample.steps[].text
    - .counterexample.steps[].changes
    - .counterexample.diagram
    - .counterexample.replay
    - .evidence
    - .evidence[].kind
    - .evidence[].claim
    - .evidence[].method
    - .evidence[].result
    - .references[].id
    - .references[].title
    - .references[].authors
    - .references[].year
    - .references[].venue
    - .references[].url
    - .references[].doi
    - .reproduce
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
    - .next_calls
    - .next_calls[].purpose
    - .next_calls[].tool
    - .next_calls[].arguments
    - .next_calls[].arguments.continue
  calls:
    315d6d0a: __8D ________Bw ________Bw
    1f800972: P_gfAgAA-AM P_j_P8AH_H8 P_j_P8AH_H8
    fabdf6b7: __8D _____98HBIA _____98HBIA
    a27a8295: P_gfAgAAAAB_ P_j_P8AHBAB_ P_j_P8AHBAB_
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
    - .references
    - .assumptions
    - .next_steps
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
    - .next_calls
    - .next_calls[].purpose
    - .next_calls[].tool
    - .next_calls[].arguments
    - .next_calls[].arguments.continue
    - .next_calls[].arguments.max_states
    - .next_calls[].arguments.time_limit_ms
    - .checkpoint
  calls:
    d662f0f7: ____AQ ______8 ______8
    f7e6306b: BwDAAwD_ BwDAA4T_ BwDAA4T_
    b9e88236: _wDADwAAAQ _wDA__8AAQ _wDA__8AAQ
    fa02f40d: ___fAQAAfg ___f__8Afg ___f__8Afg
    3d11ad05: _x_8AQAAgA _x_8__8AgA _x_8__8AgA
    7ffcbdeb: BwDAAwAAAAE BwDAA4QAAAE BwDAA4QAAAE
    844d1c83: ___fAQAAIB4 ___f__8AIB4 ___f__8AIB4
    8083927e: hwPAAwAAAWA hwPA4_8AAeB_ hwPA4_8AAeB_
    9e5f0977: BwDAAQAAAACA__8_ BwDAB_wAAACA____Hw BwDAB_wAAACA____Hw
    e9827820: BwDAAQAAAQCA__8Hfw BwDAB_wAAQCA___H_wE BwDAB_wAAQCA___H_wE
    fe0627dd: _wPADwAAAAEAAAAAAP4 _wPA__8AAIE_AAAAAP4B _wPA__8AAIE_AAAAAP4B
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
    - .warnings[].rule
    - .warnings[].message
    - .idempotency
    - .idempotency.required
    - .idempotency.key
    - .idempotency.window_s
    - .idempotency.needed_window_s
    - .idempotency.earliest_duplicate_ms
    - .idempotency.in_flight
    - .success_probability
    - .amplification
    - .amplification.usual
    - .amplification.outage
    - .amplification.all_layers
    - .longest_call_ms
    - .references
    - .assumptions
    - .next_steps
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
    - .references[].id
    - .references[].title
    - .references[].authors
    - .references[].year
    - .references[].venue
    - .references[].url
    - .references[].doi
    - .reproduce
    - .policy.attempt_timeout_ms
    - .policy.deadline_ms
    - .policy.retry_budget
  calls:
    1ed31237: ____Aw ____________fw ____________fw
    019cc4e6: gb-___7gDw g7-___7v____fw g7-___7v____fw
    a75a6296: _7-_Aw _7-____v____fw _7-____v____fw
    5107bbb3: gQ--_wM g7-____v____fw g7-____v____fw
    183b670a: __z_Aw __z_________fw __z_________fw
    975164fc: _w_-Aw _____________wE _____________wE
    f1bc538b: gb-___7g__ADAAI g7-___7v____fwI g7-___7v____fwI
    f65abcef: _wz-Aw __z_________fw __z_________fw
    c592dbd8: _7y_Aw _7y____v____fw _7y____v____fw
    bbe555f1: _w--Aw _7-____v____fw _7-____v____fw
    f88a1b39: _w_-Aw _______v_____w _______v_____w
interpret_logs:
  paths:
    - .summary
    - .digest
    - .digest[].trend
    - .digest[].first
    - .digest[].count
    - .digest[].nodes
    - .digest[].at
    - .digest[].excerpt
    - .findings
    - .findings[].mode
    - .findings[].confidence
    - .findings[].certainty
    - .findings[].root_cause
    - .findings[].nodes
    - .findings[].evidence
    - .findings[].evidence[].source
    - .findings[].evidence[].line
    - .findings[].evidence[].excerpt
    - .outages
    - .outages[].start_s
    - .outages[].started_at
    - .outages[].length_s
    - .outages[].min_length_s
    - .outages[].max_length_s
    - .outages[].trigger
    - .outages[].node
    - .outages[].leader_before
    - .outages[].leader_after
    - .outages[].basis
    - .outages[].scope
    - .outages[].missing
    - .key_lines
    - .key_lines[].line
    - .key_lines[].means
    - .coverage
    - .coverage.lines
    - .coverage.recognized
    - .assumptions
    - .references
    - .next_steps
    - .digest[].rank
    - .digest[].also
    - .digest[].also[].count
    - .digest[].also[].excerpt
    - .digest[].other_messages
    - .key_lines[].source
    - .key_lines[].excerpt
    - .key_lines[].time
    - .key_lines[].nodes
    - .key_lines[].count
    - .key_lines[].weight
    - .findings[].from
    - .findings[].consequences
    - .findings[].would_decide
    - .findings[].resolution
    - .findings[].recovery
    - .outages[].evidence
    - .outages[].evidence[].source
    - .outages[].evidence[].line
    - .outages[].evidence[].excerpt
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
    - .reproduce
    - .coverage.sources[].from
    - .coverage.sources[].until
    - .next_calls
    - .next_calls[].purpose
    - .next_calls[].tool
    - .next_calls[].arguments
    - .next_calls[].arguments.system
    - .next_calls[].arguments.scenario
    - .digest[].last
    - .timeline_omits
    - .timeline_omits.elections
    - .timeline_omits.other_events
    - .findings[].until
    - .leaders[].until
  calls:
    66f625c3: ______8 ______________8B ______________8H
    54ea4dc1: 9_8DgP8AgA 9_8DgP9h1_Dv___5AQ 9_8DgP9h1_Dv___5AQ
    5affdcaf: __8DgP8AgA __8DgP_h3_D____5AQ __8DgP_h3_D_____AQ
    7002eb3b: ______9ughAAAAAAHg ________3____v_5Yw ________3_______Yw
plan_partitions:
  paths:
    - .summary
    - .lookups
    - .lookups[].key
    - .lookups[].node
    - .assumptions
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
    9e76e04a: _w ____Pw ____Pw
    dbbf1f0d: twAAQA twD44A twD44A
    b67dba8f: twAAAAE twD4IAM twD4IAM
    d1b39e78: twAAAAE twD4IAU twD4IAU
    33b350dc: 8_0DAAg 8__7Pwg 8__7Pwg
    77e1ca2e: 8-EDAPB_ 8__7P_B_ 8__7P_B_
    b8e7bbb5: s_0HAACADw s___IBCADw s___IBCADw
    28ab5c1e: s-AHAAAA8A s___IAAA8A s___IAAA8A
    af952594: s-AHAAAAAP8D s___IAAAAP8D s___IAAAAP8D
    ffcffd0f: vwAAQA v___4A v___4A
    8532654f: sw swD4IA swD4IA
    67abd8a1: 8_0DABA 8__7PxA 8__7PxA
    f74eb37d: _w ____Pw ____Pw
    5ba5a027: _wAAAOAD ____P-ADBwAE ____P-ADBwAE
    c19f78cb: 9wAAAAAAAAAY 9wD4PwAAAAAY 9wD4PwAAAAAY
    d31f4956: 9wAAAAAAAAAo 9wD4PwAAAAAo 9wD4PwAAAAAo
    4d57f3b8: 9wAAAAAAAABI 9wD4PwAAAABI 9wD4PwAAAABI
    5686ee1d: twAAAAI twD4IAI twD4IAI
    06e08d24: s-ADAOAD s__7IOAD s__7IOAD
    5f1e31c7: s-ADAOAD s__7IOAD s__7IOAD
    0d8e18f8: s-ADAOADAACAAQ s__7IOADAACAAQ s__7IOADAACAAQ
    3f607670: twAAAAAAAAAAAg twD4IAAAAAAAAg twD4IAAAAAAAAg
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
    - .steps[].continue_if_unverified
    - .steps[].danger
    - .steps[].verify.wait_seconds
    - .steps[].stop_if_verified
    - .steps[].sets
    - .steps[].loses
    - .references
    - .premises
    - .premises[].url
    - .assumptions
    - .next_steps
    - .scenario
    - .premises[].text
    - .premises[].versions
    - .premises[].verified
    - .evidence
    - .evidence[].kind
    - .evidence[].claim
    - .evidence[].method
    - .evidence[].result
    - .references[].id
    - .references[].title
    - .references[].authors
    - .references[].year
    - .references[].venue
    - .references[].url
    - .reproduce
    - .steps[].versions
    - .outline
    - .steps[].skip_if
  calls:
    82a4fca2: ____AQ ______8B ______8B
    1dc244b6: ____AQAC ______8D ______8D
    7dad9705: _x_xAQ _5_x__8B _5_x__8B
    0a198428: _7_xAQ _7_x__8B _7_x__8B
    "9e209002": PwCQAQAE PwCQIwAF PwCQIwAF
    b6b3d442: _7_wAQ _7_w__8B _7_w__8B
    3e3a6f59: _7_xAQAC _7_x__8D _7_x__8D
    db9478ee: ___zAQ ___z__8B ___z__8B
    83cd3bb1: ___9AQAI ___9__8J ___9__8J
    f52747bc: ___7AQAC ___7__8D ___7__8D
    e290f7de: ___7AQ ___7__8B ___7__8B
    9fe4c582: ___7AQ ___7__8B ___7__8B
    "06733936": ___7AQAI ___7__8J ___7__8J
    f8319ac3: ___7AQAI ___7__8J ___7__8J
    381212d7: _7_xAQ _7_x__8B _7_x__8B
    a5b3ce55: ____AQ ______8B ______8B
    69ecc790: PwCQAQAE PwCQIwAF PwCQIwAF
plan_transaction:
  paths:
    - .summary
    - .pattern
    - .pattern_condition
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
    - .crash_matrix[].ends
    - .crash_matrix[].recovery
    - .crash_matrix[].condition
    - .alternatives
    - .alternatives[].pattern
    - .alternatives[].why_not
    - .references
    - .assumptions
    - .next_steps
    - .plan
    - .plan[].step
    - .plan[].participant
    - .plan[].kind
    - .plan[].action
    - .plan[].compensation
    - .plan[].timeout_ms
    - .plan[].max_attempts
    - .plan[].idempotency_key
    - .plan[].condition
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
    - .references[].id
    - .references[].title
    - .references[].authors
    - .references[].year
    - .references[].venue
    - .references[].doi
    - .reproduce
    - .definitions[].target
    - .definitions[].format
    - .definitions[].content
    - .definitions[].validated_by
    - .definitions[].warnings
  calls:
    8d02779f: ____Dw _________w _________w
    27de7c1a: -__ADw -__B_xX8gQ -__B_xX8gQ
    84a9782f: -__ADw -__f_9X_vx8 -__f_9X_vx8
    337117db: -__ADwAEAB8 -__f_9___x8 -__f_9___x8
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
    - .references
    - .assumptions
    - .next_steps
    - .siblings[].value
    - .evidence
    - .evidence[].kind
    - .evidence[].claim
    - .evidence[].method
    - .evidence[].result
    - .references[].id
    - .references[].title
    - .references[].authors
    - .references[].year
    - .references[].venue
    - .references[].url
    - .references[].doi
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
    131ee8a6: ____ _____z8 _____z8
    1e56cd16: wQfgAMAf wQfg_v8f wQfg_v8f
    1665f88b: J4DpAADgBw J4Dv_jfgHw J4Dv_jfgHw
    822e2adc: wQfgAMAf4A wQfg_v8f4A wQfg_v8f4A
    76f890bf: J4DnAACABw J4Dv_jeAFw J4Dv_jeAFw
    847763ab: ___g ___v_y8 ___v_y8
    3c982f51: _3_gAABg _____z9gCA _____z9gCA
    44f447ae: J4DpAADgAP8 J4Dv_jfgGP8f J4Dv_jfgGP8f
    ea2dafb4: J4DpAADgACTg J4Dv_jfgGCTgAQ J4Dv_jfgGCTgAQ
    3b1fe298: _3_g _____z8 _____z8
    9e80e40a: J4DpAACAAw J4Dv_jeAEw J4Dv_jeAEw
review_solution:
  paths:
    - .summary
    - .verdict
    - .basis
    - .exercised
    - .exercised.claims
    - .valid
    - .violations
    - .claims_checked
    - .claims
    - .not_checked
    - .not_checked[].path
    - .not_checked[].text
    - .references
    - .assumptions
    - .next_steps
    - .evidence
    - .evidence[].kind
    - .evidence[].claim
    - .evidence[].method
    - .evidence[].result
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
    8ca89967: _38 ____Bw ____Bw
    6252d89c: 538AeA _____wM _____wM
    ae61101e: 538AeA ____fw ____fw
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
    - .counterexample
    - .counterexample.property
    - .counterexample.seed
    - .counterexample.values
    - .counterexample.explanation
    - .counterexample.minimal
    - .references
    - .assumptions
    - .next_steps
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
    - .invariants[].first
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
    - .counterexample.faults
    - .counterexample.reduced
    - .counterexample.replay
    - .messages_expected
    - .hash
    - .next_calls
    - .evidence
    - .evidence[].kind
    - .evidence[].claim
    - .evidence[].method
    - .evidence[].result
    - .references[].id
    - .references[].title
    - .references[].authors
    - .references[].year
    - .references[].venue
    - .references[].doi
    - .reproduce
    - .outages
    - .outages[].start_s
    - .outages[].ongoing
    - .outages[].trigger
    - .outages[].node
    - .outages[].leader_before
    - .outages[].lost_writes
    - .outages[].share_of_runs
    - .outages[].leader_lost
    - .metrics.bytes_per_op
    - .next_calls[].purpose
    - .next_calls[].tool
    - .next_calls[].arguments
    - .next_calls[].arguments.protocol
    - .next_calls[].arguments.variant
    - .next_calls[].arguments.nodes
    - .next_calls[].arguments.settings
    - .next_calls[].arguments.settings.mode
    - .next_calls[].arguments.runs
    - .next_calls[].arguments.scenario
    - .references[].url
    - .exercised.given_states
    - .given
    - .given.chosen
    - .given.proposals
    - .given.electable
    - .given.entries
    - .given.repair
    - .premises
    - .premises[].url
    - .premises[].text
    - .premises[].versions
    - .premises[].verified
    - .next_calls[].arguments.system
    - .next_calls[].arguments.settings.tick_ms
    - .next_calls[].arguments.settings.init_limit
    - .next_calls[].arguments.settings.sync_limit
    - .next_calls[].arguments.settings.connections
    - .outages[].length_s
    - .outages[].min_length_s
    - .outages[].max_length_s
    - .outages[].leader_after
    - .calibrated_on
    - .next_calls[].arguments.settings.election_timeout_min_ms
    - .next_calls[].arguments.settings.election_timeout_max_ms
    - .next_calls[].arguments.settings.heartbeat_ms
    - .next_calls[].arguments.settings.warm_start
    - .next_calls[].arguments.settings.timers
  calls:
    "8224e360": _____38 ______________8H ______________8H
    654d0aef: ____P_AHAAAAAAD4Dw ____P_D_-___8f___38 ____P_D_-___8f___38
    37c4e4f1: _x84HvAHAAAAQAB472c _x84HvD_BwD88f9_7-c _x84HvD_BwD88f9_7-c
    8bd5244c: BwAAAPAHAAAAAAAAAAAP _x8AAvD_BwD84f8HAIAP _x8AAvD_BwD84f8HAIAP
    76f17d08: BwAAAPAHAAAAAAAAAAAz _x8AHvD_AwD88f8HAIBz _x8AHvD_AwD88f8HAIBz
    9f5533cd: ____I_AHAAAAAAAAAACAAQ ____I_D_-___8f8H8O-A_wE ____I_D_-___8f8H8O-A_wE
    1fc36941: __8_IvAHAAAAAAAAAACAAQ __8_IvD_-x_84f8H8OeAHw __8_IvD_-x_84f8H8OeAHw
    95760cb7: DwAAAPABAAAAQAAA4AAAEA BwAAAOABAAAAQAAE4AAAEA BwAAAOABAAAAQAAE4AAAEA
    57c02a1a: DwAAAPABAAAAQAAA4AAAEA BwAAAOABAAAAQAAE4AAAEA BwAAAOABAAAAQAAE4AAAEA
    817e2fbe: BwAAAPAHAAAAAAAAAAAz _x_AH_D_A-D_8f8HAIBz _x_AH_D_A-D_8f8HAIBz
    76c06d1c: BwAAAPAHAAAAAAAAAAAO __8_IvD_-x_84f8HEIAO __8_IvD_-x_84f8HEIAO
    1b9a2590: ____P_AHAAAAAADYDwCAAT4 ____P_D_-___8f_f_--AH_4H ____P_D_-___8f_f_--AH_4H
    22a1cacb: _____38AAAAAAADYDwCAAT4 _______________fD4CADz4 _______________fD4CADz4
    41cac81a: _____38AAAAAAADYDwCAAT4 _______________fDwCADz4 _______________fDwCADz4
solve_problem:
  paths:
    - .summary
    - .protocol
    - .configuration
    - .configuration.nodes
    - .configuration.failure_tolerance
    - .configuration.quorum_size
    - .configuration.gossip_interval_ms
    - .correctness_proof
    - .failure_scenarios
    - .failure_scenarios[].scenario
    - .failure_scenarios[].behavior
    - .failure_scenarios[].recovery
    - .performance_characteristics
    - .performance_characteristics.latency
    - .performance_characteristics.throughput
    - .performance_characteristics.availability
    - .references
    - .claims
    - .claims[].kind
    - .claims[].failures
    - .assumptions
    - .next_steps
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
    - .next_calls
    - .next_calls[].purpose
    - .next_calls[].tool
    - .next_calls[].arguments
    - .next_calls[].arguments.node_count
    - .next_calls[].arguments.fault_model
    - .next_calls[].arguments.node_availability
    - .evidence
    - .evidence[].kind
    - .evidence[].claim
    - .evidence[].method
    - .evidence[].result
    - .evidence[].run
    - .references[].id
    - .references[].title
    - .references[].authors
    - .references[].year
    - .references[].venue
    - .references[].doi
    - .reproduce
    - .generic_fields
    - .premises
    - .premises[].url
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
    - .premises[].text
    - .premises[].versions
    - .premises[].verified
    - .next_calls[].arguments.system
    - .next_calls[].arguments.nodes
    - .next_calls[].arguments.scenario
    - .references[].url
    - .configuration.replicas
    - .configuration.election_timeout_min_ms
    - .configuration.election_timeout_max_ms
    - .configuration.heartbeat_interval_ms
    - .configuration.partitions
  calls:
    5edbf3a2: __8_ _________w8 _________w8
    7d60bbbd: v_8_AAAAAHA v_____-f________Hw v_____-f________Hw
    621200f5: v_8_AAAAAHA v_____-f________Ew v_____-f________Ew
    7092f00e: v_8_AAAAAHAAAAAA4AE v___f_6fD_j__v__4wE v___f_6fD_j__v__4wE
    3fe3403d: v_8_AAAAAHA v___f_6fD_j__v__Aw v___f_6fD_j__v__Aw
    2e55fa8f: v_8_AAAAAAAAAAAAwAM v________4____8_0AM v________4____8_0AM
    d5be58b4: v_8_AAAAAHA v_____-f_38AAADAHw v_____-f_38AAADAHw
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
    - .exercised.longest_schedule_answers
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
    - .never_ran
    - .assumptions
    - .references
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
    - .scenario.steps[].node
    - .scenario.steps[].key
    - .scenario.steps[].value
    - .findings[].at_ms
    - .findings[].response
    - .findings[].others
    - .replay.simulation.scenario
    - .replay.simulation.scenario.nodes
    - .replay.simulation.scenario.latency_ms
    - .replay.simulation.scenario.latency_distribution
    - .replay.simulation.scenario.seed
    - .replay.simulation.scenario.steps
    - .replay.simulation.scenario.steps[].do
    - .replay.simulation.scenario.steps[].node
    - .replay.simulation.scenario.steps[].key
    - .replay.simulation.scenario.steps[].value
  calls:
    1dc77cf2: ____Bw ______8H ______8H
    07c556f2: j_5_BwAI j_5__-MP j_5__-MP
    bcce502e: B_B_BwDw_x8 __9__-f3____Aw __9__-f3____Aw
tune_timeouts:
  paths:
    - .summary
    - .recommended
    - .recommended.source
    - .recommended.heartbeat_ms
    - .recommended.election_timeout_min_ms
    - .recommended.election_timeout_max_ms
    - .recommended.leader_lease_ms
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
    - .lease
    - .lease.safe
    - .lease.longest_safe_ms
    - .lease.tolerated_drift_ppm
    - .warnings
    - .premises
    - .premises[].url
    - .assumptions
    - .references
    - .references[].id
    - .next_steps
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
    - .premises[].text
    - .premises[].versions
    - .premises[].verified
    - .next_calls
    - .next_calls[].purpose
    - .next_calls[].tool
    - .next_calls[].arguments
    - .next_calls[].arguments.system
    - .next_calls[].arguments.protocol
    - .next_calls[].arguments.nodes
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
    - .references[].doi
    - .reproduce
  calls:
    959917f4: ____fw __________8D __________8D
    0ecd7024: ___3fw ___3____z38D ___3____z38D
    ee64453f: v_8HXw v_8H3___wAcC v_8H3___wAcC
    dbfbb04b: v_8Hfw v_8H____wH8D v_8H____wH8D
    81afd4d6: v_8PXw v_8P3___wAcC v_8P3___wAcC
