/** Stripe's payment intents, with their charges and refunds. Every payment is by card, without authentication. */
import {
  type Account,
  ApiError,
  type Endpoints,
  echo,
  type Fields,
  fieldsOf,
  integer,
  isTrue,
  required,
  type StripeObject,
  textOf,
  unsupported,
  update,
} from './account.ts';

const FIRST_VERSION_WITHOUT_CHARGES = '2022-11-15';
const UNCONFIRMED = ['requires_payment_method', 'requires_confirmation'];
/** Stripe's own wording, which applications show to the customer. */
const DECLINE_MESSAGE = 'Your card was declined.';
const DECLINE = {
  type: 'card_error',
  code: 'card_declined',
  decline_code: 'generic_decline',
  message: DECLINE_MESSAGE,
};
const SHARED_WITH_CHARGE = {
  customer: null,
  description: null,
  payment_method: null,
  receipt_email: null,
  shipping: null,
  transfer_group: null,
};

export const PAYMENT_ENDPOINTS: Endpoints = {
  'POST /v1/payment_intents': (account, params) => {
    const intent = createIntent(account, params);
    return isTrue(params.confirm) ? confirmIntent(account, intent, params) : intent;
  },
  'POST /v1/payment_intents/:id': (account, params, id) => {
    const intent = account.get('payment_intent', id);
    if (params.amount ?? params.currency ?? params.payment_method) requireStatus(intent, UNCONFIRMED);
    const amount = integer(params, 'amount', Number(intent.amount));
    if (params.payment_method) intent.status = 'requires_confirmation';
    return update(intent, { ...params, amount });
  },
  'POST /v1/payment_intents/:id/confirm': (account, params, id) =>
    confirmIntent(account, account.get('payment_intent', id), params),
  'POST /v1/payment_intents/:id/capture': (account, params, id) => {
    const intent = requireStatus(account.get('payment_intent', id), ['requires_capture']);
    const amount = integer(params, 'amount_to_capture', Number(intent.amount));
    if (amount > Number(intent.amount))
      throw new ApiError('amount_too_large', 'The amount exceeds the capturable amount.');
    account.emit(
      'charge.captured',
      Object.assign(account.get('charge', intent.latest_charge), { captured: true, amount_captured: amount }),
    );
    return succeed(account, intent, amount);
  },
  'POST /v1/payment_intents/:id/cancel': (account, params, id) =>
    cancelIntent(account, account.get('payment_intent', id), params),
  'POST /v1/refunds': createRefund,
  'POST /v1/refunds/:id': (account, params, id) =>
    account.emit('refund.updated', update(account.get('refund', id), params)),
};

export function createIntent(account: Account, params: Fields): StripeObject {
  const amount = integer(params, 'amount');
  if (amount === 0) throw new ApiError('parameter_invalid_integer', 'The amount must be at least 1.');
  if (params.customer) account.get('customer', params.customer);
  const intent = account.create('payment_intent', {
    status: params.payment_method ? 'requires_confirmation' : 'requires_payment_method',
    amount,
    currency: textOf(required(params, 'currency')).toLowerCase(),
    ...echo(params, {
      ...SHARED_WITH_CHARGE,
      capture_method: 'automatic',
      confirmation_method: 'automatic',
      payment_method_types: ['card'],
      setup_future_usage: null,
    }),
    amount_capturable: 0,
    amount_received: 0,
    canceled_at: null,
    cancellation_reason: null,
    last_payment_error: null,
    latest_charge: null,
    next_action: null,
    ...((account.apiVersion ?? '') < FIRST_VERSION_WITHOUT_CHARGES && {
      charges: { object: 'list', data: [], has_more: false },
    }),
  });
  intent.client_secret = `${intent.id}_secret_test`;
  return account.emit('payment_intent.created', intent);
}

