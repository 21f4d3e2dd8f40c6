import { expect, test } from 'vitest';
import { hasNoColumns, namesView, withAllColumns } from './check-query.ts';
import { MYSQL } from './dialect.ts';

test('a string or a comment names no view, and is no clause', () => {
  const sql = "# not quorate.responses\nselect /* all */ from `quorate`.calls where a = 'it\\'s having quorate.events'";
  const query = { sql, dialect: MYSQL };
  expect(['responses', 'calls', 'events'].filter((view) => namesView(query, view))).toEqual(['calls']);
  expect(hasNoColumns(query)).toBe(true);
  expect(withAllColumns(query)).toBe(`select * ${sql.slice(sql.indexOf('from'))}`);
});
