import { CookieJar } from 'tough-cookie';
import { expect, test } from 'vitest';
import { cookieHeader, cookiesFor, storeCookies, withMaxAge } from './cookies.ts';

const PAST = 'Expires=Thu, 01-Jan-1970 00:00:00 GMT';

test.each([
  [['a=1', 'b=2', `c=3=; ${PAST}; Max-Age=9`, 'a=; Max-Age=0', `b=; ${PAST}`]],
  [['id=site; Path=/', 'id=admin; Path=/admin', 'theme=dark; path=/administration']],
  [['id=site; Path=/', 'id=admin; Path=/admin', `id=; Path=/admin; ${PAST}`]],
  [['quoted="a b"', 'no value', 'a=1; Path=relative', 'a=2']],
])('the jar sends what a complete one does after %j', (headers) => {
  const [jar, reference] = [new Map(), new CookieJar()];
  storeCookies(jar, headers, 5_000);
  for (const header of headers) reference.setCookieSync(header, 'http://app.test/login', { ignoreError: true });
  for (const path of ['/', '/admin', '/admin?page=2', '/admin/users', '/administration'])
    expect(cookieHeader(cookiesFor(jar, path))).toBe(reference.getCookieStringSync(`http://app.test${path}`));
});

test('a recorded client gets the remaining lifetime of a cookie', () => {
  const headers = ['a=1', 'a=1; Max-Age=3', 'a=1; Expires=Thu, 01 Jan 1970 00:01:00 GMT', `a=; ${PAST}`];
  expect(headers.map((header) => withMaxAge(header, 5_000).slice(header.length))).toEqual([
    '',
    '',
    '; Max-Age=55',
    '; Max-Age=0',
  ]);
});