export function confirmIntent(account: Account, intent: StripeObject, params: Fields): StripeObject {
  requireStatus(intent, UNCONFIRMED);
  const method = textOf(params.payment_method ?? intent.payment_method);
  if (method === '' && (intent.customer ?? params.payment_method_data ?? params.confirmation_token))
    unsupported('a confirmation without payment_method');
  if (method === '')
    throw new ApiError('payment_intent_unexpected_state', 'The PaymentIntent is missing a payment method.');
  if (/threeDSecure|authenticationRequired/.test(method)) unsupported('3D Secure');
  const isPaid = !/declined/i.test(method) && account.context.choose('approved', 'declined') === 'approved';
  const charge = createCharge(
    account,
    update(intent, { ...params, amount: Number(intent.amount), currency: textOf(intent.currency) }),
    isPaid,
    fieldsOf(params.billing_details),
  );
  if (intent.charges) intent.charges = { object: 'list', data: [charge], has_more: false };
  Object.assign(intent, { latest_charge: charge.id, last_payment_error: isPaid ? null : DECLINE });
  if (!isPaid) {
    account.emit(
      'payment_intent.payment_failed',
      Object.assign(intent, { status: 'requires_payment_method', payment_method: null }),
    );
    throw new ApiError(DECLINE.code, DECLINE.message, 402, { ...DECLINE, charge: charge.id, payment_intent: intent });
  }
  if (charge.captured) return succeed(account, intent, Number(intent.amount));
  Object.assign(intent, { status: 'requires_capture', amount_capturable: intent.amount });
  return account.emit('payment_intent.amount_capturable_updated', intent);
}

export function cancelIntent(
  account: Account,
  intent: StripeObject,
  { cancellation_reason = null }: Fields,
): StripeObject {
  requireStatus(intent, [...UNCONFIRMED, 'requires_capture']);
  Object.assign(intent, { status: 'canceled', amount_capturable: 0, canceled_at: account.now, cancellation_reason });
  return account.emit('payment_intent.canceled', intent);
}

function createCharge(account: Account, intent: StripeObject, paid: boolean, billing: Fields): StripeObject {
  const status = paid ? 'succeeded' : 'failed';
  const captured = paid && intent.capture_method !== 'manual';
  const charge = account.create('charge', {
    status,
    ...echo(intent, { amount: 0, currency: null, ...SHARED_WITH_CHARGE }),
    payment_intent: intent.id,
    paid,
    captured,
    amount_captured: captured ? Number(intent.amount) : 0,
    amount_refunded: 0,
    refunded: false,
    failure_code: paid ? null : DECLINE.code,
    failure_message: paid ? null : DECLINE.message,
    billing_details: { address: null, email: intent.receipt_email ?? null, name: null, phone: null, ...billing },
    payment_method_details: { type: 'card', card: { brand: 'visa', last4: '4242' } },
    receipt_url: null,
  });
  return account.emit(`charge.${status}`, charge);
}

function succeed(account: Account, intent: StripeObject, amount: number): StripeObject {
  Object.assign(intent, { status: 'succeeded', amount_capturable: 0, amount_received: amount });
  return account.emit('payment_intent.succeeded', intent);
}

function createRefund(account: Account, params: Fields): StripeObject {
  const id = params.charge ?? account.get('payment_intent', required(params, 'payment_intent')).latest_charge;
  const charge =
    id === null
      ? undefined
      : account.get('charge', id ?? unsupported('a refund of a listed object without latest_charge'));
  if (charge === undefined || charge.captured === false)
    throw new ApiError(null, 'There is no captured charge to refund.');
  const refunded = Number(charge.amount_refunded ?? 0);
  const remaining =
    Number(charge.amount_captured ?? charge.amount ?? unsupported('a refund of a listed charge without amount')) -
    refunded;
  const amount = integer(params, 'amount', remaining);
  if (remaining === 0) throw new ApiError('charge_already_refunded', `Charge ${charge.id} has already been refunded.`);
  if (amount === 0 || amount > remaining)
    throw new ApiError(null, `The refund amount must be between 1 and ${remaining}.`, 400, { param: 'amount' });
  const { currency = null, payment_intent = null } = charge;
  const refund = account.create('refund', {
    status: 'succeeded',
    amount,
    currency,
    charge: charge.id,
    payment_intent,
    ...echo(params, { reason: null }),
  });
  account.emit('refund.created', refund);
  account.emit(
    'charge.refunded',
    Object.assign(charge, { amount_refunded: refunded + amount, refunded: amount === remaining }),
  );
  return refund;
}

function requireStatus(intent: StripeObject, allowed: readonly string[]): StripeObject {
  const status = textOf(intent.status);
  if (allowed.includes(status)) return intent;
  throw new ApiError('payment_intent_unexpected_state', `This PaymentIntent has a status of ${status}.`, 400, {
    payment_intent: intent,
  });
}
