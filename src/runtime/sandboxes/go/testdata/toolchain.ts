/** The setting of the Go tests. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { SIMULATED_TMPDIR } from '../../../../kernel/simulated-disk.ts';
import type { Launch } from '../../language.ts';

const goRoot = spawnSync('go', ['env', 'GOROOT'], { encoding: 'utf8' });

/** In CI, a missing toolchain fails the tests. */
export const SKIP_GO: boolean = goRoot.status !== 0 && process.env.CI === undefined;
export const GO_COMMAND: string = goRoot.status === 0 ? join(goRoot.stdout.trim(), 'bin', 'go') : 'go';
/** With an empty build cache, the first build compiles the standard library. */
export const BUILD_TIMEOUT_MS = 300_000;

export function launchIn(root: string, directory: string, command: readonly string[], changes: Partial<Launch> = {}): Launch {
  return {
    command,
    directory,
    environment: { ...(process.env as Record<string, string>), GOMAXPROCS: '4', GREETING: 'grüezi', TMPDIR: SIMULATED_TMPDIR },
    scratchDirectory: mkdtempSync(join(root, 'scratch-')),
    isConfined: false,
    ...changes,
  };
}

/** Writes a module into a new directory, and returns the directory. */
export function writeModule(root: string, files: Readonly<Record<string, string>>): string {
  const directory = mkdtempSync(join(root, 'module-'));
  for (const [name, text] of Object.entries({ 'go.mod': 'module example.com/node\n\ngo 1.21\n', ...files })) {
    mkdirSync(dirname(join(directory, name)), { recursive: true });
    writeFileSync(join(directory, name), text);
  }
  return directory;
}
