/**
 * Builds Porcupine (https://github.com/anishathalye/porcupine, MIT) from the Go module proxy, which also supplies its
 * test histories. A small driver (main.go) checks histories in a subprocess and reports the cost.
 */
import { execFile } from 'node:child_process';
import { mkdir } from 'node:fs/promises';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import type { RoundStats } from '../../time-histories.ts';

const run = promisify(execFile);

const SOURCE = dirname(fileURLToPath(import.meta.url));

export interface Porcupine {
  readonly program: string;
  readonly version: string;
  /** Folder of the recorded histories. */
  readonly testData: string;
}

/** `kv` is partitioned by key; `kv-whole` checks the store as a single object. */
export type PorcupineSubject = 'etcd' | 'register' | 'kv' | 'kv-whole';

export interface PorcupineStats extends RoundStats {
  readonly verdicts: readonly ('Ok' | 'Illegal' | 'Unknown')[];
}

/** Builds the driver; Go's build cache makes later calls fast. */
export async function buildPorcupine(note: (line: string) => void): Promise<Porcupine> {
  const cache = process.env.XDG_CACHE_HOME ?? join(homedir(), '.cache');
  const program = join(cache, 'quorate-bench', 'porcupine', 'porcupine-peer');
  try {
    note(`building Porcupine in ${dirname(program)}`);
    await mkdir(dirname(program), { recursive: true });
    await run('go', ['build', '-o', program, '.'], { cwd: SOURCE });
    const format = '{{.Version}}\t{{.Dir}}';
    const { stdout } = await run('go', ['list', '-m', '-f', format, 'github.com/anishathalye/porcupine'], {
      cwd: SOURCE,
    });
    const [version = '', folder = ''] = stdout.trim().split('\t');
    const { stdout: go } = await run('go', ['env', 'GOVERSION'], { cwd: SOURCE });
    return { program, version: `porcupine ${version}, ${go.trim()}`, testData: join(folder, 'test_data') };
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    throw new Error(`Porcupine could not be built: ${reason.trim()}`);
  }
}

export async function checkWithPorcupine(
  { program }: Porcupine,
  subject: PorcupineSubject,
  files: readonly string[],
  { timeoutMs, rounds }: { readonly timeoutMs: number; readonly rounds: number },
): Promise<PorcupineStats> {
  const { stdout } = await run(program, [subject, String(timeoutMs), String(rounds), ...files]);
  return JSON.parse(stdout) as PorcupineStats;
}
