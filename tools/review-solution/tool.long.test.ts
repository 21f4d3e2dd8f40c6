import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { stepBudget } from '../../src/kernel/budget.ts';
import type { DistributedProblem } from '../../src/runtime/schemas/problem.ts';
import { proposedSolutionSchema } from '../../src/runtime/schemas/solution.ts';
import { createMemoryRunStore } from '../../src/runtime/store/memory-run-store.ts';
import { createInProcessExecutor } from '../../src/runtime/threads/in-process-executor.ts';
import { reviewSolution } from '../design/review.ts';
import { registry } from '../index.ts';
import { toolCaller } from '../testdata/tool-caller.ts';

interface ClaimedSolution {
  readonly wrong?: string;
  readonly says?: string;
  readonly problem: DistributedProblem;
  readonly solution: Readonly<Record<string, unknown>>;
}

const cases: ClaimedSolution[] = parse(
  readFileSync(new URL('testdata/claimed-solutions.yaml', import.meta.url), 'utf8'),
);
const incorrectCases = cases.flatMap((each) => (each.wrong === undefined ? [] : [[each.wrong, each] as const]));
const correctCases = cases.flatMap((each) =>
  each.wrong === undefined ? [[String(each.solution.protocol), each] as const] : [],
);

const review = (problem: DistributedProblem, solution: unknown) =>
  reviewSolution(problem, proposedSolutionSchema.parse(solution), {
    budget: stepBudget(1_000_000_000),
    progress: () => {},
  });

test.each(incorrectCases)('finds exactly one violation in the structured fields: %s', (_, { problem, solution }) => {
  expect(review(problem, solution).violations).toHaveLength(1);
});

test.each(incorrectCases)('does not report unchecked text as valid: %s', (_, { problem, solution, says }) => {
  const { protocol } = solution;
  const { verdict, unread } = review(problem, { protocol, correctness_proof: says });
  expect(verdict).not.toBe('holds');
  expect(unread.map(({ text }) => text).join(' ')).toContain(says);
});

test.each(correctCases)('verifies every claim of a correct %s solution', (_, { problem, solution }) => {
  expect(review(problem, solution)).toMatchObject({ verdict: 'holds', violations: [], unread: [] });
});

const FIVE: DistributedProblem = { problem_type: 'consensus', nodes: 5, failure_tolerance: 2 };

test('a sentence counts as checked when a claim quotes it', () => {
  const text = 'Two nodes may crash.';
  const claims = [{ kind: 'survives_failures', failures: 2, text }];
  const solution = { protocol: 'Raft', correctness_proof: `${text} The rest is history.`, claims };
  expect(review(FIVE, solution).unread).toEqual([{ path: 'correctness_proof', text: 'The rest is history.' }]);
});

test('reports both of two scenarios with the same name', () => {
  const failure_scenarios = ['Fine.', 'Well.'].map((behavior) => ({ scenario: 'One node is down', behavior }));
  expect(review(FIVE, { protocol: 'Raft', failure_scenarios }).unread).toHaveLength(2);
});

test('reports an unknown protocol or setting as unchecked', () => {
  const solution = { protocol: 'Chatter', configuration: { nodes: 5, chattiness: 3 } };
  expect(review(FIVE, solution)).toMatchObject({
    verdict: 'unknown',
    unread: [{ path: 'protocol' }, { path: 'configuration.chattiness', text: '3' }],
  });
});

test('rejects a crash-tolerant protocol for a Byzantine problem', () => {
  const byzantine: DistributedProblem = { ...FIVE, nodes: 7, network_assumptions: { byzantine_tolerance: true } };
  expect(review(byzantine, { protocol: 'Raft' }).violations).toMatchObject([{ path: 'protocol' }]);
  expect(review(byzantine, { protocol: 'PBFT' }).violations).toEqual([]);
});

test('rejects any solution to an infeasible problem', () => {
  expect(review({ ...FIVE, nodes: 4 }, { protocol: 'Raft' }).violations).toMatchObject([
    { path: 'protocol', computed: 'at least 5 nodes for 2 failures' },
  ]);
});

