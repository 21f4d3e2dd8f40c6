/** Renders values from the wire for a trace. */
import { isUtf8 } from 'node:buffer';

export const BINARY = '<binary>';
const LENGTH_MAX = 300;

export function printable(bytes: Buffer): string {
  const text = bytes.toString('utf8', 0, LENGTH_MAX);
  return isUtf8(bytes) && !/[^\P{Cc}\t\n\r]/u.test(text) ? text : BINARY;
}
