/**
 * The golden answers of `test_service` on real stores: each kind of call, with each of its verdicts.
 * After a change, run `npx vitest run test-service/answers -u`, and read the diff as a user would.
 */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { RenderedAnswer } from '../../src/kernel/render-answer.ts';
import { callerIn, projectWith } from './testdata/project.ts';
import { createShop, LOCK, TOKEN } from './testdata/shop.ts';
import { migrateFolder } from './upgrade/testdata/migrate-folder.ts';

type Result = RenderedAnswer & { readonly verdict: string };

const WORDS_MAX = 80;
const headers = { Authorization: `Bearer ${TOKEN}` };

function openShop() {
  const shop = createShop();
  // biome-ignore lint/suspicious/noExplicitAny: the tool has several kinds of results.
  const { resultOf } = callerIn<any>(shop.root, true, 'test_service');
  return { ...shop, call: (input: object) => resultOf({ threads: 1, ...input }) };
}

/** The results are in the order `holds`, `violated` and `unknown`. */
async function expectRecorded(name: string, results: readonly Result[]): Promise<void> {
  expect(results.map(({ verdict }) => verdict)).toEqual(['holds', 'violated', 'unknown']);
  const sections = results.map(({ verdict, summary, assumptions, next_steps }) => {
    expect.soft(summary.split(/\s+/).length, summary).toBeLessThanOrEqual(WORDS_MAX);
    const lists = Object.entries({ assumptions, next_steps }).flatMap(([field, lines]) =>
      lines.length === 0 ? [] : [`${field}:`, ...lines.map((line) => `  - ${line}`)],
    );
    return [`=== ${verdict}`, `summary: ${summary}`, ...lists, ''].join('\n');
  });
  const text = sections.join('\n').replaceAll(/\S*quorate-service-\w+/g, 'OLD');
  await expect(text).toMatchFileSnapshot(`testdata/answers/${name}.txt`);
}

test('a test', async () => {
  const { call } = openShop();
  const twice = (post: string, input = {}) =>
    call({ actions: [{ post, headers, times: 2 }], depth: 'quick', ...input });
  await expectRecorded('test', [await twice('/sell'), await twice('/like'), await twice('/sell', { schedules: 1 })]);
});

test('a scan', async () => {
  const { call, write } = openShop();
  write('unauthorized.yaml', JSON.stringify([{ post: '/sell', headers }, { post: '/like' }]));
  await expectRecorded('scan', [
    await call({ scan: 'requests.yaml', only: 'POST /sell' }),
    await call({ scan: 'requests.yaml' }),
    await call({ scan: 'unauthorized.yaml' }),
  ]);
});

test('a change', async () => {
  const { call, edit, reset } = openShop();
  const review = (text: string, replacement: string) => {
    reset();
    edit('stock.cjs', text, replacement);
    return call({ scan: 'requests.yaml', since: 'HEAD' });
  };
  await expectRecorded('change', [
    await review('n + 1', '1 + n'),
    await review(LOCK, ''),
    await review('n = 0', 'n = 5'),
  ]);
});

test('a verification', async () => {
  const { call, edit } = openShop();
  const verify = (await call({ scan: 'requests.yaml', only: 'POST /like' })).scan.findings[0].id;
  const unfixed = await call({ verify });
  edit('likes.cjs', 'from likes', `from likes${LOCK}`);
  const fixed = await call({ verify });
  edit('likes.cjs', "await sql('update", "await fetch('http://rates.example').catch(() => {});\n  await sql('update");
  await expectRecorded('verification', [fixed, unfixed, await call({ verify })]);
});

test('a migration', async () => {
  const old = { 'V1__users.sql': 'create table users (id int primary key, name text, note text);' };
  const migrate = (sql: string, document = {}) => migrateFolder(old, { 'V2__change.sql': sql }, document);
  const index = 'create index on users (name);';
  const risky = `${index} alter table users drop note; alter table users alter name set not null;`;
  await expectRecorded('migration', [
    await migrate(index),
    await migrate(risky, { upgrade: { large_tables: ['users'] } }),
    await migrate(risky),
  ]);
});

test('an upgrade', async () => {
  const create = 'create table if not exists notes (a text, b int)';
  const projectOf = (...migrate: string[]) =>
    projectWith(
      { postgres: 'node service.cjs migrate', actions: [[{ post: '/' }, { get: '/' }]] },
      {
        'service.cjs': readFileSync(new URL('upgrade/testdata/statements.cjs', import.meta.url), 'utf8'),
        'version.json': JSON.stringify({
          migrate: [create, ...migrate],
          POST: `insert into notes (a${migrate.length === 0 ? ", b) values ('hello', 1)" : ") values ('hello')"}`,
          GET: 'select a from notes',
        }),
      },
    );
  const upgrade = (...migrate: string[]) =>
    callerIn(projectOf(...migrate), false, 'test_service').resultOf({ upgrade_from: projectOf(), depth: 'quick' });
  await expectRecorded('upgrade', [
    await upgrade('alter table notes add if not exists c int'),
    await upgrade('alter table notes drop if exists b'),
    await upgrade("update notes set b = 2 where a = 'rare'"),
  ]);
});
