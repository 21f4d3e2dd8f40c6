import { describe, expect, test } from 'vitest';
import { createFileCheckpointStore } from '../../../src/runtime/store/checkpoint-store.ts';
import { createProject, writeFiles } from '../../../src/runtime/sweeps/testdata/project.ts';
import { callerIn } from '../testdata/project.ts';
import { createShop, LOCK, TOKEN } from '../testdata/shop.ts';

const headers = { Authorization: `Bearer ${TOKEN}` };
const LOST = {
  'lost sale': 'select from counters where id = 1 and n < (select count(*) from quorate.responses where ok)',
};
const open = (files = {}, clock = {}) => {
  const checkpoints = createFileCheckpointStore({ directory: createProject(), nowMs: Date.now });
  const shop = createShop(files);
  // biome-ignore lint/suspicious/noExplicitAny: the tool has several kinds of results.
  return { ...shop, ...callerIn<any>(shop.root, true, 'test_service', { checkpoints }, clock) };
};

describe('an inline test', () => {
  test('gets its verdict from the environment of the file, and names the callers of a query helper', async () => {
    const { resultOf, edit } = open();
    const question = { actions: [{ post: '/sell', headers, times: 2 }], finally: LOST, faults: [] };
    expect((await resultOf(question)).verdict).toBe('holds');
    edit('stock.cjs', LOCK, '');
    const { verdict, conflict } = await resultOf(question);
    expect([verdict, ...conflict.statements.map(({ source }: { source: string }) => source)]).toEqual([
      'violated',
      'stock.cjs:2',
      'stock.cjs:3',
    ]);
  });

  test('takes a recorded request with its predecessors, and shows none of its secrets', async () => {
    const { resultOf, failureOf } = open();
    const never = { 'not sold': 'select from counters where id = 1 and n = 0' };
    const question = { scan: 'requests.yaml', actions: [{ recorded: 'POST /like', times: 2 }], never, faults: [] };
    const result = await resultOf({ ...question, finally: { lost: 'select from likes where total < 2' } });
    expect(result.summary).toMatch(/^lost: /);
    expect(JSON.stringify(result)).not.toContain(TOKEN);
    expect((await failureOf({ ...question, actions: [{ recorded: 9 }] })).expected).toContain('1 (POST /sell)');
  });

  test('holds a request at a line, and lists the lines if that one sends nothing', async () => {
    const { resultOf } = open();
    const at = (line: string) =>
      resultOf({
        actions: [{ post: '/like', headers, times: 2 }],
        scenario: { steps: [{ do: 'hold', node: 'A', at: line, nodes: ['B'] }] },
      });
    expect((await at('likes.cjs:3')).verdict).toBe('violated');
    expect((await at('likes.cjs:2')).verdict).toBe('holds');
    expect((await at('likes.cjs:1')).summary).toContain('A sent statements at lines 2 and 3');
  });

  test('runs no command, and its queries cannot leave the data', async () => {
    const { failureOf } = open();
    const actions = [{ post: '/like', headers }];
    const inputs = [
      { actions: [{ run: 'node app.cjs' }] },
      { actions: [{ steps: [{ run: 'node app.cjs' }] }] },
      { actions: [{ ...actions[0], setup: [{ run: 'node app.cjs' }] }] },
      { actions, setup: [{ run: 'node app.cjs' }] },
      { actions, never: { module: 'twice.ts' } },
      { actions, never: { program: "select 1) q; copy (select 1) to program 'true'; select (1" } },
    ];
    for (const input of inputs) expect((await failureOf(input)).code).toBe('input/invalid');
    for (const [sql, error] of [
      ["select pg_read_file('PG_VERSION')", 'permission denied'],
      ["select set_config('role', 'postgres', true)", 'security-definer'],
    ])
      expect(JSON.stringify(await failureOf({ actions, never: { escape: sql } }))).toContain(error);
  });
});

