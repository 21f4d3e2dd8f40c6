/**
 * Builds an expensive fixture once per test run. The first caller builds it; other callers wait, even in other
 * processes.
 */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { RUN_FOLDER } from './run-folder.ts';

const POLL_MS = 50;

/** Returns the fixture's folder once `make` has filled it. */
export async function oncePerRun(name: string, make: (folder: string) => Promise<unknown>): Promise<string> {
  const folder = join(process.env[RUN_FOLDER] ?? '', name);
  const result = `${folder}.result`;
  if (isFirst(folder)) {
    const failure = await make(folder).then(
      () => '',
      (error: unknown) => String(error),
    );
    writeFileSync(result, failure, { flush: true });
  }
  while (!existsSync(result)) await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  const failure = readFileSync(result, 'utf8');
  if (failure !== '') throw new Error(`${name}: ${failure}`);
  return folder;
}

/** `mkdir` is atomic, so it serves as a lock. */
function isFirst(folder: string): boolean {
  try {
    mkdirSync(folder);
    return true;
  } catch (error) {
    if (existsSync(folder)) return false;
    throw error;
  }
}
