/** Tests which API version a response or an event has. sdk-types.long.test.ts checks the fields of each version. */
import { expect, test } from 'vitest';
import { CHARGE, TestAccount } from './testdata/test-account.ts';

const [ACACIA, BASIL, CLOVER] = ['2025-02-24.acacia', '2025-03-31.basil', '2025-09-30.clover'];
const SEEDS = [{ id: 'price_base', unit_amount: 900, recurring: { interval: 'month' } }, { id: 'cus_ann' }];
const PLAN = { customer: 'cus_ann', items: [{ price: 'price_base' }], default_payment_method: 'pm_card_visa' };

test.each([
  [{}, ACACIA, ACACIA],
  [{}, BASIL, BASIL],
  [{ account: BASIL }, ACACIA, BASIL],
  [{ account: BASIL, webhook: ACACIA }, BASIL, ACACIA],
])('with the settings %j, a call in %s causes events in %s', async (versions, apiVersion, expected) => {
  const account = new TestAccount(SEEDS, versions);
  const expand = ['latest_invoice.payment_intent'];
  const { id, latest_invoice } = await account.stripe.subscriptions.create({ ...PLAN, expand }, { apiVersion });
  expect('payment_intent' in (latest_invoice as object)).toBe(apiVersion === ACACIA);
  await account.renew(id);
  const event = account.takeEvents('customer.subscription.updated')[0]!;
  expect(event.api_version).toBe(expected);
  for (const fields of [event.data.object, event.data.previous_attributes!]) {
    expect('current_period_end' in fields).toBe(expected === ACACIA);
    expect(fields).toHaveProperty('items.data.0.current_period_end');
  }
  expect(await account.stripe.events.retrieve(event.id)).toEqual(event);
});

test.each([
  [undefined, true],
  [BASIL, false],
])("a call without a version has the account's version %s", async (version, hasOldField) => {
  const account = new TestAccount(SEEDS, { account: version });
  await account.stripe.customers.list();
  expect('current_period_end' in JSON.parse((await account.post('/v1/subscriptions', PLAN)).body)).toBe(hasOldField);
});

test.each([
  ['2022-08-01', 'charges.data.0.refunds.data', '2022-11-15'],
  [ACACIA, 'invoice', BASIL],
])('the intent of an error in %s has %s, and not in %s', async (before, path, after) => {
  const { stripe } = new TestAccount();
  const { id } = await stripe.paymentIntents.create(CHARGE);
  const intentOf = (apiVersion: string) =>
    stripe.paymentIntents.cancel(id, {}, { apiVersion }).catch((error) => error.payment_intent);
  expect(await intentOf(after)).not.toHaveProperty(path);
  expect(await intentOf(before)).toHaveProperty(path);
});

test.each([
  [BASIL, 'classic', 'hosted'],
  [CLOVER, 'flexible', 'hosted'],
  ['2026-03-25.dahlia', 'flexible', 'hosted_page'],
])('%s defaults to %s billing and a %s session', async (apiVersion, type, uiMode) => {
  const account = new TestAccount(SEEDS);
  const { checkout, subscriptions, customers } = account.stripe;
  await subscriptions.create(PLAN, { apiVersion });
  const session = await checkout.sessions.create({ mode: 'subscription', line_items: PLAN.items }, { apiVersion });
  await customers.list();
  await account.pay(session.url);
  expect(session.ui_mode).toBe(uiMode);
  expect((await subscriptions.list()).data.map(({ billing_mode }) => billing_mode.type)).toEqual([type, type]);
});

test('a listed invoice follows the version, but metadata and a written event do not', async () => {
  const written = { object: 'invoice', subscription: 'sub_1' };
  const account = new TestAccount([{ id: 'in_1', subscription: 'sub_1', metadata: written }]);
  const invoice = await account.stripe.invoices.retrieve('in_1');
  expect(invoice).not.toHaveProperty('subscription');
  expect(invoice).toMatchObject({ metadata: written, parent: { subscription_details: { subscription: 'sub_1' } } });
  await account.post('/test/events', { type: 'invoice.paid', object: written });
  expect(account.takeEvents()).toMatchObject([{ data: { object: written } }]);
});

test('a version that is not a date is rejected', async () => {
  await expect(new TestAccount().stripe.customers.list({}, { apiVersion: 'basil' })).rejects.toThrow('API version');
});
