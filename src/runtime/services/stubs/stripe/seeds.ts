/** Completes the objects that a test file lists, and adds them to the account without events. */
import { Inconclusive } from '../../../../kernel/services/testbed.ts';
import type { Account } from './account.ts';
import { DEFAULTS, ID_PREFIXES, type Kind } from './objects.ts';
import { ApiError, type Fields, fieldsOf, textOf } from './params.ts';
import { paymentMethod, TEST_CARD } from './payment-methods.ts';
import { createProduct, recurrenceOf } from './products.ts';
import { createSubscription, readItems } from './subscriptions.ts';

export type Seed = Fields & { readonly id: string };

const KINDS = Object.keys(ID_PREFIXES) as Kind[];

export function addSeeds(account: Account, seeds: readonly Seed[]): void {
  // A subscription refers to its prices, so it is added last.
  for (const seed of structuredClone(seeds).toSorted((a, b) => Number(hasItems(a)) - Number(hasItems(b)))) {
    try {
      account.objects.set(seed.id, fieldsOf(complete(account, seed)));
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      throw new Inconclusive(
        'stub/invalid_object',
        `The Stripe stub cannot create ${seed.id} (${error.message}): correct it in \`objects\`.`,
      );
    }
  }
}

function hasItems(seed: Seed): boolean {
  return Array.isArray(seed.items);
}

function complete(account: Account, seed: Seed): object {
  const { id } = seed;
  const kind = KINDS.find((each) => (seed.object ? each === seed.object : id.startsWith(`${ID_PREFIXES[each]}_`)));
  const common = {
    id,
    object: kind ?? null,
    created: account.now,
    livemode: false,
    metadata: {},
    ...(kind && structuredClone(DEFAULTS[kind])),
  };
  if (kind === 'product') return { ...createProduct(account, { id, name: id }), ...seed };
  if (kind === 'payment_method') return { ...paymentMethod(account, id, textOf(seed.type ?? 'card')), ...seed };
  if (kind === 'invoice') return { ...common, ...subscriptionLinks(seed), ...seed };
  if (kind === 'price') {
    const product = seed.product ?? createProduct(account, { id: `prod_${id}`, name: id }).id;
    return {
      ...common,
      currency: 'usd',
      product,
      unit_amount: null,
      unit_amount_decimal: textOf(seed.unit_amount) || null,
      ...seed,
      ...recurrenceOf(seed),
    };
  }
  if (kind !== 'subscription' || !hasItems(seed)) return { ...common, ...seed };
  const subscription = createSubscription(
    account,
    { default_payment_method: TEST_CARD, ...seed },
    readItems(account, seed),
  );
  return { ...subscription, status: seed.status ?? (subscription.trial_end === null ? 'active' : 'trialing') };
}

/** A listed invoice names its subscription in the form of one API version, and gets that of the other too. */
function subscriptionLinks(invoice: Seed): Fields {
  const given = fieldsOf(invoice.subscription_details ?? fieldsOf(invoice.parent).subscription_details);
  const subscription = invoice.subscription ?? given.subscription ?? null;
  const details = subscription && { metadata: {}, ...given, subscription };
  return {
    subscription,
    subscription_details: details,
    parent: details && { type: 'subscription_details', subscription_details: details, quote_details: null },
  };
}
