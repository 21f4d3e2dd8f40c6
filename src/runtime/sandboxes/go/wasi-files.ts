/** The file functions of WASI preview 1, on a simulated disk. */
import { posix } from 'node:path';
import { VIRTUAL_EPOCH_MS } from '../../../kernel/sandbox.ts';
import { DiskError, type FileStatus, type FileSystem } from '../../../kernel/simulated-disk.ts';
import type { LinearMemory } from './linear-memory.ts';
import type { HostFunction } from './webassembly.ts';

export const ERRNO = {
  SUCCESS: 0,
  EAGAIN: 6,
  EBADF: 8,
  EEXIST: 20,
  EINVAL: 28,
  EIO: 29,
  EISDIR: 31,
  ENOENT: 44,
  ENOSPC: 51,
  ENOTDIR: 54,
  ENOTEMPTY: 55,
  ESPIPE: 70,
} as const;

/** The only preopened directory is `/`. Descriptors below it are the standard streams, and those above it are files. */
export const ROOT_DESCRIPTOR = 3;

/** WASI has no type for a pipe. */
const FILE_TYPE = { unknown: 0, directory: 3, regular: 4 } as const;
const OPEN = { create: 1, directory: 2, exclusive: 4, truncate: 8 } as const;
const DESCRIPTOR_FLAG = { append: 1, dataSync: 2, nonBlocking: 4, sync: 16 } as const;
const RIGHT = { read: 2n, write: 64n } as const;
const WHENCE = ['start', 'current', 'end'] as const;
const FDSTAT_BYTES = 24;
const FILESTAT_BYTES = 64;
const DIRENT_BYTES = 24;
const EPOCH_NS = BigInt(VIRTUAL_EPOCH_MS) * 1_000_000n;

interface OpenFile {
  /** The descriptor on the simulated disk. */
  readonly handle: number;
  readonly path: string;
  readonly flags: number;
  /** A directory's entries when its listing began, so that removals do not shift the later ones. */
  entries?: readonly Buffer[];
}

function fileType(status: FileStatus | undefined): number {
  if (status === undefined) return FILE_TYPE.unknown;
  return status.isDirectory ? FILE_TYPE.directory : FILE_TYPE.regular;
}

/** The open files of one process. Failures throw a `DiskError`. */
export class FileTable {
  readonly disk: FileSystem;
  private readonly files = new Map<number, OpenFile>();
  private readonly inodes = new Map<string, number>();
  private nextDescriptor = ROOT_DESCRIPTOR + 1;

  constructor(disk: FileSystem) {
    this.disk = disk;
  }

  get(descriptor: number): OpenFile {
    const file = this.files.get(descriptor);
    if (file === undefined) throw new DiskError(descriptor <= ROOT_DESCRIPTOR ? 'EINVAL' : 'EBADF');
    return file;
  }

  resolve(directory: number, path: string): string {
    return posix.resolve(directory === ROOT_DESCRIPTOR ? '/' : this.get(directory).path, path);
  }

  open(path: string, openFlags: number, rights: bigint, flags: number): number {
    if (openFlags & OPEN.directory && !this.disk.stat(path).isDirectory) throw new DiskError('ENOTDIR');
    const write = (rights & RIGHT.write) !== 0n;
    const handle = this.disk.open(path, {
      read: (rights & RIGHT.read) !== 0n || !write,
      write,
      append: (flags & DESCRIPTOR_FLAG.append) !== 0,
      create: (openFlags & OPEN.create) !== 0,
      exclusive: (openFlags & OPEN.exclusive) !== 0,
      truncate: (openFlags & OPEN.truncate) !== 0,
      sync: (flags & (DESCRIPTOR_FLAG.sync | DESCRIPTOR_FLAG.dataSync)) !== 0,
    });
    this.files.set(this.nextDescriptor, { handle, path, flags });
    return this.nextDescriptor++;
  }

  close(descriptor: number): void {
    if (descriptor <= ROOT_DESCRIPTOR) return;
    const { handle } = this.get(descriptor);
    this.files.delete(descriptor);
    this.disk.close(handle);
  }

  /** Go skips directory entries whose inode is 0, and `os.SameFile` compares inodes. */
  inode(path: string): number {
    const inode = this.inodes.get(path) ?? this.inodes.size + 1;
    this.inodes.set(path, inode);
    return inode;
  }

  /** The WASI `dirent` records of a directory, starting at the index `cookie`. */
  entries(descriptor: number, cookie: number): Buffer {
    const file = this.get(descriptor);
    if (cookie === 0 || file.entries === undefined) {
      file.entries = this.disk.list(file.path).map((name, index) => {
        const path = posix.join(file.path, name);
        const entry = Buffer.concat([Buffer.alloc(DIRENT_BYTES), Buffer.from(name)]);
        entry.writeUInt32LE(index + 1, 0);
        entry.writeUInt32LE(this.inode(path), 8);
        entry.writeUInt32LE(entry.length - DIRENT_BYTES, 16);
        entry.writeUInt8(fileType(this.disk.stat(path)), 20);
        return entry;
      });
    }
    return Buffer.concat(file.entries.slice(cookie));
  }
}

/** The instance's memory, and the files of the process that currently runs in it. */
export interface FileContext {
  readonly memory: LinearMemory;
  readonly files: FileTable;
}

/** Converts a function that throws a `DiskError` into one that returns an errno. */
export function withErrno<Parameters extends unknown[]>(
  operation: (...parameters: Parameters) => unknown,
): (...parameters: Parameters) => number {
  return (...parameters) => {
    try {
      operation(...parameters);
      return ERRNO.SUCCESS;
    } catch (error) {
      if (error instanceof DiskError) return ERRNO[error.code];
      throw error;
    }
  };
}

