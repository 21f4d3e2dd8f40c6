/** Options in the style of Maelstrom's `test` command, with a small test node. */

import { spawnSync } from 'node:child_process';
import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { builtProgram } from '../../../../scripts/build/testdata/built-program.ts';
import { runQuorate } from './testdata/run-quorate.ts';

const GOSSIP = ['--bin', resolve('src/engines/harness/testdata/run-node.mjs'), 'gossip.mjs', 'createGossip'];

test('runs a copied Maelstrom command, and omits the machine-readable replay schedule', async () => {
  const options = [
    '--nodes',
    'n1,n2',
    '--topology',
    'tree4',
    '--time-limit',
    '1',
    '--rate',
    '20',
    '--log-net-send',
    '--detailed',
  ];
  const words = ['maelstrom', 'test', '-w', 'broadcast', ...GOSSIP, ...options];
  const command = [resolve(await builtProgram(), 'quorate.mjs'), ...words];
  const { stdout, status } = spawnSync(process.execPath, command, { encoding: 'utf8' });
  const text = stdout.replace(/\s+/g, ' ');
  expect(text).toContain('No violation of eventual delivery to every node');
  expect(text).toContain('on 2 nodes');
  expect(text).toContain('--log-net-send had no effect');
  expect(stdout).toMatch(/topology=tree4/);
  expect(stdout).not.toMatch(/^replay/im);
  expect(status).toBe(0);
});

test.each([
  [['--nodes', 'ada,bob'], 'got "ada,bob"; expected n1,n2'],
  [['--topology', 'ring'], 'grid'],
])('rejects %j and lists the valid values', async (options, expected) => {
  const { exitCode, err } = await runQuorate(['maelstrom', 'test', '-w', 'broadcast', ...GOSSIP, ...options]);
  expect(exitCode).toBe(2);
  expect(err).toContain(expected);
});
