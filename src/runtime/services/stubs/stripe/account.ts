/** The objects and events of a Stripe account. docs/services/stripe.md lists the sources. */
import { isDeepStrictEqual } from 'node:util';
import type { Json } from '../../../../kernel/canonical-json.ts';
import { Inconclusive } from '../../../../kernel/services/testbed.ts';
import type { StubContext } from '../stub-module.ts';
import {
  DEFAULTS,
  ID_PREFIXES,
  type InvoiceLine,
  type Kind,
  type LineItem,
  listOf,
  type NewFields,
  type Objects,
} from './objects.ts';
import { ApiError, type Fields, fieldsOf, textOf, update } from './params.ts';
import { type ApiVersion, renderFor } from './versions.ts';

/** Handlers by `METHOD /path`. `id` is the segment that matches `:id`. */
export type Endpoints = Readonly<Record<string, (account: Account, params: Fields, id: string) => object>>;

/** The API versions that the test file sets. */
export interface PinnedVersions {
  readonly account?: string | undefined;
  readonly webhook?: string | undefined;
}

/** The line items of a checkout session, and the parameters and API version of its creation. */
interface Cart {
  readonly items: LineItem[];
  readonly params: Fields;
  readonly version: ApiVersion;
}

/** The state of a subscription that the API does not show. */
interface Billing {
  /** The lines that its next invoice includes. */
  readonly pendingLines: InvoiceLine[];
  /** By item id, the amount per period at which the rest of the current period was billed. */
  readonly debits: Map<string, number>;
  /** The number of period ends and payment retries so far. */
  cycles: number;
  /** The end of the trial for which the reminder was sent. */
  remindedOf?: number;
}

const KINDS_WITHOUT_LIVEMODE: readonly Kind[] = ['balance_transaction', 'refund', 'subscription_item'];
const SEED_EXAMPLES: Partial<Record<Kind, string>> = {
  price: ', unit_amount: 1000, currency: usd',
  subscription: ', customer: cus_1, items: [{ price: price_1 }]',
};

export class Account {
  readonly objects = new Map<string, Fields>();
  readonly carts = new Map<string, Cart>();
  /** By the id of a payment intent: updates its invoice or session after each attempt. */
  readonly onPayment = new Map<string, () => void>();
  context: StubContext;
  /** The version of the current call. */
  apiVersion: ApiVersion;
  /** The latest `Stripe-Version` header. */
  latestVersion: ApiVersion = null;
  idempotencyKey: string | null = null;
  private readonly billing = new Map<string, Billing>();
  private readonly muted = new Set<object>();
  private readonly versions: PinnedVersions;

  constructor(context: StubContext, versions: PinnedVersions) {
    this.context = context;
    this.versions = versions;
    this.apiVersion = versions.account ?? null;
  }

  /** By default, events follow the calls, because the SDKs for Go and Java reject an event of another version. */
  private get eventVersion(): ApiVersion {
    return this.versions.webhook ?? this.versions.account ?? this.latestVersion;
  }

  get now(): number {
    return Math.floor(this.context.now() / 1_000);
  }

  /** `fields` override the writable `params`. They come first, because a report shows only the start of a response. */
  create<Name extends Kind>(kind: Name, fields: NewFields<Name>, params: Fields = {}): Objects[Name] {
    const id = fields.id ?? this.context.id(kind === 'checkout.session' ? 'cs_test' : ID_PREFIXES[kind]);
    const defaults = update(structuredClone(DEFAULTS[kind]), params);
    const mode = !KINDS_WITHOUT_LIVEMODE.includes(kind) && { livemode: false };
    this.objects.set(id, fieldsOf({ id, object: kind, ...fields, created: this.now, ...mode, ...defaults, ...fields }));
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
    const billing = this.billing.get(subscription) ?? { pendingLines: [], debits: new Map(), cycles: 0 };
    this.billing.set(subscription, billing);
    return billing;
  }

  refundsOf(id: string): object {
    const refunds = this.all('refund').filter(({ charge }) => charge === id);
    return listOf(refunds, `/v1/charges/${id}/refunds`);
  }

  render(object: unknown, version: ApiVersion): Fields {
    return fieldsOf(renderFor(version, fieldsOf(object), (id) => this.refundsOf(id)));
  }

  /** Returns `object`. The event has a copy of its current state. */
  emit<Subject extends object>(type: string, object: Subject, previous?: Fields): Subject {
    if (this.muted.has(object)) return object;
    this.publish(type, {
      object: this.render(object, this.eventVersion),
      ...(previous && { previous_attributes: previous }),
    });
    return object;
  }

  /** Sends an event with exactly this data, and returns its object. */
  publish(type: string, data: { readonly object: Fields }): Fields {
    const event = this.create('event', {
      type,
      data,
      api_version: this.eventVersion,
      request: { id: null, idempotency_key: this.idempotencyKey },
    });
    this.context.webhook({ type, json: fieldsOf(event) });
    return data.object;
  }

  /** Emits one event with `previous_attributes`, if `mutate` changes the object. */
  change<Subject extends object>(type: string, object: Subject, mutate: () => void): Subject {
    const before = Object.entries(this.render(object, this.eventVersion));
    this.withoutEvents(object, mutate);
    const after = this.render(object, this.eventVersion);
    const changed = before.filter(([name, value]) => !isDeepStrictEqual(value, after[name]));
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
