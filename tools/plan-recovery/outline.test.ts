/** An answer assumes no copy, vote or setting that the call does not establish. */
import { expect, test } from 'vitest';
import { RUNBOOK_LIBRARY } from '../../src/catalog/products/runbook-library.ts';
import { ALL_SCENARIOS } from '../../src/engines/recovery/scenarios.ts';
import { toolCaller } from '../testdata/tool-caller.ts';
import { handlePlanRecovery } from './handler.ts';
import { type RecoveryReport, recoveryRequestSchema } from './schema.ts';

const { resultOf } = toolCaller<RecoveryReport>('plan_recovery');

const linesOf = ({ outline = [], steps }: Pick<RecoveryReport, 'outline' | 'steps'>): string =>
  [...outline, ...steps.map(({ action }) => action)].join('\n');

test.each([
  { deployment: 'standalone' },
  { deployment: 'single-node docker' },
  { system: 'redis standalone' },
  { scenario: 'corrupt AOF on a standalone server' },
  { topology: { nodes: ['a'], affected: ['a'], leader: 'a' } },
])('the outline for %j keeps the only copy', async (change) => {
  const report = await resultOf({ system: 'redis', scenario: 'corrupt-aof', ...change });
  expect(report.summary).toContain('no peer');
  expect(linesOf(report)).toMatch(/^1\. .*back up/);
  expect(JSON.stringify([report.outline, report.data_loss])).not.toMatch(/aside|sentinel|replica/i);
});

test.each([...RUNBOOK_LIBRARY.products.map(({ id }) => id), 'hazelcast'])(
  'no step for a single %s node relies on a peer',
  (system) => {
    const topology = { nodes: ['a'] };
    for (const scenario of ALL_SCENARIOS) {
      const report = handlePlanRecovery(recoveryRequestSchema.parse({ system, scenario, topology }));
      expect(linesOf(report), scenario).not.toMatch(/Move aside|Empty the|from the (?:other|leader|cluster)|failover/);
    }
  },
);

test.each([
  { scenario: 'one node down' },
  { scenario: 'single node failure' },
  { deployment: 'standalone', topology: { nodes: ['a', 'b', 'c'], affected: ['c'] } },
])('%j describes a cluster', async (change) => {
  const { summary } = await resultOf({ system: 'etcd', scenario: 'member-lost', ...change });
  expect(summary).not.toMatch(/no peer|node-1/);
});

test('a single PostgreSQL server keeps the commands that need no peer', async () => {
  const { steps } = await resultOf({ system: 'postgresql', scenario: 'all-down', topology: { nodes: ['a'] } });
  expect(steps).not.toEqual([]);
});

test.each<[string, string, RegExp]>([
  ['rabbitmq', 'metadata_store', /not take metadata_store into account\.(?! The commands use)/],
  ['etcd', 'data_path', /not take data_path into account.* unless you set .*data_dir/],
  ['hazelcast', 'cp_member_count', /not take cp_member_count into account/],
])('%s accepts the unknown setting %s, and reports it as unused', async (system, name, expected) => {
  const topology = { nodes: ['a', 'b', 'c'], affected: ['c'], settings: { [name]: 'x' } };
  expect((await resultOf({ system, scenario: 'partition', topology })).summary).toMatch(expected);
});

test('Group Replication stops the lost servers before it forces a quorum, and does not wait for a majority', async () => {
  const { steps } = await resultOf({ system: 'mysql-group-replication', scenario: 'quorum-lost' });
  const forced = steps.findIndex(({ purpose }) => purpose === 'lossy-recovery');
  expect(steps[forced - 1]?.purpose).toBe('fence');
  expect(steps.filter(({ stop_if_verified: endsHere }) => endsHere)).toEqual([]);
});

test('a product without a runbook gets its manual, and no generic procedure', async () => {
  const report = await resultOf({ system: 'dqlite', scenario: 'quorum-lost' });
  expect(report.summary).toMatch(/no runbook for dqlite.*https:\/\/canonical.com\/dqlite/);
  expect(linesOf(report)).not.toContain('generic');
});

test.each([
  ['kafka', 'member-lost', /last copy/],
  ['galera', 'all-down', /do not bootstrap/],
  ['consul', 'split-brain', /needs no rebuild/],
  ['patroni', 'replica-diverged', /pg_rewind/],
  ['redis', 'partition', /save its writes first/],
])('%s %s has a precondition that rules out the other situation', async (system, scenario, expected) => {
  expect((await resultOf({ system, scenario })).preconditions.join()).toMatch(expected);
});

test.each([
  ['kafka', 'disk-full', /Do not delete log/],
  ['galera', 'split-brain', /before one is fenced/],
])('%s %s gets the manual and the safety rules instead of generic commands', async (system, scenario, rule) => {
  const { summary, steps, never } = await resultOf({ system, scenario });
  expect(summary).toMatch(/there is no runbook.*https:/);
  expect(steps).toEqual([]);
  expect(never.join()).toMatch(rule);
  expect((await resultOf({ system: 'generic', scenario })).steps).not.toEqual([]);
});
