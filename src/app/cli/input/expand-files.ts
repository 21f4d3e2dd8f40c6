/**
 * Files named on the command line: by path, by folder, or by a pattern that the shell did not expand.
 */
import { readdirSync, statSync } from 'node:fs';
import { fail } from '../../../kernel/failure.ts';
import { listFiles } from '../../../runtime/runs/folder-files.ts';
import { STANDARD_INPUT } from './read-input.ts';
import { shippedPath } from './shipped-path.ts';

/** In the order of the sources, and sorted by name within each. `what` describes the expected files. */
export function expandFiles(sources: readonly string[], what: string): readonly string[] {
  return [...new Set(sources.flatMap((source) => filesOf(source, what)))];
}

function filesOf(given: string, what: string): readonly string[] {
  if (given === STANDARD_INPUT) return [given];
  const source = shippedPath(given);
  const stats = statSync(source, { throwIfNoEntry: false });
  if (stats === undefined && isPattern(source)) return matching(source, what);
  if (stats?.isDirectory() !== true) return [source];
  const files = listFiles(source);
  return files.length > 0 ? files : failOnNothing('the folder contains no files', source, what);
}

function isPattern(text: string): boolean {
  return /[*?]/.test(text);
}

function matching(pattern: string, what: string): readonly string[] {
  const folder = pattern.slice(0, pattern.search(/[*?]/)).replace(/[^/]*$/, '');
  const isThere = statSync(folder === '' ? '.' : folder, { throwIfNoEntry: false })?.isDirectory() === true;
  const names = isThere ? readdirSync(folder === '' ? '.' : folder, { recursive: true, encoding: 'utf8' }) : [];
  const fits = globMatcher(pattern);
  const files = names
    .map((name) => folder + name)
    .filter((path) => fits(path) && statSync(path, { throwIfNoEntry: false })?.isFile() === true)
    .sort();
  return files.length > 0 ? files : failOnNothing('no file matches the pattern', pattern, what);
}

/** `*` and `?` match anything but a slash, `**` matches anything. */
export function globMatcher(pattern: string): (path: string) => boolean {
  const source = pattern.replaceAll(/\*+\/?|\?|[^*?]+/g, (part) => {
    if (part.startsWith('**')) return '.*';
    if (part.startsWith('*')) return `[^/]*${part.slice(1)}`;
    return part === '?' ? '[^/]' : part.replaceAll(/[\\^$.|+()[\]{}]/g, String.raw`\$&`);
  });
  const expression = new RegExp(`^${source}$`, 's');
  return (path) => expression.test(path);
}

function failOnNothing(message: string, source: string, what: string): never {
  return fail('input/missing', {
    message,
    received: JSON.stringify(source),
    expected: what,
    nextStep: 'Name the folder that directly contains them.',
  });
}
