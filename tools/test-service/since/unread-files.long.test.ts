/** A changed file that no process has read is untested, and counts for requests only if the loaded code names it. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { callerIn } from '../testdata/project.ts';
import { createShop } from '../testdata/shop.ts';

const APP = `import os, sqlite3
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
import settings
SCRIPT = open("static/library.js").read()

def recover(): return "RECOVER"

def add_child(db):
    if db.execute("select 1 from children").fetchall():
        return 409
    try:
        db.execute("insert into children values ('ann')")
    except sqlite3.IntegrityError:
        return int(open("status.txt").read()) + settings.OFFSET
    return 201

def preview(): return recover()

routes = {}
routes.setdefault("/preview", preview)

class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        try:
            self.send_response(add_child(sqlite3.connect("app.db", isolation_level=None)))
        except OSError:
            self.send_response(500)
        self.end_headers()

ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()
`;
const FILES = {
  'app.py': APP,
  'settings.py': 'OFFSET = 0\n',
  'status.txt': '409',
  'README.md': 'DIARY',
  'client/children.vue': '<p>PAGE</p>',
  'static/library.js': 'recover();',
  'static/children.js': 'alert("BROWSER");',
  'children.sql': 'create table children (name text unique);',
  'requests.yaml': '[{ post: /children }]',
};

function open(untested = 'report') {
  const sqlite = { path: 'app.db', schema: 'children.sql' };
  const project = createShop(FILES, { service: 'python3 -B app.py', postgres: undefined, sqlite, scan: { untested } });
  // biome-ignore lint/suspicious/noExplicitAny: the tool has several kinds of results.
  const { resultOf } = callerIn<any>(project.root, true, 'test_service');
  return { ...project, review: () => resultOf({ scan: 'requests.yaml', since: 'HEAD', threads: 1 }) };
}

test.each([
  ['report', 'holds'],
  ['block', 'unknown'],
])('pages and scripts for the browser plan no case, and untested: %s gives %s', async (untested, verdict) => {
  const { edit, review } = open(untested);
  edit('client/children.vue', 'PAGE', 'VIEW');
  edit('static/children.js', 'BROWSER', 'CLIENT');
  edit('README.md', 'DIARY', 'JOURNAL');
  expect(await review()).toMatchObject({
    verdict,
    scan: { cases: { planned: 0 }, since: { not_loaded: ['client/children.vue', 'static/children.js'] } },
  });
});

test('a script for the browser cannot reach a Python function', async () => {
  const { edit, review } = open();
  edit('app.py', 'RECOVER', 'RETRY');
  expect(await review()).toMatchObject({ verdict: 'holds', scan: { cases: { planned: 0 } } });
});

test.each<[string, (project: ReturnType<typeof open>) => void]>([
  ['an edited file', ({ edit }) => edit('status.txt', '409', '500')],
  ['a deleted file', ({ root }) => rmSync(join(root, 'status.txt'))],
  ['a loaded setting', ({ edit }) => edit('settings.py', '0', '91')],
])('%s that only a race reads is searched', async (_, change) => {
  const project = open();
  change(project);
  expect(await project.review()).toMatchObject({ verdict: 'violated', scan: { since: { not_loaded: [] } } });
});
