/** Stripe's products and prices, and the billing periods of a recurring price. */
import { Inconclusive } from '../../../../kernel/services/testbed.ts';
import type { Account, Endpoints } from './account.ts';
import { nulls, type Objects, type Plan, type Price } from './objects.ts';
import {
  ApiError,
  currencyOf,
  type Fields,
  fieldsOf,
  integer,
  rejectUnsupported,
  required,
  textOf,
  unsupported,
} from './params.ts';

export const DAY_SECONDS = 86_400;
const INTERVALS = ['day', 'week', 'month', 'year'] as const;

export const PRODUCT_ENDPOINTS: Endpoints = {
  'POST /v1/products': (account, params) => {
    required(params, 'name');
    if (account.objects.has(textOf(params.id)))
      throw new ApiError('resource_already_exists', 'Product already exists.');
    const product = createProduct(account, params);
    const price = params.default_price_data
      ? createPrice(account, { ...fieldsOf(params.default_price_data), product: product.id })
      : undefined;
    product.default_price = price?.id ?? null;
    account.emit('product.created', product);
    if (price) account.emit('price.created', price);
    return product;
  },
  'POST /v1/products/:id': (account, params, id) => account.update(account.get('product', id), params),
  'POST /v1/prices': (account, params) => {
    rejectUnsupported(params, ['tiers', 'transform_quantity', 'custom_unit_amount', 'transfer_lookup_key'], 'a price');
    if (!params.product_data) account.get('product', required(params, 'product'));
    const price = createPrice(account, params);
    if (params.product_data) account.emit('product.created', account.get('product', price.product));
    return account.emit('price.created', price);
  },
  'POST /v1/prices/:id': (account, params, id) => account.update(account.get('price', id), params),
};

export function createProduct(account: Account, params: Fields): Objects['product'] {
  const id = textOf(params.id);
  return account.create('product', { ...(id && { id }), name: textOf(params.name), updated: account.now }, params);
}

function createPrice(account: Account, params: Fields): Price {
  const amount = params.unit_amount_decimal
    ? Math.round(Number(params.unit_amount_decimal))
    : integer(params, 'unit_amount');
  const fields = {
    unit_amount: amount,
    unit_amount_decimal: String(amount),
    currency: currencyOf(params),
    ...recurrenceOf(params),
  };
  const product = textOf(params.product) || createProduct(account, fieldsOf(params.product_data)).id;
  return account.create('price', { ...fields, product }, params);
}

export function recurrenceOf(params: Fields): Pick<Price, 'type' | 'recurring'> {
  if (!params.recurring) return { type: 'one_time', recurring: null };
  const fields = fieldsOf(params.recurring);
  const interval = INTERVALS.find((each) => each === fields.interval);
  const count = integer(fields, 'interval_count', 1);
  if (interval === undefined || count === 0)
    throw new ApiError(
      'parameter_invalid',
      `Invalid recurring[interval]: must be at least one ${INTERVALS.join(', ')}.`,
    );
  return {
    type: 'recurring',
    recurring: {
      interval,
      interval_count: count,
      ...nulls('aggregate_usage meter'),
      trial_period_days: fields.trial_period_days ? integer(fields, 'trial_period_days') : null,
      usage_type: fields.usage_type === 'metered' ? 'metered' : 'licensed',
    },
  };
}

/** Stripe archives an inline price at once. */
export function priceOf(account: Account, item: Fields): Price {
  const id = item.price ?? item.plan;
  return id
    ? account.get('price', id)
    : createPrice(account, { ...fieldsOf(required(item, 'price_data')), active: false });
}

export function amountOf({ price, quantity = 1 }: { readonly price: Price; readonly quantity?: number }): number {
  return quantity * (price.unit_amount ?? unsupported('a listed price without unit_amount'));
}

export function planOf(price: Price): Plan {
  const { id, active, billing_scheme, created, currency, livemode, metadata, nickname, product, recurring } = price;
  if (recurring === null)
    throw new Inconclusive(
      'stub/invalid_object',
      `A subscription needs a recurring price: give ${id} \`recurring: { interval: month }\`.`,
    );
  if (recurring.usage_type === 'metered') unsupported('a subscription with a metered price');
  return {
    id,
    object: 'plan',
    amount: price.unit_amount,
    amount_decimal: price.unit_amount_decimal,
    ...recurring,
    active,
    billing_scheme,
    created,
    currency,
    livemode,
    metadata,
    nickname,
    product,
    ...nulls('tiers_mode transform_usage'),
  };
}

/** The first billing date after `start`. A month without the anchor's day is billed on its last day. */
export function periodEnd({ interval, interval_count }: Plan, anchor: number, start: number): number {
  let end = anchor;
  for (let count = interval_count; end <= start; count += interval_count)
    end =
      interval === 'day' || interval === 'week'
        ? anchor + count * (interval === 'week' ? 7 : 1) * DAY_SECONDS
        : addMonths(anchor, count * (interval === 'year' ? 12 : 1));
  return end;
}

function addMonths(seconds: number, months: number): number {
  const date = new Date(1_000 * seconds);
  const day = date.getUTCDate();
  date.setUTCMonth(date.getUTCMonth() + months);
  if (date.getUTCDate() !== day) date.setUTCDate(0);
  return date.getTime() / 1_000;
}
