import { expect, test } from 'vitest';
import { configFrom } from '../config-from.ts';
import { createScriptedCluster } from '../scripted-cluster.ts';
import { caspaxos } from './caspaxos.ts';
import { caspaxosDefinition } from './caspaxos-definition.ts';

const cluster = () =>
  createScriptedCluster({ protocol: caspaxos, config: configFrom(caspaxosDefinition, { nodes: 3 }), nodeCount: 3 });

const write = (value: number) => ({ kind: 'write', key: 0, value });
const READ = { kind: 'read', key: 0 };

test('a value that a majority accepted is read at any node, and by one that was away', () => {
  const three = cluster();
  three.partition([0, 1], [2]);
  three.request(0, 0, 1, write(7));
  three.settle();
  three.heal();
  three.request(2, 1, 1, READ);
  three.settle();
  expect(three.answered.map(({ response }) => response)).toEqual([{ status: 'ok' }, { status: 'ok', value: 7 }]);
});

test('without a majority nobody is answered; with one again, the change that waits comes to its end', () => {
  const three = cluster();
  three.partition([0], [1, 2]);
  three.request(0, 0, 1, write(7));
  three.settle();
  expect(three.answered).toEqual([]);
  three.heal();
  three.fire(0, 'retry');
  three.settle();
  expect(three.answered).toHaveLength(1);
  expect(three.states.map(({ registers }) => registers[0]?.cell.store)).toEqual([[7], [7], [7]]);
});

test('a write that comes again after another has no second effect', () => {
  const three = cluster();
  for (const [node, client, value] of [
    [0, 0, 1],
    [1, 1, 2],
    [2, 0, 1],
  ] as const) {
    three.request(node, client, 1, write(value));
    three.settle();
  }
  three.request(0, 2, 1, READ);
  three.settle();
  expect(three.answered.at(-1)?.response).toEqual({ status: 'ok', value: 2 });
});

test('of two that change a key at once, the outbid one begins again with a higher ballot', () => {
  const three = cluster();
  three.request(0, 0, 1, write(1));
  three.request(1, 1, 1, write(2));
  three.settle();
  for (const node of [0, 1]) if (three.states[node]!.changes.length > 0) three.fire(node, 'retry');
  three.settle();
  expect(three.answered).toHaveLength(2);
});
