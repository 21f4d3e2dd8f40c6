/** An edit of code that the replay does not run counts only for the requests that can reach it. */
import { chmodSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { createProject } from '../../../src/runtime/sweeps/testdata/project.ts';
import { callerIn } from '../testdata/project.ts';
import { createShop, TOKEN } from '../testdata/shop.ts';

const JAVASCRIPT = {
  'helpers.cjs': `exports.onConflict = () => 'CONFLICT';
function format() { return 'PREVIEW'; }
exports.preview = () => format();
exports.onError = () => 'ERROR';
exports.show = () => 'SHOW';
exports.unused = () => 'UNUSED';
`,
  'app.cjs': `const { onConflict: recover, onError, preview, show } = require('./helpers.cjs');
const pool = new (require('pg').Pool)({ connectionString: process.env.DATABASE_URL });
const routes = new Map();
routes.set('/sell', async () => {
  const { rows } = await pool.query('select n from counters');
  const { rowCount } = await pool.query('update counters set n = n + 1 where n = $1', [rows[0].n]);
  if (rowCount === 0) await pool.query('update counters set n = n + $1', [recover().length - 7]);
});
routes.set('/like', async () => {
  const { rowCount } = await pool.query('insert into likes values (0)');
  if (rowCount === 0) require('./lazy.cjs');
});
routes.set('/preview', preview);
process.on('uncaughtException', onError);
require('node:http').createServer(async ({ method, url }, response) => {
  if (method === 'GET') return response.end(show());
  response.end(await routes.get(url)());
}).listen(process.env.PORT);
`,
  'lazy.cjs': "module.exports = 'LAZY';\n",
  'app.test.cjs': "require('./helpers.cjs').unused('TEST');\n",
};

const PYTHON = {
  'helpers.py': `def on_conflict(): return "CONFLICT"
def format(): return "PREVIEW"
def preview(db): return format()
def on_error(*args): return "ERROR"
def show(): return "SHOW"
def unused(): return "UNUSED"
`,
  'app.py': `import os, sqlite3, sys
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from helpers import on_conflict as recover, on_error, preview, show
routes = {}
def route(path): return lambda view: routes.setdefault(path, view)
@route("/sell")
def sell(db):
    if db.execute("select n from counters").fetchall() != db.execute("select n from counters").fetchall():
        db.execute("update likes set total = ?", [len(recover()) - 8])
    db.execute("update counters set n = n + 1")
@route("/like")
def like(db):
    if db.execute("insert into likes values (0)").rowcount == 0:
        import lazy
routes.setdefault("/preview", preview)
if "CLI" in os.environ:
    sys.exit(preview(None))
sys.addaudithook(on_error) if "AUDIT" in os.environ else None
def dispatch(request):
    if request.method == "GET":
        return show()
    routes[request.path](sqlite3.connect("app.db", isolation_level=None))
class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        self.method = self.command
        dispatch(self)
        self.send_response(200)
        self.end_headers()
ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()
`,
  'lazy.py': 'VALUE = "LAZY"\n',
  'test_app.py': 'import helpers\nhelpers.unused("TEST")\n',
};

const SQLITE = { postgres: undefined, sqlite: { path: 'app.db', schema: 'schema.sql' } };

describe.each([
  { language: 'JavaScript', files: JAVASCRIPT, keys: {} },
  { language: 'Python', files: PYTHON, keys: { service: 'python3 app.py', ...SQLITE } },
])('in $language', ({ files, keys }) => {
  const review = (word: string, input = {}) => {
    const requests = '[{ post: /sell }, { post: /like }]';
    const scan = { untested: 'report' };
    const { root, edit } = createShop({ ...files, 'requests.yaml': requests }, { ...keys, scan });
    edit(Object.entries(files).find(([, text]) => text.includes(word))![0], word, `${word}2`);
    // biome-ignore lint/suspicious/noExplicitAny: the tool has several kinds of results.
    const { resultOf } = callerIn<any>(root, true, 'test_service');
    return resultOf({ scan: 'requests.yaml', since: 'HEAD', threads: 1, response_format: 'detailed', ...input });
  };

  test('a handler that only a race runs is searched with the request that names it', async () => {
    const { verdict, scan } = await review('CONFLICT');
    expect([verdict, scan.findings[0].requests, scan.since.not_run]).toEqual(['violated', ['POST /sell twice'], []]);
    expect(scan.remarks.join()).not.toContain('Any request');
    expect(scan.cases.planned).toBeLessThan((await review('UNUSED', { schedules: 1 })).scan.cases.planned);
  });

  test.each([
    ['a function of a route that the recording lacks', 'PREVIEW'],
    ['a function for another method', 'SHOW'],
    ['a test', 'TEST'],
  ])('%s plans no case, and is reported', async (_, word) => {
    expect(await review(word)).toMatchObject({
      verdict: 'holds',
      summary: expect.stringContaining('Untested: 1 changed'),
      scan: { cases: { planned: 0 } },
    });
  });

  test.each([
    ['a handler that the startup registers', 'ERROR', 'a framework may call'],
    ['a function that only a framework could call', 'UNUSED', 'a framework may call'],
    ['a file that a branch imports', 'LAZY', 'the loaded code names it'],
  ])('%s counts for every request', async (_, word, reason) => {
    expect((await review(word, { schedules: 1 })).scan.remarks.join()).toMatch(
      RegExp(`Any request .*because ${reason}`),
    );
  });
});

test('TypeScript that tsx compiles counts only for the requests that run it', async () => {
  const app = `import { createServer } from 'node:http';
import pg from 'pg';
const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL });
class Shop {
  private async add(amount: number): Promise<void> {
    await pool.query('update counters set n = n + $1', [amount + 0]);
  }
  public sell = (): Promise<void> => this.add(1);
  public like = async <Row>(): Promise<Row[]> => (await pool.query('insert into likes values (0)')).rows;
  public preview(): string { return 'PREVIEW'; }
}
const shop = new Shop();
const routes = new Map<string, () => unknown>([['/sell', shop.sell], ['/like', shop.like]]);
routes.set('/preview', shop.preview);
createServer(async ({ url = '' }, response) => response.end(void (await routes.get(url)?.()))).listen(process.env.PORT);
`;
  const files = { 'app.mts': app, 'requests.yaml': '[{ post: /sell }, { post: /like }]' };
  const { root, edit } = createShop(files, { service: 'node --import tsx app.mts', scan: { untested: 'report' } });
  edit('app.mts', 'amount + 0', 'amount');
  edit('app.mts', 'PREVIEW', 'DRAFT');
  // biome-ignore lint/suspicious/noExplicitAny: the tool has several kinds of results.
  const { resultOf } = callerIn<any>(root, false, 'test_service');
  const { summary, scan } = await resultOf({ scan: 'requests.yaml', since: 'HEAD', response_format: 'detailed' });
  expect(summary).toContain('a request that runs changed code');
  expect(scan.remarks.join()).not.toContain('Any request');
  expect(scan.since.not_run).toEqual(['preview (app.mts:10)']);
});

test('the interpreter of the service parses its code, also from outside the project', async () => {
  const python = '#!/bin/sh\n[ "$1" = -I ] && touch "$0.parsed"\nexec python3 "$@"\n';
  const program = join(createProject({ 'bin/python': python }), 'bin/python');
  chmodSync(program, 0o755);
  const files = { ...PYTHON, 'requests.yaml': '[{ post: /like }]' };
  const { root, edit } = createShop(files, { service: `${program} app.py`, ...SQLITE });
  edit('helpers.py', 'PREVIEW', 'DRAFT');
  await callerIn(root, false, 'test_service').resultOf({ scan: 'requests.yaml', since: 'HEAD', threads: 1 });
  expect(existsSync(`${program}.parsed`)).toBe(true);
});

test('max_seconds adds no case, and seconds does', async () => {
  const { root, edit } = createShop({
    'requests.yaml': JSON.stringify(
      ['/sell', '/restock'].map((post) => ({ post, headers: { Authorization: `Bearer ${TOKEN}` } })),
    ),
  });
  edit('stock.cjs', 'n + 1', '1 + n');
  // biome-ignore lint/suspicious/noExplicitAny: the tool has several kinds of results.
  const { resultOf } = callerIn<any>(root, true, 'test_service');
  const planned = async (input: object) =>
    (await resultOf({ scan: 'requests.yaml', since: 'HEAD', threads: 1, schedules: 1, ...input })).scan.cases.planned;
  const usual = await planned({});
  expect(await planned({ max_seconds: 900 })).toBe(usual);
  expect(await planned({ seconds: 900 })).toBeGreaterThan(usual);
});
