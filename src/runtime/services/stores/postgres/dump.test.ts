import { expect, test } from 'vitest';
import { MYSQL } from '../../../../kernel/services/sql/dialect.ts';
import { adaptScript, fitsTransaction, rawStatementsOf, statementsOf } from './dump.ts';

test.each([
  ["alter table t alter c set default 'not concurrently';", true],
  ['alter table t /* concurrently */ add c int;', true],
  ["do $$ begin raise notice 'commit'; end $$;", true],
  ['do $$ begin commit; end $$;', false],
  ["do 'begin commit; end';", false],
  ['create /* fast */ index concurrently on t (c);', false],
])('%s fits a transaction: %s', (sql, fits) => {
  expect(fitsTransaction(sql)).toBe(fits);
});

test.each([
  ["/* a /* b */ it's; */", 'select 1;', 'select 2;'],
  ['', "copy (select ' from stdin') to stdout;", 'select 2;'],
  ['', "copy t from stdin;\nit's\n\\.", "select ';';"],
  [
    '',
    'set standard_conforming_strings = off;',
    "select 'a\\';';",
    'reset standard_conforming_strings;',
    "select '\\';",
  ],
])('a script is split as psql splits it: case %#', (comment, ...statements) => {
  expect(rawStatementsOf([comment, ...statements, ''].join('\n'))).toEqual(statements);
});

test("a migration tool splits a script in its store's dialect", () => {
  expect(statementsOf("# it's\nselect 'a\\';'; select 2;", MYSQL)).toEqual(['select ?;', 'select 2;']);
});

test('a string names no role, unless it sets the session', () => {
  const sql = "create schema s create table t (c text default ' authorization ghost');";
  expect(adaptScript(sql)).toBe(sql);
  expect(adaptScript("SET SESSION AUTHORIZATION 'o''brien';")).toContain(`CREATE ROLE "o'brien"`);
});
