/** Stripe's checkout sessions, and the step in which a customer pays. */
import type { Account, Endpoints } from './account.ts';
import { cardError, DECLINED } from './charges.ts';
import { createCustomer } from './customers.ts';
import { collectAutomatically, invoiceLine, issueInvoice } from './invoices.ts';
import { type Intent, type LineItem, type List, listOf, nulls, type Session } from './objects.ts';
import {
  ApiError,
  type Fields,
  fieldsOf,
  integer,
  itemsOf,
  referencedId,
  rejectUnsupported,
  required,
  textOf,
  unsupported,
  update,
} from './params.ts';
import { attach } from './payment-methods.ts';
import { attemptPayment, cancelIntent, createIntent, customerPayment, payIntent } from './payments.ts';
import { amountOf, DAY_SECONDS, priceOf } from './products.ts';
import { billingModeOf, billPeriod, createSubscription, totalOf, trialEndOf } from './subscriptions.ts';
import { isAtLeast } from './versions.ts';

/** Before this version, Checkout creates an incomplete subscription, which the payment activates. */
const FIRST_VERSION_THAT_PAYS_FIRST = '2025-03-31';

export const CHECKOUT_ENDPOINTS: Endpoints = {
  'POST /v1/checkout/sessions': createSession,
  'POST /v1/checkout/sessions/:id': (account, params, id) => update(account.get('checkout.session', id), params),
  'POST /v1/checkout/sessions/:id/expire': (account, _, id) => expire(account, account.get('checkout.session', id)),
  'GET /v1/checkout/sessions/:id/line_items': (account, _, id) => lineItemsOf(account, id),
  'POST /test/pay': pay,
};

export function lineItemsOf(account: Account, id: string): List<LineItem> {
  const cart =
    account.carts.get(account.get('checkout.session', id).id) ?? unsupported('the line items of a listed session');
  return listOf(cart.items, `/v1/checkout/sessions/${id}/line_items`);
}

function createSession(account: Account, params: Fields): Session {
  const mode = textOf(required(params, 'mode'));
  if (mode !== 'payment' && mode !== 'subscription') unsupported(`a checkout session in ${mode} mode`);
  rejectUnsupported(params, ['discounts', 'shipping_options'], 'a checkout session');
  if (params.customer) account.get('customer', params.customer);
  const items = itemsOf(required(params, 'line_items')).map((item) => lineItem(account, item));
  // An invalid mode fails this call, and not the customer's payment.
  billingModeOf(fieldsOf(params.subscription_data), account.apiVersion);
  const hasTrial = trialEndOf(account, fieldsOf(params.subscription_data), items) !== null;
  const total = totalOf(items.filter(({ price }) => !(hasTrial && price.recurring)));
  const session = account.create(
    'checkout.session',
    {
      status: 'open',
      payment_status: 'unpaid',
      mode,
      amount_subtotal: total,
      amount_total: total,
      currency: items[0]?.currency ?? null,
      expires_at: integer(params, 'expires_at', account.now + DAY_SECONDS),
      ...(mode === 'subscription' && { customer_creation: 'always', invoice_creation: null }),
    },
    params,
  );
  if (textOf(session.ui_mode).startsWith('hosted')) session.url = `https://checkout.stripe.com/c/pay/${session.id}`;
  else session.client_secret = `${session.id}_secret_test`;
  if (params.return_url) session.return_url = textOf(params.return_url);
  session.payment_method_types = session.allowed_payment_method_types ?? session.payment_method_types;
  account.carts.set(session.id, { items, params, version: account.apiVersion });
  account.context.after(1_000 * (session.expires_at - account.now), () => {
    if (session.status === 'open') expire(account, session);
  });
  return session;
}

function lineItem(account: Account, item: Fields): LineItem {
  const [price, quantity] = [priceOf(account, item), integer(item, 'quantity', 1)];
  const amount = amountOf({ price, quantity });
  return {
    id: account.context.id('li'),
    object: 'item',
    description: account.find('product', price.product)?.name ?? null,
    price,
    quantity,
    currency: price.currency,
    amount_subtotal: amount,
    amount_total: amount,
    amount_discount: 0,
    amount_tax: 0,
    adjustable_quantity: null,
    ...update({ metadata: {} }, item),
  };
}

function expire(account: Account, session: Session): Session {
  requireOpen(session);
  const intent = account.find('payment_intent', session.payment_intent);
  if (intent?.status === 'requires_payment_method') cancelIntent(account, intent, { cancellation_reason: 'automatic' });
  session.status = 'expired';
  session.url = null;
  return account.emit('checkout.session.expired', session);
}

