import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, statSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { guardCheckBuiltin } from '../isolation/module-guard.ts';
import { folderWith, openProject, python } from '../isolation/testdata/isolated-project.ts';

const NAMES = [
  'out/a.xml',
  'media/generated/a',
  'data/log/a',
  'build/a.js',
  '.cache/a',
  '__pycache__/a',
  'a.log',
  'a.pid',
];

test.each(['echo new > $f', 'mv $f $f.1', 'rm $f'])(
  'no name lets `%s` change a file or pass as unshared',
  async (command) => {
    const { run, read, testbed, escapes } = await openProject(
      folderWith(Object.fromEntries(NAMES.map((name) => [`${name}-/${name}`, 'old']))),
    );
    const paths = NAMES.map((name) => `${name}-/${name}`);
    await run(`for f in ${paths.join(' ')}; do ${command}; done`);
    expect(escapes()).toEqual([]);
    expect((await run(['cat', ...paths], 'B')).stdout).not.toContain('old');
    expect(escapes()).toEqual(paths.map((path) => `shared-file ${path}`));
    expect(paths.map(read)).toEqual(paths.map(() => 'old'));
    await testbed.restore();
    expect((await run(['cat', ...paths])).stdout).toBe('old'.repeat(paths.length));
  },
);

test.each([
  ['rm -r dist && mkdir dist && cp /bin/echo dist/x && cd dist && ./x ran', 'ran'],
  [`printf '#!/bin/sh\ncat $(dirname $0)/dist/x' > s && chmod +x s && ./s`, 'old'],
  ['mv dist moved && cd moved && cat ../moved/x && ls ..', 'oldmoved'],
  ['cd dist; seq 600 | xargs touch; ls | wc -l; cd ..; rm -r dist; ls', '601'],
  ['exec 4< dist/x; echo new > /dev/fd/4; cat dist/x', 'new'],
  ['mkdir $TMPDIR/d; mkfifo $TMPDIR/d/p; ls $TMPDIR/d', 'p'],
  [python('import multiprocessing as m; m.Lock(); print(m.Manager().list([1]))'), '[1]'],
  [
    ['node', '-e', 'fs.watch("dist", (_, name) => process.exit(console.log(name))); fs.writeFileSync("dist/y", "")'],
    'y',
  ],
])('%s works in the view', async (command, output) => {
  const folder = folderWith({ 'dist/x': 'old' });
  const { run, read, escapes } = await openProject(folder);
  expect([(await run(command)).output, read('dist/x'), escapes()]).toEqual([output, 'old', []]);
  expect(readdirSync(folder, { recursive: true })).toEqual(['dist', 'dist/x']);
});

test.each([
  ['mkdir -p up; echo 1 > up/a', 'mkdir -p up; echo 1 > up/b', false],
  ['echo 1 >> f', 'test -f f; echo 2 >> f', false],
  [python('open("f", "a+").write("1")'), python('open("f", "a+").write("2")'), false],
  [python('open("old", "r+").read()'), python('open("old", "r+").read()'), false],
  [python('import m'), python('import m'), false],
  ['echo 1 >> f; mv f f.1; echo 2 >> f', 'mv f.1 f.2; mv f f.1; echo 3 >> f', false],
  ['echo 1 >> f', 'mv f f.1; : >> f; cat f.1', true],
  ['echo 1 >> f', 'mv f claimed', true],
  ['echo 1 >> f', 'cat f', true],
  ['echo 1 >> f', 'test -f f', true],
  ['echo 1 > $TMPDIR/f', 'echo 1 > $TMPDIR/f', true],
  ['echo 1 > f', 'ls', true],
  ['mkdir lock; rmdir lock', 'mkdir lock', true],
  [python('open("old", "r+").write("1")'), 'cat old', true],
  ['echo 1 >> old', python('f = open("old", "a+"); f.seek(0); f.read()'), true],
])('%s and %s share a file: %s', async (first, second, isShared) => {
  const { run, escapes } = await openProject(folderWith({ old: 'old', 'm.py': '' }));
  await run(first);
  await run(second, 'B');
  expect(escapes()).toHaveLength(Number(isShared));
});

test('two actors share a file through one process', async () => {
  const { run, testbed } = await openProject(folderWith());
  for (const actor of ['A', 'B']) {
    testbed.onStep?.(actor, 'A');
    await run('echo 1 > f');
  }
  expect(testbed.escapes()).toMatchObject([{ process: 'A', peer: 'B', target: 'f' }]);
});

