/** Read-only access to the machine's files for simulated disks. Results are cached for the life of the thread. */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { NotSimulatable } from '../../kernel/sandbox.ts';
import { toHostPath } from './disk-path.ts';

export interface HostEntry {
  /** A special file is a device, a pipe or a socket. */
  readonly kind: 'file' | 'directory' | 'special';
  readonly size: number;
}

/** These paths describe the real process or machine, so their content is not reproducible. */
const KERNEL_PATH = /^\/(?:proc\/|sys\/|dev\/(?:fd\/|std(?:in|out|err)$))/;
/** Bounds the cache for programs that look up random names. */
const CACHED_ENTRIES_MAX = 50_000;
const CACHED_BYTES_MAX = 64 * 1024 ** 2;

const entries = new Map<string, HostEntry | undefined>();
const listings = new Map<string, readonly string[]>();
const contents = new Map<string, Uint8Array>();
let cachedBytes = 0;

/** Follows symbolic links. Returns undefined if there is no such file. */
export function hostEntry(path: string): HostEntry | undefined {
  if (entries.has(path)) return entries.get(path);
  if (KERNEL_PATH.test(path)) throw new NotSimulatable(`it uses ${path}`);
  if (entries.size >= CACHED_ENTRIES_MAX) entries.clear();
  const entry = statEntry(path);
  entries.set(path, entry);
  return entry;
}

function statEntry(path: string): HostEntry | undefined {
  try {
    const status = statSync(toHostPath(path), { throwIfNoEntry: false });
    if (status === undefined) return undefined;
    if (status.isFile()) return { kind: 'file', size: status.size };
    return { kind: status.isDirectory() ? 'directory' : 'special', size: 0 };
  } catch {
    // EACCES, ELOOP and ENAMETOOLONG also mean that the process cannot see a file.
    return undefined;
  }
}

export function hostNames(path: string): readonly string[] {
  let names = listings.get(path);
  if (names === undefined) {
    names = readOrRefuse(path, () => readdirSync(toHostPath(path)));
    listings.set(path, names);
  }
  return names;
}

/** The result is shared between disks and must not be modified. */
export function hostContent(path: string): Uint8Array {
  let bytes = contents.get(path);
  if (bytes === undefined) {
    const buffer = readOrRefuse(path, () => readFileSync(toHostPath(path)));
    // Unlike that of a Buffer, the `slice` of a plain array copies.
    bytes = new Uint8Array(buffer.buffer, buffer.byteOffset, buffer.length);
    if (cachedBytes + bytes.length > CACHED_BYTES_MAX) {
      contents.clear();
      cachedBytes = 0;
    }
    contents.set(path, bytes);
    cachedBytes += bytes.length;
  }
  return bytes;
}

function readOrRefuse<Value>(path: string, read: () => Value): Value {
  try {
    return read();
  } catch (error) {
    throw new NotSimulatable(`it reads ${path}, which fails with ${(error as NodeJS.ErrnoException).code}`);
  }
}
