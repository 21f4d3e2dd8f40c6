/** The cookie jar of a client. It ignores paths and domains, as all services of a test are behind one origin. */

export type CookieJar = Map<string, string>;

/** Applies `Set-Cookie` headers. A server deletes a cookie by setting an expired one. */
export function storeCookies(jar: CookieJar, headers: readonly string[], wallMs: number): void {
  for (const header of headers) {
    const [, name = '', value = ''] = /^([^=;]*)=?([^;]*)/.exec(header) ?? [];
    const maxAge = /;\s*max-age=(-?\d+)/i.exec(header)?.[1];
    const expires = /;\s*expires=([^;]*)/i.exec(header)?.[1] ?? '';
    // oxlint-disable-next-line no-restricted-globals -- Parsing a date in GMT reads no clock.
    if (maxAge === undefined ? Date.parse(expires) <= wallMs : Number(maxAge) <= 0) jar.delete(name);
    else jar.set(name, value);
  }
}

/** Adds Max-Age to a cookie with Expires, for a client whose clock differs from the virtual one. */
export function withMaxAge(header: string, wallMs: number): string {
  // oxlint-disable-next-line no-restricted-globals -- Parsing a date in GMT reads no clock.
  const seconds = Math.floor((Date.parse(/;\s*expires=([^;]*)/i.exec(header)?.[1] ?? '') - wallMs) / 1_000);
  return Number.isNaN(seconds) || /;\s*max-age=/i.test(header) ? header : `${header}; Max-Age=${Math.max(0, seconds)}`;
}

export function cookieHeader(jar: CookieJar): string {
  return [...jar].map((cookie) => cookie.join('=')).join('; ');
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
