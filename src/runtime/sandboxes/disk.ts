/** Implements `SimulatedDisk` in memory. Error codes follow Linux. */
import {
  DiskError,
  type FileObserver,
  type FileOperation,
  type FileStatus,
  type FileSystem,
  type OpenFlags,
  type SimulatedDisk,
} from '../../kernel/simulated-disk.ts';
import { DiskFaults } from './disk-faults.ts';
import { Directory, File, type Inode, type Link, NULL_DEVICE, Volume } from './disk-volume.ts';

interface Usage {
  readonly written: Set<string>;
  readonly read: Set<string>;
  recoveredBytes: number;
  writtenBytes: number;
  readonly operations: Record<FileOperation, number>;
  lostChanges: number;
}

interface OpenFile {
  readonly path: string;
  readonly inode: Inode;
  readonly flags: OpenFlags;
  offset: number;
}

const FIRST_DESCRIPTOR = 3;
const DIRECTORY_STATUS: FileStatus = { isDirectory: true, size: 4096 };

/** See `SimulatorContext.createDisk`. The `hidden` paths are absolute and normalized. */
export function createDisk(hidden: readonly string[]): SimulatedDisk {
  const volume = new Volume(hidden);
  const usage: Usage = {
    written: new Set(),
    read: new Set(),
    recoveredBytes: 0,
    writtenBytes: 0,
    operations: { create: 0, write: 0, truncate: 0, sync: 0, rename: 0, remove: 0 },
    lostChanges: 0,
  };
  const faults = new DiskFaults(volume);
  const observers: FileObserver[] = [];
  let current: Mount | undefined;
  let mounts = 0;
  return {
    usage,
    observers,
    mount: () => {
      current?.end();
      current = new Mount(volume, usage, faults, observers, ++mounts);
      return current;
    },
    crash: (powerLoss) => {
      current?.end();
      if (powerLoss !== undefined) usage.lostChanges += volume.losePower(powerLoss);
      faults.evictCache();
    },
    inject: (error) => faults.inject(error),
    corrupt: (prng) => faults.corrupt(usage.written, prng),
  };
}

class Mount implements FileSystem {
  private readonly volume: Volume;
  private readonly usage: Usage;
  private readonly faults: DiskFaults;
  private readonly observers: readonly FileObserver[];
  private readonly number: number;
  private readonly openFiles: (OpenFile | undefined)[] = [];
  private hasEnded = false;

  constructor(volume: Volume, usage: Usage, faults: DiskFaults, observers: readonly FileObserver[], number: number) {
    this.volume = volume;
    this.usage = usage;
    this.faults = faults;
    this.observers = observers;
    this.number = number;
  }

  end(): void {
    this.hasEnded = true;
  }

  open(path: string, flags: OpenFlags): number {
    if (isReadable(flags) && !mayBeLog(flags)) this.noteRead(path);
    const link = this.resolve(path);
    if (link.inode !== undefined && flags.create && flags.exclusive) throw new DiskError('EEXIST');
    const file: OpenFile = { path, inode: link.inode ?? this.createFile(path, link, flags), flags, offset: 0 };
    if (file.inode instanceof Directory) {
      if (isWritable(flags) || flags.create || flags.truncate) throw new DiskError('EISDIR');
    } else if (file.inode.content.size > 0 && flags.truncate) this.resize(path, file.inode, 0);
    const free = this.openFiles.indexOf(undefined);
    const index = free === -1 ? this.openFiles.length : free;
    this.openFiles[index] = file;
    return FIRST_DESCRIPTOR + index;
  }

  close(descriptor: number): void {
    if (this.hasEnded) return;
    this.openFile(descriptor);
    this.openFiles[descriptor - FIRST_DESCRIPTOR] = undefined;
  }

  read(descriptor: number, into: Uint8Array, position?: number): number {
    const file = this.openFile(descriptor);
    if (!isReadable(file.flags)) throw new DiskError('EBADF');
    if (file.inode instanceof Directory) throw new DiskError('EISDIR');
    if (mayBeLog(file.flags)) this.noteRead(file.path);
    const count = file.inode.content.read(into, checkedOffset(position ?? file.offset));
    if (position === undefined) file.offset += count;
    if (file.inode.firstWriter < this.number) this.usage.recoveredBytes += count;
    return count;
  }

  write(descriptor: number, bytes: Uint8Array, position?: number): void {
    const file = this.openFile(descriptor);
    const { inode, flags, path } = file;
    if (!isWritable(flags) || inode instanceof Directory) throw new DiskError('EBADF');
    if (bytes.length === 0 || path === NULL_DEVICE) return;
    // Linux appends even if a position is given.
    const start = flags.append ? inode.size : checkedOffset(position ?? file.offset);
    this.faults.beforeWrite(inode, start, start + bytes.length);
    this.volume.write(inode, bytes, start);
    this.usage.writtenBytes += bytes.length;
    if (position === undefined) file.offset = start + bytes.length;
    if (inode.firstWriter > this.number) inode.firstWriter = this.number;
    this.usage.written.add(path);
    this.record('write', path);
    if (flags.sync) this.sync(descriptor);
  }

