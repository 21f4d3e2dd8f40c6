/**
 * Renders Stripe's objects for an API version. The account stores the fields of all versions, and a version omits those
 * that it removed. Stripe adds a new field to the older versions too. docs/services/stripe.md lists the sources.
 */
import type { Json } from '../../../../kernel/canonical-json.ts';
import { type Fields, fieldsOf, textOf } from './params.ts';

/** A date with an optional suffix, such as 2025-03-31.basil. Null is an unknown version, which omits nothing. */
export type ApiVersion = string | null;

/** By type of object and version. A dot selects a nested field. */
const REMOVED_FIELDS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  charge: { '2025-03-31': 'invoice' },
  'checkout.session': { '2025-03-31': 'shipping_details' },
  invoice: {
    '2024-04-10': 'rendering_options',
    '2025-03-31': `application_fee_amount charge discount paid paid_out_of_band payment_intent quote subscription
      subscription_details tax total_tax_amounts transfer_data`,
  },
  // The SDK's types still have `subscription`, but Stripe does not send it.
  line_item: {
    '2025-03-31': `amount_excluding_tax invoice_item plan price proration proration_details subscription
      subscription_item tax_amounts tax_rates type unit_amount_excluding_tax`,
  },
  payment_intent: { '2022-11-15': 'charges', '2025-03-31': 'invoice' },
  plan: { '2025-03-31': 'aggregate_usage' },
  price: { '2025-03-31': 'recurring.aggregate_usage' },
  product: { '2024-04-10': 'features' },
  subscription: { '2025-03-31': 'current_period_end current_period_start discount' },
};
const FIRST_VERSION_WITH_NEW_UI_MODES = '2026-03-25';
const RENAMED_UI_MODES = [
  ['hosted', 'hosted_page'],
  ['embedded', 'embedded_page'],
  ['custom', 'elements'],
] as const;
/** From this version on, a charge has its refunds only if they are expanded. */
const FIRST_VERSION_WITHOUT_REFUNDS = '2022-11-15';

/** Returns a copy in which every nested object has the form of `version`. An event keeps the version of its creation. */
export function renderFor(version: ApiVersion, value: Json, refundsOf: (charge: string) => object): Json {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map((each) => renderFor(version, each, refundsOf));
  const fields = { ...fieldsOf(value) };
  if (fields.object === 'event') return value;
  if (fields.object === 'charge' && !isAtLeast(version, FIRST_VERSION_WITHOUT_REFUNDS))
    fields.refunds ??= fieldsOf(refundsOf(textOf(fields.id)));
  for (const [name, field] of Object.entries(fields))
    fields[name] = name === 'metadata' ? structuredClone(field) : renderFor(version, field, refundsOf);
  for (const [since, paths] of Object.entries(REMOVED_FIELDS[textOf(fields.object)] ?? {}))
    if (isAtLeast(version, since)) for (const path of paths.split(/\s+/)) remove(fields, path);
  const modes = RENAMED_UI_MODES.find((names) => names.some((name) => name === fields.ui_mode));
  if (modes && version !== null) fields.ui_mode = modes[isAtLeast(version, FIRST_VERSION_WITH_NEW_UI_MODES) ? 1 : 0];
  return fields;
}

export function isAtLeast(version: ApiVersion, date: string): boolean {
  return version !== null && version >= date;
}

function remove(fields: Fields, path: string): void {
  const [name = '', nested] = path.split('.');
  if (nested === undefined) delete fields[name];
  else delete fieldsOf(fields[name])[nested];
}
