/** Expands file arguments: paths, folders, and glob patterns that the shell did not expand. */
import { readdirSync, statSync } from 'node:fs';
import { sep } from 'node:path';
import { fail } from '../../../kernel/failure.ts';
import { listFiles } from '../../../runtime/files/folder-files.ts';
import { STANDARD_INPUT } from './read-input.ts';
import { shippedPath } from './shipped-path.ts';

/**
 * Returns files in argument order, sorted by name within each argument. `expected` describes the files for error
 * messages.
 */
export function expandFiles(sources: readonly string[], expected: string): readonly string[] {
  return [...new Set(sources.flatMap((source) => filesOf(source, expected)))];
}

function filesOf(argument: string, expected: string): readonly string[] {
  if (argument === STANDARD_INPUT) return [argument];
  const source = shippedPath(argument);
  const stats = statSync(source, { throwIfNoEntry: false });
  if (stats === undefined && isPattern(source)) return expandGlob(source, expected);
  if (stats?.isDirectory() !== true) return [source];
  const files = listFiles(source);
  return files.length > 0 ? files : failOnNoFiles('the folder contains no files', source, expected);
}

function isPattern(text: string): boolean {
  return /[*?]/.test(text);
}

/** Windows shells pass patterns on unexpanded, with backslashes. */
function expandGlob(source: string, expected: string): readonly string[] {
  const pattern = source.replaceAll('\\', '/');
  const folder = pattern.slice(0, pattern.search(/[*?]/)).replace(/[^/]*$/, '');
  const exists = statSync(folder === '' ? '.' : folder, { throwIfNoEntry: false })?.isDirectory() === true;
  const names = exists ? readdirSync(folder === '' ? '.' : folder, { recursive: true, encoding: 'utf8' }) : [];
  const matches = globMatcher(pattern);
  const files = names
    .map((name) => folder + name.replaceAll(sep, '/'))
    .filter((path) => matches(path) && statSync(path, { throwIfNoEntry: false })?.isFile() === true)
    .sort();
  return files.length > 0 ? files : failOnNoFiles('no file matches the pattern', source, expected);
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

function failOnNoFiles(message: string, source: string, expected: string): never {
  return fail('input/missing', {
    message,
    received: JSON.stringify(source),
    expected,
    nextStep: 'Specify the folder that directly contains the files.',
  });
}
