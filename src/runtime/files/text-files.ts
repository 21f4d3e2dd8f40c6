/**
 * Reads files by path, but only inside the directories that the operator allowed.
 *
 * Symlinks are resolved first, and a path outside those directories gets the same error whether or not it exists. Files
 * are streamed in chunks, so their size is unlimited. Gzip files and archives are held in memory, so their size is limited.
 */

import { closeSync, constants, fstatSync, openSync, readlinkSync, readSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, join, parse, relative, resolve } from 'node:path';
import type { Archive, TextFile, TextFiles, UnpackOptions } from '../../kernel/call-services.ts';
import { fail } from '../../kernel/failure.ts';
import { FOLDER_FILES_MAX } from '../../kernel/limits.ts';
import { type ArchiveFormat, archiveFormatOf, SNIFF_BYTES } from '../archives/archive-format.ts';
import { blockReader } from '../archives/block-store.ts';
import { failOnFile, formatPath, trySyscall } from './file-failures.ts';
import { listFiles } from './folder-files.ts';
import { isInside } from './is-inside.ts';
import { type ByteSource, textOf } from './text-chunks.ts';
import { expandUserPath, resolveUserPath } from './user-path.ts';

/** The native call is several times faster, but on other systems it also changes the case or the drive of a path. */
const realPathOf: (path: string) => string = process.platform === 'linux' ? realpathSync.native : realpathSync;

/** With no roots, nothing may be read. Relative paths are resolved against `base`. */
export function createTextFiles(rootPaths: readonly string[], base = rootPaths[0] ?? '.'): Required<TextFiles> {
  const roots = new Set(rootPaths);
  const withSource = <T>(path: string, use: (source: ByteSource) => T): T => {
    const file = openAllowed(path, resolveUserPath(base, path), roots);
    try {
      return use(sourceOf(file, path));
    } finally {
      closeSync(file);
    }
  };
  return {
    list: (path) => listAllowed(path, base, roots),
    read: (path, use) => withSource(path, (source) => use(textOf(source, path))),
    unpack: async (path, options) => {
      const { format, identity, version } = withSource(path, (source) => ({
        ...source,
        format: archiveFormatOf(source.read(0, SNIFF_BYTES)),
      }));
      return format && (await unpack(path, resolveUserPath(base, path), { format, identity, version }, options));
    },
  };
}

/** Allows every path. The allowed root is chosen per path, because Windows has one for each drive. */
export function createUnrestrictedFiles(cwd: string): TextFiles {
  const filesFor = (path: string) => createTextFiles([parse(resolveUserPath(cwd, path)).root], cwd);
  return {
    list: (path) => filesFor(path).list(path),
    read: (path, use) => filesFor(path).read(path, use),
    unpack: (path, options) => filesFor(path).unpack(path, options),
  };
}

/**
 * The default roots for a server started in `directory`: the directory itself. Some hosts start servers in the file
 * system root or in System32, which the user has not chosen.
 */
export function rootsOfDirectory(directory: string, windowsFolder = process.env.SystemRoot): readonly string[] {
  if (windowsFolder && isInside(windowsFolder, directory)) return [];
  return resolve(directory, '..') === resolve(directory) ? [] : [directory];
}

function listAllowed(path: string, base: string, roots: ReadonlySet<string>): readonly string[] {
  const folder = expandUserPath(base, path);
  const real = trySyscall(() => realPathOf(resolve(base, folder)));
  if (typeof real !== 'string' || !isUnder(real, roots) || !statSync(real).isDirectory()) return [path];
  const names = trySyscall(() =>
    listFiles(real, (file) => isUnder(file, roots)).map((file) => join(folder, relative(real, file))),
  );
  if ('code' in names) return failOnFile(path, names.code);
  if (names.length > 0 && names.length <= FOLDER_FILES_MAX) return names;
  return fail(names.length === 0 ? 'file/unreadable' : 'input/too_large', {
    message: `the directory contains ${names.length === 0 ? 'no' : names.length} files`,
    received: formatPath(path),
    expected: `a directory with 1 to ${FOLDER_FILES_MAX} files`,
    nextStep: 'Specify the files, or the directory that contains them.',
  });
}

