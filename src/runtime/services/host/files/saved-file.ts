/** The content and mode of a private file at one moment. A revert keeps the inode, because a process may have it open. */
import {
  chmodSync,
  closeSync,
  constants,
  copyFileSync,
  lstatSync,
  openSync,
  readFileSync,
  rmSync,
  type Stats,
  truncateSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { statOf } from './entries.ts';

const MEMORY_BYTES_MAX = 256 * 1024;
const READ_WRITE = 0o600;

export class SavedFile {
  /** A large log is reverted by truncation. */
  isAppendOnly = true;
  /** A write through a mapping need not change the modification time. */
  isMapped = false;
  /** A file that the rollback removes keeps its content, because a process may be executing it. */
  needsRevert = true;
  private readonly location: string;
  /** The content, or the path of a copy. */
  private readonly content: Buffer | string;
  private stats: Stats;

  constructor(location: string, sparePath: string) {
    this.location = location;
    const { size } = lstatSync(location);
    if (size > MEMORY_BYTES_MAX) copyFileSync(location, sparePath, constants.COPYFILE_FICLONE);
    this.content = size > MEMORY_BYTES_MAX ? sparePath : readQuietly(location);
    this.stats = lstatSync(location);
  }

  hasOtherContent(): boolean {
    const { content, stats } = this;
    const current = statOf(this.location);
    if (current?.ino !== stats.ino) return false;
    if (current.size !== stats.size) return true;
    if (typeof content !== 'string') return !content.equals(readQuietly(this.location));
    return (
      (this.isMapped || current.ctimeMs !== stats.ctimeMs) && !readFileSync(content).equals(readQuietly(this.location))
    );
  }

  isCurrentAt(location: string): boolean {
    return this.needsRevert && location === this.location && !this.hasOtherTime('ctimeMs') && !this.hasOtherContent();
  }

  wasWritten(): boolean {
    return this.hasOtherTime('mtimeMs') || this.hasOtherContent();
  }

  wasRead(): boolean {
    return this.hasOtherTime('atimeMs');
  }

  revert(): void {
    const { location, content, stats } = this;
    if (this.needsRevert && this.hasOtherContent()) {
      chmodSync(location, READ_WRITE);
      if (typeof content !== 'string') writeFileSync(location, content, { flag: 'r+' });
      else if (!this.isAppendOnly || lstatSync(location).size < stats.size) copyFileSync(content, location);
      truncateSync(location, stats.size);
    }
    if (this.needsRevert && lstatSync(location).mode !== stats.mode) chmodSync(location, stats.mode);
    this.stats = lstatSync(location);
  }

  discard(): void {
    if (typeof this.content === 'string') rmSync(this.content, { force: true });
  }

  private hasOtherTime(time: 'atimeMs' | 'ctimeMs' | 'mtimeMs'): boolean {
    return (statOf(this.location) ?? this.stats)[time] !== this.stats[time];
  }
}

/** Whether the file system of this new file records reads, which a mount with `noatime` does not. */
export function recordsReads(probe: string): boolean {
  writeFileSync(probe, ' ');
  utimesSync(probe, 0, 0);
  readFileSync(probe);
  return lstatSync(probe).atimeMs > 0;
}

/** Keeps the access time, and ignores the mode of the file. */
export function readQuietly(path: string): Buffer {
  const { mode, size } = lstatSync(path);
  if (size === 0) return Buffer.alloc(0);
  const isReadable = mode & constants.S_IRUSR;
  if (!isReadable) chmodSync(path, READ_WRITE);
  const file = openSync(path, constants.O_NOATIME);
  try {
    return readFileSync(file);
  } finally {
    closeSync(file);
    if (!isReadable) chmodSync(path, mode);
  }
}
