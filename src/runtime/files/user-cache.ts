/** The folder in which quorate keeps what is slow to build and safe to delete. */
import { randomUUID } from 'node:crypto';
import { accessSync, constants, mkdirSync, renameSync, rmSync } from 'node:fs';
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

/** Fills a folder of the cache and renames it into place, so that no concurrent run sees a part of it. */
export function publishFolder(path: string, fill: (draft: string) => void): void {
  const draft = `${path}-${randomUUID()}`;
  try {
    mkdirSync(draft, { recursive: true, mode: 0o700 });
    fill(draft);
    renameSync(draft, path);
  } catch {
    // The disk is full, or another run has published its copy first.
    rmSync(draft, { recursive: true, force: true });
  }
}
