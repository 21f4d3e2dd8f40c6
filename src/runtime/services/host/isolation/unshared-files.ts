/**
 * Detects that one version of an upgrade misses a file that the other has created in its own folder, such as an upload. A
 * deployment may keep such files on a shared volume, so the failure that follows is no evidence.
 */
import { existsSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import type { Escape } from '../../../../kernel/services/testbed.ts';
import type { OldVersion } from '../../../../kernel/services/versions.ts';
import { isWithin } from '../files/entries.ts';
import type { FileView } from '../files/file-view.ts';

export class UnsharedFiles {
  /** Either folder may contain the other, so the longer path comes first. */
  private readonly roots: readonly string[];
  private readonly view: FileView;
  private readonly writtenNames = new Set<string>();
  /** The relative name of each path that the current request has missed. */
  private readonly missing = new Map<string, string>();
  private missedEarlier: string[] = [];

  constructor({ root, newRoot }: OldVersion, view: FileView) {
    this.roots = [root, newRoot].sort((a, b) => b.length - a.length);
    this.view = view;
  }

  /** Needs no tracing, because a supervisor reports every access to the base name of a changed file. */
  readonly onFile = (path: string, isWrite: boolean): void => {
    if (isWrite) {
      this.writtenNames.add(basename(path));
      // A request creates a missing cache entry itself.
      this.missing.delete(path);
    } else if (this.writtenNames.has(basename(path))) this.onRead(path);
  };

  onRequest(): void {
    this.missedEarlier = this.firstMissed();
  }

  escapes(): Escape[] {
    return this.firstMissed().map((name) => ({
      kind: 'unsupported',
      code: 'upgrade/unshared_file',
      process: '',
      target: `One version looked for ${name}, which the other had created in its own folder`,
      remedy: 'give both versions one absolute folder for such files with env, and list it under writable_paths',
    }));
  }

  private firstMissed(): string[] {
    return [...this.missedEarlier, ...this.missing.values()].slice(0, 1);
  }

  private onRead(path: string): void {
    const { roots, view } = this;
    const own = roots.find((root) => isWithin(root, path));
    if (own === undefined || view.lookUp(path).stats !== undefined) return;
    const name = relative(own, path);
    const isCreated = (each: string): boolean => view.lookUp(each).stats?.isFile() === true && !existsSync(each);
    if (roots.some((root) => isCreated(join(root, name)))) this.missing.set(path, name);
  }
}
