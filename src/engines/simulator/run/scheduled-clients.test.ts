import { expect, test } from 'vitest';
import { raftDefinition } from '../../protocols/raft/raft-definition.ts';
import { ScheduledClients } from './scheduled-clients.ts';

const REQUEST = { client: 0, number: 1, command: { kind: 'write', key: 0, value: 7 } } as const;

function clientsAfterAsking(...nodes: number[]): ScheduledClients {
  const clients = new ScheduledClients(raftDefinition, undefined, 1);
  for (const node of nodes) clients.onRequest({ kind: 'ask', node, ...REQUEST }, 0);
  return clients;
}

test('a redirect by the only contacted node fails the operation, and the next one may reuse its number', () => {
  const clients = clientsAfterAsking(0);
  expect(clients.onResponse(REQUEST, { status: 'redirect' }, 0, 5)).toBe(false);
  clients.onRequest({ kind: 'ask', node: 1, ...REQUEST }, 6);
  expect(clients.operations).toMatchObject([
    { outcome: 'failed', completedUs: 5, process: 0 },
    { outcome: 'open', contact: 1, process: 0 },
  ]);
});

test('a retried operation stays open after one redirect, because another node may still apply it', () => {
  const clients = clientsAfterAsking(0, 1);
  clients.onResponse(REQUEST, { status: 'redirect' }, 0, 5);
  expect(clients.operations).toMatchObject([{ outcome: 'open' }]);
  expect(clients.onResponse(REQUEST, { status: 'ok' }, 1, 6)).toBe(true);
  expect(clients.operations).toMatchObject([{ outcome: 'ok', node: 1, completedUs: 6 }]);
});
