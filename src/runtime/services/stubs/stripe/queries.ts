/** Retrieves, lists and expands Stripe's objects. */
import type { Json } from '../../../../kernel/canonical-json.ts';
import type { Account, Endpoints } from './account.ts';
import { lineItemsOf } from './checkout.ts';
import { paymentsOf } from './invoices.ts';
import { type Kind, listOf } from './objects.ts';
import { type Fields, fieldsOf, integer, isTrue, itemsOf, textOf, unsupported } from './params.ts';
import { paymentMethod } from './payment-methods.ts';
import { subscriptionsOf } from './subscriptions.ts';

type Filter = (object: Fields, value: Json) => boolean;

const PAGE_SIZE = 10;
/** The filters of each list, besides `created`. */
const COLLECTIONS: Readonly<Partial<Record<Kind, readonly string[]>>> = {
  customer: ['email'],
  payment_method: ['customer', 'type'],
  payment_intent: ['customer', 'status'],
  charge: ['customer', 'payment_intent', 'status', 'transfer_group'],
  refund: ['charge', 'payment_intent', 'status'],
  balance_transaction: ['type', 'source', 'currency'],
  'checkout.session': ['customer', 'payment_intent', 'subscription', 'status'],
  product: ['active', 'ids', 'type'],
  price: ['active', 'currency', 'product', 'type', 'lookup_keys', 'recurring'],
  subscription: ['customer', 'price', 'status', 'collection_method', 'current_period_start', 'current_period_end'],
  subscription_item: ['subscription'],
  invoice: ['customer', 'subscription', 'status', 'collection_method'],
  invoice_payment: ['invoice', 'payment', 'status'],
  'billing_portal.configuration': ['active', 'is_default'],
  event: ['type', 'types'],
};
const isOneOf =
  (name: string): Filter =>
  (object, values) =>
    Object.values(fieldsOf(values)).includes(object[name] ?? null);
/** The filters that do not compare the field of their name. */
const FILTERS: Readonly<Record<string, Filter>> = {
  ids: isOneOf('id'),
  types: isOneOf('type'),
  lookup_keys: isOneOf('lookup_key'),
  price: ({ items }, id) => itemsOf(fieldsOf(items).data).some(({ price }) => fieldsOf(price).id === id),
  status: ({ status, ended_at }, value) =>
    value === 'all' || (value === 'ended' ? Boolean(ended_at) : value === status),
};
/** The fields that a response has only if it expands them. */
const INCLUDABLE: Readonly<Record<string, (account: Account, id: string) => object | null>> = {
  'checkout.session line_items': lineItemsOf,
  'customer subscriptions': (account, id) => listOf(subscriptionsOf(account, id), `/v1/customers/${id}/subscriptions`),
  'charge refunds': (account, id) => account.refundsOf(id),
  'invoice payments': (account, id) => listOf(paymentsOf(account, id), '/v1/invoice_payments'),
  'invoice confirmation_secret': (account, id) => {
    const intent = account.find('payment_intent', account.get('invoice', id).payment_intent);
    return intent ? { type: 'payment_intent', client_secret: intent.client_secret } : null;
  },
};

export const QUERY_ENDPOINTS: Endpoints = Object.fromEntries(
  (Object.keys(COLLECTIONS) as Kind[]).flatMap((kind): [string, Endpoints[string]][] => {
    const url = `/v1/${kind.replace('.', '/')}s`;
    return [
      [`GET ${url}/:id`, (account, _, id) => account.get(kind, id)],
      [`GET ${url}`, (account, params) => list(account, kind, url, params)],
    ];
  }),
);

function list(account: Account, kind: Kind, url: string, params: Fields): Fields {
  const { limit: _, starting_after: cursor, ...filters } = params;
  for (const name of Object.keys(filters))
    if (name !== 'created' && !COLLECTIONS[kind]?.includes(name)) unsupported(`the parameter ${name} of GET ${url}`);
  const hidesCanceled = kind === 'subscription' && !filters.status;
  const all = account.all(kind).map(fieldsOf);
  const found = all
    .slice(all.findIndex(({ id }) => id === cursor) + 1)
    .filter(({ status }) => !(hidesCanceled && status === 'canceled'))
    .filter((object) =>
      Object.entries(filters).every(([name, value]) => FILTERS[name]?.(object, value) ?? matches(object[name], value)),
    );
  const limit = integer(params, 'limit', PAGE_SIZE);
  return { object: 'list', data: found.slice(0, limit), has_more: found.length > limit, url };
}

/** A filter is a value, a range of numbers, or a set of nested filters. */
function matches(field: Json | undefined, filter: Json): boolean {
  if (typeof field === 'boolean') return field === isTrue(filter);
  if (typeof filter !== 'object') return field !== null && textOf(field) === textOf(filter);
  if (typeof field !== 'number')
    return Object.entries(fieldsOf(filter)).every(([name, each]) => matches(fieldsOf(field)[name], each));
  const { gt = -Infinity, gte = -Infinity, lt = Infinity, lte = Infinity } = fieldsOf(filter);
  return field > Number(gt) && field >= Number(gte) && field < Number(lt) && field <= Number(lte);
}

/** Returns a copy in which the ids along the path are replaced by their objects. */
export function expand(account: Account, value: Json, path: readonly string[]): Json {
  const [name, ...rest] = path;
  const fields = fieldsOf(value);
  if (name === undefined || value === null || fields.deleted) return value;
  if (Array.isArray(value)) return value.map((each) => expand(account, each, path));
  const include = INCLUDABLE[`${textOf(fields.object)} ${name}`];
  const field = name in fields ? fields[name] : include?.(account, textOf(fields.id));
  if (field === undefined) unsupported(`the expansion of ${name}`);
  const child = typeof field === 'string' ? referencedObject(account, name, field) : field;
  return { ...fields, [name]: expand(account, child as Json, rest) };
}

function referencedObject(account: Account, name: string, id: string): object {
  if (name.endsWith('payment_method')) return paymentMethod(account, id);
  return (
    account.objects.get(id) ??
    (name in COLLECTIONS ? account.get(name as Kind, id) : unsupported(`the expansion of ${name}`))
  );
}
