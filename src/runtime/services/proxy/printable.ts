/** Renders values from the wire for a trace or a view. */
import { isUtf8 } from 'node:buffer';
import type { Json } from '../../../kernel/canonical-json.ts';
import { jsonOrText } from '../../../kernel/services/json-or-text.ts';

export const BINARY = '<binary>';
const LENGTH_MAX = 300;
const PRINTABLE_ASCII = /^[ -~]*$/;

export function printable(bytes: Buffer): string {
  const text = bytes.toString('utf8', 0, LENGTH_MAX);
  if (bytes.length <= LENGTH_MAX && PRINTABLE_ASCII.test(text)) return text;
  return isUtf8(bytes) && !/[^\P{Cc}\t\n\r]/u.test(text) ? text : BINARY;
}

/** Binary data is in Base64. PostgreSQL's text has no NUL. */
export function bodyText(bytes: Buffer): string {
  return bytes.toString(isUtf8(bytes) && !bytes.includes(0) ? 'utf8' : 'base64');
}

export function bodyValue(bytes: Buffer): Json {
  return jsonOrText(bodyText(bytes));
}
