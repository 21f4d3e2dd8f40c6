import { type Configuration, DEFAULT, OFF, POSITIVE } from '../configuration.ts';
import parameterDefaults from '../postgresql/defaults.json' with { type: 'json' };
import { HARMLESS_PARAMETERS, PARAMETERS } from '../postgresql/parameters.ts';
import defaults from './defaults.json' with { type: 'json' };

export const configuration: Configuration = {
  source: 'https://patroni.readthedocs.io/en/latest/dynamic_configuration.html',
  decisive: {
    availability: {
      ...PARAMETERS.availability,
      'failsafe_mode pause check_timeline synchronous_cross_site': OFF,
      'standby_cluster* synchronous_standby_names citus.*': DEFAULT,
      'consul.consistency': /^(?:default|consistent)$/,
    },
    roles: { 'nofailover nosync nostream': OFF, 'failover_priority sync_priority': POSITIVE, replicatefrom: DEFAULT },
    placement: { site: DEFAULT },
    durability: PARAMETERS.durability,
    reads: PARAMETERS.reads,
    'automatic failover': { pause: OFF },
    timing: {
      ...PARAMETERS.timing,
      'primary_start_timeout master_start_timeout pre_promote watchdog.safety_margin': DEFAULT,
      'failsafe_mode primary_stop_timeout master_stop_timeout primary_race_backoff': OFF,
      'raft.*_timeout raft.append_entries_period raft.connection_retry_time': DEFAULT,
      maximum_lag_on_syncnode: /^(?:-1|0)$/,
      'watchdog.mode': /^(?:off|false|automatic)$/,
    },
    'planned failover': { before_stop: DEFAULT, pg_ctl_timeout: /^60$/ },
  },
  harmless: `${HARMLESS_PARAMETERS} scope restapi.* ctl.* kubernetes.* raft.partner_addrs etcd*.key etcd*.verify*
    etcd*.protocol etcd*.proxy etcd*.srv* etcd*.hostname_checks_* consul.key consul.verify consul.scheme consul.checks
    consul.dc consul.*service* exhibitor.poll_interval zookeeper.key zookeeper.verify initdb* bootstrap.method
    bootstrap.users.* post_bootstrap post_init basebackup* bin_name.* callbacks.* create_replica_method* pg_hosts*
    pgpass postgresql rewind* use_pg_rewind use_slots use_unix_socket* remove_data_directory_* slots* ignore_slots*
    permanent_*slots* member_slots_ttl manage_synchronized_standby_slots max_timelines_history thread_stack_size
    clonefrom noloadbalance watchdog.device watchdog.driver`,
  defaults: { ...parameterDefaults, ...defaults },
  sections: 'tags recovery_conf',
};
