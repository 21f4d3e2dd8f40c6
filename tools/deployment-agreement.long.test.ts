/** Every tool that takes a deployment reads it in the same way, for each product, qualifier, release and placement. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { IS_FULL_SIZE } from '../scripts/testdata/test-size.ts';
import { productsWith } from '../src/catalog/products/catalog.ts';
import type { DeploymentReport } from '../src/runtime/schemas/system.ts';
import { toolCaller } from './testdata/tool-caller.ts';

interface Case {
  readonly system: string;
  readonly nodes?: number;
  readonly sites?: Readonly<Record<string, number>>;
  readonly settings?: object | undefined;
}

const KAFKA = { acks: 'all', 'replication.factor': 3, 'min.insync.replicas': 2 };
const CASSANDRA = { replication_factor: 3, read: 'LOCAL_QUORUM', write: 'LOCAL_QUORUM' };
const ZONES = { 'us-east-1a': 1, 'us-east-1b': 1, 'us-east-1c': 1 };
const PRODUCTS = productsWith('replication');

const PLAIN = PRODUCTS.flatMap(({ id }) => [2, 3, 5].map((nodes) => ({ system: id, nodes })));
const PLACED = PRODUCTS.flatMap(({ id, recommended: settings }) =>
  [ZONES, { a: 2, b: 1 }].map((sites) => ({ system: id, sites, settings })),
);
const RELEASED = PRODUCTS.flatMap(({ id, versions, recommended: settings }) =>
  versions.flatMap((version) => [
    { system: `${id} ${version}`, nodes: 3, settings },
    { system: id, nodes: 3, settings: { ...settings, version } },
  ]),
);
const QUALIFIED = PRODUCTS.flatMap(({ id, impliedByName = {}, recommended: settings }) =>
  Object.keys(impliedByName).flatMap((word) => [
    { system: `${id} ${word}`, nodes: 3, settings },
    { system: `${id} ${word}`, sites: ZONES, settings },
  ]),
);
const STOCK = readFileSync(new URL('testdata/stock-configurations.jsonl', import.meta.url), 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line))
  .map(({ system, settings }) => ({ system, nodes: 3, settings }));
const DESCRIBED = [
  { system: 'mongodb', nodes: 3, settings: { w: 'majority', arbiters: 1 } },
  { system: 'kafka with zookeeper', nodes: 3, settings: KAFKA },
  { system: 'kafka', nodes: 3, settings: { ...KAFKA, 'zookeeper.connect': 'zk:2181' } },
  { system: 'kafka', nodes: 3, settings: { ...KAFKA, 'broker.session.timeout.ms': 20_000 } },
  { system: 'k3s', nodes: 3 },
  ...['etcd', 'consul', 'mongodb', 'zookeeper', 'patroni', 'redis-sentinel'].map((system) => ({ system })),
  {
    system: 'zookeeper',
    settings: { 'server.1': 'a:2888:3888', 'server.2': 'b:2888:3888', 'server.3': 'c:2888:3888:observer' },
  },
  { system: 'cassandra', sites: ZONES, settings: CASSANDRA },
  { system: 'etcd', settings: { 'initial-cluster': 'a=http://a:2380,b=http://b:2380' } },
  { system: 'etcd', nodes: 3, settings: { ETCD_ELECTION_TIMEOUT: 5000 } },
  { system: 'postgresql', nodes: 3, settings: { synchronous_mode: true } },
  { system: 'ceph', nodes: 3, settings: { size: 3, min_size: 2 } },
];
/** The stride is coprime to the number of cases per product, so a sample has every kind. */
const sample = (cases: Case[]): Case[] => cases.filter((_, index) => IS_FULL_SIZE || index % 7 === 0);
const CASES = Object.entries<Case[]>({
  PLAIN: sample(PLAIN),
  PLACED: sample(PLACED),
  RELEASED: sample(RELEASED),
  QUALIFIED: sample(QUALIFIED),
  STOCK,
  DESCRIBED,
});

