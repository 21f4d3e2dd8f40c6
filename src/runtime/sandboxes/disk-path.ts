/**
 * Converts between the paths of this machine and those of a simulated disk, which are POSIX paths. On Windows, the
 * root of the disk is the current drive, and another drive or a share is a directory in it, as in `/D:/data`.
 */
import { sep, win32 } from 'node:path';
import { SIMULATED_TMPDIR } from '../../kernel/simulated-disk.ts';

export const IS_WINDOWS: boolean = sep === win32.sep;
const CURRENT_DRIVE = IS_WINDOWS ? driveOf(process.cwd()) : undefined;

/** `path` is absolute and normalized. */
export function toDiskPath(path: string, currentDrive = CURRENT_DRIVE): string {
  if (currentDrive === undefined) return path;
  if (/\\nul\\?$/i.test(path)) return '/dev/null';
  const drive = driveOf(path);
  const rest = path.slice(drive.length).replaceAll('\\', '/');
  // `path.resolve` adds the project's drive to the paths that every disk provides.
  const isProvided = `${rest}/`.startsWith(`${SIMULATED_TMPDIR}/`) || /^\/dev\/(?:null|std(?:in|out|err))$/.test(rest);
  return drive === currentDrive || isProvided ? rest : `/${drive}${rest.replace(/\/$/, '')}`;
}

export function toHostPath(path: string, currentDrive = CURRENT_DRIVE): string {
  if (currentDrive === undefined) return path;
  const [, drive = currentDrive, rest = path] = /^\/([A-Z]:|\\\\[^/]+)(.*)/.exec(path) ?? [];
  return drive + (rest || '/').replaceAll('/', '\\');
}

function driveOf(path: string): string {
  return win32.parse(path).root.replace(/\\$/, '').toUpperCase();
}
