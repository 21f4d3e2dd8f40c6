/** Reads the parameters of Stripe's API, and reports invalid or unsupported ones. */
import type { Json } from '../../../../kernel/canonical-json.ts';
import { type CannedResponse, Unsupported } from '../../../../kernel/services/testbed.ts';

export type Fields = Record<string, Json>;

/** The parameters that set the field of the same name. */
const WRITABLE = new Set(
  `active address allow_promotion_codes allowed_payment_method_types application_fee_amount application_fee_percent
  automatic_payment_methods automatic_tax balance billing_address_collection billing_details business_profile
  cancel_url cancellation_details capture_method client_reference_id collected_information confirmation_method
  customer customer_creation customer_email default_payment_method default_price default_return_url default_source
  description email features footer images invoice_creation invoice_settings locale lookup_key marketing_features
  metadata name nickname on_behalf_of payment_method payment_method_collection payment_method_types
  payment_settings phone preferred_locales reason receipt_email return_url setup_future_usage shipping
  statement_descriptor statement_descriptor_suffix submit_type success_url tax_behavior tax_code tax_exempt
  transfer_data transfer_group trial_settings ui_mode unit_label url`.split(/\s+/),
);
/** A form has only text. These fields have no default that shows their type. */
const BOOLEANS = ['enabled', 'allow_promotion_codes'];
const NUMBERS = ['amount', 'application_fee_amount', 'application_fee_percent'];

export class ApiError extends Error {
  readonly response: CannedResponse;

  /** Stripe saves no result for the idempotency key if the parameters fail validation. */
  constructor(code: string | null, message: string, status = 400, details: object = {}) {
    super(message);
    const error = { type: 'invalid_request_error', code, message, ...details };
    this.response = { status, json: { error }, idempotent: !code?.startsWith('parameter_') };
  }
}

export function unsupported(feature: string): never {
  throw new Unsupported(
    `The Stripe stub does not implement ${feature}`,
    "answer that call in the stub's `routes` or `module`",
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

/** Ignoring one of these parameters would give a wrong amount or date. */
export function rejectUnsupported(params: Fields, names: readonly string[], subject: string): void {
  for (const name of names)
    if (params[name] && textOf(params[name]).toLowerCase() !== 'false') unsupported(`${name} in ${subject}`);
}

export function currencyOf(params: Fields): string {
  return textOf(required(params, 'currency')).toLowerCase();
}

/** Copies the writable parameters into the fields that `object` has. */
export function update<Subject extends object>(object: Subject, params: Fields): Subject {
  const fields = fieldsOf(object);
  for (const [name, value] of Object.entries(params))
    if (name in object && WRITABLE.has(name)) fields[name] = merge(name, fields[name], value);
  return object;
}

/** An empty value clears a field, or removes a key of the metadata. */
function merge(name: string, current: Json | undefined, value: Json): Json {
  if (name === 'metadata') {
    const entries = value === '' ? [] : Object.entries({ ...fieldsOf(current), ...fieldsOf(value) });
    return Object.fromEntries(entries.filter(([, each]) => each !== '').map(([key, each]) => [key, textOf(each)]));
  }
  if (Array.isArray(current) || Array.isArray(value)) return Object.values(fieldsOf(value));
  if (value === '' || value === null) return null;
  if (typeof current === 'boolean' || BOOLEANS.includes(name)) return isTrue(value);
  if (typeof current === 'number' || NUMBERS.includes(name)) return Number(value);
  if (typeof value !== 'object') return value;
  const fields = { ...fieldsOf(current) };
  for (const [key, each] of Object.entries(value)) fields[key] = merge(key, fields[key], each);
  return fields;
}

/** The parser turns a long array of a form into an object. */
export function itemsOf(value: Json | undefined): Fields[] {
  return Object.values(fieldsOf(value)).map(fieldsOf);
}

export function fieldsOf(value: unknown): Fields {
  return typeof value === 'object' && value !== null ? (value as Fields) : {};
}

export function textOf(value: Json | undefined): string {
  return typeof value === 'object' ? '' : String(value ?? '');
}

/** The Python SDK has sent `True`. */
export function isTrue(value: Json | undefined): boolean {
  return textOf(value).toLowerCase() === 'true';
}

/** Reads an id, which may be part of a client secret or of a URL. */
export function referencedId(reference: Json | undefined): string {
  return /\b(?:cs|pi|in)_\w+?(?=_secret_|\b)/.exec(textOf(reference))?.[0] ?? textOf(reference);
}
