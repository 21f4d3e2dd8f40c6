import { expect, test } from 'vitest';
import { stepBudget } from '../../src/kernel/budget.ts';
import { attempt } from '../../src/kernel/failure.ts';
import { applyInputRules } from '../../src/kernel/input-rules.ts';
import { type DistributedProblem, problemSchema } from '../../src/runtime/schemas/problem.ts';
import { proposedSolutionSchema, solutionSchema } from '../../src/runtime/schemas/solution.ts';
import { PROBLEM_RULES } from '../design/read-problem.ts';
import { reviewSolution } from '../design/review.ts';
import { solve as solveRead } from '../design/solve.ts';
import { toolCaller } from '../testdata/tool-caller.ts';

const solveWith = (problem: DistributedProblem, context: Parameters<typeof solveRead>[1]) =>
  solveRead(applyInputRules(problem, PROBLEM_RULES).input, context);

const solve = (problem: DistributedProblem, steps = 1_000_000_000) => solveWith(problem, contextOf(steps)).solution;

const contextOf = (steps: number) => ({ budget: stepBudget(steps), progress: () => {} });

/** Sizes, settings and arguments, without runs. */
const solveBrief = (problem: DistributedProblem) =>
  solveWith(problem, { ...contextOf(1_000_000), isBrief: true }).solution;

/** Enough to compute the sizes but not to simulate, so the solution reports that nothing was simulated. */
const STEPS_WITHOUT_RUNS = 2_000;

const golden: DistributedProblem = { problem_type: 'consensus', nodes: 5, failure_tolerance: 2 };

test('five nodes and two failures give Raft with quorums of three', async () => {
  const solution = { ...solve(golden), reproduce: '' };
  expect(solutionSchema.safeParse(solution).success).toBe(true);
  expect(solution.protocol).toBe('Raft');
  expect(solution.configuration).toMatchObject({
    quorum_size: 3,
    election_timeout_min_ms: 150,
    election_timeout_max_ms: 300,
    heartbeat_interval_ms: 50,
  });
  const behaviorOf = (scenario: string): string =>
    solution.failure_scenarios.find((entry) => entry.scenario === scenario)?.behavior ?? '';
  expect(behaviorOf('1 of 5 nodes down')).toMatch(/^Continues: 4 up/);
  expect(behaviorOf('2 of 5 nodes down')).toMatch(/^Continues with quorum: 3 up/);
  expect(behaviorOf('3 of 5 nodes down')).toMatch(/^Stops accepting writes: 2 up/);
  expect(solution.implementations).toEqual(expect.arrayContaining(['etcd', 'Consul']));
  await expect(`${JSON.stringify(solution, null, 2)}\n`).toMatchFileSnapshot('./testdata/solve-consensus-5-nodes.json');
});

test('Byzantine faults require PBFT and 3f + 1 nodes', () => {
  const network_assumptions = { byzantine_tolerance: true };
  expect(solveBrief({ ...golden, nodes: 7, network_assumptions })).toMatchObject({
    protocol: 'PBFT',
    configuration: { quorum_size: 5, failure_tolerance: 2 },
  });
  const rejected = attempt(() => solve({ ...golden, network_assumptions }));
  expect(rejected).toMatchObject({
    ok: false,
    failure: { code: 'solution/infeasible', expected: expect.stringMatching(/7/) },
  });
});

test('every feasible size and tolerance passes review, and every other combination is rejected', () => {
  for (let nodes = 1; nodes <= 8; nodes++) {
    for (let failures = 0; failures <= 4; failures++) {
      for (const byzantine_tolerance of [false, true]) {
        const problem = problemSchema.parse({
          problem_type: 'consensus',
          nodes,
          failure_tolerance: failures,
          network_assumptions: { byzantine_tolerance, latency_ms: 5 },
        });
        const solved = attempt(() => solve(problem, STEPS_WITHOUT_RUNS));
        const enough = nodes >= (byzantine_tolerance ? 3 : 2) * failures + 1;
        expect(solved.ok, JSON.stringify(problem)).toBe(enough);
        if (!solved.ok) continue;
        checkNodeLosses(solved.value);
        const review = reviewSolution(
          problem,
          proposedSolutionSchema.parse({ ...solved.value, reproduce: '' }),
          contextOf(1_000_000),
        );
        expect(review.violations).toEqual([]);
        expect(review.claimsChecked).toBeGreaterThan(3);
      }
    }
  }
});

/**
 * In each "k of n nodes down" scenario, writes continue exactly if a quorum is up. Computed here from the configuration
 * alone.
 */