test('a finding is verified with the secrets of its recording, and each returned path is an argument', async () => {
  const { resultOf, failureOf, edit, read, reset } = open();
  const [finding] = (await resultOf({ scan: 'requests.yaml', threads: 1 })).scan.findings;
  const { id, test_file: file, scenario_file: scenario, secrets } = finding;
  expect([secrets.length, read(file).includes(TOKEN)]).toEqual([1, false]);
  for (const input of [{ verify: id }, { file }, { file: scenario }, { scenario }, { file: 'quorate-findings' }]) {
    const result = await resultOf(input);
    expect([result.verdict, JSON.stringify(result).includes(TOKEN)]).toEqual(['violated', false]);
  }
  expect(await resultOf({ verify: id, response_format: 'brief' })).toMatchObject({
    conflict: { statements: [{ source: 'likes.cjs:2' }, { source: 'likes.cjs:3' }] },
    steps: expect.arrayContaining([expect.stringContaining('update likes')]),
  });
  edit('likes.cjs', 'total + 1', '1');
  expect((await resultOf({ verify: id })).summary).toMatch(/is not fixed.*total/);
  reset();
  edit('likes.cjs', 'from likes', `from likes${LOCK}`);
  expect((await resultOf({ verify: id })).verdict).toBe('holds');
  expect((await failureOf({ verify: 'race-likes-0000000' })).expected).toContain(id);
});

test('a finding is not fixed while one of its other cases fails', async () => {
  const recording = ['/like', '/dislike'].map((post) => ({ post, headers }));
  const likes = `const add = async (sql, step, lock) => {
  const [{ total }] = await sql('select total from likes' + lock);
  await sql('update likes set total = $1', total + step);
};
exports.like = (sql) => add(sql, 3, '' /* like */);
exports.dislike = (sql) => add(sql, -2, '' /* dislike */);`;
  const { resultOf, edit } = open({ 'likes.cjs': likes, 'requests.yaml': JSON.stringify(recording) });
  const [{ id, requests }, other] = (await resultOf({ scan: 'requests.yaml', threads: 1 })).scan.findings;
  expect([requests.length, other]).toEqual([3, undefined]);
  edit('likes.cjs', "'' /* like */", `'${LOCK}'`);
  expect(await resultOf({ verify: id })).toMatchObject({
    summary: expect.stringMatching(/is not fixed.*dislike/),
    conflict: { write: { source: expect.stringMatching(/^likes\.cjs:\d+$/) } },
  });
  edit('likes.cjs', "'' /* dislike */", `'${LOCK}'`);
  expect((await resultOf({ verify: id })).verdict).toBe('holds');
});

test.each([
  ['', 'resumed'],
  ["require('node:fs').readFileSync('NOTES.md');", 'started over'],
])('after an edit of a Markdown file, the scan of a service with "%s" has %s', async (code, expected) => {
  const { resultOf, write, read } = open({ 'NOTES.md': 'first' });
  write('db.cjs', read('db.cjs') + code);
  const scan = { scan: 'requests.yaml', threads: 1, schedules: 1 };
  await resultOf(scan);
  write('NOTES.md', 'second');
  const result = await resultOf(scan);
  expect([result.summary, ...result.scan.remarks].join()).toContain(expected);
});

test('a scan resumes until a package that it loaded from outside the project changes', async () => {
  const { resultOf, write, read } = open();
  const library = createProject({ 'stock.cjs': read('stock.cjs') });
  const unlocked = read('stock.cjs').replace(LOCK, '');
  write('stock.cjs', `module.exports = require('${library}/stock.cjs');`);
  const scan = async () => {
    const result = await resultOf({ scan: 'requests.yaml', threads: 1, schedules: 1 });
    return [result.summary, ...result.scan.remarks].join();
  };
  await scan();
  writeFiles(library, { 'unused.cjs': '' });
  expect(await scan()).toContain('resumed');
  writeFiles(library, { 'stock.cjs': unlocked });
  expect(await scan()).toContain(`started over, because ${library}/stock.cjs has changed`);
});
