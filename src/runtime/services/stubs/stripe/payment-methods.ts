/** Stripe's payment methods, and the outcomes that a payment with one can have. */
import type { Account, Endpoints } from './account.ts';
import { nulls, type PaymentMethod } from './objects.ts';
import { ApiError, required } from './params.ts';

export type Outcome = 'approved' | 'declined' | 'requires_action';

export const TEST_CARD = 'pm_card_visa';
export const CARD = {
  brand: 'visa',
  last4: '4242',
  exp_month: 12,
  exp_year: 2099,
  funding: 'credit',
  country: 'US',
  ...nulls('checks regulated_status wallet'),
};
/** The types whose payments are `processing` before they succeed or fail. */
export const DEBIT_TYPES: readonly string[] = [
  'sepa_debit',
  'us_bank_account',
  'bacs_debit',
  'au_becs_debit',
  'acss_debit',
  'nz_bank_account',
];

export const PAYMENT_METHOD_ENDPOINTS: Endpoints = {
  'GET /v1/payment_methods/:id': (account, _, id) => paymentMethod(account, id),
  'POST /v1/payment_methods/:id': (account, params, id) => account.update(paymentMethod(account, id), params),
  'POST /v1/payment_methods/:id/attach': (account, params, id) =>
    attach(account, id, account.customer(required(params, 'customer')).id),
  'POST /v1/payment_methods/:id/detach': (account, _, id) => {
    const method = paymentMethod(account, id);
    if (method.customer === null) throw new ApiError(null, 'The payment method is not attached to a customer.');
    for (const owner of [account.customer(method.customer).invoice_settings, ...account.all('subscription')])
      if (owner.default_payment_method === id) owner.default_payment_method = null;
    return account.change('payment_method.detached', method, () => {
      method.customer = null;
    });
  },
};

/** A browser creates payment methods without the service, so every id exists. */
export function paymentMethod(account: Account, id: string, type = 'card'): PaymentMethod {
  const card: PaymentMethod['card'] = {
    ...CARD,
    display_brand: 'visa',
    fingerprint: id,
    ...nulls('generated_from networks three_d_secure_usage'),
  };
  return (
    account.find('payment_method', id) ??
    account.create('payment_method', { id, type, [type]: type === 'card' ? card : { last4: '6789' } })
  );
}

/** Several customers can use one test card, so each further customer gets a copy. */
export function attach(account: Account, id: string, customer: string): PaymentMethod {
  const method = paymentMethod(account, id);
  if (method.customer === customer) return method;
  if (method.customer !== null)
    return attach(account, paymentMethod(account, `${id}_${customer}`, method.type).id, customer);
  method.customer = customer;
  return account.emit('payment_method.attached', method);
}

/** Stripe's special test cards have a fixed outcome. The search chooses that of any other method. */
export function chooseOutcome(account: Account, method: string, canRequireAction: boolean): Outcome {
  if (/declined|chargeCustomerFail/i.test(method)) return 'declined';
  if (/threeDSecure|authenticationRequired/.test(method)) return 'requires_action';
  return canRequireAction
    ? account.context.choose('approved', 'declined', 'requires_action')
    : account.context.choose('approved', 'declined');
}