test('resolves consistency levels to replica counts', () => {
  const pathsOf = (consistency_requirement: 'strong' | 'eventual', read_consistency: string) =>
    review(
      { problem_type: 'replication', nodes: 3, failure_tolerance: 1, consistency_requirement },
      {
        protocol: 'Cassandra',
        configuration: { replication_factor: 3, write_consistency: 'QUORUM', read_consistency },
        claims: [{ kind: 'survives_failures', failures: 2 }],
      },
    ).violations.map(({ path }) => path);
  expect(pathsOf('eventual', 'ONE')).toEqual(['claims[0]']);
  expect(pathsOf('strong', 'ONE')).toContain('configuration.read_consistency');
  expect(pathsOf('strong', 'LOCAL_QUORUM')).not.toContain('configuration.read_consistency');
});

const runs = createMemoryRunStore();
const executor = createInProcessExecutor({ registry, runs, nowMs: () => 0 });

test('rejects a claim without its number and shows an example', async () => {
  const solution = { protocol: 'Raft', claims: [{ kind: 'survives_failures' }] };
  expect(await executor.call('review_solution', { problem: FIVE, solution })).toMatchObject({
    ok: false,
    failure: { code: 'input/missing', path: 'solution.claims[0].failures', nextStep: expect.stringContaining('2}') },
  });
});

test('reports evidence that cites a nonexistent run', async () => {
  const { id } = await runs.save({ tool: 'run_simulation', reproduce: '', parts: { runs: [] } });
  const reviewCiting = (run: string) =>
    executor.call('review_solution', {
      problem: FIVE,
      solution: { protocol: 'Raft', evidence: [{ kind: 'simulation', claim: '', method: '', result: '', run }] },
    });
  expect(await reviewCiting(id)).toMatchObject({ ok: true, value: { verdict: 'holds', violations: [] } });
  expect(await reviewCiting('run-42')).toMatchObject({
    ok: true,
    value: { verdict: 'violated', violations: [{ path: 'evidence[0].run' }] },
  });
});

test.each([
  ['CockroachDB (Raft)', 'unknown'],
  ['etcd (Raft)', 'holds'],
])('the tolerance of five nodes of %s is %s', async (protocol, expected) => {
  const solution = { protocol, claims: [{ kind: 'survives_failures', failures: 2 }] };
  const problem = { problem_type: 'consensus', nodes: 5 };
  expect((await toolCaller('review_solution').resultOf({ problem, solution })).verdict).toBe(expected);
});

test('the tolerance of two Patroni nodes depends on where the DCS runs', async () => {
  const { resultOf } = toolCaller('review_solution');
  const solution = { protocol: 'Patroni', claims: [{ kind: 'survives_failures', failures: 1 }] };
  const problem = { problem_type: 'replication', system: 'patroni', nodes: 2 };
  expect((await resultOf({ problem, solution })).summary).toContain('settings.dcs=external');
  const external = { ...problem, failure_tolerance: 1, system: 'Patroni on Kubernetes' };
  expect(await resultOf({ problem: external, solution })).toMatchObject({ violations: [] });
});

test.each([
  ['transaction', 'Saga'],
  ['replication', 'CRDTs'],
])('a %s design with %s is refuted only by a stated consistency requirement', async (problem_type, protocol) => {
  const verdictFor = async (requirement: object) =>
    (
      await toolCaller<{ verdict: string }>('review_solution').resultOf({
        problem: { problem_type, ...requirement },
        solution: { protocol },
      })
    ).verdict;
  expect(await verdictFor({})).not.toBe('violated');
  expect(await verdictFor({ consistency_requirement: 'strong' })).toBe('violated');
});

test('a claim about sites or an outage is computed as a clause, and its advice is a sentence of its own', () => {
  const problem = { ...FIVE, sites: { paris: 3, rome: 2 } };
  const { violations, answer } = review(problem, { protocol: 'Raft', claims: [{ kind: 'survives_site_loss' }] });
  expect(violations).toMatchObject([{ computed: 'The cluster does not survive the loss of site paris' }]);
  expect(answer.facts).toEqual([expect.stringMatching(/^Add a voter in a third site.*\.$/)]);
  const { claims } = review({ ...FIVE, down: ['n1'] }, { protocol: 'Raft', claims: [{ kind: 'writable_now' }] });
  expect(claims).toMatchObject([{ computed: 'With n1 down, reads and writes continue, and 1 more may fail' }]);
});
