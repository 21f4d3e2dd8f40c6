import type { Configuration } from '../configuration.ts';
import defaults from '../postgresql/defaults.json' with { type: 'json' };
import { HARMLESS_PARAMETERS, PARAMETERS } from '../postgresql/parameters.ts';

export const configuration: Configuration = {
  source: 'https://pg-auto-failover.readthedocs.io/en/latest/ref/configuration.html',
  decisive: PARAMETERS,
  harmless: `${HARMLESS_PARAMETERS} formation dbname`,
  defaults,
};
