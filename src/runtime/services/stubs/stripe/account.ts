/** The objects and events of a Stripe account, and the errors of its API. docs/test/stripe.md lists the sources. */
import type { Json } from '../../../../kernel/canonical-json.ts';
import { type CannedResponse, Inconclusive } from '../../../../kernel/testbed.ts';
import type { StubContext } from '../stub-module.ts';

export type Fields = Record<string, Json>;
export type StripeObject = Fields & { id: string };
/** Handlers by `METHOD /path`. `id` is the segment that matches `:id`. */
export type Endpoints = Readonly<Record<string, (account: Account, params: Fields, id: string) => Fields>>;

export const ID_PREFIXES = {
  customer: 'cus',
  payment_intent: 'pi',
  charge: 'ch',
  refund: 're',
  'checkout.session': 'cs',
  price: 'price',
  product: 'prod',
  event: 'evt',
};
export type Kind = keyof typeof ID_PREFIXES;

export class ApiError extends Error {
  readonly response: CannedResponse;

  /** Stripe saves no result for the idempotency key if the parameters fail validation. */
  constructor(code: string | null, message: string, status = 400, details: Fields = {}) {
    super(message);
    const error = { type: 'invalid_request_error', code, message, ...details };
    this.response = { status, json: { error }, idempotent: !code?.startsWith('parameter_') };
  }
}

export class Account {
  readonly objects = new Map<string, StripeObject>();
  /** The fields that a response has only on request, by the id of their object. */
  readonly hidden = new Map<string, Fields>();
  context: StubContext;
  /** The SDKs for Go and Java reject an event of another version than their own. */
  apiVersion: string | null = null;
  idempotencyKey: string | null = null;

  constructor(context: StubContext, seeds: readonly StripeObject[]) {
    this.context = context;
    for (const seed of structuredClone(seeds)) {
      const object = Object.entries(ID_PREFIXES).find(([, prefix]) => seed.id.startsWith(`${prefix}_`))?.[0] ?? null;
      this.objects.set(seed.id, { object, metadata: {}, ...seed });
    }
  }

  get now(): number {
    return Math.floor(this.context.now() / 1_000);
  }

  create(kind: Kind, fields: Fields): StripeObject {
    const id = this.context.id(kind === 'checkout.session' ? 'cs_test' : ID_PREFIXES[kind]);
    const object = { id, object: kind, ...structuredClone(fields), created: this.now, livemode: false };
    this.objects.set(id, object);
    return object;
  }

  /** A well-formed id that the stub did not issue may exist in the real account, so a 404 could be a false failure. */
  get(kind: Kind, id: Json | undefined): StripeObject {
    const name = textOf(id);
    const object = this.objects.get(name);
    if (object?.object === kind) return object;
    if (name.startsWith(`${ID_PREFIXES[kind]}_`) && !name.includes('_quorate'))
      throw new Inconclusive(
        `The Stripe stub has no ${kind} ${name}: create it in setup, or give the stub \`objects: [{ id: ${name}${kind === 'price' ? ', unit_amount: 1000, currency: usd' : ''} }]\`.`,
      );
    throw new ApiError('resource_missing', `No such ${kind}: '${name}'`, 404);
  }

  /** The newest object is first. */
  all(kind: Kind): StripeObject[] {
    return [...this.objects.values()].filter(({ object, deleted }) => object === kind && !deleted).reverse();
  }

  /** Returns `object`. The event has a copy of its current state. */
  emit<Subject extends Fields>(type: string, object: Subject): Subject {
    const request = { id: null, idempotency_key: this.idempotencyKey };
    const json = this.create('event', {
      type,
      data: { object },
      api_version: this.apiVersion,
      pending_webhooks: 1,
      request,
    });
    this.context.webhook({ type, json });
    return object;
  }
}

export function unsupported(feature: string): never {
  throw new Inconclusive(
    `The Stripe stub does not implement ${feature}: answer that call in the stub's \`routes\` or \`module\`.`,
  );
}

export function required(params: Fields, name: string): Json {
  const value = params[name] ?? '';
  if (value === '') throw new ApiError('parameter_missing', `Missing required param: ${name}.`, 400, { param: name });
  return value;
}

export function integer(params: Fields, name: string, fallback?: number): number {
  if (params[name] === undefined && fallback !== undefined) return fallback;
  const text = textOf(required(params, name));
  if (!/^\d+$/.test(text))
    throw new ApiError('parameter_invalid_integer', `Invalid integer: ${text}`, 400, { param: name });
  return Number(text);
}

/** Copies the parameters that `defaults` names. Metadata is merged, and an empty value removes its key. */
export function echo(params: Fields, defaults: Fields): Fields {
  const entries = Object.entries({ ...fieldsOf(defaults.metadata), ...fieldsOf(params.metadata) });
  return {
    ...Object.fromEntries(
      Object.entries(defaults).map(([name, value]) => [name, params[name] === '' ? null : (params[name] ?? value)]),
    ),
    metadata: params.metadata === '' ? {} : Object.fromEntries(entries.filter(([, value]) => value !== '')),
  };
}

export function update(object: StripeObject, params: Fields): StripeObject {
  return Object.assign(object, echo(params, object));
}

export function fieldsOf(value: Json | undefined): Fields {
  return typeof value === 'object' && value !== null ? (value as Fields) : {};
}

export function textOf(value: Json | undefined): string {
  return typeof value === 'object' ? '' : String(value ?? '');
}

/** The Python SDK has sent `True`. */
export function isTrue(value: Json | undefined): boolean {
  return textOf(value).toLowerCase() === 'true';
}
