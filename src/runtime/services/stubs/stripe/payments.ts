/** Stripe's payment intents. A payment succeeds, is declined, requires authentication, or settles later. */
import type { Account, Endpoints } from './account.ts';
import {
  approveCharge,
  captureCharge,
  cardError,
  createCharge,
  DECLINED,
  type Decline,
  declineCharge,
  positiveAmount,
} from './charges.ts';
import { type Charge, type Intent, listOf, type PaymentMethod } from './objects.ts';
import { ApiError, currencyOf, type Fields, fieldsOf, integer, isTrue, textOf, unsupported, update } from './params.ts';
import { chooseOutcome, DEBIT_TYPES, type Outcome, paymentMethod, TEST_CARD } from './payment-methods.ts';

export interface Payment {
  readonly method: PaymentMethod;
  readonly outcome: Outcome;
}

export const UNCONFIRMED: readonly string[] = ['requires_payment_method', 'requires_confirmation', 'requires_action'];
/** A real debit takes days. This one settles before the quiet minute that ends a passing schedule. */
const SETTLEMENT_MS = 30_000;
const NOT_AUTHENTICATED: Decline = {
  ...DECLINED,
  code: 'authentication_required',
  decline_code: 'authentication_required',
};
const DEBIT_FAILED: Decline = {
  ...DECLINED,
  code: 'insufficient_funds',
  decline_code: 'insufficient_funds',
  message: 'The account has insufficient funds.',
};

export const PAYMENT_ENDPOINTS: Endpoints = {
  'POST /v1/payment_intents': (account, params) => {
    const intent = createIntent(account, params);
    return isTrue(params.confirm) ? confirmIntent(account, intent, params) : intent;
  },
  'POST /v1/payment_intents/:id': (account, params, id) => {
    const intent = account.get('payment_intent', id);
    if (params.amount ?? params.currency ?? params.payment_method) requireStatus(intent, UNCONFIRMED);
    if (params.amount !== undefined) intent.amount = positiveAmount(params);
    if (params.currency) intent.currency = currencyOf(params);
    if (params.payment_method) intent.status = 'requires_confirmation';
    return update(intent, params);
  },
  'POST /v1/payment_intents/:id/confirm': (account, params, id) =>
    confirmIntent(account, account.get('payment_intent', id), params),
  'POST /v1/payment_intents/:id/capture': (account, params, id) => {
    const intent = requireStatus(account.get('payment_intent', id), ['requires_capture']);
    const amount = integer(params, 'amount_to_capture', intent.amount);
    captureCharge(account, account.get('charge', intent.latest_charge), amount);
    return succeed(account, intent, amount);
  },
  'POST /v1/payment_intents/:id/cancel': (account, params, id) =>
    cancelIntent(account, account.get('payment_intent', id), params),
};

export function createIntent(account: Account, params: Fields): Intent {
  const amount = positiveAmount(params);
  if (params.customer) account.get('customer', params.customer);
  const intent = account.create(
    'payment_intent',
    {
      status: params.payment_method ? 'requires_confirmation' : 'requires_payment_method',
      amount,
      currency: currencyOf(params),
      latest_charge: null,
      invoice: textOf(params.invoice) || null,
    },
    params,
  );
  intent.charges = listOf([], '/v1/charges');
  intent.payment_method_types = intent.allowed_payment_method_types ?? intent.payment_method_types;
  intent.client_secret = `${intent.id}_secret_test`;
  return account.emit('payment_intent.created', intent);
}

function confirmIntent(account: Account, intent: Intent, params: Fields): Intent {
  requireStatus(intent, UNCONFIRMED);
  const id = textOf(params.payment_method ?? intent.payment_method);
  if (id === '' && (intent.customer ?? params.payment_method_data ?? params.confirmation_token))
    unsupported('a confirmation without payment_method');
  if (id === '')
    throw new ApiError('payment_intent_unexpected_state', 'The PaymentIntent is missing a payment method.');
  const method = paymentMethod(account, id, defaultType(intent.payment_method_types));
  const canRequireAction =
    method.type === 'card' && canAuthenticate(params) && (Boolean(params.return_url) || isTrue(params.use_stripe_sdk));
  attemptPayment(account, intent, { method, outcome: chooseOutcome(account, id, canRequireAction) }, params);
  return throwIfDeclined(intent);
}

/** The customer selects one of the offered types in the browser, and completes any authentication there. */
export function customerPayment(account: Account, types: readonly string[], entered: string): Payment {
  const [type, debit] = [defaultType(types), types.find((each) => DEBIT_TYPES.includes(each))];
  const method = paymentMethod(account, entered || (type === 'card' ? TEST_CARD : `pm_${type}`), type);
  if (entered || debit === undefined || debit === type)
    return { method, outcome: chooseOutcome(account, method.id, false) === 'declined' ? 'declined' : 'approved' };
  const outcome = account.context.choose('approved', 'declined', 'debit_approved', 'debit_declined');
  if (outcome === 'approved' || outcome === 'declined') return { method, outcome };
  return {
    method: paymentMethod(account, `pm_${debit}`, debit),
    outcome: outcome === 'debit_approved' ? 'approved' : 'declined',
  };
}

