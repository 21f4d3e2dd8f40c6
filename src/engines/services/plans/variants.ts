/**
 * Derives two different requests from one. Identical copies hide two common races: a unique index refuses the second copy
 * before a missing lock matters, and an update that overwrites its own copy loses nothing.
 */
import type { Json } from '../../../kernel/canonical-json.ts';
import { variableText } from '../../../kernel/services/expand-variables.ts';
import type { Catalog, Relation } from '../../../kernel/services/migration.ts';
import type { ClientRequest } from '../model/service-plan.ts';
import { isObject } from '../model/success.ts';
import type { FieldDifference } from '../model/violation.ts';
import { itemDifference } from '../oracles/state-difference.ts';
import { type Field, fieldsOf, rewriteFields } from '../recording/request-fields.ts';
import { type OpaqueValues, placeholderFor } from '../recording/secrets.ts';
import type { Step } from '../recording/step.ts';

const IDEMPOTENCY_KEY = /^(?:x-)?idempotency-key$/i;
/** The placeholders of a reduction have lower numbers. */
const FIRST_PLACEHOLDER = 9_001;
/** A character stays in its class, so that a number, a hexadecimal id or a code keeps its format. */
const ALPHABETS = ['1234567890', 'abcdef', 'ghijklmnopqrstuvwxyz', 'ABCDEF', 'GHIJKLMNOPQRSTUVWXYZ'];
/** The last letter or digit before a domain or a file extension, or the day of a date. */
const LAST_CHARACTER = /(?<=^\d{4}-\d\d-\d)\d|[a-z\d](?=[^a-z\d]*(?:@.*|\.[a-z]+)?$)/i;

type HttpRequest = Extract<ClientRequest, { readonly method: string }>;

export interface Variant {
  readonly kind: 'value' | 'fields';
  /** Follows the operation in the name of the case. */
  readonly label: string;
  readonly requests: readonly [ClientRequest, ClientRequest];
}

export class Variants {
  /** The values that only variants have. They reveal no secret, and a saved test cannot read them from the recording. */
  readonly invented = new Set<string>();
  private readonly catalog: Catalog;
  private readonly opaque: OpaqueValues;
  private readonly recorded: ReadonlySet<string>;

  constructor(steps: readonly Step[], catalog: Catalog, opaque: OpaqueValues) {
    this.catalog = catalog;
    this.opaque = opaque;
    this.recorded = new Set(steps.flatMap(({ request }) => fieldsOf(request).map(({ value }) => value)));
  }

  of({ request: recorded, delta }: Step): Variant[] {
    if (!('method' in recorded)) return [];
    // An expected body may quote the recorded values.
    const request = { ...recorded, expect: undefined };
    const changes = itemDifference(delta.added, delta.removed);
    const inserted = changes.flatMap(({ source, got, serial }) =>
      got && !serial ? uniqueColumns(this.catalog.get(source)).map((name) => ({ name, got: got[name] ?? null })) : [],
    );
    const unique = fieldsOf(request).filter(
      (field) => canVary(field) && inserted.some((cell) => isStoredIn(field, cell)),
    );
    const [first, second] = splitFields(
      request,
      changes.flatMap(({ fields }) => fields),
    );
    const variants: Variant[] = [];
    if (unique[0] !== undefined) {
      const label = `with two values of ${unique[0].place === 'path' ? 'its path' : unique[0].name}`;
      variants.push({ kind: 'value', label, requests: [recorded, this.withOtherValues(request, unique)] });
    }
    if (first && second)
      variants.push({
        kind: 'fields',
        label: 'with its fields split',
        requests: [first, this.withOtherValues(second, [])],
      });
    return variants;
  }

