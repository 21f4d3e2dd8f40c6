/** Tests subscriptions through the official SDK. The account's clock starts on 31 January 2031. */
import type Stripe from 'stripe';
import { beforeEach, expect, test } from 'vitest';
import { DAY_MS, TestAccount } from './testdata/test-account.ts';

const SEEDS = [
  { id: 'price_base', unit_amount: 10_000, recurring: { interval: 'month' } },
  { id: 'price_plus', unit_amount: 20_000, recurring: { interval: 'month' } },
  { id: 'price_year', unit_amount: 90_000, recurring: { interval: 'year' } },
  { id: 'price_setup', unit_amount: 500 },
  { id: 'cus_ann' },
];
const PLAN = { customer: 'cus_ann', items: [{ price: 'price_base' }] };
const SESSION = { mode: 'subscription' as const, line_items: [{ price: 'price_base', quantity: 1 }] };

let account: TestAccount;
let stripe: Stripe;

beforeEach(() => {
  account = new TestAccount(SEEDS);
  stripe = account.stripe;
});

const subscribe = (params: Stripe.SubscriptionCreateParams = {}) =>
  stripe.subscriptions.create({ ...PLAN, default_payment_method: 'pm_card_visa', ...params });
const statusOf = async (id: string) => (await stripe.subscriptions.retrieve(id)).status;
const charged = async () =>
  (await stripe.charges.list()).data.flatMap(({ paid, amount }) => (paid ? amount : [])).reverse();

test('a trial from Checkout ends with a reminder and the first charge, and a cancellation waits for the period end', async () => {
  const session = await stripe.checkout.sessions.create({
    ...SESSION,
    subscription_data: { trial_period_days: 14, metadata: { team: 7 } },
  });
  await account.pay(session.url);
  const paid = await stripe.checkout.sessions.retrieve(session.id, {
    expand: ['customer', 'subscription.default_payment_method', 'subscription.items.data.price.product'],
  });
  expect(paid).toMatchObject({
    amount_total: 0,
    customer: { email: 'customer@example.com' },
    subscription: {
      status: 'trialing',
      default_payment_method: { card: { last4: '4242' } },
      items: { data: [{ price: { product: { active: true } } }] },
    },
  });
  const { id } = paid.subscription as Stripe.Subscription;
  expect(await account.renew(session.url)).toBe('2031-02-14 active');
  await stripe.subscriptions.update(id, { cancel_at_period_end: true });
  expect(await account.renew(id)).toBe('2031-03-14 canceled');
  expect(await account.renew(id)).toBe('2031-03-14 canceled');
  expect(account.takeEvents('customer.subscription')).toMatchObject([
    { type: 'customer.subscription.created', data: { object: { metadata: { team: '7' } } } },
    { type: 'customer.subscription.trial_will_end', created: Date.UTC(2031, 1, 11) / 1_000 },
    { data: { previous_attributes: { status: 'trialing' } } },
    {
      data: {
        object: { cancel_at: Date.UTC(2031, 2, 14) / 1_000 },
        previous_attributes: { cancel_at_period_end: false },
      },
    },
    { type: 'customer.subscription.deleted' },
  ]);
  expect(await charged()).toEqual([10_000]);
});

test.each([
  ['2024-06-20', ['incomplete', 'active']],
  ['2025-04-30.basil', ['active']],
])('in version %s, Checkout announces a subscription as %j', async (apiVersion, statuses) => {
  const line_items = [...SESSION.line_items, { price: 'price_setup', quantity: 1 }];
  const { id } = await stripe.checkout.sessions.create({ ...SESSION, line_items }, { apiVersion });
  expect([
    await account.pay(id, { payment_method: 'pm_card_chargeDeclined' }),
    await account.pay(id),
    await account.pay(id),
  ]).toEqual([402, 200, 200]);
  expect(account.takeEvents('customer.subscription')).toMatchObject(
    statuses.map((status) => ({ data: { object: { status } } })),
  );
  await account.renew(id);
  expect(await charged()).toEqual([10_500, 10_000]);
});

test('renewals keep the day of the anchor, and need no timer', async () => {
  const { id } = await subscribe();
  expect(await account.renew(id)).toBe('2031-02-28 active');
  expect(account.offered).toEqual(['declined', 'requires_action']);
  expect(await account.renew('cus_ann')).toBe('2031-03-31 active');
  expect(account.takeEvents('invoice.paid').at(-1)?.data.object).toMatchObject({
    billing_reason: 'subscription_cycle',
    amount_paid: 10_000,
    parent: { subscription_details: { subscription: id } },
    lines: {
      data: [{ period: { end: Date.UTC(2031, 3, 30) / 1_000 }, pricing: { price_details: { price: 'price_base' } } }],
    },
  });
  expect(account.stub.module?.nextTimerMs).toBe(Infinity);
});

