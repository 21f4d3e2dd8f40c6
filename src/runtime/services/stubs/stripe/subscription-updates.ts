/** Changes the items, trial and settings of a subscription, and prorates the change by the second. */
import { itemAt } from '../../../../kernel/invariant.ts';
import type { Account, Endpoints } from './account.ts';
import { cardError, DECLINED } from './charges.ts';
import { collectAutomatically, invoiceLine, issueInvoice, savedPayment } from './invoices.ts';
import type { InvoiceLine, Subscription, SubscriptionItem } from './objects.ts';
import { ApiError, type Fields, fieldsOf, integer, isTrue, itemsOf, textOf, unsupported, update } from './params.ts';
import type { Payment } from './payments.ts';
import { amountOf, priceOf } from './products.ts';
import { remindOfTrialEnd, TRIAL_REMINDER_SECONDS } from './renewals.ts';
import {
  billPeriod,
  hasEnded,
  type Item,
  intervalOf,
  recordDebits,
  scheduleCancellation,
  setItems,
  startPeriod,
  totalOf,
  trialEndOf,
  validateSubscription,
} from './subscriptions.ts';

export const SUBSCRIPTION_UPDATE_ENDPOINTS: Endpoints = {
  'POST /v1/subscriptions/:id': (account, params, id) =>
    updateSubscription(account, account.get('subscription', id), params),
  'POST /v1/subscription_items/:id': (account, params, id) => {
    const item = account.get('subscription_item', id);
    const { metadata: _, ...options } = params;
    updateSubscription(account, account.get('subscription', item.subscription), {
      ...options,
      items: [{ ...params, id }],
    });
    return item;
  },
};

interface Change {
  readonly items: readonly Item[];
  readonly trialEnd: number | null;
  readonly startsPeriod: boolean;
  /** The unused share of the current period, or 0 without proration. */
  readonly share: number;
  readonly isInvoiced: boolean;
}

function updateSubscription(account: Account, subscription: Subscription, params: Fields): Subscription {
  const change = readChange(account, subscription, params);
  const payment = requiredPayment(account, subscription, change, params);
  const { pendingLines } = account.billingOf(subscription.id);
  const trialEnd = subscription.status === 'trialing' ? subscription.trial_end : null;
  account.change('customer.subscription.updated', subscription, () => {
    const before = structuredClone(subscription.items.data);
    setItems(account, update(subscription, params), change.items);
    pendingLines.push(...prorate(account, before, change.startsPeriod ? [] : subscription.items.data, change.share));
    if (change.startsPeriod) restartPeriod(account, subscription, change.trialEnd);
    scheduleCancellation(account, subscription, params);
    if (!change.startsPeriod && !(change.isInvoiced && pendingLines.length > 0)) return;
    const reason = 'subscription_update';
    const invoice = change.startsPeriod
      ? billPeriod(account, subscription, reason)
      : issueInvoice(account, subscription, { lines: pendingLines.splice(0), reason });
    if (params.payment_behavior !== 'default_incomplete') collectAutomatically(account, invoice, payment);
    else if (!invoice.paid) subscription.status = 'past_due';
  });
  const newEnd = change.trialEnd ?? account.now;
  if (trialEnd !== null && newEnd < Math.min(trialEnd, account.now + TRIAL_REMINDER_SECONDS))
    remindOfTrialEnd(account, subscription);
  return subscription;
}

/** Validates the whole request, so that an error leaves the subscription unchanged. */
function readChange(account: Account, subscription: Subscription, params: Fields): Change {
  const { status, current_period_start: start, current_period_end: end } = subscription;
  const before = subscription.items?.data ?? unsupported('an update of a listed subscription without items');
  if (
    hasEnded(subscription) &&
    Object.keys(params).some((name) => name !== 'metadata' && name !== 'cancellation_details')
  )
    throw new ApiError(null, 'A canceled subscription can only update its cancellation_details and metadata.');
  const items = changedItems(account, before, params);
  validateSubscription(params, items);
  const currentTrialEnd = status === 'trialing' ? subscription.trial_end : null;
  const trialEnd = params.trial_end ? trialEndOf(account, params, items) : currentTrialEnd;
  const resetsAnchor =
    (fieldsOf(params.billing_cycle_anchor).type ?? params.billing_cycle_anchor) === 'now' ||
    intervalOf(itemAt(items, 0)) !== intervalOf(itemAt(before, 0)) ||
    (totalOf(before) === 0 && totalOf(items) > 0);
  const startsPeriod = trialEnd !== currentTrialEnd || (trialEnd === null && resetsAnchor);
  if (status === 'incomplete' && (startsPeriod || totalOf(items) !== totalOf(before)))
    throw new ApiError(null, 'An incomplete subscription cannot be updated in a way that needs a new invoice.');
  const isProrated = status !== 'trialing' && params.proration_behavior !== 'none';
  const share = isProrated ? Math.max(0, end - integer(params, 'proration_date', account.now)) / (end - start) : 0;
  return {
    items,
    trialEnd,
    startsPeriod,
    share,
    isInvoiced: startsPeriod || params.proration_behavior === 'always_invoice',
  };
}

