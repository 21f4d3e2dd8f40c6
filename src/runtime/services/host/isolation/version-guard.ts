/** Observes the files that the processes of an upgrade use, to verify that two versions really run. */
import { readFileSync, realpathSync, statSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import { groupBy } from '../../../../kernel/group-by.ts';
import type { Escape, OldVersion } from '../../../../kernel/testbed.ts';
import { isFile } from '../../../files/find-program.ts';
import type { ProcessSpec } from '../../../processes/start-process.ts';
import { isWithin } from '../files/entries.ts';

/** These differ between two copies of one version. */
const INCIDENTAL = /\/(?:__pycache__|node-compile-cache|\.git)\/|\.log$/;

export class VersionGuard {
  /** At most one: an old process that has loaded new code. */
  readonly escapes: Escape[] = [];
  /** A new process has used a file that the old version lacks, or has with other content. */
  hasSeenChange = false;
  private readonly old: OldVersion;
  private readonly changedByName: ReadonlyMap<string, readonly string[]>;
  private readonly traced = new Set<string>();

  constructor(old: OldVersion) {
    this.old = old;
    this.changedByName = groupBy(old.changedFiles, (name) => basename(name));
  }

  /** Tracing slows a process down, so only the first start of each command gets an observer. */
  observerOf(
    owner: string,
    { directory, command }: ProcessSpec,
  ): ((path: string, isWrite: boolean) => void) | undefined {
    const isOld = this.isOldPath(directory);
    const key = JSON.stringify([owner, command]);
    if (this.traced.has(key) || (!isOld && this.hasSeenChange)) return undefined;
    this.traced.add(key);
    const seen = new Set<string>();
    return (path, isWrite) => {
      if (seen.has(path)) return;
      seen.add(path);
      if (isWrite || INCIDENTAL.test(path) || !isFile(path) || path.startsWith('/proc/')) return;
      if (isOld) this.rejectNewCode(owner, realpathSync.native(path));
      else this.hasSeenChange ||= this.isNewCode(realpathSync.native(path));
    };
  }

  private rejectNewCode(owner: string, path: string): void {
    if (this.escapes.length > 0 || !this.isNewCode(path)) return;
    this.escapes.push({
      kind: 'unsupported',
      code: 'upgrade/shared_code',
      process: owner,
      target: `The old version loaded ${relative(this.old.newRoot, path)} of the new version`,
      remedy:
        'use relative paths in the commands and in env. After an editable install or with workspace links, give the old version its own packages with upgrade.install',
    });
  }

  /** Either folder may contain the other. */
  private isOldPath(path: string): boolean {
    const { root, newRoot } = this.old;
    return isWithin(root, path) && !(isWithin(root, newRoot) && isWithin(newRoot, path));
  }

  private isNewCode(path: string): boolean {
    const { root, newRoot } = this.old;
    if (this.isOldPath(path)) return false;
    if (isWithin(newRoot, path) && !haveSameContent(path, join(root, relative(newRoot, path)))) return true;
    // The project may be installed as a copy among the shared packages.
    const sources = this.changedByName.get(basename(path)) ?? [];
    return sources.some((name) => statSync(path).size > 0 && haveSameContent(path, join(newRoot, name)));
  }
}

/** True also if neither path is a file. */
export function haveSameContent(path: string, other: string): boolean {
  if (!isFile(path) || !isFile(other)) return isFile(path) === isFile(other);
  const [own, theirs] = [statSync(path), statSync(other)];
  if (own.ino === theirs.ino && own.dev === theirs.dev) return true;
  return own.size === theirs.size && readFileSync(path).equals(readFileSync(other));
}
