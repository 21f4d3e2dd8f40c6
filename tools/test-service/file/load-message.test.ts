import { expect, test } from 'vitest';
import { actionsOf } from './load-actions.ts';
import { serviceFileSchema } from './service-file-schema.ts';

const BOTH = { rabbitmq: true, kafka: true };
const load = (stores: object, action: object) => actionsOf(serviceFileSchema.parse({ ...stores, actions: [action] }));

test.each([
  [{ kafka: true }, 'paid', 'kafka'],
  [BOTH, { topic: 'paid', key: 7 }, 'kafka'],
  [BOTH, { exchange: 'shop', routing_key: 'paid' }, 'rabbitmq'],
])('with %j, publish: %j goes to %s', (stores, publish, store) => {
  expect(load(stores, { publish, times: 2 })[1]?.requests).toMatchObject([{ message: { store, destination: 'paid' } }]);
});

test.each([
  [{ redis: true }, { publish: 'paid' }, 'needs a broker'],
  [BOTH, { publish: 'paid' }, 'destination of one broker'],
  [{ rabbitmq: true }, { publish: { routing_key: 'paid', key: 7 } }, 'destination of one broker'],
  [BOTH, { publish: 'paid', post: '/pay' }, 'not one message'],
])('with %j, %j is rejected', (stores, action, message) => {
  expect(() => load(stores, action)).toThrow(message);
});
