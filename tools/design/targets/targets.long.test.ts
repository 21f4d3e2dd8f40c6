/** The write latency and the RPO, as a caller of `solve_problem` and `review_solution` sees them. */
import { expect, test } from 'vitest';
import { runQuorate } from '../../../src/app/cli/commands/testdata/run-quorate.ts';
import { productsWith } from '../../../src/catalog/products/catalog.ts';
import type { DistributedSolution } from '../../../src/runtime/schemas/solution.ts';
import { toolCaller } from '../../testdata/tool-caller.ts';

interface Review {
  readonly verdict: string;
  readonly violations: readonly { readonly path: string }[];
  readonly not_checked: readonly { readonly path: string }[];
}

/** The round trips are 11 ms between the eastern regions, and 49 and 73 ms to the west. */
const sites = { 'us-east-1': 2, 'us-east-2': 2, 'us-west-2': 1 };
const base = { problem_type: 'replication', sites };

const solver = toolCaller<DistributedSolution>('solve_problem');
const reviewer = toolCaller<Review>('review_solution');
const solved = (problem: object): Promise<DistributedSolution> =>
  solver.resultOf({ ...base, ...problem, response_format: 'brief' });

const TYPES = ['consensus', 'replication', 'partitioning', 'transaction', 'conflict'];
const seven = { sites: { ...sites, 'us-west-1': 2 }, network_assumptions: { byzantine_tolerance: true } };

test.each([
  ...TYPES.flatMap((type) => [
    { problem_type: type, consistency_requirement: 'strong' },
    { problem_type: type, consistency_requirement: 'eventual' },
    { problem_type: type, system: 'mongodb' },
    { problem_type: type, ...seven },
  ]),
  ...productsWith('replication').map(({ id }) => ({ system: id })),
])('both requirements get a verdict, and the review gives the same: %j', async (given) => {
  for (const [limitMs, rpoMs] of [
    [5, 1_000],
    [60, 0],
  ]) {
    const problem = { ...base, ...given, max_write_latency_ms: limitMs, rpo_ms: rpoMs };
    const solution = await solved(problem);
    const { latency_verdict: latency, rpo_verdict: rpo } = solution.write_path ?? {};
    expect(solution.summary).toContain(`the write latency of ${limitMs} ms`);
    expect(solution.summary).toContain(`the RPO of ${rpoMs} ms`);
    if ([latency, rpo].includes('violated')) expect(solution.verdict).toBe('violated');
    if ([latency, rpo].includes('unknown')) expect(solution.verdict).toBeDefined();
    const { violations, not_checked: unchecked } = await reviewer.resultOf({ problem, solution });
    const verdictAt = (name: string): string => {
      const isAt = ({ path }: { path: string }): boolean => path === `problem.${name}`;
      return violations.some(isAt) ? 'violated' : unchecked.some(isAt) ? 'unknown' : 'holds';
    };
    expect([verdictAt('max_write_latency_ms'), verdictAt('rpo_ms')], solution.summary).toEqual([latency, rpo]);
    expect([...violations, ...unchecked].filter(({ path }) => !path.startsWith('problem.'))).toEqual([]);
  }
});

test('an RPO above zero keeps a lossless design if that is fast enough, and is never promised otherwise', async () => {
  const problem = { system: 'mongodb', rpo_ms: 60_000 };
  const lossless = await solved({ ...problem, max_write_latency_ms: 20 });
  expect([lossless.verdict, lossless.configuration?.settings]).toEqual([undefined, { w: 'majority' }]);
  const lagging = await solved({ ...problem, max_write_latency_ms: 5 });
  expect(lagging).toMatchObject({ verdict: 'unknown', write_path: { latency_verdict: 'holds' } });
  expect(Number(lagging.configuration?.settings?.w)).toBeLessThan(3);
  expect(lagging.summary).toContain('no proven bound');
});

test.each(['mongodb', 'kafka'])('a latency alone does not make %s wait for fewer replicas', async (system) => {
  const { verdict, configuration, summary } = await solved({ system, max_write_latency_ms: 5 });
  expect([verdict, configuration?.settings]).toEqual(['violated', (await solved({ system })).configuration?.settings]);
  expect(summary).toContain('set rpo_ms above 0');
  expect((await solved({ system, max_write_latency_ms: 5, rpo_ms: 1 })).write_path?.latency_verdict).toBe('holds');
});

