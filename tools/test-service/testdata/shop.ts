/** A small shop in a git repository, whose guards a test can remove. */
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { onTestFinished, vi } from 'vitest';
import { projectWith } from './project.ts';

export const TOKEN = 'c9Xk2Lq7Zr4Tv8Bm';
export const LOCK = ' for update';

const FILES = {
  'db.cjs': `const pool = new (require('pg').Pool)({ connectionString: process.env.DATABASE_URL });
exports.transaction = async (work) => {
  const client = await pool.connect();
  const sql = async (text, ...values) => (await client.query(text, values)).rows;
  await sql('begin');
  await work(sql);
  await sql('commit');
  client.release();
};
`,
  'stock.cjs': `exports.sell = async function sell(sql) {
  const [{ n }] = await sql('select n from counters where id = 1 for update');
  await sql('update counters set n = $1 where id = 1', n + 1);
};
exports.restock = async function restock(sql) {
  await sql('update counters set n = 0 where id = 1');
};
`,
  'likes.cjs': `exports.like = async function like(sql) {
  const [{ total }] = await sql('select total from likes');
  await sql('update likes set total = $1', total + 1);
};
`,
  'app.cjs': `const { transaction } = require('./db.cjs');
const routes = { ...require('./stock.cjs'), ...require('./likes.cjs') };
require('node:http').createServer(async (request, response) => {
  if (request.headers.authorization !== 'Bearer ' + process.env.PREFIX + 'Zr4Tv8Bm') return response.writeHead(401).end();
  await transaction(routes[request.url.slice(1)]);
  response.end();
}).listen(process.env.PORT);
`,
  'schema.sql': `create table counters (id int primary key, n int); insert into counters values (1, 0);
create table likes (total int); insert into likes values (0);`,
  'requests.yaml': JSON.stringify(
    ['/sell', '/like'].map((post) => ({ post, headers: { Authorization: `Bearer ${TOKEN}` } })),
  ),
  '.gitignore': 'node_modules\n',
};

/** `like` has a race, and `sell` has a lock. */
export function createShop(files: Readonly<Record<string, string>> = {}, keys: object = {}) {
  // Without the cache, a migration is not traced.
  vi.stubEnv('QUORATE_MIGRATION_CACHE', 'on');
  onTestFinished(() => void vi.unstubAllEnvs());
  const environment = { service: 'node app.cjs', postgres: 'schema.sql', env: { PREFIX: TOKEN.slice(0, 8) } };
  const root = projectWith({ ...environment, ...keys }, { ...FILES, ...files });
  const git = (...args: string[]) =>
    execFileSync('git', ['-c', 'user.name=test', '-c', 'user.email=test@example.com', ...args], { cwd: root });
  git('init', '-q');
  git('add', '.');
  git('commit', '-qm', 'base');
  const read = (file: string): string => readFileSync(join(root, file), 'utf8');
  const write = (file: string, text: string): void => writeFileSync(join(root, file), text);
  const edit = (file: string, old: string, text: string): void => {
    if (!read(file).includes(old)) throw new Error(`${file} lacks ${old}`);
    write(file, read(file).replace(old, () => text));
  };
  return { root, read, write, edit, git, reset: () => git('checkout', '-q', '.') };
}
