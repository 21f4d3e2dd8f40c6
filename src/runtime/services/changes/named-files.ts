/** Decides which unread files the loaded code names, so that a rare branch could still read or import them. */
import { readFileSync, statSync } from 'node:fs';
import { basename, dirname, extname, join } from 'node:path';
import { isFile } from '../../files/find-program.ts';
import { languageOf } from './languages.ts';

const BYTES_MAX = 128 * 1024 ** 2;
const PACKAGE_ENTRY = /^(?:index|__init__)$/;
const WORD = /[\w.-]+/g;

/**
 * Returns the `candidates` that a loaded script names, directly or through the `others`. A test is thus not named. Any
 * script can name a file by its file name, and a script of the same language also by its module name. All paths are
 * relative to `root`.
 */
export function namedAmong(
  candidates: readonly string[],
  root: string,
  { loaded, others }: Readonly<Record<'loaded' | 'others', readonly string[]>>,
): string[] {
  if (candidates.length === 0) return [];
  const isReadable = (name: string): boolean => languageOf(name) !== undefined && isFile(join(root, name));
  const scripts = [...new Set([...loaded, ...others])].filter(isReadable);
  if (scripts.reduce((sum, name) => sum + statSync(join(root, name)).size, 0) > BYTES_MAX) return [...candidates];
  const waiting = new Map<string, string[]>();
  for (const name of new Set([...candidates, ...others]))
    for (const key of keysOf(name)) waiting.set(key, [...(waiting.get(key) ?? []), name]);
  const reached = new Set(loaded);
  for (const name of reached) {
    const language = languageOf(name);
    const words = isReadable(name) ? readFileSync(join(root, name), 'latin1').match(WORD) : [];
    for (const word of new Set(words))
      for (const key of [word, ...modulesIn(word).map((each) => `${language} ${each}`)]) {
        for (const each of waiting.get(key) ?? []) reached.add(each);
        waiting.delete(key);
      }
  }
  return candidates.filter((name) => reached.has(name));
}

export function moduleNameOf(path: string): string {
  const stem = basename(path, extname(path));
  return PACKAGE_ENTRY.test(stem) ? basename(dirname(path)) : stem;
}

/** A name with spaces or other characters is found by its last word. Node.js also requires JSON by its module name. */
function keysOf(path: string): string[] {
  const language = path.endsWith('.json') ? 'javascript' : languageOf(path);
  return [basename(path).match(WORD)?.at(-1) ?? '', ...(language ? [`${language} ${moduleNameOf(path)}`] : [])];
}

/** An import may have a package before the name, as `app.mail` has, or an extension after it, as `mail.utils.js` has. */
function modulesIn(word: string): string[] {
  const parts = word.split('.');
  return parts.length === 1 ? parts : [...parts, word, parts.slice(0, -1).join('.')];
}
