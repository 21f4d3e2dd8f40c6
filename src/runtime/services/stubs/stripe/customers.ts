/** Stripe's customers and their billing portal. */
import type { Account, Endpoints } from './account.ts';
import { type Customer, listOf } from './objects.ts';
import { type Fields, required, textOf } from './params.ts';
import { attach } from './payment-methods.ts';
import { cancelSubscription, subscriptionsOf } from './subscriptions.ts';

export const CUSTOMER_ENDPOINTS: Endpoints = {
  'POST /v1/customers': createCustomer,
  'POST /v1/customers/:id': (account, params, id) => account.update(account.customer(id), withSource(params)),
  'DELETE /v1/customers/:id': (account, _, id) => {
    const customer = account.customer(id);
    for (const subscription of subscriptionsOf(account, id)) cancelSubscription(account, subscription);
    account.emit('customer.deleted', customer);
    account.objects.set(id, { id, object: 'customer', deleted: true });
    return account.get('customer', id);
  },
  'GET /v1/customers/:id/payment_methods': (account, { type }, id) => {
    account.customer(id);
    const methods = account
      .all('payment_method')
      .filter((each) => each.customer === id && (!type || each.type === type));
    return listOf(methods, `/v1/customers/${id}/payment_methods`);
  },
  'POST /v1/billing_portal/configurations': (account, params) =>
    account.emit(
      'billing_portal.configuration.created',
      account.create('billing_portal.configuration', { is_default: false, updated: account.now }, params),
    ),
  'POST /v1/billing_portal/configurations/:id': (account, params, id) =>
    account.update(account.get('billing_portal.configuration', id), params),
  'POST /v1/billing_portal/sessions': (account, params) => {
    const customer = account.customer(required(params, 'customer')).id;
    const id = account.context.id('bps');
    const fields = {
      id,
      url: `https://billing.stripe.com/p/session/${id}`,
      customer,
      configuration: textOf(params.configuration) || 'bpc_default',
    };
    return account.emit('billing_portal.session.created', account.create('billing_portal.session', fields, params));
  },
};

export function createCustomer(account: Account, params: Fields): Customer {
  const customer = account.emit('customer.created', account.create('customer', {}, withSource(params)));
  if (params.payment_method) attach(account, textOf(params.payment_method), customer.id);
  return customer;
}

function withSource(params: Fields): Fields {
  return typeof params.source === 'string' ? { ...params, default_source: params.source } : params;
}
