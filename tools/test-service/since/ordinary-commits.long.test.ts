import { execSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { callerIn } from '../testdata/project.ts';
import { createShop } from '../testdata/shop.ts';

const server = (startup = '', request = '') => `import logging.handlers, os, random, sqlite3, time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
${startup}

class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        db = sqlite3.connect("app.db", isolation_level=None)
        text = "hello"
        ${request}
        db.execute("insert into notes (text) values (?)", [text])
        db.close()
        self.send_response(200)
        self.end_headers()

ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()
`;

function open(source: string, scan = {}) {
  const project = createShop({
    '.gitignore': 'node_modules\nbuilt\n',
    'server.py': source,
    'notes.sql': 'create table notes (id integer primary key, text text);',
    'notes.yaml': JSON.stringify({
      service: 'python3 server.py',
      sqlite: { path: 'app.db', schema: 'notes.sql' },
      scan,
    }),
    'requests.yaml': '[{ post: /notes }]',
  });
  // biome-ignore lint/suspicious/noExplicitAny: the tool has several kinds of results.
  const { resultOf } = callerIn<any>(project.root, true, 'test_service');
  return {
    ...project,
    review: () => resultOf({ file: 'notes.yaml', scan: 'requests.yaml', since: 'HEAD', threads: 1 }),
  };
}

test('a comment, a new import and a new function plan no case, and the function is reported', async () => {
  const { edit, review } = open(server(), { untested: 'report' });
  edit('server.py', '"hello"', "'hello'  # a greeting");
  edit('server.py', 'class ', 'import json\ndef export():\n    return json.dumps([])\nclass ');
  expect(await review()).toMatchObject({
    verdict: 'holds',
    summary: expect.stringContaining('Untested: 1 changed function that no request ran.'),
    scan: { cases: { planned: 0 }, since: { not_run: ['export (server.py:6)'] } },
  });
});

test('a changed function that only a race runs is still searched', async () => {
  const count = 'db.execute("select count(*) from notes").fetchall()';
  const { edit, review } = open(
    server('def on_conflict():\n    return "hello"', `if ${count} != ${count}: text = on_conflict()`),
    { untested: 'report' },
  );
  edit('server.py', 'return "hello"', 'return "lost"');
  expect(await review()).toMatchObject({ verdict: 'violated', scan: { since: { not_run: [] } } });
});

test.each([
  ['a salt', '', 'text = "".join(random.choices("aB3./ ", k=900))'],
  ['a value of the process', 'WORD = "".join(random.choices("abcdefgh", k=9))', 'text = WORD'],
  ['a time in a word', '', 'text += str(time.time())'],
  [
    'a rotated log',
    'logging.root.addHandler(logging.handlers.RotatingFileHandler("app.log", "a", 8, 2))',
    'logging.warning("note")',
  ],
])('%s is no difference, finding or obstacle', async (_, startup, request) => {
  const { edit, review } = open(server(startup, request));
  edit('server.py', '"hello"', '"hel" + "lo"');
  expect(await review()).toMatchObject({ verdict: 'holds', scan: { since: { differences: [], existing: [] } } });
});

test('an edited statement that now equals a later one is one line', async () => {
  const [all, some] = ['', ' where id > 0'].map((filter) => `db.execute("select id from notes${filter}").fetchall()`);
  const { edit, review } = open(server('', [all, 'db.execute("update notes set text = 1")', some].join('; ')));
  edit('server.py', all!, some!);
  expect((await review()).scan.since.differences).toHaveLength(1);
});

test('a new column is one line', async () => {
  const { edit, review } = open(server());
  edit('notes.sql', 'text text', 'text text, color text');
  edit('server.py', '(text) values (?)", [text]', '(text, color) values (?, ?)", [text, "red"]');
  expect((await review()).scan.since.differences).toMatchObject([{ text: expect.stringContaining('color') }]);
});

test('a base that does not start shows its error, and all shared files are named at once', async () => {
  const { edit, write, review } = open(
    server('open("built")', 'for name in "ab": open(name, "w").write(str(random.random()))'),
  );
  write('built', '');
  edit('server.py', '"hello"', '"hel" + "lo"');
  const { scan, summary } = await review();
  expect(scan.remarks.join()).toMatch(/FileNotFoundError.*upgrade\.install/s);
  expect(summary).toContain('writable_paths: ["a", "b"]');
});

const GO_SERVER = `package main

import ("net"; "net/http"; "net/url"; "os")

func main() {
	http.ListenAndServe("127.0.0.1:"+os.Getenv("PORT"), http.HandlerFunc(func(http.ResponseWriter, *http.Request) {
		address, _ := url.Parse(os.Getenv("REDIS_URL"))
		redis, _ := net.Dial("tcp", address.Host)
		defer redis.Close()
		redis.Write([]byte("*2\\r\\n$4\\r\\nINCR\\r\\n$5\\r\\nlikes\\r\\n"))
		redis.Read(make([]byte, 64))
	}))
}
`;

test('a Go comment plans no case although the program differs, and a Go statement does', async () => {
  const install = 'sh build.sh';
  const { root, edit } = createShop(
    {
      '.gitignore': 'node_modules\nserver\n',
      'server.go': GO_SERVER,
      'build.sh': 'go build -o server server.go',
      'requests.yaml': '[{ post: /likes }]',
    },
    { service: './server', postgres: undefined, redis: true, upgrade: { install } },
  );
  // biome-ignore lint/suspicious/noExplicitAny: the tool has several kinds of results.
  const { resultOf } = callerIn<any>(root, true, 'test_service');
  const review = (text: string, replacement: string) => {
    edit('server.go', text, replacement);
    execSync(install, { cwd: root });
    return resultOf({ scan: 'requests.yaml', since: 'HEAD', threads: 1 });
  };
  expect(await review('func main', '// Counts likes.\nfunc main')).toMatchObject({
    verdict: 'holds',
    scan: { cases: { planned: 0 } },
  });
  const { scan, summary } = await review('64', '32');
  expect(scan.cases.planned).toBeGreaterThan(0);
  expect(summary).toContain('It is not known whether a request ran the changed code');
});
