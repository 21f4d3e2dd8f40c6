import { expect, test } from 'vitest';
import { MYSQL, maskSql, POSTGRES, SQLITE } from './dialect.ts';

test.each([
  [POSTGRES, `select "it's" from t where a = 'x'`, `select "it's" from t where a = ?`],
  [
    POSTGRES,
    "do $$ begin update t set a = 'x' where n > 0; end $$",
    'do $$ begin update t set a = ? where n > 0; end $$',
  ],
  [POSTGRES, 'select a$b$c, $1 from t', 'select a$b$c, $1 from t'],
  [MYSQL, 'update t set n = n--1 where `a#b` = 1', 'update t set n = n--1 where `a#b` = 1'],
  [MYSQL, 'select 2*/* twice */3 /*!50000 for update */', 'select 2* 3   for update  '],
  [SQLITE, "insert into [it's] values ('cut off", "insert into [it's] values (?"],
])('names and code stay as they are: case %#', (dialect, sql, masked) => {
  expect(maskSql(sql, dialect)).toBe(masked);
});