function writeStatus({ memory }: FileContext, pointer: number, status: FileStatus | undefined, inode: number): void {
  memory.slice(pointer, FILESTAT_BYTES).fill(0);
  memory.setUint64(pointer + 8, inode);
  memory.view.setUint8(pointer + 16, fileType(status));
  memory.setUint64(pointer + 24, 1);
  memory.setUint64(pointer + 32, status?.size ?? 0);
  for (const offset of [40, 48, 56]) memory.view.setBigUint64(pointer + offset, EPOCH_NS, true);
}

/** The functions that take a descriptor. `fd_read` and `fd_write` are for files only. */
export function descriptorFunctions(context: FileContext) {
  const handle = (descriptor: number): number => context.files.get(descriptor).handle;
  const read = (descriptor: number, vector: number, result: number, position?: number): void => {
    const { memory, files } = context;
    memory.setUint32(result, files.disk.read(handle(descriptor), memory.vector(vector), position));
  };
  const write = (descriptor: number, vector: number, result: number, position?: number): void => {
    const bytes = context.memory.vector(vector);
    context.files.disk.write(handle(descriptor), bytes, position);
    context.memory.setUint32(result, bytes.length);
  };
  const seek = withErrno((descriptor: number, offset: bigint, whence: number, result: number) => {
    const origin = WHENCE[whence];
    if (origin === undefined) throw new DiskError('EINVAL');
    context.memory.setUint64(result, context.files.disk.seek(handle(descriptor), Number(offset), origin));
  });
  return {
    fd_read: withErrno(read),
    fd_write: withErrno(write),
    fd_pread: withErrno((descriptor: number, vector: number, _count: number, position: bigint, result: number) =>
      read(descriptor, vector, result, Number(position)),
    ),
    fd_pwrite: withErrno((descriptor: number, vector: number, _count: number, position: bigint, result: number) =>
      write(descriptor, vector, result, Number(position)),
    ),
    fd_seek: (descriptor: number, offset: bigint, whence: number, result: number) =>
      descriptor < ROOT_DESCRIPTOR ? ERRNO.ESPIPE : seek(descriptor, offset, whence, result),
    fd_close: withErrno((descriptor: number) => context.files.close(descriptor)),
    fd_sync: withErrno((descriptor: number) => context.files.disk.sync(handle(descriptor))),
    fd_filestat_set_size: withErrno((descriptor: number, size: bigint) =>
      context.files.disk.truncate(handle(descriptor), Number(size)),
    ),
    fd_filestat_get: withErrno((descriptor: number, result: number) => {
      if (descriptor < ROOT_DESCRIPTOR) return writeStatus(context, result, undefined, 0);
      const file = context.files.get(descriptor);
      writeStatus(context, result, context.files.disk.stat(file.handle), context.files.inode(file.path));
    }),
    fd_fdstat_get: withErrno((descriptor: number, result: number) => {
      const { memory, files } = context;
      const file = descriptor < ROOT_DESCRIPTOR ? undefined : files.get(descriptor);
      memory.slice(result, FDSTAT_BYTES).fill(0);
      memory.view.setUint8(result, fileType(file && files.disk.stat(file.handle)));
      // Go waits for a non-blocking stream in `poll_oneoff`, where the process can be suspended.
      memory.view.setUint16(result + 2, file?.flags ?? DESCRIPTOR_FLAG.nonBlocking, true);
    }),
    fd_fdstat_set_flags: () => ERRNO.SUCCESS,
    fd_readdir: withErrno((descriptor: number, buffer: number, length: number, cookie: bigint, result: number) => {
      const { memory, files } = context;
      memory.setUint32(result, files.entries(descriptor, Number(cookie)).copy(memory.slice(buffer, length)));
    }),
  };
}

/** The functions that take a path, as a directory descriptor, a pointer and a length. */
export function pathFunctions(context: FileContext): Record<string, HostFunction> {
  type Path = [directory: number, pointer: number, length: number];
  const resolve = (...[directory, pointer, length]: Path): string =>
    context.files.resolve(directory, context.memory.slice(pointer, length).toString());
  return {
    fd_prestat_get: withErrno((descriptor: number, result: number) => {
      if (descriptor !== ROOT_DESCRIPTOR) throw new DiskError('EBADF');
      context.memory.setUint32(result, 0);
      context.memory.setUint32(result + 4, '/'.length);
    }),
    fd_prestat_dir_name: withErrno((_descriptor: number, result: number) => context.memory.bytes.write('/', result)),
    path_open: withErrno((...call: [number, number, number, number, number, bigint, bigint, number, number]) => {
      const [directory, , pointer, length, openFlags, rights, , flags, result] = call;
      const path = resolve(directory, pointer, length);
      context.memory.setUint32(result, context.files.open(path, openFlags, rights, flags));
    }),
    path_filestat_get: withErrno(
      (directory: number, _flags: number, pointer: number, length: number, result: number) => {
        const path = resolve(directory, pointer, length);
        writeStatus(context, result, context.files.disk.stat(path), context.files.inode(path));
      },
    ),
    path_readlink: withErrno((directory: number, pointer: number, length: number) => {
      context.files.disk.stat(resolve(directory, pointer, length));
      // The simulated disk has no symbolic links.
      throw new DiskError('EINVAL');
    }),
    path_create_directory: withErrno((...path: Path) => context.files.disk.makeDirectory(resolve(...path))),
    path_remove_directory: withErrno((...path: Path) => context.files.disk.removeDirectory(resolve(...path))),
    path_unlink_file: withErrno((...path: Path) => context.files.disk.unlink(resolve(...path))),
    path_rename: withErrno((directory: number, pointer: number, length: number, ...to: Path) =>
      context.files.disk.rename(resolve(directory, pointer, length), resolve(...to)),
    ),
  };
}
