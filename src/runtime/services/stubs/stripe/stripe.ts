/** The built-in Stripe stub: routing, parameters, lists and expansion. */
import qs from 'qs';
import type { Json } from '../../../../kernel/canonical-json.ts';
import type { StubHandler, StubRequest } from '../stub-module.ts';
import {
  Account,
  ApiError,
  type Endpoints,
  type Fields,
  fieldsOf,
  integer,
  type Kind,
  required,
  type StripeObject,
  textOf,
  unsupported,
} from './account.ts';
import { CHECKOUT_ENDPOINTS } from './checkout.ts';
import { PAYMENT_ENDPOINTS } from './payments.ts';

const COLLECTIONS: Readonly<Record<string, Kind>> = {
  '/v1/customers': 'customer',
  '/v1/payment_intents': 'payment_intent',
  '/v1/charges': 'charge',
  '/v1/refunds': 'refund',
  '/v1/checkout/sessions': 'checkout.session',
  '/v1/events': 'event',
};
const FILTERS = ['email', 'customer', 'payment_intent', 'charge', 'status', 'type'];
const PAGE_SIZE = 10;

const ENDPOINTS: Endpoints = {
  ...PAYMENT_ENDPOINTS,
  ...CHECKOUT_ENDPOINTS,
  ...Object.fromEntries(Object.entries(COLLECTIONS).flatMap(([url, kind]) => Object.entries(readEndpoints(url, kind)))),
  'GET /v1/prices/:id': (account, _, id) => account.get('price', id),
  'GET /v1/products/:id': (account, _, id) => account.get('product', id),
  'POST /test/events': (account, params) => account.emit(textOf(required(params, 'type')), fieldsOf(params.object)),
};
const ROUTES = Object.entries(ENDPOINTS).map(([route, handle]) => ({
  pattern: new RegExp(`^${route.replace(':id', '(?!search$)([^/]+)')}$`),
  handle,
}));

export function createStripe(seeds: readonly StripeObject[] = []): StubHandler {
  let account: Account | undefined;
  return (request, context) => {
    const { method, path, headers } = request;
    const call = `${method} ${path}`;
    const { pattern, handle } = ROUTES.find((route) => route.pattern.test(call)) ?? unsupported(call);
    account ??= new Account(context, seeds);
    account.context = context;
    account.apiVersion = headers['stripe-version'] ?? account.apiVersion;
    account.idempotencyKey = headers['idempotency-key'] ?? null;
    const { expand: paths, ...params } = paramsOf(request);
    try {
      let json: Json = handle(account, params, pattern.exec(call)?.[1] ?? '');
      for (const each of Object.values(fieldsOf(paths))) json = expand(account, json, textOf(each).split('.'));
      return { json };
    } catch (error) {
      if (error instanceof ApiError) return error.response;
      throw error;
    } finally {
      account.idempotencyKey = null;
    }
  };
}

function paramsOf({ query, headers, body, text }: StubRequest): Fields {
  if (headers['content-type']?.includes('json')) return fieldsOf(body);
  return { ...qs.parse(query), ...qs.parse(text, { depth: 10, parameterLimit: Infinity }) } as Fields;
}

function readEndpoints(url: string, kind: Kind): Endpoints {
  return {
    [`GET ${url}/:id`]: (account, _, id) => account.get(kind, id),
    [`GET ${url}`]: (account, params) => {
      const { limit: _, starting_after: cursor, ...filters } = params;
      for (const name of Object.keys(filters))
        if (!FILTERS.includes(name)) unsupported(`the parameter ${name} of GET ${url}`);
      const all = account.all(kind);
      const matches = all
        .slice(all.findIndex(({ id }) => id === cursor) + 1)
        .filter((object) => Object.entries(filters).every(([name, value]) => object[name] === value));
      const limit = integer(params, 'limit', PAGE_SIZE);
      return { object: 'list', data: matches.slice(0, limit), has_more: matches.length > limit, url };
    },
  };
}

/** Returns a copy in which the ids along the path are replaced by their objects. */
function expand(account: Account, value: Json, path: readonly string[]): Json {
  const [name, ...rest] = path;
  if (name === undefined || value === null) return value;
  if (Array.isArray(value)) return value.map((each) => expand(account, each, path));
  const fields = fieldsOf(value);
  const field = { ...account.hidden.get(textOf(fields.id)), ...fields }[name];
  const child = typeof field === 'string' ? account.objects.get(field) : field;
  return {
    ...fields,
    [name]: child === undefined ? unsupported(`the expansion of ${name}`) : expand(account, child, rest),
  };
}
