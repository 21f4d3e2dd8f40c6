arguments:
  analyze_quorum:
    node_count?: integer 1..1000
    nodes? list 1..1000:
      id: string 1..64
      votes?: integer 0..1000
      capacity?: number >0..1e15
      read_capacity?: number >0..1e15
      write_capacity?: number >0..1e15
      latency_ms?: number 0..1e9
      zone?: string 1..64
      availability?: number 0..1
      role?: string 1..64
      replica_of?: string 1..64
      host?: string 1..64
      rack?: string 1..64
      arbiterOnly?: boolean
      priority?: number 0..1000
      hidden?: boolean
      nofailover?: boolean
      learner?: boolean
      isLearner?: boolean
      voter?: boolean
      weight?: integer 0..1000
      slots?: integer 0..16384
      witness?: boolean
    system?: string 1..64
    settings?: [ { _ map ..300: [ string ..20000, number, boolean ] } ]
    sites?: [ { _ map 1..64: integer 1..1000 } ]
    down? list ..1000: string 1..64
    behind? list ..1000: string 1..64
    replication_factor?: integer 1..1000
    failure_tolerance?: integer 0..1000
    survive? list ..4: word node host zone region
    no_write_loss?: boolean = false
    fault_model?: word crash byzantine hybrid = "crash"
    byzantine_failures?: integer 0..1000
    byzantine_quorums?: word dissemination masking opaque = "dissemination"
    reads?: string 1..100000
    writes?: string 1..100000
    construction?: word majority read_one_write_all weighted_voting flexible_paxos grid maekawa_grid tree hierarchical crumbling_wall wheel projective_plane
    shape? list 1..64: integer 1..1000
    membership_change?: [ { from list 1..1000: string 1..64, to list 1..1000: string 1..64 } ]
    read_fraction?: number 0..1
    workload? list 1..64: { read_fraction: number 0..1, weight?: number >0..1e15 = 1 }
    optimize?: word load network latency = "load"
    load_limit?: number >0..1e15
    network_limit?: number >0..1e15
    latency_limit_ms?: number >0..1e15
    resilient_to?: integer 0..20 = 0
    search?: boolean = false
    minimum_resilience?: integer 0..20 = 0
    zones? list 1..1000: { id: string 1..64, availability?: number 0..1, within?: string 1..64 }
    node_availability?: number 0..1
    durability?:
      - copies: integer 1..100
        copies_needed?: integer 1..100 = 1
        mean_time_to_failure_hours: number >0..1e15
        mean_time_to_repair_hours: number >0..1e15
        repair?: word parallel serial = "parallel"
    list_limit?: integer 1..10000 = 20
    time_limit_ms?: integer 1..2147483647 = 20000
    response_format?: word brief concise detailed = "concise"
  audit_cluster:
    paths? list 1..1000: string 1..4096
    text?: string 1..900000
    zones?: [ { _ map 1..300: string 1..300 } ]
    settings?: [ { _ map ..300: [ string ..20000, number, boolean ] } ]
    down? list ..1000: string 1..300
    survive? list ..3: word node host zone
    failure_tolerance?: integer 0..1000
    no_write_loss?: boolean = false
    fully_replicated?: boolean = false
    time_limit_ms?: integer 1..2147483647 = 20000
    response_format?: word brief concise detailed = "concise"
  analyze_consistency:
    system?: string 1..64
    settings?: [ { _ map ..300: [ string ..20000, number, boolean ] } ]
    replicas?: integer 1..50 = 3
    read_quorum?: integer 1..50
    write_quorum?: integer 1..50
    replication?: word leaderless asynchronous semi_synchronous synchronous consensus = "leaderless"
    reads?: word any leader lease confirmed
    read_repair?: word none background before_answer blocking
    versions?: word wall_clock quorum
    sloppy_quorum?: boolean
    sticky_sessions?: boolean
    latency?:
      - preset?: word linkedin-ssd linkedin-disk yammer wan
        write_ms? list 2..10000: number >0..1e6
        answer_ms? list 2..10000: number >0..1e6
        response_ms? list 2..10000: number >0..1e6
        lag_ms? list 2..10000: number >0..1e6
        remote_ms?: number 0..1e6
        trials?: integer 1000..1e6
    required? list ..10: word linearizable sequential causal-memory causal-convergence causal pram writes-follow-reads monotonic-writes monotonic-reads read-your-writes
    seed?: integer 0.. = 0
    charts?: boolean = false
    include? list ..2: [ word page_html, word charts_svg ]
    response_format?: word brief concise detailed = "concise"
  run_simulation:
    protocol?: string ..60
    system?: string 1..64
    nodes?: integer 1..50
    variant?: string ..100
    settings?: [ { _ map ..300: [ string ..20000, number, boolean ] } ]
    sites?: [ { _ map 1..64: integer 1..1000 } ]
    down? list ..1000: string 1..64
    scenario?: string ..60 = "swarm"
    faults? list ..200:
      - kind: word partition crash pause slow slow-disk clock link command
        at_ms?: number 0..8.64e7 = 1000
        until_ms?: number 0..8.64e7
        nodes? list ..50: string ..60
        from? list ..50: string ..60
        direction?: word both inbound outbound = "both"
        flap_period_ms?: number 0..8.64e7
        loses_disk?: boolean = false
        torn_write?: boolean = false
        delay_ms?: number 0..60000 = 0
        clock_rate?: number 0.01..100 = 1
        jump_ms?: number -8.64e7..8.64e7 = 0
        loss_probability?: number 0..1 = 0
        duplication_probability?: number 0..1 = 0
        reordering_probability?: number 0..1 = 0
        command?: string ..60
        command_nodes? list ..50: string ..60
    workload?:
      clients?: integer 0..200 = 3
      think_ms?: number 0..60000 = 20
      rate_per_second?: number 0.01..100000
      read_fraction?: number 0..1 = 0.5
      keys?: integer 1..1000 = 3
      zipf?: number 0..5 = 0
      operations_max?: integer 0..1e6
      timeout_ms?: number 1..60000 = 1000
      attempts?: integer 1..100 = 5
    network?:
      distribution?: word constant uniform exponential normal lognormal = "uniform"
      one_way_ms?: number 0..60000 = 1
      spread_ms?: number 0..60000 = 2
      client_one_way_ms?: number 0..60000 = 1
      regions? list ..50: string ..60
      client_regions? list ..200: string ..60
      dataset?: word aws-2020 aws-2021 gcp-2020 = "aws-2020"
      loss_probability?: number 0..1 = 0
      duplication_probability?: number 0..1 = 0
      reordering_probability?: number 0..1 = 0
      reordering_ms?: number 0..60000 = 0
      fifo?: boolean = false
      bandwidth_bytes_per_ms?: number 1..1e9
      payload_bytes?: integer 0..1e7 = 256
    disk_write_min_ms?: number 0..60000 = 0
    disk_write_max_ms?: number 0..60000 = 0
    duration_ms?: number 1..8.64e7 = 10000
    settle_ms?: number 0..600000 = 5000
    runs?: integer 1..10000 = 20
    seed?: integer 0.. = 0
    replay?: string ..256000
    given_states? list ..12:
      - term: integer 0..1e9
        voted_for?: string ..60
        log list ..1000: integer 0..1e9
        commit_index?: integer 0..1000 = 0
        role?: word leader follower candidate = "follower"
        reachable?: boolean = true
      - { promised: string ..60, accepted_in?: string ..60 = "none", accepted?: integer 0..1e9 }
    include? list ..4: word space_time_svg page_html shiviz events
    time_limit_ms?: integer 1..2147483647 = 20000
    response_format?: word brief concise detailed = "concise"
  check_model:
    protocol?: string ..100
    model?: string ..100
    nodes?: integer 1..12
    variant?: string ..100
    settings?: [ { _ map ..100: [ string ..200, number, boolean ] } ]
    config?: [ { _ map ..100: [ string ..200, number, boolean ] } ]
    bounds?: &bounds
      max_term?: integer 0..20
      messages_per_link?: integer 1..20
      timeouts?: integer 0..100
      late_steps?: integer 0..100
      attempts?: integer 1..5
      max_depth?: integer 1..10000
    faults?: &faults { crashes?: integer 0..10, disk_losses?: integer 0..10, losses?: integer 0..10, partitions?: integer 0..10 }
    network?: word unordered_non_duplicating unordered_duplicating ordered = "unordered_non_duplicating"
    operations? list ..6 list ..6:
      - kind: string ..100
        key?: integer 0..1000
        value?: integer 0..1e6
        expected?: [ integer 0..1e6, "null" ]
        nodes? list ..12: string ..100
    properties? list ..20: string ..4000
    first_steps? list ..100: string ..1000
    only? list ..20: string ..100
    fairness?: word none weak strong = "weak"
    search?: word breadth_first depth_first iterative_deepening random_walk = "breadth_first"
    max_states?: integer 1..1e8
    exact?: boolean = false
    symmetry?: boolean = true
    skip_idle_deliveries?: boolean = true
    sleep_sets?: boolean = false
    full_space?: boolean = false
    walks?: integer 1..1e6 = 1000
    seed?: integer 0.. = 0
    sweep? list ..32:
      nodes?: integer 1..12
      variant?: string ..100
      settings?: [ { _ map ..100: [ string ..200, number, boolean ] } ]
      config?: [ { _ map ..100: [ string ..200, number, boolean ] } ]
      bounds?: *bounds
      faults?: *faults
    continue?: string ..100
    include? list ..2: word page_html timeline_svg
    time_limit_ms?: integer 1..2147483647 = 20000
    response_format?: word brief concise detailed = "concise"
  check_specification:
    specification?: string ..2e6
    path?: string ..4096
    modules? map ..200: string ..2e6
    module_path? list ..100: string 1..4096
    use_translation?: boolean
    constants?: [ { _ map ..200: [ string 1..4000, number, boolean ] } ]
    invariants? list ..100: string 1..4000
    properties? list ..100: string 1..4000
    config?: string ..2e6
    simulate?: boolean
    depth?: integer 1..100000
    count?: integer 1..1e9
    seed?: integer 0.. = 0
    inductive?: string 1..4000
    evaluate? list 1..100: string 1..4000
    export?: word itf json cover
    graph?: word json dot
    mutate?: boolean
    trace? list 1..100: string ..2e6
    unlogged_actions? list 1..100: string ..200
    max_unlogged_steps?: integer 0..1e6
    env?: [ { _ map ..200: string ..4096 } ]
    depth_first?: boolean
    constraints? list ..100: string 1..4000
    symmetry?: string 1..4000
    check_deadlock?: boolean
    parse_only?: boolean
    full_space?: boolean
    max_states?: integer 1..1.4e9 = 1400000000
    max_memory_mb?: integer 1..16777216 = 1500
    workers?: integer 1..256
    continue?: string ..200
    include? list ..4: word diagram timeline_svg page_html tlc_error
    time_limit_ms?: integer 1..2147483647 = 20000
    response_format?: word brief concise detailed = "concise"
  check_history:
    history?: string 1..4e6
    path?: string 1..4096
    format?: word jepsen_edn jepsen_log event_json operation_json register_text awdit_text plume_text session_text dbcop etcd_report table
    model?: word register cas-register kv multi-register counter set fifo-queue unordered-queue stack mutex bank list-append rw-register log table
    table?:
      - initial: string 1..100
        rows list 1..1000:
          from: string 1..100
          f: string 1..100
          input?: [ string ..4096, number, boolean ]
          output?: [ string ..4096, number, boolean ]
          to: string 1..100
    consistency?: word linearizable sequential causal-memory causal-convergence causal pram writes-follow-reads monotonic-writes monotonic-reads read-your-writes read-uncommitted read-committed read-atomic prefix snapshot-isolation repeatable-read serializable strong-session-read-uncommitted strong-session-read-committed strong-session-prefix strong-session-snapshot-isolation strong-session-serializable strong-read-uncommitted strong-read-committed strong-snapshot-isolation strict-serializable constant-total nothing-lost intact-log
    initial?: [ string ..4096, number, boolean ]
    observe_failed_cas?: boolean = false
    assume? list ..5: word linearizable_keys sequential_keys writes_follow_reads prior_values empty_store
    map? list ..100: string 3..200
    skip_broken?: boolean = false
    include? list ..4: word order outcomes timeline_svg page_html
    time_limit_ms?: integer 1..2147483647 = 20000
    response_format?: word brief concise detailed = "concise"
  interpret_logs:
    logs? list 1..100: { node?: string 1..200, text: string ..4e6 }
    paths? list 1..50000: string 1..4096
    nodes? list 1..50000: string 1..200
    system?: string 1..200
    since?: string 4..40
    until?: string 4..40
    question?: string 1..500
    query?:
      around?: string 1..4096
      match?: string 1..1000
      exclude?: string 1..1000
      node?: string 1..200
      level?: word warn error
      templates?: word all new
      baseline? list 1..50000: string 1..4096
      limit?: integer 1..200
      offset?: integer 0..100000
    include? list ..4: word events unrecognized timeline_svg page_html
    time_limit_ms?: integer 1..2147483647 = 20000
    response_format?: word brief concise detailed = "concise"
  generate_retry_config:
    operation?: string ..200 = "operation"
    idempotent?: boolean
    dedup_window_seconds?: number >0..
    max_attempts?: integer -1..4294967295 = 5
    initial_delay_ms?: number 0..8.64e7 = 50
    max_delay_ms?: number 0..8.64e7 = 5000
    multiplier?: number 1..100 = 2
    jitter_mode?: word none proportional full equal decorrelated = "proportional"
    jitter?: number 0..8.64e7 = 0.2
    attempt_timeout_ms?: number 0.001..8.64e7
    deadline_ms?: number 0.001..1.8144e9
    retry_budget?: number 0.001..1
    hedge_after_ms?: number 0.001..8.64e7
    retry_on? list 1..7: word connect_failure unavailable timeout connection_reset rate_limited server_error conflict
    layers? list ..10: integer 1..100
    targets? list ..60: string ..60
    latency_ms? list 2..2: number 0.001..8.64e7
    failure_rate?: number 0..1 = 0.1
    clients?: integer 2..500 = 100
    utilization?: number 0.05..0.95 = 0.8
    charts?: boolean = false
    include? list ..2: [ word page_html, word charts_svg ]
    seed?: integer 0.. = 0
    response_format?: word brief concise detailed = "concise"
  tune_timeouts:
    system?: string 1..64 = "raft"
    nodes?: integer 1..101 = 3
    rtt_ms?: number 0..3.6e6
    rtt_p99_ms?: number 0..3.6e6
    rtt_samples_ms? list 1..10000: number 0..3.6e6
    setting_ms?: number 0..2147483647
    settings?: [ { _ map ..300: [ string ..20000, number, boolean ] } ]
    election_timeout_min_ms?: number 0..2147483647
    election_timeout_max_ms?: number 0..3.6e6
    fsync_p99_ms?: number 0.001..3.6e6
    pause_ms?: number 0..2147483647
    node_timeouts_ms? list 2..101: number 0.001..3.6e6
    clock_drift_ppm?: number 0..500000 = 200
    charts?: boolean = false
    include? list ..2: [ word page_html, word charts_svg ]
    seed?: integer 0.. = 0
    response_format?: word brief concise detailed = "concise"
  resolve_conflict:
    versions? list 1..20000:
      id?: string 1..64
      value?: [ { _ list: string }, { _ map: string }, string ]
      clock?: [ { _ map: integer 0..9007199254740990 }, string ]
      timestamp?: number 0..
      node?: string 1..64
    operations? list 1..20000: string 1..10000
    data_type?: string 1..64
    strategy?: string 1..64
    clock_skew_ms?: number 0..1e9 = 0
    response_format?: word brief concise detailed = "concise"
  plan_partitions:
    scheme?: word hash range composite
    algorithm?: string 1..256 = "consistent_hash"
    nodes?: &nodes
      - _ list 1..10000: &list
          - string 1..256
          - id?: string 1..256
            weight?: number 0..1e12
            zone?: string 1..256
            server?: string 1..256
            name?: string 1..256
            address?: string 1..256
            host?: string 1..256
            port?: integer 1..65535
      - integer 1..10000
      - { _ map 1..256: number 0..1e12 }
    partitions?: integer 1..1e6
    keys? list 1..100000: [ string ..4096, integer -9007199254740990..9007199254740990 ]
    key_encoding?: word utf8 hex
    path?: string 1..4096
    key_distribution?: { zipf_exponent?: number 0..10, keys?: number 1..1e15, hot_key_share?: number >0..1, is_sequential?: boolean }
    change?:
      - add? list 1..10000: *list
        remove? list 1..10000: string 1..256
        reweight? map 1..256: number 0..1e12
        partitions?: integer 1..1e6
        nodes?: integer 1..10000
    replicas?: integer 1..100
    system?: string 1..256
    data_gb?: number >0..1e15
    requests_per_second?: number >0..1e15
    charts?: boolean = false
    include? list ..2: [ word page_html, word charts_svg ]
    limit_per_second?: number >0..1e15
    consumer_limit_per_second?: number >0..1e15
    bandwidth_mb_per_second?: number >0..1e15 = 100
    virtual_nodes?: integer 1..10000
    hash?: [ string 1..256, integer 0..9007199254740990 ]
    table_size?: integer 2..5000011
    ring_size?: integer 1..8388608
    maximum_ring_size?: integer 1..8388608
    load_slack?: number 0.001..100
    probes?: integer 1..1000
    capacity?: integer 1..1e6
    routing_shards?: integer 1..1e6
    offset_skip? list 1..100 list 2..2: integer 0..5000011
    weights? list 1..10000: number 0..1e12
    bytes_hex?: [ string ..8192, { _ list 1..100000: string ..8192 } ]
    parts_hex? list 1..100: string ..8192
    note?: string ..4096
    key?: [ string ..4096, integer -9007199254740990..9007199254740990 ]
    string?: [ string ..4096, integer -9007199254740990..9007199254740990 ]
    routing?: [ string ..4096, integer -9007199254740990..9007199254740990 ]
    servers?: *nodes
    hosts?: *nodes
    backends?: *nodes
    buckets?: integer -2147483647..2147483647
    shards?: integer 1..1e6
    num_partitions?: integer 1..1e6
    replication_factor?: integer 1..100
    number_of_shards?: integer 1..1e6
    number_of_routing_shards?: integer 1..1e6
    routing_num_shards?: integer 1..1e6
    vnodes?: integer 1..10000
    M?: integer 2..5000011
    hash_function?: string 1..256
    minimum_ring_size?: integer 1..8388608
    min_ring_size?: integer 1..8388608
    from?: string ..4096
    mode?: string ..4096
    ring?: string ..4096
    response_format?: word brief concise detailed = "concise"
  plan_transaction:
    steps? list ..25:
      - string 1..200
      - { _ map ..200: [ string ..200, number, boolean, "null", { _ list ..25: string ..200 }, { _ map ..200: [ string ..200, boolean ] } ] }
    participants? list ..25: [ string 1..200, { _ map ..200: [ string ..200, boolean ] } ]
    requirements?: [ { _ map ..200: [ string ..200, number, boolean, { _ list ..25: string ..200 } ] }, { _ list ..25: string ..200 }, string ..200 ]
    pattern?: string ..200
    targets? list ..20: string ..200
    response_format?: word brief concise detailed = "concise"
  plan_recovery:
    system: string 1..255
    version?: string 1..255
    scenario: string 1..255
    deployment?: string 1..255
    topology?:
      nodes list 1..101: [ string 1..255, { name: string 1..255, host?: string 1..255, others?: any } ]
      affected? list ..101: string 1..255
      leader?: string 1..255
      replacement?: { name: string 1..255, host?: string 1..255, others?: any }
      settings? map: [ string 1..255, number ]
    response_format?: word brief concise detailed = "concise"
  solve_problem:
    problem_type: word consensus replication partitioning transaction conflict
    nodes?: integer 1..1000
    failure_tolerance?: integer 0..1000
    consistency_requirement?: word strong eventual causal linearizable
    network_assumptions?: &network_assumptions { latency_ms?: integer 0..600000, partition_probability?: number 0..1, byzantine_tolerance?: boolean }
    system?: string 1..64
    settings?: [ { _ map ..300: [ string ..20000, number, boolean ] } ]
    sites?: [ { _ map 1..64: integer 1..1000 } ]
    down? list ..1000: string 1..64
    include? list ..1: word specification
    response_format?: word brief concise detailed = "concise"
  review_solution:
    problem: &problem
      problem_type: word consensus replication partitioning transaction conflict
      nodes?: integer 1..1000
      failure_tolerance?: integer 0..1000
      consistency_requirement?: word strong eventual causal linearizable
      network_assumptions?: *network_assumptions
      system?: string 1..64
      settings?: [ { _ map ..300: [ string ..20000, number, boolean ] } ]
      sites?: [ { _ map 1..64: integer 1..1000 } ]
      down? list ..1000: string 1..64
    solution:
      summary?: string ..20000
      protocol: string ..20000
      claims? list ..200: { kind: string 1..100, failures?: integer 0..1000, latency_ms?: number 0..3.6e6, share?: number 0..1, text?: string ..20000 }
      correctness_proof?: string ..100000 = ""
      failure_scenarios? list ..200: { scenario?: string ..20000 = "", behavior?: string ..20000 = "", recovery?: string ..20000 = "" }
      performance_characteristics?: { latency?: string ..20000 = "", throughput?: string ..20000 = "", availability?: string ..20000 = "" }
      configuration? map ..100: [ [ number, string ..2000, boolean ], { _ map ..100: [ number, string ..2000, boolean ] } ]
      alternatives? list ..100: { protocol: string ..2000, why_not: string ..20000 }
      checklist? list ..100: { item: string ..2000, status: string ..200, answer: string ..20000 }
      implementations? list ..100: string ..2000
      formal_proof? list ..200: string ..20000
      diagram?: string ..100000
      evidence? list ..200:
        kind: word computation certificate exploration simulation history log reference
        claim: string
        method: string
        result: string
        run?: string
        others?: any
      assumptions? list ..200: string ..20000
      references? list ..200: { id: string, title: string, authors: string, year: integer 1900..2100, venue: string, doi?: string, url?: string, others?: any }
      next_steps? list ..200: string ..20000
      generic_fields? list: string
      premises? list: { text: string, url: string, versions: string, verified: word executed source docs, others?: any }
      next_calls? list:
        purpose: string
        tool: string
        arguments map: [ [ string ..100000, number, boolean ], { _ list: [ string ..100000, number, boolean ] }, { _ map: [ string ..100000, number, boolean ] } ]
        others?: any
      reproduce?: string ..100000
      handoff?:
        to: string
        if_unavailable?: string
        reason: string
        question: string
        inputs list: string
        evidence list: { claim: string, run?: string, reproduce?: string }
        assumptions list: string
        expected_output_schema: &expected_output_schema
          type: word object
          required list: string
          properties map: { type: word string array, items?: { type: word string }, description: string }
        specification?: &specification { specification: string, invariants list: string, properties list: string, check_deadlock: boolean }
        depth: integer 1..2
        visited list: string
        trace_id: string
      specification?: *specification
    response_format?: word brief concise detailed = "concise"
  prepare_handoff:
    to?: string 1..64 = "user"
    reason: string 1..20000
    conversation:
      - _ list 1..100:
          - { kind: word question input evidence assumption, text: string 1..20000, run?: string ..64, reproduce?: string 1..20000 }
          - { role: string ..32, content: string 1..20000 }
      - string 1..20000
    agents? list ..20: string 1..64
    visited? list ..20: string 1..64
    trace_id?: string 1..64
    problem?: *problem
    response_format?: word brief concise detailed = "concise"
  test_implementation:
    program? list 1..100: string ..4096
    server? list 1..100: string ..4096
    client? list 1..100: string ..4096
    file?: string ..4096
    store?: string ..4096
    settings? map ..4096: [ string ..4096, number, boolean ]
    network?: word auto namespaces relays
    timeouts?: &timeouts { ready?: number 0.1..3600, failover?: number 0.1..3600, recovery?: number 0.1..3600, request?: number 0.1..3600 }
    disk_model?: word ext4 posix
    crash_states?: integer 0..1e8
    keep?: boolean
    keep_logs?: boolean
    probe?: boolean
    workload?:
      - word lin-kv echo unique-ids broadcast g-set g-counter pn-counter kafka txn-list-append txn-rw-register set log lock queue bank lin-kv-rw = "lin-kv"
      - string ..4096 = "lin-kv"
    consistency?: word linearizable sequential causal-memory causal-convergence causal pram writes-follow-reads monotonic-writes monotonic-reads read-your-writes read-uncommitted read-committed read-atomic prefix snapshot-isolation repeatable-read serializable strong-session-read-uncommitted strong-session-read-committed strong-session-prefix strong-session-snapshot-isolation strong-session-serializable strong-read-uncommitted strong-read-committed strong-snapshot-isolation strict-serializable constant-total nothing-lost intact-log
    nodes?: integer 1..100 = 5
    faults? list ..1000: word partition cut one-way bridge leader-churn succession loss drop delay duplicate pause kill crash stop start upgrade power-loss clock-jump clock-skew clock-drift disk-error disk-full truncate corrupt wipe error error-after-effect outage evict lag failover
    skip_faults? list ..1000: word partition cut one-way bridge leader-churn succession loss drop delay duplicate pause kill crash stop start upgrade power-loss clock-jump clock-skew clock-drift disk-error disk-full truncate corrupt wipe error error-after-effect outage evict lag failover
    max_crashed?: [ integer 0..100, word minority ]
    clock_skew_ms?: number 0..3.16224e10
    clock_drift?: number 0..0.9
    seconds?: number 1..3600
    clients?: integer 1..1000
    rate?: number 0.1..100000 = 200
    latency_ms?: number 0..60000
    latency_distribution?: word constant uniform exponential = "constant"
    topology?: word grid line total tree tree2 tree3 tree4 = "grid"
    clock_speed?: number 1..10 = 1
    majority_for?: word all writes none = "all"
    expect_failover?: boolean
    expect_traffic?: boolean
    availability?: number 0..1 = 0
    runs?: integer 1..1000 = 1
    shrink?: boolean = false
    include? list ..5: word history log page_html timeline_svg coverage
    keys?: integer 1..1000
    transaction_length_max?: integer 1..100
    writes_per_key_max?: integer 1..10000
    first_node?: integer 0..1 = 0
    builtin_invariants?: boolean = true
    mode?: word auto simulated real = "auto"
    scenario?: &scenario
      workload?: &workload
        - word lin-kv echo unique-ids broadcast g-set g-counter pn-counter kafka txn-list-append txn-rw-register set log lock queue bank lin-kv-rw
        - string ..4096
      consistency?: word linearizable sequential causal-memory causal-convergence causal pram writes-follow-reads monotonic-writes monotonic-reads read-your-writes read-uncommitted read-committed read-atomic prefix snapshot-isolation repeatable-read serializable strong-session-read-uncommitted strong-session-read-committed strong-session-prefix strong-session-snapshot-isolation strong-session-serializable strong-read-uncommitted strong-read-committed strong-snapshot-isolation strict-serializable constant-total nothing-lost intact-log
      nodes?: integer 1..100
      clients?: integer 1..1000
      latency_ms?: number 0..60000
      latency_distribution?: word constant uniform exponential
      topology?: word grid line total tree tree2 tree3 tree4
      majority_for?: word all writes none
      keys?: integer 1..1000
      transaction_length_max?: integer 1..100
      writes_per_key_max?: integer 1..10000
      first_node?: integer 0..1
      builtin_invariants?: boolean
      max_crashed?: [ integer 0..100, word minority ]
      clock_skew_ms?: number 0..3.16224e10
      probe?: boolean
      seed?: integer 0..
      steps list ..2000:
        do: word wait_for_leader elect timeout write read cas request load partition heal hold release drop duplicate delay wait_for_message crash restart stop start upgrade pause resume advance expect_progress clock disk
        node?: string ..200
        nodes? list ..100: string ..200
        as?: string ..200
        followers? list ..100: string ..200
        groups? list ..100 list ..100: string ..200
        key?: [ number, string ..200 ]
        value?: [ number, string ..200 ]
        expected?: [ number, string ..200 ]
        body? map ..200: [ [ number, string ..200, boolean, "null" ], any ]
        session?: integer 1..1e9
        outcome?: word ok error pending
        from?: string ..200
        to?: string ..200
        type?: string ..200
        at?: string 1..200
        where? map ..200: [ number, string ..200, boolean, "null" ]
        count?: integer 1..10000
        probability?: number >0..1
        skip?: integer 0..1e9
        offset_ms?: number -3.16224e10..3.16224e10
        drift?: number -0.9..0.9
        error?: word EIO ENOSPC corrupt
        copy?: boolean
        power_loss?: boolean
        after?: word create write truncate sync rename remove
        ms?: number 0..3.6e6
        optional?: boolean
    trace?:
      step?: integer 0..10000
      node?: string ..200
      type?: string ..200
      contains?: string ..200
      from_ms?: number 0..3.6e6
      to_ms?: number 0..3.6e6
      offset?: integer 0..1e6 = 0
      at_violation?: boolean
      limit?: integer 1..500 = 25
    invariants?: string ..4096
    spec?: string ..4096
    spec_config?: string ..4096
    unlogged_actions? list 1..100: string ..4096
    schedules?: integer 1..1e8
    depth?: word quick full
    shard?: string ..4096
    restart?: boolean
    strict?: boolean
    reference?: boolean
    update_serial?: boolean
    upgrade_from?: string
    since?: string
    nodes_min?: integer 1..100
    threads?: integer 1..256
    replay?:
      seed: integer 0..
      faults list ..1000:
        kind: word cut one-way bridge succession loss delay duplicate pause kill stop start upgrade power-loss clock-jump clock-skew clock-drift disk-error disk-full truncate corrupt wipe error error-after-effect outage evict lag failover command
        after_ms: number 0..1.08e7
        for_ms: number 0..1.08e7
        aimed_at: integer 0..99
        links list ..10000 list 2..2: integer 0..99
        processes list ..100: integer 0..99
        follower?: boolean
        command?: string ..4096
      scenario?: *scenario
      simulation?:
        scenario?: *scenario
        schedules?: integer 1..1e8
        faults? list ..1000: word partition cut one-way bridge leader-churn succession loss drop delay duplicate pause kill crash stop start upgrade power-loss clock-jump clock-skew clock-drift disk-error disk-full truncate corrupt wipe error error-after-effect outage evict lag failover
    seed?: integer 0.. = 0
    response_format?: word brief concise detailed = "concise"
  test_service:
    file?: string 1..4096 = "quorate.yaml"
    scan?: [ boolean, string 1.., { _ list 1..: string } ]
    since?: string 1..
    verify?: string 1..
    actions? list 1..: [ { _ map: any } ]
    setup? list 1..: [ { _ map: any } ]
    never?: [ { _ map: string } ]
    finally?: [ { _ map: string } ]
    try?: boolean
    only?: string 1..
    upgrade_from?: string
    strict?: boolean
    reference?: boolean
    update_serial?: boolean
    depth?: word quick full
    seconds?: number 1..3600
    max_seconds?: number 1..3600
    schedules?: integer 1..1e8
    faults? list ..1000: word partition cut one-way bridge leader-churn succession loss drop delay duplicate pause kill crash stop start upgrade power-loss clock-jump clock-skew clock-drift disk-error disk-full truncate corrupt wipe error error-after-effect outage evict lag failover
    scenario?: [ *scenario, string 1.. ]
    runs?: integer 1..1000 = 1
    trace?: {}
    shard?: string ..4096
    restart?: boolean
    threads?: integer 1..256
    include? list ..5: word history log page_html timeline_svg coverage
    response_format?: word brief concise detailed = "concise"
  read_run:
    run_id: string /^[0-9a-f]{32}$/
    part?: string 1..200
    cursor?: string ..200
    limit?: integer 1..500 = 50
    response_format?: word brief concise detailed = "concise"
