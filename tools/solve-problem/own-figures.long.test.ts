/** The figures and sentences of a solution describe its own design: its placement, its replicas and its layer. */
import { expect, test } from 'vitest';
import { regionRttMs } from '../../src/engines/simulator/latency/region-rtt.ts';
import type { DistributedSolution } from '../../src/runtime/schemas/solution.ts';
import { toolCaller } from '../testdata/tool-caller.ts';

const solve = (problem: object): Promise<DistributedSolution> =>
  toolCaller<DistributedSolution>('solve_problem').resultOf({
    problem_type: 'replication',
    response_format: 'detailed',
    ...problem,
  });

const rtt = (from: string, to: string): number => Math.round(regionRttMs('aws-2020', from, to));
const STRONG = { consistency_requirement: 'strong' };

test('an added site of unknown distance leaves a bound for the known sites', async () => {
  const sites = { 'us-east-1': 3, 'us-west-2': 3 };
  const { summary, configuration } = await solve({ system: 'cockroachdb', sites, failure_tolerance: 1 });
  expect(configuration?.sites).toHaveProperty('third-site');
  expect(configuration).not.toHaveProperty('write_latency_ms');
  expect(summary).toContain(`at most ${rtt('us-east-1', 'us-west-2')} ms to a write if the leader is in us-east-1 or`);
});

test('sites without any known distance give no latency', async () => {
  const sites = { a: 1, b: 1, c: 1 };
  for (const problem of [{ sites }, { sites, system: 'etcd' }]) {
    const { performance_characteristics: performance, summary } = await solve(problem);
    expect(performance.latency).not.toMatch(/\d ms/);
    expect(summary).not.toContain('Replication adds');
  }
});

test('five replicas in three regions wait as long on nine nodes as on five', async () => {
  const expected = { min: rtt('us-east-1', 'us-east-2'), max: rtt('us-west-2', 'us-east-2') };
  for (const [east, west] of [
    [3, 3],
    [2, 1],
  ]) {
    const sites = { 'us-east-1': east, 'us-east-2': east, 'us-west-2': west };
    const { configuration } = await solve({ system: 'cockroachdb', sites, failure_tolerance: 2 });
    expect(configuration?.write_latency_ms).toEqual(expected);
  }
});

test('Raft waits for the nearest majority, not for the farthest pair', async () => {
  const solution = await solve({ sites: { 'eu-west-1': 2, 'eu-central-1': 2, 'us-east-1': 1 } });
  const range = `${rtt('eu-west-1', 'eu-central-1')} to ${rtt('us-east-1', 'eu-west-1')} ms from leader to commit`;
  expect(solution.performance_characteristics.latency).toContain(range);
  expect(JSON.stringify(solution)).not.toContain('median');
});

test.each(['cloudnativepg', 'cockroachdb', 'nomad'])('unchecked reads leave %s undecided', async (system) => {
  const { verdict, summary, claims } = await solve({ system, nodes: 3, failure_tolerance: 1, ...STRONG });
  expect(verdict).toBe('unknown');
  expect(summary).toMatch(/^Whether [^.]* is undecided, because [^.]* reads are current\./);
  expect(summary).not.toContain('to meet the requirements');
  expect(claims).not.toContainEqual({ kind: 'linearizable' });
});

test('the suggested other product has a checked design', async () => {
  const problem = { nodes: 3, failure_tolerance: 1, ...STRONG };
  const { summary } = await solve({ ...problem, system: 'repmgr' });
  expect(summary).toContain('pass system=mongodb');
  expect((await solve({ ...problem, system: 'mongodb' })).verdict).toBeUndefined();
});

test.each([
  ['cloudnativepg', { 'synchronous.number': 2 }],
  ['kafka', { 'replication.factor': 5, 'min.insync.replicas': 3 }],
  ['pulsar', { ack_quorum: 3 }],
])('%s keeps its writes through two failures with %j', async (system, expected) => {
  const { configuration, claims } = await solve({ system, nodes: 5, failure_tolerance: 2, ...STRONG });
  for (const [name, value] of Object.entries(expected))
    expect(String(configuration?.settings?.[name])).toBe(`${value}`);
  expect(claims).toContainEqual({ kind: 'loses_nothing' });
});

