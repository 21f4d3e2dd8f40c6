import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { folderWith, openProject, python } from './isolation/testdata/isolated-project.ts';
import { VersionGuard } from './isolation/version-guard.ts';
import { openTestbed, outputOf, runToExit } from './testdata/open-testbed.ts';

const canFlush = execFileSync('node', ['-p', 'typeof require("module").flushCompileCache']).includes('function');
/** The process kills itself after its first connection. */
const SERVER = `console.log(require('./value.cjs'));
const net = require('node:net');
const server = net.createServer(() => process.kill(process.pid, 'SIGKILL'));
server.listen(0, '127.0.0.1', () => net.connect(server.address().port, '127.0.0.1'));`;

beforeEach(() => {
  for (const name of ['NODE_COMPILE_CACHE', 'NODE_OPTIONS', 'PYTHONPYCACHEPREFIX']) vi.stubEnv(name, undefined);
  vi.stubEnv('PYTHONDONTWRITEBYTECODE', '1');
});
afterEach(() => vi.unstubAllEnvs());

function useEmptyCache(): string {
  const home = folderWith();
  vi.stubEnv('XDG_CACHE_HOME', home);
  return join(home, 'quorate/node-compile-cache');
}

test('Python keeps its bytecode although the caller has switched that off', async () => {
  const folder = folderWith({ 'm.py': '' });
  const { run, escapes } = await openProject(folder);
  for (const actor of ['A', 'B']) await run(python('import m'), actor);
  expect([readdirSync(join(folder, '__pycache__')).length, escapes()]).toEqual([1, []]);
});

test('bytecode under PYTHONPYCACHEPREFIX is no shared file', async () => {
  vi.stubEnv('PYTHONPYCACHEPREFIX', folderWith());
  const { run, escapes } = await openProject(folderWith({ 'm.py': '' }));
  for (const actor of ['A', 'B']) await run(python('import m'), actor);
  expect(escapes()).toEqual([]);
});

test('the entries of Node.js are private to the user, can be replaced, and are no shared files', async () => {
  const cache = useEmptyCache();
  const { run, testbed, escapes } = await openProject(folderWith());
  writeFileSync(join(cache, 'entry'), 'old');
  await run('cd $NODE_COMPILE_CACHE && printf new > draft && mv draft entry');
  expect([(await run('cat $NODE_COMPILE_CACHE/entry', 'B')).output, escapes()]).toEqual(['new', []]);
  await testbed.recreate();
  expect([(await run('cat $NODE_COMPILE_CACHE/entry')).output, statSync(cache).mode & 0o777]).toEqual(['new', 0o700]);
});

test.each([
  [{ PYTHONDONTWRITEBYTECODE: '1', NODE_COMPILE_CACHE: 'own' }, /^1,own,$/],
  [{ NODE_COMPILE_CACHE: null }, /^,,$/],
  [{ NODE_OPTIONS: '--no-warnings' }, /^,.+\/node-compile-cache,--require \S+ --no-warnings$/],
])('the test file can set %j', async (env, expected) => {
  const testbed = await openTestbed({}, [], env);
  await runToExit(testbed, 'echo "$PYTHONDONTWRITEBYTECODE,$NODE_COMPILE_CACHE,$NODE_OPTIONS";');
  expect(outputOf(testbed).join()).toMatch(expected);
});

test('a cache inside the repository is no code of the new version', () => {
  const entry = '.cache/quorate/node-compile-cache/v22/entry';
  const [root, newRoot] = [folderWith(), folderWith({ [entry]: 'code' })];
  const guard = new VersionGuard(
    { old: { directory: root, root, newRoot, changedFiles: [] }, oldActors: ['old'], schema: 'old' },
    ['old'],
  );
  const onFile = guard.observerOf('old', { directory: root, command: ['node'], env: {}, signals: 'tree' });
  onFile?.(join(newRoot, entry), false);
  expect([existsSync(join(newRoot, entry)), typeof onFile, guard.escapes]).toEqual([true, 'function', []]);
});

test.runIf(canFlush)('a killed Node.js process leaves its cache, which an edit invalidates', async () => {
  useEmptyCache();
  const folder = folderWith({ 'server.cjs': SERVER, 'value.cjs': 'module.exports = "old"' });
  const { run, testbed, escapes } = await openProject(folder);
  const start = async (): Promise<[string, boolean]> => {
    await testbed.recreate();
    const { stdout, output } = await run('NODE_DEBUG_NATIVE=COMPILE_CACHE exec node server.cjs');
    return [stdout, /value\.cjs was accepted/.test(output)];
  };
  expect(await start()).toEqual(['old', false]);
  expect(await start()).toEqual(['old', true]);
  writeFileSync(join(folder, 'value.cjs'), 'module.exports = "new"');
  expect(await start()).toEqual(['new', false]);
  expect(await start()).toEqual(['new', true]);
  expect(escapes()).toEqual([]);
});