/** A second payment succeeds without a charge, as in a second browser tab. */
export function payIntent(account: Account, intent: Intent, entered: Fields): Intent {
  if (['succeeded', 'requires_capture', 'processing'].includes(intent.status)) return intent;
  requireStatus(intent, UNCONFIRMED);
  const isAuthenticating = intent.status === 'requires_action';
  if (isAuthenticating && intent.confirmation_method === 'manual')
    unsupported('authentication with confirmation_method=manual');
  const method = textOf(entered.payment_method ?? (isAuthenticating ? intent.payment_method : ''));
  attemptPayment(account, intent, customerPayment(account, intent.payment_method_types, method), entered);
  return throwIfDeclined(intent);
}

export function attemptPayment(
  account: Account,
  intent: Intent,
  { method, outcome }: Payment,
  params: Fields = {},
): void {
  update(intent, { ...params, payment_method: method.id });
  intent.last_payment_error = null;
  intent.next_action = null;
  if (outcome === 'requires_action' && canAuthenticate(params)) {
    requireAction(account, intent, textOf(params.return_url));
    return;
  }
  const charge = createCharge(account, { ...fieldsOf(intent), billing_details: params.billing_details ?? {} }, method);
  charge.payment_intent = intent.id;
  charge.invoice = intent.invoice;
  intent.latest_charge = charge.id;
  if (intent.charges) intent.charges = listOf([charge], intent.charges.url);
  if (DEBIT_TYPES.includes(method.type)) {
    intent.status = 'processing';
    account.emit('charge.pending', charge);
    account.emit('payment_intent.processing', intent);
    account.context.after(SETTLEMENT_MS, () =>
      settle(account, intent, charge, outcome === 'approved' ? undefined : DEBIT_FAILED),
    );
  } else
    settle(
      account,
      intent,
      charge,
      { approved: undefined, declined: DECLINED, requires_action: NOT_AUTHENTICATED }[outcome],
    );
}

export function throwIfDeclined(intent: Intent): Intent {
  if (intent.last_payment_error === null) return intent;
  throw cardError(DECLINED, { ...intent.last_payment_error, payment_intent: intent });
}

export function cancelIntent(account: Account, intent: Intent, { cancellation_reason = null }: Fields): Intent {
  requireStatus(intent, [...UNCONFIRMED, 'requires_capture']);
  Object.assign(intent, {
    status: 'canceled',
    amount_capturable: 0,
    canceled_at: account.now,
    cancellation_reason,
    next_action: null,
  });
  return account.emit('payment_intent.canceled', intent);
}

/** A card stands for every type that is not a bank debit. */
function defaultType(types: readonly string[]): string {
  return types.every((type) => DEBIT_TYPES.includes(type)) ? (types[0] ?? 'card') : 'card';
}

/** `off_session` also accepts `one_off` and `recurring`. */
function canAuthenticate({ off_session = false, error_on_requires_action }: Fields): boolean {
  return textOf(off_session).toLowerCase() === 'false' && !isTrue(error_on_requires_action);
}

function requireAction(account: Account, intent: Intent, returnUrl: string): void {
  const url = `https://hooks.stripe.com/3d_secure/${intent.id}`;
  intent.status = 'requires_action';
  intent.next_action = returnUrl
    ? { type: 'redirect_to_url', redirect_to_url: { url, return_url: returnUrl } }
    : { type: 'use_stripe_sdk', use_stripe_sdk: {} };
  account.emit('payment_intent.requires_action', intent);
  account.onPayment.get(intent.id)?.();
}

function settle(account: Account, intent: Intent, charge: Charge, decline: Decline | undefined): void {
  if (decline !== undefined) {
    declineCharge(account, charge, decline);
    intent.status = 'requires_payment_method';
    intent.payment_method = null;
    intent.last_payment_error = { ...decline, charge: charge.id };
    account.emit('payment_intent.payment_failed', intent);
  } else if (approveCharge(account, charge, intent.capture_method !== 'manual').captured)
    succeed(account, intent, intent.amount);
  else {
    intent.status = 'requires_capture';
    intent.amount_capturable = intent.amount;
    account.emit('payment_intent.amount_capturable_updated', intent);
  }
  account.onPayment.get(intent.id)?.();
}

function succeed(account: Account, intent: Intent, amount: number): Intent {
  Object.assign(intent, { status: 'succeeded', amount_capturable: 0, amount_received: amount });
  return account.emit('payment_intent.succeeded', intent);
}

function requireStatus(intent: Intent, allowed: readonly string[]): Intent {
  if (allowed.includes(intent.status)) return intent;
  throw new ApiError('payment_intent_unexpected_state', `This PaymentIntent has a status of ${intent.status}.`, 400, {
    payment_intent: intent,
  });
}
