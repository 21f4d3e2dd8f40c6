/** Lists the valid names for a simulation: `run_simulation {"protocol":"raft","variant":"list"}`. */
import { getProtocol } from '../../src/engines/protocols/catalog.ts';
import { LIST, protocolNames, settingNames, variantNames } from '../../src/engines/protocols/names.ts';
import { SCENARIOS } from '../../src/engines/simulator/faults/scenarios.ts';
import type { SimulationNames, SimulationToolRequest } from './schema.ts';

/** Returns undefined unless the input requests a listing. */
export function simulationNames({ protocol, variant, scenario }: SimulationToolRequest): SimulationNames | undefined {
  if (![protocol, variant, scenario].includes(LIST)) return undefined;
  const scenarios = ['swarm', ...SCENARIOS.map(({ name }) => name)];
  if (protocol === undefined || protocol === LIST)
    return {
      summary:
        'Nothing was run. These are the available protocols and scenarios; pass a protocol with "variant":"list" for its options.',
      names: { protocols: protocolNames(), scenarios },
    };
  const definition = getProtocol(protocol);
  return {
    summary: `Nothing was run. These are the options for ${definition.title}; settings are shown with their defaults.`,
    names: { variants: variantNames(definition), settings: settingNames(definition), scenarios },
  };
}
