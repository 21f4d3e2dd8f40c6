/** Selects the recorded requests that a scan can replay, and accounts for the others. */

import type { HttpRequest, HttpResponse, Row } from '../../../kernel/services/testbed.ts';
import { cookieHeader, parseCookies } from '../execution/clients/cookies.ts';
import { Counter } from '../model/counter.ts';
import { METHODS, type Uploads } from '../model/service-plan.ts';
import type { Entry } from './replay.ts';
import { toAction } from './request-fields.ts';
import { routeOf } from './step.ts';

const ENTRIES_MAX = 900;
const ASSET_PATH =
  /^[^?]*\.(?:[cm]?js|[jt]sx?|css|map|png|jpe?g|gif|svg|ico|webp|avif|woff2?|ttf|wasm|mp4|webmanifest)(?:\?|$)/i;
const ASSET_TYPE = /^(?:image|font|audio|video)\/|css|javascript/;

export const NO_RESPONSE: HttpResponse = { status: 0, body: '', cookies: [] };

export interface RecordedExchange {
  /** The position in the recording, from 1. */
  readonly number: number;
  readonly request: HttpRequest;
  readonly response: HttpResponse;
  readonly service: string | undefined;
  /** The stub calls that the request caused, if the recorder saw them. */
  readonly calls?: readonly Row[] | undefined;
}

export class Recording {
  readonly entries: Entry[] = [];
  /** The parts that were not used, and could have changed the verdict. */
  readonly unused: string[] = [];
  /** The number of harmless omissions, by reason. */
  readonly ignored = new Counter();
  private readonly uploads: Uploads;
  /** For each `name=value` that a skipped response set, the value that it replaced. */
  private readonly renewals = new Map<string, string>();
  private isFull = false;

  /** The recorded files are added to `uploads`. */
  constructor(uploads: Uploads = new Map()) {
    this.uploads = uploads;
  }

  add({ number, request: sent, response, service, calls }: RecordedExchange): void {
    const request = this.withoutRenewals(sent);
    const reason = whyHarmless(request, response);
    const problem = reason ?? whyUnsupported(request);
    if (problem !== undefined) this.noteRenewals(request, response);
    if (reason !== undefined) this.ignore(reason);
    else if (this.entries.length === ENTRIES_MAX) this.stopAt(number, `a scan takes ${ENTRIES_MAX} requests`);
    else if (problem === undefined)
      this.entries.push({ number, action: { ...toAction(request, this.uploads), service }, response, calls });
    else this.unused.push(`${number}. ${routeOf({ ...toAction(request), service, save: {} })}: ${problem}`);
  }

  /** Reports the first request that exceeds a limit, for all of them. */
  stopAt(number: number, limit: string): void {
    if (!this.isFull) this.unused.push(`${number}. This request and the later ones were skipped: ${limit}`);
    this.isFull = true;
  }

  ignore(reason: string): void {
    this.ignored.add(reason);
  }

  describeIgnored(): string[] {
    return [...this.ignored].map(([reason, count]) => `${reason}: ${count}`);
  }

  /**
   * A request without cookies must not get those of another user. If no request has any, the browser may have removed
   * them from the file, and the replay keeps a cookie jar.
   */
  replayable(): Entry[] {
    const { entries } = this;
    if (!entries.some((entry) => 'action' in entry && 'cookie' in entry.action.headers)) return entries;
    return entries.map((entry) =>
      'action' in entry
        ? { ...entry, action: { ...entry.action, headers: { cookie: '', ...entry.action.headers } } }
        : entry,
    );
  }

  private noteRenewals({ headers }: HttpRequest, { cookies }: HttpResponse): void {
    for (const [name, value] of parseCookies(headers.cookie ?? '')) {
      const renewed = cookies.findLast((cookie) => cookie.startsWith(`${name}=`));
      if (renewed !== undefined) this.renewals.set(renewed.replace(/;.*/s, ''), value);
    }
  }

  /** The replay never gets a cookie that a skipped response renewed, so that user continues with the previous one. */
  private withoutRenewals(request: HttpRequest): HttpRequest {
    const cookies = parseCookies(request.headers.cookie ?? '');
    if (!cookies.some((cookie) => this.renewals.has(cookie.join('=')))) return request;
    const earlier = cookies.map(([name, value]) => [name, this.renewals.get(`${name}=${value}`) ?? value] as const);
    return { ...request, headers: { ...request.headers, cookie: cookieHeader(earlier) } };
  }
}

/** A recorder refuses these, since the wait for the end of a stream would move the clock by a day. */
export function isStream({ headers }: HttpRequest): boolean {
  return /websocket|^text\/event-stream/i.test(headers.upgrade ?? headers.accept ?? '');
}

export function whyHarmless({ method, path }: HttpRequest, { headers }: HttpResponse): string | undefined {
  const type = headers?.['content-type'] ?? '';
  if (method === 'OPTIONS' || method === 'HEAD') return 'OPTIONS and HEAD';
  if (method !== 'GET') return undefined;
  if (ASSET_PATH.test(path) || ASSET_TYPE.test(type)) return 'static assets';
  return type.includes('event-stream') ? 'event streams' : undefined;
}

function whyUnsupported({ method, headers, body = '', chunks }: HttpRequest): string | undefined {
  if (!METHODS.some((each) => each === method.toLowerCase())) return 'a test file cannot send this method';
  if (/websocket/i.test(headers.upgrade ?? '')) return 'the messages of a WebSocket are not replayed';
  if (chunks !== undefined) return undefined;
  if (body.includes('\ufffd')) return 'the recording has damaged its binary body, which quorate record would keep';
  return body === '' && Number(headers['content-length']) > 0
    ? 'the recording lacks its body, which quorate record would keep'
    : undefined;
}
