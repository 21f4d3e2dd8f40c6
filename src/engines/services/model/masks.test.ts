import { expect, test } from 'vitest';
import { createPrng } from '../../../kernel/prng.ts';
import { maskTimesAndTokens, statementName } from './masks.ts';

test('a random version in a cache key does not change the name of its command', () => {
  const prng = createPrng(1);
  const version = () => Buffer.from(Array.from({ length: 6 }, () => prng.nextInt(256))).toString('base64');
  const names = Array.from({ length: 500 }, () =>
    statementName({ template: `GET cache_+GWo3mYVFqt/OMdY${version()}` }),
  );
  expect([...new Set(names)]).toEqual(['GET ?']);
});

test('a path keeps its words', () => {
  expect(statementName({ template: 'GET /api/v1/UserProfiles/17', verb: 'call' })).toBe('GET /api/v1/UserProfiles/?');
  expect(statementName({ template: 'GET view//accounts/settings/profile' })).toBe(
    'GET view//accounts/settings/profile',
  );
});

test('a short random id is a token, and a numbered name is not', () => {
  expect(maskTimesAndTokens('{"uid":"cm35iki9tu710f1","name":"invoice00017","type":"payment_failed"}')).toBe(
    '{"uid":"?","name":"invoice00017","type":"payment_failed"}',
  );
});
