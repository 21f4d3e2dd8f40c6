/** Records the files that the processes of an upgrade load, and refuses a verdict if an old process loads new code. */
import { realpathSync } from 'node:fs';
import { relative } from 'node:path';
import { MIGRATION, parseReplicaName } from '../../../../kernel/services/service-names.ts';
import type { Escape, TestbedSpec } from '../../../../kernel/services/testbed.ts';
import type { LoadedFile } from '../../../../kernel/services/versions.ts';
import { isFile } from '../../../files/find-program.ts';
import type { ProcessSpec } from '../../../processes/start-process.ts';
import { VersionPair } from '../../upgrade/version-pair.ts';

export class VersionGuard {
  /** At most one: an old process that has loaded new code. */
  readonly escapes: Escape[] = [];
  readonly loaded: LoadedFile[] = [];
  private readonly versions: VersionPair;
  private readonly actors: readonly string[];
  /** The paths of each owner's command. */
  private readonly seen = new Map<string, Set<string>>();
  /** The new version runs alone and has loaded no change, so each further file may decide whether the versions differ. */
  private tracesEveryStart: boolean;

  constructor({ old, schema }: NonNullable<TestbedSpec['upgrade']>, actors: readonly string[]) {
    this.versions = new VersionPair(old);
    this.actors = actors;
    this.tracesEveryStart = schema === 'new';
  }

  /** Tracing slows a process down, so usually only the first start of each command gets an observer. */
  observerOf(
    owner: string,
    { directory, command }: ProcessSpec,
  ): ((path: string, isWrite: boolean) => void) | undefined {
    const isOld = this.versions.isOldPath(directory);
    const isMigration = !this.actors.includes(owner) || parseReplicaName(owner).actor === MIGRATION;
    const key = JSON.stringify([owner, command]);
    if (this.seen.has(key) && (isOld || !this.tracesEveryStart)) return undefined;
    const seen = this.seen.get(key) ?? new Set();
    this.seen.set(key, seen);
    return (name, isWrite) => {
      if (seen.has(name)) return;
      seen.add(name);
      if (isWrite || name.startsWith('/proc/') || !isFile(name)) return;
      const path = realpathSync.native(name);
      this.loaded.push({ path, isOld, isMigration });
      if (isOld) this.rejectNewCode(owner, path);
      else if (!isMigration) this.tracesEveryStart &&= !this.versions.isNewCode(path);
    };
  }

  private rejectNewCode(owner: string, path: string): void {
    if (this.escapes.length > 0 || !this.versions.isNewCode(path)) return;
    this.escapes.push({
      kind: 'unsupported',
      code: 'upgrade/shared_code',
      process: owner,
      target: `The old version loaded ${relative(this.versions.old.newRoot, path)} of the new version`,
      remedy:
        'use relative paths in the commands and in env. After an editable install or with workspace links, give the old version its own packages with upgrade.install',
    });
  }
}
