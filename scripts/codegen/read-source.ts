import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ReadSource } from './generated-file.ts';

/** Reads files under `root` with LF line endings, so that a checkout with CRLF generates the same output. */
export function sourceReader(root: string): ReadSource {
  return (path) => readFileSync(join(root, path), 'utf8').replaceAll('\r\n', '\n');
}
