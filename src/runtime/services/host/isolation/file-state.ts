/** Finds the files that carry state between schedules: they change after the snapshot, and are not write-only logs. */
import { createHash } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import type { Caller } from './supervisor-channel.ts';

const HASHED_BYTES_MAX = 16 * 1024 ** 2;

/** `update` reads and writes through one descriptor, as a database does. */
export type Access = 'append' | 'replace' | 'update';

interface Version {
  readonly stamp: string;
  readonly digest: string;
}

interface WrittenFile {
  /** The file, or its private copy. */
  readonly location: string;
  readonly writer: Caller;
  readonly access: Access;
  baseline: Version;
  hasChanged: boolean;
  /** Whether a process may depend on the content. */
  isUsed: boolean;
  /** A temporary file that only its writer has opened, in one schedule, is a leftover, for example of a kill. */
  isScratch: boolean;
}

export class FileState {
  private readonly files = new Map<string, WrittenFile>();
  /** Files that a startup writes. They exist in every schedule, so only a read can reveal a change. */
  private readonly generated = new Set<string>();
  isInSchedules = false;

  /** Call it before the write takes effect. */
  onWrite(path: string, location: string, access: Access, writer: Caller, isScratch: boolean): void {
    if (!writer.launch.isActor) return;
    if (access === 'replace' && !this.isInSchedules) return void this.generated.add(path);
    const file = this.files.get(path) ?? {
      location,
      writer,
      access,
      baseline: versionOf(location),
      hasChanged: false,
      isUsed: false,
      isScratch,
    };
    this.files.set(path, file);
    if (access === 'update' || (access === 'replace' && !this.generated.has(path))) this.onUse(path, writer);
  }

  onUse(path: string, { launch }: Caller): void {
    const file = this.files.get(path);
    if (file === undefined) return;
    file.isUsed = true;
    file.isScratch &&= launch === file.writer.launch && !file.hasChanged;
  }

  /** A database stays open, so it is state even if nothing opens it again. */
  onJournal(database: string): void {
    const file = this.files.get(database);
    if (file !== undefined) file.isScratch = false;
  }

  onStartup(): void {
    this.isInSchedules = false;
  }

  onSnapshot(): void {
    this.isInSchedules = true;
    for (const file of this.files.values()) if (!file.hasChanged) file.baseline = versionOf(file.location);
  }

  uncontrolled(): { readonly path: string; readonly writer: Caller }[] {
    if (this.isInSchedules) for (const [path, file] of this.files) if (!file.hasChanged) this.compare(path, file);
    return [...this.files].flatMap(([path, { hasChanged, isUsed, isScratch, writer }]) =>
      hasChanged && isUsed && !isScratch ? { path, writer } : [],
    );
  }

  private compare(path: string, file: WrittenFile): void {
    const current = versionOf(file.location, file.baseline);
    file.hasChanged = current.digest !== file.baseline.digest;
    file.baseline = current;
    // The next write to such a file opens it again.
    if (!file.hasChanged && (file.access === 'replace' || current.stamp === '')) this.files.delete(path);
  }
}

/** The digest ignores a rewrite with the same content, as by a build at each restart. */
function versionOf(path: string, known?: Version): Version {
  try {
    const { size, mtimeMs } = statSync(path);
    const stamp = `${size} ${mtimeMs}`;
    if (stamp === known?.stamp) return known;
    return {
      stamp,
      digest: size > HASHED_BYTES_MAX ? stamp : createHash('sha256').update(readFileSync(path)).digest('hex'),
    };
  } catch {
    return { stamp: '', digest: '' };
  }
}
