/** Decides which unloaded files a rare branch could still import. */
import { readFileSync, statSync } from 'node:fs';
import { basename, dirname, extname, join } from 'node:path';
import { groupBy } from '../../../kernel/group-by.ts';
import { isFile } from '../../files/find-program.ts';

const BYTES_MAX = 128 * 1024 ** 2;
const PACKAGE_ENTRY = /^(?:index|__init__)$/;

/**
 * Returns the `candidates` whose name occurs in a loaded file, directly or through the `others`. A test is thus not
 * importable. All paths are relative to `root`.
 */
export function importableAmong(
  candidates: readonly string[],
  root: string,
  { loaded, others }: Readonly<Record<'loaded' | 'others', readonly string[]>>,
): string[] {
  if (candidates.length === 0) return [];
  const files = [...new Set([...loaded, ...others])].filter((name) => isFile(join(root, name)));
  if (files.reduce((sum, name) => sum + statSync(join(root, name)).size, 0) > BYTES_MAX) return [...candidates];
  const reached = new Set(loaded.filter((name) => isFile(join(root, name))));
  const waiting = groupBy(others, moduleNameOf);
  for (const name of reached)
    for (const [word] of readFileSync(join(root, name), 'latin1').matchAll(/[\w.-]+/g))
      for (const part of namesIn(word)) {
        for (const each of waiting.get(part) ?? []) if (isFile(join(root, each))) reached.add(each);
        waiting.delete(part);
      }
  return candidates.filter((name) => reached.has(name));
}

export function moduleNameOf(path: string): string {
  const stem = basename(path, extname(path));
  return PACKAGE_ENTRY.test(stem) ? basename(dirname(path)) : stem;
}

/** An import may have a package before the name, as `app.mail` has, or an extension after it, as `mail.utils.js` has. */
function namesIn(word: string): string[] {
  const parts = word.split('.');
  return parts.length === 1 ? parts : [...parts, word, parts.slice(0, -1).join('.')];
}