test('no lag meets an RPO if the failure takes every copy', async () => {
  expect(await solved({ sites: undefined, nodes: 1, rpo_ms: 60_000 })).toMatchObject({ verdict: 'violated' });
});

test('the RPO covers the stated failures, the outage and a site', async () => {
  const problem = { consistency_requirement: 'eventual', sites: undefined, nodes: 5, rpo_ms: 0 };
  expect((await solved({ ...problem, failure_tolerance: 1 })).configuration?.quorum_size).toBe(2);
  expect((await solved({ ...problem, failure_tolerance: 2 })).configuration?.quorum_size).toBe(3);
  expect((await solved({ ...problem, down: ['n1', 'n2'] })).configuration?.quorum_size).toBe(3);
  expect((await solved({ sites: { paris: 3, rome: 2 }, rpo_ms: 0 })).write_path?.rpo_verdict).toBe('violated');
});

test('a design for an RPO of zero passes the check that it suggests', async () => {
  const { next_calls: calls = [] } = await solver.resultOf({ ...base, system: 'patroni', rpo_ms: 0 });
  const check = calls.find(({ tool }) => tool === 'analyze_quorum')?.arguments ?? {};
  expect(check).toMatchObject({ no_write_loss: true, survive: ['zone'] });
  expect((await toolCaller('analyze_quorum').resultOf(check)).verdict).toBe('holds');
});

test('an RPO alone raises the number of standbys until one must be at another site', async () => {
  const solution = await solved({ system: 'postgresql', sites: { a: 3, b: 3, c: 3 }, rpo_ms: 0 });
  expect(solution.write_path).toMatchObject({ rpo_verdict: 'holds', lossless_site_loss: true });
});

test('quorum commit is chosen only for a release of Patroni that has it', async () => {
  const problem = { max_write_latency_ms: 20, rpo_ms: 0 };
  const current = await solved({ ...problem, system: 'patroni' });
  expect([current.verdict, current.configuration?.settings?.synchronous_mode]).toEqual([undefined, 'quorum']);
  const older = await solved({ ...problem, system: 'patroni 3.3' });
  expect([older.verdict, older.configuration?.settings?.synchronous_mode]).toEqual(['unknown', 'on']);
});

test.each([
  ['mongodb', undefined, 'members[n].priority', 'mongodb.com'],
  ['etcd', undefined, 'no setting of etcd that pins the leader', 'etcd-io'],
  ['zookeeper', 'unknown', 'no way to keep the leader of ZooKeeper there', undefined],
])('the answer for %s says how the leader stays at its site', async (system, verdict, phrase, host) => {
  const solution = await solved({ system, max_write_latency_ms: 20 });
  expect(solution.verdict).toBe(verdict);
  expect(solution.summary).toContain(phrase);
  expect(/https:\S+/.exec(solution.summary)?.[0]).toEqual(host && expect.stringContaining(host));
});

test('another product is suggested only if it meets the targets', async () => {
  const problem = { system: 'redis-sentinel', rpo_ms: 0 };
  expect((await solved({ ...problem, max_write_latency_ms: 20 })).summary).toContain('can meet every requirement');
  expect((await solved({ ...problem, max_write_latency_ms: 5 })).summary).not.toContain('can meet every requirement');
  // The similar products include one that rejects so many voters.
  const large = { system: 'cockroachdb', sites: { 'us-east-1': 11, 'us-east-2': 11, 'us-west-2': 11 } };
  expect((await solved({ ...large, max_write_latency_ms: 5 })).summary).not.toContain('can meet every requirement');
});

test.each([
  ['no distance', { sites: undefined, nodes: 3 }, undefined],
  ['unknown sites', { sites: { paris: 1, rome: 1, oslo: 1 } }, undefined],
  ['zones', { sites: { 'us-east-1a': 1, 'us-east-1b': 1, 'us-east-1c': 1 } }, undefined],
  ['an outage', { down: ['us-east-2'] }, undefined],
  ['one unknown site', { sites: { 'us-east-1': 1, 'us-west-2': 1, office: 1 } }, { min: 0, max: 73 }],
  ['two zones', { sites: { 'us-east-1a': 1, 'us-east-1b': 1, 'us-west-2a': 1 } }, { min: 0, max: 73 }],
  ['a product without a latency model', { system: 'galera' }, undefined],
  ['an arbiter', { system: 'mongodb', settings: { arbiters: 1, w: 'majority' } }, undefined],
  ['an external storage backend', { system: 'vault', settings: { storage: 'external' } }, undefined],
])('with %s, the latency has a bound or no figure', async (_, problem, figure) => {
  const { write_path: path } = await solved({ ...problem, max_write_latency_ms: 20 });
  expect([path?.latency_verdict, path?.latency_ms]).toEqual(['unknown', figure]);
});

