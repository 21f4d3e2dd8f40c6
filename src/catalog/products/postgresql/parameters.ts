/** The classes of PostgreSQL's parameters that are the same under every cluster manager. */
import { DEFAULT, OFF, ON, POSITIVE } from '../configuration.ts';

export const PARAMETERS = {
  availability: {
    wal_level: /^(?!minimal)/i,
    max_wal_senders: POSITIVE,
    'recovery_min_apply_delay default_transaction_read_only': OFF,
    'recovery_target recovery_target_lsn recovery_target_name recovery_target_time recovery_target_xid': DEFAULT,
    recovery_target_timeline: DEFAULT,
  },
  durability: { 'fsync full_page_writes': ON, data_sync_retry: OFF },
  reads: { hot_standby: ON },
  timing: { 'wal_sender_timeout wal_receiver_timeout wal_retrieve_retry_interval restart_after_crash': DEFAULT },
};

/** Slots and WAL retention decide whether a standby must be rebuilt, and not whether it acknowledges. */
export const HARMLESS_PARAMETERS = `allow_alter_system archive_* array_nulls auto_explain.* autovacuum*
  backend_flush_after backslash_quote bgwriter_* bonjour* *_buffers bytea_output check_function_bodies checkpoint_*
  client_connection_* client_encoding client_min_messages commit_delay commit_siblings compute_query_id
  constraint_exclusion *_cost createrole_self_grant cursor_tuple_fraction DateStyle db_user_namespace deadlock_timeout
  default_statistics_target default_table* default_text_search_config default_toast_compression
  default_transaction_deferrable default_transaction_isolation dynamic_shared_memory_type effective_* enable_*agg*
  enable_*append enable_*join* enable_*scan enable_*sort enable_*_reordering enable_gathermerge enable_material
  enable_memoize enable_nestloop enable_parallel_hash enable_partition* escape_string_warning event_* exit_on_error
  extension_* extra_float_digits file_*_method *_collapse_limit geqo* gin_* gss_* hash_mem_multiplier
  hot_standby_feedback huge_page* icu_* idle_*_timeout include include_if_exists IntervalStyle io_* jit* krb_* lc_*
  *_libraries lo_compat_privileges lock_timeout log_* maintenance_* max_active_replication_origins
  max_files_per_process max_*locks_per_* max_*_workers* max_notify_queue_pages max_prepared_transactions
  max_replication_slots max_slot_wal_keep_size max_stack_depth max_standby_*_delay max_wal_size max_worker_processes
  min_dynamic_shared_memory min_parallel_* min_wal_size old_snapshot_threshold parallel_leader_participation
  pg_stat_statements.* pgaudit.* plan_cache_mode primary_conninfo primary_slot_name quote_all_identifiers
  recovery_end_command recovery_init_sync_method recovery_prefetch recovery_target_action recovery_target_inclusive
  recursive_worktable_factor *reserved_connections restore_command row_security scram_iterations
  session_replication_role shared_memory_type standard_conforming_strings statement_timeout stats_* summarize_wal
  sync_replication_slots synchronize_seqscans synchronized_standby_slots tcp_* temp_* timezone* track_*
  transaction_timeout transform_null_equals unix_socket_* update_process_title vacuum_* wal_decode_* wal_init_zero
  wal_keep_* wal_log_hints wal_receiver_create_temp_slot wal_receiver_status_interval wal_recycle wal_skip_threshold
  wal_summary_* wal_sync_method wal_writer_* *work_mem xml* pg_hba* pg_ident* pgdata postgres_db`;
