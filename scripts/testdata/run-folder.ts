/**
 * Before the first test: the modules that are made from other files, and a folder for what several tests need, see
 * `once-per-run.ts`. It lies below the packages, so that a program there finds those that it loads only when asked.
 */
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { makeModules } from '../codegen/generated-modules.ts';

const CACHE = fileURLToPath(new URL('../../node_modules/.cache/', import.meta.url));

export const RUN_FOLDER = 'TEST_RUN_FOLDER';

export async function setup(): Promise<() => void> {
  // Each project of the configuration asks.
  if (process.env[RUN_FOLDER] !== undefined) return () => undefined;
  await makeModules();
  mkdirSync(CACHE, { recursive: true });
  const folder = mkdtempSync(`${CACHE}quorate-tests-`);
  process.env[RUN_FOLDER] = folder;
  return () => rmSync(folder, { recursive: true, force: true });
}