  /** A client gives each different request its own idempotency key. */
  private withOtherValues(request: HttpRequest, fields: readonly Field[]): ClientRequest {
    const isVaried = (field: Field): boolean =>
      isIdempotencyKey(field) ||
      fields.some(({ place, name, value }) => field.place === place && field.name === name && field.value === value);
    const opaque = this.opaque.find([request]);
    return rewriteFields(request, (field) => {
      if (!canVary(field) || !isVaried(field)) return undefined;
      const index = opaque.findIndex(({ text }) => field.value.includes(text));
      const other =
        index < 0
          ? neighborsOf(field.value).find((each) => !this.recorded.has(each) || /^\d+$/.test(each))
          : placeholderFor({ text: field.value, field, isSecret: false }, FIRST_PLACEHOLDER + index);
      if (other !== undefined) this.invented.add(other);
      return other;
    });
  }
}

/** Another value for a reference would name a missing or unrelated row. */
function uniqueColumns(relation: Relation | undefined): string[] {
  const { columns = [], constraints = [], key = [] } = relation ?? {};
  const isIn = (kind: string, column: string): boolean =>
    constraints.some(
      (each) =>
        each.kind === kind &&
        each.expressions
          .join()
          .split(/[^\p{L}\w]+/u)
          .includes(column),
    );
  return columns
    .map(({ name }) => name)
    .filter((name) => (key.includes(name) || isIn('unique', name)) && !isIn('foreign key', name));
}

/** The service has issued the value of a variable, and may fetch a URL. Other headers identify the client. */
function canVary(field: Field): boolean {
  const { place, value } = field;
  const isArgument = (place !== 'header' && place !== 'cookie') || isIdempotencyKey(field);
  return isArgument && LAST_CHARACTER.test(value) && !/\$|:\/\//.test(value);
}

function isIdempotencyKey({ place, name }: Field): boolean {
  return place === 'header' && IDEMPOTENCY_KEY.test(name);
}

/** A small number equals a serial id or a counter by chance, so it also needs the name of its column. */
function isStoredIn({ name, value }: Pick<Field, 'name' | 'value'>, cell: Omit<FieldDifference, 'serial'>): boolean {
  const isEqual = variableText(cell.got)?.toLowerCase() === value.toLowerCase();
  return isEqual && (!/^\d{1,3}$/.test(value) || isColumnOf(name, cell.name));
}

function isColumnOf(field: string, path: string): boolean {
  const plain = (name: string): string => name.replaceAll(/[_-]/g, '').toLowerCase();
  return path.split('.').map(plain).includes(plain(field));
}

function neighborsOf(value: string): string[] {
  const [last = ''] = LAST_CHARACTER.exec(value) ?? [];
  const [before = '', after = ''] = ALPHABETS.find((each) => each.includes(last))?.split(last) ?? [];
  return (after + before).split('').map((each) => value.replace(LAST_CHARACTER, each));
}

/** Divides the fields that changed a row. Both halves keep the others, such as a version or a CSRF token. */
function splitFields(request: HttpRequest, changed: readonly FieldDifference[]): HttpRequest[] {
  const { method, json, form } = request;
  if (method !== 'PATCH') return [];
  const effective = leavesOf(json ?? form ?? {}, []).filter(({ path, value }) => {
    const name = path.at(-1) ?? '';
    return changed.some(
      (cell) =>
        isStoredIn({ name, value }, cell) || (isColumnOf(name, cell.name) && variableText(cell.serial) !== value),
    );
  });
  if (effective.length < 2) return [];
  return [1, 0].map((parity) => {
    const omitted = effective.filter((_, index) => index % 2 === parity).map(({ path }) => path);
    const body = omitted.reduce(without, json ?? form ?? {});
    return json ? { ...request, json: body } : { ...request, form: body as HttpRequest['form'] };
  });
}

/** A merge patch replaces an array as a whole (RFC 7396). */
function leavesOf(json: Json, path: readonly string[]): { readonly path: readonly string[]; readonly value: string }[] {
  if (!isObject(json)) return [{ path, value: variableText(json) ?? '' }];
  return Object.entries(json).flatMap(([name, member]) => leavesOf(member, [...path, name]));
}

function without(json: Json, [name = '', ...rest]: readonly string[]): Json {
  if (!isObject(json)) return json;
  const { [name]: member = null, ...others } = json;
  const remaining = rest.length === 0 ? {} : without(member, rest);
  return Object.keys(remaining ?? {}).length === 0 ? others : { ...json, [name]: remaining };
}
