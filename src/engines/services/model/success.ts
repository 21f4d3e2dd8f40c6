/** Decides whether an HTTP response is a success. A GraphQL server reports failures with status 200. */
import type { Json } from '../../../kernel/canonical-json.ts';
import { jsonOrText } from '../../../kernel/services/json-or-text.ts';
import type { HttpResponse, Row } from '../../../kernel/services/testbed.ts';
import type { HttpAction } from './service-plan.ts';

const RESULT_FIELDS = ['data', 'errors', 'extensions'];
const STRINGS_AND_COMMENTS = /"(?:[^"\\]|\\.)*"|#.*/g;
/** Captures the name and the first field of an operation without arguments. */
const OPERATION = /(?:^|\})\s*(?:(?:query|mutation)\b\s*(\w*)[^{]*)?\{\s*(?:\w+\s*:\s*)?([\w.]+)/g;

export function isSuccess(action: HttpAction, { status, body }: Pick<HttpResponse, 'status' | 'body'>): boolean {
  if (action.status === undefined ? status >= 400 : status !== action.status) return false;
  if (typeof action.expect === 'string') return body.includes(action.expect);
  if (action.expect !== undefined) return contains(jsonOrText(body), action.expect);
  return ![jsonOrText(body)].flat().some((result) => hasGraphqlErrors(result, action));
}

/** A REST response may list `errors` beside its result, such as the skipped rows of an import. */
function hasGraphqlErrors(result: Json, action: HttpAction): boolean {
  if (!isObject(result) || !Array.isArray(result.errors) || result.errors.length === 0) return false;
  return Object.keys(result).every((name) => RESULT_FIELDS.includes(name)) || graphqlField(action) !== undefined;
}

/** The first field of a GraphQL request, or the name of a persisted query. Undefined for any other request. */
export function graphqlField({ path, json, form, body }: HttpAction): string | undefined {
  const search = Object.fromEntries(new URLSearchParams(path.split('?')[1]));
  const [payload] = [json ?? form ?? (body === undefined ? search : jsonOrText(body))].flat();
  const { query, operationName, extensions } = isObject(payload) ? payload : ({ query: payload ?? null } as Row);
  const name = typeof operationName === 'string' ? operationName : undefined;
  if (typeof query !== 'string')
    return JSON.stringify(extensions)?.includes('persistedQuery') ? (name ?? 'persisted query') : name;
  const document = query.replaceAll(STRINGS_AND_COMMENTS, '').replaceAll(/\([^()]*\)/g, '');
  const operations = [...document.matchAll(OPERATION)];
  return (operations.find((match) => match[1] === name) ?? operations[0])?.[2];
}

/** Containment, as in PostgreSQL's `@>` operator, except that an empty list matches only an empty list. */
function contains(actual: Json | undefined, expected: Json): boolean {
  if (isObject(expected))
    return isObject(actual) && Object.entries(expected).every(([name, value]) => contains(actual[name], value));
  if (!Array.isArray(expected)) return (actual ?? null) === expected;
  if (!Array.isArray(actual)) return false;
  return expected.length === 0
    ? actual.length === 0
    : expected.every((item) => actual.some((each) => contains(each, item)));
}

export function isObject(value: unknown): value is Row {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
