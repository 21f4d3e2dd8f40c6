import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Inbox } from './inbox.mjs';

function deliverAll(inbox, numbers) {
  for (const number of numbers) inbox.receive(number);
  for (const _ of numbers) inbox.deliver();
  return inbox.delivered;
}

await test('reorders messages', () => assert.deepEqual(deliverAll(new Inbox(), [3, 1, 2]), [1, 2, 3]));
await test('waits for a missing message', () => assert.deepEqual(deliverAll(new Inbox(), [1, 3]), [1]));
await test('drops a duplicate', () => assert.deepEqual(deliverAll(new Inbox(), [1, 1, 2]), [1, 2]));
await test('drops a duplicate of a delivered message', () => {
  const inbox = new Inbox();
  deliverAll(inbox, [1]);
  assert.deepEqual(deliverAll(inbox, [1, 2]), [1, 2]);
});
