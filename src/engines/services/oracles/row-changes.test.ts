import { expect, test } from 'vitest';
import type { Json } from '../../../kernel/canonical-json.ts';
import type { Column } from '../../../kernel/services/migration.ts';
import { POSTGRES } from '../../../kernel/services/sql/dialect.ts';
import type { Row } from '../../../kernel/services/testbed.ts';
import type { SentRequest } from '../model/rollout-run.ts';
import { statement } from '../testdata/runs.ts';
import { compareRows, type StoredState } from './row-changes.ts';

function state(rows: Row[], key = ['id']): StoredState {
  const columns = Object.keys(rows[0] ?? {}).map((name) => ({ name }) as Column);
  return {
    catalog: new Map([
      ['t', { sql: 't', dialect: POSTGRES, isView: false, columns, key, constraints: [], definitions: [] }],
    ]),
    rows: new Map([['t', rows]]),
  };
}

const rowsOf = (...values: Json[]): Row[] => values.map((value, id) => ({ id, value }));

function changesOf(before: Json, after: Json, body: Json, table = 't'): string[] {
  const request = {
    response: { ok: true, body },
    events: [statement('old', 'select', table)],
  } as unknown as SentRequest;
  const { overwritten } = compareRows(state(rowsOf(before)), state(rowsOf(after)), [request]);
  return overwritten.map(({ read }) => (read ? 'read' : 'overwritten'));
}

test.each<[string, Json, Json, Json, string[]]>([
  ['a backfill', null, 'free', { value: null }, []],
  ['another type', '30', 30, { value: 30 }, []],
  ['a time zone', '2030-01-01T10:00:00', '2030-01-01T10:00:00+00:00', {}, []],
  ['a further member', '{"a":1}', '{"a":1,"b":2}', {}, []],
  ['a lost member', { theme: 'dark' }, {}, { theme: 'dark' }, ['read']],
  ['a token in a page', 'a1b2c3d4e5', 'other', '<input value="a1b2c3d4e5">', ['read']],
  [
    'a time in another format',
    '2030-01-01T10:00:00.123456+00:00',
    '1970-01-01T00:00:00',
    { at: 1_893_492_000 },
    ['read'],
  ],
  ['a number under its name', 1, 2, { value: 1 }, ['read']],
  ['a number that another field has too', 1, 2, { id: 1 }, ['overwritten']],
])('%s', (_, before, after, body, expected) => {
  expect(changesOf(before, after, body)).toEqual(expected);
});

test('a response shows only the tables of its request', () => {
  expect(changesOf('hello', 'bye', { value: 'hello' }, 'other')).toEqual(['overwritten']);
});

test.each([
  ['swapped values', rowsOf('b', 'a'), ['id'], ['value'], []],
  ['swapped values without a key', rowsOf('b', 'a'), [], ['value'], []],
  ['another order', rowsOf('a', 'b').reverse(), ['id'], [], []],
  ['another order without a key', rowsOf('a', 'b').reverse(), [], [], []],
  [
    'a replaced key',
    [
      { id: 0, value: 'a' },
      { id: 7, value: 'b' },
    ],
    ['id'],
    ['id'],
    [],
  ],
  ['a deleted row', rowsOf('a'), ['id'], [], ['t']],
])('%s', (_, after, key, columns, tables) => {
  const { overwritten, deleted } = compareRows(state(rowsOf('a', 'b'), key), state(after, key), []);
  expect([overwritten.map(({ column }) => column), deleted]).toEqual([columns, tables]);
});