test.each(['delete', 'wal'])('a SQLite file in %s mode is shared only after a write', async (mode) => {
  const sqlite = (sql: string): string =>
    `import sqlite3; db = sqlite3.connect("app"); db.executescript("${sql}"); db.close()`;
  const cwd = folderWith();
  execFileSync('python3', ['-c', sqlite(`pragma journal_mode = ${mode}; create table t (n)`)], { cwd });
  const { run, read, escapes } = await openProject(cwd);
  const before = read('app');
  for (const actor of ['A', 'B']) await run(python(sqlite('select * from t')), actor);
  expect(escapes()).toEqual([]);
  expect((await run(python(sqlite('insert into t values (1)')))).output).toBe('');
  expect([read('app'), readdirSync(cwd), escapes()]).toEqual([before, ['app'], ['shared-file app']]);
});

test('writable_paths are real, and lead to no other file', async () => {
  const outside = join(folderWith({ a: 'old' }), 'a');
  const { run, read, testbed } = await openProject(folderWith({ a: 'old' }), { writablePaths: ['new/up'] });
  const links = `ln a new/up/hard; ln -s ${outside} new/up/soft; printf new | tee new/up/hard new/up/soft`;
  expect((await run(`mkdir -p new/up; ${links}; mv a new/up/moved`)).output).toBe('new');
  await testbed.restore();
  expect([...['a', 'new/up/moved', 'new/up/hard'].map(read), readFileSync(outside, 'utf8')]).toEqual([
    'old',
    'old',
    'new',
    'old',
  ]);
});

test("the user's edit survives a reset, and a module check cannot read a stale original", async () => {
  const path = join(folderWith({ a: 'old' }), 'a');
  const { run, testbed } = await openProject(join(path, '..'));
  const fs = guardCheckBuiltin('fs', { readFileSync }) as { readFileSync: typeof readFileSync };
  await run('echo new > a');
  writeFileSync(path, 'edited');
  expect(() => fs.readFileSync(path)).toThrow('which the test has changed');
  await testbed.restore();
  expect([fs.readFileSync(path, 'utf8'), (await run('cat a')).stdout]).toEqual(['edited', 'edited']);
});

test('a log of any size can be appended to, but not read', async () => {
  const path = join(folderWith({ a: '' }), 'a');
  truncateSync(path, 2 ** 31);
  const { run, escapes } = await openProject(join(path, '..'));
  expect([(await run('echo 1 >> a')).output, statSync(path).size, escapes()]).toEqual(['', 2 ** 31, []]);
  await run('head -c1 a');
  expect(escapes()).toEqual(['protected-file a']);
});

function everySecond(startup: string, step: string): string[] {
  return python(`import mmap, time\n${startup}\nwhile True: time.sleep(1); ${step}`);
}

test.each([
  ['f = open("f", "ab", 0)', 'f.write(b"+")'],
  ['f = None', 'f = f or open("f", "ab", 0); f.write(b"+")'],
])('an open log is reset and stays attached: %s', async (startup, step) => {
  const { run, testbed } = await openProject(folderWith({ f: 'old' }));
  await testbed.recreate();
  void run(everySecond(startup, step));
  await testbed.settle();
  await testbed.snapshot();
  for (let schedule = 0; schedule < 3; schedule++) {
    await testbed.advance(1_000, []);
    expect([(await run('cat f', 'B')).stdout, await testbed.restore()]).toEqual(['old+', true]);
  }
});

test('a changed file that stays mapped needs a new deployment', async () => {
  const { run, read, testbed } = await openProject(folderWith({ f: 'old' }));
  await testbed.recreate();
  void run(everySecond('f = open("f", "r+b"); m = mmap.mmap(f.fileno(), 0)', 'm[0] = 65'));
  await testbed.settle();
  await testbed.snapshot();
  await testbed.advance(1_000, []);
  expect([await testbed.restore(), testbed.restoreObstacle(), read('f')]).toEqual([
    false,
    'A keeps the changed file f open',
    'old',
  ]);
  await testbed.recreate();
  expect((await run('cat f')).stdout).toBe('old');
});

test('later deployments keep the first build, but not the state of the service', async () => {
  const { run, testbed } = await openProject(folderWith(), {}, false);
  await testbed.recreate();
  await run('mkdir dist; echo 1 > dist/x; touch state');
  await testbed.snapshot();
  await testbed.recreate();
  expect((await run('ls; cat dist/x')).output).toBe('dist\n1');
});

test.each([
  ['import tempfile; tempfile.mkdtemp()', false],
  ['open("pid", "w").close()', true],
])('a process that ran `%s` after a kill can be reused: %s', async (startup, isReused) => {
  const { run, testbed } = await openProject(folderWith());
  await testbed.recreate();
  void run(everySecond(startup, 'pass'));
  await testbed.settle();
  await testbed.snapshot();
  testbed.kill('A');
  await testbed.settle();
  void run(everySecond(startup, 'pass'));
  await testbed.settle();
  expect(await testbed.restore()).toBe(isReused);
});
