/**
 * The step `renew`, which waits on the virtual clock for the next billing date of a subscription. Billing runs only during
 * this step. A timer would renew forever, and the search could not choose the outcome of its payment.
 */
import type { CannedResponse } from '../../../../kernel/services/testbed.ts';
import type { Account } from './account.ts';
import { collectAutomatically, invoicesOf, issueInvoice, savedMethod } from './invoices.ts';
import type { Invoice, Subscription } from './objects.ts';
import { ApiError, type Fields, fieldsOf, integer, referencedId, textOf, unsupported } from './params.ts';
import { attach } from './payment-methods.ts';
import { DAY_SECONDS } from './products.ts';
import { billPeriod, cancelSubscription, startPeriod } from './subscriptions.ts';

export const TRIAL_REMINDER_SECONDS = 3 * DAY_SECONDS;

interface Task {
  readonly due: number;
  readonly run: () => void;
}

/**
 * Until the billing date, the response is a delayed redirect. Its `cycle` lets concurrent steps wait for the same date.
 * The account's other subscriptions are billed on the way.
 */
export function renew(account: Account, params: Fields): CannedResponse {
  const subscription = findSubscription(account, referencedId(params.id));
  if (!subscription.items?.data) unsupported('the renewal of a listed subscription without items');
  const billing = account.billingOf(subscription.id);
  const cycle = integer(params, 'cycle', billing.cycles + 1);
  if (params.payment_method && params.cycle === undefined && isBilled(subscription))
    account.change('customer.subscription.updated', subscription, () => {
      subscription.default_payment_method = attach(account, textOf(params.payment_method), subscription.customer).id;
    });
  let task = nextTask(account);
  for (; task && task.due <= account.now; task = nextTask(account)) task.run();
  if (task === undefined || billing.cycles >= cycle || !isBilled(subscription)) return { json: fieldsOf(subscription) };
  const seconds = task.due - account.now;
  return {
    status: 307,
    headers: { location: `/test/renew?cycle=${cycle}`, 'retry-after': String(seconds) },
    body: `wait ${Math.round(seconds / DAY_SECONDS)} days`,
  };
}

function findSubscription(account: Account, id: string): Subscription {
  if (id.startsWith('sub_')) return account.get('subscription', id);
  const ofSession = account.find('checkout.session', id)?.subscription;
  const subscription = account.all('subscription').find((each) => each.id === ofSession || each.customer === id);
  if (subscription !== undefined) return subscription;
  throw new ApiError(
    'resource_missing',
    `'${id}' has no subscription: give renew a subscription, its customer, or its paid checkout session.`,
    404,
  );
}

function isBilled({ status, items }: Subscription): boolean {
  return ['trialing', 'active', 'past_due'].includes(status) && items?.data !== undefined;
}

function nextTask(account: Account): Task | undefined {
  return account
    .all('subscription')
    .filter(isBilled)
    .flatMap((subscription) => tasksOf(account, subscription))
    .sort((a, b) => a.due - b.due)[0];
}

function tasksOf(account: Account, subscription: Subscription): Task[] {
  const { id, status, current_period_end: end } = subscription;
  const billing = account.billingOf(id);
  return [
    ...(status === 'trialing' && billing.remindedOf !== end
      ? [{ due: end - TRIAL_REMINDER_SECONDS, run: () => remindOfTrialEnd(account, subscription) }]
      : []),
    ...invoicesOf(account, subscription).flatMap((invoice) =>
      invoice.next_payment_attempt === null
        ? []
        : { due: invoice.next_payment_attempt, run: () => retry(account, subscription, invoice) },
    ),
    { due: end, run: () => endPeriod(account, subscription) },
  ];
}

export function remindOfTrialEnd(account: Account, subscription: Subscription): void {
  if (subscription.status === 'trialing')
    account.billingOf(subscription.id).remindedOf = subscription.current_period_end;
  account.emit('customer.subscription.trial_will_end', subscription);
}

function retry(account: Account, subscription: Subscription, invoice: Invoice): void {
  account.billingOf(subscription.id).cycles += 1;
  collectAutomatically(account, invoice);
  if (!invoice.paid && invoice.next_payment_attempt === null)
    cancelSubscription(account, subscription, 'payment_failed');
}

function endPeriod(account: Account, subscription: Subscription): void {
  const { id, status, current_period_start: start, current_period_end: end, trial_settings } = subscription;
  const billing = account.billingOf(id);
  const lacksMethod = status === 'trialing' && !savedMethod(account, subscription);
  const behavior = lacksMethod && trial_settings?.end_behavior.missing_payment_method;
  billing.cycles += 1;
  if (subscription.cancel_at_period_end || behavior === 'cancel') {
    if (billing.pendingLines.length > 0)
      collectAutomatically(
        account,
        issueInvoice(account, subscription, { lines: billing.pendingLines.splice(0), reason: 'subscription_cycle' }),
      );
    cancelSubscription(account, subscription);
  } else if (behavior === 'pause') {
    account.change('customer.subscription.updated', subscription, () => {
      subscription.status = 'paused';
    });
    account.emit('customer.subscription.paused', subscription);
  } else {
    account.change('customer.subscription.updated', subscription, () => {
      if (status === 'trialing') subscription.status = 'active';
      startPeriod(subscription, end);
      billPeriod(account, subscription, 'subscription_cycle', start);
    });
    collectAutomatically(account, account.get('invoice', subscription.latest_invoice));
  }
}
