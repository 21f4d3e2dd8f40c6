import { expect, test } from 'vitest';
import { run } from './testdata/project.ts';

const FILES = {
  'job.cjs': `const db = new (require('pg').Client)(process.env.DATABASE_URL);
    db.connect().then(() => db.query('begin; insert into t select where not exists (table t); commit')).then(() => db.end());`,
  'schema.sql': 'create table t (n int)',
};
const TEST = {
  service: undefined,
  postgres: 'schema.sql',
  actions: [{ run: 'node job.cjs', times: 2 }],
  faults: [],
  never: { twice: 'select from t having count(*) > 1' },
};

test('a race inside one query is found, and its scenario replays', async () => {
  const { scenario } = await run(TEST, {}, FILES);
  expect(scenario?.steps[1]).toMatchObject({ do: 'hold', type: 'after-statement-2' });
  expect((await run(TEST, { scenario }, FILES)).verdict).toBe('violated');
});

test('only an immutable function of the schema counts as accessing no table', async () => {
  const { summary } = await run(
    { ...TEST, never: { negative: 'select from t where n < 0' } },
    {},
    {
      'job.cjs': FILES['job.cjs'].replace(
        /'begin.*commit'/,
        "'insert into t select twice(1) + public.twice(total()) + age(1)'",
      ),
      'schema.sql': `create table t (n int);
        create function twice(n int) returns int immutable language sql as 'select 2 * n';
        create function total() returns int stable language sql as 'select count(*)::int from t';
        create function age(n int) returns int volatile language sql as 'insert into t values (n) returning n';`,
    },
  );
  expect(new Set(summary.match(/\w+\(\)/g))).toEqual(new Set(['total()', 'age()']));
});
