/** The built-in Stripe stub: routes each call to its endpoint. */
import qs from 'qs';
import type { Json } from '../../../../kernel/canonical-json.ts';
import type { CannedResponse } from '../../../../kernel/services/testbed.ts';
import type { StubHandler, StubRequest } from '../stub-module.ts';
import { Account, type Endpoints, type PinnedVersions } from './account.ts';
import { CHARGE_ENDPOINTS } from './charges.ts';
import { CHECKOUT_ENDPOINTS } from './checkout.ts';
import { CUSTOMER_ENDPOINTS } from './customers.ts';
import { INVOICE_ENDPOINTS } from './invoices.ts';
import { ApiError, type Fields, fieldsOf, required, textOf, unsupported } from './params.ts';
import { PAYMENT_METHOD_ENDPOINTS } from './payment-methods.ts';
import { PAYMENT_ENDPOINTS } from './payments.ts';
import { PRODUCT_ENDPOINTS } from './products.ts';
import { expand, QUERY_ENDPOINTS } from './queries.ts';
import { renew } from './renewals.ts';
import { addSeeds, type Seed } from './seeds.ts';
import { SUBSCRIPTION_UPDATE_ENDPOINTS } from './subscription-updates.ts';
import { SUBSCRIPTION_ENDPOINTS } from './subscriptions.ts';

const ENDPOINTS: Endpoints = {
  ...QUERY_ENDPOINTS,
  ...CHARGE_ENDPOINTS,
  ...CHECKOUT_ENDPOINTS,
  ...CUSTOMER_ENDPOINTS,
  ...INVOICE_ENDPOINTS,
  ...PAYMENT_ENDPOINTS,
  ...PAYMENT_METHOD_ENDPOINTS,
  ...PRODUCT_ENDPOINTS,
  ...SUBSCRIPTION_ENDPOINTS,
  ...SUBSCRIPTION_UPDATE_ENDPOINTS,
  'POST /test/events': (account, params) =>
    account.publish(textOf(required(params, 'type')), { object: fieldsOf(params.object) }),
};
/** The excluded words are endpoints that the stub lacks, not ids. */
const ID = '(?!(?:search|upcoming|create_preview)\\b)([^/]+)';
const ROUTES = Object.entries(ENDPOINTS).map(([route, handle]) => ({
  pattern: new RegExp(`^${route.replace('*', '[^/]+').replace(':id', ID)}$`),
  handle,
}));

export function createStripe(seeds: readonly Seed[] = [], versions: PinnedVersions = {}): StubHandler {
  let account: Account | undefined;
  return (request, context) => {
    const requested = request.headers['stripe-version'] || undefined;
    if (requested !== undefined && !/^\d{4}-\d\d-\d\d\b/.test(requested))
      return { ...new ApiError(null, `Invalid Stripe API version: ${requested}`).response, idempotent: false };
    if (account === undefined) {
      account = new Account(context, versions);
      addSeeds(account, seeds);
    }
    account.context = context;
    account.latestVersion = requested ?? account.latestVersion;
    account.apiVersion = requested ?? versions.account ?? null;
    const response = dispatch(account, request);
    return response.json === undefined
      ? response
      : { ...response, json: account.render(response.json, account.apiVersion) };
  };
}

function dispatch(account: Account, request: StubRequest): CannedResponse {
  const { method, path, headers } = request;
  const call = `${method} ${path}`;
  account.idempotencyKey = headers['idempotency-key'] ?? null;
  const { expand: paths, ...params } = paramsOf(request);
  try {
    if (call === 'POST /test/renew') return renew(account, params);
    const { pattern, handle } = ROUTES.find((route) => route.pattern.test(call)) ?? unsupported(call);
    let json: Json = fieldsOf(handle(account, params, pattern.exec(call)?.[1] ?? ''));
    for (const each of Object.values(fieldsOf(paths))) json = expand(account, json, textOf(each).split('.'));
    return { json };
  } catch (error) {
    if (error instanceof ApiError) return error.response;
    throw error;
  } finally {
    account.idempotencyKey = null;
  }
}

function paramsOf({ query, headers, body, text }: StubRequest): Fields {
  const isJson = headers['content-type']?.includes('json');
  return {
    ...qs.parse(query),
    ...(isJson ? fieldsOf(body) : qs.parse(text, { depth: 10, parameterLimit: Infinity })),
  } as Fields;
}
