/** The objects and events of a Stripe account. docs/services/stripe.md lists the sources. */
import { isDeepStrictEqual } from 'node:util';
import type { Json } from '../../../../kernel/canonical-json.ts';
import { Inconclusive } from '../../../../kernel/testbed.ts';
import type { StubContext } from '../stub-module.ts';
import {
  DEFAULTS,
  ID_PREFIXES,
  type InvoiceLine,
  type Kind,
  type LineItem,
  type NewFields,
  type Objects,
} from './objects.ts';
import { ApiError, type Fields, fieldsOf, textOf, update } from './params.ts';

/** Handlers by `METHOD /path`. `id` is the segment that matches `:id`. */
export type Endpoints = Readonly<Record<string, (account: Account, params: Fields, id: string) => object>>;

/** The state of a subscription that the API does not show. */
interface Billing {
  /** The lines that its next invoice includes. */
  readonly pendingLines: InvoiceLine[];
  /** The number of period ends and payment retries so far. */
  cycles: number;
  /** The end of the trial for which the reminder was sent. */
  remindedOf?: number;
}

const SEED_EXAMPLES: Partial<Record<Kind, string>> = {
  price: ', unit_amount: 1000, currency: usd',
  subscription: ', customer: cus_1, items: [{ price: price_1 }]',
};

export class Account {
  readonly objects = new Map<string, Fields>();
  /** The line items and creation parameters of each checkout session. */
  readonly carts = new Map<string, { readonly items: LineItem[]; readonly params: Fields }>();
  /** By the id of a payment intent: updates its invoice or session after each attempt. */
  readonly onPayment = new Map<string, () => void>();
  context: StubContext;
  /** The SDKs for Go and Java reject an event of another version than their own. */
  apiVersion: string | null = null;
  idempotencyKey: string | null = null;
  private readonly billing = new Map<string, Billing>();
  private readonly muted = new Set<object>();

  constructor(context: StubContext) {
    this.context = context;
  }

  get now(): number {
    return Math.floor(this.context.now() / 1_000);
  }

  /** `fields` override the writable `params`. They come first, because a report shows only the start of a response. */
  create<Name extends Kind>(kind: Name, fields: NewFields<Name>, params: Fields = {}): Objects[Name] {
    const id = fields.id ?? this.context.id(kind === 'checkout.session' ? 'cs_test' : ID_PREFIXES[kind]);
    const defaults = update(structuredClone(DEFAULTS[kind]), params);
    this.objects.set(
      id,
      fieldsOf({ id, object: kind, ...fields, created: this.now, livemode: false, ...defaults, ...fields }),
    );
    return this.objects.get(id) as unknown as Objects[Name];
  }

  find<Name extends Kind>(kind: Name, id: Json | undefined): Objects[Name] | undefined {
    const object = this.objects.get(textOf(id));
    return object?.object === kind ? (object as unknown as Objects[Name]) : undefined;
  }

  /** A well-formed id that the stub did not issue may exist in the real account, so a 404 could be a false failure. */
  get<Name extends Kind>(kind: Name, id: Json | undefined): Objects[Name] {
    const [name, object] = [textOf(id), this.find(kind, id)];
    if (object !== undefined) return object;
    if (name.startsWith(`${ID_PREFIXES[kind]}_`) && !name.includes('_quorate'))
      throw new Inconclusive(
        'stub/invalid_object',
        `The Stripe stub has no ${kind} ${name}: create it in setup, or give the stub \`objects: [{ id: ${name}${SEED_EXAMPLES[kind] ?? ''} }]\`.`,
      );
    throw new ApiError('resource_missing', `No such ${kind}: '${name}'`, 404);
  }

  /** A deleted customer can only be retrieved. */
  customer(id: Json | undefined): Objects['customer'] {
    const customer = this.get('customer', id);
    if (fieldsOf(customer).deleted) throw new ApiError('resource_missing', `No such customer: '${customer.id}'`, 404);
    return customer;
  }

  /** The newest object is first. */
  all<Name extends Kind>(kind: Name): Objects[Name][] {
    const all = [...this.objects.values()].filter(({ object, deleted }) => object === kind && !deleted);
    return all.reverse() as unknown as Objects[Name][];
  }

  billingOf(subscription: string): Billing {
    const billing = this.billing.get(subscription) ?? { pendingLines: [], cycles: 0 };
    this.billing.set(subscription, billing);
    return billing;
  }

  /** Returns `object`. The event has a copy of its current state. */
  emit<Subject extends object>(type: string, object: Subject, previous?: Fields): Subject {
    if (this.muted.has(object)) return object;
    const event = this.create('event', {
      type,
      data: { object: structuredClone(object), ...(previous && { previous_attributes: previous }) },
      api_version: this.apiVersion,
      request: { id: null, idempotency_key: this.idempotencyKey },
    });
    this.context.webhook({ type, json: fieldsOf(event) });
    return object;
  }

  /** Emits one event with `previous_attributes`, if `mutate` changes the object. */
  change<Subject extends object>(type: string, object: Subject, mutate: () => void): Subject {
    const before = Object.entries(structuredClone(fieldsOf(object)));
    this.withoutEvents(object, mutate);
    const changed = before.filter(([name, value]) => !isDeepStrictEqual(value, fieldsOf(object)[name]));
    return changed.length === 0 ? object : this.emit(type, object, Object.fromEntries(changed));
  }

  /** Applies the writable parameters, and emits the event `KIND.updated`. */
  update<Subject extends { readonly object: Kind }>(object: Subject, params: Fields): Subject {
    return this.change(`${object.object}.updated`, object, () => update(object, params));
  }

  withoutEvents(object: object, mutate: () => void): void {
    const wasMuted = this.muted.has(object);
    this.muted.add(object);
    try {
      mutate();
    } finally {
      if (!wasMuted) this.muted.delete(object);
    }
  }
}
