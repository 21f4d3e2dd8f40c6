/** Asserts which exception the official SDK raises for each fault, and whether the payment took effect. */
import { expect, test } from 'vitest';
import { CHARGE, TestAccount } from './testdata/test-account.ts';

const charge = ({ stripe }: TestAccount, idempotencyKey = 'k') =>
  stripe.paymentIntents.create(CHARGE, { idempotencyKey });

test.each([
  ['error', { type: 'StripeAPIError', rawType: 'api_error', statusCode: 503 }, 0],
  ['error-after-effect', { type: 'StripeAPIError', rawType: 'api_error', statusCode: 502 }, 1],
  ['lose-request', { type: 'StripeConnectionError' }, 0],
  ['lose-response', { type: 'StripeConnectionError' }, 1],
] as const)('%s raises %j, and a retry succeeds', async (fate, exception, charges) => {
  const account = new TestAccount();
  account.fates.push(fate);
  await expect(charge(account)).rejects.toMatchObject(exception);
  expect(account.takeTypes('charge')).toHaveLength(charges);
  expect(await charge(account)).toMatchObject({ status: 'succeeded' });
  expect(account.takeTypes('charge')).toHaveLength(1 - charges);
});

test('a saved 500 outlasts retries, although the payment succeeded', async () => {
  const account = new TestAccount();
  const exception = { type: 'StripeAPIError', statusCode: 500 };
  account.fates.push('saved-error');
  await expect(
    account.stripe.paymentIntents.create(CHARGE, { idempotencyKey: 'k', maxNetworkRetries: 2 }),
  ).rejects.toMatchObject(exception);
  await expect(charge(account)).rejects.toMatchObject({ ...exception, headers: { 'idempotent-replayed': 'true' } });
  expect(account.takeTypes('charge')).toEqual(['charge.succeeded']);
});

test('a key is in use until its first call has completed', async () => {
  const account = new TestAccount();
  account.fates.push('defer-commit');
  const first = charge(account);
  await expect.poll(() => account.held.size).toBe(1);
  await expect(charge(account)).rejects.toMatchObject({
    type: 'StripeAPIError',
    statusCode: 409,
    code: 'idempotency_key_in_use',
  });
  await charge(account, 'another key');
  for (const response of account.held) response.release('deliver', () => {});
  expect((await charge(account)).id).toBe((await first).id);
});

test('a response that is only delayed in the network does not hold its key', async () => {
  const account = new TestAccount();
  account.fates.push('hold-response');
  const first = charge(account);
  await expect.poll(() => account.held.size).toBe(1);
  const { id } = await charge(account);
  for (const response of account.held) response.release('deliver', () => {});
  expect((await first).id).toBe(id);
});
