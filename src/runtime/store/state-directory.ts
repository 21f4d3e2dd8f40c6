/**
 * Locates the directory for persistent state, following the XDG Base Directory Specification with a quorate-specific
 * override.
 */
import { isAbsolute, join, resolve } from 'node:path';
import { homeDirectory } from '../files/user-account.ts';

export type Environment = Readonly<Record<string, string | undefined>>;

/** `QUORATE_STATE_DIR`, else `XDG_STATE_HOME/quorate`, else `~/.local/state/quorate`. Always absolute. */
export function stateDirectory(environment: Environment): string {
  const override = environment.QUORATE_STATE_DIR ?? '';
  if (override !== '') return resolve(override);
  const xdg = environment.XDG_STATE_HOME ?? '';
  // The specification, under "Environment variables", says to ignore relative paths.
  if (isAbsolute(xdg)) return join(xdg, 'quorate');
  return join(resolve(environment.HOME || homeDirectory()), '.local', 'state', 'quorate');
}

/** The directory of the cache inside a run store. */
export function cacheDirectory(runs: string): string {
  return join(runs, 'cache');
}

/** The directory of the run store inside a state directory. */
export function runDirectory(state: string): string {
  return join(state, 'runs');
}
