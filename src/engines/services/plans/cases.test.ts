import { expect, test } from 'vitest';
import { usageOf } from '../recording/usage.ts';
import { statement } from '../testdata/runs.ts';
import { planCases } from './cases.ts';

/** Each request is a user, a path, the table that it writes or the tables that it reads (`?a?b`), and the variable that it saves. */
function pairsOf(...requests: readonly string[]): string[] {
  const steps = requests.map((line, index) => {
    const [authorization = '', path = '', table = '', saved] = line.split(' ');
    const write = statement('A', `update ${table}`, table);
    const reads = table
      .split('?')
      .slice(1)
      .map((name) => statement('A', `select from ${name}`, name));
    const request = { method: 'POST', path, headers: { authorization }, save: saved ? { [saved]: 'id' } : {} };
    return {
      number: index + 1,
      request,
      status: 200,
      cookies: [],
      jobs: [],
      delta: { added: [], removed: [] },
      work: reads.length > 0 ? reads : [write],
    };
  });
  return planCases(steps, {
    names: new Map(),
    usage: usageOf(steps),
    faultyStubs: [],
    hasWorkers: false,
    hasKills: false,
  })
    .filter(({ first, second }) => first.number !== second?.number)
    .map(
      ({ first, second, prelude }) =>
        `${first.number}|${second?.number} after [${prelude.map(({ number }) => number).join()}]`,
    );
}

test('only requests on the same table race, and not if one needs the response to the other', () => {
  expect(
    pairsOf(
      'ann /orders orders id',
      'ann /profile users',
      'ann /orders/$id/pay orders',
      'ann /orders/$id/cancel orders',
    ),
  ).toEqual(['3|4 after []']);
});

test.each([
  { table: 'settings', pairs: ['2|3 after []'] },
  { table: 'users', pairs: ['1|4 after []', '2|3 after []', '2|4 after []'] },
])('a further read of $table adds a pair only if a request writes that table', ({ table, pairs }) => {
  expect(pairsOf('ann /profile users', 'ann /pay orders', 'ann /list ?orders', `ann /list ?orders?${table}`)).toEqual(
    pairs,
  );
});

test('a second user is first brought to the same point', () => {
  expect(
    pairsOf(
      'ann /checkout stock',
      'guest /login sessions bob',
      'ann /review reviews',
      '$bob /cart carts',
      '$bob /checkout stock',
    ),
  ).toEqual(['1|5 after [2,4]']);
});

test('a second user who repeats the first one adds no pair that the first has, in either role', () => {
  expect(pairsOf('ann /pay stock', 'ann /ship stock', 'bob /pay stock', 'bob /ship stock').sort()).toEqual([
    '1|2 after []',
    '1|3 after []',
    '1|4 after [3]',
    '2|4 after [3]',
  ]);
});
