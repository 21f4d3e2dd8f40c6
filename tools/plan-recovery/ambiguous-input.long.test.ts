/** Inputs in which a keyword or a default would select the wrong nodes, scenario or deployment. */
import { expect, test } from 'vitest';
import { productsWith } from '../../src/catalog/products/catalog.ts';
import { ALL_SCENARIOS } from '../../src/engines/recovery/scenarios.ts';
import { toolCaller } from '../testdata/tool-caller.ts';
import type { RecoveryReport } from './schema.ts';

const { resultOf, failureOf } = toolCaller<RecoveryReport>('plan_recovery');
const plan = (input: object) => resultOf({ system: 'etcd', scenario: 'member-lost', ...input });
const NODES = ['a', 'b', 'c'];

test.each([
  ['nodes 1,3 died', 'other'],
  ['node 2 of 3 died', 'other'],
  ['2 of 3 disks failed', 'other'],
  ['all followers are down', 'other'],
  ['downgrade a node', 'other'],
  ['need to replace 2 of 3 nodes', 'other'],
  ['2/3 nodes are down', 'quorum-lost'],
  ['replace 2 of 3 dead nodes', 'quorum-lost'],
  ['replace a node', 'member-lost'],
])('"%s" selects %s', async (scenario, expected) => {
  expect((await plan({ scenario })).scenario).toBe(expected);
});

test.each([
  ...[
    'successfully synced',
    'not down',
    'failed over',
    'downloading snapshot',
    'crashed, now up',
    'stale',
    'disk full',
  ].map((status) => [status, 'member-lost']),
  ...[
    'DOWN',
    'down since noon',
    'disk failed',
    'CrashLoopBackOff',
    'permanently lost',
    's_down',
    'VM crashed',
    'stopped, not running',
  ].map((status) => [status, 'quorum-lost']),
])('a node with the status "%s", beside a lost one, gives %s', async (status, scenario) => {
  const nodes = ['a', { name: 'b', status }, { name: 'c', status: 'down' }];
  expect((await plan({ topology: { nodes } })).scenario).toBe(scenario);
});

test.each([
  ['replica-diverged', 'diverged'],
  ['split-brain', 'minority'],
  ['disk-full', 'disk full'],
])('%s affects the node with the status "%s"', async (scenario, status) => {
  const byStatus = await plan({ scenario, topology: { nodes: ['a', 'b', { name: 'c', status }] } });
  const byName = await plan({ scenario, topology: { nodes: NODES, affected: ['c'] } });
  expect([byStatus.summary, byStatus.steps]).toEqual([byName.summary, byName.steps]);
});

test('a corrupt leader is not rebuilt as a replica', async () => {
  const nodes = ['a', 'b', { name: 'c', role: 'master', status: 'corrupt' }];
  expect((await plan({ system: 'redis', scenario: 'corrupt member', topology: { nodes } })).steps).toEqual([]);
});

test('a lost quorum needs the lost nodes, unless the only survivor is named', async () => {
  const lose = (topology: object) => plan({ scenario: 'quorum-lost', topology });
  for (const topology of [{ nodes: NODES }, { nodes: [...NODES, 'd', 'e'], leader: 'a' }])
    expect(await lose(topology)).toMatchObject({ steps: [], summary: expect.stringContaining('topology.affected') });
  const { steps } = await lose({ nodes: NODES, leader: 'c', affected: ['a', 'b'] });
  expect((await lose({ nodes: NODES, leader: 'c' })).steps).toEqual(steps);
});

test('a lost quorum of Patroni can be that of its DCS, so it needs the lost nodes', async () => {
  const call = { system: 'patroni', scenario: 'quorum-lost' };
  const { steps, summary } = await resultOf(call);
  expect([steps, summary]).toEqual([[], expect.stringMatching(/"system":"etcd".*"scenario":"member-lost"/)]);
  const topology = { nodes: NODES, affected: ['a', 'b'] };
  const runbook = await resultOf({ ...call, topology });
  expect(runbook.steps).not.toEqual([]);
  expect(runbook.preconditions.join()).toMatch(/DCS is accessible/);
});

test('no runbook discards the data of every node by default', async () => {
  for (const { id: system } of productsWith('recovery')) {
    for (const scenario of ALL_SCENARIOS) {
      const { steps } = await resultOf({ system, scenario, topology: { nodes: NODES } });
      expect(
        steps.filter(({ purpose }) => purpose === 'discard'),
        `${system}: ${scenario}`,
      ).toEqual([]);
    }
  }
});

test.each<[object, object]>([
  [{ deployment: 'bare metal, no Kubernetes' }, { deployment: 'systemd' }],
  [{ deployment: 'not kubeadm' }, { steps: [] }],
  [{ deployment: 'kubeadm, one node per zone' }, { deployment: 'kubeadm' }],
  [{ deployment: 'systemd, not standalone' }, { deployment: 'systemd' }],
  [
    { system: 'mysql', scenario: 'a node died, not galera' },
    { summary: expect.not.stringContaining('Galera Cluster') },
  ],
  [{ version: 'before 3.5' }, { summary: expect.stringContaining('several releases') }],
])('%j gives %j', async (input, fields) => {
  expect(await plan(input)).toMatchObject(fields);
});

test('an address with a port is not taken for an IPv6 address', async () => {
  const topology = { nodes: ['a', 'b', { name: 'c', address: '10.0.0.3:2379' }], affected: ['c'] };
  expect((await failureOf({ system: 'etcd', scenario: 'member-lost', topology })).path).toBe('topology.nodes[2].host');
});
