import { readFileSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { describe, expect, test, vi } from 'vitest';
import { parse, stringify } from 'yaml';
import { createFileCheckpointStore } from '../../../src/runtime/store/checkpoint-store.ts';
import { createProject } from '../../../src/runtime/sweeps/testdata/project.ts';
import { callerIn } from '../testdata/project.ts';
import { createShop, LOCK, TOKEN } from '../testdata/shop.ts';

const headers = { Authorization: `Bearer ${TOKEN}` };
const open = (files = {}, clock = {}) => {
  const checkpoints = createFileCheckpointStore({ directory: createProject(), nowMs: Date.now });
  const shop = createShop(files);
  // biome-ignore lint/suspicious/noExplicitAny: the tool has several kinds of results.
  return { ...shop, ...callerIn<any>(shop.root, true, 'test_service', { checkpoints }, clock) };
};

describe('a scan since a revision', () => {
  const since = { scan: 'requests.yaml', since: 'HEAD', threads: 1 };

  test('fails only for the findings that the change has added', async () => {
    const { resultOf, edit } = open();
    edit('likes.cjs', 'total + 1', '1 + total');
    const harmless = await resultOf(since);
    expect([harmless.verdict, harmless.scan.since.existing.length]).toEqual(['holds', 1]);
    edit('stock.cjs', LOCK, '');
    const { verdict, scan } = await resultOf(since);
    expect([verdict, scan.since.existing.length]).toEqual(['violated', 1]);
    expect(scan.findings.map(({ requests }: { requests: string[] }) => requests)).toEqual([['POST /sell twice']]);
    expect(harmless.scan.since.differences).toEqual([]);
    expect(scan.since.differences).toMatchObject([
      { text: 'POST /sell no longer locks counters (stock.cjs:2 in HEAD)' },
    ]);
  });

  test('agrees with the reference mode', async () => {
    const { resultOf, edit } = open();
    edit('likes.cjs', 'total + 1', '1 + total');
    edit('stock.cjs', LOCK, '');
    const { scan } = await resultOf(since);
    const reference = await resultOf({ ...since, reference: true });
    const ids = (each: typeof scan) => [...each.findings, ...each.since.existing].map(({ id }) => id);
    expect(ids(reference.scan)).toEqual(ids(scan));
  });

  test('gives the revision the files of its own migration', async () => {
    const { resultOf, edit } = open({
      'migrate.sh': 'psql -qf schema.sql && echo key > generated',
      'generated.yaml': JSON.stringify({
        service: 'node start.cjs',
        postgres: 'sh migrate.sh',
        env: { PREFIX: TOKEN.slice(0, 8) },
      }),
      'start.cjs': "require('node:fs').readFileSync('generated'); require('./app.cjs');",
    });
    edit('likes.cjs', 'total + 1', '1 + total');
    const { verdict, scan } = await resultOf({ ...since, file: 'generated.yaml' });
    expect([verdict, scan.since.existing.length]).toEqual(['holds', 1]);
  });

  test('stops at a new finding after 45 s, unless it has a budget', async () => {
    let calls = 0;
    const recording = Array.from({ length: 4 }, (_, index) => ({ post: '/sell', headers, json: { index } }));
    const files = { 'requests.yaml': JSON.stringify(recording) };
    const { resultOf, edit } = open(files, { nowMs: () => (calls++ === 0 ? 0 : 50_000) });
    edit('stock.cjs', LOCK, '');
    const stopped = await resultOf(since);
    expect([stopped.verdict, stopped.summary]).toEqual(['violated', expect.stringContaining('stopped early')]);
    calls = 0;
    expect((await resultOf({ ...since, seconds: 200 })).scan.not_reached).toEqual([]);
  });

  test('searches every request if a process keeps the result of the changed function', async () => {
    const stock = `exports.sell = async function sell(sql) {
  const [{ n }] = await sql('select n from counters where id = 1' + globalThis.lock);
  await sql('update counters set n = $1 where id = 1', n + 1);
};`;
    const { resultOf, edit } = open({
      'stock.cjs': stock,
      'likes.cjs': "exports.like = () => (globalThis.lock ??= require('./lock.cjs')());",
      'lock.cjs': `module.exports = function lock() {\n  return '${LOCK}';\n};`,
      'requests.yaml': JSON.stringify([
        { post: '/like', headers, status: 200 },
        { post: '/sell', headers },
      ]),
    });
    edit('lock.cjs', LOCK, ' ');
    for (const reference of [false, true])
      expect((await resultOf({ ...since, schedules: 1, reference })).scan.remarks.join()).toContain(
        'Any request may depend on the change to lock.cjs',
      );
  });

  test('compares with the merge base, whose results last until the next CI run, and confirms an existing finding once', async () => {
    const { resultOf, edit, git } = open();
    git('branch', 'topic');
    edit('likes.cjs', 'from likes', `from likes${LOCK}`);
    git('commit', '-qam', 'fix');
    git('tag', 'tip');
    git('checkout', '-q', 'topic');
    edit('likes.cjs', 'total + 1', '1 + total');
    const scan = async () => {
      const { verdict, scan, cost } = await resultOf({ ...since, since: 'tip', response_format: 'detailed' });
      return [verdict, scan.since.existing.length, cost.starts];
    };
    expect(await scan()).toEqual(['holds', 1, 8]);
    vi.stubEnv('GITHUB_RUN_ID', '2');
    expect(await scan()).toEqual(['holds', 1, 2]);
  });

  test('withholds holds for code that did not run, unless the test file calls it unrelated', async () => {
    const { resultOf, edit, write, read } = open();
    const summary = async () => (await resultOf(since)).summary;
    write('stock.test.cjs', 'check();');
    expect(await summary()).toContain('No process loaded the changed stock.test.cjs');
    write('quorate.yaml', stringify({ ...parse(read('quorate.yaml')), scan: { unrelated: ['*.test.cjs'] } }));
    expect(await summary()).toContain('no race of its requests involves the change');
    edit('stock.cjs', 'n = 0', 'n = 5');
    expect(await summary()).toContain('No request ran the changed restock (stock.cjs:5)');
  });

  test('follows a change through a build, and refuses a stale one', async () => {
    const files = {
      '.gitignore': 'node_modules\nlikes.cjs\n',
      'likes.ts': 'exports.like = async (sql) => {\n  await sql("update likes set total = total + 1");\n};',
    };
    const { root, edit, write, read } = createShop(files, {
      upgrade: { install: `cp likes.ts likes.cjs && ln -s ${process.cwd()}/node_modules .` },
    });
    const { resultOf } = callerIn(root, false, 'test_service');
    write('likes.cjs', read('likes.ts'));
    await setTimeout(20);
    edit('likes.ts', 'await', 'return');
    expect((await resultOf(since)).summary).toContain('older than the changed likes.ts');
    write('likes.cjs', read('likes.ts'));
    expect((await resultOf(since)).summary).toContain('2 cases in which a request that runs changed code');
  });

  test('searches the pairs of a request whose changed branch no run has taken', async () => {
    const { resultOf, edit } = open({
      'likes.cjs': `exports.like = async function like(sql) {
  const [{ n }] = await sql('select n from counters');
  const [same] = await sql('update counters set n = n where n = $1 returning 1', n);
  await sql('update likes set total = total + 1');
  if (!same) {
    await sql('select 1');
  }
};`,
    });
    edit('likes.cjs', 'const [{ n }]', 'let [{ n }]');
    expect((await resultOf(since)).scan.remarks.join()).toContain('With seconds, the scan adds 1 case');
    edit('likes.cjs', 'select 1', 'update likes set total = 99');
    const {
      findings,
      since: { differences },
    } = (await resultOf(since)).scan;
    expect([differences, findings[0].requests]).toEqual([[], ['POST /sell and POST /like']]);
  });

  test('searches the pairs of a changed request that writes only in a race', async () => {
    const { resultOf, edit } = open({
      'likes.cjs': `exports.like = async function like(sql) {
  const [{ n }] = await sql('select n from counters');
  const next = 'n + 10';
  if (n === 0) await sql('update counters set n = ' + next);
};`,
      'requests.yaml': JSON.stringify([
        { post: '/sell', headers },
        { post: '/like', headers, status: 200 },
      ]),
    });
    edit('likes.cjs', "'n + 10'", 'n + 10');
    const { verdict, scan } = await resultOf(since);
    expect([verdict, scan.since.differences]).toEqual(['violated', []]);
  });

  test('drops the pairs once a case has taken the changed branch', async () => {
    const { resultOf, edit } = open({
      'likes.cjs': `exports.like = async function like(sql) {
  await sql('select n from counters');
  const rows = await sql('update likes set total = total + 1 returning total');
  if (rows.some(({ total }) => total > 1))
    console.log('again');
};`,
    });
    edit('likes.cjs', 'again', 'once more');
    expect((await resultOf(since)).scan.remarks.join()).toContain('With seconds, the scan adds 1 case');
  });

  test('counts only the cases that it has searched', async () => {
    const { resultOf, edit } = open();
    edit('likes.cjs', 'total + 1', '1 + total');
    expect((await resultOf({ ...since, only: 'POST /like twice' })).summary).toContain('It covered 1 case in which');
  });

  test('reports a removed constraint', async () => {
    const { resultOf, edit } = open();
    edit('schema.sql', ' primary key', '');
    const { differences } = (await resultOf({ ...since, schedules: 1 })).scan.since;
    expect(differences).toMatchObject([
      { text: 'The schema of counters no longer has not null (id): `NOT NULL`' },
      { text: 'The schema of counters no longer has unique counters_pkey: `PRIMARY KEY (id)`' },
    ]);
  });

  test('follows the functions of a Python service', async () => {
    const app = `import http.server, os, urllib.request

def call(path):
    urllib.request.urlopen(os.environ['API_URL'] + path, b'{}').read()

class Handler(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        import routes
        getattr(routes, self.path[1:], call)(call if self.path == '/pay' else '/other')
        self.send_response(200)
        self.end_headers()

http.server.ThreadingHTTPServer(('127.0.0.1', int(os.environ['PORT'])), Handler).serve_forever()
`;
    const routes = "def pay(call):\n    call('/pay')\n\ndef refund(call):\n    call('/refund')\n";
    const { resultOf, edit, reset } = open({
      'app.py': app,
      'routes.py': routes,
      'python.yaml': JSON.stringify({ service: 'python3 app.py', stubs: ['api'], faults: [] }),
      'requests.yaml': '[{ post: /other }, { post: /pay }]',
    });
    edit('routes.py', '/refund', '/refunds');
    const { scan, verdict } = await resultOf({ ...since, file: 'python.yaml' });
    expect(verdict).toBe('unknown');
    expect(scan.since.not_run).toEqual(['refund (routes.py:4)']);
    reset();
    edit('app.py', "b'{}'", "b'[]'");
    const script = await resultOf({ ...since, file: 'python.yaml' });
    // Every route passes through both lines of that call, so neither is named.
    expect([script.verdict, script.scan.since.differences[0].text]).toEqual([
      'holds',
      'POST /other calls api with other values',
    ]);
  });

  test('counts every finding if the test file has changed', async () => {
    const { resultOf, edit } = open();
    edit('quorate.yaml', 'app.cjs', './app.cjs');
    expect(await resultOf(since)).toMatchObject({
      verdict: 'violated',
      scan: { remarks: expect.arrayContaining([expect.stringContaining('The test file has changed since HEAD')]) },
    });
  });

  test('keeps the base for an uncommitted test file and a changed lint script', async () => {
    const { resultOf, edit, write, root } = open({ 'package.json': '{"scripts":{"lint":"eslint"}}' });
    write('new.yaml', readFileSync(`${root}/quorate.yaml`, 'utf8'));
    edit('package.json', 'eslint', 'eslint .');
    const { verdict, scan } = await resultOf({ ...since, file: 'new.yaml' });
    expect([verdict, scan.since.existing.length]).toEqual(['holds', 1]);
  });

  test('names an unknown revision', async () => {
    expect(await open().failureOf({ ...since, since: 'nowhere' })).toMatchObject({
      code: 'input/invalid',
      path: 'since',
    });
  });
});
