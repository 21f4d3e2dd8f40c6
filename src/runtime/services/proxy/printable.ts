/** Renders values from the wire for a trace. */
import { isUtf8 } from 'node:buffer';

export const BINARY = '<binary>';
const LENGTH_MAX = 300;
const PRINTABLE_ASCII = /^[ -~]*$/;

export function printable(bytes: Buffer): string {
  const text = bytes.toString('utf8', 0, LENGTH_MAX);
  if (bytes.length <= LENGTH_MAX && PRINTABLE_ASCII.test(text)) return text;
  return isUtf8(bytes) && !/[^\P{Cc}\t\n\r]/u.test(text) ? text : BINARY;
}
