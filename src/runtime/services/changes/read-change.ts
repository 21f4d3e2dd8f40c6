/** Lists the files and lines in which a work tree and its build differ from those of a revision. */
import { realpathSync } from 'node:fs';
import { devNull } from 'node:os';
import { extname, join, relative, resolve } from 'node:path';
import { fail, renderReceived } from '../../../kernel/failure.ts';
import type { ChangedFile, ChangeRequest, CodeChange, LineEdit } from '../../../kernel/services/code-change.ts';
import { isFile } from '../../files/find-program.ts';
import { isWithin } from '../host/files/entries.ts';
import { isByproduct, PACKAGES } from '../inputs/traced-files.ts';
import { packageFolders } from '../upgrade/old-version.ts';
import type { Repository } from '../upgrade/repository.ts';
import { haveSameContent } from '../upgrade/version-pair.ts';
import { usageOf } from './file-usage.ts';

/** Only the languages with a hook need their lines. */
const COMMENT: Readonly<Record<string, RegExp>> = {
  '.py': /^\s*(?:#|$)/,
  ...Object.fromEntries(['.js', '.cjs', '.mjs', '.ts', '.cts', '.mts'].map((each) => [each, /^\s*(?:\/\/|$)/])),
};
/** In a larger change, each file counts as changed outside its functions. */
const DIFFS_MAX = 500;
const WHOLE_FILE: readonly LineEdit[] = [{ line: 0, text: '', isRemoved: false }];

interface Request extends ChangeRequest {
  readonly repository: Repository;
  readonly commit: string;
  readonly directory: string;
  /** The sources that git reports as changed or untracked. */
  readonly changed: readonly string[];
}

export async function readChange(request: Request): Promise<CodeChange> {
  const { repository, old, directory, ownFiles } = request;
  const { root } = repository;
  const own = ownFiles
    .map((name) => resolve(directory, name))
    .map((path) => (isFile(path) ? realpathSync(path) : path));
  const isRelevant = (name: string): boolean =>
    !PACKAGES.test(`/${name}`) &&
    !name.split('/').some(isByproduct) &&
    !own.some((path) => isWithin(path, join(root, name)));
  // Unlike git, the comparison of the folders has the files inside a submodule.
  const sources = [...new Set(old?.changedFiles ?? request.changed)].filter(isRelevant);
  const ignored = await repository.ignoredFiles(packageFolders(root, await repository.untrackedEntries()));
  const outputs = ignored
    .filter(isRelevant)
    .filter((name) => old === undefined || !haveSameContent(join(old.root, name), join(root, name)));
  const files: ChangedFile[] = [];
  let diffs = 0;
  for (const path of [...sources, ...outputs]) {
    const comment = COMMENT[extname(path)];
    const sideOf = (folder: string): string => (isFile(join(folder, path)) ? join(folder, path) : devNull);
    const hasDiff = old && comment && diffs++ < DIFFS_MAX;
    const edits = hasDiff ? editsOf(await repository.diff(sideOf(old.root), sideOf(root)), comment) : WHOLE_FILE;
    files.push({ path, edits });
  }
  const change = { root, directory, sources, outputs, unrelated: await unrelatedFiles(request) };
  return { root, files, usageOf: (used, hasBase) => usageOf({ ...change, old: hasBase ? old : undefined }, used) };
}

async function unrelatedFiles({ repository, commit, directory, unrelated }: Request): Promise<Set<string>> {
  const patterns = unrelated.map((pattern) => {
    const path = resolve(directory, pattern);
    if (isWithin(repository.root, path)) return `./${relative(repository.root, path)}`;
    return fail('input/invalid', {
      message: 'the pattern is outside the repository',
      path: 'field scan.unrelated',
      received: renderReceived(pattern),
      expected: 'a path or a pattern with *, relative to the test file',
      nextStep: "For example: scan: { unrelated: [tests, '*.test.js'] }",
    });
  });
  return new Set(await repository.filesMatching(commit, patterns));
}

/** `diff` has no context lines. */
function editsOf(diff: string, comment: RegExp): LineEdit[] {
  return diff
    .split(/^@@ /m)
    .slice(1)
    .flatMap((hunk) => {
      const [header = '', ...lines] = hunk.split('\n');
      const start = Number(/\+(\d+)/.exec(header)?.[1]);
      const side = (sign: string): string[] => lines.flatMap((line) => (line.startsWith(sign) ? line.slice(1) : []));
      const added = side('+').map((text, index) => ({ line: start + index, text, isRemoved: false }));
      return [
        ...side('-').map((text) => ({ line: start - Number(added.length > 0), text, isRemoved: true })),
        ...added,
      ];
    })
    .filter(({ text }) => !comment.test(text));
}
