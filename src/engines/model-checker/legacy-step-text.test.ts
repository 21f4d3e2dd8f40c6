import { expect, test } from 'vitest';
import { upgradeStepText } from './legacy-step-text.ts';

test.each([
  ['the timer election of n1 fires', 'election timer fires on n1'],
  ['the timer tick of n2 fires; what it sends is late', 'tick timer fires on n2; its messages are delayed'],
  ['client 0 asks n1: {"kind":"read"}', 'client 0 sends a request to n1: {"kind":"read"}'],
  ['the network is cut: n2, n3 on one side', 'the network is partitioned: n2, n3 on one side'],
  ['the network is whole again', 'the partition heals'],
  ['controller takes b1 for failed in epoch 1', 'controller marks b1 as failed in epoch 1'],
  ['b1 takes b2 out of the in-sync replicas', 'b1 removes b2 from the ISR'],
  ['b1 takes b2 into the in-sync replicas', 'b1 adds b2 to the ISR'],
  ['b2 truncates its log to 0 as b1 has it', 'b2 truncates its log to 0 to match b1'],
  ['n1 makes the configuration n1, n2 of version 2', 'n1 reconfigures to n1, n2 (version 2)'],
  ['n2 takes over the configuration n1, n2 from n1', 'n2 adopts the configuration n1, n2 from n1'],
])('accepts the 0.1.0 step description %j', (legacy, current) => {
  expect(upgradeStepText(legacy)).toBe(current);
  expect(upgradeStepText(current)).toBe(current);
});