function checkNodeLosses({ failure_scenarios: scenarios, configuration }: ReturnType<typeof solve>): void {
  const losses = scenarios.flatMap(({ scenario, behavior }) => {
    const match = /^(\d+) of (\d+) nodes? down$/.exec(scenario);
    return match === null ? [] : [{ up: Number(match[2]) - Number(match[1]), behavior }];
  });
  for (const { up, behavior } of losses) {
    expect(behavior).toMatch(up >= configuration!.quorum_size ? /^Continues/ : /^Stops accepting writes/);
  }
  expect(losses.some(({ behavior }) => behavior.startsWith('Stops'))).toBe(true);
}

test('the diagram of a large cluster shows the whole quorum', () => {
  const { diagram } = solveBrief({ problem_type: 'consensus', nodes: 11 });
  expect(diagram).toMatch(/n5 to n11/);
  expect(diagram).toMatch(/7 × AppendEntries/);
  expect(diagram).toMatch(/2 × success/);
  expect(diagram).toMatch(/committed: 6 nodes store it/);
});

test('defaults to three nodes and one failure, and lists these defaults', () => {
  const { configuration, assumptions } = solve({ problem_type: 'consensus' });
  expect(configuration).toMatchObject({ nodes: 3, failure_tolerance: 1 });
  expect(assumptions[0]).toMatch(/nodes 3, failure_tolerance 1/);
});

test('limits replicas and voters in a large cluster, and reports no network latency for one node', () => {
  expect(solveBrief({ problem_type: 'partitioning', nodes: 1_000 }).configuration).toMatchObject({
    failure_tolerance: 1,
    replicas: 3,
  });
  expect(solveBrief({ problem_type: 'consensus', nodes: 1_000 }).summary).toMatch(/Let 7 nodes vote/);
  expect(solveBrief({ problem_type: 'consensus', nodes: 1 }).performance_characteristics.latency).toMatch(/^0 ms/);
});

test('two eventually consistent nodes both store the data', () => {
  const { configuration } = solveBrief({ problem_type: 'replication', nodes: 2, consistency_requirement: 'eventual' });
  expect(configuration).toMatchObject({ nodes: 2, failure_tolerance: 1, quorum_size: 1 });
  expect(configuration).not.toHaveProperty('replicas');
});

test('simulates a failover in each of the three primary-backup modes', () => {
  const { alternatives } = solve({ problem_type: 'replication', nodes: 3, failure_tolerance: 1 });
  const whyNot = (protocol: string) => alternatives.find((each) => each.protocol === protocol)?.why_not;
  expect(whyNot('Asynchronous primary-backup')).toMatch(/^Lost \d+ acknowledged write/);
  expect(whyNot('Semi-synchronous primary-backup')).toMatch(/^Lost nothing .* appoints the primary/);
  expect(whyNot('Synchronous primary-backup')).toMatch(/no write succeeded/);
});

test('distinguishes the generic design from the behavior of the named product', () => {
  const solveFor = (system: string) => {
    const { summary, claims } = solveBrief({ problem_type: 'replication', nodes: 3, system });
    return { summary, claims: claims.map(({ kind }) => kind) };
  };
  expect(solveFor('kafka').summary).not.toContain('Raft');
  expect(solveFor('patroni')).toMatchObject({
    summary: expect.stringContaining('DCS'),
    claims: expect.not.arrayContaining(['linearizable']),
  });
  expect(solveFor('etcd')).toMatchObject({
    summary: expect.stringMatching(/^etcd on 3 nodes /),
    claims: expect.arrayContaining(['linearizable']),
  });
  expect(solveBrief({ ...golden, system: 'etcd' }).configuration).not.toHaveProperty('heartbeat_interval_ms');
});

test('a summary gives the figures of the product or of the design, never both', () => {
  const sites = { a: 1, b: 1, c: 1 };
  const { summary } = solveBrief({ problem_type: 'replication', system: 'kafka', sites, failure_tolerance: 1 });
  expect(summary).toMatch(/Kafka on 3 nodes .*keeps accepting writes after/);
  expect(summary).not.toMatch(/quorum 2|With 2 down/);
  const ranges = solveBrief({ problem_type: 'consensus', system: 'cockroachdb', nodes: 5 }).summary;
  expect(ranges).toMatch(/^CockroachDB on 5 nodes .*keeps accepting writes after 1 node failure/);
  expect(ranges).not.toContain('survives 2');
});

test('an outage is judged by the quorums of the design, not by a majority', () => {
  const outage = { sites: { a: 1, b: 1 }, down: ['a'], problem_type: 'replication' as const };
  expect(solveBrief({ ...outage, consistency_requirement: 'eventual' }).summary).toMatch(
    /^With 1 node down, writes continue/,
  );
  expect(solveBrief(outage).summary).toMatch(/^With a down, reads and writes stop/);
});