answers:
  analyze_quorum:
    summary: string
    verdict: word holds violated unknown
    basis: word proof exhaustive sampled observed
    exercised map: number
    checks map: boolean
    feasible?: boolean
    no_strategy_because?: string
    node_count: integer
    failure_tolerance?: integer
    quorum_size: integer
    formula: string
    now?:
      down list: string
      behind? list: string
      reads: boolean
      writes: boolean
      up_to_date_copy?: boolean
      may_lose_writes?: boolean
      further_failures?: integer
    restart?: &restart { batch_count: integer, proven_minimal: boolean, lower_bound?: integer, batches list list: string, blocked? list: string }
    read_quorums: &read_quorums { expression: string, count?: number, count_exact?: string, smallest: integer, minimal list list: string, complete: boolean }
    write_quorums: *read_quorums
    intersection:
      read_write: &read_write
        holds?: boolean
        required: integer
        smallest?: integer
        counterexample?: { left list: string, right list: string, common list: string }
      write_write: *read_write
      byzantine: *read_write
    resilience:
      read?: integer
      write?: integer
      overall?: integer
      fatal list: string
      zones?: integer
      fatal_zones? list: string
      outer_zones?: integer
      fatal_outer_zones? list: string
    membership?: { one_step_is_safe: boolean, disjoint_majorities?: { old list: string, new list: string }, joint_quorum: string, rule: string }
    strategy?:
      objective: word load network latency
      value: number
      exact?: string
      load: number
      capacity: number
      capacity_at_mean_load: number
      network_load: number
      latency_ms?: number
      reads list: { quorum list: string, probability: number }
      writes list: { quorum list: string, probability: number }
      node_load list: { node: string, load: number }
    certificate?: { method: string, bound: number, gap: number, verified: boolean, node_prices list: { node: string, price: number } }
    search?: { exhaustive: boolean, candidates: integer, stopped_by?: string }
    availability?:
      read: number
      write: number
      both: number
      exact: boolean
      unavailability: { read: number, write: number, both: number }
      upper?: { read: number, write: number, both: number }
      downtime_seconds_per_year: { read: number, write: number, both: number }
    durability?: { mean_time_to_data_loss_hours: number, annual_loss_probability: number, nines: number }
    premises? list: { text: string, url: string, versions: string, verified: word executed source docs }
    next_calls? list: &next_calls
      purpose: string
      tool: string
      arguments map: [ [ string, number, boolean ], { _ list: [ string, number, boolean ] }, { _ map: [ string, number, boolean ] } ]
    evidence list: &evidence
      kind: word computation certificate exploration simulation history log reference
      claim: string
      method: string
      result: string
      run?: string
    assumptions list: string
    references list: &references { id: string, title: string, authors: string, year: integer, venue: string, doi?: string, url?: string }
    next_steps list: string
    reproduce: string
    run?: { id: string, uri: string }
  audit_cluster:
    summary: string
    verdict: word holds violated unknown
    basis: word proof exhaustive sampled observed
    exercised map: number
    checks map: word holds violated unknown
    now:
      replica_groups: integer
      unreadable: integer
      unwritable: integer
      critical: integer
      under_replicated: integer
      further_failures?: integer
    at_risk list: { group: string, risk: word unreadable unwritable critical under_replicated }
    warnings list: string
    if_down?: { outcome: word loses_data stops_reads stops_writes may_lose_writes unknown safe, groups?: integer, example?: string }
    nodes list: { name: string, role: string, state: word up behind down unknown, host?: string, zone?: string }
    losses list:
      kind: word node host zone
      name: string
      outcome: word loses_data stops_reads stops_writes may_lose_writes unknown safe
      groups?: integer
      example?: string
    restart?: *restart
    incomplete list: string
    unread list: string
    premises? list: { text: string, url: string, versions: string, verified: word executed source docs }
    evidence list: *evidence
    assumptions list: string
    references list: *references
    next_steps list: string
    reproduce: string
    run?: { id: string, uri: string }
  analyze_consistency:
    summary: string
    verdict?: word holds violated unknown
    basis?: word proof exhaustive sampled observed
    exercised? map: number
    guarantees list: word linearizable sequential causal-memory causal-convergence causal pram writes-follow-reads monotonic-writes monotonic-reads read-your-writes
    guarantees_without_faults list: word linearizable sequential causal-memory causal-convergence causal pram writes-follow-reads monotonic-writes monotonic-reads read-your-writes
    violates list:
      models list: word linearizable sequential causal-memory causal-convergence causal pram writes-follow-reads monotonic-writes monotonic-reads read-your-writes
      because: string
      needs_fault: boolean
      history list: string
    pacelc?: word PA/EL PA/EC PC/EL PC/EC
    staleness?:
      p_consistent_at_0: number
      p_low: number
      p_high: number
      t_visibility_ms: &t_visibility_ms { p50: number, p95: number, p99: number, p999: number, p999_low: number, p999_high: number }
      k list: { versions: integer, probability: number }
      trials: integer
    latency_ms?: { read: *t_visibility_ms, write: *t_visibility_ms }
    cheapest? list:
      replication: string
      read_quorum: integer
      write_quorum: integer
      reads?: string
      read_repair?: string
      versions?: string
      sticky_sessions: boolean
      read_waits: integer
      write_waits: integer
    generic_fields? list: string
    charts?: { staleness_svg: string, latency_svg: string }
    charts_svg?: string
    page_html?: string
    premises? list: { text: string, url: string, versions: string, verified: word executed source docs }
    next_calls? list: *next_calls
    evidence list: *evidence
    assumptions list: string
    references list: *references
    next_steps list: string
    reproduce: string
    run?: { id: string, uri: string }
  run_simulation:
    summary: string
    verdict?: word holds violated unknown
    basis?: word proof exhaustive sampled observed
    exercised? map: number
    outages? list:
      start_s: number
      length_s?: number
      min_length_s?: number
      max_length_s?: number
      ongoing?: boolean
      trigger?: word crash pause partition cut_link rejoin restart_all empty_restart coordinator_lost
      node?: string
      leader_before?: string
      leader_after?: string
      lost_writes?: [ number, word possible ]
      share_of_runs: number
      leader_lost?: boolean
    calibrated_on?: string
    protocol?: string
    nodes? list: string
    runs_done?: integer
    runs_broken?: integer
    invariants? list:
      name: string
      kind: word always sometimes eventually history
      statement: string
      verdict: word holds violated unknown
      broken_in: integer
      first?: string
    metrics?:
      latency_ms?: &latency_ms { count: integer, mean: number, min: number, p50: number, p90: number, p99: number, max: number }
      write_latency_ms?: *latency_ms
      throughput: number
      availability?: { mean: number, min: number }
      failover_ms?: *latency_ms
      leaderless_fraction: number
      elections_per_run: number
      operations: { ok: integer, failed: integer, open: integer, shed: integer }
      lost_writes?: { count: integer, runs: integer }
      messages_per_op?: number
      bytes_per_op?: number
      messages_sent: integer
      messages_lost: integer
      events: integer
    faults? list: string
    timeline? list: string
    diagram?: string
    counterexample?:
      property: string
      seed: integer
      values: string
      explanation list: string
      faults list: string
      reduced: string
      minimal: boolean
      replay: string
    given?: { electable? list: string, entries? list: string, repair? list: string, chosen? list: string, proposals? list: string }
    messages_expected?: string
    hash?: string
    space_time_svg?: string
    page_html?: string
    shiviz?: string
    events? list: string
    premises? list: { text: string, url: string, versions: string, verified: word executed source docs }
    next_calls? list: *next_calls
    evidence? list: *evidence
    assumptions? list: string
    references? list: *references
    next_steps? list: string
    reproduce: string
    run?: { id: string, uri: string }
    names?: { protocols? list: string, variants? list: string, settings? list: string, scenarios? list: string }
  check_model:
    summary: string
    verdict?: word holds violated unknown
    basis?: word proof exhaustive sampled observed
    exercised? map: number
    subject?: string
    states?: { unique: integer, generated: integer, depth: integer, frontier: integer, bytes: integer }
    exhaustive?: boolean
    stopped_by?: string
    bounds? list: string
    reductions? list: string
    expected_collisions?: number
    properties? list:
      name: string
      kind: string
      statement: string
      status: word holds violated reached never_reached unknown not_judged
      text?: string
      steps?: integer
    counterexample?:
      property: string
      values: string
      shortest: boolean
      length: integer
      steps list: { text: string, changes list: string }
      decisive list: string
      loop? list: string
      state?: string
      diagram: string
      replay?: string
    sweep? list:
      configuration: string
      verdict: word holds violated unknown
      reason?: string
      states: { unique: integer, generated: integer, depth: integer, frontier: integer, bytes: integer }
      exhaustive: boolean
      violated list: string
    checkpoint?: string
    timeline_svg?: string
    page_html?: string
    next_calls? list: *next_calls
    evidence? list: *evidence
    assumptions? list: string
    references? list: *references
    next_steps? list: string
    reproduce: string
    run?: { id: string, uri: string }
    names?:
      protocols? list: string
      models? list: string
      variants? list: string
      settings? list: string
      config? list: string
      properties? list: string
  check_specification:
    summary: string
    verdict: word holds violated unknown
    basis: word proof exhaustive sampled observed
    exercised map: number
    states?: { distinct: integer, generated: integer, depth: integer, waiting: integer }
    properties? list: { name: string, status: word holds violated unknown }
    simulation?: { behaviors: integer, steps: integer, longest: integer, generated: integer, seed: integer, depth: integer }
    actions? list: { action: string, generated: integer, taken?: integer, module?: string, line: integer }
    never_fired? list: { action: string, module?: string, line: integer, column: integer }
    vacuous? list: { kind: word premise leads_to empty_set variable, property?: string, text: string, module?: string, line: integer, column: integer }
    mutants? list:
      action: string
      mutation: word drop negate
      guard: string
      status: word survived unknown error killed
      detail: string
      adds?: word states steps
      module?: string
      line: integer
      column: integer
    counterexample?:
      kind: word invariant step initial deadlock assertion temporal assumption postcondition possible error
      property?: string
      broken?: { text: string, for? map: string, module?: string, line: integer, column: integer }
      message?: string
      steps list: &steps { action: string, with? map: string, changes map: string, times?: integer, alias?: string }
      loop_from?: integer
    witnesses? list: { name: string, count: integer, steps list: *steps }
    behaviors? list: string
    values? list: { expression: string, value: string }
    printed? list: string
    departure?:
      property?: string
      lines list:
        file?: string
        line?: integer
        action?: string
        conjunct?: { text: string, values map: string, module?: string, line: integer, column: integer }
        mismatch?: { field: string, logged: string, possible list: string }
      state map: string
      last_choice?: { file: string, line: integer }
    runs? list: { name: string, status: word holds violated unknown, lines: integer, matched: integer }
    errors? list: { module?: string, line: integer, column: integer, message: string, expected?: string, line_text: string, next_step?: string }
    graph?: string
    tlc_error?: { exit_code: integer, text: string }
    diagram?: string
    timeline_svg?: string
    page_html?: string
    stopped_by?: string
    next_calls? list: *next_calls
    checkpoint?: string
    evidence list: *evidence
    assumptions list: string
    references list: *references
    next_steps list: string
    reproduce: string
    run?: { id: string, uri: string }
  check_history:
    summary: string
    verdict: word holds violated unknown
    basis: word proof exhaustive sampled observed
    exercised map: number
    consistency: string
    levels?: { holds list: string, violated list: string, not_checked list: string }
    model: string
    format: string
    operations: { total: integer, ok: integer, failed: integer, open: integer, processes: integer, keys?: integer, span_ms?: number, objects?: integer }
    anomalies list: { type: string, count: integer, forbidden: boolean, text: string }
    witness?:
      text: string
      key?: string
      culprit?: { label?: string, process: string, did: string, line: integer, completed_line?: integer }
      possible_states? list: { state: string, why_not: string }
      cycle? list: string
      minimal_history list: { label?: string, process: string, did: string, line: integer, completed_line?: integer }
      minimal_history_length?: integer
      is_minimal?: boolean
      clock_slack_ns?: integer
      longest_valid_prefix?: { operations: integer, last list: { label?: string, process: string, did: string, line: integer, completed_line?: integer } }
    unknown?: { because list: string, advice: string }
    ruled_out list: string
    strongest_not_ruled_out list: string
    remarks list: { kind: string, count: integer, line: integer, text: string }
    order? list: { object: string, operations list: { label?: string, process: string, did: string, line: integer, completed_line?: integer } }
    outcomes?:
      open_reads list: { read: { label?: string, process: string, did: string, line: integer, completed_line?: integer }, may_return list: string }
      final_states list: { object: string, states list: string }
      complete: boolean
    timeline_svg?: string
    page_html?: string
    evidence list: *evidence
    assumptions list: string
    references list: *references
    next_steps list: string
    reproduce: string
    run?: { id: string, uri: string }
  interpret_logs:
    summary: string
    digest? list:
      rank: integer
      trend: word new surge steady paused restart transfer
      first?: string
      last?: string
      ongoing?: boolean
      count: integer
      nodes list: string
      at: string
      excerpt: string
      continuation?: string
      dominant?: string
      also? list: { count: integer, last?: string, excerpt: string }
      other_messages?: integer
    unresolved? list: string
    key_lines list:
      source: string
      line: integer
      excerpt: string
      continuation?: string
      time?: string
      nodes list: string
      count: integer
      weight: number
      means?: string
      unexplained?: boolean
    findings list:
      mode: string
      confidence: number
      certainty: word stated computed possible
      root_cause: string
      nodes list: string
      setting?: string
      from?: string
      until?: string
      evidence list: { source: string, line: integer, excerpt: string, continuation?: string }
      against? list: { source: string, line: integer, excerpt: string, continuation?: string }
      consequences list: string
      would_decide?: string
      resolution list: string
      recovery list: string
    outages? list:
      start_s: number
      started_at?: string
      length_s?: number
      min_length_s?: number
      max_length_s?: number
      ongoing?: boolean
      trigger?: word crash pause partition cut_link rejoin restart_all empty_restart coordinator_lost
      node?: string
      leader_before?: string
      leader_after?: string
      lost_writes?: [ number, word possible ]
      basis: word failover refusals alarm silence
      scope: word cluster node
      missing? list: string
      discarded_writes?: integer
      evidence list: { source: string, line: integer, excerpt: string, continuation?: string }
    episodes? list: { from: string, until: string, mode: string, root_cause: string, certainty: word stated computed possible }
    timeline list: string
    timeline_omits?: { elections: integer, other_events: integer }
    leaders list: { leader: string, term?: number, of?: string, from?: string, until?: string, ended: word transferred stopped lost leading }
    events list:
      type: string
      time?: string
      node: string
      source: string
      line: integer
      about?: string
      term?: number
      detail?: string
      count?: integer
    clock_skew list: { node: string, offset_ms: number, uncertainty_ms: number, moments: integer }
    coverage:
      lines: integer
      parsed: integer
      recognized: integer
      sources list: { source: string, node: string, systems list: string, lines: integer, from?: string, until?: string }
    unrecognized list: { excerpt: string, source: string, line: integer, count: integer }
    lines? list: { at: string, time?: string, node?: string, excerpt: string }
    templates? list: { template: string, count: integer, first?: string, last?: string, nodes list: string, at: string }
    complete?: boolean
    timeline_svg?: string
    page_html?: string
    next_calls? list: *next_calls
    evidence list: *evidence
    assumptions list: string
    references list: *references
    next_steps list: string
    reproduce: string
    run?: { id: string, uri: string }
  generate_retry_config:
    summary: string
    policy:
      max_attempts: integer
      initial_delay_ms: number
      max_delay_ms: number
      multiplier: number
      jitter_mode: word none proportional full equal decorrelated
      jitter?: number
      attempt_timeout_ms?: number
      deadline_ms?: number
      retry_budget?: number
      hedge_after_ms?: number
      retry_on list: word connect_failure unavailable timeout connection_reset rate_limited server_error conflict
    warnings list: { rule: string, message: string }
    configs list: &configs { target: string, format: string, content: string, validated_by: string, warnings list: string }
    idempotency: { required: boolean, key: string, window_s: number, needed_window_s?: number, earliest_duplicate_ms?: number, in_flight: string }
    schedule list:
      attempt: integer
      wait_ms: { min: number, mean: number, max: number }
      waited_ms: { min: number, mean: number, max: number }
      in_time?: number
    total_wait_ms: { min: number, mean: number, max: number, p50: number, p90: number, p99: number }
    longest_call_ms?: number
    success_probability: number
    amplification: { usual: number, outage: number, all_layers: number }
    throttles list: { throttle: string, load: number, success_probability: number }
    herd list: { jitter_mode: word none proportional full equal decorrelated, completion_ms: number, calls: number }
    overload list:
      retries: word none without_budget with_budget
      recovers: boolean
      recovery_ms?: number
      success_after: number
      load_after: number
    hedging?: { p99_ms: number, p999_before_ms: number, p999_ms: number, extra_load: number }
    charts? list: { name: word load herd overload, svg: string }
    charts_svg?: string
    page_html?: string
    evidence list: *evidence
    assumptions list: string
    references list: *references
    next_steps list: string
    reproduce: string
    run?: { id: string, uri: string }
  tune_timeouts:
    summary: string
    figures_for?: string
    recommended?:
      source: word computed input
      heartbeat_ms: number
      election_timeout_min_ms: number
      election_timeout_max_ms: number
      leader_lease_ms?: number
      settings list: { name: string, value: number, default: number }
    config?: { file: string, content: string }
    failover_ms?: { p50: number, p99: number, max: number, mean: number }
    failover_windows? list: { until: string, min_ms: number, max_ms: number, parts list: { part: string, min_ms: number, max_ms: number } }
    split_vote_rate?: number
    false_election_rate?: number
    failure_detector?: { kind: word fixed phi_accrual, phi: number, phi_8_after_ms: number }
    lease?: { safe: boolean, longest_safe_ms: number, tolerated_drift_ppm: number }
    charts?: { failover_svg: string, false_elections_svg: string }
    warnings list: string
    charts_svg?: string
    page_html?: string
    premises? list: { text: string, url: string, versions: string, verified: word executed source docs }
    next_calls? list: *next_calls
    evidence list: *evidence
    assumptions list: string
    references list: *references
    next_steps list: string
    reproduce: string
    run?: { id: string, uri: string }
  resolve_conflict:
    summary: string
    merged?: any
    converges?: boolean
    siblings? list: { id: string, value: any }
    lost_updates? list: { id: string, value: any, because: string }
    causality?: { by: string, ordered_pairs: integer, concurrent_pairs: integer, undecided_pairs: integer, longest_chain? list: string }
    relations? list: { a: string, relation: word before after concurrent equal before_or_concurrent after_or_concurrent unknown, b: string }
    events? list: { id: string, clock map: integer, lamport: integer }
    comparison? list: { strategy: string, merged: any, replicas? map: any, converges?: boolean, loses list: string, note: string, certain?: boolean }
    evidence list: *evidence
    assumptions list: string
    references list: *references
    next_steps list: string
    reproduce: string
    run?: { id: string, uri: string }
  plan_partitions:
    summary: string
    placement?:
      algorithm: string
      nodes list: { node: string, share: number }
      copies?: { zones: integer, in_one_zone: integer, peak_to_mean: number }
    balance?:
      peak_to_mean: number
      cv: number
      fullest: string
      of: word requests "all possible keys"
      cv_low?: number
      cv_high?: number
      all_keys_cv?: number
    movement?: { fraction: number, ideal: number, needless: number, busiest: string, seconds?: number }
    hot_keys? list: { key: string, share: number, node?: string, parts: integer, over_limit?: boolean }
    ranges?: { splits list: { start: string, size: number, load?: number, node?: string }, new_keys_in_one_tenth?: number }
    tenants?:
      isolated list: { tenant: string, share: number, partitions: integer }
      others: { tenants: integer, share: number, partitions: integer }
      hashed_peak_to_mean: number
    charts? map: string
    lookups list map: [ string, number, { _ list: number }, { _ list list: number } ]
    charts_svg?: string
    page_html?: string
    evidence list: *evidence
    assumptions list: string
    references list: *references
    next_steps list: string
    reproduce: string
    run?: { id: string, uri: string }
  plan_transaction:
    summary: string
    pattern: string
    pattern_condition?: string
    unmet list: string
    gives_up: string
    plan list:
      step: string
      participant: string
      kind: word compensatable pivot retriable
      action: string
      compensation?: string
      timeout_ms: number
      max_attempts?: number
      idempotency_key: string
      condition?: string
    lint list: { step: string, rule: string, severity: word error warning advice, why: string, fix: string }
    crash_matrix list:
      fault: word refusal crash partition loss duplicate delay reordering
      who?: word coordinator participant
      at list: string
      outcome: word committed aborted compensated blocked inconsistent
      ends?: word committed aborted compensated
      in_doubt list: string
      open_ms: number
      recovery: string
      condition?: string
    blocking: { possible: boolean, when list: string, in_doubt list: string, window: string }
    definitions list: *configs
    alternatives list: { pattern: string, gives_up: string, why_not list: string }
    premises? list: { text: string, url: string, versions: string, verified: word executed source docs }
    evidence list: *evidence
    assumptions list: string
    references list: *references
    next_steps list: string
    reproduce: string
    run?: { id: string, uri: string }
  plan_recovery:
    summary: string
    scenario: string
    deployment: string
    preconditions list: string
    never list: string
    data_loss: string
    steps list:
      number: integer
      action: string
      purpose: word locate precondition diagnose compare fence backup lossless-recovery wait lossy-recovery discard prune rebuild change verify
      on list: string
      loses?: string
      skip_if?: string
      command: string
      verify: { command?: string, expect: string, wait_seconds?: number }
      sets? list: string
      stop_if_verified?: boolean
      continue_if_unverified?: boolean
      danger: string
      versions?: string
    outline? list: string
    premises? list: { text: string, url: string, versions: string, verified: word executed source docs }
    evidence list: *evidence
    assumptions list: string
    references list: *references
    next_steps list: string
    reproduce: string
    run?: { id: string, uri: string }
  solve_problem:
    summary: string
    protocol: string
    correctness_proof: string
    failure_scenarios list: { scenario: string, behavior: string, recovery: string }
    performance_characteristics: { latency: string, throughput: string, availability: string }
    configuration:
      nodes: integer
      failure_tolerance: integer
      replicas?: integer
      quorum_size: integer
      read_quorum?: integer
      election_timeout_min_ms?: integer
      election_timeout_max_ms?: integer
      heartbeat_interval_ms?: integer
      gossip_interval_ms?: integer
      partitions?: integer
      retry:
        max_attempts: integer
        initial_delay_ms: number
        max_delay_ms: number
        multiplier: number
        jitter: number
        attempt_timeout_ms: number
        deadline_ms: number
    claims list:
      kind: word survives_failures stops_at_failures survives_site_loss writable_now commits_within available moves_keys linearizable serializable loses_nothing never_blocks always_decides writable_on_every_side tolerates_byzantine safe_without_clocks fresh_follower_reads delivers_exactly_once avoids_conflicts keeps_names_unique spreads_growing_keys
      failures?: integer
      latency_ms?: number
      share?: number
    alternatives list: { protocol: string, why_not: string }
    checklist list: { item: string, status: word simulated computed argued open, answer: string }
    formal_proof list: string
    implementations list: string
    diagram: string
    handoff?: &handoff
      to: string
      if_unavailable?: string
      reason: string
      question: string
      inputs list: string
      evidence list: { claim: string, run?: string, reproduce?: string }
      assumptions list: string
      expected_output_schema: *expected_output_schema
      specification?: *specification
      depth: integer
      visited list: string
      trace_id: string
    specification?: *specification
    generic_fields? list: string
    premises? list: { text: string, url: string, versions: string, verified: word executed source docs }
    next_calls? list: *next_calls
    evidence list: *evidence
    assumptions list: string
    references list: *references
    next_steps list: string
    reproduce: string
    run?: { id: string, uri: string }
  review_solution:
    summary: string
    verdict: word holds violated unknown
    basis: word proof exhaustive sampled observed
    exercised map: number
    valid: boolean
    violations list: { path: string, claim: string, computed: string, evidence: string }
    claims_checked: integer
    claims list: { claim: string, verdict: word holds violated unknown, computed: string }
    not_checked list: { path: string, text: string }
    evidence list: *evidence
    assumptions list: string
    references list: *references
    next_steps list: string
    reproduce: string
    run?: { id: string, uri: string }
  prepare_handoff:
    summary: string
    handoff: *handoff
    message: string
    reproduce: string
    assumptions? list: string
    next_steps? list: string
    run?: { id: string, uri: string }
  test_implementation:
    summary: string
    verdict: word holds violated unknown
    basis: word proof exhaustive sampled observed
    exercised map: number
    reason_codes? list: string
    mode: word simulated real
    network?: word namespaces relays
    disk_model?: word ext4 posix
    tested? list: { command: string, version?: string }
    leader_changes?: integer
    outages? list: &outages
      start_s: number
      started_at?: string
      length_s?: number
      min_length_s?: number
      max_length_s?: number
      ongoing?: boolean
      trigger?: word crash pause partition cut_link rejoin restart_all empty_restart coordinator_lost
      node?: string
      leader_before?: string
      leader_after?: string
      lost_writes?: [ number, word possible ]
    started_at?: string
    log_folder?: string
    history: word holds violated unknown
    findings list: &findings
      kind: string
      blame: word program client surroundings
      text: string
      at_ms: integer
      operation?: string
      response?: string
      nodes list: string
      fault?: integer
      others: integer
      log_lines list: string
    faults list: &faults_2
      what: string
      nodes? list: string
      from_ms: integer
      to_ms: integer
      messages_struck: integer
      answers: integer
      acknowledged_by list: string
    statistics: &statistics
      ok: integer
      failed: integer
      unknown: integer
      messages_per_operation?: number
      latency_ms: { p50: number, p99: number }
      stable_latency_ms?: { p50: number, max: number }
    repeats: { failed: integer, runs: integer }
    search?: &search { depth: word quick full, shard?: string, plan: string, planned: integer, resumed: integer, covered? list: string }
    cost?: &cost
      runs: integer
      starts: integer
      round_trips: integer
      ms: integer
      purposes list:
        runs: integer
        starts: integer
        round_trips: integer
        ms: integer
        purpose: word startup idle replay serial schedule repetition comparison confirmation reduction
    upgrade?: &upgrade
      findings list:
        id: string
        kind: word unsafe-upgrade
        text: string
        requests list: string
        conflict?: &conflict
          anomaly?: word "lost update" "check then insert" "write skew" deadlock "duplicate effect"
          text: string
          statements list: { step: integer, text: string, source?: string }
          write?: { step: integer, text: string, source?: string }
        steps? list: &steps_2 { step: integer, actor: string, target?: string, text: string, reply?: string, part?: string, source?: string, stack? list: string }
        rows list: string
        exception?: string
        test_file?: string
        write_error?: string
        secrets list: string
        kept list: string
        reduced: boolean
        source?: string
      accepted list: string
      migration?:
        removed list: string
        definitions? list: { target: string, kind: string, before: string, after?: string }
        unwritable? list: { table: string, operation: word insert update delete, error: string }
        required list: string
        missing list: string
        leftover? list: string
        deleted list: string
        overwritten list: string
        untested? list: { id: string, text: string }
        generated_rows? list: { table: string, rows: integer }
        tightened list: { target: string, change: string, query: string, id?: string, error?: string }
        failing_values? list: { target: string, value: string, query: string, id?: string, error?: string }
        locks? list:
          statement: string
          table: string
          lock: word "SHARE UPDATE EXCLUSIVE" SHARE "SHARE ROW EXCLUSIVE" EXCLUSIVE "ACCESS EXCLUSIVE"
          blocks: word "schema changes" writes "reads and writes"
          held: string
          work?: string
          lock_timeout: boolean
        blocking list: { id: string, text: string, safe_forms list: string, source?: string }
      depth: word quick full
      directions list:
        direction: word old-data old-code-new-schema new-code-old-schema old-jobs new-jobs old-to-new new-to-old mixed-services alternating live-migration old-restart
        verdict: word holds violated unknown
        rollouts: integer
      safe_order? list: string
      rollback: word holds violated unknown
      not_compared list: string
    steps? list: string
    conflict?: *conflict
    exception?: string
    rows? list: string
    sequence_diagram?: string
    scenario?: &scenario_2
      workload?:
        - word lin-kv echo unique-ids broadcast g-set g-counter pn-counter kafka txn-list-append txn-rw-register set log lock queue bank lin-kv-rw
        - string
      consistency?: word linearizable sequential causal-memory causal-convergence causal pram writes-follow-reads monotonic-writes monotonic-reads read-your-writes read-uncommitted read-committed read-atomic prefix snapshot-isolation repeatable-read serializable strong-session-read-uncommitted strong-session-read-committed strong-session-prefix strong-session-snapshot-isolation strong-session-serializable strong-read-uncommitted strong-read-committed strong-snapshot-isolation strict-serializable constant-total nothing-lost intact-log
      nodes?: integer
      clients?: integer
      latency_ms?: number
      latency_distribution?: word constant uniform exponential
      topology?: word grid line total tree tree2 tree3 tree4
      majority_for?: word all writes none
      keys?: integer
      transaction_length_max?: integer
      writes_per_key_max?: integer
      first_node?: integer
      builtin_invariants?: boolean
      max_crashed?: [ integer, word minority ]
      clock_skew_ms?: number
      probe?: boolean
      seed?: integer
      steps list:
        do: word wait_for_leader elect timeout write read cas request load partition heal hold release drop duplicate delay wait_for_message crash restart stop start upgrade pause resume advance expect_progress clock disk
        node?: string
        nodes? list: string
        as?: string
        followers? list: string
        groups? list list: string
        key?: [ number, string ]
        value?: [ number, string ]
        expected?: [ number, string ]
        body? map: [ [ number, string, boolean, "null" ], any ]
        session?: integer
        outcome?: word ok error pending
        from?: string
        to?: string
        type?: string
        at?: string
        where? map: [ number, string, boolean, "null" ]
        count?: integer
        probability?: number
        skip?: integer
        offset_ms?: number
        drift?: number
        error?: word EIO ENOSPC corrupt
        copy?: boolean
        power_loss?: boolean
        after?: word create write truncate sync rename remove
        ms?: number
        optional?: boolean
    trace?: { events list: string, total: integer, offset?: integer, next_offset?: integer }
    replay: &replay
      seed: integer
      faults list:
        kind: word cut one-way bridge succession loss delay duplicate pause kill stop start upgrade power-loss clock-jump clock-skew clock-drift disk-error disk-full truncate corrupt wipe error error-after-effect outage evict lag failover command
        after_ms: number
        for_ms: number
        aimed_at: integer
        links list list: integer
        processes list: integer
        follower?: boolean
        command?: string
      scenario?: *scenario_2
      simulation?:
        scenario?: *scenario_2
        schedules?: integer
        faults? list: word partition cut one-way bridge leader-churn succession loss drop delay duplicate pause kill crash stop start upgrade power-loss clock-jump clock-skew clock-drift disk-error disk-full truncate corrupt wipe error error-after-effect outage evict lag failover
    never_ran? list: string
    lcov?: string
    recorded?: string
    log?: string
    timeline_svg?: string
    page_html?: string
    evidence list: *evidence
    assumptions list: string
    references list: *references
    next_steps list: string
    reproduce: string
    run?: { id: string, uri: string }
  test_service:
    summary: string
    verdict: word holds violated unknown
    basis: word proof exhaustive sampled observed
    exercised map: number
    reason_codes? list: string
    mode?: word simulated real
    network?: word namespaces relays
    disk_model?: word ext4 posix
    tested? list: { command: string, version?: string }
    leader_changes?: integer
    outages? list: *outages
    started_at?: string
    log_folder?: string
    history?: word holds violated unknown
    findings? list: *findings
    faults? list: *faults_2
    statistics?: *statistics
    repeats?: { failed: integer, runs: integer }
    search?: *search
    cost?: *cost
    upgrade?: *upgrade
    steps? list: string
    conflict?: *conflict
    exception?: string
    rows? list: string
    sequence_diagram?: string
    scenario?: *scenario_2
    trace?: { events list: string, total: integer, offset?: integer, next_offset?: integer }
    replay?: *replay
    never_ran? list: string
    lcov?: string
    recorded?: string
    log?: string
    timeline_svg?: string
    page_html?: string
    evidence list: *evidence
    assumptions list: string
    references list: *references
    next_steps list: string
    reproduce: string
    run?: { id: string, uri: string }
    scan?:
      findings list:
        id: string
        kind: word leak race both-succeed wrong-effect duplicate-effect lost-effect hang deadlock error partial-write stale-cache response
        harm?: string
        text: string
        requests list: string
        conflict?: *conflict
        steps? list: *steps_2
        rows list: string
        exception?: string
        test_file?: string
        write_error?: string
        scenario_file?: string
        secrets list: string
        kept list: string
        reduced: boolean
      remarks? list: string
      since?:
        revision: string
        differences? list:
          kind: word lock constraint transaction status call statement order values rows
          request?: string
          data list: string
          text: string
          source?: string
          base_source?: string
        lost_guards? list: { id: string, status: word open cleared accepted, text: string, remedy?: string }
        not_loaded? list: string
        existing list: { id: string, text: string }
        not_compared list: { id: string, text: string }
        not_run list: string
      accepted list: string
      broad_ids list: { id: string, covers list: string, narrower list: string }
      notes list: string
      coverage?:
        writes list: { number: integer, operation: string, status: [ integer, "null" ], changed list: string }
        unwritten_tables list: string
        unconsumed_queues? list: string
        missing_operations? list: string
      shard?:
        plan: string
        passed: boolean
        causes list: { prefix: string, rank: number, position?: integer, keys list: string, recorded? list: { kind: string, requests list: string } }
        unused list: string
      not_compared list: string
      cases?: { planned: integer, finished: integer }
      not_reached list: string
      not_replayed list: string
      undecided list: string
      ignored list: string
    verified?: { test_files list: string, other_findings? list: { id: string, status: word known new } }
    trial?: { ready: boolean, corrections list: string, output?: string, file: string }
  read_run:
    summary: string
    items list: string
    total: integer
    next_cursor?: string
    parts list: { name: string, items: integer }
    origin: string
    reproduce: string
    assumptions? list: string
    next_steps? list: string
    run?: { id: string, uri: string }
