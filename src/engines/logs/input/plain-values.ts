/** Converts OTLP's typed values to plain JSON, for logs, spans and metrics alike. Later steps see only names and values. */
import { isObject } from '../../../kernel/defined.ts';
import { nest } from '../syntax/fields.ts';

const DEPTH_MAX = 20;
const TYPED_VALUES = new Set(
  ['string', 'int', 'double', 'bool', 'bytes', 'array', 'kvlist'].map((type) => `${type}Value`),
);

/** Converts `{"stringValue": "a"}` to `"a"`, and OTLP's or CloudWatch's list of keys and values to an object. */
export function withPlainValues(value: unknown, depth = 0): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (depth > DEPTH_MAX) return '…';
  if (Array.isArray(value)) {
    const isMap = value.length > 0 && value.every((each) => typeof keyOfPair(each) === 'string');
    return isMap
      ? nest(value.map((each) => [keyOfPair(each) as string, withPlainValues(each.value, depth + 1)]))
      : value.map((each) => withPlainValues(each, depth + 1));
  }
  // The value was just parsed, so it is changed in place.
  const object = value as Record<string, unknown>;
  const keys = Object.keys(object);
  const [type = ''] = keys;
  if (keys.length !== 1 || !TYPED_VALUES.has(type)) {
    for (const key of keys) if (typeof object[key] === 'object') object[key] = withPlainValues(object[key], depth + 1);
    return object;
  }
  const typed = object[type];
  if (type === 'intValue') return Number.isSafeInteger(Number(typed)) ? Number(typed) : typed;
  if (type === 'bytesValue' && typeof typed === 'string') return textOfBytes(typed);
  return withPlainValues(isObject(typed) ? (typed.values ?? []) : typed, depth + 1);
}

function keyOfPair(pair: unknown): unknown {
  return isObject(pair) && 'value' in pair ? (pair.key ?? pair.field) : undefined;
}

/** Decodes Base64 that holds text, because the encoding would hide a credential from the masker but not from a reader. */
export function textOfBytes(base64: string): string {
  const text = Buffer.from(base64, 'base64').toString();
  return /\uFFFD|[^\P{Cc}\t\r\n]/u.test(text) ? base64 : text;
}
