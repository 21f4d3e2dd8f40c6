/** The library accepts a `file:` URL wherever a tool takes a path. */
import { fileURLToPath } from 'node:url';
import type { Json } from '../../kernel/canonical-json.ts';
import { copyJson, tagOf } from '../../kernel/javascript-values.ts';

/** Converts a `file:` URL to a path, and returns any other value unchanged. */
export function fromFileUrl(value: unknown): unknown {
  return tagOf(value) === 'URL' && (value as URL).protocol === 'file:' ? fileURLToPath(value as URL) : value;
}

export function toJson(value: unknown, path: string): Json {
  return copyJson(value, path, fromFileUrl);
}
