/**
 * Every entry point refuses an unsupported Node.js. A preloaded module fakes the version, so no download is needed. Set
 * `OLD_NODE` to the path of a real old Node.js to use that instead.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Client } from '@modelcontextprotocol/client';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';
import { transformSync } from 'esbuild';
import { afterAll, describe, expect, test } from 'vitest';
import { executableSource } from './entry-points.ts';
import { LIBRARY_ENTRIES } from './library-files.ts';
import { DESKTOP_NODE_RANGE } from './mcpb-manifest.ts';
import { builtProgram } from './testdata/built-program.ts';

const ROOT = fileURLToPath(new URL('../../', import.meta.url));
const built = await builtProgram();
const program = join(built, 'quorate.mjs');
/** A clone that was never built. */
const clone = mkdtempSync(join(tmpdir(), 'quorate-old-node-'));
for (const path of ['.claude-plugin', 'shell', 'package.json', 'scripts/prepare.mjs'])
  cpSync(join(ROOT, path), join(clone, path), { recursive: true });
const launcher = join(clone, '.claude-plugin/launch.mjs');
afterAll(() => rmSync(clone, { recursive: true }));

function fakeVersion(version: string): Record<string, string> {
  const preload = join(clone, `node-${version}.cjs`);
  writeFileSync(preload, `Object.defineProperty(process.versions, 'node', { value: '${version}' });`);
  return { NODE_OPTIONS: `--require ${JSON.stringify(preload)}` };
}

const { OLD_NODE } = process.env;
const node = OLD_NODE ?? process.execPath;
const env = { PATH: `${dirname(node)}:/usr/bin:/bin`, ...(OLD_NODE === undefined && fakeVersion('18.20.8')) };
const found = execFileSync(node, ['--print', 'process.versions.node'], { env, encoding: 'utf8' }).trim();
const ERROR = new RegExp(`needs Node 26 or newer, but .*node is Node ${found}\\nNext: Install`);

const run = (command: string, ...args: string[]) => spawnSync(command, args, { cwd: clone, env, encoding: 'utf8' });

test.each([
  ['--version', node, program, '--version'],
  ['a tool call', node, program, 'call', 'analyze_quorum', 'node_count=3'],
  ['setup', node, program, 'setup', 'cursor'],
  ['the HTTP server', node, program, 'serve', '--http'],
  ["the plugin's command", join(clone, 'shell/quorate'), 'doctor'],
  ["npm's prepare script", node, 'scripts/prepare.mjs'],
])('%s exits with the version error', (_, command, ...args) => {
  expect(run(command, ...args)).toMatchObject({ status: 2, stdout: '', stderr: expect.stringMatching(ERROR) });
  expect(existsSync(join(clone, 'build.log'))).toBe(false);
});

test.each(Object.entries({ program, launcher }))('an MCP client of the %s gets the version error', async (_, entry) => {
  const transport = new StdioClientTransport({ command: node, args: [entry, 'serve'], env, stderr: 'ignore' });
  await expect(new Client({ name: 'test', version: '1' }).connect(transport)).rejects.toThrow(ERROR);
});

describe.each(LIBRARY_ENTRIES)('the library entry point %s', (entry) => {
  test.each(['mjs', 'cjs'])('throws the version error from its .%s file', (extension) => {
    expect(run(node, join(built, `lib/${entry}.${extension}`)).stderr).toMatch(ERROR);
  });
});

test.each([
  ['25.9.0', 2],
  ['26.0.0', 0],
  ['100.0.0', 0],
])('Node %s gives exit code %i', (version, status) => {
  expect(spawnSync(process.execPath, [program, '--version'], { env: fakeVersion(version) }).status).toBe(status);
});

test.each([
  ['23.11.1', 2],
  ['24.0.0', 0],
])('the Desktop bundle on Node %s gives exit code %i', (version, status) => {
  const server = mkdtempSync(join(clone, 'server-'));
  symlinkSync(join(built, 'lib'), join(server, 'lib'));
  writeFileSync(join(server, 'quorate.mjs'), executableSource(ROOT, DESKTOP_NODE_RANGE));
  const args = [join(server, 'quorate.mjs'), '--version'];
  expect(spawnSync(process.execPath, args, { env: fakeVersion(version) }).status).toBe(status);
});

test.each([
  '.claude-plugin/add-to-path.mjs',
  '.claude-plugin/launch.mjs',
  '.claude-plugin/node-version.cjs',
  'scripts/prepare.mjs',
])('%s has only syntax that Node 12 can parse', (path) => {
  const source = readFileSync(join(ROOT, path), 'utf8');
  const compile = (target: string): string =>
    transformSync(source, { target, supported: { 'dynamic-import': true, 'node-colon-prefix-import': true } }).code;
  expect(compile('node12.22')).toBe(compile('esnext'));
});
