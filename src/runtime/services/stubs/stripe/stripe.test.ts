/** Tests the Stripe stub through the official SDK, which encodes the requests, maps the errors and verifies the webhooks. */
import Stripe from 'stripe';
import { beforeEach, expect, test } from 'vitest';
import { CHARGE, TestAccount } from './testdata/test-account.ts';

const HOUR_MS = 3_600_000;
const SESSION = { mode: 'payment' as const, line_items: [{ price: 'price_mug', quantity: 3 }] };

let account: TestAccount;
let stripe: Stripe;

beforeEach(() => {
  account = new TestAccount([{ id: 'price_mug', unit_amount: 200 }]);
  stripe = account.stripe;
});

test('an event has the state at its emission, and is signed at its delivery', async () => {
  await stripe.paymentIntents.create({ ...CHARGE, metadata: { order: 7 } });
  account.advance(HOUR_MS);
  expect(account.takeEvents()).toMatchObject([
    { type: 'payment_intent.created', data: { object: { status: 'requires_confirmation' } } },
    { type: 'charge.succeeded', data: { object: { amount: 500, currency: 'usd', metadata: { order: '7' } } } },
    {
      type: 'payment_intent.succeeded',
      api_version: Stripe.API_VERSION,
      data: { object: { amount: 500, amount_received: 500 } },
    },
  ]);
});

test('a key replays its first result for 24 hours, on one endpoint and with equal parameters', async () => {
  const key = { idempotencyKey: 'k' };
  const create = (amount = 500) => stripe.paymentIntents.create({ ...CHARGE, amount }, key);
  await expect(create(1.5)).rejects.toMatchObject({ code: 'parameter_invalid_integer' });
  account.outcome = 'declined';
  await expect(create()).rejects.toMatchObject({ type: 'StripeCardError', code: 'card_declined' });
  account.advance(23 * HOUR_MS);
  account.outcome = undefined;
  await expect(create()).rejects.toMatchObject({ statusCode: 402, headers: { 'idempotent-replayed': 'true' } });
  await expect(create(600)).rejects.toMatchObject({ type: 'StripeIdempotencyError' });
  await expect(stripe.customers.create({}, key)).rejects.toMatchObject({ type: 'StripeIdempotencyError' });
  expect(account.takeTypes()).toEqual(['payment_intent.created', 'charge.failed', 'payment_intent.payment_failed']);
  account.advance(HOUR_MS);
  expect(await create()).toMatchObject({ status: 'succeeded' });
});

test('refunds cannot exceed the captured amount', async () => {
  const { id } = await stripe.paymentIntents.create({ ...CHARGE, capture_method: 'manual' });
  const refund = (params = {}) => stripe.refunds.create({ payment_intent: id, ...params });
  await expect(refund()).rejects.toThrow('no captured charge');
  await stripe.paymentIntents.capture(id, { amount_to_capture: 400 });
  await expect(stripe.paymentIntents.cancel(id)).rejects.toMatchObject({ code: 'payment_intent_unexpected_state' });
  await refund({ amount: 150 });
  await expect(refund({ amount: 251 })).rejects.toMatchObject({ param: 'amount' });
  expect(await refund()).toMatchObject({ amount: 250 });
  await expect(refund()).rejects.toMatchObject({ code: 'charge_already_refunded' });
});

test('a session is charged once, and an unpaid one expires', async () => {
  const paid = await stripe.checkout.sessions.create({ ...SESSION, payment_intent_data: { metadata: { order: 7 } } });
  const unpaid = await stripe.checkout.sessions.create(SESSION);
  expect([await account.pay(paid.url), await account.pay(paid.id)]).toEqual([200, 200]);
  expect(
    await stripe.checkout.sessions.retrieve(paid.id, { expand: ['payment_intent.latest_charge', 'line_items'] }),
  ).toMatchObject({
    payment_status: 'paid',
    line_items: { data: [{ quantity: 3 }] },
    payment_intent: { latest_charge: { amount: 600, metadata: { order: '7' } } },
  });
  account.advance(24 * HOUR_MS);
  expect(await account.pay(unpaid.id)).toBe(400);
  expect(account.takeTypes().slice(1)).toEqual([
    'charge.succeeded',
    'payment_intent.succeeded',
    'checkout.session.completed',
    'checkout.session.expired',
  ]);
});

