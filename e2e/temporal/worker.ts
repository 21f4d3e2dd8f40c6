/**
 * Starts Temporal workers for a folder, in which `workflows.ts` exports the workflows and `record` holds the
 * participants' state.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { installPackages } from '../install-packages.ts';

const SDK = fileURLToPath(new URL('sdk', import.meta.url));

export async function writeWorkflows(
  folder: string,
  files: Readonly<Record<string, string>>,
  env: Readonly<Record<string, string>>,
): Promise<void> {
  await installPackages(SDK, env);
  symlinkSync(join(SDK, 'node_modules'), join(folder, 'node_modules'));
  for (const [name, text] of Object.entries({ ...files, record: '' })) writeFileSync(join(folder, name), text);
}

/** With `ipc`, the worker reports each coordinator crash. */
export function startWorker(address: string, folder: string, channel: 'ignore' | 'ipc' = 'ignore'): ChildProcess {
  const args = [join(SDK, 'worker.mjs'), address, join(folder, 'workflows.ts'), join(folder, 'record')];
  return spawn(process.execPath, args, { stdio: ['ignore', 'inherit', 'inherit', channel] });
}
