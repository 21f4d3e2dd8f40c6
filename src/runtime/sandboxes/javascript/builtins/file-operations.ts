/** The operations of `node:fs` on the simulated disk, with the arguments of their synchronous forms. */
import fs from 'node:fs';
import { constants as osConstants } from 'node:os';
import { posix, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { getSystemErrorMap } from 'node:util';
import { DiskError, type FileStatus, type FileSystem, type OpenFlags } from '../../../../kernel/simulated-disk.ts';
import { IS_WINDOWS, toDiskPath, toHostPath } from '../../disk-path.ts';
import { refuse, running } from '../simulated-process.ts';
import { writeBytes } from './stdio.ts';

export type PathLike = string | Buffer | URL;
/** A path, a descriptor or a `FileHandle`. */
type FileLike = PathLike | number | { readonly fd: number };
type Position = number | bigint | null | undefined;

interface Options {
  readonly encoding?: BufferEncoding | null;
  readonly flag?: string | number;
  readonly flush?: boolean;
  readonly recursive?: boolean;
  readonly force?: boolean;
  readonly withFileTypes?: boolean;
  readonly throwIfNoEntry?: boolean;
  readonly bigint?: boolean;
}

interface Range {
  readonly offset?: number;
  readonly length?: number;
  readonly position?: Position;
}

/** An operation of several system calls. It yields the name of each call after the first, before making it. */
export type Steps = Generator<string, void>;

const { O_WRONLY, O_RDWR, O_APPEND, O_CREAT, O_EXCL, O_TRUNC, O_SYNC, O_DSYNC, COPYFILE_EXCL } = fs.constants;
const STANDARD_STREAM = /^\/(?:dev\/(?:fd\/|std)|proc\/self\/fd\/)(?:(0|in)|(1|out)|(2|err))$/;
const NORMALIZED_PATH = /^(?:\/[^/.][^/]*)+$/;
const SYSTEM_ERRORS = new Map([...getSystemErrorMap().values()]);

/** Makes a system call, and converts its failure to the error that Node.js throws. */
function call<Result>(syscall: string, path: string | number, action: (files: FileSystem) => Result): Result {
  const owner = running();
  owner.assertAlive();
  try {
    return action(owner.host.files);
  } catch (error) {
    if (!(error instanceof DiskError)) return owner.abort(error);
    const { code } = error;
    const message = `${code}: ${SYSTEM_ERRORS.get(code)}, ${syscall}${typeof path === 'string' ? ` '${path}'` : ''}`;
    const details = { errno: -osConstants.errno[code], code, syscall, ...(typeof path === 'string' && { path }) };
    throw Object.assign(new Error(message), details);
  }
}

function invalidArgument(name: string, value: unknown): never {
  const message = `The "${name}" argument has an invalid type. Received ${typeof value}`;
  throw Object.assign(new TypeError(message), { code: 'ERR_INVALID_ARG_TYPE' });
}

/** The path on the simulated disk. */
function absolute(path: PathLike): string {
  if (typeof path === 'string')
    return !IS_WINDOWS && NORMALIZED_PATH.test(path) ? path : toDiskPath(resolve(running().program.directory, path));
  if (path instanceof URL) return absolute(fileURLToPath(path));
  return Buffer.isBuffer(path) ? absolute(path.toString()) : invalidArgument('path', path);
}

function optionsOf(options: Options | BufferEncoding | null | undefined): Options {
  return typeof options === 'string' ? { encoding: options } : (options ?? {});
}

function bytesOf(data: unknown, encoding?: BufferEncoding | null): Buffer {
  if (typeof data === 'string') return Buffer.from(data, encoding ?? 'utf8');
  if (!ArrayBuffer.isView(data)) invalidArgument('data', data);
  return Buffer.from(data.buffer, data.byteOffset, data.byteLength);
}

function offsetOf(position: Position): number | undefined {
  return position === null || position === undefined || position < 0 ? undefined : Number(position);
}

function descriptorOf(file: FileLike): number | undefined {
  return typeof file === 'number' ? file : (file as { fd?: number } | undefined)?.fd;
}

/** The descriptor of a path such as `/dev/stdout`. */
export function standardDescriptor(path: unknown): number | undefined {
  return STANDARD_STREAM.exec(String(path))
    ?.slice(1)
    .findIndex((group) => group !== undefined);
}

function parseFlags(flags: string | number): OpenFlags {
  const has = (letter: string, bits: number): boolean =>
    typeof flags === 'number' ? (flags & bits) !== 0 : flags.includes(letter);
  const isUpdate = has('+', O_RDWR);
  const isWriteOnly = has('w', O_WRONLY) || has('a', O_WRONLY);
  return {
    read: isUpdate || !isWriteOnly,
    write: isUpdate || isWriteOnly,
    append: has('a', O_APPEND),
    create: has('w', O_CREAT) || has('a', O_CREAT),
    exclusive: has('x', O_EXCL),
    truncate: has('w', O_TRUNC),
    sync: has('s', O_SYNC | O_DSYNC),
  };
}

const COMMON_FLAGS = new Map<string | number, OpenFlags>(['r', 'w', 'a'].map((flags) => [flags, parseFlags(flags)]));

function open(path: PathLike, flags?: string | number | null): number {
  const target = absolute(path);
  const parsed = COMMON_FLAGS.get(flags ?? 'r') ?? parseFlags(flags ?? 'r');
  return standardDescriptor(target) ?? call('open', target, (files) => files.open(target, parsed));
}

function close(descriptor: number): void {
  if (!(descriptor <= 2)) call('close', descriptor, (files) => files.close(descriptor));
}

function fsync(descriptor: number): void {
  call('fsync', descriptor, (files) => {
    if (descriptor <= 2) throw new DiskError('EINVAL');
    files.sync(descriptor);
  });
}

function ftruncate(descriptor: number, size?: number): void {
  call('ftruncate', descriptor, (files) => files.truncate(descriptor, Math.max(0, size ?? 0)));
}

/** Applies the optional `offset, length, position` arguments of `read` and `write`, which may also be one object. */
function selectRange(buffer: unknown, args: readonly unknown[]): [Buffer, number | undefined] {
  const [first, second, third] = args;
  const range = (
    typeof first === 'object' && first !== null ? first : { offset: first, length: second, position: third }
  ) as Range;
  const bytes = bytesOf(buffer);
  const offset = range.offset ?? 0;
  const end = offset + (range.length ?? bytes.length - offset);
  if (offset < 0 || end < offset || end > bytes.length) {
    throw Object.assign(new RangeError('The value of "length" is out of range.'), { code: 'ERR_OUT_OF_RANGE' });
  }
  return [bytes.subarray(offset, end), offsetOf(range.position)];
}

function read(descriptor: number, buffer: unknown, ...args: unknown[]): number {
  if (descriptor === 0) refuse('fs.read on standard input');
  const [bytes, position] = selectRange(buffer, args);
  return call('read', descriptor, (files) => files.read(descriptor, bytes, position));
}

function writeAt(descriptor: number, bytes: Buffer, position?: number): number {
  if (descriptor === 1 || descriptor === 2) writeBytes(descriptor, bytes);
  else call('write', descriptor, (files) => files.write(descriptor, bytes, position));
  return bytes.length;
}

function write(descriptor: number, data: unknown, ...args: unknown[]): number {
  if (typeof data !== 'string') return writeAt(descriptor, ...selectRange(data, args));
  const position = typeof args[0] === 'number' ? offsetOf(args[0]) : undefined;
  return writeAt(descriptor, bytesOf(data, args[1] as BufferEncoding | undefined), position);
}

function status(file: string | number, syscall = 'stat'): FileStatus {
  return call(syscall, file, (files) => files.stat(file));
}

function statusIfExists(path: string): FileStatus | undefined {
  const owner = running();
  owner.assertAlive();
  try {
    return owner.host.files.stat(path);
  } catch (error) {
    return error instanceof DiskError ? undefined : owner.abort(error);
  }
}

function toStats({ isDirectory, size }: FileStatus, options?: Options): fs.Stats {
  if (options?.bigint === true) refuse('fs.stat with the bigint option');
  const mode = isDirectory ? 0o40755 : 0o100644;
  const fields = { dev: 1, mode, nlink: 1, uid: 1000, gid: 1000, rdev: 0, blksize: 4096, ino: 1, size };
  const stats = Object.assign(Object.create(fs.Stats.prototype), fields, { blocks: Math.ceil(size / 512) });
  // The disk keeps no timestamps.
  for (const name of ['atime', 'mtime', 'ctime', 'birthtime']) {
    Object.defineProperty(stats, `${name}Ms`, { get: () => refuse(`the ${name} of a file`) });
    Object.defineProperty(stats, name, { get: () => refuse(`the ${name} of a file`) });
  }
  return stats;
}

function stat(path: PathLike, options?: Options): fs.Stats | undefined {
  const found = options?.throwIfNoEntry === false ? statusIfExists(absolute(path)) : status(absolute(path));
  return found && toStats(found, options);
}

/** Calls `action` with a descriptor, which is opened and closed unless `file` already is one. */
function withDescriptor<Result>(
  file: FileLike,
  flags: string | number,
  action: (descriptor: number) => Result,
): Result {
  const given = descriptorOf(file);
  const descriptor = given ?? open(file as PathLike, flags);
  try {
    return action(descriptor);
  } finally {
    if (given === undefined) close(descriptor);
  }
}

function readFile(file: FileLike, options?: Options | BufferEncoding): Buffer | string {
  const { flag = 'r', encoding } = optionsOf(options);
  return withDescriptor(file, flag, (descriptor) => {
    if (descriptor === 0) refuse('fs.readFile on standard input');
    const buffer = Buffer.allocUnsafe(status(descriptor, 'fstat').size);
    const bytes = buffer.subarray(0, read(descriptor, buffer));
    return encoding ? bytes.toString(encoding) : bytes;
  });
}

function* writeFile(file: FileLike, data: unknown, options?: Options | BufferEncoding, defaultFlag = 'w'): Steps {
  const { flag = defaultFlag, encoding, flush } = optionsOf(options);
  const bytes = bytesOf(data, encoding);
  const given = descriptorOf(file);
  const descriptor = given ?? open(file as PathLike, flag);
  try {
    if (given === undefined) yield 'write';
    writeAt(descriptor, bytes);
    if (flush === true) {
      yield 'fsync';
      fsync(descriptor);
    }
  } finally {
    if (given === undefined) close(descriptor);
  }
}

/** With `recursive`, returns the first directory that was created. */
function mkdir(path: PathLike, options?: Options): string | undefined {
  const target = absolute(path);
  const isRecursive = options?.recursive === true;
  if (isRecursive && statusIfExists(target)?.isDirectory === true) return undefined;
  const parent = posix.dirname(target);
  const first =
    isRecursive && statusIfExists(parent) === undefined ? mkdir(toHostPath(parent), options) : toHostPath(target);
  call('mkdir', target, (files) => files.makeDirectory(target));
  return isRecursive ? first : undefined;
}

function mkdtemp(prefix: string): string {
  const path =
    prefix +
    running()
      .random.nextInt(36 ** 6)
      .toString(36)
      .padStart(6, '0');
  mkdir(path);
  return path;
}

function list(path: string): readonly string[] {
  return call('scandir', path, (files) => files.list(path));
}

function readdir(path: PathLike, options?: Options): unknown[] {
  const target = absolute(path);
  if (options?.recursive === true) refuse('fs.readdir with the recursive option');
  if (options?.withFileTypes !== true) return [...list(target)];
  const Dirent = fs.Dirent as unknown as new (name: string, type: number, path: string) => fs.Dirent;
  // The types are libuv's UV_DIRENT_DIR and UV_DIRENT_FILE.
  return list(target).map(
    (name) => new Dirent(name, status(posix.join(target, name)).isDirectory ? 2 : 1, String(path)),
  );
}

function unlink(path: PathLike): void {
  const target = absolute(path);
  call('unlink', target, (files) => files.unlink(target));
}

function rmdir(path: PathLike, options?: Options): void {
  const target = absolute(path);
  if (options?.recursive === true) for (const name of list(target)) rm(toHostPath(posix.join(target, name)), options);
  call('rmdir', target, (files) => files.removeDirectory(target));
}

function rm(path: PathLike, options?: Options): void {
  const target = absolute(path);
  const found = options?.force === true ? statusIfExists(target) : status(target, 'lstat');
  if (found?.isDirectory === true && options?.recursive === true) rmdir(path, options);
  else if (found !== undefined) unlink(path);
}

function rename(from: PathLike, to: PathLike): void {
  const [source, target] = [absolute(from), absolute(to)];
  call('rename', source, (files) => files.rename(source, target));
}

function access(path: PathLike): void {
  status(absolute(path), 'access');
}

export function exists(path: PathLike): boolean {
  return Boolean(path) && statusIfExists(absolute(path)) !== undefined;
}

/** The operations that take effect at one instant. The disk has no owners, permissions or symbolic links. */
export const ATOMIC_OPERATIONS = {
  ...{
    open,
    close,
    read,
    write,
    fsync,
    ftruncate,
    stat,
    readFile,
    mkdir,
    mkdtemp,
    readdir,
    unlink,
    rmdir,
    rm,
    rename,
    access,
  },
  fdatasync: fsync,
  lstat: stat,
  chmod: access,
  chown: access,
  fchown: (descriptor: number): void => void status(descriptor, 'fchown'),
  fchmod: (descriptor: number): void => void status(descriptor, 'fchmod'),
  fstat: (descriptor: number, options?: Options): fs.Stats =>
    toStats(descriptor <= 2 ? { isDirectory: false, size: 0 } : status(descriptor, 'fstat'), options),
  truncate: (path: PathLike, size?: number): void => withDescriptor(path, 'r+', (file) => ftruncate(file, size)),
  writev: (descriptor: number, buffers: readonly unknown[], position?: Position): number =>
    writeAt(descriptor, Buffer.concat(buffers.map((buffer) => bytesOf(buffer))), offsetOf(position)),
  realpath: (path: PathLike): string => {
    const target = absolute(path);
    status(target, 'realpath');
    // Programs compare the real path of `process.argv[1]` with their module's, to find out whether they are the entry point.
    const real = toHostPath(target);
    return target === absolute(running().program.argv[1] ?? '') ? fs.realpathSync(real) : real;
  },
};

/** The operations that a crash can interrupt. */
export const COMPOUND_OPERATIONS = {
  writeFile: (file: FileLike, data: unknown, options?: Options): Steps => writeFile(file, data, options),
  appendFile: (file: FileLike, data: unknown, options?: Options): Steps => writeFile(file, data, options, 'a'),
  *copyFile(from: PathLike, to: PathLike, mode = 0): Steps {
    yield* writeFile(to, readFile(from), { flag: (mode & COPYFILE_EXCL) === 0 ? 'w' : 'wx' });
  },
};
