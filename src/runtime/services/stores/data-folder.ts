/** Copies the data folder of a server. Each copy gets a fixed modification time, which any later write replaces. */
import { chownSync, constants, copyFileSync, lstatSync, mkdirSync, readdirSync, rmSync, utimesSync } from 'node:fs';
import { Inconclusive } from '../../../kernel/services/testbed.ts';

const COPY_SECONDS = 1;

/** Makes `to` equal to `from`. If `to` is an earlier copy of `from`, only the files written since then are copied. */
export function syncFolder(from: string, to: string, owner?: number): void {
  if (mkdirSync(to, { recursive: true, mode: 0o700 }) !== undefined && owner !== undefined) chownSync(to, owner, owner);
  const stale = new Set(readdirSync(to));
  for (const entry of readdirSync(from, { withFileTypes: true })) {
    const [source, target] = [`${from}/${entry.name}`, `${to}/${entry.name}`];
    const exists = stale.delete(entry.name);
    if (entry.isSymbolicLink())
      throw new Inconclusive(
        'service/unsupported',
        'The database has a tablespace outside its folder, which cannot be reset: remove it for this test.',
      );
    if (entry.isDirectory()) syncFolder(source, target, owner);
    else if (entry.isFile() && !(exists && isUnchangedCopy(target))) {
      if (exists) rmSync(target);
      copyFile(source, target, owner);
      utimesSync(target, COPY_SECONDS, COPY_SECONDS);
    }
  }
  for (const name of stale) rmSync(`${to}/${name}`, { recursive: true });
}

export function isUnchangedCopy(path: string): boolean {
  return lstatSync(path).mtimeMs === 1_000 * COPY_SECONDS;
}

export function copyFile(from: string, to: string, owner: number | undefined): void {
  copyFileSync(from, to, constants.COPYFILE_EXCL);
  if (owner !== undefined) chownSync(to, owner, owner);
}
