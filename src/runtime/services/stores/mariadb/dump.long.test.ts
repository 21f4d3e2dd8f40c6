/** `mysql8.sql` is the output of `mysqldump --routines --events --source-data --databases shop` on MySQL 8.4.2 with GTIDs. */
import { readFileSync } from 'node:fs';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { CLIENTS, directUrl, NO_OBSERVATIONS, proxiedUrl, StoreProject } from '../testdata/store-project.ts';
import { adaptScripts } from './dump.ts';

const DUMP = readFileSync(new URL('testdata/mysql8.sql', import.meta.url));

let project: StoreProject;

beforeAll(() => {
  project = new StoreProject();
  return () => project.close();
});

test('a MySQL 8 dump keeps its data, and its views, routines and triggers work', async () => {
  project.write('dump.sql', DUMP);
  const testbed = await (await project.startRun('mysql', { file: 'dump.sql' })).open();
  const client = await CLIENTS.mysql(await directUrl(testbed, 'mysql'));
  onTestFinished(() => client.close());
  await testbed.snapshot();
  expect(
    await client.run(
      'select note, hex(bytes) as bytes, label(kind) as label from notes natural join orders where label(kind) <> note',
    ),
  ).toEqual([
    {
      note: "it's é;\nDEFINER=`a`@`b` COLLATE=utf8mb4_0900_ai_ci /*!80016 x */ \\",
      bytes: 'FF00800D0A27',
      label: 'gift; utf8mb4_0900_ai_ci',
    },
  ]);
  await client.run("insert into orders (code, city, hidden) values ('A', 'Köln', 7)");
  expect(await testbed.changes()).toMatchObject({ orders: { rows: [{ hidden: 7 }] }, audit: { rows: [{ id: 2 }] } });
  expect(await client.run("select * from orders where city = 'koeln'")).toEqual([
    expect.not.objectContaining({ hidden: 7 }),
  ]);
});

test("all text of a schema with MySQL's default collation is comparable, as in MySQL", async () => {
  project.write('schema/1.sql', "create table a (s text); create table b (s text) charset=utf8mb4 encryption='N';");
  project.write(
    'schema/2.sql',
    `create table c (s varchar(9) primary key) default character set utf8mb4 collate 'utf8mb4_0900_ai_ci';
    insert into c values ('e'), ('e '), ('🍣'), ('🍺'); insert into a values ('É'); insert into b values ('E');`,
  );
  const testbed = await (await project.startRun('mysql', { file: 'schema/' })).open();
  await testbed.snapshot();
  const sql = 'select c.s from c natural join a natural join b where c.s not in (select path from quorate.calls)';
  expect(await testbed.query(sql, NO_OBSERVATIONS)).toEqual([{ s: 'e' }]);

  const client = await CLIENTS.mysql(await proxiedUrl(testbed, 'mysql'));
  onTestFinished(() => client.close());
  await client.run('set names utf8mb4 collate utf8mb4_ja_0900_as_cs_ks').catch(() => {});
  await expect(testbed.settle()).rejects.toMatchObject({ code: 'service/unsupported' });
});

test.each([
  ['create table t (s char(9), unique key ((lower(s))));', { code: 'service/unsupported' }],
  ['create tabel t (s text) collate utf8mb4_0900_ai_ci;', { failure: { code: 'program/not_started' } }],
])('a feature that MariaDB lacks is not reported as a typo: %s', async (sql, error) => {
  await expect(project.open('mysql', sql)).rejects.toMatchObject(error);
});

test('a database keeps its name if the test or the dump refers to it', () => {
  const text = DUMP.toString('latin1');
  expect(adaptScripts([text], ['mysql://db/shop?x=1']).scripts[0]).toContain('USE `shop`');
  expect(adaptScripts([`${text}do shop.label('');`], []).scripts[0]).toContain('USE `shop`');
});

test('a script that sets NO_BACKSLASH_ESCAPES is read in that mode until it restores the mode', async () => {
  const table = (name: string, value: string): string =>
    `create table ${name} (s char(9) default '${value}', t char(9) collate utf8mb4_0900_ai_ci default ''); insert into ${name} () values ();`;
  const testbed = await project.open(
    'mysql',
    `/*!50003 SET @saved = @@sql_mode */; /*!50003 SET sql_mode = 'NO_BACKSLASH_ESCAPES' */;\n${table('a', '\\')}
    /*!50003 SET sql_mode = @saved */;\n${table('b', "\\'")}`,
  );
  expect(await testbed.tables()).toMatchObject({ a: { rows: [{ s: '\\' }] }, b: { rows: [{ s: "'" }] } });
});

test("MySQL's system tables are skipped, and the lines keep their numbers", () => {
  const text = `${DUMP.toString('latin1')}USE \`mysql\`;\nDROP TABLE user;\n`;
  const [adapted] = adaptScripts([text], []).scripts;
  expect(adapted).not.toContain('DROP TABLE user');
  expect(adapted?.split('\n')).toHaveLength(text.split('\n').length);
});
