/**
 * Installs Drain3 (https://github.com/logpai/Drain3, MIT) from PyPI into a virtual environment outside the repository,
 * and runs it as a subprocess.
 */
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';

const run = promisify(execFile);

const REQUIREMENT = 'drain3==0.9.11';
const SCRIPT = fileURLToPath(new URL('run_drain3.py', import.meta.url));

export interface Drain3 {
  readonly python: string;
  readonly versions: string;
}

export interface Drain3Times {
  readonly lines: number;
  readonly templates: number;
  readonly wall_s: number;
  readonly cpu_s: number;
}

/** Installs Drain3 unless it is already cached. */
export async function installDrain3(note: (line: string) => void): Promise<Drain3> {
  const cache = process.env.XDG_CACHE_HOME ?? join(homedir(), '.cache');
  const folder = join(cache, 'quorate-bench', REQUIREMENT.replace('==', '-'));
  const python = join(folder, 'bin', 'python');
  try {
    if (!existsSync(join(folder, 'installed'))) {
      note(`installing ${REQUIREMENT} from PyPI into ${folder}`);
      await mkdir(folder, { recursive: true });
      await run('python3', ['-m', 'venv', '--clear', folder]);
      await run(python, ['-m', 'pip', 'install', '--quiet', '--disable-pip-version-check', REQUIREMENT]);
      await mkdir(join(folder, 'installed'));
    }
    const { stdout } = await run(python, [SCRIPT, '--versions']);
    return { python, versions: stdout.trim() };
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    throw new Error(`Drain3 could not be installed, so there is nothing to compare with: ${reason.trim()}`);
  }
}

export async function runDrain3({ python }: Drain3, folder: string, isMasked: boolean): Promise<Drain3Times> {
  const { stdout } = await run(python, [SCRIPT, folder, ...(isMasked ? ['--masked'] : [])]);
  return JSON.parse(stdout) as Drain3Times;
}
