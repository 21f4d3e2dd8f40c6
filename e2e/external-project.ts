/**
 * Builds and runs a small project in another language, which loads files that quorate generated and reports how it
 * interpreted them.
 */
import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { runToSuccess } from './run-program.ts';

const TIMEOUT_MS = 600_000;

export interface ExternalProject {
  /** The source folder, which is copied to `folder` and built there. */
  readonly sources: string;
  readonly folder: string;
  /** File contents, keyed by path relative to `folder`. */
  readonly files: Readonly<Record<string, string>>;
  /** A shell command that runs in `folder`. The last line of its output is the result, as JSON. */
  readonly command: string;
}

export async function runExternalProject({ sources, folder, files, command }: ExternalProject): Promise<unknown> {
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
 * Installs the requirements into a virtual environment next to the folder. `-P` keeps the generated files from
 * shadowing the installed packages.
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