test('settings that may keep every write are not reported as impossible', async () => {
  const { verdict, configuration, claims } = await solve({
    system: 'stolon',
    nodes: 3,
    failure_tolerance: 1,
    ...STRONG,
  });
  expect([verdict, configuration?.settings]).toEqual(['unknown', { synchronousReplication: true }]);
  expect(claims).not.toContainEqual({ kind: 'loses_nothing' });
});

test.each([
  [{ system: 'patroni' }, true],
  [{ system: 'redis-sentinel' }, true],
  [{ system: 'mongodb', settings: { w: 1 } }, true],
  [{}, true],
  [{ system: 'mongodb' }, false],
  [{ system: 'etcd' }, false],
])('the summary of %j says whether a write can be lost', async (product, canLose) => {
  const sites = { 'eu-west-1': 1, 'eu-central-1': 1, 'eu-west-2': 1 };
  const { summary } = await solve({ ...product, sites, consistency_requirement: 'eventual' });
  expect(/loses? (?:an )?acknowledged write/.test(summary), summary).toBe(canLose);
});

test('the answer says that the given latency is one-way', async () => {
  const { summary } = await solve({ problem_type: 'consensus', network_assumptions: { latency_ms: 70 } });
  expect(summary).toContain('70 ms is one-way, so a round trip takes 140 ms');
});

test.each([
  ['causal', 0.95],
  ['eventual', 1 - 0.05 ** 3],
])('%s consistency on three nodes is available %f of the time', async (consistency_requirement, share) => {
  const { claims, next_calls: calls = [] } = await solve({
    nodes: 3,
    consistency_requirement,
    network_assumptions: { partition_probability: 0.05 },
  });
  expect(claims).toContainEqual({ kind: 'available', share: expect.closeTo(share, 8) });
  // A majority analysis would contradict that figure.
  expect(calls).toEqual([]);
});

test('a partitioned design describes its partitions, not one Raft cluster', async () => {
  const solution = await solve({ problem_type: 'partitioning', nodes: 12, failure_tolerance: 2, ...STRONG });
  expect(solution.performance_characteristics).toMatchObject({
    throughput: expect.stringMatching(/^Grows with the nodes, because each node stores 5 in 12 writes/),
    availability: expect.stringContaining('for one partition'),
  });
  expect(solution.implementations).not.toContain('etcd');
  expect(solution.correctness_proof).toMatch(/^Partitions/);
  expect(JSON.stringify(solution.failure_scenarios)).not.toMatch(/of (?:5|12) nodes/);
});

test('a transaction design has the latency of a transaction, and questions a fourth voter', async () => {
  const oneWayMs = 10;
  const solution = await solve({
    problem_type: 'transaction',
    nodes: 4,
    network_assumptions: { latency_ms: oneWayMs },
  });
  const delays = ['prepare', 'append vote', 'acknowledge', 'vote', 'append decision', 'acknowledge'];
  expect(solution.performance_characteristics.latency).toMatch(new RegExp(`^${delays.length * oneWayMs} ms until`));
  expect(solution.summary).toContain('Let 3 nodes vote');
  expect(solution.implementations).not.toContain('etcd');
  expect(solution.diagram).toContain('prepare');
});

test.each([
  ['transaction', 'strong', false, 'strictly serializable, by strict two-phase locking'],
  ['transaction', 'causal', false, 'strictly serializable, by strict two-phase locking'],
  ['transaction', 'eventual', false, 'no isolation'],
  ['transaction', 'strong', true, 'strictly serializable, because each is one command'],
  ['conflict', 'eventual', false, 'observed-remove map'],
  ['conflict', 'strong', false, 'versioned register'],
])('a %s design with %s consistency (Byzantine: %s) says "%s"', async (type, consistency, isByzantine, expected) => {
  const { summary } = await solve({
    problem_type: type,
    consistency_requirement: consistency,
    network_assumptions: { byzantine_tolerance: isByzantine },
  });
  expect(summary).toContain(expected);
});
