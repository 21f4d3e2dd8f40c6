/** A simulation holds only if writes resume. The quorum analysis and the size of a majority are the oracles. */
import { expect, test } from 'vitest';
import { toolCaller } from '../testdata/tool-caller.ts';

const simulate = (input: object) =>
  toolCaller('run_simulation').resultOf({ runs: 2, response_format: 'brief', ...input });
const crash = (nodes: readonly string[]) => [{ kind: 'crash', at_ms: 3000, nodes }];
const firstNodes = (count: number) => Array.from({ length: count }, (_, index) => `n${index + 1}`);

const PRODUCTS = [
  ['etcd', {}],
  ['zookeeper', {}],
  ['consul', {}],
  ['mongodb', { w: 'majority' }],
  ['patroni', { synchronous_mode: 'on', synchronous_mode_strict: true }],
  ['redis-sentinel', {}],
] as const;

test.each(PRODUCTS)('%s does not hold after a site loss that analyze_quorum calls fatal', async (system, settings) => {
  const cluster = { system, settings, sites: { a: 2, b: 1 } };
  expect(await toolCaller('analyze_quorum').resultOf({ ...cluster, down: ['a'] })).toMatchObject({
    verdict: 'violated',
  });
  for (const question of [{ scenario: 'site-down' }, { down: ['a'] }]) {
    const { verdict, invariants, next_calls: calls } = await simulate({ ...cluster, ...question });
    expect([verdict, calls]).toEqual(['violated', undefined]);
    expect(invariants).toContainEqual({ name: 'writes resume', verdict: 'violated' });
  }
});

test.each(['raft', 'multi-paxos', 'zab', 'viewstamped-replication'])(
  '%s resumes writes exactly if a majority is left',
  async (protocol) => {
    for (const crashed of [1, 2, 3, 4]) {
      const { verdict } = await simulate({ protocol, nodes: 5, faults: crash(firstNodes(crashed)) });
      expect(verdict, `${crashed} crashed`).toBe(crashed <= 2 ? 'holds' : 'violated');
    }
  },
);

test.each([
  ['ONE', 'holds'],
  ['QUORUM', 'violated'],
])('Cassandra, which has no leader, with one node of three and %s: %s', async (consistency, verdict) => {
  const settings = { consistency, replication_factor: 3 };
  expect(await simulate({ system: 'cassandra', nodes: 3, settings, down: ['n1', 'n2'] })).toMatchObject({ verdict });
});

test('a partition without an end is violated only if no side has a majority', async () => {
  const isolate = (nodes: readonly string[]) =>
    nodes.map((node) => ({ kind: 'partition', at_ms: 2000, nodes: [node] }));
  const verdictOf = async (nodes: readonly string[]) =>
    (await simulate({ protocol: 'raft', nodes: 3, faults: isolate(nodes) })).verdict;
  expect([await verdictOf(['n1']), await verdictOf(['n1', 'n2'])]).toEqual(['holds', 'violated']);
});

test('a primary that waits for every node never resumes, and the remedy does', async () => {
  const input = { protocol: 'primary-backup', scenario: 'leader-lost', settings: { mode: 'synchronous' } };
  expect(await simulate(input)).toMatchObject({
    verdict: 'violated',
    summary: expect.stringContaining('semi_synchronous'),
  });
  expect(await simulate({ ...input, settings: { mode: 'semi_synchronous' } })).toMatchObject({ verdict: 'holds' });
});

test('a run that ends during a slow failover is no violation', async () => {
  const settings = { mode: 'semi_synchronous', lease_ms: 30_000 };
  const input = { protocol: 'primary-backup', settings, scenario: 'leader-lost' };
  expect(await simulate({ ...input, duration_ms: 5000 })).toMatchObject({ verdict: 'unknown' });
  expect(await simulate(input)).toMatchObject({ verdict: 'holds' });
});

test('writes that are only slower than the client timeout are no violation', async () => {
  const faults = [{ kind: 'slow-disk', at_ms: 2000, nodes: firstNodes(3), delay_ms: 100 }];
  const { invariants } = await simulate({ protocol: 'raft', nodes: 3, faults, workload: { timeout_ms: 50 } });
  expect(invariants).toContainEqual({ name: 'writes resume', verdict: 'holds' });
});

test('safety_only gives the verdict on safety, which a loss still violates', async () => {
  const stalled = { system: 'etcd', sites: { a: 2, b: 1 }, scenario: 'site-down', safety_only: true };
  const { verdict, invariants, outages } = await simulate(stalled);
  expect([verdict, outages]).toMatchObject(['holds', [{ ongoing: true }]]);
  expect(invariants).not.toContainEqual(expect.objectContaining({ name: 'writes resume' }));
  const lossy = { system: 'kafka', settings: { acks: 1 }, scenario: 'leader-lost', safety_only: true };
  expect(await simulate(lossy)).toMatchObject({ verdict: 'violated' });
  // The lost primary may have writes that no replica has.
  expect(await simulate({ ...stalled, system: 'redis-sentinel' })).toMatchObject({ verdict: 'unknown' });
});

test('a fault that is not calibrated gets no verdict and no figure on availability', async () => {
  const faults = [{ kind: 'slow', at_ms: 40_000, until_ms: 160_000, nodes: ['leader'], delay_ms: 5000 }];
  const input = { system: 'patroni', nodes: 3, settings: { failsafe_mode: true }, faults };
  const { verdict, metrics } = await simulate(input);
  expect(verdict).toBe('unknown');
  expect(JSON.stringify(metrics)).not.toContain('availability');
  expect(await simulate({ ...input, safety_only: true })).toMatchObject({ verdict: 'holds' });
});

test.each([
  { system: 'cassandra', scenario: 'clean-shutdown' },
  { system: 'valkey-cluster', scenario: 'rolling-restart' },
  { system: 'etcd', scenario: 'disk-stall' },
  { system: 'etcd', settings: { learners: 1 } },
  { system: 'cockroachdb', protocol: 'raft' },
  { system: 'etcd', protocol: 'lease-lock' },
])('nothing runs for the decline of %j', async (input) => {
  let reports = 0;
  const outcome = await toolCaller('run_simulation').outcomeOf(input, { progress: () => void reports++ });
  expect(outcome).toMatchObject({ ok: true, value: { verdict: 'unknown' } });
  expect(reports).toBe(0);
});

test.each([
  [2, 'leader crashes and never returns', 'violated'],
  [2, 'follower dies permanently', 'violated'],
  [3, 'follower dies permanently', 'holds'],
  [3, 'two nodes down for good', 'violated'],
  [3, 'loss of quorum permanently', 'violated'],
  [2, 'leader loss', 'unknown'],
  [2, 'leader crashes and does not restart', 'unknown'],
  [2, 'node failure', 'unknown'],
  [3, '2 of 3 nodes down', 'unknown'],
  [3, 'loss of quorum', 'unknown'],
  [2, 'leader loss and restart', 'holds'],
  [3, 'loss of quorum and restart', 'holds'],
  [3, 'leader loss', 'holds'],
])(
  'an informal crash holds only on a restart that it names: etcd with %i nodes, "%s"',
  async (nodes, scenario, verdict) => {
    expect(await simulate({ system: 'etcd', nodes, scenario, runs: 1 })).toMatchObject({ verdict });
  },
);

test('an outage that lasts as long as the fault says so', async () => {
  const { summary } = await simulate({ system: 'etcd', nodes: 2, scenario: 'leader-down' });
  expect(summary).toMatch(/until the fault ends after [\d.]+ s\. Use three replicas/);
});
