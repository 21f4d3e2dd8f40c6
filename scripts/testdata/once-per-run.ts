/**
 * What takes seconds to make is made once for all tests of a run, by the first that needs it. The others wait, also
 * those in other processes.
 */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { RUN_FOLDER } from './run-folder.ts';

const LOOK_EVERY_MS = 50;

/** The folder of that name, when `make` has filled it. */
export async function oncePerRun(name: string, make: (folder: string) => Promise<unknown>): Promise<string> {
  const folder = join(process.env[RUN_FOLDER] ?? '', name);
  const result = `${folder}.result`;
  if (isFirst(folder)) {
    const fault = await make(folder).then(
      () => '',
      (error: unknown) => String(error),
    );
    writeFileSync(result, fault, { flush: true });
  }
  while (!existsSync(result)) await new Promise((resolve) => setTimeout(resolve, LOOK_EVERY_MS));
  const fault = readFileSync(result, 'utf8');
  if (fault !== '') throw new Error(`${name}: ${fault}`);
  return folder;
}

/** Only one process can make a folder. */
function isFirst(folder: string): boolean {
  try {
    mkdirSync(folder);
    return true;
  } catch (error) {
    if (existsSync(folder)) return false;
    throw error;
  }
}
