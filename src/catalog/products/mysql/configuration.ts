import { type Configuration, ON } from '../configuration.ts';

export const configuration: Configuration = {
  source: 'https://dev.mysql.com/doc/refman/8.4/en/replication-options.html',
  decisive: {
    availability: { log_bin: /^(?!(?:off|false|0)$)/i, gtid_mode: ON },
    durability: { 'sync_binlog innodb_flush_log_at_trx_commit': /^1$/ },
  },
  harmless: `binlog_format binlog_checksum binlog_expire_* expire_logs_days max_binlog_size enforce_gtid_consistency
    log_*_updates log_error relay_log basedir character_set_* collation_* innodb_buffer_pool_* innodb_log_file_size
    max_allowed_packet skip_name_resolve slow_query_* long_query_time sql_mode plugin_load* disabled_storage_engines
    group_replication_group_name group_replication_group_seeds group_replication_ip_allowlist`,
  sections: 'mysqld loose',
};
