/** Reads the parts of a parsed document, whose types are not known. */
import { isObject } from '../../../../kernel/defined.ts';
import type { JsonObject } from '../../syntax/fields.ts';
import { textOfBytes, withPlainValues } from '../plain-values.ts';

const NONE: readonly JsonObject[] = [];
const EMPTY: JsonObject = {};

export function objectsIn(value: unknown): readonly JsonObject[] {
  return Array.isArray(value) ? value.filter(isObject) : NONE;
}

export function objectOf(value: unknown): JsonObject {
  return isObject(value) ? value : EMPTY;
}

export function stringOf(value: unknown): string {
  return typeof value === 'string' ? value : typeof value === 'number' || typeof value === 'boolean' ? `${value}` : '';
}

/** Reads the attributes of OTLP and the tags of Jaeger. Their names keep their dots. */
export function attributesOf(pairs: unknown): JsonObject {
  const attributes: Record<string, unknown> = {};
  for (const { key, type, value } of objectsIn(pairs))
    if (typeof key === 'string' && key !== '__proto__')
      attributes[key] =
        type === 'binary' ? textOfBytes(stringOf(value)) : (objectOf(value).stringValue ?? withPlainValues(value));
  return attributes;
}
