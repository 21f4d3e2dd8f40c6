/** The folder in which quorate keeps what is slow to build and safe to delete. */
import { accessSync, constants, mkdirSync } from 'node:fs';
import { homedir } from 'node:os';
import { isAbsolute, join } from 'node:path';

export function writableCache({ XDG_CACHE_HOME: xdg = '', HOME: home }: NodeJS.ProcessEnv): string | undefined {
  try {
    const cache = join(isAbsolute(xdg) ? xdg : join(home || homedir(), '.cache'), 'quorate');
    mkdirSync(cache, { recursive: true, mode: 0o700 });
    accessSync(cache, constants.W_OK);
    return cache;
  } catch {
    return undefined;
  }
}
