import { type Configuration, DEFAULT } from '../configuration.ts';
import defaults from './defaults.json' with { type: 'json' };
import { HARMLESS_PARAMETERS, PARAMETERS } from './parameters.ts';

export const configuration: Configuration = {
  source: 'https://www.postgresql.org/docs/15/runtime-config-replication.html',
  decisive: {
    ...PARAMETERS,
    availability: {
      ...PARAMETERS.availability,
      // These show that a cluster manager decides the failover.
      'synchronous_mode* synchronous_node_count failsafe_mode maximum_lag_on_failover': DEFAULT,
    },
  },
  harmless: HARMLESS_PARAMETERS,
  defaults,
};
