/** Stores the state of some paths of a view in a folder, and applies it to another view. */
import { mkdirSync, readFileSync, readlinkSync, symlinkSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { copyEntry } from './entries.ts';
import type { FileView } from './file-view.ts';

const MANIFEST = 'layer.json';

/** A folder with a whiteout replaces the real one. A file's content is stored under the index of its change. */
type Change = { readonly path: string } & (
  | { readonly kind: 'whiteout' | 'folder' }
  | { readonly kind: 'link'; readonly target: string }
  | { readonly kind: 'file'; readonly seconds: number }
);

export function saveLayer(view: FileView, paths: Iterable<string>, folder: string): void {
  mkdirSync(folder);
  const changes: Change[] = [];
  for (const path of [...paths].sort()) {
    if (!view.isFolder(dirname(path))) continue;
    const { location, stats } = view.lookUp(path);
    if (stats === undefined || view.whiteouts.has(path)) changes.push({ path, kind: 'whiteout' });
    if (stats === undefined || location === path) continue;
    if (stats.isDirectory()) changes.push({ path, kind: 'folder' });
    else if (stats.isSymbolicLink()) changes.push({ path, kind: 'link', target: readlinkSync(location) });
    else {
      copyEntry(location, join(folder, String(changes.length)));
      changes.push({ path, kind: 'file', seconds: stats.mtimeMs / 1_000 });
    }
  }
  writeFileSync(join(folder, MANIFEST), JSON.stringify(changes));
}

export function readLayer(folder: string): Change[] {
  return JSON.parse(readFileSync(join(folder, MANIFEST), 'utf8')) as Change[];
}

export function applyLayer(view: FileView, folder: string): void {
  for (const [index, change] of readLayer(folder).entries()) {
    const { path, kind } = change;
    if (kind === 'folder') {
      view.createFolders(path);
      continue;
    }
    view.createFolders(dirname(path));
    view.remove(path);
    if (kind === 'link') view.create(path, (location) => symlinkSync(change.target, location));
    if (kind !== 'file') continue;
    const copy = view.create(path, (location) => copyEntry(join(folder, String(index)), location));
    utimesSync(copy, change.seconds, change.seconds);
  }
}