  seek(descriptor: number, offset: number, whence: 'start' | 'current' | 'end'): number {
    const file = this.openFile(descriptor);
    const base = whence === 'start' ? 0 : whence === 'current' ? file.offset : statusOf(file.inode).size;
    file.offset = checkedOffset(base + offset);
    return file.offset;
  }

  truncate(descriptor: number, size: number): void {
    const { inode, flags, path } = this.openFile(descriptor);
    if (!isWritable(flags) || inode instanceof Directory || path === NULL_DEVICE) throw new DiskError('EINVAL');
    if (checkedOffset(size) !== inode.size) this.resize(path, inode, size);
  }

  sync(descriptor: number): void {
    const { inode, path } = this.openFile(descriptor);
    this.faults.beforeSync(inode);
    this.volume.sync(inode);
    this.record('sync', path);
  }

  stat(pathOrDescriptor: string | number): FileStatus {
    if (typeof pathOrDescriptor === 'number') return statusOf(this.openFile(pathOrDescriptor).inode);
    if (!this.hasEnded) this.usage.read.add(pathOrDescriptor);
    return statusOf(existing(this.resolve(pathOrDescriptor)));
  }

  rename(from: string, to: string): void {
    const source = this.resolve(from);
    const target = this.resolve(to);
    const inode = existing(source);
    if (from === to) return;
    if (from === '/' || to.startsWith(`${from}/`)) throw new DiskError('EINVAL');
    if (from.startsWith(`${to}/`)) throw new DiskError('ENOTEMPTY');
    if (target.inode !== undefined) this.checkRemovable(target.inode, inode instanceof Directory);
    this.volume.relink(inode, source, target);
    this.usage.written.add(to);
    this.record('rename', from);
  }

  unlink(path: string): void {
    this.remove(path, false);
  }

  makeDirectory(path: string): void {
    const link = this.resolve(path);
    if (link.inode !== undefined) throw new DiskError('EEXIST');
    this.volume.relink(new Directory(), undefined, link);
    this.record('create', path);
  }

  removeDirectory(path: string): void {
    this.remove(path, true);
  }

  list(path: string): readonly string[] {
    const inode = existing(this.resolve(path));
    if (inode instanceof File) throw new DiskError('ENOTDIR');
    return this.volume.list(inode);
  }

  private createFile(path: string, link: Link, flags: OpenFlags): File {
    if (!flags.create) throw new DiskError('ENOENT');
    const file = new File();
    this.volume.relink(file, undefined, link);
    this.usage.written.add(path);
    this.record('create', path);
    return file;
  }

  private resize(path: string, file: File, size: number): void {
    const operation = size < file.size ? 'truncate' : 'write';
    this.volume.truncate(file, size);
    if (file.firstWriter > this.number) file.firstWriter = this.number;
    this.usage.written.add(path);
    this.record(operation, path);
  }

  private remove(path: string, isDirectory: boolean): void {
    const link = this.resolve(path);
    const inode = existing(link);
    this.checkRemovable(inode, isDirectory);
    this.volume.relink(inode, link, undefined);
    this.record('remove', path);
  }

  private record(operation: FileOperation, path: string): void {
    this.usage.operations[operation] += 1;
    for (const observer of this.observers) observer(operation, path);
  }

  private checkRemovable(inode: Inode, isDirectory: boolean): void {
    if (inode instanceof Directory !== isDirectory) throw new DiskError(isDirectory ? 'ENOTDIR' : 'EISDIR');
    if (inode instanceof Directory && this.volume.list(inode).length > 0) throw new DiskError('ENOTEMPTY');
  }

  private resolve(path: string): Link {
    if (this.hasEnded) throw new DiskError('EIO');
    return this.volume.resolve(path);
  }

  private noteRead(path: string): void {
    if (!this.hasEnded && path !== NULL_DEVICE) this.usage.read.add(path);
  }

  private openFile(descriptor: number): OpenFile {
    if (this.hasEnded) throw new DiskError('EIO');
    const file = this.openFiles[descriptor - FIRST_DESCRIPTOR];
    if (file === undefined) throw new DiskError('EBADF');
    return file;
  }
}

function isWritable({ write, append }: OpenFlags): boolean {
  return write === true || append === true;
}

/** As with `O_RDONLY`, reading is the default. */
function isReadable(flags: OpenFlags): boolean {
  return flags.read === true || !isWritable(flags);
}

/** A log file is often opened for reading too, but never read. */
function mayBeLog({ write, append, create, exclusive }: OpenFlags): boolean {
  return append === true || (write === true && create === true && exclusive !== true);
}

function existing({ inode }: Link): Inode {
  if (inode === undefined) throw new DiskError('ENOENT');
  return inode;
}

function statusOf(inode: Inode): FileStatus {
  return inode instanceof Directory ? DIRECTORY_STATUS : { isDirectory: false, size: inode.size };
}

function checkedOffset(offset: number): number {
  if (!Number.isSafeInteger(offset) || offset < 0) throw new DiskError('EINVAL');
  return offset;
}
