import { expect, test } from 'vitest';
import { defined } from './defined.ts';

test('omits undefined fields, keeps null and zero, and does not mutate its argument', () => {
  const fields = { a: 1 as number | undefined, b: undefined, c: null, d: 0 };
  expect(Object.keys(defined(fields))).toEqual(['a', 'c', 'd']);
  expect(Object.keys(fields)).toEqual(['a', 'b', 'c', 'd']);
});

test('makes possibly undefined properties optional', () => {
  const limit = Math.min(1, 2) as number | undefined;
  const request: { readonly limit?: number; readonly name: string } = defined({ limit, name: 'x' });
  expect(request).toEqual({ limit: 1, name: 'x' });
});
