/** Finds the line of a source file on which a text begins. */
import { readFileSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { isFile } from './find-program.ts';

const FILE_BYTES_MAX = 10_000_000;
/** The beginning of a long text identifies it. */
const WORDS_MAX = 30;

/** Returns `FILE:LINE`. The amount of white space does not matter. */
export function findText(directory: string, files: readonly string[], text: string): string | undefined {
  const words = text.trim().split(/\s+/, WORDS_MAX);
  const pattern = new RegExp(words.map((word) => RegExp.escape(word)).join('\\s+'));
  for (const file of files) {
    const path = resolve(directory, file);
    const content = isFile(path) && statSync(path).size <= FILE_BYTES_MAX ? readFileSync(path, 'utf8') : '';
    const index = content.search(pattern);
    if (index >= 0) return `${file}:${content.slice(0, index).split('\n').length}`;
  }
  return undefined;
}
