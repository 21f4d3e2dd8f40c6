/** Extracts the variables of `save` from a response, the cookie jar or a stub call. */
import type { Json } from '../../../../kernel/canonical-json.ts';
import { variableText } from '../../../../kernel/services/expand-variables.ts';
import { jsonOrText } from '../../../../kernel/services/json-or-text.ts';
import type { HttpResponse, Row } from '../../../../kernel/services/testbed.ts';
import { formValue } from '../../model/html.ts';
import type { SaveSource } from '../../model/service-plan.ts';
import { fillText, type Session } from './build-request.ts';
import { cookieValue, decodeCookie } from './cookies.ts';

/** A recording has no variables, and its requests carry their own cookies. */
const NO_SESSION: Session = { variables: new Map(), cookies: new Map() };

export function readFromResponse(
  source: SaveSource,
  { body = '', headers = {} }: Partial<HttpResponse>,
  { cookies } = NO_SESSION,
): Json | undefined {
  const { cookie, header, form } = source;
  if (header !== undefined) return refine(valueAt(headers, [header.toLowerCase()]), source);
  if (form !== undefined) return refine(formValue(body, form), source);
  if (cookie === undefined) return refine(body, source);
  const value = cookieValue(cookies, cookie);
  return refine(value && decodeCookie(value), source);
}

/** Reads the last call that has the value. */
export function readFromCalls(source: SaveSource, calls: readonly Row[], session = NO_SESSION): Json | undefined {
  const { stub, contains = '' } = source;
  return calls
    .filter((call) => call.stub === stub && textOf(call).includes(fillText(contains, session)))
    .map((call) => refine(call, { ...source, field: source.field ?? 'body' }))
    .findLast((value) => value !== undefined);
}

/** For example `header location that matches \d+`. */
export function describeSource({ cookie, header, form, stub, contains, field, match }: SaveSource): string {
  const parts = [
    cookie && `cookie ${cookie}`,
    header && `header ${header}`,
    form && `form field ${form}`,
    stub && `call to ${stub}`,
    contains,
    field && `field ${field}`,
  ];
  return `${parts.filter(Boolean).join(' with ') || 'text'}${match ? ` that matches ${match}` : ''}`;
}

function refine(whole: Json | undefined, source: SaveSource): Json | undefined {
  const value = select(whole, source);
  if (value === undefined || source.base64 === undefined) return value;
  const bytes = new TextEncoder().encode(source.base64.replace('{}', () => textOf(value)));
  return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
}

/** Applies `field`, in which `.` is the whole value, and then `match`. */
function select(whole: Json | undefined, { field, match }: SaveSource): Json | undefined {
  const value =
    field === undefined
      ? whole
      : valueAt(typeof whole === 'string' ? jsonOrText(whole) : whole, field.split('.').filter(Boolean));
  if (value === undefined || match === undefined) return value;
  const found = new RegExp(match).exec(textOf(value));
  return found?.[1] ?? found?.[0];
}

/** One scalar per line, so that a pattern meets no JSON escapes. */
export function textOf(value: Json): string {
  return typeof value === 'object' && value !== null
    ? Object.values(value as Row)
        .map(textOf)
        .join('\n')
    : (variableText(value) ?? '');
}

function valueAt(value: Json | undefined, path: readonly string[]): Json | undefined {
  return path.reduce<Json | undefined>(
    (parent, name) =>
      typeof parent === 'object' && parent !== null && Object.hasOwn(parent, name) ? (parent as Row)[name] : undefined,
    value,
  );
}
