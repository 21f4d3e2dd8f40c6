import type { Configuration } from '../configuration.ts';
import defaults from '../postgresql/defaults.json' with { type: 'json' };
import { HARMLESS_PARAMETERS, PARAMETERS } from '../postgresql/parameters.ts';

export const configuration: Configuration = {
  source: 'https://github.com/sorintlab/stolon/blob/master/doc/cluster_spec.md',
  decisive: PARAMETERS,
  harmless: `${HARMLESS_PARAMETERS} initMode usePgrewind pgHBA*`,
  defaults,
  sections: 'pgParameters',
};
