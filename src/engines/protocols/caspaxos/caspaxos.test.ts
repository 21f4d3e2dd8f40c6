import { expect, test } from 'vitest';
import { configFrom } from '../config-from.ts';
import { createScriptedCluster } from '../scripted-cluster.ts';
import { caspaxos } from './caspaxos.ts';
import { caspaxosDefinition } from './caspaxos-definition.ts';

const createCluster = () =>
  createScriptedCluster({ protocol: caspaxos, config: configFrom(caspaxosDefinition, { nodes: 3 }), nodeCount: 3 });

const write = (value: number) => ({ kind: 'write', key: 0, value });
const READ = { kind: 'read', key: 0 };

test('a value accepted by a majority is readable at a node that was partitioned', () => {
  const cluster = createCluster();
  cluster.partition([0, 1], [2]);
  cluster.request(0, 0, 1, write(7));
  cluster.settle();
  cluster.heal();
  cluster.request(2, 1, 1, READ);
  cluster.settle();
  expect(cluster.answered.map(({ response }) => response)).toEqual([{ status: 'ok' }, { status: 'ok', value: 7 }]);
});

test('a write blocks without a majority and completes after the partition heals', () => {
  const cluster = createCluster();
  cluster.partition([0], [1, 2]);
  cluster.request(0, 0, 1, write(7));
  cluster.settle();
  expect(cluster.answered).toEqual([]);
  cluster.heal();
  cluster.fire(0, 'retry');
  cluster.settle();
  expect(cluster.answered).toHaveLength(1);
  expect(cluster.states.map(({ registers }) => registers[0]?.cell.store)).toEqual([[7], [7], [7]]);
});

test('a write retried after another write does not take effect twice', () => {
  const cluster = createCluster();
  for (const [node, client, value] of [
    [0, 0, 1],
    [1, 1, 2],
    [2, 0, 1],
  ] as const) {
    cluster.request(node, client, 1, write(value));
    cluster.settle();
  }
  cluster.request(0, 2, 1, READ);
  cluster.settle();
  expect(cluster.answered.at(-1)?.response).toEqual({ status: 'ok', value: 2 });
});

test('a preempted proposer retries with a higher ballot', () => {
  const cluster = createCluster();
  cluster.request(0, 0, 1, write(1));
  cluster.request(1, 1, 1, write(2));
  cluster.settle();
  for (const node of [0, 1]) if (cluster.states[node]!.changes.length > 0) cluster.fire(node, 'retry');
  cluster.settle();
  expect(cluster.answered).toHaveLength(2);
});
