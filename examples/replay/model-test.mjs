import { test } from 'node:test';
import { replayBehaviors } from 'quorate/tla';
import { Inbox } from './inbox.mjs';

await test('Inbox follows its specification', async () => {
  await replayBehaviors(
    { path: new URL('./Inbox.tla', import.meta.url) },
    {
      init: () => new Inbox(),
      actions: {
        Receive: (inbox, { n }) => inbox.receive(n),
        Deliver: (inbox) => inbox.deliver(),
      },
      state: ({ buffered, delivered }) => ({ buffered, delivered }),
    },
  );
});