commands:
  quorate: { --version?: flag, -V?: same as --version }
  quorate call:
    <1>: string
    <2>? list: string
    --input?: string
    -i?: same as --input
    --out?: string
    -o?: same as --out
    --html?: string
    --svg?: string
    --detailed?: flag
    --json?: flag
    --jsonl?: flag
  quorate tools: { <1>?: string, --answer?: flag, --detailed?: flag, --json?: flag }
  quorate simulate:
    <1>?: string
    <2>? list: string
    --nodes?: string
    -n?: same as --nodes
    --variant?: string
    --set?: string
    --scenario?: string
    --runs?: string
    --seed?: string
    --duration-ms?: string
    --replay?: string
    --svg?: string
    --html?: string
    --shiviz?: string
    --detailed?: flag
    --json?: flag
  quorate logs:
    <1> list: string
    --node?: string
    --since?: string
    --until?: string
    --system?: string
    --question?: string
    -q?: same as --question
    --lines?: flag
    --around?: string
    --match?: string
    --exclude?: string
    --only-node?: string
    --level?: string
    --templates?: string
    --baseline?: string
    --limit?: string
    --offset?: string
    --time-limit-ms?: string
    --html?: string
    --svg?: string
    --detailed?: flag
    --json?: flag
  quorate solve:
    <1>: string
    <2>? list: string
    --nodes?: string
    -n?: same as --nodes
    --failures?: string
    -f?: same as --failures
    --consistency?: string
    -c?: same as --consistency
    --latency-ms?: string
    --partition-probability?: string
    --byzantine?: flag
    --detailed?: flag
    --json?: flag
  quorate audit:
    <1> list: string
    --survive?: string
    --down?: string
    --failures?: string
    -f?: same as --failures
    --no-write-loss?: flag
    --fully-replicated?: flag
    --zone?: string
    --set?: string
    --detailed?: flag
    --json?: flag
    --no-write-drop?: flag
  quorate spec:
    <1>: string
    --config?: string
    -c?: same as --config
    --module-path?: string
    -I?: same as --module-path
    --use-translation?: flag
    --constant?: string
    --invariant?: string
    -i?: same as --invariant
    --property?: string
    -p?: same as --property
    --simulate?: flag
    --no-simulate?: flag
    --depth?: string
    --count?: string
    --seed?: string
    --inductive?: string
    --mutate?: flag
    --eval?: string
    --trace? list: string
    --unlogged?: string
    --max-unlogged-steps?: string
    --env?: string
    --depth-first?: flag
    --no-deadlock?: flag
    --parse-only?: flag
    --full-space?: flag
    --max-states?: string
    --max-memory-mb?: string
    --workers?: string
    --time-limit-ms?: string
    --continue?: string
    --html?: string
    --svg?: string
    --itf?: string
    --export-json?: string
    --cover?: string
    --graph?: string
    --junit?: string
    --detailed?: flag
    --json?: flag
    --threads?: string
  quorate check-model:
    <1>?: string
    <2>? list: string
    --model?: string
    -m?: same as --model
    --nodes?: string
    -n?: same as --nodes
    --variant?: string
    --set?: string
    --property?: string
    -p?: same as --property
    --max-term?: string
    --messages-per-link?: string
    --crashes?: string
    --losses?: string
    --partitions?: string
    --search?: string
    --max-states?: string
    --time-limit-ms?: string
    --exact?: flag
    --full-space?: flag
    --continue?: string
    --html?: string
    --svg?: string
    --detailed?: flag
    --json?: flag
    --kills?: string
    --drops?: string
  quorate ask:
    <1>?: string
    --model?: string
    -m?: same as --model
    --effort?: string
    --answers?: string
    --files?: string
    --run?: string
    --resume?: string
    --transcript?: string
    --max-turns?: string
    --context-tokens?: string
    --time-limit-ms?: string
    --backend?: string
    --json?: flag
  quorate example: { <1>?: string, <2>?: string }
  quorate setup:
    <1>: string
    --write?: flag
    --files?: string
    --run?: string
    --name?: string = "quorate"
    --file?: string
    --force?: flag
    --reset?: flag
  quorate doctor: { --server?: string, --json?: flag }
  quorate container: {}
  quorate container up: { --base?: string, --stores?: string }
  quorate container down: {}
  quorate init: { <1>?: string = ".", <2>? list: string, --print?: flag, --try?: flag }
  quorate record: { <1>?: string = "quorate-recording.har", --file?: string, --port?: string }
  quorate scan:
    <1>? list: string
    --file?: string
    --seconds?: string
    --max-seconds?: string
    --schedules?: string
    --faults?: string
    --strict?: flag
    --only?: string
    --since?: string
    --verify?: string
    --watch?: flag
    --reference?: flag
    --upgrade-from?: string
    --threads?: string
    --shard?: string
    --restart?: flag
    --html?: string
    --junit?: string
    --sarif?: string
    --annotations?: string
    --detailed?: flag
    --json?: flag
    --workers?: string
  quorate test:
    <1>? list: string
    --faults?: string
    --seconds?: string
    --threads?: string
    --scenario?: string
    --save?: string
    --runs?: string
    --watch?: flag
    --seed?: string
    --shrink?: flag
    --replay?: string
    --mode?: string
    --set?: string
    --html?: string
    --svg?: string
    --log?: string
    --junit?: string
    --detailed?: flag
    --json?: flag
    --quick?: flag
    --depth?: string
    --shard?: string
    --restart?: flag
    --strict?: flag
    --reference?: flag
    --upgrade-from?: string
    --since?: string
    --update-serial?: flag
    --schedules?: string
    --trace?: string or nothing
    --workload?: string
    -w?: same as --workload
    --nodes?: string
    -n?: same as --nodes
    --latency?: string
    --clients?: string
    --rate?: string
    --consistency?: string
    -c?: same as --consistency
    --speed?: string
    --history?: string
    --skip-faults?: string
    --majority-for?: string
    --max-crashed?: string
    --clock-skew?: string
    --clock-drift?: string
    --invariants?: string
    --spec?: string
    --spec-config?: string
    --unlogged?: string
    --coverage?: string
    --server?: string
    --client?: string
    --store?: string
    --network?: string
    --setting?: string
    --probe?: flag
    --keep-logs?: flag
    --disk-model?: string
    --crash-states?: string
    --keep?: flag
    --workers?: string
    --kill-states?: string
  quorate check:
    <1> list: string
    --model?: string
    -m?: same as --model
    --consistency?: string
    -c?: same as --consistency
    --initial?: string
    --map?: string
    --observe-failed-cas?: flag
    --set?: string
    --time-limit-ms?: string
    --html?: string
    --svg?: string
    --junit?: string
    --detailed?: flag
    --json?: flag
  quorate serve:
    --answers?: string
    --tools?: string
    --files? list: string or nothing
    --run?: string
    --stores?: string
    --limit?: string
    --http?: string
    --token-env?: string
    --public-url?: string
    --issuer?: string
    --jwks-url?: string
    --audience?: string
    --allowed-host?: string
    --allowed-origin?: string
  quorate maelstrom: {}
  quorate maelstrom test:
    <1>? list: string
    --workload?: string = "lin-kv"
    -w?: same as --workload
    --bin: string
    --node-count?: string
    --nodes?: string
    --time-limit?: string = "10"
    --rate?: string = "5"
    --concurrency?: string = "1n"
    --latency?: string = "0"
    --latency-dist?: string
    --nemesis?: string
    --nemesis-interval?: string
    --topology?: string
    --availability?: string
    --consistency-models?: string
    --key-count?: string
    --max-txn-length?: string
    --max-writes-per-key?: string
    --log-stderr?: flag
    --log-net-send?: flag
    --log-net-recv?: flag
    --html?: string
    --svg?: string
    --detailed?: flag
    --json?: flag
  quorate tlc: { <1>? list: string }
  quorate sweep:
    <1>: string
    <2>? list: string
    --each?: string
    -e?: same as --each
    --seeds?: string
    -s?: same as --seeds
    --first-seed?: string = "1"
    --per-job?: string = "1000"
    --shards?: string
    --queue?: string
    -q?: same as --queue
    --name?: string
    --threads?: string
    -t?: same as --threads
    --files?: string
    --html?: string
    --junit?: string
    --sarif?: string
    --annotations?: string
    --detailed?: flag
    --json?: flag
    --workers?: string
  quorate worker:
    --queue?: string
    -q?: same as --queue
    --threads?: string
    -t?: same as --threads
    --files?: string
    --run?: string
    --stores?: string
    --workers?: string
  quorate queue: { command?: string = list }
  quorate queue list: { --queue?: string, -q?: same as --queue, --json?: flag }
  quorate queue cancel: { <1>: string, --queue?: string, -q?: same as --queue }
  quorate eval: { command?: string = run }
  quorate eval run:
    <1>? list: string
    --arm?: string
    -a?: same as --arm
    --model?: string
    -m?: same as --model
    --effort?: string
    --cases?: string = "evals/cases"
    --large?: flag
    --repeats?: string = "1"
    --concurrency?: string = "1"
    --spend-usd?: string = "0"
    --price-usd?: string
    --batch?: flag
    --judge?: string
    --results?: string
    --html?: string
    --junit?: string
    --json?: flag
  quorate eval compare: { <1>: string, <2>: string }
  quorate eval generate: { <1>: string, --size?: string = "100", --seed?: string = "0", --out?: string, -o?: same as --out }
  quorate eval list: { --cases?: string = "evals/cases" }
  quorate eval export: { <1>: string, <2>? list: string, --large?: flag, --cases?: string = "evals/cases" }
  quorate eval grade: { <1> list: string, --results?: string, --cases?: string = "evals/cases", --json?: flag }
  quorate completion: { <1>: string }
  quorate __complete: { <1>: string }
