/**
 * The types and defaults of Stripe's objects. The types come from the official SDK, so the compiler rejects an object
 * without a required field. The build erases the import.
 */
import type Stripe from 'stripe';

/** The JSON form of an SDK type: a decimal is a string, and an expandable field is an id. */
export type Wire<Value> = string extends Value ? Extract<Value, string | null> : WireValue<Value>;
type WireValue<Value> = Value extends Stripe.Decimal
  ? string
  : Value extends object
    ? { [Name in keyof Value]: Wire<Value[Name]> }
    : Value;

// The added fields belong to older API versions. versions.ts omits them for the newer ones.
export type Customer = Wire<Stripe.Customer>;
export type Price = Wire<Stripe.Price>;
export type Plan = Wire<Stripe.Plan>;
export type PaymentMethod = Wire<Stripe.PaymentMethod>;
export type Charge = Wire<Stripe.Charge> & { invoice: string | null };
export type Intent = Wire<Stripe.PaymentIntent> & { invoice: string | null; charges?: List<Charge> };
export type Session = Wire<Stripe.Checkout.Session>;
export type LineItem = Wire<Stripe.LineItem> & { price: Price; quantity: number };
export type SubscriptionItem = Wire<Stripe.SubscriptionItem>;
export type Subscription = Wire<Stripe.Subscription> & {
  current_period_start: number;
  current_period_end: number;
  plan: Plan | null;
  quantity: number | null;
};
export type InvoiceLine = Wire<Stripe.InvoiceLineItem> & {
  price: Price;
  plan: Plan | null;
  proration: boolean;
  proration_details: null;
  amount_excluding_tax: number;
  unit_amount_excluding_tax: string | null;
  tax_amounts: [];
  tax_rates: [];
  type: 'subscription' | 'invoiceitem';
};
export type Invoice = Wire<Stripe.Invoice> & {
  subscription: string | null;
  subscription_details: object | null;
  payment_intent: string | null;
  charge: string | null;
  paid: boolean;
  paid_out_of_band: boolean;
  total_tax_amounts: [];
};
export type List<Item> = Stripe.ApiList<Item> & { total_count: number };

export interface Objects {
  customer: Customer;
  payment_method: PaymentMethod;
  payment_intent: Intent;
  charge: Charge;
  refund: Wire<Stripe.Refund>;
  balance_transaction: Wire<Stripe.BalanceTransaction>;
  'checkout.session': Session;
  price: Price;
  product: Wire<Stripe.Product> & { features: object[] };
  subscription: Subscription;
  subscription_item: SubscriptionItem;
  invoice: Invoice;
  invoice_payment: Wire<Stripe.InvoicePayment>;
  'billing_portal.configuration': Wire<Stripe.BillingPortal.Configuration>;
  'billing_portal.session': Wire<Stripe.BillingPortal.Session>;
  event: Wire<Omit<Stripe.CustomerCreatedEvent, 'type' | 'data'>> & { type: string; data: object };
}
export type Kind = keyof Objects;

/** The fields of a new object. Each required field without a default must be present. */
export type NewFields<Name extends Kind> = Partial<Objects[Name]> &
  Omit<Objects[Name], keyof (typeof DEFAULTS)[Name] | 'id' | 'object' | 'created' | 'livemode'>;

export const ID_PREFIXES: Readonly<Record<Kind, string>> = {
  customer: 'cus',
  payment_method: 'pm',
  payment_intent: 'pi',
  charge: 'ch',
  refund: 're',
  balance_transaction: 'txn',
  'checkout.session': 'cs',
  price: 'price',
  product: 'prod',
  subscription: 'sub',
  subscription_item: 'si',
  invoice: 'in',
  invoice_payment: 'inpay',
  'billing_portal.configuration': 'bpc',
  'billing_portal.session': 'bps',
  event: 'evt',
};

export const NO_BILLING_DETAILS = nulls('address email name phone tax_id');

