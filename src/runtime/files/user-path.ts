/** Accepts a path as a user pastes it. No shell stands between an MCP host and a tool. */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { homeDirectory } from './user-account.ts';

export function resolveUserPath(base: string, path: string): string {
  return resolve(base, expandUserPath(base, path));
}

/** A file that has the literal name takes precedence. The result may be relative to `base`. */
export function expandUserPath(base: string, path: string, platform = process.platform): string {
  const isWindows = platform === 'win32';
  // Explorer's "Copy as path" adds double quotes, and Finder's adds single quotes.
  const unquoted = path.replace(/^(["'])(.+)\1$/, '$2');
  // `realpath` and `relative` do not understand the prefix of an extended-length path.
  if (isWindows && /^\\\\\?\\(?:UNC\\|[a-z]:)/i.test(unquoted)) return unquoted.slice(4).replace(/^UNC/i, '\\');
  const expanded = isWindows
    ? withDrive(unquoted).replace(/^~(?=$|[\\/])/, homeDirectory)
    : unquoted.replace(/^~(?=$|\/)/, homeDirectory);
  return expanded === path || existsSync(resolve(base, path)) ? path : expanded;
}

/** Converts the drive notations of Git Bash, WSL and Cygwin. */
function withDrive(path: string): string {
  return path.replace(/^(?:\/mnt|\/cygdrive)?\/([a-z])(?:\/|$)/i, (_, drive: string) => `${drive.toUpperCase()}:/`);
}