choices:
  setup host: word claude-code claude-desktop cursor vscode windsurf zed codex gemini-cli
  serve --limit:
    threads?: integer 1..256
    thread_memory_mb?: integer 256..65536
    call_seconds?: integer 20..86400
    jobs?: integer 0..256
    jobs_per_client?: integer 1..256
    job_idle_seconds?: integer 1..86400
    waiting_calls?: integer 1..10000
    waiting_calls_per_client?: integer 1..10000
    calls?: integer 1..10000
    calls_per_client?: integer 1..10000
    requests_per_second?: integer 1..100000
    burst_requests?: integer 1..100000
    connections?: integer 1..100000
    body_mb?: integer 1..64
    drain_seconds?: integer 0..3600
  serve --tools design: word solve_problem analyze_quorum analyze_consistency run_simulation tune_timeouts generate_retry_config plan_partitions plan_transaction resolve_conflict review_solution prepare_handoff
  serve --tools verify: word check_model check_specification check_history test_implementation test_service run_simulation review_solution
  serve --tools debug: word interpret_logs audit_cluster check_history resolve_conflict run_simulation
  serve --tools operate: word interpret_logs audit_cluster plan_recovery tune_timeouts generate_retry_config plan_partitions
prompts:
  choose_a_consistency_model: { application: string, setup?: string }
  choose_a_quorum: { nodes: string, read_fraction?: string, optimize?: string }
  design_a_system: { requirements: string, consistency?: string }
  explain_a_trace: { trace: string, audience?: string }
  investigate_an_incident: { logs: string, symptom?: string }
  plan_a_recovery: { situation: string, system?: string, version?: string }
  prepare_a_game_day: { cluster: string, concern?: string }
  prove_or_refute_a_protocol: { claim: string, protocol?: string }
  review_a_design: { design: string }
  review_change: { change: string }
  test_a_service: { service: string }
