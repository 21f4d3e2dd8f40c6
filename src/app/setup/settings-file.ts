/**
 * Reads and writes another program's settings file. The file is backed up before its first change and replaced
 * atomically, so that the program never sees a partial file.
 */
import { randomUUID } from 'node:crypto';
import {
  chmodSync,
  constants,
  copyFileSync,
  lchownSync,
  lstatSync,
  readFileSync,
  readlinkSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { dirname, resolve } from 'node:path';
import { fail } from '../../kernel/failure.ts';

const BYTE_ORDER_MARK = '\ufeff';
/** Settings can contain credentials for other services. */
const NEW_FILE_MODE = 0o600;
const WRITABLE = 0o222;

export interface SettingsFile {
  /** The path with symbolic links resolved. */
  readonly path: string;
  /** Empty if there is no file yet; without a byte order mark. */
  readonly text: string;
  /** Undefined if there is no file yet. */
  readonly mode: number | undefined;
  readonly hasByteOrderMark: boolean;
}

export function readSettingsFile(inputPath: string): SettingsFile {
  const path = targetOf(inputPath);
  try {
    const stats = statSync(path, { throwIfNoEntry: false });
    if (stats === undefined) return { path, text: '', mode: undefined, hasByteOrderMark: false };
    const text = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(readFileSync(path));
    const hasByteOrderMark = text.startsWith(BYTE_ORDER_MARK);
    return { path, text: hasByteOrderMark ? text.slice(1) : text, mode: stats.mode, hasByteOrderMark };
  } catch (error) {
    const [message, nextStep] =
      error instanceof TypeError
        ? ['the file is not UTF-8 text', 'Save it as UTF-8 and run the command again.']
        : ['the file cannot be read', 'Grant read permission, or specify another file with --file.'];
    return fail('file/unreadable', { message, path: inputPath, received: reasonOf(error), nextStep });
  }
}

/** Replaces the file's content. Returns the backup path if this was the first change. */
export function replaceSettingsFile(file: SettingsFile, text: string): string | undefined {
  const { path, mode, hasByteOrderMark } = file;
  if (mode !== undefined && (mode & WRITABLE) === 0) return failOnWriting(path, 'the file is read-only');
  const temporary = `${path}.${randomUUID()}.tmp`;
  try {
    const backup = mode === undefined ? undefined : backUpOnce(path);
    writeFileSync(temporary, (hasByteOrderMark ? BYTE_ORDER_MARK : '') + text, { mode: NEW_FILE_MODE, flush: true });
    keepOwner(mode === undefined ? dirname(path) : path, backup === undefined ? [temporary] : [temporary, backup]);
    if (mode !== undefined) chmodSync(temporary, mode);
    renameSync(temporary, path);
    return backup;
  } catch (error) {
    rmSync(temporary, { force: true });
    return failOnWriting(path, reasonOf(error));
  }
}

/** Under sudo, new files belong to root, and the host could then no longer read or update its own settings. */
function keepOwner(original: string, files: readonly string[]): void {
  if (process.getuid?.() !== 0) return;
  const { uid, gid } = statSync(original);
  for (const file of files) lchownSync(file, uid, gid);
}

/** The first backup is the only one without quorate's changes, so it is never overwritten. */
function backUpOnce(path: string): string | undefined {
  const backup = `${path}.before-quorate`;
  try {
    copyFileSync(path, backup, constants.COPYFILE_EXCL);
    return backup;
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'EEXIST') return undefined;
    throw error;
  }
}

/** Follows symbolic links, also to a file that does not exist yet. */
function targetOf(path: string): string {
  try {
    return realpathSync(path);
  } catch {
    const isLink = lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() === true;
    return isLink ? resolve(dirname(path), readlinkSync(path)) : resolve(path);
  }
}

function failOnWriting(path: string, reason: string): never {
  return fail('file/unwritable', {
    message: 'the file cannot be changed',
    path,
    received: reason,
    nextStep: 'Make the file writable, or run the command without --write and add the printed entry manually.',
  });
}

function reasonOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