test('a list is filtered and paged from the newest object, and a restore keeps only the setup', async () => {
  const names = async () =>
    (await stripe.customers.list({ email: 'a@x', limit: 1 }).autoPagingToArray({ limit: 9 })).map(({ name }) => name);
  await stripe.customers.create({ email: 'a@x', name: 'first' });
  account.stub.module?.snapshot();
  await stripe.customers.create({ email: 'b@x', name: 'other' });
  await stripe.customers.create({ email: 'a@x', name: 'second' });
  expect(await names()).toEqual(['second', 'first']);
  account.stub.module?.restore();
  expect(await names()).toEqual(['first']);
});

test.each([
  ['/v1/coupons', 'does not implement GET /v1/coupons'],
  ['/v1/customers/search', 'does not implement GET /v1/customers/search'],
  ['/v1/charges?ending_before=ch_1', 'the parameter ending_before'],
  ['/v1/customers/cus_seeded', 'objects: [{ id: cus_seeded }]'],
])('GET %s gets no invented response', async (path, message) => {
  await expect(account.send({ method: 'GET', path, headers: {}, body: '' })).rejects.toThrow(message);
});

test('a payment has its card, outcome, balance transaction and refunds', async () => {
  const { id } = await stripe.paymentIntents.create({ ...CHARGE, automatic_payment_methods: { enabled: true } });
  await stripe.refunds.create({ payment_intent: id, amount: 100 });
  const expand = ['payment_method', 'latest_charge.balance_transaction', 'latest_charge.refunds'];
  expect(await stripe.paymentIntents.retrieve(id, { expand })).toMatchObject({
    automatic_payment_methods: { enabled: true },
    payment_method: { card: { last4: '4242' } },
    latest_charge: {
      disputed: false,
      outcome: { network_status: 'approved_by_network' },
      balance_transaction: { net: 500 },
      refunds: { data: [{ amount: 100 }] },
    },
  });
  const created = { gt: account.nowMs / 1_000 };
  account.advance(HOUR_MS);
  await stripe.charges.create({ amount: 700, currency: 'usd', source: 'tok_visa' });
  expect((await stripe.balanceTransactions.list({ created })).data).toMatchObject([{ amount: 700 }]);
});

test('a payment that requires action is charged when the customer authenticates', async () => {
  const params = { ...CHARGE, return_url: 'https://shop.example' };
  account.outcome = 'requires_action';
  const { id, next_action } = await stripe.paymentIntents.create(params);
  expect(account.takeTypes()).toEqual(['payment_intent.created', 'payment_intent.requires_action']);
  await account.pay(next_action?.redirect_to_url?.url);
  expect(await stripe.paymentIntents.retrieve(id)).toMatchObject({ status: 'succeeded', next_action: null });
  for (const unattended of [{ off_session: true }, { error_on_requires_action: true }]) {
    expect(await stripe.paymentIntents.create({ ...params, ...unattended })).toMatchObject({ status: 'succeeded' });
    await expect(
      stripe.paymentIntents.create({ ...params, ...unattended, payment_method: 'pm_card_authenticationRequired' }),
    ).rejects.toMatchObject({ type: 'StripeCardError', code: 'authentication_required' });
  }
});

test.each([
  [['sepa_debit'], undefined, 'succeeded', 'paid'],
  [['sepa_debit'], 'declined', 'failed', 'unpaid'],
  [['card', 'us_bank_account'], 'debit_approved', 'succeeded', 'paid'],
])(
  'a session for %j with the outcome %s completes before it settles',
  async (types, outcome, result, payment_status) => {
    const { id } = await stripe.checkout.sessions.create({ ...SESSION, ...{ payment_method_types: types } });
    account.outcome = outcome;
    expect(await account.pay(id)).toBe(200);
    expect(account.takeEvents('checkout')).toMatchObject([
      { data: { object: { status: 'complete', payment_status: 'unpaid' } } },
    ]);
    account.advance(HOUR_MS);
    expect(account.takeEvents('checkout')).toMatchObject([
      { type: `checkout.session.async_payment_${result}`, data: { object: { payment_status } } },
    ]);
  },
);

test('a one-time payment has an invoice on request', async () => {
  await account.pay((await stripe.checkout.sessions.create({ ...SESSION, invoice_creation: { enabled: true } })).id);
  expect(account.takeEvents('invoice.paid')).toMatchObject([{ data: { object: { amount_paid: 600, parent: null } } }]);
  expect((await stripe.charges.list()).data).toHaveLength(1);
});