function pay(account: Account, { id: reference, ...entered }: Fields): object {
  const id = referencedId(reference);
  if (id.startsWith('pi_')) return payIntent(account, account.get('payment_intent', id), entered);
  if (!/^(?:in|sub)_/.test(id)) return paySession(account, account.get('checkout.session', id), entered);
  const invoice = account.get('invoice', id.startsWith('in_') ? id : account.get('subscription', id).latest_invoice);
  if (!invoice.paid) payIntent(account, account.get('payment_intent', invoice.payment_intent), entered);
  return invoice;
}

/** A second payment succeeds without a charge, as in a second browser tab. */
function paySession(account: Account, session: Session, entered: Fields): Session {
  if (session.status === 'complete') return session;
  requireOpen(session);
  const known = account.find('customer', session.customer);
  const details = {
    email: known?.email ?? session.customer_email ?? 'customer@example.com',
    name: known?.name ?? 'Test Customer',
    ...nulls('address phone business_name individual_name'),
    ...fieldsOf(entered.billing_details),
  };
  if (session.customer_creation === 'always' || session.invoice_creation?.enabled)
    session.customer ??= createCustomer(account, details).id;
  if (session.mode === 'subscription') paySubscription(account, session, entered);
  else payOnce(account, session, entered);
  session.status = 'complete';
  session.url = null;
  session.customer_details = { ...details, tax_exempt: 'none', tax_ids: [] };
  session.collected_information = nulls('business_name individual_name shipping_details');
  // Older API versions have the address in the session itself.
  for (const each of [session, session.collected_information])
    fieldsOf(each).shipping_details = entered.shipping ?? null;
  return account.emit('checkout.session.completed', session);
}

function payOnce(account: Account, session: Session, entered: Fields): void {
  const { id, amount_total: amount, currency, customer, payment_method_types } = session;
  const data = fieldsOf(account.carts.get(id)?.params.payment_intent_data);
  session.payment_intent ??= createIntent(account, { ...data, amount, currency, customer, payment_method_types }).id;
  const intent = payIntent(account, account.get('payment_intent', session.payment_intent), entered);
  recordPayment(account, session, intent);
  if (intent.status !== 'processing') return;
  account.onPayment.set(intent.id, () => {
    recordPayment(account, session, intent);
    account.emit(
      `checkout.session.async_payment_${session.payment_status === 'paid' ? 'succeeded' : 'failed'}`,
      session,
    );
  });
}

function recordPayment(account: Account, session: Session, intent: Intent): void {
  session.payment_status = intent.status === 'succeeded' ? 'paid' : 'unpaid';
  if (session.payment_status !== 'paid' || !session.invoice_creation?.enabled) return;
  const lines = lineItemsOf(account, session.id).data.map((item) => invoiceLine(account, item));
  session.invoice = issueInvoice(account, intent, {
    lines,
    reason: 'manual',
    params: fieldsOf(session.invoice_creation.invoice_data),
  }).id;
}

function paySubscription(account: Account, session: Session, entered: Fields): void {
  const { id, amount_total: amount, currency, payment_method_types: types } = session;
  const customer = account.customer(session.customer).id;
  const items = lineItemsOf(account, id).data;
  const needsMethod = amount !== 0 || session.payment_method_collection !== 'if_required';
  const payment = needsMethod
    ? customerPayment(account, types.includes('card') ? ['card'] : types, textOf(entered.payment_method))
    : undefined;
  if (payment?.outcome === 'declined') {
    if (amount !== 0) attemptPayment(account, createIntent(account, { amount, currency, customer }), payment, entered);
    throw cardError(DECLINED);
  }
  const method = payment && update(attach(account, payment.method.id, customer), entered);
  const { params, version = null } = account.carts.get(id) ?? {};
  const data = {
    ...fieldsOf(params?.subscription_data),
    customer,
    default_payment_method: method?.id ?? null,
  };
  const recurring = items.filter(({ price }) => price.recurring);
  // Without a recurring price, the validation names the price that should be one.
  const subscription = createSubscription(account, data, recurring.length > 0 ? recurring : items, version);
  for (const item of items)
    if (!item.price.recurring) account.billingOf(subscription.id).pendingLines.push(invoiceLine(account, item));
  const collect = (): void =>
    collectAutomatically(account, account.get('invoice', session.invoice), method && { method, outcome: 'approved' });
  const paysFirst = isAtLeast(version, FIRST_VERSION_THAT_PAYS_FIRST);
  account.withoutEvents(subscription, () => {
    session.invoice = billPeriod(account, subscription, 'subscription_create').id;
    if (paysFirst) collect();
  });
  session.subscription = account.emit('customer.subscription.created', subscription).id;
  if (!paysFirst) collect();
  session.payment_status = 'paid';
}

function requireOpen({ status }: Session): void {
  if (status !== 'open') throw new ApiError(null, `This Checkout Session has a status of ${status}.`);
}
