/** Finds the long tests of the changed folders, in the order in which a limited budget should run them. */
import { execFileSync } from 'node:child_process';
import { posix } from 'node:path';

type Changes = readonly (readonly string[])[];

const MAIN = 'origin/main';
const COMMITS_MAX = 30;
/** A tool, an engine or another module with its own tests. */
const AREA = /^(?:src\/)?[^/]+\/[^/]+\//;

/**
 * Returns the paths of each change. A branch and its uncommitted files are one change. On a clean main, each recent
 * commit is one, the newest first.
 */
export function readChanges(root: string): string[][] {
  const git = (...args: string[]): string[] =>
    execFileSync('git', args, { cwd: root, encoding: 'utf8' })
      .split(/[\0\n]/)
      .filter(Boolean);
  const base = git('branch', '--remotes', '--list', MAIN).length > 0 ? MAIN : 'HEAD';
  const pending = [
    ...git('diff', '-z', '--name-only', 'HEAD'),
    ...git('ls-files', '-z', '--others', '--exclude-standard'),
    ...git('log', '-z', '--name-only', '--format=', `${base}..HEAD`),
  ];
  if (pending.length > 0) return [[...new Set(pending)]];
  return git('rev-list', '--no-merges', `--max-count=${COMMITS_MAX}`, 'HEAD').map((commit) =>
    git('show', '-z', '--name-only', '--format=', commit),
  );
}

/** The files of a change take turns, so that a folder with many tests does not use up the budget. */
export function testsOfChanges(changes: Changes, tests: readonly string[], history: Changes = []): string[] {
  const testsOf = (path: string): string[] => {
    const related = history.flatMap((files) =>
      files.includes(path) ? files.filter((file) => tests.includes(file)) : [],
    );
    const near = testsNear(path, tests);
    return [...new Set([...near.filter((test) => stemOf(test) === stemOf(path)), ...related, ...near])];
  };
  const ordered = changes.flatMap((paths) =>
    paths.flatMap((path) => [...testsOf(path).entries()]).sort(([a], [b]) => a - b),
  );
  return [...new Set(ordered.map(([, test]) => test))];
}

/** The file's own test comes first, then those of its folder, and then the others of its area. */
function testsNear(path: string, tests: readonly string[]): string[] {
  const area = AREA.exec(path)?.[0];
  const folder = posix.dirname(path);

  const distanceOf = (test: string): number => posix.relative(stemOf(path), stemOf(test)).split('/').length;
  return tests
    .filter((test) => (area === undefined ? posix.dirname(test) === folder : test.startsWith(area)))
    .sort((a, b) => distanceOf(a) - distanceOf(b));
}

function stemOf(file: string): string {
  return file.replace(/\.[^/]*$/, '');
}
