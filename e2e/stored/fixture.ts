/** Runs the current build on a copy of the files that an earlier version stored. */
import { type SpawnSyncReturns, spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished } from 'vitest';
import { builtProgram } from '../../scripts/build/testdata/built-program.ts';

export const TESTDATA = fileURLToPath(new URL('testdata', import.meta.url));

export interface Fixture {
  readonly pathOf: (path: string) => string;
  readonly read: (path: string) => string;
  readonly run: (command: string, variables?: Variables) => Promise<SpawnSyncReturns<string>>;
  /** Returns each line of the output of `--json`. */
  readonly lines: (command: string, variables?: Variables) => Promise<Report[]>;
  readonly quorate: (command: string, variables?: Variables) => Promise<Report>;
}

type Variables = Readonly<Record<string, string>>;
type Report = ReturnType<typeof JSON.parse>;

/** `name` is `FORMAT/VERSION`, or a folder in it. The copy includes the `inputs` that the format's versions share. */
export function openFixture(name: string): Fixture {
  const root = mkdtempSync(join(tmpdir(), 'quorate-stored-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const pathOf = (path: string): string => join(root, 'files', path);
  const inputs = join(TESTDATA, name.replace(/\/.*/, '/inputs'));
  if (existsSync(inputs)) cpSync(inputs, pathOf('.'), { recursive: true });
  cpSync(join(TESTDATA, name), pathOf('.'), { recursive: true });
  symlinkSync(fileURLToPath(new URL('../../node_modules', import.meta.url)), join(root, 'node_modules'));
  const state = existsSync(pathOf('state')) ? pathOf('state') : join(root, 'state');

  async function run(command: string, variables: Variables = {}): Promise<SpawnSyncReturns<string>> {
    const args = [join(await builtProgram(), 'quorate.mjs'), ...command.split(' ')];
    const env = { ...process.env, QUORATE_STATE_DIR: state, ...variables };
    return spawnSync(process.execPath, args, { cwd: pathOf('.'), env, encoding: 'utf8' });
  }

  async function lines(command: string, variables?: Variables): Promise<Report[]> {
    const { stdout, stderr } = await run(`${command} --json`, variables);
    expect(stdout, stderr).not.toBe('');
    return stdout
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line));
  }
  return {
    pathOf,
    read: (path) => readFileSync(pathOf(path), 'utf8'),
    run,
    lines,
    quorate: async (command, variables) => (await lines(command, variables))[0],
  };
}
