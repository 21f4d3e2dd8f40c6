import assert from 'node:assert';
import { expect, test } from 'vitest';
import type { Row, Testbed } from '../../../kernel/services/testbed.ts';
import type { UserModule } from '../../../kernel/user-module.ts';
import type { Check } from '../model/service-plan.ts';
import { attempt, planWith, sqlCheck, statement } from '../testdata/runs.ts';
import { ChangeRecorder } from './data-changes.ts';
import { findViolation } from './run-checks.ts';

const CALL = { actor: 'A', method: 'POST', path: '/c', key: 'k', replayed: false, body: 1 };

function testbedWith(methods: Partial<Testbed>): Testbed {
  const views = async (names = ['kv']) => Object.fromEntries(names.map((name) => [name, [{ key: 'k', json: 1 }]]));
  const tables = async () => ({ t: { rows: [{ n: 1 }] } });
  return {
    spec: planWith().testbed,
    calls: () => [{ ...CALL, headers: {} }],
    views,
    tables,
    changes: tables,
    ...methods,
  } as unknown as Testbed;
}

async function rowsOf(check: Check, methods: Partial<Testbed> = {}) {
  return (
    await findViolation([check], testbedWith(methods), {
      responses: [attempt('A', 200)],
      attempts: [attempt('A', 500)],
    })
  )?.rows;
}

test('a query reports its rows, or the rows that it aggregates', async () => {
  const query: Testbed['query'] = async (sql) => (sql.startsWith('select * from') ? [{ n: 1, headers: 2 }] : [{}]);
  expect(await rowsOf(sqlCheck('select 1'), { query: async () => [] })).toBeUndefined();
  expect(await rowsOf(sqlCheck('select n from t'), { query: async () => Array(11).fill({ n: 1 }) })).toEqual(
    Array(10).fill('{"n":1}'),
  );
  expect(await rowsOf(sqlCheck(' SELECT  from t'), { query })).toEqual(['{"n":1,"headers":2}']);
  expect(await rowsOf(sqlCheck('select from quorate.calls'), { query })).toEqual(['{"n":1}']);
  expect(
    await rowsOf(sqlCheck('select from quorate.calls, quorate.responses, quorate.attempts, quorate.kv having true'), {
      query,
    }),
  ).toEqual([
    `quorate.calls: ${JSON.stringify(CALL)}`,
    'quorate.responses: {"actor":"A","path":"/pay","status":200,"body":null}',
    'quorate.attempts: {"actor":"A","path":"/pay","attempt":1,"status":500,"body":null}',
    'quorate.kv: {"key":"k"}',
  ]);
  await expect(rowsOf(sqlCheck('x'), { query: async () => 'syntax error' })).rejects.toThrow(
    'the check "c" cannot run: syntax error',
  );
});

test('a command violates its check by printing, and a crash is an error', async () => {
  const run = (code: number, stdout: string) =>
    rowsOf(
      { name: 'c', when: 'finally', command: 'x' },
      { runCheck: async () => ({ code, isSuccess: code === 0, reason: `exit code ${code}`, stdout, output: '' }) },
    );
  expect([await run(0, ' \n'), await run(0, 'ab\nc\n'), await run(1, 'a')]).toEqual([undefined, ['ab', 'c'], ['a']]);
  await expect(run(1, '')).rejects.toThrow('exit code 1');
  await expect(run(2, 'a')).rejects.toThrow('exit code 2');
});

test('a module returns rows or a message, or fails an assertion', async () => {
  const run = (exports: unknown) => {
    const module = {
      guarded: (_: number, body: () => unknown) => body(),
      evaluate: () => exports,
      placeOf: () => undefined,
    };
    return rowsOf({ name: 'c', when: 'never', module: module as unknown as UserModule });
  };
  for (const value of [undefined, null, []]) expect(await run(() => value)).toBeUndefined();
  expect(await run({ default: () => 'bad' })).toEqual(['bad']);
  expect(await run(({ tables, kv }: Row) => [tables, kv])).toEqual(['{"t":[{"n":1}]}', '[{"key":"k","json":1}]']);
  expect(await run(() => assert.fail('bad'))).toEqual(['bad']);
  await expect(run({})).rejects.toThrow('it threw in its module');
  await expect(run(() => Promise.reject(new Error('late')))).rejects.toThrow('another kind of value');
});

test('changed rows belong to the step that committed them, also after it blocked', async () => {
  let n = 0;
  const changes = async () => ({
    t: { rows: n === 0 ? [] : [{ n }], removed: n === 0 ? [] : [{ n: 0 }], generated: [] },
  });
  const recorder = new ChangeRecorder(testbedWith({ changes, isLocked: async () => n === 3 }));
  const blocked = statement('B', 'update', 't', { wasBlocked: true, hasEffect: false, reply: undefined as never });
  const events = [
    statement('A', 'update', 't', { isInTransaction: true }),
    blocked,
    statement('A', 'commit', 't'),
    statement('A', 'update', 't'),
  ];
  for (const [length, value] of [
    [0, 0],
    [1, 0],
    [2, 0],
    [3, 1],
    [3, 2],
    [4, 3],
  ] as const) {
    n = value;
    if (n === 2) Object.assign(blocked, { reply: 'OK', hasEffect: true });
    await recorder.record(events.slice(0, length));
  }
  const update = (to: number) => [{ table: 't', added: [{ n: to }], removed: [{ n: to - 1 }] }];
  expect(events.map((event) => event.changes)).toEqual([undefined, update(2), update(1), undefined]);
});