function openAllowed(path: string, absolutePath: string, roots: ReadonlySet<string>): number {
  const real = trySyscall(() => realPathOf(absolutePath));
  if (typeof real === 'string') {
    if (!isUnder(real, roots)) failOnRoots(path, roots);
    // O_NONBLOCK, because opening a FIFO would block until it has a writer.
    const opened = trySyscall(() => openSync(real, constants.O_RDONLY | constants.O_NONBLOCK));
    if (typeof opened === 'number') return opened;
    return failOnFile(path, opened.code);
  }
  // The folder may be reached through a link, as /tmp is on macOS.
  const folder = trySyscall(() => realPathOf(dirname(absolutePath)));
  const resolved = typeof folder === 'string' ? join(folder, basename(absolutePath)) : absolutePath;
  if (!isUnder(resolved, roots)) failOnRoots(path, roots);
  const isBrokenLink = real.code === 'ENOENT' && typeof trySyscall(() => readlinkSync(resolved)) === 'string';
  return failOnFile(path, isBrokenLink ? 'BROKEN_LINK' : real.code);
}

function isUnder(path: string, roots: ReadonlySet<string>): boolean {
  // The command line allows each of thousands of files, so look for an ancestor before resolving every root.
  for (let folder = path; folder !== dirname(folder); folder = dirname(folder)) if (roots.has(folder)) return true;
  return [...roots].some((root) => {
    const real = trySyscall(() => realPathOf(root));
    return isInside(typeof real === 'string' ? real : root, path);
  });
}

const SMALL_BUFFER_BYTES = 16_384;
/** The coarsest times of common file systems. */
const TIME_RESOLUTION_MS = 2000;

function sourceOf(file: number, path: string): ByteSource {
  const stats = fstatSync(file, { bigint: true });
  if (!stats.isFile()) failOnFile(path, stats.isDirectory() ? 'EISDIR' : 'not a regular file');
  let buffer: Buffer | undefined;
  const isSettled = Date.now() - Number(stats.ctimeMs) > TIME_RESOLUTION_MS;
  return {
    bytes: Number(stats.size),
    identity: `${stats.dev} ${stats.ino}`,
    version: isSettled ? [stats.dev, stats.ino, stats.size, stats.mtimeNs, stats.ctimeNs].join(' ') : undefined,
    read: (at, length) => {
      // A buffer for a whole chunk would make each of many small files costly. A file may have grown, or report no size.
      const wanted = Math.min(length, Math.max(SMALL_BUFFER_BYTES, Number(stats.size) + 1));
      if (buffer === undefined || buffer.length < wanted) buffer = Buffer.allocUnsafe(wanted);
      return buffer.subarray(0, readSync(file, buffer, 0, wanted, at));
    },
  };
}

async function unpack(
  path: string,
  absolutePath: string,
  { format, identity, version }: Pick<TextFile, 'identity' | 'version'> & { readonly format: ArchiveFormat },
  options: UnpackOptions,
): Promise<Archive> {
  const { readArchive } = await import('../archives/read-archive.ts');
  const { members, unreadable, blocks, buffers } = await readArchive(absolutePath, format, formatPath(path), options);
  const read = blockReader(blocks, buffers);
  const files = members.map(({ name, offset, bytes }): [string, () => TextFile] => {
    const source: ByteSource = {
      bytes,
      identity: `${identity} ${offset}`,
      version: version && `${version} ${offset}`,
      read: (at, length) => read(offset + at, Math.min(length, bytes - at)),
    };
    return [name, () => textOf(source, `${path}/${name}`, true)];
  });
  return {
    members: new Map(files),
    unreadable,
    memoryBytes: buffers.reduce((sum, { byteLength }) => sum + byteLength, 0),
  };
}

function failOnRoots(path: string, roots: ReadonlySet<string>): never {
  return fail('file/not_allowed', {
    message:
      roots.size === 0
        ? 'this server may not read files'
        : 'the file is outside the directories that this server may read',
    received: formatPath(path),
    expected: roots.size === 0 ? 'the text itself' : `a path under ${[...roots].join(' or ')}`,
    nextStep: 'Send the text instead, or ask the operator to allow the directory: quorate serve --files FOLDER',
  });
}
