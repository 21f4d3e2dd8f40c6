/** Matches the patterns of the test file, and reads optional files. */
import { readFileSync, statSync } from 'node:fs';
import { decodeText } from '../../../files/text-decoder.ts';

/** In `text`, `*` matches any characters. A folder also matches what it contains. */
export function wildcardPattern(text: string): RegExp {
  return new RegExp(`^${text.replaceAll(/[^\w*]/g, '\\$&').replaceAll(/\*+/g, '.*')}(?:/|$)`);
}

/** Anything but a readable regular file reads as empty. */
export function readText(path: string): string {
  try {
    return statSync(path).isFile() ? decodeText(readFileSync(path)) : '';
  } catch {
    return '';
  }
}