/** An entry without an id adds an item. A new price resets the quantity to 1. */
function changedItems(account: Account, before: readonly SubscriptionItem[], params: Fields): Item[] {
  const { metadata: _, ...legacy } = params;
  const entries: Fields[] =
    !params.items && (params.plan ?? params.quantity)
      ? [{ ...legacy, id: itemAt(before, 0).id }]
      : itemsOf(params.items);
  const items = new Map<unknown, Item>(before.map((item) => [item.id, item]));
  for (const entry of entries) {
    const old = items.get(entry.id);
    if (entry.id && !old) throw new ApiError('resource_missing', `No such subscription item: '${textOf(entry.id)}'`);
    const price = old && !(entry.price ?? entry.plan ?? entry.price_data) ? old.price : priceOf(account, entry);
    const quantity = integer(entry, 'quantity', price.id === old?.price.id ? old.quantity : 1);
    if (isTrue(entry.deleted)) items.delete(entry.id);
    else items.set(entry.id ?? entry, { ...old, price, quantity, params: entry });
  }
  return [...items.values()];
}

/** With these payment behaviors, the change applies only if its payment succeeds. */
function requiredPayment(
  account: Account,
  subscription: Subscription,
  change: Change,
  params: Fields,
): Payment | undefined {
  const behavior = textOf(params.payment_behavior);
  if (!change.isInvoiced || !['error_if_incomplete', 'pending_if_incomplete'].includes(behavior)) return undefined;
  const { items, share, startsPeriod, trialEnd } = change;
  const pending = account.billingOf(subscription.id).pendingLines.reduce((sum, { amount }) => sum + amount, 0);
  const before = subscription.items.data;
  const credited = difference(before, startsPeriod ? [] : items).reduce(
    (sum, item) => sum + creditOf(account, item),
    0,
  );
  const added =
    trialEnd === null ? totalOf(difference(items, startsPeriod ? [] : before)) * (startsPeriod ? 1 : share) : 0;
  if (added - share * credited + pending + account.customer(subscription.customer).balance <= 0) return undefined;
  const payment = savedPayment(account, subscription, textOf(params.default_payment_method));
  if (payment?.outcome === 'approved') return payment;
  if (behavior === 'pending_if_incomplete') unsupported('a pending update');
  throw cardError(DECLINED);
}

/** Credits the unused time of each changed item, and charges the remaining time of its replacement. */
function prorate(
  account: Account,
  before: readonly SubscriptionItem[],
  after: readonly SubscriptionItem[],
  share: number,
): InvoiceLine[] {
  if (share === 0) return [];
  const added = difference(after, before);
  const lines = [
    ...difference(before, after).map((item) =>
      invoiceLine(account, item, -Math.round(share * creditOf(account, item)), true),
    ),
    ...added.map((item) => invoiceLine(account, item, Math.round(share * amountOf(item)), true)),
  ];
  recordDebits(account, added);
  return lines;
}

function difference<Each extends Item>(items: readonly Each[], others: readonly Item[]): Each[] {
  return items.filter(
    (item) => !others.some(({ price, quantity }) => price.id === item.price.id && quantity === item.quantity),
  );
}

/** The credit for a whole period: the amount that was billed in flexible mode, and the current price in classic mode. */
function creditOf(account: Account, item: SubscriptionItem): number {
  const isFlexible = account.find('subscription', item.subscription)?.billing_mode.type === 'flexible';
  return isFlexible ? (account.billingOf(item.subscription).debits.get(item.id) ?? 0) : amountOf(item);
}

function restartPeriod({ now }: Account, subscription: Subscription, trialEnd: number | null): void {
  if (trialEnd !== null || subscription.status === 'trialing') {
    if (subscription.status !== 'trialing' && subscription.billing_mode.type === 'flexible')
      subscription.trial_start = now;
    subscription.status = trialEnd === null ? 'active' : 'trialing';
    subscription.trial_start ??= now;
    subscription.trial_end = trialEnd ?? now;
  }
  subscription.billing_cycle_anchor = trialEnd ?? now;
  startPeriod(subscription, now);
}
