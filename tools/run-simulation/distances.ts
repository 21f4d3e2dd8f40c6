/** Takes the delays between the nodes from the names of their sites, unless the caller gives delays. */
import { regionsOfSites } from '../../src/engines/simulator/latency/site-regions.ts';
import { formatList } from '../../src/kernel/format.ts';
import type { Adjustment } from '../../src/kernel/input-rules.ts';
import { arg, text } from '../../src/kernel/text.ts';
import { networkSchema, type SimulationToolRequest } from './schema.ts';

export function applyDistances(request: SimulationToolRequest): Adjustment<SimulationToolRequest> | undefined {
  const defaults = networkSchema.parse({});
  const { sites = {}, network = defaults, replay } = request;
  const hasDelays =
    network.regions.length > 0 ||
    (['distribution', 'one_way_ms', 'spread_ms'] as const).some((name) => network[name] !== defaults[name]);
  if (Object.keys(sites).length < 2 || hasDelays || replay !== undefined) return undefined;
  const found = regionsOfSites(sites);
  if (found !== undefined) {
    const dataset = network.dataset === defaults.dataset ? found.dataset : network.dataset;
    // Each node needs a region. An unknown site borrows one, so that the other sites keep their distances.
    const borrowed = found.sites.find(({ region }) => region !== undefined)?.region ?? '';
    const regions = found.sites.flatMap(({ nodes, region = borrowed }) => Array<string>(nodes).fill(region));
    const unknown = found.sites.flatMap(({ name, region }) => (region === undefined ? [name] : []));
    const assumed = text`Assumed: the nodes of ${formatList(unknown)} have the delays of ${borrowed} (set ${arg('network.regions')}).`;
    return { change: { network: { ...network, regions, dataset } }, conditions: unknown.length > 0 ? [assumed] : [] };
  }
  const delay = `${defaults.one_way_ms} to ${defaults.one_way_ms + defaults.spread_ms} ms`;
  return { change: {}, conditions: [text`Assumed: the sites are ${delay} apart (set ${arg('network.one_way_ms')}).`] };
}
