/**
 * A small program of another language that uses files which the product wrote, and prints what it made of them.
 */
import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { runToSuccess } from './run-program.ts';

const TIMEOUT_MS = 600_000;

export interface ForeignProject {
  /** Is copied, since the program is built there. */
  readonly sources: string;
  readonly folder: string;
  /** Content by path in the folder. */
  readonly files: Readonly<Record<string, string>>;
  /** For a shell in that folder. The last line that it prints is the answer, as JSON. */
  readonly command: string;
}

export async function runForeignProject({ sources, folder, files, command }: ForeignProject): Promise<unknown> {
  cpSync(sources, folder, { recursive: true });
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
  const env = process.env as Record<string, string>;
  const { stdout } = await runToSuccess('sh', ['-ec', command], { cwd: folder, env, timeoutMs: TIMEOUT_MS });
  return JSON.parse(stdout.trim().split('\n').at(-1) ?? '');
}

/**
 * Packages from PyPI in an environment of their own beside the folder, which runs `script` without looking for modules
 * in the folder itself.
 */
export function pythonCommand(script: string): string {
  const packages = '../python-packages';
  const install = `python3 -m venv ${packages} && ${packages}/bin/pip install -q -r requirements.txt`;
  return `${install} && ${packages}/bin/python -P ${script}`;
}

export function javaCommand(main: string): string {
  return (
    'mvn -q -B dependency:copy-dependencies -DincludeScope=runtime -DoutputDirectory=libraries >&2 && ' +
    `javac -cp 'libraries/*' *.java && java -cp 'libraries/*:.' ${main}`
  );
}

export const GO_COMMAND = 'go mod tidy && go run .';
