import fc from 'fast-check';
import { expect, test } from 'vitest';
import { shapeText } from '../patterns/message-shape.ts';
import { maskCredentials, mayHaveCredential } from './credentials.ts';

test.each([
  ['postgres://app:p@ss1@db/shop', 'postgres://app:***@db/shop'],
  ['redis://:s3cret@cache:6379', 'redis://:***@cache:6379'],
  ['Authorization: Basic dXNlcjpwYXNz, next', 'Authorization: ***, next'],
  ['sent Bearer abc123abc123 twice', 'sent Bearer *** twice'],
  ['Cookie: sid=a1; theme=dark', 'Cookie: ***'],
  ['GET /a?api_key=abc&page=2 HTTP/1.1', 'GET /a?api_key=***&page=2 HTTP/1.1'],
  ['DB_PASSWORD=hunter X-Api-Key: plain', 'DB_PASSWORD=*** X-Api-Key: ***'],
  ['{"password": "a \\" b", "pwd":1234, "n":1}', '{"password": "***", "pwd":"***", "n":1}'],
  ["{'client_secret': 'a b'}", "{'client_secret': '***'}"],
  ['Server=db;Password=a1;User=app', 'Server=db;Password=***'],
  ["ALTER ROLE app PASSWORD 'a b'", "ALTER ROLE app PASSWORD '***'"],
  ['run --password hunter --verbose', 'run --password *** --verbose'],
  ['got eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiIxIn0.c2ln back', 'got *** back'],
])('masks %s', (line, expected) => {
  expect(maskCredentials(line)).toBe(expected);
  expect(mayHaveCredential(line)).toBe(true);
});

test.each([
  'password authentication failed for user "app"',
  "Access denied for user 'root' (using password: YES)",
  'invalid token: expired',
  'lock granted with fencing_token=42',
  'failed to get secret: not found',
  'http://db:5432/shop by ann@example.com',
  '{"msg":"enter the password:","tokens":12}',
])('keeps %s', (line) => {
  expect(maskCredentials(line)).toBe(line);
});

test('masks a secret at every depth of JSON in JSON, which stays valid', () => {
  const secret = fc.stringMatching(/^[ -~]{0,12}$/).map((text) => `hunter2${text}`);
  const property = fc.property(secret, fc.integer({ min: 0, max: 2 }), (password, depth) => {
    let line = JSON.stringify({ password, user: 'ann' });
    for (let level = 0; level < depth; level++) line = JSON.stringify({ log: line });
    let parsed = JSON.parse(maskCredentials(line));
    for (let level = 0; level < depth; level++) parsed = JSON.parse(parsed.log);
    expect(parsed).toEqual({ password: '***', user: 'ann' });
  });
  fc.assert(property, { seed: 11, numRuns: 300 });
});

test('a template of a masked line does not depend on the secret', () => {
  const [one, other] = ['password=apple', 'password=pear'].map((line) => shapeText(maskCredentials(line)));
  expect(one).toBe(other);
});
