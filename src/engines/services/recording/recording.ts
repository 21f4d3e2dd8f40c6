/** Selects the recorded requests that a scan can replay, and accounts for the others. */

import type { HttpRequest, HttpResponse } from '../../../kernel/testbed.ts';
import { METHODS } from '../plans/service-plan.ts';
import type { Entry } from './replay.ts';
import { toAction } from './request-fields.ts';
import { routeOf } from './step.ts';

const ENTRIES_MAX = 900;
const ASSET_PATH =
  /^[^?]*\.(?:[cm]?js|[jt]sx?|css|map|png|jpe?g|gif|svg|ico|webp|avif|woff2?|ttf|wasm|mp4|webmanifest)(?:\?|$)/i;
const ASSET_TYPE = /^(?:image|font|audio|video)\/|css|javascript/;

export class Recording {
  readonly entries: Entry[] = [];
  /** The parts that were not used, and could have changed the verdict. */
  readonly unused: string[] = [];
  /** The number of harmless omissions, by reason. */
  readonly ignored = new Map<string, number>();

  add(number: number, request: HttpRequest, response: HttpResponse, service: string | undefined): void {
    const reason = whyHarmless(request, response);
    if (reason !== undefined) {
      this.ignore(reason);
      return;
    }
    const action = { ...toAction(request), service };
    const problem =
      this.entries.length < ENTRIES_MAX ? whyUnsupported(request) : `a scan takes ${ENTRIES_MAX} requests`;
    if (problem === undefined) this.entries.push({ number, action, response });
    else this.unused.push(`${number}. ${routeOf({ ...action, save: {} })}: ${problem}`);
  }

  ignore(reason: string): void {
    this.ignored.set(reason, 1 + (this.ignored.get(reason) ?? 0));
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
}

function whyHarmless({ method, path }: HttpRequest, { headers }: HttpResponse): string | undefined {
  const type = headers?.['content-type'] ?? '';
  if (method === 'OPTIONS' || method === 'HEAD') return 'OPTIONS and HEAD';
  if (method !== 'GET') return undefined;
  if (ASSET_PATH.test(path) || ASSET_TYPE.test(type)) return 'static assets';
  return type.includes('event-stream') ? 'event streams' : undefined;
}

function whyUnsupported({ method, headers, body = '' }: HttpRequest): string | undefined {
  if (!METHODS.some((each) => each === method.toLowerCase())) return 'a test file cannot send this method';
  if (/websocket/i.test(headers.upgrade ?? '')) return 'the messages of a WebSocket are not replayed';
  if (body.includes('\ufffd')) return 'its body is binary';
  return body === '' && Number(headers['content-length']) > 0 ? 'the recording lacks its body' : undefined;
}
