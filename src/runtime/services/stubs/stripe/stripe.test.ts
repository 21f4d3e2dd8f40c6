/** Tests the Stripe stub through the official SDK, which encodes the requests, maps the errors and verifies the webhooks. */
import Stripe from 'stripe';
import { beforeEach, expect, test } from 'vitest';
import { TEST_SECRET } from '../signatures.ts';
import { Stub } from '../stub.ts';
import { StubLog } from '../stub-log.ts';
import { StubModule } from '../stub-module.ts';
import { createStripe } from './stripe.ts';

const HOUR_MS = 3_600_000;
const CHARGE = { amount: 500, currency: 'USD', payment_method: 'pm_card_visa', confirm: true };
const SESSION = { mode: 'payment' as const, line_items: [{ price: 'price_mug', quantity: 3 }] };

let stub: Stub;
let nowMs = 0;
let outcome: string | undefined;

const stripe = new Stripe('sk_test_quorate', {
  telemetry: false,
  maxNetworkRetries: 0,
  httpClient: Stripe.createFetchHttpClient(async (url: string | URL | Request, init?: RequestInit) => {
    const request = new Request(url, init);
    const { pathname, search } = new URL(request.url);
    const { response } = await send(
      request.method,
      pathname + search,
      await request.text(),
      Object.fromEntries(request.headers),
    );
    return new Response(response.body, response);
  }),
});

beforeEach(() => {
  [nowMs, outcome] = [1_700_000_000_000, undefined];
  const webhook = { path: '/', signature: 'stripe' } as const;
  stub = new Stub('stripe', {}, new StubLog(() => nowMs), { type: 'stripe', hosts: [], webhook });
  stub.module = new StubModule('stripe', () => [createStripe([{ id: 'price_mug', unit_amount: 200 }])]);
});

function send(method: string, path: string, body = '', headers = {}): ReturnType<Stub['answer']> {
  return stub.answer({ method, path, headers, body }, 'A', outcome);
}

const pay = async (id: string | null) => (await send('POST', '/test/pay', `id=${id}`)).response.status;
const takeEvents = () =>
  stub.outbox
    .splice(0)
    .map((webhook) =>
      stripe.webhooks.constructEvent(
        webhook.body,
        webhook.sign()['stripe-signature'] ?? '',
        TEST_SECRET,
        300,
        undefined,
        nowMs,
      ),
    );
const takeTypes = () => takeEvents().map(({ type }) => type);

test('an event has the state at its emission, and is signed at its delivery', async () => {
  await stripe.paymentIntents.create({ ...CHARGE, metadata: { order: 7 } });
  nowMs += HOUR_MS;
  expect(takeEvents()).toMatchObject([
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
  outcome = 'declined';
  await expect(create()).rejects.toMatchObject({ type: 'StripeCardError', code: 'card_declined' });
  [nowMs, outcome] = [nowMs + 23 * HOUR_MS, undefined];
  await expect(create()).rejects.toMatchObject({ statusCode: 402, headers: { 'idempotent-replayed': 'true' } });
  await expect(create(600)).rejects.toMatchObject({ type: 'StripeIdempotencyError' });
  await expect(stripe.customers.create({}, key)).rejects.toMatchObject({ type: 'StripeIdempotencyError' });
  expect(takeTypes()).toEqual(['payment_intent.created', 'charge.failed', 'payment_intent.payment_failed']);
  nowMs += HOUR_MS;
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
  expect([await pay(paid.url), await pay(paid.id)]).toEqual([200, 200]);
  expect(
    await stripe.checkout.sessions.retrieve(paid.id, { expand: ['payment_intent.latest_charge', 'line_items'] }),
  ).toMatchObject({
    payment_status: 'paid',
    line_items: { data: [{ quantity: 3 }] },
    payment_intent: { latest_charge: { amount: 600, metadata: { order: '7' } } },
  });
  nowMs += 24 * HOUR_MS;
  stub.fireTimers();
  expect(await pay(unpaid.id)).toBe(400);
  expect(takeTypes().slice(1)).toEqual([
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
  stub.module?.snapshot();
  await stripe.customers.create({ email: 'b@x', name: 'other' });
  await stripe.customers.create({ email: 'a@x', name: 'second' });
  expect(await names()).toEqual(['second', 'first']);
  stub.module?.restore();
  expect(await names()).toEqual(['first']);
});

test.each([
  ['/v1/subscriptions', 'does not implement GET /v1/subscriptions'],
  ['/v1/customers/search', 'does not implement GET /v1/customers/search'],
  ['/v1/charges?created[gt]=1', 'the parameter created'],
  ['/v1/customers/cus_seeded', 'objects: [{ id: cus_seeded }]'],
])('GET %s gets no invented response', async (path, message) => {
  await expect(send('GET', path)).rejects.toThrow(message);
});