test('concurrent steps wait for one renewal, and other subscriptions are billed on the way', async () => {
  await subscribe();
  const { id } = await subscribe({ items: [{ price: 'price_year' }] });
  const { headers } = await account.post('/test/renew', { id });
  expect([await account.renew(id), await account.renew(id, {}, headers.location)]).toEqual([
    '2032-01-31 active',
    '2032-01-31 active',
  ]);
  expect(account.takeTypes('invoice.paid')).toHaveLength(13 + 2);
});

test('a failed renewal is retried three times before the cancellation', async () => {
  const { id } = await subscribe();
  expect(await account.renew(id, { payment_method: 'pm_card_chargeCustomerFail' })).toBe('2031-02-28 past_due');
  for (const expected of ['2031-03-03 past_due', '2031-03-08 past_due', '2031-03-15 canceled'])
    expect(await account.renew(id)).toBe(expected);
  expect(account.takeEvents('invoice.payment_failed').at(-1)?.data.object).toMatchObject({
    attempt_count: 4,
    next_payment_attempt: null,
  });
  expect((await stripe.subscriptions.list()).data).toEqual([]);
  expect((await stripe.subscriptions.list({ status: 'all' })).data).toMatchObject([
    { cancellation_details: { reason: 'payment_failed' } },
  ]);
});

test.each([
  ['declined', 'a retry', ({ id }: Stripe.Subscription) => account.renew(id)],
  [
    'declined',
    'the service',
    ({ latest_invoice }: Stripe.Subscription) => stripe.invoices.pay(latest_invoice as string),
  ],
  ['requires_action', 'the customer', ({ id }: Stripe.Subscription) => account.pay(id)],
])('after the outcome %s, %s pays the renewal once', async (outcome, _, recover) => {
  const { id } = await subscribe();
  account.outcome = outcome;
  expect(await account.renew(id)).toBe('2031-02-28 past_due');
  account.outcome = undefined;
  await recover(await stripe.subscriptions.retrieve(id));
  expect(await statusOf(id)).toBe('active');
  expect(await account.renew(id)).toBe('2031-03-31 active');
  expect(await charged()).toHaveLength(3);
});

// The first row is the example in the SDK's description of subscriptions.update.
test.each([
  ['price_plus', 'create_prorations', [10_000, 25_000]],
  ['price_plus', 'always_invoice', [10_000, 5_000, 20_000]],
  ['price_plus', 'none', [10_000, 20_000]],
  ['price_year', 'create_prorations', [10_000, 85_000, 90_000]],
] as const)(
  'a change to %s in the middle of a period, with %s, charges %j',
  async (price, proration_behavior, amounts) => {
    const { id, items } = await subscribe();
    account.advance(14 * DAY_MS);
    await stripe.subscriptions.update(id, { items: [{ id: items.data[0]!.id, price }], proration_behavior });
    await account.renew(id);
    expect(await charged()).toEqual(amounts);
  },
);

test('the credit of a downgrade pays later invoices', async () => {
  const { id, items } = await subscribe({ items: [{ price: 'price_base', quantity: 4 }] });
  account.advance(14 * DAY_MS);
  await stripe.subscriptionItems.update(items.data[0]!.id, { quantity: 1 });
  await account.renew(id);
  await account.renew(id);
  expect(await charged()).toEqual([40_000, 5_000]);
});

test('a rejected or empty change has no effect and no event', async () => {
  const before = await subscribe();
  const strict = { payment_behavior: 'error_if_incomplete', proration_behavior: 'always_invoice' } as const;
  account.takeEvents();
  account.outcome = 'declined';
  await expect(subscribe({ payment_behavior: 'error_if_incomplete' })).rejects.toMatchObject({
    type: 'StripeCardError',
  });
  await expect(
    stripe.subscriptions.update(before.id, { items: [{ price: 'price_plus' }], ...strict }),
  ).rejects.toMatchObject({ type: 'StripeCardError' });
  await expect(stripe.subscriptions.update(before.id, { items: PLAN.items })).rejects.toThrow('the same price');
  await expect(stripe.subscriptions.create(PLAN)).rejects.toThrow('default payment method');
  expect(await stripe.subscriptions.update(before.id, { cancel_at_period_end: false })).toEqual(before);
  expect(account.takeTypes()).toEqual([]);
});

test('an incomplete subscription is paid in the browser, or expires after 23 hours', async () => {
  const create = () =>
    stripe.subscriptions.create({
      ...PLAN,
      payment_behavior: 'default_incomplete',
      payment_settings: { save_default_payment_method: 'on_subscription' },
      expand: ['latest_invoice.confirmation_secret'],
    });
  const [paid, abandoned] = [await create(), await create()];
  await account.pay((paid.latest_invoice as Stripe.Invoice).confirmation_secret?.client_secret);
  account.advance((23 * DAY_MS) / 24);
  expect([await statusOf(abandoned.id), await account.pay(abandoned.id)]).toEqual(['incomplete_expired', 400]);
  expect(await account.renew(paid.id)).toBe('2031-02-28 active');
});

