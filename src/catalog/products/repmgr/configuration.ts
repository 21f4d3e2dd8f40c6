import type { Configuration } from '../configuration.ts';
import defaults from '../postgresql/defaults.json' with { type: 'json' };
import { HARMLESS_PARAMETERS, PARAMETERS } from '../postgresql/parameters.ts';

export const configuration: Configuration = {
  source: 'https://www.repmgr.org/docs/current/configuration-file.html',
  decisive: PARAMETERS,
  harmless: `${HARMLESS_PARAMETERS} conninfo pg_bindir use_replication_slots promote_command follow_command
    service_*_command`,
  defaults,
};
