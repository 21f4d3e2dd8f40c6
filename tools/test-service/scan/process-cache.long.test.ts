/** A cache in the process makes a repeated request skip its write. */
import { expect, test } from 'vitest';
import { callerIn, projectWith, scanIn } from '../testdata/project.ts';
import { createShop } from '../testdata/shop.ts';

const APP = `import os, sqlite3, uuid
from contextlib import closing
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

known = set()
WRITES = {
    "/signup": "insert or ignore into signups values ('bob')",
    "/notes": "insert into notes values ('hello')",
    "/email": "update users set email = 'ann@example.com', etag = '%s' where name = 'ann'",
}


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        with closing(sqlite3.connect("app.db", isolation_level=None)) as db:
            if self.path == "/notes" or self.path not in known:
                known.add(self.path)
                db.execute(WRITES[self.path].replace("%s", uuid.uuid4().hex))
        self.send_response(200)
        self.end_headers()


ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()
`;
const SCHEMA = `create table users (name text primary key, email text, etag text);
create table signups (name text primary key);
create table notes (text text);
insert into users values ('ann', null, null);`;

test('no serial result comes from a warm cache', async () => {
  const recording = ['/signup', '/notes', '/email'].map((post) => ({ post }));
  const directory = projectWith(
    { service: 'python3 -B app.py', sqlite: { path: 'app.db', schema: 'schema.sql' }, scan: { recording } },
    { 'app.py': APP, 'schema.sql': SCHEMA },
  );
  const { verdict, summary } = await scanIn(directory);
  expect(verdict, summary).toBe('holds');
});

/** The cache refuses the signup of a repetition, and the other requests then fail before they reach their handlers. */
const LOCKING_APP = `import functools, os, sqlite3, threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

cache, shared = set(), threading.Lock()

@functools.cache
def lock_factory():
    return functools.partial(dict.get, {"lock": shared}, "lock")

def signup(db):
    if "ann" in cache:
        return 409
    db.execute("insert or ignore into signups values ('ann')")
    cache.add("ann")
    return 201

def add_note(db):
    lock_factory()
    db.execute("insert into notes values ('hello')")
    return 201

def add_tag(db):
    with lock_factory()():
        if db.execute("select 1 from tags").fetchall():
            return 409
        db.execute("insert into tags values ('red')")
        return 201

class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        db = sqlite3.connect("app.db", isolation_level=None)
        is_allowed = self.path == "/signup" or db.execute("select 1 from signups").fetchall()
        self.send_response({"/signup": signup, "/notes": add_note, "/tags": add_tag}[self.path](db) if is_allowed else 401)
        self.end_headers()

ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()
`;

function reviewEdit(text: string, replacement: string) {
  const files = {
    'app.py': LOCKING_APP,
    'tags.sql': `${SCHEMA} create table tags (name text);`,
    'requests.yaml': '[{ post: /signup }, { post: /notes }, { post: /tags }]',
  };
  const sqlite = { path: 'app.db', schema: 'tags.sql' };
  const { root, edit } = createShop(files, { service: 'python3 -B app.py', replicas: 1, postgres: undefined, sqlite });
  edit('app.py', text, replacement);
  // biome-ignore lint/suspicious/noExplicitAny: the tool has several kinds of results.
  const { resultOf } = callerIn<any>(root, true, 'test_service');
  return resultOf({ scan: 'requests.yaml', since: 'HEAD', threads: 1 });
}

test('a failed repetition does not make a handler count for every request', async () => {
  const { verdict, scan } = await reviewEdit(`('hello')")`, `('hello')"); print()`);
  expect([verdict, scan.remarks.join()]).toEqual(['holds', expect.not.stringContaining('Any request')]);
});

test('a failed repetition does not hide that a function is memoized', async () => {
  const { verdict, scan } = await reviewEdit('functools.partial(dict.get, {"lock": shared}, "lock")', 'threading.Lock');
  expect([verdict, scan.findings[0].requests]).toEqual(['violated', ['POST /tags twice']]);
});
