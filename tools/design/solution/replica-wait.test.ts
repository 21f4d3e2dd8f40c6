/** Compares the wait for replicas with an enumeration of every replica set and every leader. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { regionRttMs } from '../../../src/engines/simulator/latency/region-rtt.ts';
import { distancesOf } from './distances.ts';
import { type Acknowledgments, replicaWait } from './replica-wait.ts';

type Sites = Record<string, number>;

const REGIONS = ['us-east-1', 'us-east-2', 'us-west-2', 'eu-west-1'];

const cases = fc
  .record({
    sizes: fc.array(fc.integer({ min: 1, max: 3 }), { minLength: 3, maxLength: 4 }),
    picks: fc.tuple(fc.nat(), fc.nat()),
    areNearest: fc.boolean(),
    isSpread: fc.boolean(),
  })
  .map(({ sizes, picks, ...flags }) => {
    const replicas = 2 + (picks[0] % (sizes.reduce((sum, each) => sum + each) - 1));
    const sites: Sites = Object.fromEntries(sizes.map((size, index) => [REGIONS[index], size]));
    return { sites, acknowledgments: { replicas, count: 1 + (picks[1] % (replicas - 1)), ...flags } };
  });

/** Every possible wait, with the site of its leader. */
function enumerate(sites: Sites, { replicas, count, areNearest, isSpread }: Acknowledgments) {
  const nodes = Object.entries(sites).flatMap(([site, size]) => Array<string>(size).fill(site));
  const sets = Array.from({ length: 2 ** nodes.length }, (_, mask) => nodes.filter((_, bit) => (mask >> bit) & 1));
  const isEven = (set: string[]): boolean => {
    const held = (site: string): number => set.filter((each) => each === site).length;
    return nodes.every((a) => nodes.every((b) => held(a) <= held(b) + 1 || held(b) === sites[b]));
  };
  return sets
    .filter((set) => set.length === replicas && (!isSpread || isEven(set)))
    .flatMap((set) =>
      set.flatMap((leader, index) => {
        const trips = set.toSpliced(index, 1).map((site) => regionRttMs('aws-2020', leader, site));
        trips.sort((a, b) => a - b);
        return trips.slice(count - 1, areNearest ? count : undefined).map((ms) => ({ leader, ms: Math.round(ms) }));
      }),
    );
}

const waitOf = (sites: Sites, acknowledgments: Acknowledgments) =>
  replicaWait(distancesOf({ problem_type: 'replication', sites }), acknowledgments);

test('the range is that of all placements and leaders', async () => {
  const property = fc.property(cases, ({ sites, acknowledgments }) => {
    const waits = enumerate(sites, acknowledgments).map(({ ms }) => ms);
    expect(waitOf(sites, acknowledgments)).toEqual({ minMs: Math.min(...waits), maxMs: Math.max(...waits) });
  });
  await fc.assert(property, { seed: 1, numRuns: 100 });
});

test('a bound with an unknown site holds if that site is far away', async () => {
  let bounds = 0;
  for (const { sites, acknowledgments } of await fc.sample(cases, { seed: 2, numRuns: 100 })) {
    const { 'us-west-2': size = 0, ...known } = sites;
    const wait = waitOf({ ...known, elsewhere: size }, acknowledgments);
    if (wait === undefined) continue;
    const waits = enumerate({ ...known, 'ap-southeast-2': size }, acknowledgments);
    const covered = waits.filter(({ leader }) => wait.leaders?.includes(leader)).map(({ ms }) => ms);
    expect(wait).toMatchObject({ minMs: undefined, maxMs: Math.max(...covered) });
    bounds++;
  }
  expect(bounds).toBeGreaterThan(10);
});
