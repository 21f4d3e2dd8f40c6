/** Creates, bills and cancels Stripe's subscriptions. */
import { itemAt } from '../../../../kernel/invariant.ts';
import type { Account, Endpoints } from './account.ts';
import { cardError, DECLINED } from './charges.ts';
import {
  collectAutomatically,
  invoiceLine,
  invoicesOf,
  issueInvoice,
  savedPayment,
  stopCollection,
  voidInvoice,
} from './invoices.ts';
import { type Invoice, listOf, type Price, type Subscription, type SubscriptionItem } from './objects.ts';
import {
  ApiError,
  type Fields,
  fieldsOf,
  integer,
  isTrue,
  itemsOf,
  rejectUnsupported,
  required,
  textOf,
  unsupported,
  update,
} from './params.ts';
import { amountOf, DAY_SECONDS, periodEnd, planOf, priceOf } from './products.ts';
import { type ApiVersion, isAtLeast } from './versions.ts';

export interface Item {
  /** Present for an item that the subscription already has. */
  readonly id?: string;
  readonly price: Price;
  readonly quantity?: number;
  readonly params?: Fields;
}

const FIRST_VERSION_WITH_FLEXIBLE_DEFAULT = '2025-09-30';
const INCOMPLETE_LIFETIME_MS = 23 * 3_600_000;
const UNSUPPORTED_PARAMS = [
  'add_invoice_items',
  'backdate_start_date',
  'billing_cycle_anchor_config',
  'billing_schedules',
  'billing_thresholds',
  'cancel_at',
  'coupon',
  'days_until_due',
  'discounts',
  'pause_collection',
  'pending_invoice_item_interval',
  'promotion_code',
];

export const SUBSCRIPTION_ENDPOINTS: Endpoints = {
  'POST /v1/subscriptions': subscribe,
  'GET /v1/customers/*/subscriptions/:id': (account, _, id) => account.get('subscription', id),
  'DELETE /v1/subscriptions/:id': (account, params, id) => {
    rejectUnsupported(params, ['prorate', 'invoice_now'], 'a cancellation');
    const subscription = account.get('subscription', id);
    if (hasEnded(subscription)) throw new ApiError('resource_missing', `No such subscription: '${id}'`, 404);
    subscription.canceled_at = account.now;
    return cancelSubscription(account, update(subscription, params));
  },
};

function subscribe(account: Account, params: Fields): Subscription {
  const { id: customer, balance } = account.customer(required(params, 'customer'));
  const items = readItems(account, params);
  const isDeferred = params.payment_behavior === 'default_incomplete';
  const isCharged = !isDeferred && trialEndOf(account, params, items) === null && totalOf(items) + balance > 0;
  const payment = isCharged
    ? savedPayment(account, { customer, default_payment_method: null }, textOf(params.default_payment_method))
    : undefined;
  if (isCharged && payment === undefined)
    throw new ApiError('resource_missing', 'This customer has no attached payment source or default payment method.');
  if (payment && payment.outcome !== 'approved' && params.payment_behavior === 'error_if_incomplete')
    throw cardError(DECLINED);
  const subscription = createSubscription(account, params, items);
  account.withoutEvents(subscription, () => {
    const invoice = billPeriod(account, subscription, 'subscription_create');
    if (!isDeferred) collectAutomatically(account, invoice, payment);
    if (!invoice.paid)
      account.context.after(INCOMPLETE_LIFETIME_MS, () => {
        if (subscription.status === 'incomplete') voidInvoice(account, invoice);
      });
  });
  return account.emit('customer.subscription.created', subscription);
}

export function readItems(account: Account, params: Fields): Item[] {
  const items = params.plan
    ? [{ plan: params.plan, quantity: params.quantity ?? 1 }]
    : itemsOf(required(params, 'items'));
  return items.map((item) => ({ price: priceOf(account, item), quantity: integer(item, 'quantity', 1), params: item }));
}

/** The new subscription has no invoice and no event yet. */
export function createSubscription(
  account: Account,
  params: Fields,
  items: readonly Item[],
  version = account.apiVersion,
): Subscription {
  rejectUnsupported(params, ['billing_cycle_anchor'], 'a new subscription');
  validateSubscription(params, items);
  const { now } = account;
  const trialEnd = trialEndOf(account, params, items);
  const id = textOf(params.id) || account.context.id('sub');
  const subscription = account.create(
    'subscription',
    {
      id,
      status: trialEnd === null ? 'incomplete' : 'trialing',
      customer: textOf(required(params, 'customer')),
      currency: itemAt(items, 0).price.currency,
      current_period_start: now,
      current_period_end: now,
      start_date: now,
      billing_cycle_anchor: trialEnd ?? now,
      billing_mode: billingModeOf(params, version),
      trial_start: trialEnd && now,
      trial_end: trialEnd,
      items: listOf([], `/v1/subscription_items?subscription=${id}`),
    },
    params,
  );
  setItems(account, subscription, items);
  startPeriod(subscription, now);
  recordDebits(account, subscription.items.data);
  scheduleCancellation(account, subscription, params);
  return subscription;
}

export function billingModeOf({ billing_mode: mode }: Fields, version: ApiVersion): Subscription['billing_mode'] {
  const fallback = isAtLeast(version, FIRST_VERSION_WITH_FLEXIBLE_DEFAULT) ? 'flexible' : 'classic';
  const { type = textOf(mode) || fallback, flexible } = fieldsOf(mode);
  if (type === 'classic') return { type, flexible: null };
  if (type === 'flexible') return { type, flexible: { proration_discounts: 'included', ...fieldsOf(flexible) } };
  throw new ApiError('parameter_invalid', 'Invalid billing_mode[type]: must be classic or flexible.');
}

