/** Compiles the stub's responses and events against the types of one official SDK on each side of 2025-03-31. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import Stripe from 'stripe';
import { expect, onTestFinished, test } from 'vitest';
import { ID_PREFIXES } from './objects.ts';
import { CHARGE, TestAccount } from './testdata/test-account.ts';

const require = createRequire(import.meta.url);

interface Sample {
  readonly object: string;
}

// Stripe adds new fields to old versions too, so this test allows fields that the types lack.
test('objects of 2025-02-24 have every field that stripe-node 17.7 requires', async () => {
  const samples = (await samplesOf('2025-02-24.acacia')).filter(({ object }) => object !== 'invoice_payment');
  // JSON is also a type, and a type is not checked for excess properties.
  const lines = samples.map((each) => `({} as ${JSON.stringify(each)}) satisfies ${typeOf(each)};`);
  expect(compile('stripe-acacia', lines)).toEqual({ status: 0, stdout: '' });
});

test('objects of the newest version have exactly the fields of its SDK', async () => {
  const samples = await samplesOf(Stripe.API_VERSION);
  expect(samples.map(({ object }) => object)).toEqual(
    expect.arrayContaining(Object.keys(ID_PREFIXES).filter((kind) => kind !== 'event')),
  );
  const lines = samples.map((each) => `(${JSON.stringify(each, alignWithTypes, 1)}) satisfies Wire<${typeOf(each)}>;`);
  const wire =
    'type Wire<T> = T extends Stripe.Decimal ? string : T extends string ? T : { [K in keyof T]: Wire<T[K]> };';
  expect(compile('stripe', [wire, ...lines])).toEqual({ status: 0, stdout: '' });
});

/** Undoes the known differences between Stripe's payloads and the SDK's types. */
function alignWithTypes(_: string, value: Sample | null): unknown {
  if (value?.object === 'list') return { ...value, total_count: undefined };
  if (value?.object === 'subscription') return { ...value, plan: undefined, quantity: undefined };
  if (value?.object !== 'line_item') return value;
  expect(value).not.toHaveProperty('subscription');
  return { ...value, subscription: null };
}

/** Returns the objects of the responses, expansions and events of a customer's whole life cycle. */
async function samplesOf(version: string): Promise<Sample[]> {
  const account = new TestAccount();
  const samples: Sample[] = [];
  const call = async (method: string, path: string, params = {}): Promise<string> => {
    const headers = { 'content-type': 'application/json', 'stripe-version': version };
    const { status, body } = await account.send({ method, path: `/v1/${path}`, headers, body: JSON.stringify(params) });
    expect(status, body).toBe(200);
    const json = JSON.parse(body);
    samples.push(...(json.data ?? [json]));
    return json.id;
  };
  const customer = await call('POST', 'customers');
  const priced = { product: await call('POST', 'products', { name: 'Team' }), currency: 'usd', unit_amount: 900 };
  const price = await call('POST', 'prices', { ...priced, recurring: { interval: 'month' } });
  const line_items = [{ price }, { price_data: priced }];
  await account.pay(await call('POST', 'checkout/sessions', { mode: 'subscription', line_items }));
  const plan = { customer, items: [{ price }], default_payment_method: 'pm_card_visa', trial_period_days: 7 };
  const subscription = await call('POST', 'subscriptions', plan);
  await account.renew(subscription);
  await call('POST', `subscriptions/${subscription}`, { quantity: 2, proration_behavior: 'always_invoice' });
  await account.renew(subscription, { payment_method: 'pm_card_chargeCustomerFail' });
  await call('DELETE', `subscriptions/${subscription}`);
  await call('POST', 'refunds', { payment_intent: await call('POST', 'payment_intents', CHARGE) });
  await call('POST', 'billing_portal/configurations');
  await call('POST', 'billing_portal/sessions', { customer });
  await call('GET', 'checkout/sessions', {
    expand: ['data.line_items', 'data.subscription.latest_invoice.payment_intent', 'data.customer.subscriptions'],
  });
  await call('GET', 'charges', { expand: ['data.refunds', 'data.invoice', 'data.payment_intent'] });
  for (const path of ['balance_transactions', 'subscription_items', 'invoice_payments']) await call('GET', path);
  return [...samples, ...account.takeEvents().map(({ data }) => data.object as Sample)];
}

function typeOf({ object }: Sample): string {
  return `Stripe.${object.replaceAll(/(?:\b|_)([a-z])/g, (_, letter: string) => letter.toUpperCase())}`;
}

/** Both SDKs declare the module `stripe`, so each needs a compilation of its own. */
function compile(sdk: string, lines: readonly string[]): { status: number | null; stdout: string } {
  const cwd = mkdtempSync(join(tmpdir(), 'quorate-stripe-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const typescript = dirname(require.resolve('typescript/package.json'));
  symlinkSync(dirname(typescript), join(cwd, 'node_modules'));
  const imports = [`/// <reference types="${sdk}" />`, "import type Stripe from 'stripe';"];
  writeFileSync(join(cwd, 'samples.mts'), [...imports, ...lines].join('\n'));
  const args = [join(typescript, 'bin/tsc'), '--noEmit', '--strict', '--skipLibCheck', '--module', 'nodenext'];
  const { status, stdout } = spawnSync(process.execPath, [...args, 'samples.mts'], { cwd, encoding: 'utf8' });
  return { status, stdout };
}
