import { expect, test } from 'vitest';
import { stepBudget } from '../../../src/kernel/budget.ts';
import type { DistributedProblem } from '../../../src/runtime/schemas/problem.ts';
import { proposedSolutionSchema } from '../../../src/runtime/schemas/solution.ts';
import { reviewSolution } from '../review.ts';

function verdicts(protocol: string, given: Partial<DistributedProblem>, ...kinds: string[]): string[] {
  const problem: DistributedProblem = { problem_type: 'replication', nodes: 3, failure_tolerance: 1, ...given };
  const solution = proposedSolutionSchema.parse({ protocol, claims: kinds.map((kind) => ({ kind })) });
  const { claims, verdict } = reviewSolution(problem, solution, { budget: stepBudget(10_000_000), progress: () => {} });
  return [...claims.map((claim) => claim.verdict), verdict];
}

// Each row is what the product's own documentation says of its defaults, or of these settings.
test.each<[string, DistributedProblem['settings'], string, string]>([
  ['etcd', {}, 'holds', 'holds'],
  ['zookeeper', {}, 'holds', 'violated'],
  ['zookeeper', { sync: true }, 'holds', 'holds'],
  ['redis-sentinel', {}, 'violated', 'violated'],
  ['patroni', {}, 'violated', 'violated'],
  ['patroni', { synchronous_mode: 'on' }, 'holds', 'violated'],
  ['mongodb', { w: 1 }, 'violated', 'violated'],
  ['mongodb', { readConcern: 'linearizable' }, 'holds', 'holds'],
  ['cassandra', { write: 'QUORUM', read: 'QUORUM' }, 'violated', 'violated'],
])('%s with %j: loses nothing %s, linearizable %s', (system, settings, losesNothing, linearizable) => {
  expect(verdicts(system, { system, settings }, 'loses_nothing', 'linearizable').slice(0, 2)).toEqual([
    losesNothing,
    linearizable,
  ]);
});

test('a record of Kafka is lost with the only replica that had to have it', () => {
  expect(verdicts('Kafka', { system: 'kafka' }, 'loses_nothing')).toEqual(['violated', 'violated']);
  const settings = { acks: 'all', 'min.insync.replicas': 2 };
  expect(verdicts('Kafka', { system: 'kafka', settings }, 'loses_nothing')).toEqual(['unknown', 'unknown']);
});

test('consensus about who leads is none about the data', () => {
  expect(verdicts('Patroni with etcd', {}, 'loses_nothing', 'linearizable')).toEqual(['unknown', 'unknown', 'unknown']);
  expect(verdicts('etcd-backed Patroni', {})).toEqual(['unknown']);
  expect(verdicts('Patroni with etcd', { system: 'patroni', consistency_requirement: 'strong' })).toEqual(['violated']);
});

test('a product refuses timeouts that Raft as such would take', () => {
  const problem: DistributedProblem = { problem_type: 'consensus', nodes: 3, system: 'etcd' };
  const violationsOf = (heartbeat_interval_ms: number) => {
    const configuration = { heartbeat_interval_ms, election_timeout_min_ms: 1600 };
    const solution = proposedSolutionSchema.parse({ protocol: 'Raft', configuration });
    return reviewSolution(problem, solution, { budget: stepBudget(10_000_000), progress: () => {} }).violations;
  };
  expect(violationsOf(320)).toEqual([]);
  expect(violationsOf(321)).toMatchObject([
    { path: 'configuration.election_timeout_min_ms', computed: expect.stringContaining('at least 5') },
  ]);
});

test.each(['Gossip with last write wins', 'asynchronous primary-backup'])(
  'a product lends nothing to a solution by %s',
  (protocol) => {
    expect(verdicts(protocol, { system: 'etcd' }, 'linearizable', 'loses_nothing')).toEqual([
      'violated',
      'violated',
      'violated',
    ]);
  },
);

test('what a product does not keep is no promise of the protocol that elects its leader', () => {
  expect(verdicts('leader by etcd', { system: 'patroni' }, 'loses_nothing')).toEqual(['unknown', 'unknown']);
});

test('a product that is copied asynchronously keeps no more than the copies do', () => {
  expect(verdicts('etcd with asynchronous copies', { system: 'etcd' }, 'loses_nothing')[0]).toBe('violated');
});
