/**
 * Vitest global setup: generates the modules and creates the folder for shared fixtures (`once-per-run.ts`). The folder
 * is under node_modules, so that a bundle built there can resolve the optional dependencies.
 */
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { generateModules } from '../codegen/generated-modules.ts';

const CACHE = fileURLToPath(new URL('../../node_modules/.cache/', import.meta.url));

export const RUN_FOLDER = 'TEST_RUN_FOLDER';

export async function setup(): Promise<() => void> {
  // Vitest calls this once per project.
  if (process.env[RUN_FOLDER] !== undefined) return () => undefined;
  await generateModules();
  mkdirSync(CACHE, { recursive: true });
  const folder = mkdtempSync(`${CACHE}quorate-tests-`);
  process.env[RUN_FOLDER] = folder;
  return () => rmSync(folder, { recursive: true, force: true });
}
