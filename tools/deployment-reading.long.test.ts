/** Deployments that a tool could misread, each with the answer that follows from the product's rules. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { WriteOutage } from '../src/runtime/schemas/outage.ts';
import { toolCaller } from './testdata/tool-caller.ts';

interface Result {
  readonly verdict?: string;
  readonly summary: string;
  readonly write_outage?: WriteOutage;
  readonly deployment?: object;
  readonly configuration?: { readonly settings?: object; readonly retry?: object };
  readonly next_calls?: readonly { readonly tool: string; readonly arguments: object }[];
}

const call = (tool: string, input: object) => toolCaller<Result>(tool).resultOf(input);

const KAFKA = { acks: 'all', 'replication.factor': 3, 'min.insync.replicas': 2 };
const PSA = { w: 'majority', members: [{ host: 'a' }, { host: 'b' }, { host: 'c', arbiterOnly: true, priority: 0 }] };
const ONE_VOTER = { 'process.roles': 'broker,controller', 'controller.quorum.voters': '1@a:9093' };

function statusOf(product: string): string {
  const folder = new URL(`../examples/status/${product}/`, import.meta.url);
  return readdirSync(folder)
    .map((name) => readFileSync(new URL(name, folder), 'utf8'))
    .join('\n');
}

test.each([
  ['mongodb', PSA, { kind: 'survives_failures', failures: 1 }],
  ['mongodb PSA', { w: 'majority' }, { kind: 'survives_failures', failures: 1 }],
  ['etcd', { 'initial-cluster': 'a=http://a,b=http://b,c=http://c', consistency: 's' }, { kind: 'linearizable' }],
])('a review of %s with %j refutes %j', async (system, settings, claim) => {
  const problem = { problem_type: 'replication', system, nodes: 3, settings };
  const { verdict } = await call('review_solution', { problem, solution: { protocol: system, claims: [claim] } });
  expect(verdict).toBe('violated');
});

test.each([
  [
    'analyze_quorum',
    { system: 'mongodb', nodes: 3, settings: PSA, failure_tolerance: 1 },
    'violated',
    'does not survive',
  ],
  ['analyze_quorum', { system: 'etcd', nodes: 3, settings: { 'election-timeout': 400 } }, 'unknown', 'at least 5 ×'],
  ['analyze_consistency', { system: 'etcd', settings: { 'election-timeout': 400 } }, 'unknown', 'at least 5 ×'],
  ['run_simulation', { system: 'kafka', settings: { ...KAFKA, ...ONE_VOTER }, runs: 1 }, 'unknown', 'lists 1 voter'],
  ['run_simulation', { system: 'mongodb', nodes: 3, settings: { w: 4 } }, 'unknown', 'need more replicas'],
  ['run_simulation', { system: 'etcd', down: ['n1', 'n2'], runs: 1 }, 'violated', '3 nodes'],
  [
    'analyze_quorum',
    { system: 'rabbitmq 3.7', nodes: 3, settings: { queue_type: 'quorum' }, survive: ['node'] },
    'unknown',
    'no quorum queues',
  ],
  [
    'analyze_consistency',
    { system: 'mongodb 3.2', settings: { w: 'majority', readConcern: 'linearizable' }, required: ['linearizable'] },
    'violated',
    '3.4 introduced',
  ],
  ['tune_timeouts', { system: 'patroni', settings: { 'tags.nofailover': true } }, 'unknown', 'nofailover'],
])('%s with %j is %s', async (tool, input, verdict, summary) => {
  expect(await call(tool, input)).toMatchObject({ verdict, summary: expect.stringContaining(summary) });
});

test.each([
  ['redis-sentinel', { quorum: 3 }],
  ['mongodb PSA', { w: 'majority' }],
  ['kafka', { 'replication.factor': 1 }],
])('the outage of %s with %j has no end, and no retry call', async (system, settings) => {
  const { verdict, write_outage, next_calls = [] } = await call('tune_timeouts', { system, settings, rtt_ms: 2 });
  expect([verdict, write_outage?.max_ms]).toEqual(['unknown', undefined]);
  expect(next_calls.map(({ tool }) => tool)).not.toContain('generate_retry_config');
});

test.each([
  ['etcd', {}, 'none'],
  ['mongodb', { w: 'majority' }, 'none'],
  ['mongodb', { w: 2 }, 'none'],
  ['mongodb', { w: 1 }, 'possible'],
  ['mongodb', {}, 'unknown'],
  ['patroni', { synchronous_mode: true }, 'possible'],
  ['kafka', KAFKA, 'none'],
  ['patroni', {}, 'possible'],
  ['redis-sentinel', {}, 'possible'],
  ['consul', {}, 'none'],
  ['kafka with zookeeper', KAFKA, 'none'],
])('every tool gives the same lost writes for %s with %j: %s', async (system, settings, expected) => {
  const deployment = { system, settings, nodes: 3 };
  const results = await Promise.all([
    call('tune_timeouts', { ...deployment, rtt_ms: 2 }),
    call('solve_problem', { ...deployment, problem_type: 'replication' }),
    call('run_simulation', { ...deployment, scenario: 'leader-lost', runs: 2 }),
  ]);
  expect(results.map(({ write_outage }) => write_outage?.lost_writes)).toEqual([expected, expected, expected]);
});

test.each([
  ['tune_timeouts', { system: 'kafka consumer', rtt_ms: 2 }],
  ['tune_timeouts', { system: 'cassandra', rtt_ms: 2 }],
  ['solve_problem', { problem_type: 'replication', system: 'etcd', nodes: 3, down: ['n1'] }],
])('%s with %j has no failover that ends a write outage', async (tool, input) => {
  expect(await call(tool, input)).not.toHaveProperty('write_outage');
});

test.each([
  [{ settings: ONE_VOTER, down: ['1'] }, 'lists 1 voter'],
  [{ settings: { version: '2.8' }, survive: ['zone'] }, 'With acks=all'],
])('an audit of Kafka with %j is unknown', async (input, summary) => {
  const result = await call('audit_cluster', { text: statusOf('kafka'), ...input });
  expect(result).toMatchObject({ verdict: 'unknown', summary: expect.stringContaining(summary) });
});

test('a decisive setting in a configuration file withholds the verdict of an audit', async () => {
  const audit = (line: string) =>
    call('audit_cluster', { text: `${statusOf('etcd')}\n${line}\n`, survive: ['node'], no_write_loss: true });
  expect((await audit('unsafe-no-fsync: false')).verdict).toBe('holds');
  expect(await audit('unsafe-no-fsync: true')).toMatchObject({
    verdict: 'unknown',
    summary: expect.stringContaining('unsafe-no-fsync'),
  });
  for (const line of ['some-unknown-key: true', 'ETCD_SOME_KEY=1', 'some-directive yes'])
    expect(await audit(line)).toMatchObject({
      verdict: 'unknown',
      summary: expect.stringMatching(/some.(unknown|key|directive)/i),
    });
});

test.each([
  [{ system: 'etcd', nodes: 3, down: ['n1', 'n2'] }, { nodes: 3, quorum_size: 2 }, 'violated'],
  [{ system: 'etcd', sites: { a: 3, b: 2 } }, { nodes: 5, quorum_size: 3 }, 'violated'],
  [{ system: 'galera', nodes: 3, consistency_requirement: 'linearizable' }, { nodes: 3 }, 'unknown'],
  [{ system: 'cassandra', nodes: 3, consistency_requirement: 'causal' }, { nodes: 3 }, 'violated'],
])('a design for %j must meet the requirements that it does not claim', async (problem, configuration, verdict) => {
  const solution = { protocol: 'Raft', configuration };
  const review = await call('review_solution', { problem: { problem_type: 'replication', ...problem }, solution });
  expect(review.verdict).toBe(verdict);
});

test.each([
  { problem_type: 'replication', system: 'cassandra', sites: { a: 3, b: 3 } },
  { problem_type: 'replication', system: 'mongodb 4.4', nodes: 3, failure_tolerance: 1 },
  { problem_type: 'conflict', sites: { a: 2, b: 1 }, failure_tolerance: 1 },
])('the review confirms the design for %j', async (problem) => {
  const solution = await call('solve_problem', { ...problem, response_format: 'brief' });
  expect(await call('review_solution', { problem, solution })).toMatchObject({
    violations: [],
    not_checked: [],
    verdict: 'holds',
  });
});

test('the review does not confirm an edited outage or retry policy', async () => {
  const problem = { problem_type: 'consensus', system: 'etcd', nodes: 3 };
  const { write_outage, configuration, ...design } = await call('solve_problem', problem);
  const retry = { ...configuration?.retry, max_attempts: 1 };
  const solution = {
    ...design,
    write_outage: { ...write_outage, max_ms: 950 },
    configuration: { ...configuration, retry },
  };
  expect(await call('review_solution', { problem, solution })).toMatchObject({
    verdict: 'violated',
    not_checked: [{ path: 'configuration.retry.max_attempts' }, { path: 'write_outage' }],
  });
});

test.each([
  ['nats', { num_replicas: 3 }],
  ['mongodb', {}],
])('the review does not confirm that %s with %j loses nothing', async (system, settings) => {
  const problem = { problem_type: 'replication', system, nodes: 3, settings };
  const solution = { protocol: system, claims: [{ kind: 'loses_nothing' }] };
  expect((await call('review_solution', { problem, solution })).verdict).toBe('unknown');
});

test('a design for Kafka has no setting that only the model accepts', async () => {
  const problem = { problem_type: 'replication', system: 'kafka', nodes: 5, failure_tolerance: 2 };
  const settings = { ...KAFKA, 'replication.factor': 5, 'min.insync.replicas': 3 };
  const { configuration } = await call('solve_problem', { ...problem, settings });
  expect(configuration?.settings).toMatchObject({ 'transaction.state.log.replication.factor': 5 });
});

test.each([
  ['vault', { ui: true }],
  ['mongodb 4.4', { w: 'majority' }],
  ['kafka', { ...KAFKA, 'zookeeper.connect': 'zk:2181' }],
  ['elasticsearch', { 'cluster.initial_master_nodes': ['a'] }],
])('the next call of a design for %s with %j reads the same deployment', async (system, settings) => {
  const design = await call('solve_problem', { problem_type: 'replication', system, settings, nodes: 3 });
  const next = design.next_calls?.find(({ tool }) => tool === 'tune_timeouts');
  const tuned = await call('tune_timeouts', { ...next?.arguments, rtt_ms: 2 });
  expect([tuned.deployment, tuned.write_outage]).toEqual([design.deployment, design.write_outage]);
});

test('a setting that weakens durability withholds the lost writes of an outage', async () => {
  const tuned = await call('tune_timeouts', { system: 'etcd', settings: { 'unsafe-no-fsync': true }, rtt_ms: 2 });
  expect(tuned.write_outage?.lost_writes).toBe('unknown');
});

test('an audit plans no restart with timers that the product refuses', async () => {
  const input = { text: statusOf('etcd'), survive: ['node'], settings: { 'election-timeout': 300 } };
  const result = await call('audit_cluster', input);
  expect([result.verdict, 'restart' in result]).toEqual(['unknown', false]);
});

test.each([
  [{}, true],
  [{ sync_interval: 'always' }, false],
])('a design for NATS with %j reports the loss of unflushed writes: %s', async (added, isReported) => {
  const settings = { num_replicas: 3, ...added };
  const { summary } = await call('solve_problem', { problem_type: 'replication', system: 'nats', nodes: 3, settings });
  expect(summary.includes('can lose acknowledged writes')).toBe(isReported);
});

test('a claim cannot hide behind the wording of an assumption', async () => {
  const problem = { problem_type: 'consensus', system: 'etcd', nodes: 3 };
  const claims = [{ kind: 'survives_failures', failures: 1 }];
  const solution = { protocol: 'etcd', claims, summary: 'Assumed: the cluster survives every partition.' };
  expect(await call('review_solution', { problem, solution })).toMatchObject({
    verdict: 'unknown',
    not_checked: [{ path: 'summary' }],
  });
});

test.each([
  [{ a: 2, b: 2, c: 2 }, undefined, 'writes continue, if each group has at most 1 replica per site'],
  [{ a: 3, b: 3 }, 'violated', 'writes stop'],
])('the partitions of a design are spread over the sites %j', async (sites, verdict, summary) => {
  const result = await call('solve_problem', { problem_type: 'partitioning', sites });
  expect([result.verdict, result.summary]).toEqual([verdict, expect.stringContaining(summary)]);
});

test('MongoDB keeps its primary with an election timeout below the heartbeat interval', async () => {
  const deployment = { system: 'mongodb', settings: { w: 'majority', electionTimeoutMillis: 1500 } };
  const tuned = await call('tune_timeouts', { ...deployment, rtt_ms: 2 });
  const simulated = await call('run_simulation', { ...deployment, scenario: 'leader-lost', runs: 2 });
  expect(simulated.verdict).toBe('holds');
  expect(tuned.write_outage?.min_ms).toBe(simulated.write_outage?.min_ms);
});