export const DEFAULTS = {
  customer: {
    ...nulls('email name phone description address shipping default_source currency discount test_clock'),
    balance: 0,
    delinquent: false,
    preferred_locales: [],
    tax_exempt: 'none',
    metadata: {},
    invoice_settings: nulls('custom_fields default_payment_method footer rendering_options'),
  },
  payment_method: { ...nulls('customer customer_account'), billing_details: NO_BILLING_DETAILS, metadata: {} },
  payment_intent: {
    metadata: {},
    amount_capturable: 0,
    amount_received: 0,
    capture_method: 'automatic',
    confirmation_method: 'automatic',
    payment_method_types: ['card'],
    ...nulls('allowed_payment_method_types application application_fee_amount automatic_payment_methods canceled_at'),
    ...nulls('cancellation_reason client_secret customer customer_account description excluded_payment_method_types'),
    ...nulls('invoice last_payment_error managed_payments next_action on_behalf_of payment_method'),
    ...nulls('payment_method_configuration_details payment_method_options payment_record processing receipt_email'),
    ...nulls('review setup_future_usage shipping source statement_descriptor statement_descriptor_suffix'),
    ...nulls('transfer_data transfer_group'),
  },
  charge: {
    metadata: {},
    amount_refunded: 0,
    refunded: false,
    disputed: false,
    fraud_details: {},
    billing_details: NO_BILLING_DETAILS,
    ...nulls('application application_fee application_fee_amount balance_transaction calculated_statement_descriptor'),
    ...nulls('customer description failure_balance_transaction failure_code failure_message invoice on_behalf_of'),
    ...nulls('outcome payment_intent payment_method payment_method_details receipt_email receipt_number receipt_url'),
    ...nulls('review shipping source source_transfer statement_descriptor statement_descriptor_suffix transfer_data'),
    ...nulls('transfer_group'),
  },
  refund: {
    metadata: {},
    ...nulls('application balance_transaction customer customer_account payment_method reason receipt_number'),
    ...nulls('source_transfer_reversal transfer_reversal'),
  },
  balance_transaction: {
    ...nulls('description exchange_rate'),
    balance_type: 'payments',
    fee: 0,
    fee_details: [],
    status: 'available',
  },
  'checkout.session': {
    metadata: {},
    automatic_tax: { enabled: false, ...nulls('liability provider status') },
    custom_fields: [],
    custom_text: nulls('after_submit shipping_address submit terms_of_service_acceptance'),
    customer_creation: 'if_required',
    discounts: [],
    invoice_creation: {
      enabled: false,
      invoice_data: {
        ...nulls('account_tax_ids custom_fields description footer issuer rendering_options'),
        metadata: {},
      },
    },
    payment_method_collection: 'always',
    payment_method_types: ['card'],
    shipping_options: [],
    total_details: { amount_discount: 0, amount_shipping: 0, amount_tax: 0 },
    ui_mode: 'hosted',
    ...nulls('adaptive_pricing after_expiration allow_promotion_codes allowed_payment_method_types'),
    ...nulls('billing_address_collection cancel_url client_reference_id client_secret collected_information consent'),
    ...nulls('consent_collection currency_conversion customer customer_account customer_details customer_email'),
    ...nulls('integration_identifier invoice locale managed_payments origin_context payment_intent payment_link'),
    ...nulls('payment_method_configuration_details payment_method_options permissions recovered_from'),
    ...nulls('saved_payment_method_options setup_intent shipping_address_collection shipping_cost submit_type'),
    ...nulls('shipping_details subscription success_url url wallet_options'),
  },
  price: {
    metadata: {},
    active: true,
    billing_scheme: 'per_unit',
    tax_behavior: 'unspecified',
    ...nulls('custom_unit_amount lookup_key nickname tiers_mode transform_quantity'),
  },
  product: {
    metadata: {},
    active: true,
    features: [],
    images: [],
    marketing_features: [],
    type: 'service',
    ...nulls('default_price description package_dimensions shippable statement_descriptor tax_code tax_details'),
    ...nulls('unit_label url'),
  },
  subscription: {
    metadata: {},
    automatic_tax: { enabled: false, ...nulls('disabled_reason liability') },
    billing_mode: { type: 'classic', flexible: null },
    billing_schedules: [],
    cancel_at_period_end: false,
    cancellation_details: nulls('comment feedback feedback_option reason'),
    collection_method: 'charge_automatically',
    default_tax_rates: [],
    discounts: [],
    invoice_settings: { issuer: { type: 'self' }, ...nulls('account_tax_ids custom_fields description footer') },
    payment_settings: { save_default_payment_method: 'off', ...nulls('payment_method_options payment_method_types') },
    trial_settings: { end_behavior: { missing_payment_method: 'create_invoice', billing_cycle_anchor: null } },
    ...nulls('application application_fee_percent billing_cycle_anchor_config billing_thresholds cancel_at'),
    ...nulls('canceled_at customer_account days_until_due default_payment_method default_source description ended_at'),
    ...nulls('latest_invoice managed_payments next_pending_invoice_item_invoice on_behalf_of pause_collection'),
    ...nulls('pending_invoice_item_interval pending_setup_intent pending_update plan quantity schedule test_clock'),
    ...nulls('discount transfer_data trial_end trial_start'),
  },
  subscription_item: { ...nulls('billing_thresholds current_trial'), discounts: [], tax_rates: [], metadata: {} },
  invoice: {
    metadata: {},
    amount_overpaid: 0,
    amount_paid: 0,
    amount_shipping: 0,
    attempt_count: 0,
    attempted: false,
    auto_advance: true,
    automatic_tax: { enabled: false, ...nulls('disabled_reason liability provider status') },
    collection_method: 'charge_automatically',
    default_tax_rates: [],
    discounts: [],
    issuer: { type: 'self' },
    paid: false,
    paid_out_of_band: false,
    payment_settings: nulls('default_mandate payment_method_options payment_method_types'),
    post_payment_credit_notes_amount: 0,
    pre_payment_credit_notes_amount: 0,
    status_transitions: nulls('finalized_at marked_uncollectible_at paid_at voided_at'),
    total_discount_amounts: [],
    total_pretax_credit_amounts: [],
    total_tax_amounts: [],
    total_taxes: [],
    ...nulls('application_fee_amount discount quote rendering_options tax transfer_data'),
    ...nulls('account_country account_name account_tax_ids application automatically_finalizes_at charge'),
    ...nulls('custom_fields customer_account customer_address customer_phone customer_shipping customer_tax_exempt'),
    ...nulls('default_payment_method default_source description due_date effective_at ending_balance footer'),
    ...nulls('from_invoice hosted_invoice_url invoice_pdf last_finalization_error latest_revision'),
    ...nulls('next_payment_attempt number on_behalf_of payment_intent receipt_number rendering shipping_cost'),
    ...nulls('shipping_details statement_descriptor test_clock webhooks_delivered_at'),
  },
  invoice_payment: {
    amount_paid: null,
    is_default: true,
    status: 'open',
    status_transitions: nulls('canceled_at paid_at'),
  },
  'billing_portal.configuration': {
    metadata: {},
    active: true,
    business_profile: nulls('headline privacy_policy_url terms_of_service_url'),
    login_page: { enabled: false, url: null },
    features: {
      customer_update: { enabled: false, allowed_updates: [] },
      invoice_history: { enabled: false },
      payment_method_update: { enabled: false, payment_method_configuration: null },
      subscription_cancel: {
        enabled: false,
        mode: 'at_period_end',
        proration_behavior: 'none',
        cancellation_reason: { enabled: false, options: [], feedback_options: null },
      },
      subscription_pause: { enabled: false, duration: { type: 'indefinite', interval_options: [] } },
      subscription_update: {
        enabled: false,
        billing_cycle_anchor: null,
        default_allowed_updates: [],
        proration_behavior: 'none',
        schedule_at_period_end: { conditions: [] },
        trial_update_behavior: 'end_trial',
      },
    },
    ...nulls('application default_return_url name'),
  },
  'billing_portal.session': nulls('customer_account flow locale on_behalf_of return_url'),
  event: { pending_webhooks: 1 },
} satisfies { [Name in Kind]: Partial<Objects[Name]> };

type Words<Text extends string> = Text extends `${infer First} ${infer Rest}` ? First | Words<Rest> : Text;

/** Returns an object in which each of the space-separated fields is null. */
export function nulls<Names extends string>(names: Names): Record<Words<Names>, null> {
  return Object.fromEntries(names.split(' ').map((name) => [name, null])) as Record<Words<Names>, null>;
}

export function listOf<Item>(data: Item[], url: string): List<Item> {
  return { object: 'list', data, has_more: false, total_count: data.length, url };
}
