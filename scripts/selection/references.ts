/** Finds the files and folders that a module names in its strings, such as fixtures and the scripts that it starts. */
import { posix } from 'node:path';

/** Comments, comparisons and imports. */
const IGNORED = /^ *(?:\/\/|\/?\*).*|=== '[^'\n]*'|\bfrom '[^']*';$|\bimport\('[^']*'\)/gm;
/** A word with a slash, or a whole string. In a template, the match ends before the first substitution. */
const PATH = /(?<![\w./-])[\w.-]*\/[\w./-]*|(?<=['"`}])[\w.-]+(?=['"`])/g;

/** Returns each candidate relative to the module and to the repository. The caller keeps those that exist. */
export function pathsNamedIn(module: string, source: string): string[] {
  const code = source.replace(IGNORED, '');
  const knowsRoot = /\broot\b|process\.cwd/i.test(code);
  return [...code.matchAll(PATH)].flatMap(({ 0: text, index }) => {
    const rest = code.slice(index + text.length, index + text.length + 20);
    const isComputed = rest.startsWith('${');
    // Dots and slashes alone are usually separators.
    if (!/\w/.test(text) && !rest.includes('import.meta') && !(isComputed && text.startsWith('.'))) return [];
    const path = isComputed ? text.replace(/[^/]*$/, '') : text;
    // A single word such as 'tools' is rarely a path.
    const isFromRoot =
      knowsRoot || /[./]/.test(text) || /(?:Sync|join|resolve)\(.$/.test(code.slice(Math.max(0, index - 9), index));
    return [posix.dirname(module), ...(isFromRoot ? ['.'] : [])].map((base) => posix.join(base, path, '.'));
  });
}
