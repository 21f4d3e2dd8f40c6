import { expect, test } from 'vitest';
import { literalsOf } from './check-inputs.ts';

test('the parts of a concatenation are not values', () => {
  const sql = `select 'page ' || body->>'id' || '!', concat(id, 'x') from t where state = 'paid'`;
  expect(literalsOf({ name: 'c', when: 'never', sql }).map(({ text }) => text)).toEqual(['id', 'paid']);
});
