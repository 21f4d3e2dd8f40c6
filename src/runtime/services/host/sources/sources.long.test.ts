import { fileURLToPath } from 'node:url';
import { transformSync } from 'esbuild';
import { expect, test } from 'vitest';
import { openTestbed, outputOf, runToExit } from '../testdata/open-testbed.ts';
import { PendingCalls } from './pending-calls.ts';

const NODE_APP = `const pool = new (require('pg').Pool)(), redis = new (require('ioredis'))(process.env.REDIS_URL);
(async () => {
  await pool.query('select $1::int + 1', [3]);
  await require('builder')(pool, 'select abs(4)');
  await Promise.all([redis.set('key', 5),
    fetch(process.env.API_URL + '/6?query')]);
  require('http').get(process.env.API_URL + '/7', () => process.exit());
})();`;
/** Stands for a query builder, whose thenable and callbacks hide the caller from stack traces. */
const BUILDER =
  'module.exports = (pool, sql) => ({ then: async (done) => { await 0; setImmediate(() => pool.connect((_, client) => client.query(sql, () => done())));  } });';
const PYTHON_APP = `import asyncio, os, urllib.request
async def main():
    urllib.request.urlopen(os.environ['API_URL'] + '/3')
    await asyncio.to_thread(urllib.request.urlopen, os.environ['API_URL'] + '/4')
asyncio.run(main())`;

test('round trips get their original lines on request, and the user keeps NODE_OPTIONS and sitecustomize', async () => {
  const files = {
    'app.ts': NODE_APP,
    'app.cjs': transformSync(NODE_APP, { minify: true, sourcemap: 'inline', sourcefile: 'app.ts' }).code,
    'app.py': PYTHON_APP,
    'node_modules/builder/index.js': BUILDER,
    'own/hook.cjs': "console.log('node')",
    'own/sitecustomize.py': "print('python')",
  };
  const NODE_PATH = fileURLToPath(new URL('../../../../../node_modules', import.meta.url));
  const env = { NODE_PATH, NODE_OPTIONS: '-r ./own/hook.cjs', PYTHONPATH: 'own' };
  const testbed = await openTestbed(files, ['postgres', 'redis'], env);
  const plain = await runToExit(testbed, 'node app.cjs && python3 app.py');
  testbed.traceSources(true);
  await testbed.snapshot();
  const traced = await runToExit(testbed, 'node app.cjs && python3 app.py');
  expect(traced.map(({ source }) => source && `${source.file}:${source.line}`)).toEqual([
    ...[3, 4, 5, 6, 7].map((line) => `app.ts:${line}`),
    'app.py:3',
    'app.py:4',
  ]);
  expect(plain.map(({ text, source }) => source ?? text)).toEqual(traced.map(({ text }) => text));
  expect(outputOf(testbed)).toEqual(['node', 'python', 'node', 'python']);
});

test('MongoDB commands get their lines, also through a thenable as in Mongoose', async () => {
  const files = {
    'app.cjs': `const notes = new (require('mongodb').MongoClient)(process.env.MONGODB_URL).db().collection('notes');
(async () => {
  await notes.insertOne({ n: 1 });
  await require('query')(notes);
  await notes.updateOne({ n: 1 }, { $inc: { n: 1 } });
  await notes.find().toArray();
  process.exit();
})();`,
    'node_modules/query/index.js':
      'module.exports = (notes) => ({ then: async (done) => { await 0; done(await notes.findOne()); } });',
  };
  const NODE_PATH = fileURLToPath(new URL('../../../../../node_modules', import.meta.url));
  const testbed = await openTestbed(files, ['mongodb'], { NODE_PATH });
  testbed.traceSources(true);
  await testbed.snapshot();
  expect((await runToExit(testbed, 'node app.cjs')).map(({ source }) => source?.line)).toEqual([3, 4, 5, 6]);
});

test.each([
  [['select a from t where b = %s', 'select a from t'], "select a from t where b = 'x'", 1],
  [['select a from t for update', 'select a\n  from t;'], 'select a from t', 2],
  [['delete from t where a = $1', 'delete from t where a = $1'], 'delete from t where a = $1 [1]', undefined],
  [[['evalsha', 'digest', '1', 'key']], 'EVAL key', 1],
])('of the calls %j, %s comes from line %s', (logged, text, line) => {
  const calls = new PendingCalls();
  for (const [index, call] of logged.entries()) calls.add(call, [{ file: 'app', line: index + 1 }]);
  expect(calls.take({ text, template: text })[0]?.line).toBe(line);
  expect(calls.take({ text, template: text })).toEqual([]);
});

test('a statement keeps the frames on which all its calls agree', () => {
  const calls = new PendingCalls();
  const helper = { file: 'db', line: 1 };
  for (const line of [1, 2]) calls.add('commit', [helper, { file: 'app', line }]);
  expect(calls.take({ text: 'commit', template: 'commit' })).toEqual([helper]);
});
