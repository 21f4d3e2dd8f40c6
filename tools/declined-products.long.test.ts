/** A field describes the named product, or is absent: a tool that declines a product returns no figure of another. */
import { describe, expect, test } from 'vitest';
import { findProduct, isUnmodeledProduct } from '../src/catalog/products/catalog.ts';
import { ALL_PRODUCTS } from '../src/catalog/products/products.ts';
import { lacksDetector } from '../src/deployment/detector.ts';
import { toolCaller } from './testdata/tool-caller.ts';

/** `raft` and `generic` name a protocol, which the tools do answer. */
const PRODUCTS = Object.keys(ALL_PRODUCTS).filter((id) => id !== 'raft' && id !== 'generic');
const NAMES = [
  ...PRODUCTS,
  ...PRODUCTS.map((id) => `${id} with acmeproxy`),
  ...PRODUCTS.map((id) => `Acmecloud ${id}`),
  ...['aurora', 'dynamodb', 'hazelcast', 'MongoDB Atlas', 'ZooKeeper session', 'postgres with pgpool'],
];

const isOutside = (name: string): boolean => isUnmodeledProduct(name, 'replication');

function lacks(name: string, model: 'consistency' | 'simulation'): boolean {
  const product = findProduct(name, 'replication');
  return product === undefined ? isOutside(name) : product[model] === undefined;
}

/** These fields hold prose, sources or the call itself. */
const COMMON = /^(?:summary|verdict|basis|exercised|assumptions|warnings|premises|evidence|next_\w+|reproduce)$/;

/** `distributed_solution` requires these, and each states the refusal. */
const REFUSALS = ['protocol', 'correctness_proof', 'failure_scenarios', 'performance_characteristics'];

interface Case {
  readonly tool: string;
  readonly input: object;
  readonly isDeclined: (name: string) => boolean;
  readonly refusals?: readonly string[];
}

const CASES: readonly Case[] = [
  { tool: 'tune_timeouts', input: { rtt_ms: 1 }, isDeclined: lacksDetector },
  { tool: 'analyze_consistency', input: { reads: 'any' }, isDeclined: (name) => lacks(name, 'consistency') },
  { tool: 'run_simulation', input: { runs: 1 }, isDeclined: (name) => lacks(name, 'simulation') },
  { tool: 'solve_problem', input: { problem_type: 'consensus' }, isDeclined: isOutside, refusals: REFUSALS },
];

function filledFields(result: object): string[] {
  return Object.entries(result).flatMap(([name, value]) =>
    COMMON.test(name) || value === undefined || Object(value).length === 0 ? [] : name,
  );
}

describe.each(CASES)('$tool', ({ tool, input, isDeclined, refusals = [] }) => {
  test('fills no field for a declined product or variant', async () => {
    const declined = NAMES.filter(isDeclined);
    expect(declined.length).toBeGreaterThan(PRODUCTS.length / 2);
    for (const system of declined) {
      const result = await toolCaller(tool).resultOf({ ...input, system });
      expect.soft(filledFields(result).toSorted(), system).toEqual(refusals.toSorted());
      for (const name of refusals) expect.soft(JSON.stringify(result[name]), system).toContain('Not modeled for');
    }
  });
});

test('analyze_quorum computes no quorum for a declined product or variant', async () => {
  for (const system of NAMES.filter(isOutside)) {
    const result = await toolCaller('analyze_quorum').resultOf({ system, node_count: 3 });
    expect
      .soft([result.verdict, result.quorum_size ?? 0, result.failure_tolerance], system)
      .toEqual(['unknown', 0, undefined]);
  }
});

test.each(['dynamodb', 'cosmos db', 'bigtable', 'hazelcast', 'cassandra', 'kafka', 'elasticsearch'])(
  'plan_partitions names no node and no share for %s',
  async (system) => {
    const result = await toolCaller('plan_partitions').resultOf({ system, keys: ['user1'], nodes: 3, charts: true });
    expect(JSON.stringify(result)).not.toMatch(/"(?:node|placement|balance|charts)":/);
  },
);

test.each(['aurora', 'postgres with pgpool'])('review_solution checks no claim about %s', async (system) => {
  const call = toolCaller('review_solution').resultOf({
    problem: { problem_type: 'replication', system, nodes: 3 },
    solution: { protocol: 'streaming replication', claims: [{ kind: 'survives_failures', failures: 2 }] },
  });
  expect(await call).toMatchObject({ verdict: 'unknown', claims: [], claims_checked: 0 });
});

test('a product without a modeled failover gets no retry policy of the generic design', async () => {
  const problem = { problem_type: 'replication', system: 'cassandra', nodes: 3 };
  const { configuration } = await toolCaller('solve_problem').resultOf(problem);
  expect(configuration).toMatchObject({ nodes: 3 });
  expect(configuration).not.toHaveProperty('retry');
});