files:
  quorate.yaml:
    $schema?: string ..100000
    description?: string ..100000
    requires? list ..200: &requires
      - { program: string ..100000, install: string ..100000 }
      - { check: [ string ..100000 /\S/, { _ list 1..200: [ string ..100000, number, boolean ] } ], install: string ..100000 }
    version?: [ string ..100000 /\S/, { _ list 1..200: [ string ..100000, number, boolean ] } ]
    path? list ..200: string ..100000
    settings? map /^[A-Za-z][\w-]{0,63}$/: &settings
      - [ string ..100000, number, boolean ]
      - default: [ string ..100000, number, boolean ]
        choices? list 1..: [ string ..100000, number, boolean ]
        description?: string ..100000
    options? map /^[A-Za-z][\w-]{0,63}$/ list ..200: string /^\w[\w.-]*$/
    env? map /^[A-Za-z_]\w*$/: [ string ..100000, number, boolean ]
    non_root?: boolean = false
    ports? map /^[A-Za-z][\w-]{0,63}$/: integer 1..65535
    files? map /^\w[\w.-]*(?:\/\w[\w.-]*)*$/: [ string ..100000, { from: string ..100000 } ]
    init?: [ string ..100000 /\S/, { _ list 1..200: [ string ..100000, number, boolean ] } ]
    server?: &server
      - [ string ..100000 /\S/, { _ list 1..200: [ string ..100000, number, boolean ] } ]
      - { "_ map /^[A-Za-z][\\w-]{0,63}$/": [ string ..100000 /\S/, { _ list 1..200: [ string ..100000, number, boolean ] } ] }
    setup?: [ string ..100000 /\S/, { _ list 1..200: [ string ..100000, number, boolean ] } ]
    ready?: [ string ..100000 /\S/, { _ list 1..200: [ string ..100000, number, boolean ] } ]
    leader?: [ string ..100000 /\S/, { _ list 1..200: [ string ..100000, number, boolean ] } ]
    client?: [ string ..100000 /\S/, { _ list 1..200: [ string ..100000, number, boolean ] } ]
    stop_signal?: word SIGTERM SIGINT SIGQUIT SIGHUP SIGUSR1 SIGUSR2
    roles? map /^[A-Za-z][\w-]{0,63}$/:
      env? map /^[A-Za-z_]\w*$/: [ string ..100000, number, boolean ]
      non_root?: boolean
      ports? map /^[A-Za-z][\w-]{0,63}$/: integer 1..65535
      files? map /^\w[\w.-]*(?:\/\w[\w.-]*)*$/: [ string ..100000, { from: string ..100000 } ]
      init?: [ string ..100000 /\S/, { _ list 1..200: [ string ..100000, number, boolean ] } ]
      server?: *server
      setup?: [ string ..100000 /\S/, { _ list 1..200: [ string ..100000, number, boolean ] } ]
      ready?: [ string ..100000 /\S/, { _ list 1..200: [ string ..100000, number, boolean ] } ]
      leader?: [ string ..100000 /\S/, { _ list 1..200: [ string ..100000, number, boolean ] } ]
      client?: [ string ..100000 /\S/, { _ list 1..200: [ string ..100000, number, boolean ] } ]
      stop_signal?: word SIGTERM SIGINT SIGQUIT SIGHUP SIGUSR1 SIGUSR2
      count?: integer 1..100 = 1
      spare?: integer 0..100 = 0
      clients?: boolean = true
      faults?: boolean = true
      upgrade?: *server
      depends_on? list ..200: string /^[A-Za-z][\w-]{0,63}$/
      join?:
        before?: [ string ..100000 /\S/, { _ list 1..200: [ string ..100000, number, boolean ] } ]
        after?: [ string ..100000 /\S/, { _ list 1..200: [ string ..100000, number, boolean ] } ]
    faults? list ..200:
      - &a33
        - word partition cut one-way bridge leader-churn succession loss drop delay duplicate pause kill crash stop start upgrade power-loss clock-jump clock-skew clock-drift disk-error disk-full truncate corrupt wipe error error-after-effect outage evict lag failover
        - kind: word partition cut one-way bridge leader-churn succession loss drop delay duplicate pause kill crash stop start upgrade power-loss clock-jump clock-skew clock-drift disk-error disk-full truncate corrupt wipe error error-after-effect outage evict lag failover
          target?: [ word leader follower minority all, "string /^[A-Za-z][\\w-]{0,63}$/" ]
          role?: string /^[A-Za-z][\w-]{0,63}$/
          seconds?: number 0..3600
        - name: string /^[A-Za-z][\w-]{0,63}$/
          start: [ string ..100000 /\S/, { _ list 1..200: [ string ..100000, number, boolean ] } ]
          end?: [ string ..100000 /\S/, { _ list 1..200: [ string ..100000, number, boolean ] } ]
          target?: [ word leader follower minority all, "string /^[A-Za-z][\\w-]{0,63}$/" ]
          role?: string /^[A-Za-z][\w-]{0,63}$/
          seconds?: number 0..3600
      - { _ list 1..200: *a33 }
    nodes?: integer 1..100
    workload?: *workload
    consistency?: word linearizable sequential causal-memory causal-convergence causal pram writes-follow-reads monotonic-writes monotonic-reads read-your-writes read-uncommitted read-committed read-atomic prefix snapshot-isolation repeatable-read serializable strong-session-read-uncommitted strong-session-read-committed strong-session-prefix strong-session-snapshot-isolation strong-session-serializable strong-read-uncommitted strong-read-committed strong-snapshot-isolation strict-serializable constant-total nothing-lost intact-log
    seconds?: number 1..3600
    clients?: integer 1..1000
    rate?: number 0.1..100000
    keys?: integer 1..1000
    latency_ms?: number 0..60000
    latency_distribution?: word constant uniform exponential
    expect_failover?: boolean
    expect_traffic?: boolean
    availability?: number 0..1
    transaction_length_max?: integer 1..100
    writes_per_key_max?: integer 1..10000
    network?: word auto namespaces relays
    timeouts?: *timeouts
    disk_model?: word ext4 posix
    crash_states?: integer 0..1e8
  quorate.yaml of services:
    $schema?: string
    description?: string
    environment?: string 1..
    service?: [ string 1.., { _ list 1..: "string,number,boolean" } ]
    port?: [ integer 1..65535, { _ list: integer 1..65535 } ]
    services? map /^[A-Za-z][\w-]{0,39}$/:
      run?: [ string 1.., { _ list 1..: "string,number,boolean" } ]
      folder?: string 1..
      port?: [ integer 1..65535, { _ list: integer 1..65535 } ]
      host?: [ "string /^[A-Za-z][\\w.-]*$/", { _ list: "string /^[A-Za-z][\\w.-]*$/" } ]
      replicas?: word 1
      postgres?: &postgres
        - boolean
        - string 1..
        - { _ list 1..: "string,number,boolean" }
        - schema: [ string 1.., { _ list 1..: "string,number,boolean" } ]
          tool?: word drizzle prisma flyway goose dbmate supabase sqlx golang-migrate autocommit transaction
          before?: string 1..
      mysql?: *postgres
      sqlite?: &sqlite
        - boolean
        - string 1..
        - { _ list 1..: "string,number,boolean" }
        - path?: string 1..
          schema?: [ string 1.., { _ list 1..: "string,number,boolean" } ]
          tool?: word drizzle prisma flyway goose dbmate supabase sqlx golang-migrate autocommit transaction
          before?: string 1..
      mongodb?: [ boolean, string 1.., { _ list 1..: "string,number,boolean" } ]
      redis?: boolean = false
      rabbitmq?: [ boolean, string 1.., { _ list 1..: "string,number,boolean" } ]
      kafka?: [ boolean, string 1.., { _ list 1..: "string,number,boolean" } ]
      redirect? map: &redirect
        - string /^(?:\/.+|(?:[\w.-]+|\[[\da-f:]+\])(?::[1-9]\d{0,4})?)$/
        - { _ list: "string /^(?:\\/.+|(?:[\\w.-]+|\\[[\\da-f:]+\\])(?::[1-9]\\d{0,4})?)$/" }
      env? map: string,number,boolean,null
    replicas?: word 1 separate
    workers? map /^[A-Za-z][\w-]{0,39}$/:
      - string 1..
      - { _ list 1..: "string,number,boolean" }
      - { run: [ string 1.., { _ list 1..: "string,number,boolean" } ], times?: integer 1..6, service?: "string /^[A-Za-z][\\w-]{0,39}$/" }
    postgres?: *postgres
    mysql?: *postgres
    sqlite?: *sqlite
    mongodb?: [ boolean, string 1.., { _ list 1..: "string,number,boolean" } ]
    redis?: boolean = false
    rabbitmq?: [ boolean, string 1.., { _ list 1..: "string,number,boolean" } ]
    kafka?: [ boolean, string 1.., { _ list 1..: "string,number,boolean" } ]
    redirect? map: *redirect
    stubs?:
      - { _ list: "string /^[A-Za-z][\\w-]{0,39}$/" }
      - _ map /^[A-Za-z][\w-]{0,39}$/:
          - _ map /^(?:[A-Z]+ )?\//: &map
              status?: integer 200..599
              headers? map /^[\w!#$%&'*+.^`|~-]+$/: string,number,boolean
              json?: any
              body?: string
              idempotent?: boolean
          - type?: word http stripe smtp
            host?: [ string 1.., { _ list: string 1.. } ]
            module?: string 1..
            run?: [ string 1.., { _ list 1..: string } ]
            webhook?:
              - string 1..
              - to: string 1..
                events? list 1..: string 1..
                api_version?: string /^\d{4}-\d\d-\d\d(\.[a-z]+)?$/
                signature?: word stripe standard hmac
                secret?: string 1..
                headers? map /^[\w-]+$/: string /^[\x20-\x7e]*$/
                header?: string /^[\w-]+$/
                prefix?: string /^[\x20-\x7e]*$/
                algorithm?: word sha1 sha256 sha512
                encoding?: word hex base64
            objects? list: { id: string 1.., others?: any }
            api_version?: string /^\d{4}-\d\d-\d\d(\.[a-z]+)?$/
            auth?: boolean
            outcomes?: boolean
            routes? map /^(?:[A-Z]+ )?\//: *map
          - "null"
    env? map: string,number,boolean,null
    secrets? list: [ "string /^[A-Za-z_]\\w*$/", { number: "string /^[A-Za-z_]\\w*$/" } ]
    secret_names? list: string 1..
    strict?: boolean
    finding?:
      atomic?: boolean
      pause?: boolean
      effects?: boolean
      job_seconds?: number 0..82800
      unread? list: string 1..
      minor? list: string 1..
      serial? map map map: any
      cases? list: string 1..
      recorded? list: { kind: string 1.., requests list 1..2: string 1.. }
      operations? map 1.. list: string 1..
      data? list: string
      recording?: string 1..
      secrets? map /^[A-Za-z_]\w*$/: string 1..
    upgrade?:
      from?: string 1..
      install?: [ string 1.., { _ list 1..: "string,number,boolean" } ]
      migrate?: [ string 1.., { _ list 1..: "string,number,boolean" } ]
      order? list: word stop migrate workers service
      accepted? list: string 1..
      rows?: string 1..
      large_tables? list: string 1..
      untested_tables? list: string 1..
    scan?:
      recording?:
        - string 1..
        - _ list ..1000: &list_2
            service?: string /^[A-Za-z][\w-]{0,39}$/
            get?: string /^\/.*/
            post?: string /^\/.*/
            put?: string /^\/.*/
            patch?: string /^\/.*/
            delete?: string /^\/.*/
            stub?: string /^[A-Za-z][\w-]{0,39}$/
            pay?: string 1..
            renew?: string 1..
            run?: [ string 1.., { _ list 1..: "string,number,boolean" } ]
            publish?: [ string 1.., { _ map: "string,number,boolean" } ]
            headers? map /^[\w!#$%&'*+.^`|~-]+$/: string,number,boolean
            cookies? map /^[\w!#$%&'*+.^`|~-]+$/: string,number,boolean
            json?: any
            form? map: string,number,boolean
            body?: string
            multipart?: &multipart
              - _ map: &map_2
                  - string,number,boolean
                  - { file: string 1.., filename?: string, type?: "string /^[\\x20-\\x7e]+$/" }
                  - { text: string, filename?: string, type?: "string /^[\\x20-\\x7e]+$/" }
              - { _ list map: *map_2 }
            body_file?: string 1..
            status?: integer 200..599
            expect?: any
            save? map /^[A-Za-z_]\w*$/: &save
              - string 1..
              - cookie?: string 1..
                header?: string 1..
                form?: string 1..
                stub?: string /^[A-Za-z][\w-]{0,39}$/
                contains?: string 1..
                field?: string 1..
                match?: string 1..
                base64?: string 1..
            wait_seconds?: number 0.001..86400
      origin?: [ string, { "_ map /^[A-Za-z][\\w-]{0,39}$/": string } ]
      openapi?: [ string 1.., { get: string /^\/.*/ } ]
      accepted? list: string 1..
      unrelated? list: string 1..
      untested?: word block report
    setup? list ..1000: *list_2
    actions?:
      - _ list: &list_3
          - service?: string /^[A-Za-z][\w-]{0,39}$/
            get?: string /^\/.*/
            post?: string /^\/.*/
            put?: string /^\/.*/
            patch?: string /^\/.*/
            delete?: string /^\/.*/
            stub?: string /^[A-Za-z][\w-]{0,39}$/
            pay?: string 1..
            renew?: string 1..
            run?: [ string 1.., { _ list 1..: "string,number,boolean" } ]
            publish?: [ string 1.., { _ map: "string,number,boolean" } ]
            headers? map /^[\w!#$%&'*+.^`|~-]+$/: string,number,boolean
            cookies? map /^[\w!#$%&'*+.^`|~-]+$/: string,number,boolean
            json?: any
            form? map: string,number,boolean
            body?: string
            multipart?: *multipart
            body_file?: string 1..
            status?: integer 200..599
            expect?: any
            save? map /^[A-Za-z_]\w*$/: *save
            setup? list ..100: &setup
              service?: string /^[A-Za-z][\w-]{0,39}$/
              get?: string /^\/.*/
              post?: string /^\/.*/
              put?: string /^\/.*/
              patch?: string /^\/.*/
              delete?: string /^\/.*/
              stub?: string /^[A-Za-z][\w-]{0,39}$/
              pay?: string 1..
              renew?: string 1..
              run?: [ string 1.., { _ list 1..: "string,number,boolean" } ]
              publish?: [ string 1.., { _ map: "string,number,boolean" } ]
              headers? map /^[\w!#$%&'*+.^`|~-]+$/: string,number,boolean
              cookies? map /^[\w!#$%&'*+.^`|~-]+$/: string,number,boolean
              json?: any
              form? map: string,number,boolean
              body?: string
              multipart?: *multipart
              body_file?: string 1..
              status?: integer 200..599
              expect?: any
              save? map /^[A-Za-z_]\w*$/: *save
            times?: integer 1..6
          - setup? list ..100: *setup
            cookies? map /^[\w!#$%&'*+.^`|~-]+$/: string,number,boolean
            steps list 1..100: *setup
            times?: integer 1..6
          - { _ list 1..100: *setup }
      - { "_ map /^[A-Za-z][\\w-]{0,39}$/": *list_3 }
    never? map 1..: &never [ string 1.., { run: [ string 1.., { _ list 1..: "string,number,boolean" } ] }, { module: string 1.. } ]
    finally? map 1..: *never
    allow_errors? list: [ integer 200..599, word 5xx deadlock ]
    retry?: { attempts?: integer 1..20 = 4, 'statuses? list = [409,"5xx"]': [ integer 200..599, word 5xx ] }
    faults? list ..1000: word partition cut one-way bridge leader-churn succession loss drop delay duplicate pause kill crash stop start upgrade power-loss clock-jump clock-skew clock-drift disk-error disk-full truncate corrupt wipe error error-after-effect outage evict lag failover
    pause_seconds?: number 0.001..2592000 = 360
    outage_seconds?: number 0.001..86400 = 45
    lag_seconds?: number 0.01..600 = 1
    stop_seconds?: number 1..600 = 30
    failover_seconds?: number 1..600 = 60
    depth?: word quick full
    seconds?: number 1..3600
    timeout_seconds?: number 1..3600 = 120
    external_ports? list: integer 1..65535
    external_hosts? list: string /^(?:[\w.-]+|\[[\da-f:]+\])(?::\d{1,5})?$/
    external_sockets? list: string /[^*./]/
    expected_refusals? list: string /^(?:[/@].+|(?:[\w.*-]+|\[[\da-f:]+\])(?::\d{1,5})?)$/
    writable_paths? list: string /[^*./]/
  quorate.yaml of crashes:
    $schema?: string ..100000
    description?: string ..100000
    requires? list ..200: *requires
    path? list ..200: string ..100000
    settings? map /^[A-Za-z][\w-]{0,63}$/: *settings
    env? map /^[A-Za-z_]\w*$/: [ string ..100000, number, boolean ]
    version?: [ string ..100000 /\S/, { _ list 1..200: [ string ..100000, number, boolean ] } ]
    seconds?: number 1..3600
    timeouts?: *timeouts
    disk_model?: word ext4 posix
    crash_states?: integer 0..1e8
    init?: [ string ..100000 /\S/, { _ list 1..200: [ string ..100000, number, boolean ] } ]
    command: [ string ..100000 /\S/, { _ list 1..200: [ string ..100000, number, boolean ] } ]
    recover: [ string ..100000 /\S/, { _ list 1..200: [ string ..100000, number, boolean ] } ]
  quorate.yaml of nodes:
    $schema?: string ..4096
    description?: string ..4096
    roles map /^[A-Za-z][\w-]{0,63}$/:
      program: [ string ..4096 /\S/, { _ list 1..100: [ string ..4096, number, boolean ] } ]
      upgrade?: [ string ..4096 /\S/, { _ list 1..100: [ string ..4096, number, boolean ] } ]
      count?: integer 1..100 = 1
      spare?: integer 0..100 = 0
      clients?: boolean = true
      faults?: boolean = true
    faults? list ..100:
      - word partition cut one-way bridge leader-churn succession loss drop delay duplicate pause kill crash stop start upgrade power-loss clock-jump clock-skew clock-drift disk-error disk-full truncate corrupt wipe error error-after-effect outage evict lag failover
      - kind: word partition cut one-way bridge leader-churn succession loss drop delay duplicate pause kill crash stop start upgrade power-loss clock-jump clock-skew clock-drift disk-error disk-full truncate corrupt wipe error error-after-effect outage evict lag failover
        target?: string ..4096
    workload?: *workload
    consistency?: word linearizable sequential causal-memory causal-convergence causal pram writes-follow-reads monotonic-writes monotonic-reads read-your-writes read-uncommitted read-committed read-atomic prefix snapshot-isolation repeatable-read serializable strong-session-read-uncommitted strong-session-read-committed strong-session-prefix strong-session-snapshot-isolation strong-session-serializable strong-read-uncommitted strong-read-committed strong-snapshot-isolation strict-serializable constant-total nothing-lost intact-log
    seconds?: number 1..3600
    clients?: integer 1..1000
    rate?: number 0.1..100000
    keys?: integer 1..1000
    latency_ms?: number 0..60000
    latency_distribution?: word constant uniform exponential
    topology?: word grid line total tree tree2 tree3 tree4
    majority_for?: word all writes none
    builtin_invariants?: boolean
    skip_faults? list ..1000: word partition cut one-way bridge leader-churn succession loss drop delay duplicate pause kill crash stop start upgrade power-loss clock-jump clock-skew clock-drift disk-error disk-full truncate corrupt wipe error error-after-effect outage evict lag failover
    max_crashed?: [ integer 0..100, word minority ]
    clock_skew_ms?: number 0..3.16224e10
    clock_drift?: number 0..0.9
    expect_failover?: boolean
    expect_traffic?: boolean
    availability?: number 0..1
    transaction_length_max?: integer 1..100
    writes_per_key_max?: integer 1..10000
resources:
  quorate://agent: text/markdown
  quorate://glossary: text/markdown
  quorate://references: text/markdown
  quorate://schemas/analyze_quorum: application/schema+json
  quorate://schemas/audit_cluster: application/schema+json
  quorate://schemas/analyze_consistency: application/schema+json
  quorate://schemas/run_simulation: application/schema+json
  quorate://schemas/check_model: application/schema+json
  quorate://schemas/check_specification: application/schema+json
  quorate://schemas/check_history: application/schema+json
  quorate://schemas/interpret_logs: application/schema+json
  quorate://schemas/generate_retry_config: application/schema+json
  quorate://schemas/tune_timeouts: application/schema+json
  quorate://schemas/resolve_conflict: application/schema+json
  quorate://schemas/plan_partitions: application/schema+json
  quorate://schemas/plan_transaction: application/schema+json
  quorate://schemas/plan_recovery: application/schema+json
  quorate://schemas/solve_problem: application/schema+json
  quorate://schemas/review_solution: application/schema+json
  quorate://schemas/prepare_handoff: application/schema+json
  quorate://schemas/test_implementation: application/schema+json
  quorate://schemas/test_service: application/schema+json
  quorate://schemas/read_run: application/schema+json
  ui://quorate/viewer: text/html;profile=mcp-app
  quorate://references/{id}: application/json
  quorate://schemas/{tool}: application/schema+json
  quorate://runs/{id}: application/json
  /mcp: http
  /healthz: http
  /.well-known/oauth-protected-resource: http
environment:
  ANTHROPIC_API_KEY: variable
  ANTHROPIC_AUTH_TOKEN: variable
  ANTHROPIC_BASE_URL: variable
  APPDATA: variable
  CLAUDE_CONFIG_DIR: variable
  CODEX_HOME: variable
  COLUMNS: variable
  FORCE_COLOR: variable
  GEMINI_CLI_HOME: variable
  HOME: variable
  JAVA_OPTS: variable
  JAVA_TOOL_OPTIONS: variable
  JDK_JAVA_OPTIONS: variable
  LOCALAPPDATA: variable
  NODE_OPTIONS: variable
  NO_COLOR: variable
  PATH: variable
  QUORATE_CALL_SECONDS: variable
  QUORATE_EFFORT: variable
  QUORATE_EXTENSION: variable
  QUORATE_LINUX: variable
  QUORATE_LINUX_MOUNT: variable
  QUORATE_LOG: variable
  QUORATE_MODEL: variable
  QUORATE_QUEUE: variable
  QUORATE_READ_FOLDERS: variable
  QUORATE_RUN_FOLDER: variable
  QUORATE_STATE_DIR: variable
  QUORATE_TOKEN: variable
  TERM: variable
  XDG_CONFIG_HOME: variable
  XDG_STATE_HOME: variable
names:
  package: quorate
  program: quorate
  registry-entry: io.github.quorate/quorate
  server-of-project: quorate
  tools-in-plugin: mcp__plugin_quorate_quorate__*
  agent: distributed-systems-engineer
  skill: distributed-systems review-change testing-distributed-code
exits: { verdict-holds: exit 0, verdict-violated: exit 1, verdict-unknown: exit 3, verdict-none: exit 0, unknown-flag: exit 2 }
failures:
  agent/answer_refused: exit 2
  agent/no_key: exit 2
  agent/key_refused: exit 2
  agent/request_refused: exit 2
  agent/unavailable: exit 2
  agent/unreadable_script: exit 2
  agent/unreadable_transcript: exit 2
  answer/too_large: exit 2
  availability/invalid_probability: exit 2
  availability/too_large: exit 2
  call/cancelled: exit 2
  call/job_limit: exit 2
  call/overdue: exit 2
  call/queue_full: exit 2
  eval/no_cases: exit 2
  eval/unreadable_case: exit 2
  eval/unreadable_results: exit 2
  file/changed: exit 2
  file/not_allowed: exit 2
  file/unreadable: exit 2
  file/unwritable: exit 2
  handoff/loop: exit 2
  handoff/too_deep: exit 2
  handoff/unknown_agent: exit 2
  history/broken: exit 2
  history/empty: exit 2
  history/too_large: exit 2
  history/unknown_format: exit 2
  history/unreadable: exit 2
  host/name_taken: exit 2
  host/not_installed: exit 2
  host/unfit_program: exit 2
  http/body_too_large: exit 2
  http/busy: exit 2
  http/draining: exit 2
  http/forbidden_host: exit 2
  http/forbidden_origin: exit 2
  http/issuer_unreachable: exit 2
  http/method_not_allowed: exit 2
  http/not_found: exit 2
  http/rate_limited: exit 2
  http/too_slow: exit 2
  http/unauthorized: exit 2
  http/unprotected: exit 2
  http/unreadable: exit 2
  http/unsupported_media_type: exit 2
  input/invalid: exit 2
  input/missing: exit 2
  input/conflict: exit 2
  input/too_large: exit 2
  input/unknown_tool: exit 2
  input/unparsable: exit 2
  internal/invariant: exit 70
  library/not_installed: exit 2
  linux/unreachable: exit 2
  model/bad_expression: exit 2
  model/bad_value: exit 2
  model/expression_limit: exit 2
  model/foreign_checkpoint: exit 2
  model/unknown_checkpoint: exit 2
  program/not_allowed: exit 2
  program/not_simulatable: exit 2
  program/not_started: exit 2
  queue/full: exit 2
  queue/name_taken: exit 2
  queue/unreachable: exit 2
  queue/worker_died: exit 2
  queue/worker_mismatch: exit 2
  quorum/infeasible: exit 2
  quorum/syntax: exit 2
  quorum/unknown_node: exit 2
  run/invalid_cursor: exit 2
  run/not_found: exit 2
  run/unknown_part: exit 2
  run/store_unavailable: exit 2
  simulation/foreign_token: exit 2
  solution/infeasible: exit 2
  time/exceeded: exit 3