const callers = new Map(
  ['analyze_quorum', 'review_solution', 'solve_problem', 'run_simulation', 'tune_timeouts', 'analyze_consistency'].map(
    (name) => [name, toolCaller(name).outcomeOf],
  ),
);

/** The fields of the results that are compared. A rejected call has none. */
interface Result {
  readonly verdict?: string;
  readonly summary?: string;
  readonly now?: { readonly writes: boolean };
  readonly checks?: Readonly<Record<string, boolean>>;
  readonly claims?: readonly { readonly verdict: string }[];
  readonly deployment?: NonNullable<DeploymentReport>;
  readonly write_outage?: { min_ms: number; max_ms: number; lost_writes: string; client_errors: { source: string } };
}

async function call(tool: string, input: object): Promise<Result> {
  const outcome = await callers.get(tool)!(JSON.parse(JSON.stringify(input)));
  if (!outcome.ok) expect(outcome.failure.code, outcome.failure.message).not.toMatch(/^internal/);
  return outcome.ok ? outcome.value : {};
}

const analyze = ({ nodes, ...rest }: Case, question: object) =>
  call('analyze_quorum', { ...rest, node_count: nodes, ...question });

function review(deployment: Case, claim: object) {
  const solution = { protocol: deployment.system.split(' ')[0], claims: [claim] };
  return call('review_solution', { problem: { problem_type: 'replication', ...deployment }, solution });
}

const simulate = (deployment: Case, question: object) =>
  call('run_simulation', { ...deployment, runs: 1, ...question });

/** Two tools disagree if one holds and the other is violated. */
function expectAgreement(verdicts: Record<string, string | undefined>, deployment: Case): void {
  const decided = new Set(Object.values(verdicts).filter((each) => each === 'holds' || each === 'violated'));
  expect.soft(decided.size, JSON.stringify({ deployment, verdicts })).toBeLessThan(2);
}

