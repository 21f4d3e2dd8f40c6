import { expect, test } from 'vitest';
import { stepBudget } from '../../../src/kernel/budget.ts';
import { applyInputRules } from '../../../src/kernel/input-rules.ts';
import type { DistributedProblem } from '../../../src/runtime/schemas/problem.ts';
import { proposedSolutionSchema } from '../../../src/runtime/schemas/solution.ts';
import { PROBLEM_RULES } from '../read-problem.ts';
import { reviewSolution } from '../review.ts';

function verdicts(protocol: string, overrides: Partial<DistributedProblem>, ...kinds: string[]): string[] {
  const problem: DistributedProblem = { problem_type: 'replication', nodes: 3, failure_tolerance: 1, ...overrides };
  const solution = proposedSolutionSchema.parse({ protocol, claims: kinds.map((kind) => ({ kind })) });
  const { claims, verdict } = reviewSolution(applyInputRules(problem, PROBLEM_RULES).input, solution, {
    budget: stepBudget(10_000_000),
    progress: () => {},
  });
  return [...claims.map((claim) => claim.verdict), verdict];
}

// Each row follows the product's documentation for its defaults or for the given settings.
test.each<[string, DistributedProblem['settings'], string, string]>([
  ['etcd', {}, 'holds', 'holds'],
  ['zookeeper', {}, 'holds', 'violated'],
  ['zookeeper', { sync: true }, 'holds', 'violated'],
  ['redis-sentinel', {}, 'violated', 'violated'],
  ['patroni', {}, 'violated', 'violated'],
  ['patroni', { synchronous_mode: 'on' }, 'holds', 'violated'],
  ['mongodb', { w: 1 }, 'violated', 'violated'],
  ['mongodb', { readConcern: 'linearizable' }, 'unknown', 'holds'],
  ['mongodb', { w: 'majority', readConcern: 'linearizable' }, 'holds', 'holds'],
  ['cassandra', { write: 'QUORUM', read: 'QUORUM' }, 'violated', 'violated'],
])('%s with %j: loses_nothing %s, linearizable %s', (system, settings, losesNothing, linearizable) => {
  expect(verdicts(system, { system, settings }, 'loses_nothing', 'linearizable').slice(0, 2)).toEqual([
    losesNothing,
    linearizable,
  ]);
});

test('Kafka can lose a record that only one replica had to acknowledge', () => {
  expect(verdicts('Kafka', { system: 'kafka' }, 'loses_nothing')).toEqual(['violated', 'violated']);
  const settings = { acks: 'all', 'min.insync.replicas': 2 };
  expect(verdicts('Kafka', { system: 'kafka', settings }, 'loses_nothing')).toEqual(['unknown', 'unknown']);
});

test('consensus on the leader does not imply consensus on the data', () => {
  expect(verdicts('Patroni with etcd', {}, 'loses_nothing', 'linearizable')).toEqual(['unknown', 'unknown', 'unknown']);
  expect(verdicts('etcd-backed Patroni', {})).toEqual(['unknown']);
  expect(verdicts('Patroni with etcd', { system: 'patroni', consistency_requirement: 'strong' })).toEqual(['violated']);
});

test('reports timeouts that are valid for Raft but rejected by the product', () => {
  const problem: DistributedProblem = { problem_type: 'consensus', nodes: 3, system: 'etcd' };
  const violationsOf = (heartbeat_interval_ms: number) => {
    const configuration = { heartbeat_interval_ms, election_timeout_min_ms: 1600 };
    const solution = proposedSolutionSchema.parse({ protocol: 'Raft', configuration });
    return reviewSolution(applyInputRules(problem, PROBLEM_RULES).input, solution, {
      budget: stepBudget(10_000_000),
      progress: () => {},
    }).violations;
  };
  expect(violationsOf(320)).toEqual([]);
  expect(violationsOf(321)).toMatchObject([
    { path: 'configuration.election_timeout_min_ms', computed: expect.stringContaining('at least 5') },
  ]);
});

test.each(['Gossip with last write wins', 'asynchronous primary-backup'])(
  'the guarantees of the product do not apply to a solution that uses %s',
  (protocol) => {
    expect(verdicts(protocol, { system: 'etcd' }, 'linearizable', 'loses_nothing')).toEqual([
      'violated',
      'violated',
      'violated',
    ]);
  },
);

test('does not credit a product with the guarantees of its leader election protocol', () => {
  expect(verdicts('leader by etcd', { system: 'patroni' }, 'loses_nothing')).toEqual(['unknown', 'unknown']);
});

test('a product with asynchronous replicas has only the guarantees of asynchronous replication', () => {
  expect(verdicts('etcd with asynchronous copies', { system: 'etcd' }, 'loses_nothing')[0]).toBe('violated');
});
