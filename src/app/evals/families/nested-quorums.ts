/**
 * Servers in sites and sites in regions: a write needs a majority of servers in a majority of sites, and a site or
 * region can fail as a whole. Asks for the write unavailability. There are too many failure combinations to enumerate,
 * so the key conditions on the set of regions that are up, given which the sites are independent, as are the servers
 * within a site.
 */
import type { Prng } from '../../../kernel/prng.ts';
import { type Family, type Instance, upTo } from './family.ts';

export const nestedQuorums: Family = {
  name: 'nested-quorums',
  unit: 'sites',
  sizeMin: 3,
  sizeMax: 15,
  generate,
};

const REGIONS = 3;

interface Site {
  readonly id: string;
  readonly region: number;
  readonly availability: number;
  readonly servers: readonly { readonly id: string; readonly availability: number }[];
}

function generate(size: number, rng: Prng): Instance {
  const regions = upTo(REGIONS).map(() => (99_900 + rng.nextInt(95)) / 100_000);
  const sites = upTo(size).map((index): Site => {
    const id = `s${index + 1}`;
    const servers = upTo(3 + 2 * rng.nextInt(3)).map((server) => ({
      id: `${id}n${server + 1}`,
      availability: (950 + rng.nextInt(49)) / 1000,
    }));
    return { id, region: index % REGIONS, availability: (9900 + rng.nextInt(95)) / 10_000, servers };
  });
  const needed = Math.floor(size / 2) + 1;
  const lines = sites.map(
    ({ id, region, availability, servers }) =>
      `${id} in region r${region + 1}, up ${availability}: servers ${servers.map((each) => `${each.id} ${each.availability}`).join(', ')}`,
  );
  const writes = sites.map(
    ({ servers }) => `choose(${Math.floor(servers.length / 2) + 1}, ${servers.map(({ id }) => id).join(', ')})`,
  );
  return {
    question:
      `A replicated system has ${size} sites in ${REGIONS} regions. A write needs more than half of the servers in each of at least ${needed} sites. A server is reachable while it, ` +
      'its site and its region are up; each of these is up with the probability given, independently of all others.\n' +
      `${regions.map((up, index) => `Region r${index + 1}: up ${up}`).join('\n')}\n${lines.join('\n')}\n` +
      'Give unavailability, the probability that no write is possible, with at least four significant digits; and tolerated, how many ' +
      'servers can fail, whichever they are, without stopping writes.',
    answer: { unavailability: unavailability(sites, regions, needed), tolerated: fewestServers(sites, needed) - 1 },
    grading: { unavailability: { rel: 0.001 } },
    calls: [
      {
        tool: 'analyze_quorum',
        input: {
          nodes: sites.flatMap(({ id, servers }) => servers.map((each) => ({ ...each, zone: id }))),
          zones: [
            ...regions.map((availability, index) => ({ id: `r${index + 1}`, availability })),
            ...sites.map(({ id, region, availability }) => ({ id, availability, within: `r${region + 1}` })),
          ],
          writes: `choose(${needed}, ${writes.join(', ')})`,
        },
        finds: { unavailability: 'availability.unavailability.write', tolerated: 'resilience.write' },
      },
    ],
  };
}

function unavailability(sites: readonly Site[], regions: readonly number[], needed: number): number {
  return upTo(2 ** regions.length)
    .map((up) => {
      const isUp = (region: number): boolean => ((up >> region) & 1) === 1;
      const likelihood = regions.reduce((product, each, index) => product * (isUp(index) ? each : 1 - each), 1);
      return (
        likelihood *
        fewerThan(
          needed,
          sites.map((site) => (isUp(site.region) ? siteAvailability(site) : 0)),
        )
      );
    })
    .reduce((sum, each) => sum + each, 0);
}

function siteAvailability({ availability, servers }: Site): number {
  const majority = Math.floor(servers.length / 2) + 1;
  return (
    availability *
    (1 -
      fewerThan(
        majority,
        servers.map((each) => each.availability),
      ))
  );
}

/** The probability that fewer than `needed` of these independent components are up. */
function fewerThan(needed: number, availabilities: readonly number[]): number {
  let probabilities = [1];
  for (const up of availabilities) {
    probabilities = [...probabilities, 0].map((same, count) => same * (1 - up) + (probabilities[count - 1] ?? 0) * up);
  }
  return probabilities.slice(0, needed).reduce((sum, each) => sum + each, 0);
}

/**
 * The fewest server failures that stop writes: enough sites must lose their majority, and the smallest sites are
 * cheapest.
 */
function fewestServers(sites: readonly Site[], needed: number): number {
  const costs = sites.map(({ servers }) => Math.ceil(servers.length / 2)).sort((a, b) => a - b);
  return costs.slice(0, sites.length - needed + 1).reduce((sum, each) => sum + each, 0);
}