export function validateSubscription(params: Fields, items: readonly Item[]): void {
  rejectUnsupported(params, UNSUPPORTED_PARAMS, 'a subscription');
  if (params.collection_method === 'send_invoice') unsupported('collection_method=send_invoice');
  if (items.length === 0) throw new ApiError(null, 'A subscription must have at least one item.');
  if (new Set(items.map(({ price }) => price.id)).size < items.length)
    throw new ApiError(null, 'A subscription cannot have two items with the same price.');
  if (new Set(items.map(intervalOf)).size > 1) unsupported('a subscription with several intervals');
}

export function intervalOf({ price }: Item): string {
  const { interval, interval_count } = planOf(price);
  return `${interval_count} ${interval}`;
}

export function totalOf(items: readonly Item[]): number {
  return items.reduce((sum, item) => sum + amountOf(item), 0);
}

export function trialEndOf(account: Account, params: Fields, [item]: readonly Item[]): number | null {
  if (params.trial_end === 'now') return null;
  if (params.trial_end) {
    const end = integer(params, 'trial_end');
    if (end <= account.now) throw new ApiError(null, 'The trial must end in the future.', 400, { param: 'trial_end' });
    return end;
  }
  const ofPlan = isTrue(params.trial_from_plan) ? item?.price.recurring?.trial_period_days : null;
  const days = params.trial_period_days ? integer(params, 'trial_period_days') : ofPlan;
  return days ? account.now + days * DAY_SECONDS : null;
}

export function setItems(account: Account, subscription: Subscription, items: readonly Item[]): void {
  const {
    current_period_start,
    current_period_end,
    items: { data: previous, url },
  } = subscription;
  for (const { id } of previous) if (!items.some((item) => item.id === id)) account.objects.delete(id);
  const data = items.map(({ id, price, quantity = 1, params = {} }) => {
    const fields = {
      price,
      quantity,
      plan: planOf(price),
      subscription: subscription.id,
      current_period_start,
      current_period_end,
    };
    const item = account.find('subscription_item', id);
    return item ? update(Object.assign(item, fields), params) : account.create('subscription_item', fields, params);
  });
  const sole = data.length === 1 ? data[0] : undefined;
  subscription.items = listOf(data, url);
  subscription.plan = sole?.plan ?? null;
  subscription.quantity = sole?.quantity ?? null;
}

/** The anchor of a trial is its end. */
export function startPeriod(subscription: Subscription, start: number): void {
  const { items, billing_cycle_anchor: anchor } = subscription;
  const end = periodEnd(itemAt(items.data, 0).plan, anchor, start);
  for (const each of [subscription, ...items.data]) {
    each.current_period_start = start;
    each.current_period_end = end;
  }
  if (subscription.cancel_at_period_end) subscription.cancel_at = end;
}

/** Issues the invoice of the current period, with the pending lines. */
export function billPeriod(
  account: Account,
  subscription: Subscription,
  reason: Invoice['billing_reason'],
  since = account.now,
): Invoice {
  const lines = subscription.items.data.map((item) =>
    invoiceLine(account, item, subscription.status === 'trialing' ? 0 : amountOf(item)),
  );
  recordDebits(account, subscription.items.data);
  const pending = account.billingOf(subscription.id).pendingLines.splice(0);
  return issueInvoice(account, subscription, { lines: [...pending, ...lines], reason, since });
}

export function recordDebits(account: Account, items: readonly SubscriptionItem[]): void {
  for (const item of items)
    account.billingOf(item.subscription).debits.set(item.id, (item.quantity ?? 1) * (item.price.unit_amount ?? 0));
}

export function scheduleCancellation(account: Account, subscription: Subscription, params: Fields): void {
  const isScheduled = isTrue(
    params.cancel_at_period_end ?? (params.cancel_at !== '' && subscription.cancel_at_period_end),
  );
  if (isScheduled === subscription.cancel_at_period_end) return;
  subscription.cancel_at_period_end = isScheduled;
  subscription.cancel_at = isScheduled ? subscription.current_period_end : null;
  subscription.canceled_at = isScheduled ? account.now : null;
  fieldsOf(subscription.cancellation_details).reason = isScheduled ? 'cancellation_requested' : null;
}

export function cancelSubscription(
  account: Account,
  subscription: Subscription,
  reason = 'cancellation_requested',
): Subscription {
  const invoices = invoicesOf(account, subscription);
  if (subscription.status === 'incomplete' && invoices.length > 0)
    account.withoutEvents(subscription, () => voidInvoice(account, itemAt(invoices, 0)));
  else subscription.status = 'canceled';
  for (const invoice of invoices) stopCollection(invoice);
  subscription.canceled_at ??= account.now;
  subscription.ended_at = account.now;
  fieldsOf(subscription.cancellation_details).reason = reason;
  return account.emit('customer.subscription.deleted', subscription);
}

export function hasEnded({ status }: Subscription): boolean {
  return status === 'canceled' || status === 'incomplete_expired';
}

export function subscriptionsOf(account: Account, customer: string): Subscription[] {
  return account.all('subscription').filter((each) => each.customer === customer && !hasEnded(each));
}
