/** Installs Python peers from PyPI into cached virtual environments outside the repository. */
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';

const run = promisify(execFile);

export interface PythonPeer {
  /** The interpreter of the virtual environment. */
  readonly python: string;
  readonly versions: string;
}

/** `script --versions` must run a self-check and print the installed versions. */
export async function installPythonPeer(
  requirements: readonly string[],
  script: string,
  note: (line: string) => void,
): Promise<PythonPeer> {
  const cache = process.env.XDG_CACHE_HOME ?? join(homedir(), '.cache');
  const folder = join(cache, 'quorate-bench', requirements.join('-').replaceAll('==', '-'));
  const python = join(folder, 'bin', 'python');
  try {
    if (!existsSync(join(folder, 'installed'))) {
      note(`installing ${requirements.join(' and ')} from PyPI into ${folder}`);
      await mkdir(folder, { recursive: true });
      await run('python3', ['-m', 'venv', '--clear', folder]);
      await run(python, ['-m', 'pip', 'install', '--quiet', '--disable-pip-version-check', ...requirements]);
      await mkdir(join(folder, 'installed'));
    }
    const { stdout } = await run(python, [script, '--versions']);
    return { python, versions: stdout.trim() };
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    throw new Error(
      `${requirements.join(' and ')} could not be installed, so there is nothing to compare with: ${reason.trim()}`,
    );
  }
}

/** Sends `work` to the script as JSON, and parses each output line as JSON. */
export function runPythonPeer<Output>(
  { python }: PythonPeer,
  script: string,
  work: unknown,
): Promise<readonly Output[]> {
  return new Promise((resolve, reject) => {
    const child = execFile(python, [script], { maxBuffer: 1 << 28 }, (error, stdout) => {
      if (error === null)
        resolve(
          stdout
            .trim()
            .split('\n')
            .map((line) => JSON.parse(line) as Output),
        );
      else reject(new Error(`${script}: ${error.message}`, { cause: error }));
    });
    child.stdin?.end(JSON.stringify(work));
  });
}
