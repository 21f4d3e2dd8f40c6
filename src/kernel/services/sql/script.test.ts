import { expect, test } from 'vitest';
import { MYSQL, POSTGRES } from './dialect.ts';
import { isCompleteScript, StatementReader } from './script.ts';

test.each([
  ['delete from only "App".users u using b', 'app.users'],
  ['truncate table a, b cascade', 'a b'],
  ['with gone as (delete from a returning *) update b set (x, y) = (1, 2), z = f(1, 2) from gone, c', 'a b.x b.y b.z'],
  ['update a set x = 1, y = 2 where (a.x is null and (y is null or z))', 'a.y'],
  ['update a set x = 1 where x is null and y > 0 or z', 'a.x'],
  ['update a set x = coalesce(x, 0), y = coalesce(y, 0) + 1', 'a.y'],
  ['update a join `b` c on c.id = a.id set c.x = 1', 'b.x'],
  ['delete c from a join b c on c.id = a.id', 'b'],
  ['insert into a values (1) on conflict (id) do update set x = 1', 'a.x'],
  ['insert into a values (1) on duplicate key update x = 1; insert or replace into b values (1)', 'a.x b'],
  ['merge into a using b on true when matched then delete', 'a'],
  ["do $$ begin if true then delete from a; end if; execute 'truncate b'; end $$", 'a b'],
  ["do $$ begin execute format('update %I set x = 1', t); end $$", '.x'],
  ['create function f() returns void as $$ delete from a $$ language sql; select f()', 'a'],
  ['create function f() returns void as $$ delete from a $$ language sql', ''],
  ['create trigger t after delete on a begin select 1; delete from b; end; delete from c', 'c'],
  ['alter table a add foreign key (x) references b on update set null on delete cascade; select 1 for update', ''],
  ["-- delete from a\ncomment on table a is 'delete from a'; revoke delete, truncate on a from b", ''],
])('%s', (sql, expected) => {
  const changes = new StatementReader(new Map())
    .read(sql, sql.includes('`') ? MYSQL : POSTGRES)
    .flatMap((statement) => statement.changes);
  expect(changes.map(({ table, column }) => (column ? `${table}.${column}` : table)).join(' ')).toBe(expected);
});

test.each([
  [MYSQL, "insert into a values ('it\\'s'); # don't", true],
  [POSTGRES, "insert into a values ('\\');", true],
  [POSTGRES, "select 1; 'cut;", false],
  [POSTGRES, 'select 1 /* a /* b */;', false],
  [POSTGRES, 'do $$ begin select 1;', false],
])('a script is complete outside its strings and comments: case %#', (dialect, sql, isComplete) => {
  expect(isCompleteScript(sql, dialect)).toBe(isComplete);
});