test('the summary answers the causal requirement and the partition probability', () => {
  const { summary, correctness_proof: proof } = solveBrief({
    problem_type: 'replication',
    nodes: 3,
    consistency_requirement: 'causal',
    network_assumptions: { partition_probability: 0.3 },
  });
  expect(summary).toContain('causally consistent');
  expect(proof).toContain('Causal consistency');
  // A client stays with one replica, so it cannot write while that replica is partitioned.
  expect(summary).toMatch(/partitioned .* 30% of the time, independently, writes are unavailable 30% of the time/);
});

test.each([
  [{ problem_type: 'replication', system: 'redis-sentinel', consistency_requirement: 'strong' }, 'does not meet'],
  [{ problem_type: 'transaction', system: 'etcd' }, 'only the replication of etcd'],
  [{ problem_type: 'partitioning', system: 'redis' }, 'Redis Cluster on 3 nodes (the cluster needs 2 of 3 masters'],
  [{ problem_type: 'partitioning', system: 'mongodb' }, 'not sharded'],
  [{ problem_type: 'replication', system: 'cassandra', settings: { write: 'ONE' } }, 'writes ONE'],
])('the summary of %j does not credit the product with the design', async (problem, expected) => {
  const { summary } = await toolCaller('solve_problem').resultOf({ ...problem, nodes: 3 });
  expect(summary).toContain(expected);
});

test('two Patroni nodes survive a failure only with an external DCS', async () => {
  const { resultOf, failureOf } = toolCaller('solve_problem');
  const problem = { problem_type: 'replication', system: 'patroni', nodes: 2, failure_tolerance: 1 };
  expect((await resultOf({ ...problem, settings: { dcs: 'external' } })).summary).toContain('after 1 node failure.');
  expect((await resultOf({ ...problem, system: 'Patroni on Kubernetes' })).summary).toContain('after 1 node failure.');
  expect(await resultOf(problem)).toMatchObject({
    verdict: 'unknown',
    summary: expect.stringContaining('where the DCS'),
  });
  expect(await failureOf({ ...problem, settings: { dcs: 'colocated' } })).toMatchObject({
    code: 'solution/infeasible',
  });
});

test('the quorums of Cassandra count the replicas of a key, not the nodes', async () => {
  const problem = { problem_type: 'replication', system: 'cassandra', nodes: 6, consistency_requirement: 'strong' };
  const { summary } = await toolCaller<{ summary: string }>('solve_problem').resultOf({
    ...problem,
    response_format: 'brief',
  });
  expect(summary).toContain('set write=QUORUM, read=QUORUM and replication_factor=3');
  expect(summary).toContain('3 replicas per token range');
});

test('an outage or a refusal states the assumption that Patroni shares its nodes with the DCS', async () => {
  const { resultOf, failureOf } = toolCaller('solve_problem');
  const problem = { problem_type: 'replication', system: 'patroni', nodes: 3 };
  const assumption = 'each node also runs a DCS member';
  const outage = { ...problem, down: ['n1', 'n2'] };
  expect((await resultOf(outage)).summary).toContain(assumption);
  expect((await resultOf({ ...outage, settings: { dcs: 'external' } })).summary).not.toContain(assumption);
  expect((await failureOf({ ...problem, failure_tolerance: 2 })).nextStep).toContain(assumption);
});

test.each([
  ['patroni', 3, undefined, /20 s to 37 s .* \(calibrated on Patroni 4\.1\)\. Acknowledged writes can be lost/],
  ['patroni', 3, { synchronous_mode: 'on' }, /20 s to 37 s [^:]*$/],
  ['mongodb', 3, undefined, /8 s to 26 s [^:]*$/],
  ['zookeeper', 3, undefined, /up to 11 s/],
  ['kafka', 3, { acks: 1 }, /7 s to 14 s.*can be lost/],
  ['consul', 3, undefined, /4 s to 15 s .*not calibrated/],
  ['etcd', 1, undefined, /^$/],
])('a failover has a length and its basis: %s on %i nodes with %j', (system, nodes, settings, expected) => {
  const { failure_scenarios: scenarios } = solve(
    problemSchema.parse({ problem_type: 'replication', system, nodes, settings }),
  );
  expect(scenarios.find(({ scenario }) => scenario === 'The leader fails')?.behavior ?? '').toMatch(expected);
});

test('a brief solution says how to get its alternatives and its checklist', async () => {
  const { resultOf } = toolCaller('solve_problem');
  const problem = { problem_type: 'conflict', nodes: 3, failure_tolerance: 1, consistency_requirement: 'eventual' };
  const brief = await resultOf({ ...problem, response_format: 'brief' });
  expect(brief.next_steps).toContainEqual(
    expect.stringMatching(/alternatives and the checklist.*response_format=detailed/),
  );
  const detailed = await resultOf({ ...problem, response_format: 'detailed' });
  expect(detailed).toMatchObject({ alternatives: expect.any(Array), checklist: expect.any(Array) });
  expect(String(detailed.next_steps)).not.toContain('checklist');
});
