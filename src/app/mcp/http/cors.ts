/**
 * Cross-origin requests of web pages (CORS; the Fetch standard, section 3.3): pages that the operator allowed may call
 * and read the answers. Others get no such header, so the browser withholds the answer.
 */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { SESSION_HEADER } from './cancellations.ts';
import { type HostGuard, isAllowedPage } from './host-guard.ts';

/** Headers that a page needs to cancel, to find the issuer and to wait. */
const READABLE_HEADERS = [SESSION_HEADER, 'www-authenticate', 'retry-after'].join(', ');
const PREFLIGHT_VALID_S = 600;

/** Answers preflight requests, which a browser sends before JSON and without a token; returns whether this was one. */
export function answerPreflight(guard: HostGuard, request: IncomingMessage, response: ServerResponse): boolean {
  const { origin, 'access-control-request-headers': headers } = request.headers;
  if (request.method !== 'OPTIONS' || !isAllowedPage(guard, origin)) return false;
  response.writeHead(204, {
    'access-control-allow-methods': 'GET, POST',
    // The headers of a call depend on the protocol and the tool; an allowed page may send any.
    ...(headers !== undefined && { 'access-control-allow-headers': headers }),
    'access-control-max-age': String(PREFLIGHT_VALID_S),
  });
  response.end();
  return true;
}

/** Set before any check, so that the page can also read a refusal. */
export function letPageRead(guard: HostGuard, { headers }: IncomingMessage, response: ServerResponse): void {
  if (headers.origin === undefined || !isAllowedPage(guard, headers.origin)) return;
  response.setHeader('access-control-allow-origin', headers.origin);
  response.setHeader('access-control-expose-headers', READABLE_HEADERS);
  response.setHeader('vary', 'Origin');
}