test.each([
  ['create_invoice', 'past_due'],
  ['cancel', 'canceled'],
  ['pause', 'paused'],
] as const)('a trial without a card and with %s becomes %s', async (missing_payment_method, status) => {
  const { id } = await stripe.subscriptions.create({
    ...PLAN,
    trial_period_days: 7,
    trial_settings: { end_behavior: { missing_payment_method } },
  });
  expect(await account.renew(id)).toBe(`2031-02-07 ${status}`);
});

test('a trial can end early, and deleting the customer cancels the subscription for good', async () => {
  const { id } = await subscribe({ trial_period_days: 7 });
  expect(await stripe.subscriptions.update(id, { trial_end: 'now' })).toMatchObject({ status: 'active' });
  await stripe.customers.del('cus_ann');
  await expect(stripe.subscriptions.cancel(id)).rejects.toMatchObject({ code: 'resource_missing' });
  await expect(stripe.subscriptions.update(id, { cancel_at_period_end: false })).rejects.toThrow(
    'A canceled subscription',
  );
  expect(await charged()).toEqual([10_000]);
});

test.each([
  ['now', 1],
  [Date.UTC(2031, 1, 2) / 1_000, 1],
  [Date.UTC(2031, 1, 5) / 1_000, 0],
] as const)('a trial that is shortened to %s has one reminder, and %i at once', async (trial_end, immediate) => {
  const { id } = await subscribe({ trial_period_days: 7 });
  await stripe.subscriptions.update(id, { trial_end });
  await stripe.subscriptions.update(id, { trial_end });
  expect(account.takeTypes('customer.subscription.trial_will_end')).toHaveLength(immediate);
  await account.renew(id);
  expect(account.takeTypes('customer.subscription.trial_will_end')).toHaveLength(1 - immediate);
});

test.each([
  ['classic', 5_000],
  ['flexible', 10_000],
] as const)('in %s mode, the renewal after the reversal of an unbilled upgrade costs %i', async (type, amount) => {
  const { id, items } = await subscribe({ billing_mode: { type } });
  account.advance(14 * DAY_MS);
  await stripe.subscriptionItems.update(items.data[0]!.id, { price: 'price_plus', proration_behavior: 'none' });
  await stripe.subscriptionItems.update(items.data[0]!.id, { price: 'price_base' });
  await account.renew(id);
  expect(await charged()).toEqual([10_000, amount]);
});

test.each([
  ['classic', Date.UTC(2031, 0, 31)],
  ['flexible', Date.UTC(2031, 1, 7)],
] as const)('in %s mode, a second trial has the start %i', async (type, startMs) => {
  const { id } = await subscribe({ billing_mode: { type }, trial_period_days: 7 });
  await account.renew(id);
  const { trial_start } = await stripe.subscriptions.update(id, { trial_end: Date.UTC(2031, 5) / 1_000 });
  expect(trial_start).toBe(startMs / 1_000);
});

test('a listed subscription has no events until it renews', async () => {
  account = new TestAccount([{ id: 'sub_ann', ...PLAN }, ...SEEDS]);
  expect(await account.renew('sub_ann')).toBe('2031-02-28 active');
  expect(account.takeTypes('invoice')).toEqual([
    'invoice.created',
    'invoice.finalized',
    'invoice.paid',
    'invoice.payment_succeeded',
  ]);
});

test('a pricing page and the portal get fields of the right types', async () => {
  const { id: product } = await stripe.products.create({ name: 'Team' });
  const price = {
    product,
    currency: 'usd',
    unit_amount: 800,
    recurring: { interval: 'month' as const, trial_period_days: 7 },
  };
  await stripe.prices.update((await stripe.prices.create(price)).id, { active: false });
  await stripe.prices.create(price);
  expect(
    (await stripe.prices.list({ product, active: true, type: 'recurring', expand: ['data.product'] })).data,
  ).toMatchObject([{ ...price, product: { name: 'Team' } }]);
  const { id, features } = await stripe.billingPortal.configurations.create({
    features: { subscription_cancel: { enabled: true } },
  });
  expect(features.subscription_cancel.enabled).toBe(true);
  expect(await stripe.billingPortal.sessions.create({ customer: 'cus_ann', configuration: id })).toMatchObject({
    configuration: id,
  });
});

test.each([
  [{ discounts: [{ coupon: 'half' }] }, 'discounts in a subscription'],
  [{ items: [{ price: 'price_setup' }] }, 'give price_setup `recurring'],
  [{ items: [...PLAN.items, { price: 'price_year' }] }, 'several intervals'],
])('%j gets no invented response', async (params, message) => {
  await expect(account.post('/v1/subscriptions', { ...PLAN, trial_period_days: 1, ...params })).rejects.toThrow(
    message,
  );
});
