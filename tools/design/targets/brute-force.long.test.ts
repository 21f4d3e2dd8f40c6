/** Compares the designs with an enumeration of every leader, every number of acknowledgments and every failure. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { regionRttMs } from '../../../src/engines/simulator/latency/region-rtt.ts';
import type { DistributedSolution } from '../../../src/runtime/schemas/solution.ts';
import { toolCaller } from '../../testdata/tool-caller.ts';

const REGIONS = ['us-east-1', 'us-east-2', 'us-west-1', 'us-west-2', 'ca-central-1', 'eu-west-1'];

interface Case {
  readonly sites: Record<string, number>;
  readonly client_sites: string[];
  readonly max_write_latency_ms: number;
  readonly failure_tolerance: number;
}

/** Five nodes, of which no site has a majority. */
const cases: fc.Arbitrary<Case> = fc
  .record({
    names: fc.shuffledSubarray(REGIONS, { minLength: 5 }),
    sizes: fc.constantFrom([2, 2, 1], [2, 1, 1, 1], [1, 1, 1, 1, 1]),
    client_sites: fc.subarray(REGIONS, { maxLength: 2 }),
    max_write_latency_ms: fc.constantFrom(5, 15, 30, 60, 90, 150),
    failure_tolerance: fc.constantFrom(1, 2),
  })
  .map(({ names, sizes, ...others }) => ({
    ...others,
    sites: Object.fromEntries(sizes.map((size, index) => [names[index], size])),
  }));

interface Mode {
  readonly leader: string;
  readonly copies: number;
  readonly ms: number;
  readonly nodeFailures: number;
  readonly isSiteSafe: boolean;
}

const rtt = (from: string, to: string): number => (from === to ? 0 : regionRttMs('aws-2020', from, to));

function modesOf({ sites, client_sites: clients, failure_tolerance: failures }: Case): Mode[] {
  const nodes = Object.entries(sites).flatMap(([site, size]) => Array<string>(size).fill(site));
  const sets = Array.from({ length: 2 ** nodes.length }, (_, mask) => nodes.filter((_, bit) => (mask >> bit) & 1));
  return Object.keys(sites).flatMap((leader) =>
    nodes.map((_, index) => {
      const holders = sets.filter((set) => set.length === index + 1 && set.includes(leader));
      const wait = Math.min(...holders.map((set) => Math.max(...set.map((site) => rtt(leader, site)))));
      return {
        leader,
        copies: index + 1,
        ms: Math.round(wait + Math.max(0, ...clients.map((client) => rtt(client, leader)))),
        nodeFailures: Math.min(index, failures),
        isSiteSafe: holders.every((set) => new Set(set).size > 1),
      };
    }),
  );
}

const fastestMs = (modes: readonly Mode[]): number => Math.min(...modes.map(({ ms }) => ms));
const safety = (isSiteSafe: boolean | undefined, nodeFailures: number): number => (isSiteSafe ? 10 : 0) + nodeFailures;

async function solved(problem: object): Promise<DistributedSolution> {
  return toolCaller<DistributedSolution>('solve_problem').resultOf({ ...problem, response_format: 'brief' });
}

const anyMode: (mode: Mode) => boolean = () => true;

/** Each product has the modes that it can keep writes in, and those that it can run. */
test.each([
  ['a generic design', {}, 1, anyMode, anyMode],
  ['etcd', { system: 'etcd' }, 2, ({ copies }: Mode) => copies === 3, ({ copies }: Mode) => copies === 3],
  // MongoDB rolls back a write that no majority has.
  ['MongoDB', { system: 'mongodb' }, 3, ({ copies }: Mode) => copies >= 3, anyMode],
] as const)('the leader and the nearest designs are optimal for %s', async (_, product, seed, canKeep, canRun) => {
  const seen = { met: 0, conflicts: 0 };
  for (const each of await fc.sample(cases, { seed, numRuns: 30 })) {
    const problem = { problem_type: 'replication', rpo_ms: 0, ...product, ...each };
    const label = JSON.stringify(problem);
    const { verdict, configuration, write_path: path, nearest_designs: nearest = [] } = await solved(problem);
    const modes = modesOf(each)
      .filter(canRun)
      .map((mode) => (canKeep(mode) ? mode : { ...mode, nodeFailures: 0, isSiteSafe: false }));
    const majorities = modes.filter(({ copies }) => copies === 3);
    const ms = fastestMs(majorities);
    const isMet = ms <= each.max_write_latency_ms;
    expect(path?.latency_ms, label).toEqual({ min: ms, max: ms });
    expect(majorities.find(({ leader }) => leader === configuration?.leader_site)?.ms, label).toBe(ms);
    expect([verdict, path?.rpo_verdict], label).toEqual([isMet ? undefined : 'violated', 'holds']);
    seen[isMet ? 'met' : 'conflicts']++;
    if (isMet) {
      expect(nearest, label).toEqual([]);
      continue;
    }
    const side = (keeps: string) => nearest.find((design) => [keeps, 'both'].includes(design.keeps));
    const lossless = modes.filter((mode) => mode.isSiteSafe && mode.nodeFailures === each.failure_tolerance);
    expect(side('rpo')?.latency_ms?.max, label).toBe(fastestMs(lossless));
    const fast = modes.filter((mode) => mode.ms <= each.max_write_latency_ms);
    // Without a leader, each client writes to its nearest node.
    const isLocalFast = each.client_sites.every((client) =>
      Object.keys(each.sites).some((site) => Math.round(rtt(client, site)) <= each.max_write_latency_ms),
    );
    const scores = [
      ...fast.map((mode) => safety(mode.isSiteSafe, mode.nodeFailures)),
      ...(!('system' in product) && isLocalFast ? [0] : []),
    ];
    const quick = side('latency');
    expect(quick && safety(quick.lossless_site_loss, quick.lossless_node_failures), label).toBe(
      scores.length === 0 ? undefined : Math.max(...scores),
    );
    if (quick !== undefined) expect(quick.latency_ms?.max, label).toBeLessThanOrEqual(each.max_write_latency_ms);
  }
  expect(Math.min(seen.met, seen.conflicts)).toBeGreaterThan(4);
});

test('the review judges commits_within for the stated leader, or else for every leader', async () => {
  const seen = new Set<string>();
  for (const each of await fc.sample(cases, { seed: 4, numRuns: 20 })) {
    const { max_write_latency_ms: limitMs, ...given } = each;
    const majorities = modesOf(each).filter(({ copies }) => copies === 3);
    for (const leader of [undefined, ...Object.keys(each.sites).slice(0, 2)]) {
      const fits = majorities.filter((mode) => mode.leader === (leader ?? mode.leader)).map(({ ms }) => ms <= limitMs);
      const expected = fits.every(Boolean) ? 'holds' : fits.includes(true) ? 'unknown' : 'violated';
      const input = {
        problem: { problem_type: 'consensus', ...given },
        solution: {
          protocol: 'Raft',
          claims: [{ kind: 'commits_within', latency_ms: limitMs }],
          ...(leader && { configuration: { leader_site: leader } }),
        },
      };
      const { verdict } = await toolCaller('review_solution').resultOf(input);
      expect(verdict, JSON.stringify(input)).toBe(expected);
      seen.add(expected);
    }
  }
  expect(seen.size).toBe(3);
});
