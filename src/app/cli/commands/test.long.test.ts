/** Tests that an interrupted `quorate test` leaves nothing behind, even if the programs spawn child processes. */
import { spawn, spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { builtProgram } from '../../../../scripts/build/testdata/built-program.ts';

const NODES = 3;
const program = join(await builtProgram(), 'quorate.mjs');

let folder = '';

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'interrupted-'));
});

afterEach(() => {
  rmSync(folder, { recursive: true, force: true });
});

/** A zombie does not count as running. */
function isRunning(pid: string): boolean {
  const { stdout } = spawnSync('ps', ['-o', 'stat=', '-p', pid], { encoding: 'utf8' });
  return stdout.trim() !== '' && !stdout.startsWith('Z');
}

test.each(['SIGINT', 'SIGKILL'] as const)('after %s, no process and no file is left', async (signal) => {
  const started = join(folder, 'started');
  const disk = join(folder, 'disk');
  const runNode = resolve('src/engines/harness/testdata/run-node.mjs');
  const node = join(folder, 'node.sh');
  const lines = [
    '#!/bin/sh',
    'sleep 600 &',
    'child=$!',
    // Leaves the parent's process group, like a server that daemonizes.
    'if command -v setsid > /dev/null; then setsid sleep 600 & else sleep 600 & fi',
    `echo "$TMPDIR" > ${disk}`,
    `echo "$$ $child $!" >> ${started}`,
    `exec ${runNode} raft.mjs createRaft`,
    '',
  ];
  writeFileSync(node, lines.join('\n'), { mode: 0o755 });
  const pidsOf = (): string[] =>
    existsSync(started) ? readFileSync(started, 'utf8').split(/\s+/).filter(Boolean) : [];
  const args = [program, 'test', node, '--mode', 'real', '--nodes', `${NODES}`, '--seconds', '600'];
  const command = spawn(process.execPath, args, { stdio: 'ignore' });
  await expect.poll(() => pidsOf().length).toBe(3 * NODES);
  expect(pidsOf().every(isRunning)).toBe(true);
  expect(existsSync(readFileSync(disk, 'utf8').trim())).toBe(true);
  command.kill(signal);
  await expect.poll(() => pidsOf().filter(isRunning)).toEqual([]);
  await expect.poll(() => existsSync(readFileSync(disk, 'utf8').trim())).toBe(false);
});
