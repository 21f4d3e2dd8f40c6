/** A fix and its test share a commit, so the history links a file to its tests in other folders. */
import { execFileSync } from 'node:child_process';

/** A larger commit is a refactoring, which says nothing about its files. */
const FILES_MAX = 12;

/** Returns the files of each small commit by their current paths, the newest commit first. */
export function readHistory(root: string): string[][] {
  const log = execFileSync('git', ['log', '--no-merges', '--name-status', '--find-renames', '--format=%x00'], {
    cwd: root,
    encoding: 'utf8',
    maxBuffer: Infinity,
  });
  const currentPaths = new Map<string, string>();
  const currentPathOf = (line: string): string => {
    const [, before = '', after = before] = line.split('\t');
    const current = currentPaths.get(after) ?? after;
    currentPaths.set(before, current);
    return current;
  };
  return log
    .split('\0')
    .map((commit) => commit.split('\n').filter(Boolean).map(currentPathOf))
    .filter(({ length }) => length > 0 && length <= FILES_MAX);
}
