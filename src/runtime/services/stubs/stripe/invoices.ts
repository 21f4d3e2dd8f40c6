/** Stripe's invoices, their payment, and its effect on the status of a subscription. */
import type { Account, Endpoints } from './account.ts';
import { cardError, DECLINED } from './charges.ts';
import {
  type Intent,
  type Invoice,
  type InvoiceLine,
  type LineItem,
  listOf,
  type Objects,
  type Subscription,
  type SubscriptionItem,
} from './objects.ts';
import { ApiError, type Fields, rejectUnsupported, textOf, unsupported } from './params.ts';
import { attach, chooseOutcome, paymentMethod } from './payment-methods.ts';
import { attemptPayment, cancelIntent, createIntent, type Payment, UNCONFIRMED } from './payments.ts';
import { amountOf, DAY_SECONDS } from './products.ts';

/** The days between the automatic attempts. In a real account, they are a setting. */
const RETRY_DAYS = [3, 5, 7];

export const INVOICE_ENDPOINTS: Endpoints = {
  'GET /v1/invoices/:id/lines': (account, _, id) => account.get('invoice', id).lines,
  'POST /v1/invoices/:id': (account, params, id) => account.update(account.get('invoice', id), params),
  'POST /v1/invoices/:id/void': (account, _, id) => voidInvoice(account, requireOpen(account.get('invoice', id))),
  'POST /v1/invoices/:id/pay': (account, params, id) => {
    rejectUnsupported(params, ['paid_out_of_band', 'forgive'], 'the payment of an invoice');
    const invoice = requireOpen(account.get('invoice', id));
    const subscription =
      account.find('subscription', invoice.subscription) ?? unsupported('the payment of a listed invoice');
    collect(
      account,
      invoice,
      savedPayment(account, subscription, textOf(params.payment_method ?? invoice.default_payment_method)),
    );
    if (!invoice.paid) throw cardError(DECLINED);
    return invoice;
  },
};

export function invoiceLine(
  account: Account,
  item: SubscriptionItem | LineItem,
  amount = amountOf(item),
  proration = false,
): InvoiceLine {
  const { id, price, quantity = 1 } = item;
  const recurring = item.object === 'subscription_item' ? item : undefined;
  const subscription = recurring?.subscription ?? null;
  const details = { proration, proration_details: null, subscription };
  return {
    id: account.context.id('il'),
    object: 'line_item',
    amount,
    subtotal: amount,
    currency: price.currency,
    description: `${quantity} × ${account.find('product', price.product)?.name ?? price.id}`,
    quantity,
    quantity_decimal: String(quantity),
    period: {
      start: recurring && !proration ? recurring.current_period_start : account.now,
      end: recurring?.current_period_end ?? account.now,
    },
    parent: {
      type: recurring ? 'subscription_item_details' : 'invoice_item_details',
      subscription_item_details: recurring ? { ...details, subscription_item: id, invoice_item: null } : null,
      invoice_item_details: recurring ? null : { ...details, invoice_item: `ii_${id}` },
    },
    pricing: {
      type: 'price_details',
      price_details: { price: price.id, product: price.product },
      unit_amount_decimal: price.unit_amount_decimal,
    },
    metadata: account.find('subscription', subscription)?.metadata ?? {},
    type: recurring && !proration ? 'subscription' : 'invoiceitem',
    price,
    plan: recurring?.plan ?? null,
    ...details,
    ...(recurring ? { subscription_item: id } : { invoice_item: `ii_${id}` }),
    amount_excluding_tax: amount,
    unit_amount_excluding_tax: quantity === 0 ? null : String(amount / quantity),
    tax_amounts: [],
    tax_rates: [],
    invoice: null,
    livemode: false,
    discountable: !proration,
    discounts: [],
    discount_amounts: [],
    pretax_credit_amounts: [],
    taxes: [],
  };
}

interface Draft {
  readonly lines: InvoiceLine[];
  readonly reason: Invoice['billing_reason'];
  /** The start of the period that has just ended. */
  readonly since?: number;
  readonly params?: Fields;
}

