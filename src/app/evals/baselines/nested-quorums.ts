/**
 * Monte Carlo estimate of write unavailability, the standard approach when there are too many failure combinations to
 * enumerate. Outages are too rare for the estimate to be accurate.
 */
import { createPrng } from '../../../kernel/prng.ts';
import type { Baseline } from './baseline.ts';

const SAMPLES = 20_000;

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
  const rng = createPrng(1);
  const isUp = (probability: number): boolean => rng.nextFloat() < probability;
  let outages = 0;
  for (let sample = 0; sample < SAMPLES; sample += 1) {
    const regionsUp = new Set([...regions].filter(([, up]) => isUp(up)).map(([id]) => id));
    const sitesUp = sites.filter(
      ({ region, up, servers }) =>
        regionsUp.has(region) && isUp(up) && servers.filter(isUp).length > servers.length / 2,
    );
    if (sitesUp.length <= sites.length / 2) outages += 1;
  }
  const costs = sites.map(({ servers }) => Math.ceil(servers.length / 2)).sort((a, b) => a - b);
  const lost = costs.slice(0, Math.ceil(sites.length / 2));
  return { unavailability: outages / SAMPLES, tolerated: lost.reduce((sum, each) => sum + each, 0) - 1 };
};
