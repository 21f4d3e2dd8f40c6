import { type Configuration, OFF, ON, POSITIVE, UNSET } from '../configuration.ts';

export const configuration: Configuration = {
  source: 'https://patroni.readthedocs.io/en/latest/dynamic_configuration.html',
  decisive: {
    availability: {
      'failsafe_mode pause recovery_min_apply_delay': OFF,
      'standby_cluster* synchronous_standby_names': UNSET,
    },
    roles: { 'nofailover nosync nostream': OFF, 'failover_priority sync_priority': POSITIVE, replicatefrom: UNSET },
    durability: { 'fsync full_page_writes': ON },
    'automatic failover': { pause: OFF },
    timing: {
      failsafe_mode: OFF,
      'primary_start_timeout master_start_timeout': /^300$/,
      'primary_stop_timeout master_stop_timeout primary_race_backoff': OFF,
      maximum_lag_on_syncnode: /^(?:-1|0)$/,
    },
  },
};
