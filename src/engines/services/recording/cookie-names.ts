/** Follows a cookie whose name has a hash or a port of the origin, and so differs between the recording and the replay. */
import type { HttpResponse } from '../../../kernel/services/testbed.ts';
import { cookieHeader, parseCookies } from '../execution/clients/cookies.ts';
import type { HttpAction } from '../model/service-plan.ts';

export class CookieNames {
  private readonly renamed = new Map<string, string>();

  /** Returns the recorded response with the names of the replay. */
  learn(recorded: HttpResponse, live: HttpResponse): HttpResponse {
    const [before, after] = [recorded.cookies.map(nameOf), live.cookies.map(nameOf)];
    for (const name of before.filter((each) => !after.includes(each))) {
      const [match, ...others] = new Set(
        after.filter((each) => !before.includes(each) && stemOf(each) === stemOf(name)),
      );
      if (match !== undefined && others.length === 0) this.renamed.set(name, match);
    }
    if (!before.some((name) => this.renamed.has(name))) return recorded;
    const cookies = recorded.cookies.map((cookie) =>
      cookie.replace(/^[^=]*/, (name) => this.renamed.get(name) ?? name),
    );
    return { ...recorded, cookies, headers: { ...recorded.headers, 'set-cookie': cookies.join() } };
  }

  apply(action: HttpAction): HttpAction {
    const cookies = parseCookies(action.headers.cookie ?? '');
    if (!cookies.some(([name]) => this.renamed.has(name))) return action;
    const cookie = cookieHeader(cookies.map(([name, value]) => [this.renamed.get(name) ?? name, value]));
    return { ...action, headers: { ...action.headers, cookie } };
  }
}

function nameOf(cookie: string): string {
  return cookie.replace(/=.*/s, '');
}

function stemOf(name: string): string {
  return name.replaceAll(/[\da-f]{8,}|\d+/g, '?');
}
