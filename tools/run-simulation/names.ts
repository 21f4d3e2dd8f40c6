/**
 * What a simulation can be told by name: `run_simulation {"protocol":"raft","variant":"list"}`.
 */
import { protocolNamed } from '../../src/engines/protocols/catalogue.ts';
import { LIST, protocolNames, settingNames, variantNames } from '../../src/engines/protocols/names.ts';
import { SCENARIOS } from '../../src/engines/simulator/faults/scenarios.ts';
import type { SimulationNames, SimulationToolRequest } from './schema.ts';

/** undefined where a run is asked for. */
export function simulationNames({ protocol, variant, scenario }: SimulationToolRequest): SimulationNames | undefined {
  if (![protocol, variant, scenario].includes(LIST)) return undefined;
  const scenarios = ['swarm', ...SCENARIOS.map(({ name }) => name)];
  if (protocol === undefined || protocol === LIST)
    return {
      summary:
        'Nothing was run. These protocols and scenarios exist; "variant":"list" with a protocol adds its own names.',
      names: { protocols: protocolNames(), scenarios },
    };
  const definition = protocolNamed(protocol);
  return {
    summary: `Nothing was run. These names work with ${definition.title}; settings are shown with their defaults.`,
    names: { variants: variantNames(definition), settings: settingNames(definition), scenarios },
  };
}