/** Creates and finalizes the invoice of a subscription, or of the completed payment of a checkout session. */
export function issueInvoice(
  account: Account,
  source: Subscription | Intent,
  { lines, reason, since, params }: Draft,
): Invoice {
  const subscription = source.object === 'subscription' ? source : null;
  const customer = account.get('customer', source.customer);
  const total = lines.reduce((sum, { amount }) => sum + amount, 0);
  const balance = subscription ? customer.balance : 0;
  const due = Math.max(0, total + balance);
  const id = account.context.id('in');
  const details = subscription && { subscription: subscription.id, metadata: subscription.metadata };
  const invoice = account.create(
    'invoice',
    {
      id,
      status: 'draft',
      billing_reason: reason,
      amount_due: due,
      amount_remaining: due,
      currency: source.currency,
      customer: customer.id,
      customer_email: customer.email,
      customer_name: customer.name ?? null,
      subscription: subscription?.id ?? null,
      subscription_details: details,
      parent: details && { type: 'subscription_details', subscription_details: details, quote_details: null },
      total,
      total_excluding_tax: total,
      subtotal: total,
      subtotal_excluding_tax: total,
      starting_balance: balance,
      period_start: since ?? account.now,
      period_end: account.now,
      lines: listOf(
        lines.map((line) => ({ ...line, invoice: id })),
        `/v1/invoices/${id}/lines`,
      ),
    },
    params,
  );
  account.emit('invoice.created', invoice);
  invoice.ending_balance = total + balance - due;
  if (subscription) {
    subscription.latest_invoice = id;
    account.update(customer, { balance: invoice.ending_balance });
  }
  finalize(account, invoice, source.object === 'payment_intent' ? source : undefined);
  return invoice;
}

function finalize(account: Account, invoice: Invoice, completed: Intent | undefined): void {
  const { id, amount_due: amount, currency, customer } = invoice;
  const intent =
    completed ?? (amount > 0 ? createIntent(account, { amount, currency, customer, invoice: id }) : undefined);
  if (intent) {
    invoice.payment_intent = intent.id;
    intent.invoice = id;
    account.create('invoice_payment', {
      invoice: id,
      amount_requested: amount,
      currency,
      payment: { type: 'payment_intent', payment_intent: intent.id },
    });
    account.onPayment.set(intent.id, () =>
      (intent.status === 'succeeded' ? markPaid : markFailed)(account, invoice, intent),
    );
  }
  invoice.status = 'open';
  invoice.number = `TEST-${String(account.all('invoice').length).padStart(4, '0')}`;
  invoice.hosted_invoice_url = `https://invoice.stripe.com/i/${id}`;
  invoice.invoice_pdf = `${invoice.hosted_invoice_url}/pdf`;
  invoice.effective_at = account.now;
  invoice.status_transitions.finalized_at = account.now;
  account.emit('invoice.finalized', invoice);
  if (completed || amount === 0) markPaid(account, invoice, intent);
}

type Payer = Pick<Subscription, 'customer' | 'default_payment_method'>;

export function savedMethod(account: Account, payer: Payer): string | null {
  const { invoice_settings, default_source } = account.customer(payer.customer);
  return payer.default_payment_method ?? invoice_settings.default_payment_method ?? default_source;
}

/** Undefined if the customer has no payment method. */
export function savedPayment(account: Account, payer: Payer, preferred = ''): Payment | undefined {
  const id = preferred || savedMethod(account, payer);
  return id ? { method: paymentMethod(account, id), outcome: chooseOutcome(account, id, true) } : undefined;
}

/** Makes an automatic attempt, and schedules the next one. Stripe does not retry the first invoice of a subscription. */
export function collectAutomatically(account: Account, invoice: Invoice, payment?: Payment): void {
  if (invoice.paid) return;
  const days = invoice.billing_reason === 'subscription_create' ? undefined : RETRY_DAYS[invoice.attempt_count];
  invoice.attempt_count += 1;
  invoice.next_payment_attempt = days === undefined ? null : account.now + days * DAY_SECONDS;
  const subscription = account.get('subscription', invoice.subscription);
  collect(account, invoice, payment ?? savedPayment(account, subscription, textOf(invoice.default_payment_method)));
}

