/**
 * Files that a call names by path, read only in folders that the operator allowed.
 *
 * Links are resolved first, and a path outside is refused with the same message whether it exists or not. Files are
 * read in pieces, on demand, so their size does not matter; compressed ones are unpacked whole, so their size is
 * limited.
 */
import { closeSync, constants, fstatSync, openSync, readlinkSync, readSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { FILE_IS_ABSENT, type TextFile, type TextFiles } from '../../kernel/call-services.ts';
import { fail } from '../../kernel/failure.ts';
import { filesIn } from './folder-files.ts';
import { FileDecoder } from './text-decoder.ts';

/** Of one compressed file, when unpacked. */
const UNPACKED_BYTES_MAX = 268_435_456;
/** In one folder, with its subfolders. */
const FOLDER_FILES_MAX = 1000;
const PIECE_BYTES = 262_144;
const PATH_SHOWN_MAX = 200;

/** Without roots nothing may be read. Relative paths start at `base`. */
export function createTextFiles(roots: readonly string[], base = roots[0] ?? '.'): TextFiles {
  return {
    list: (path) => listAllowed(path, resolve(base, path), roots),
    read: (path, use) => {
      const file = openAllowed(path, resolve(base, path), roots);
      try {
        return use(textOf(file, path));
      } finally {
        closeSync(file);
      }
    },
  };
}

/**
 * The roots for a server that was started in this directory: the directory itself. Some hosts start servers in the root
 * of the file system without any intention, which must not open everything.
 */
export function rootsOfDirectory(directory: string): readonly string[] {
  return resolve(directory, '..') === resolve(directory) ? [] : [directory];
}

function listAllowed(path: string, asked: string, roots: readonly string[]): readonly string[] {
  const real = attemptSystem(() => realpathSync(asked));
  if (typeof real !== 'string' || !isUnder(real, roots) || !statSync(real).isDirectory()) return [path];
  const names = attemptSystem(() =>
    filesIn(real, (file) => isUnder(file, roots)).map((file) => join(path, relative(real, file))),
  );
  if ('code' in names) return failOnFile(path, names.code);
  if (names.length > 0 && names.length <= FOLDER_FILES_MAX) return names;
  return fail(names.length === 0 ? 'file/unreadable' : 'input/too_large', {
    message: `the folder contains ${names.length === 0 ? 'no' : names.length} files`,
    received: shown(path),
    expected: `a folder with 1 to ${FOLDER_FILES_MAX} files`,
    nextStep: 'Name the files, or the folder that contains them.',
  });
}

function openAllowed(path: string, asked: string, roots: readonly string[]): number {
  const real = attemptSystem(() => realpathSync(asked));
  if (typeof real === 'string') {
    if (!isUnder(real, roots)) failOnRoots(path, roots);
    // Opening a pipe would wait for its writer.
    const opened = attemptSystem(() => openSync(real, constants.O_RDONLY | constants.O_NONBLOCK));
    if (typeof opened === 'number') return opened;
    return failOnFile(path, opened.code);
  }
  // The folder may be reached through a link, as /tmp is on macOS.
  const folder = attemptSystem(() => realpathSync(dirname(asked)));
  const place = typeof folder === 'string' ? join(folder, basename(asked)) : asked;
  if (!isUnder(place, roots)) failOnRoots(path, roots);
  const isBrokenLink = real.code === 'ENOENT' && typeof attemptSystem(() => readlinkSync(place)) === 'string';
  return failOnFile(path, isBrokenLink ? 'BROKEN_LINK' : real.code);
}

function isUnder(path: string, roots: readonly string[]): boolean {
  return roots.some((root) => {
    const real = attemptSystem(() => realpathSync(root));
    const way = relative(typeof real === 'string' ? real : root, path);
    return way !== '..' && !way.startsWith(`..${sep}`) && !isAbsolute(way);
  });
}

function textOf(file: number, path: string): TextFile {
  const stats = fstatSync(file);
  if (!stats.isFile()) failOnFile(path, stats.isDirectory() ? 'EISDIR' : 'not a regular file');
  let bytesRead = 0;
  const pieces = function* (): Generator<string> {
    const decoder = new FileDecoder();
    const buffer = Buffer.allocUnsafe(PIECE_BYTES);
    let at = 0;
    const next = (): Buffer => {
      const length = readSync(file, buffer, 0, PIECE_BYTES, at);
      at += length;
      return buffer.subarray(0, length);
    };
    let piece = next();
    const archive = archiveOf(piece);
    if (archive !== undefined) failOnArchive(path, archive);
    if (isCompressed(piece)) {
      yield* unpacked(file, stats.size, path);
      bytesRead = stats.size;
      return;
    }
    for (; piece.length > 0; piece = next()) {
      bytesRead = at;
      yield decoder.write(piece);
    }
    yield decoder.end();
  };
  return {
    bytes: stats.size,
    get bytesRead() {
      return bytesRead;
    },
    chunks: { [Symbol.iterator]: pieces },
  };
}

function isCompressed(start: Uint8Array): boolean {
  return start[0] === 0x1f && start[1] === 0x8b;
}

/** By their first bytes. */
const ARCHIVES: readonly (readonly [name: string, start: readonly number[]])[] = [
  ['a zip archive', [0x50, 0x4b, 0x03, 0x04]],
  ['compressed with xz', [0xfd, 0x37, 0x7a, 0x58]],
  ['compressed with bzip2', [0x42, 0x5a, 0x68]],
  ['compressed with zstd', [0x28, 0xb5, 0x2f, 0xfd]],
  ['a 7-Zip archive', [0x37, 0x7a, 0xbc, 0xaf]],
];

function archiveOf(start: Uint8Array): string | undefined {
  return ARCHIVES.find(([, bytes]) => bytes.every((byte, index) => start[index] === byte))?.[0];
}

function failOnArchive(path: string, archive: string): never {
  return fail('file/unreadable', {
    message: `the file is ${archive}`,
    received: shown(path),
    expected: 'a text file, or one compressed with gzip',
    nextStep: 'Unpack it, and name what it holds.',
  });
}

function* unpacked(file: number, bytes: number, path: string): Generator<string> {
  if (bytes > UNPACKED_BYTES_MAX) failOnUnpackedSize(path);
  const packed = Buffer.allocUnsafe(bytes);
  let length = 0;
  for (let more = -1; more !== 0 && length < bytes; length += more) {
    more = readSync(file, packed, length, bytes - length, length);
  }
  const text = attemptSystem(() => gunzipSync(packed.subarray(0, length), { maxOutputLength: UNPACKED_BYTES_MAX }));
  if (!Buffer.isBuffer(text)) {
    if (text.code === 'ERR_BUFFER_TOO_LARGE') failOnUnpackedSize(path);
    return failOnFile(path, text.code);
  }
  const decoder = new FileDecoder();
  for (let at = 0; at < text.length; at += PIECE_BYTES) yield decoder.write(text.subarray(at, at + PIECE_BYTES));
  yield decoder.end();
}

interface SystemError {
  readonly code: string;
}

function attemptSystem<T>(action: () => T): T | SystemError {
  try {
    return action();
  } catch (error) {
    if (error instanceof Error && 'code' in error) return { code: String(error.code) };
    throw error;
  }
}

const REASONS: Readonly<Record<string, string>> = {
  BROKEN_LINK: 'is a broken symbolic link',
  EISDIR: 'is a directory',
  EACCES: 'cannot be read by this user',
  ELOOP: 'is a link to itself',
  Z_BUF_ERROR: 'is compressed but incomplete',
  Z_DATA_ERROR: 'is compressed but damaged',
};

function failOnFile(path: string, code: string): never {
  const isAbsent = code === 'ENOENT' || code === 'ENOTDIR';
  return fail('file/unreadable', {
    message: isAbsent ? FILE_IS_ABSENT : `the file ${REASONS[code] ?? `cannot be read (${code})`}`,
    received: shown(path),
    expected: 'a text file, or one compressed with gzip',
    nextStep: 'Check the path.',
  });
}

function failOnRoots(path: string, roots: readonly string[]): never {
  return fail('file/not_allowed', {
    message:
      roots.length === 0
        ? 'this server may not read files'
        : 'the file is outside the folders that this server may read',
    received: shown(path),
    expected: roots.length === 0 ? 'the text itself' : `a path under ${roots.join(' or ')}`,
    nextStep: 'Send the text instead, or ask the operator to allow the folder: quorate serve --files FOLDER',
  });
}

function failOnUnpackedSize(path: string): never {
  return fail('file/unreadable', {
    message: `the file is larger than ${UNPACKED_BYTES_MAX} bytes when unpacked`,
    received: shown(path),
    expected: 'a smaller file, or an uncompressed one of any size',
    nextStep: 'Unpack it first, with gunzip.',
  });
}

function shown(path: string): string {
  return JSON.stringify(path.slice(0, PATH_SHOWN_MAX));
}