describe.each(CASES)('%s deployments', (_, cases: readonly Case[]) => {
  test('no tool says that an outage is survived if another says that it is not', async () => {
    let compared = 0;
    for (const deployment of cases) {
      const [site] = Object.keys(deployment.sites ?? {});
      const down = [site ?? 'n2'];
      const analysis = await analyze(deployment, { down });
      const reviewed = await review({ ...deployment, ...{ down } }, { kind: 'writable_now' });
      const simulated = await simulate(deployment, { down });
      const writes = analysis.verdict === 'unknown' ? undefined : analysis.now?.writes;
      const analyzed = writes === undefined ? undefined : writes ? 'holds' : 'violated';
      // A simulation can also be violated by a lost write.
      const simulation = simulated.verdict === 'holds' ? 'holds' : undefined;
      expectAgreement({ analyzed, reviewed: reviewed.claims?.[0]?.verdict, simulation }, deployment);
      if (analyzed !== undefined) compared++;
    }
    expect(compared).toBeGreaterThan(cases.length / 3);
  });

  test('the analysis and the review give the same verdict on one failure', async () => {
    for (const deployment of cases) {
      const { verdict, checks = {} } = await analyze(deployment, { failure_tolerance: 1 });
      // The analysis also requires that the quorums intersect.
      if (verdict === undefined || (verdict === 'violated' && checks.survives_node_loss)) continue;
      const { claims = [] } = await review(deployment, { kind: 'survives_failures', failures: 1 });
      // The analysis derives a missing size from the requirement. A claim without a size cannot be checked.
      const expected = Object.keys(deployment).length === 1 ? 'unknown' : verdict;
      expect.soft(claims[0]?.verdict ?? 'unknown', JSON.stringify(deployment)).toBe(expected);
    }
  });

  test('all tools report the same members, release and failure detector, and the same outage', async () => {
    let compared = 0;
    for (const deployment of cases) {
      const { sites, nodes = sites && Object.values(sites).reduce((a, b) => a + b), ...product } = deployment;
      const { deployment: expected } = await analyze(deployment, {});
      if (expected === undefined) continue;
      const tuned = await call('tune_timeouts', { ...product, nodes, rtt_ms: 2 });
      const results: Record<string, Result> = {
        review: await review(deployment, { kind: 'survives_failures', failures: 0 }),
        design: await call('solve_problem', {
          problem_type: 'replication',
          ...deployment,
          failure_tolerance: 0,
          down: [],
        }),
        simulation: await simulate(deployment, { scenario: 'leader-lost' }),
        // With fewer nodes, the figures are for a cluster that can fail over.
        timeouts: expected.nodes > 2 && expected.timers !== undefined ? tuned : {},
      };
      for (const [tool, { verdict, deployment: read }] of Object.entries(results)) {
        if (verdict === 'holds') expect.soft(read, `${tool}: ${JSON.stringify(deployment)}`).toBeDefined();
        if (read === undefined) continue;
        compared++;
        // `tune_timeouts` reports the timers that it recommends, and a design those that it needs.
        const names = ({ timers = {}, ...others }: NonNullable<DeploymentReport>) => ({
          ...others,
          not_given: undefined,
          timers: Object.keys(timers),
        });
        const isChanged = tool === 'timeouts' || (tool === 'design' && sites !== undefined);
        const [actual, wanted] = isChanged ? [read, expected].map(names) : [read, expected];
        if (tool !== 'design' || read.nodes === expected.nodes)
          expect.soft(actual, `${tool}: ${JSON.stringify(deployment)}`).toEqual(wanted);
      }
      const outages = Object.values(results).flatMap((each) => each.write_outage ?? []);
      const ranges = outages.filter(({ max_ms }) => max_ms !== undefined);
      const [first] = ranges;
      if (first === undefined) continue;
      if (sites !== undefined || JSON.stringify(tuned.deployment?.timers) !== JSON.stringify(expected.timers)) continue;
      for (const { min_ms, max_ms, client_errors, lost_writes } of ranges) {
        const context = JSON.stringify({ deployment, ranges });
        // The simulator adds its own runs to the range.
        expect.soft(min_ms <= first.max_ms && max_ms >= 0.95 * first.max_ms, context).toBe(true);
        expect.soft(lost_writes, context).toBe(first.lost_writes);
        if (ranges.every((each) => each.client_errors.source !== 'assumed'))
          expect.soft(client_errors, context).toEqual(first.client_errors);
      }
    }
    expect(compared).toBeGreaterThan(cases.length);
  });
});

test.each(PRODUCTS.map((product) => [product.id, product] as const))(
  'stating a default of %s changes no verdict, unless the answer asks for that setting',
  async (system, { settings, recommended = {}, assumedDefaults = [] }) => {
    const nodes = system === 'redis-cluster' ? 6 : 3;
    const questions = [
      (given: object) => analyze({ system, nodes, settings: given }, { failure_tolerance: 1 }),
      (given: object) => analyze({ system, nodes, settings: given }, { no_write_loss: true }),
      (given: object) => simulate({ system, nodes, settings: given }, { scenario: 'leader-down' }),
      (given: object) => call('analyze_consistency', { system, settings: given, required: ['linearizable'] }),
    ];
    for (const base of [{}, recommended])
      for (const ask of questions) {
        const omitted = await ask(base);
        expect(omitted.summary).toBeDefined();
        for (const { name, default: value } of settings.filter((each) => !(each.name in base))) {
          // The size of a quorum queue, for example, states the type of the queue.
          const implied = assumedDefaults.filter(({ impliedBy }) => impliedBy?.includes(name)).map((each) => each.name);
          if (omitted.verdict === 'unknown' && [name, ...implied].some((each) => omitted.summary?.includes(each)))
            continue;
          const stated = await ask({ ...base, [name]: value });
          expect.soft(stated.verdict, `${name}=${value}: ${stated.summary}`).toBe(omitted.verdict);
        }
      }
  },
);
