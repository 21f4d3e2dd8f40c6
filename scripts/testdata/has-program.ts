import { spawnSync } from 'node:child_process';

/** Whether to run a test that needs this program. In CI such a test always runs, so that a missing program fails it. */
export function hasProgram(name: string): boolean {
  return process.env.CI === 'true' || spawnSync(name, ['--version']).error === undefined;
}