function collect(account: Account, invoice: Invoice, payment: Payment | undefined): void {
  const intent = account.get('payment_intent', invoice.payment_intent);
  if (payment === undefined) markFailed(account, invoice, intent);
  else if (payment.method.type === 'card') attemptPayment(account, intent, payment);
  else unsupported(`a subscription that is paid by ${payment.method.type}`);
}

function markPaid(account: Account, invoice: Invoice, intent: Intent | undefined): void {
  recordAttempt(invoice, intent);
  for (const each of [invoice, ...paymentsOf(account, invoice.id)]) {
    each.status = 'paid';
    each.amount_paid = invoice.amount_due;
    each.status_transitions.paid_at = account.now;
  }
  invoice.paid = true;
  invoice.amount_remaining = 0;
  stopCollection(invoice);
  account.emit('invoice.paid', invoice);
  account.emit('invoice.payment_succeeded', invoice);
  updateSubscription(account, invoice, (subscription) => {
    if (['incomplete', 'past_due'].includes(subscription.status)) subscription.status = 'active';
    if (intent?.payment_method && subscription.payment_settings?.save_default_payment_method === 'on_subscription')
      subscription.default_payment_method = attach(account, intent.payment_method, subscription.customer).id;
  });
}

function markFailed(account: Account, invoice: Invoice, intent: Intent): void {
  recordAttempt(invoice, intent);
  account.emit('invoice.payment_failed', invoice);
  if (intent.status === 'requires_action') account.emit('invoice.payment_action_required', invoice);
  updateSubscription(account, invoice, (subscription) => {
    if (subscription.status === 'active') subscription.status = 'past_due';
  });
}

/** After the first attempt, only automatic ones are counted. */
function recordAttempt(invoice: Invoice, intent: Intent | undefined): void {
  invoice.attempted = true;
  invoice.charge = intent?.latest_charge ?? null;
  if (intent) invoice.attempt_count ||= 1;
}

export function voidInvoice(account: Account, invoice: Invoice): Invoice {
  const intent = account.find('payment_intent', invoice.payment_intent);
  if (intent && UNCONFIRMED.includes(intent.status))
    cancelIntent(account, intent, { cancellation_reason: 'void_invoice' });
  for (const payment of paymentsOf(account, invoice.id)) payment.status = 'canceled';
  invoice.status = 'void';
  invoice.status_transitions.voided_at = account.now;
  stopCollection(invoice);
  account.emit('invoice.voided', invoice);
  updateSubscription(account, invoice, (subscription) => {
    if (subscription.status === 'past_due') subscription.status = 'active';
    if (subscription.status !== 'incomplete') return;
    subscription.status = 'incomplete_expired';
    subscription.ended_at = account.now;
  });
  return invoice;
}

export function stopCollection(invoice: Invoice): void {
  invoice.auto_advance = false;
  invoice.next_payment_attempt = null;
}

export function paymentsOf(account: Account, id: string): Objects['invoice_payment'][] {
  return account.all('invoice_payment').filter(({ invoice }) => invoice === id);
}

export function invoicesOf(account: Account, { id }: Subscription): Invoice[] {
  return account.all('invoice').filter(({ subscription }) => subscription === id);
}

/** Only the latest invoice decides the status of its subscription. */
function updateSubscription(account: Account, invoice: Invoice, mutate: (subscription: Subscription) => void): void {
  const subscription = account.find('subscription', invoice.subscription);
  if (subscription?.latest_invoice === invoice.id)
    account.change('customer.subscription.updated', subscription, () => mutate(subscription));
}

function requireOpen(invoice: Invoice): Invoice {
  if (invoice.status !== 'open') throw new ApiError(null, `Invoice is already ${invoice.status}.`);
  return invoice;
}
