/**
 * The cookie jar of a client. It ignores domains, as all services of a test are behind one origin. A stored cookie does not
 * expire later, because a jump of the clock would otherwise end every login.
 */
import { Cookie, pathMatch } from 'tough-cookie';

interface StoredCookie {
  readonly name: string;
  readonly value: string;
  readonly path: string;
}

/** Plain data, so that a session can be copied with a snapshot. */
export type CookieJar = Map<string, StoredCookie>;

/** Applies `Set-Cookie` headers. A server deletes a cookie by setting an expired one. */
export function storeCookies(jar: CookieJar, headers: readonly string[], wallMs: number): void {
  for (const header of headers) {
    const cookie = Cookie.parse(header);
    if (cookie === undefined) continue;
    const stored = { name: cookie.key, value: cookie.value, path: cookie.path ?? '/' };
    if (cookie.TTL(wallMs) > 0) jar.set(keyOf(stored), stored);
    else jar.delete(keyOf(stored));
  }
}

/** Replaces the cookies of this name by one for all paths. */
export function setCookie(jar: CookieJar, name: string, value: string): void {
  const cookie = { name, value, path: '/' };
  for (const [key, each] of jar) if (each.name === name && each.path !== '/') jar.delete(key);
  jar.set(keyOf(cookie), cookie);
}

export function cookieValue(jar: CookieJar, name: string): string | undefined {
  return [...jar.values()].findLast((each) => each.name === name)?.value;
}

/** Longer paths come first (RFC 6265, section 5.4). */
export function cookiesFor(jar: CookieJar, target: string): [name: string, value: string][] {
  return [...jar.values()]
    .filter(({ path }) => path === '/' || pathMatch(target.replace(/\?.*/s, ''), path))
    .sort((a, b) => b.path.length - a.path.length)
    .map(({ name, value }) => [name, value]);
}

function keyOf({ name, path }: StoredCookie): string {
  return `${name};${path}`;
}

/** Adds Max-Age to a cookie with Expires, for a client whose clock differs from the virtual one. */
export function withMaxAge(header: string, wallMs: number): string {
  const cookie = Cookie.parse(header);
  const seconds = Math.floor((cookie?.TTL(wallMs) ?? Infinity) / 1_000);
  return seconds === Infinity || cookie?.maxAge !== null ? header : `${header}; Max-Age=${Math.max(0, seconds)}`;
}

export function cookieHeader(cookies: readonly (readonly [name: string, value: string])[]): string {
  return cookies.map((cookie) => cookie.join('=')).join('; ');
}

/** Frameworks expect the decoded value when a CSRF cookie is copied into a header. */
export function decodeCookie(value: string): string {
  try {
    return decodeURIComponent(value.replace(/^"(.*)"$/, '$1'));
  } catch {
    return value;
  }
}

/** Encodes only the characters that a cookie cannot contain. */
export function encodeCookie(value: string): string {
  return value.replaceAll(/[^\x21-\x7e]+|[",;\\]/g, encodeURIComponent);
}

export function parseCookies(header: string): (readonly [name: string, value: string])[] {
  return [...header.matchAll(/(?:^|;)\s*([^\s;=]+)=([^;]*)/g)].map(([, name = '', value = '']) => [name, value]);
}
