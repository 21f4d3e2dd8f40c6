/** Lists the files and lines in which a work tree differs from a revision. */
import { readFileSync, realpathSync } from 'node:fs';
import { extname, join } from 'node:path';
import type { CodeChange, LineEdit } from '../../../kernel/code-change.ts';
import { isFile } from '../../files/find-program.ts';
import { isOutputName } from '../../files/output-names.ts';
import { LOCK_FILE, MANIFEST } from '../upgrade/old-version.ts';
import { Repository, type RevisionField } from '../upgrade/repository.ts';

const SINCE: RevisionField = {
  path: 'since',
  expected: 'a git revision, such as origin/main',
  withoutRepository: 'Commit the project to a git repository, or scan without since.',
  example: '"since":"HEAD~1"',
};
export const PACKAGES = /\/(?:node_modules|(?:site|dist)-packages|__pycache__|\.git)\//;
/** Only the languages with a hook need their lines. */
const COMMENT: Readonly<Record<string, RegExp>> = {
  '.py': /^\s*(?:#|$)/,
  ...Object.fromEntries(['.js', '.cjs', '.mjs', '.ts', '.cts', '.mts'].map((each) => [each, /^\s*(?:\/\/|$)/])),
};
/** A top-level statement that imports names, in Python, as an ES module or in CommonJS. It may have several lines. */
const IMPORT =
  /^(?:import [\w., ]+|from \S+ import (?:\([^)]*\)|[\w, ]+)|import [\w\s{},*$]+ from \S+|const [\w\s{},:$]+= require\([^()]+\);?)$/gm;

export async function readChange(directory: string, revision: string): Promise<CodeChange> {
  const repository = await Repository.containing(realpathSync(directory), revision, SINCE);
  const commit = await repository.commitOf(revision);
  const [changed, untracked] = [await repository.changedFiles(commit), await repository.untrackedFiles()];
  const paths = [...new Set([...changed, ...untracked.filter((path) => !PACKAGES.test(`/${path}`))])].filter(
    (path) => !path.split('/').some(isOutputName),
  );
  const files = [];
  for (const path of paths) {
    const comment = COMMENT[extname(path)];
    // No function contains line 0, so all of a new file counts as changed at its top level.
    const edits =
      comment === undefined || untracked.includes(path)
        ? [{ line: 0 }]
        : markImports(editsOf(await repository.diff(commit, path), comment), join(repository.root, path));
    files.push({ path, isManifest: LOCK_FILE.test(path) || MANIFEST.test(path), edits });
  }
  return { commit, root: repository.root, files, sources: await repository.currentFiles() };
}

function markImports(edits: readonly LineEdit[], path: string): LineEdit[] {
  const text = isFile(path) ? readFileSync(path, 'utf8').replaceAll('\r', '') : '';
  const lineAt = (offset: number): number => text.slice(0, offset).split('\n').length;
  const spans = [...text.matchAll(IMPORT)].map(
    ({ 0: { length }, index }) => [lineAt(index), lineAt(index + length)] as const,
  );
  return edits.map(({ line, removed }) => ({
    line,
    ...(removed && { removed }),
    isImport:
      spans.some(([from, to]) => from <= line && line + Number(removed !== undefined) <= to) ||
      removed?.join('\n').replaceAll(IMPORT, '').trim() === '',
  }));
}

/** `diff` has no context lines. */
function editsOf(diff: string, comment: RegExp): LineEdit[] {
  return diff
    .split(/^@@ /m)
    .slice(1)
    .flatMap((hunk): LineEdit[] => {
      const [header = '', ...lines] = hunk.split('\n');
      const start = Number(/\+(\d+)/.exec(header)?.[1]);
      const side = (sign: string): string[] => lines.flatMap((line) => (line.startsWith(sign) ? line.slice(1) : []));
      const [added, removed] = [side('+'), side('-').filter((line) => !comment.test(line))];
      const edits = added.flatMap((line, index) => (comment.test(line) ? [] : { line: start + index }));
      return edits.length > 0 || removed.length === 0 ? edits : [{ line: start - Number(added.length > 0), removed }];
    });
}
