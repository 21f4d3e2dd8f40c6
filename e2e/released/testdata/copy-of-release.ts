/** Gives each test a copy of a release's files, in which it runs the current build. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, expect } from 'vitest';
import { builtProgram } from '../../../scripts/build/testdata/built-program.ts';
import type { Release } from '../releases.ts';

export function copyOfRelease<Report>(release: Release, variables: Record<string, string> = {}) {
  let root: string;
  const pathOf = (path: string): string => join(root, path);
  beforeEach(() => {
    root = mkdtempSync(join(tmpdir(), 'quorate-released-'));
    cpSync(new URL(`../${release}/testdata`, import.meta.url), root, { recursive: true });
    symlinkSync(fileURLToPath(new URL('../../../node_modules', import.meta.url)), pathOf('node_modules'));
  });
  afterEach(() => rmSync(root, { recursive: true }));

  async function run(folder: string, command: string, overrides: Record<string, string> = {}) {
    const args = [join(await builtProgram(), 'quorate.mjs'), ...command.split(' '), '--json'];
    const env = { ...process.env, ...variables, ...overrides, QUORATE_STATE_DIR: pathOf('state') };
    const { stdout, stderr, status } = spawnSync(process.execPath, args, { cwd: pathOf(folder), env, encoding: 'utf8' });
    expect(stdout, stderr).not.toBe('');
    return { report: JSON.parse(stdout) as Report, status };
  }
  const quorate = async (folder: string, command: string): Promise<Report> => (await run(folder, command)).report;
  return { pathOf, quorate, run };
}
