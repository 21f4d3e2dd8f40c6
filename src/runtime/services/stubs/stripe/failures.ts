/** Stripe's responses under a fault. Its SDKs take an `error` that is a string for an OAuth error. */
import { errorResponse, render } from '../messages.ts';

const error = { type: 'api_error', message: 'injected by quorate' };

export const STRIPE_FAILURES = {
  unavailable: errorResponse(503, error),
  badGateway: errorResponse(502, error),
  /** A retry would only replay this response, so Stripe advises against one. */
  saved: render({ status: 500, headers: { 'stripe-should-retry': 'false' }, json: { error } }),
  keyInUse: errorResponse(409, {
    type: 'invalid_request_error',
    code: 'idempotency_key_in_use',
    message: 'There is currently another in-progress request using this Idempotent Key.',
  }),
};
