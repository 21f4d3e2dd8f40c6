/** Lists the valid names for a simulation: `run_simulation {"protocol":"raft","variant":"list"}`. */

import { getProtocol } from '../../src/engines/protocols/catalog.ts';
import { LIST, protocolNames, settingNames, variantNames } from '../../src/engines/protocols/names.ts';
import { SCENARIOS } from '../../src/engines/simulator/faults/scenarios.ts';
import { arg, text } from '../../src/kernel/text.ts';
import type { SimulationNames, SimulationToolRequest } from './schema.ts';

/** Returns undefined unless the input requests a listing. */
export function simulationNames({ protocol, variant, scenario }: SimulationToolRequest): SimulationNames | undefined {
  if (![protocol, variant, scenario].includes(LIST)) return undefined;
  const scenarios = ['swarm', ...SCENARIOS.map(({ name }) => name)];
  if (protocol === undefined || protocol === LIST)
    return {
      answer: {
        outcome: 'Nothing was run: these are the available protocols and scenarios.',
        remedy: text`Pass a protocol with ${arg('variant', LIST)} for its options.`,
      },
      names: { protocols: protocolNames(), scenarios },
    };
  const definition = getProtocol(protocol);
  return {
    answer: {
      outcome: `Nothing was run: these are the options for ${definition.title}. Settings are shown with their defaults.`,
    },
    names: { variants: variantNames(definition), settings: settingNames(definition), scenarios },
  };
}