test('the round trip of distant clients refutes a latency although the wait is unknown', async () => {
  const problem = { sites: { 'us-east-1a': 1, 'us-east-1b': 1, 'us-east-1c': 1 }, client_sites: ['us-west-2'] };
  expect((await solved({ ...problem, max_write_latency_ms: 20 })).write_path).toMatchObject({
    latency_verdict: 'violated',
    latency_ms: { min: 73 },
  });
});

test('a given latency applies to the replicas and to clients at another site', async () => {
  const problem = { sites: { a: 1, b: 1, c: 1 }, network_assumptions: { latency_ms: 10 } };
  const near = await solved({ ...problem, client_sites: ['c'] });
  expect([near.configuration?.leader_site, near.write_path?.latency_ms?.max]).toEqual(['c', 20]);
  expect((await solved({ ...problem, client_sites: ['b', 'c'] })).write_path?.latency_ms?.max).toBe(40);
});

test('the review does not confirm edited figures, and refutes asynchronous replication for an RPO of zero', async () => {
  const problem = { ...base, max_write_latency_ms: 20, rpo_ms: 0 };
  const solution = await solved(problem);
  expect((await reviewer.resultOf({ problem, solution })).verdict).toBe('holds');
  const edited = { ...solution, write_path: { ...solution.write_path, latency_ms: { min: 1, max: 1 } } };
  expect((await reviewer.resultOf({ problem, solution: edited })).not_checked).toMatchObject([{ path: 'write_path' }]);
  const { violations } = await reviewer.resultOf({ problem, solution: { protocol: 'Asynchronous primary-backup' } });
  expect(violations).toMatchObject([{ path: 'problem.rpo_ms' }]);
});

test('an unknown site is an error that suggests a known one', async () => {
  expect(await solver.failureOf({ ...base, client_sites: ['berlin'] })).toMatchObject({
    path: 'client_sites[0]',
    received: expect.stringContaining('berlin'),
    nextStep: expect.stringContaining('client_sites=["us-east-1"]'),
  });
  expect(await solver.failureOf({ problem_type: 'consensus', client_sites: ['us-east-1'] })).toMatchObject({
    code: 'input/missing',
    path: 'sites',
  });
  const solution = { protocol: 'Raft', configuration: { leader_site: 'berlin' } };
  expect(await reviewer.failureOf({ problem: base, solution })).toMatchObject({
    path: 'solution.configuration.leader_site',
    expected: expect.stringContaining('us-east-1'),
  });
});

test('the command line takes durations and a list of clients', async () => {
  const placement = Object.entries(sites).map(([site, nodes]) => `sites.${site}=${nodes}`);
  const targets = ['--max-write-latency-ms', '20ms', '--rpo-ms', '5s', '--client-sites', 'us-east-1,us-west-2'];
  const { out } = await runQuorate(['solve', 'replication', ...placement, ...targets, '--json']);
  const { verdict, summary, write_path: path } = JSON.parse(out);
  // A leader in us-east-2 is 49 ms from the western clients, and 11 ms from its quorum.
  expect([verdict, path.latency_ms.max]).toEqual(['violated', 59]);
  expect(summary).toMatch(/latency of 20 ms.*RPO of 5000 ms/);
});

test('a design for PostgreSQL waits for the nearest standbys, because it writes ANY', async () => {
  const sites = { 'us-east-1': 2, 'us-east-2': 2, 'us-west-2': 1 };
  const problem = { problem_type: 'replication', system: 'postgresql', sites, max_write_latency_ms: 20, rpo_ms: 0 };
  const { summary } = await toolCaller('solve_problem').resultOf(problem);
  expect(summary).toMatch(/a write takes 11 ms/);
});
