import { type Configuration, DEFAULT, itemsOf, OFF, ON } from '../configuration.ts';

export const configuration: Configuration = {
  source: 'https://github.com/codership/galera/blob/f47405c8b849386939d545ac71671c5c8e62e18c/gcomm/src/defaults.cpp',
  decisive: {
    availability: {
      'pc.ignore_sb pc.ignore_quorum pc.bootstrap wsrep_dirty_reads': OFF,
      wsrep_on: ON,
      wsrep_provider: /^(?!none$)/i,
      wsrep_reject_queries: /^none$/i,
    },
    timing: { 'evs.*_timeout evs.*_period gmcast.peer_timeout': DEFAULT },
    roles: { 'pc.weight': /^1$/ },
  },
  harmless: `binlog_* default_storage_engine innodb_autoinc_lock_mode innodb_buffer_pool_* innodb_log_file_size basedir
    expire_logs_days character_set_* collation_* query_cache_* max_allowed_packet skip_name_resolve gcache.* gcs.fc_*
    wsrep_*_threads wsrep_certify_nonPK wsrep_max_ws_* wsrep_convert_LOCK_to_trx wsrep_retry_autocommit
    wsrep_auto_increment_control wsrep_drupal_* wsrep_notify_cmd wsrep_sst_* wsrep_log_conflicts`,
  memberList: {
    names: /cluster[-_]address$/i,
    parse: (entries) =>
      itemsOf(entries)
        .map((item) => ({ id: item.replaceAll(/^gcomm:\/\/|\?.*/g, '') }))
        .filter(({ id }) => id !== ''),
    isPartial: true,
  },
};
