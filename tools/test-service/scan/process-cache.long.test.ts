/** A cache in the process makes a repeated request skip its write. */
import { expect, test } from 'vitest';
import { projectWith, scanIn } from '../testdata/project.ts';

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
}, 120_000);
