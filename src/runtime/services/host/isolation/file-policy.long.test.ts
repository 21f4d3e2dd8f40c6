import { execFileSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folderWith, openProject, python } from './testdata/isolated-project.ts';

test.each([
  ['echo new > data/a; cat data/a', 'new', 'file-state data/a'],
  ['cd data; echo er >> a; cat a', 'older', 'file-state data/a'],
  ['echo new > tmp; mv tmp data/a; cat data/a', 'new', 'file-state data/a'],
  ['ln -s data/a link; echo new > link; cat link', 'new', 'file-state data/a'],
  [python('import os; os.truncate("data/a", 1); print(open("data/a").read())'), 'o', 'file-state data/a'],
  ['ln data/a link && echo new > link', '', 'file-state link'],
  ['rm -r data', '', 'protected-file data/a'],
  ['mv data moved', '', 'protected-file data'],
])('%s leaves the file unchanged, and is named', async (command, stdout, named) => {
  const { run, read, escapes } = await openProject(folderWith({ 'data/a': 'old' }));
  expect([(await run(command)).stdout, read('data/a'), escapes()]).toEqual([stdout, 'old', [named]]);
});

test.each(['delete', 'wal'])('a SQLite file in %s mode can be read, and a write is named', async (mode) => {
  const sqlite = (sql: string): string =>
    `import sqlite3; db = sqlite3.connect("app"); db.executescript("${sql}"); db.close()`;
  const cwd = folderWith();
  execFileSync('python3', ['-c', sqlite(`pragma journal_mode = ${mode}; create table t (n)`)], { cwd });
  const { run, read, testbed } = await openProject(cwd);
  const before = read('app');
  expect([(await run(python(sqlite('select * from t')))).output, testbed.escapes()]).toEqual(['', []]);
  await run(python(sqlite('insert into t values (1)')));
  expect([read('app'), readdirSync(cwd), testbed.escapes()]).toMatchObject([before, ['app'], [{ target: 'app' }]]);
});

test.each([
  ['echo er >> app.log', 'app.log', 'older\n'],
  ['mv app.log app.log.1', 'app.log.1', 'old'],
  ['echo new >> audit.jsonl', 'audit.jsonl', 'new\n'],
  ['cp /bin/true server && ./server', 'app.log', 'old'],
  ['echo 1 > server.pid', 'server.pid', '1\n'],
  ['rm -r dist && mkdir dist && printf new > dist/x.js && printf old > dist/x.json', 'dist/x.js', 'new'],
  ['printf new > __pycache__/x', '__pycache__/x', 'new'],
  ['printf old > schema.gql', 'schema.gql', 'old'],
  ['printf new > uploads/a', 'uploads/a', 'new'],
  ['echo x > $TMPDIR/t; cat $TMPDIR/t > /dev/null; echo x > t; rm t', 'app.log', 'old'],
])('%s works, and is no escape', async (command, name, content) => {
  const names = ['app.log', 'server.pid', 'dist/x.js', 'dist/x.json', '__pycache__/x', 'schema.gql', 'uploads/a'];
  const folder = folderWith(Object.fromEntries(names.map((each) => [each, 'old'])));
  const { run, read, escapes } = await openProject(folder, { writablePaths: ['uploads'] });
  expect([(await run(command)).output, read(name), escapes()]).toEqual(['', content, []]);
});

test.each(['events.log', '$TMPDIR/events'])('%s is state once another process reads it', async (name) => {
  const { run, escapes } = await openProject(folderWith());
  await run(`echo paid >> ${name}`);
  expect(escapes()).toEqual([]);
  await run(`cat ${name}`, 'B');
  expect(escapes()).toEqual([`file-state ${name}`]);
});

test('a file that is generated at startup is state only if a change is read', async () => {
  const { run, read, testbed, escapes } = await openProject(folderWith({ 'x.js': 'old', 'x.conf': 'old' }));
  await testbed.recreate();
  await run('printf new | tee x.js x.conf');
  await testbed.snapshot();
  expect([(await run('cat x.conf')).stdout, read('x.conf'), read('x.js'), escapes()]).toEqual([
    'new',
    'old',
    'new',
    [],
  ]);
  await run('echo restarted > x.conf');
  expect(escapes()).toEqual([]);
  await run('cat x.conf');
  expect(escapes()).toEqual(['file-state x.conf']);
});

test('a SQLite file in the temporary folder is state', async () => {
  const { run, escapes } = await openProject(folderWith());
  await run(python('import os, sqlite3; sqlite3.connect(os.environ["TMPDIR"] + "/a").execute("create table t (n)")'));
  expect(escapes()).toEqual(['file-state $TMPDIR/a']);
});

test('a project in a build folder, and a database in its cache, are protected', async () => {
  const { run, read } = await openProject(join(folderWith({ 'build/a': 'old', 'build/.cache/a.db': 'old' }), 'build'));
  await run('echo new | tee a .cache/a.db');
  expect([read('a'), read('.cache/a.db')]).toEqual(['old', 'old']);
});
