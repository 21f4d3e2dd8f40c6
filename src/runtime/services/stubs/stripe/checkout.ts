/** Stripe's customers and checkout sessions, and the step in which a customer pays. */
import {
  type Account,
  ApiError,
  type Endpoints,
  echo,
  type Fields,
  fieldsOf,
  integer,
  required,
  type StripeObject,
  textOf,
  unsupported,
  update,
} from './account.ts';
import { cancelIntent, confirmIntent, createIntent } from './payments.ts';

const SESSION_SECONDS = 86_400;
/** An id, which may be part of a client secret or of a session's URL. */
const PAYABLE_ID = /\b(?:cs|pi)_\w+?(?=_secret_|\b)/;
/** These parameters would change the total. */
const UNSUPPORTED_PARAMS = ['discounts', 'shipping_options'];

export const CHECKOUT_ENDPOINTS: Endpoints = {
  'POST /v1/customers': createCustomer,
  'POST /v1/customers/:id': (account, params, id) =>
    account.emit('customer.updated', update(account.get('customer', id), params)),
  'DELETE /v1/customers/:id': (account, _, id) => {
    const customer = account.get('customer', id);
    if (customer.deleted) throw new ApiError('resource_missing', `No such customer: '${id}'`, 404);
    account.emit('customer.deleted', customer);
    account.objects.set(id, { id, object: 'customer', deleted: true });
    return account.get('customer', id);
  },
  'POST /v1/checkout/sessions': createSession,
  'POST /v1/checkout/sessions/:id': (account, params, id) => update(account.get('checkout.session', id), params),
  'POST /v1/checkout/sessions/:id/expire': (account, _, id) => expire(account, account.get('checkout.session', id)),
  'GET /v1/checkout/sessions/:id/line_items': (account, _, id) =>
    fieldsOf(
      account.hidden.get(account.get('checkout.session', id).id)?.line_items ??
        unsupported('the line items of a listed session'),
    ),
  'POST /test/pay': pay,
};

function createCustomer(account: Account, params: Fields): StripeObject {
  const fields = echo(params, {
    email: null,
    name: null,
    phone: null,
    description: null,
    address: null,
    shipping: null,
    invoice_settings: { default_payment_method: null },
  });
  return account.emit('customer.created', account.create('customer', fields));
}

function createSession(account: Account, params: Fields): StripeObject {
  const mode = required(params, 'mode');
  if (mode === 'setup') unsupported('a checkout session in setup mode');
  for (const name of UNSUPPORTED_PARAMS) if (params[name]) unsupported(`${name} in a checkout session`);
  if (params.customer) account.get('customer', params.customer);
  const items = Object.values(fieldsOf(required(params, 'line_items'))).map((item) =>
    lineItem(account, fieldsOf(item)),
  );
  const total = items.reduce((sum, item) => sum + Number(item.amount_total), 0);
  const expiresAt = integer(params, 'expires_at', account.now + SESSION_SECONDS);
  const session = account.create('checkout.session', {
    status: 'open',
    payment_status: 'unpaid',
    mode,
    amount_subtotal: total,
    amount_total: total,
    total_details: { amount_discount: 0, amount_shipping: 0, amount_tax: 0 },
    currency: items[0]?.currency ?? null,
    ...echo(params, {
      client_reference_id: null,
      customer: null,
      customer_email: null,
      customer_creation: 'if_required',
      success_url: null,
      cancel_url: null,
      return_url: null,
      ui_mode: 'hosted',
      payment_method_types: ['card'],
    }),
    customer_details: null,
    expires_at: expiresAt,
    invoice: null,
    payment_intent: null,
    subscription: null,
  });
  const isHosted = textOf(session.ui_mode).startsWith('hosted');
  session.url = isHosted ? `https://checkout.stripe.com/c/pay/${session.id}` : null;
  session.client_secret = isHosted ? null : `${session.id}_secret_test`;
  account.hidden.set(session.id, {
    line_items: { object: 'list', data: items, has_more: false },
    payment_intent_data: params.payment_intent_data ?? {},
  });
  account.context.after(1_000 * (expiresAt - account.now), () => {
    if (session.status === 'open') expire(account, session);
  });
  return session;
}

function lineItem(account: Account, item: Fields): Fields {
  const price = item.price
    ? account.get('price', item.price)
    : createPrice(account, fieldsOf(required(item, 'price_data')));
  const quantity = integer(item, 'quantity', 1);
  const amount = quantity * Number(price.unit_amount ?? unsupported('a listed price without unit_amount'));
  const description = account.objects.get(textOf(price.product))?.name ?? null;
  return {
    id: account.context.id('li'),
    object: 'item',
    description,
    price,
    quantity,
    currency: price.currency ?? 'usd',
    amount_subtotal: amount,
    amount_total: amount,
  };
}

function createPrice(account: Account, data: Fields): StripeObject {
  return account.create('price', {
    unit_amount: data.unit_amount_decimal ? Math.round(Number(data.unit_amount_decimal)) : integer(data, 'unit_amount'),
    currency: textOf(required(data, 'currency')).toLowerCase(),
    product:
      data.product ??
      account.create('product', echo(fieldsOf(data.product_data), { name: null, description: null })).id,
  });
}

function expire(account: Account, session: StripeObject): StripeObject {
  requireOpen(session);
  const intent = account.objects.get(textOf(session.payment_intent));
  if (intent?.status === 'requires_payment_method') cancelIntent(account, intent, { cancellation_reason: 'automatic' });
  return account.emit('checkout.session.expired', Object.assign(session, { status: 'expired', url: null }));
}

/** A second payment of the same object succeeds without a charge, as in a second browser tab. */
function pay(account: Account, { id: reference, ...entered }: Fields): StripeObject {
  const id = PAYABLE_ID.exec(textOf(reference))?.[0] ?? textOf(reference);
  const card = { payment_method: 'pm_card_visa', ...entered };
  if (!id.startsWith('pi_')) return paySession(account, account.get('checkout.session', id), card);
  const intent = account.get('payment_intent', id);
  return intent.status === 'succeeded' || intent.status === 'requires_capture'
    ? intent
    : confirmIntent(account, intent, card);
}

function paySession(account: Account, session: StripeObject, card: Fields): StripeObject {
  if (session.status === 'complete') return session;
  requireOpen(session);
  if (session.mode !== 'payment') unsupported('POST /test/pay for a subscription');
  const { amount_total: amount = 0, currency = null, customer_email } = session;
  const known = account.objects.get(textOf(session.customer));
  const details = {
    email: known?.email ?? customer_email ?? 'customer@example.com',
    name: known?.name ?? 'Test Customer',
    address: null,
    phone: null,
    ...fieldsOf(card.billing_details),
  };
  if (session.customer_creation === 'always') session.customer ??= createCustomer(account, details).id;
  const data = fieldsOf(account.hidden.get(session.id)?.payment_intent_data);
  session.payment_intent ??= createIntent(account, {
    ...data,
    amount,
    currency,
    customer: session.customer ?? null,
  }).id;
  const { status } = confirmIntent(account, account.get('payment_intent', session.payment_intent), card);
  Object.assign(session, {
    status: 'complete',
    payment_status: status === 'succeeded' ? 'paid' : 'unpaid',
    customer_details: details,
    // The API version decides which of these two fields Stripe sends.
    shipping_details: card.shipping ?? null,
    collected_information: { shipping_details: card.shipping ?? null },
    url: null,
  });
  return account.emit('checkout.session.completed', session);
}

function requireOpen({ status }: StripeObject): void {
  if (status !== 'open') throw new ApiError(null, `This Checkout Session has a status of ${textOf(status)}.`);
}
