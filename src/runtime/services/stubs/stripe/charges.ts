/** Stripe's charges and refunds, with their balance transactions. */
import type { Account, Endpoints } from './account.ts';
import { type Charge, NO_BILLING_DETAILS, nulls, type Objects, type PaymentMethod } from './objects.ts';
import {
  ApiError,
  currencyOf,
  type Fields,
  fieldsOf,
  integer,
  isTrue,
  required,
  textOf,
  unsupported,
} from './params.ts';
import { CARD, chooseOutcome, paymentMethod, TEST_CARD } from './payment-methods.ts';

export interface Decline {
  readonly type: 'card_error';
  readonly code: 'card_declined' | 'authentication_required' | 'insufficient_funds';
  readonly decline_code: string;
  readonly message: string;
}

/** Stripe's own wording, which applications show to the customer. */
const DECLINE_MESSAGE = 'Your card was declined.';
export const DECLINED: Decline = {
  type: 'card_error',
  code: 'card_declined',
  decline_code: 'generic_decline',
  message: DECLINE_MESSAGE,
};
const CARD_DETAILS: NonNullable<Charge['payment_method_details']>['card'] = {
  ...CARD,
  network: 'visa',
  ...nulls('amount_authorized authorization_code electronic_commerce_indicator installments mandate'),
  ...nulls('network_transaction_id three_d_secure transaction_link_id'),
};

export const CHARGE_ENDPOINTS: Endpoints = {
  'POST /v1/charges': (account, params) => {
    const customer = params.customer ? account.customer(params.customer) : undefined;
    const source = textOf(
      customer ? (params.source ?? customer.default_source ?? TEST_CARD) : required(params, 'source'),
    );
    const charge = createCharge(account, params, paymentMethod(account, source));
    if (chooseOutcome(account, source, false) === 'approved')
      return approveCharge(account, charge, isTrue(params.capture ?? true));
    throw cardError(DECLINED, { charge: declineCharge(account, charge, DECLINED).id });
  },
  'POST /v1/charges/:id': (account, params, id) => account.update(account.get('charge', id), params),
  'POST /v1/charges/:id/capture': (account, params, id) => {
    const charge = account.get('charge', id);
    if (charge.captured) throw new ApiError('charge_already_captured', `Charge ${id} has already been captured.`);
    if (!charge.paid || charge.payment_intent) throw new ApiError(null, `Charge ${id} cannot be captured.`);
    return captureCharge(account, charge, integer(params, 'amount', charge.amount));
  },
  'POST /v1/refunds': createRefund,
  'POST /v1/refunds/:id': (account, params, id) => account.update(account.get('refund', id), params),
};

export function cardError(decline: Decline, details: object = {}): ApiError {
  return new ApiError(decline.code, decline.message, 402, { ...decline, ...details });
}

export function positiveAmount(params: Fields): number {
  const amount = integer(params, 'amount');
  if (amount === 0) throw new ApiError('parameter_invalid_integer', 'The amount must be at least 1.');
  return amount;
}

export function createCharge(account: Account, params: Fields, { id, type }: PaymentMethod): Charge {
  return account.create(
    'charge',
    {
      status: 'pending',
      amount: positiveAmount(params),
      currency: currencyOf(params),
      paid: false,
      captured: false,
      amount_captured: 0,
      payment_method: id,
      billing_details: {
        ...NO_BILLING_DETAILS,
        email: textOf(params.receipt_email) || null,
        ...fieldsOf(params.billing_details),
      },
      payment_method_details: { type, [type]: type === 'card' ? CARD_DETAILS : { last4: '6789' } },
    },
    params,
  );
}

export function approveCharge(account: Account, charge: Charge, isCaptured: boolean): Charge {
  charge.status = 'succeeded';
  charge.paid = true;
  charge.outcome = outcomeOf(undefined);
  charge.receipt_url = `https://pay.stripe.com/receipts/${charge.id}`;
  if (isCaptured) account.withoutEvents(charge, () => captureCharge(account, charge, charge.amount));
  return account.emit('charge.succeeded', charge);
}

export function declineCharge(account: Account, charge: Charge, decline: Decline): Charge {
  charge.status = 'failed';
  charge.failure_code = decline.code;
  charge.failure_message = decline.message;
  charge.outcome = outcomeOf(decline);
  return account.emit('charge.failed', charge);
}

export function captureCharge(account: Account, charge: Charge, amount: number): Charge {
  if (amount > charge.amount) throw new ApiError('amount_too_large', 'The amount exceeds the capturable amount.');
  return account.change('charge.captured', charge, () => {
    charge.captured = true;
    charge.amount_captured = amount;
    recordTransaction(account, charge, amount);
  });
}

function outcomeOf(decline: Decline | undefined): Charge['outcome'] {
  return {
    type: decline ? 'issuer_declined' : 'authorized',
    network_status: decline ? 'declined_by_network' : 'approved_by_network',
    reason: decline?.decline_code ?? null,
    seller_message: decline?.message ?? 'Payment complete.',
    risk_level: 'normal',
    ...nulls('advice_code network_advice_code network_decline_code'),
  };
}

function recordTransaction(account: Account, source: Charge | Objects['refund'], amount: number): void {
  const { id, object: type, currency } = source;
  source.balance_transaction = account.create('balance_transaction', {
    id: `txn_${id}`,
    type,
    amount,
    net: amount,
    currency,
    source: id,
    reporting_category: type,
    available_on: account.now,
  }).id;
}

/** An object of the test file can lack the fields that its type requires. */
function createRefund(account: Account, params: Fields): Objects['refund'] {
  const id = params.charge ?? account.get('payment_intent', required(params, 'payment_intent')).latest_charge;
  const charge =
    id === null
      ? undefined
      : account.get('charge', id ?? unsupported('a refund of a listed object without latest_charge'));
  if (charge === undefined || !(charge.captured ?? true))
    throw new ApiError(null, 'There is no captured charge to refund.');
  const remaining =
    (charge.amount_captured ?? charge.amount ?? unsupported('a refund of a listed charge without amount')) -
    charge.amount_refunded;
  const amount = integer(params, 'amount', remaining);
  if (remaining === 0) throw new ApiError('charge_already_refunded', `Charge ${charge.id} has already been refunded.`);
  if (amount === 0 || amount > remaining)
    throw new ApiError(null, `The refund amount must be between 1 and ${remaining}.`, 400, { param: 'amount' });
  const { currency, payment_intent, customer, payment_method } = charge;
  const refund = account.create(
    'refund',
    {
      status: 'succeeded',
      amount,
      currency: currency ?? 'usd',
      charge: charge.id,
      payment_intent,
      customer,
      payment_method,
    },
    params,
  );
  recordTransaction(account, refund, -amount);
  account.emit('refund.created', refund);
  account.change('charge.refunded', charge, () => {
    charge.amount_refunded += amount;
    charge.refunded = amount === remaining;
  });
  return refund;
}
