/** Implements `Disks`. */
import { chmodSync, copyFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Disks } from '../../../kernel/disks.ts';
import { damageFolder } from './damage-folder.ts';

export function createDisks(env: NodeJS.ProcessEnv, createScratchFolder: () => string): Disks {
  let supervisor: Promise<string> | undefined;
  return {
    powerLossSupervisor: () => {
      supervisor ??= prepareSupervisor(env, createScratchFolder());
      return supervisor;
    },
    damage: damageFolder,
  };
}

async function prepareSupervisor(env: NodeJS.ProcessEnv, scratchFolder: string): Promise<string> {
  const { buildSupervisor } = await import('./build-supervisor.ts');
  const cached = await buildSupervisor(env, scratchFolder);
  if (process.getuid?.() !== 0) return cached;
  // A server that refuses to run as root runs as nobody, who cannot read root's cache.
  const copy = join(scratchFolder, 'supervisor');
  copyFileSync(cached, copy);
  for (const path of [scratchFolder, copy]) chmodSync(path, 0o755);
  return copy;
}
