import { type Configuration, DEFAULT, OFF, ON } from '../configuration.ts';
import defaults from './defaults.json' with { type: 'json' };

export const configuration: Configuration = {
  source: 'https://github.com/apache/cassandra/blob/trunk/src/java/org/apache/cassandra/config/Config.java',
  decisive: {
    availability: {
      'transient_replication_enabled enable_transient_replication maintenance_mode': OFF,
      '*consistency_levels_disallowed dc# datacenter# replication default_keyspace_rf': DEFAULT,
      // A lightweight transaction also needs a quorum at this level.
      'serial_consistency*': DEFAULT,
      'retry_policy retry_policy.class': /^(?!.*downgrading)/i,
    },
    roles: { 'join_ring start_native_transport': ON, write_survey: OFF },
    placement: { endpoint_snitch: /^(?!.*SimpleSnitch)/ },
    durability: { durable_writes: ON },
    reads: {
      'hinted_handoff_enabled auto_bootstrap paxos_repair_enabled': ON,
      'hinted_handoff_disabled_datacenters max_hint_window* skip_paxos_repair* paxos_topology_repair_*': DEFAULT,
      'disk_failure_policy commit_failure_policy': /^(?:stop|die)/,
      gc_grace_seconds: /^864000$/,
      paxos_variant: /^v[12]$/,
      paxos_state_purging: /^(?:legacy|repaired)$/,
      read_repair: /^blocking$/i,
    },
    timing: {
      'read_request_timeout* write_request_timeout* request_timeout* native_transport_timeout': DEFAULT,
      'failure_detector dynamic_snitch internode_tcp_*_timeout*': DEFAULT,
      'speculative_retry additional_write_policy': /^99(?:\.0)?p/i,
    },
    'planned failover': { 'block_for_peers_*': DEFAULT },
    reconfiguration: { 'transfer_hints_on_decommission reject_out_of_token_range_requests': DEFAULT },
  },
  // A guardrail rejects a request whether or not a node fails. No answer covers logins.
  harmless: `*_threshold *_threshold_* *_warned *_cache_* *_encryption_options* *_logging_options* sai_options*
    *_throttle* *throughput* *_directories *_interface* allocate_tokens_* allow_auto_snapshot allow_*_udfs
    allow_filtering_enabled client_error_* compressed_read_* alter_table_enabled authenticator* authorizer*
    *_authenticator* *_authorizer* auto_hints_* auto_optimise_* auto_snapshot* autocompaction_*
    automatic_sstable_upgrade available_processors back_pressure_* batchlog_* bloom_filter_* buffer_pool_* cache_load_*
    caching* cas_contention_* cdc* check_for_duplicate_* column_index_* comment commitlog_* compact* concurrent_*
    consecutive_message_* corrupted_tombstone_strategy counter_write_* cql_start_time crc_check_chance
    cross_node_timeout crypto_provider* data_disk_usage_* datacenter dc rack local_dc local-datacenter prefer_local
    default_compaction* default_secondary_index* default_time_to_live *denylist* diagnostic_events_* disk_access_mode
    disk_optimization_* drop_* enable_drop_* dynamic_data_masking_* dynamic_snitch_* materialized_views_enabled
    enable_materialized_views *sasi_indexes* *user_defined_function* user_function_* enforce_native_deadline_*
    extensions force_new_prepared_* gc_log_* group_by_enabled hint_window_persistent_enabled hints_*
    ideal_consistency_level incremental_backups index_summary_* *_index_interval initial_range_* initial_token
    inter_dc_tcp_nodelay internode_* intersect_filtering_* invalid_legacy_* keyspace listen_on_broadcast_address
    log_out_of_* max_concurrent_automatic_* max_hints_* max_mutation_size* max_space_usable_* max_streaming_retries
    max_top_* max_value_size* memtable* min_free_space_* min_tracked_* native_transport_* non_partition_restricted_*
    num_tokens otc_* partitioner paxos_contention_* paxos_on_linearizability_violations paxos_purge_* paxos_repair_*
    periodic_commitlog_* permissions_* range_request_* range_tombstone_* read_before_write_* read_thresholds_enabled
    repair_* report_unconfirmed_* role_manager* roles_* rpc_* secondary_indexes_enabled seeds seed_provider*
    severity_during_decommission simplestrategy_enabled skip_stream_* slow_query_* snapshot_* sstable*
    request_scheduler start_rpc startup_checks* storage_compatibility_mode stream* table_properties_* thrift_*
    top_partitions_enabled trace* trickle_fsync* truncate_request_* uncompressed_tables_enabled use_creation_time_*
    use_deterministic_* use_offheap_* use_statements_enabled user_timestamps_enabled uuid_sstable_*
    validation_preview_* vector_type_enabled windows_timer_interval zero_ttl_* load_balancing_policy*
    reconnection_policy* dynamicSeedDiscovery.* seedCount enableUDF persistence.commitLog* oneshot`,
  defaults,
  sections: 'cluster',
};
