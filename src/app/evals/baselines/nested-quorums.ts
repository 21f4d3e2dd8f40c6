/**
 * Draws what is up, again and again, and counts how often no write is possible: the usual way when there are too many
 * sets of servers to try them all. Such outages are so rare that the count says little.
 */
import { createPrng } from '../../../kernel/prng.ts';
import type { Baseline } from './baseline.ts';

const DRAWS = 20_000;

export const nestedQuorumsBaseline: Baseline = ({ question }) => {
  const regions = new Map(
    [...question.matchAll(/^Region (\w+): up ([\d.]+)$/gm)].map(([, id, up]) => [id, Number(up)]),
  );
  const sites = [...question.matchAll(/^\w+ in region (\w+), up ([\d.]+): servers (.*)$/gm)].map(
    ([, region, up, servers = '']) => ({
      region,
      up: Number(up),
      servers: servers.split(', ').map((each) => Number(each.split(' ')[1])),
    }),
  );
  const random = createPrng(1);
  const isUp = (probability: number): boolean => random.nextFloat() < probability;
  let outages = 0;
  for (let draw = 0; draw < DRAWS; draw += 1) {
    const regionsUp = new Set([...regions].filter(([, up]) => isUp(up)).map(([id]) => id));
    const sitesUp = sites.filter(
      ({ region, up, servers }) =>
        regionsUp.has(region) && isUp(up) && servers.filter(isUp).length > servers.length / 2,
    );
    if (sitesUp.length <= sites.length / 2) outages += 1;
  }
  const costs = sites.map(({ servers }) => Math.ceil(servers.length / 2)).sort((a, b) => a - b);
  const lost = costs.slice(0, Math.ceil(sites.length / 2));
  return { unavailability: outages / DRAWS, tolerated: lost.reduce((sum, each) => sum + each, 0) - 1 };
};
