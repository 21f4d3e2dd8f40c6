/**
 * CORS (Fetch standard, section 3.3). Origins that the operator allowed may call and read responses. Other origins get
 * no CORS headers, so the browser blocks the response.
 */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { SESSION_HEADER } from './cancellations.ts';
import { type HostGuard, isAllowedOrigin } from './host-guard.ts';

/** Response headers that a page needs for cancellation, issuer discovery and retries. */
const EXPOSED_HEADERS = [SESSION_HEADER, 'www-authenticate', 'retry-after'].join(', ');
const PREFLIGHT_MAX_AGE_S = 600;

/** Responds to a preflight request, which browsers send without a token. Returns whether the request was handled. */
export function handlePreflight(guard: HostGuard, request: IncomingMessage, response: ServerResponse): boolean {
  const { origin, 'access-control-request-headers': headers } = request.headers;
  if (request.method !== 'OPTIONS' || !isAllowedOrigin(guard, origin)) return false;
  response.writeHead(204, {
    'access-control-allow-methods': 'GET, POST',
    // Request headers depend on the protocol version and the tool, so an allowed origin may send any.
    ...(headers !== undefined && { 'access-control-allow-headers': headers }),
    'access-control-max-age': String(PREFLIGHT_MAX_AGE_S),
  });
  response.end();
  return true;
}

/** Must run before any check, so that the page can also read error responses. */
export function setCorsHeaders(guard: HostGuard, { headers }: IncomingMessage, response: ServerResponse): void {
  if (headers.origin === undefined || !isAllowedOrigin(guard, headers.origin)) return;
  response.setHeader('access-control-allow-origin', headers.origin);
  response.setHeader('access-control-expose-headers', EXPOSED_HEADERS);
  response.setHeader('vary', 'Origin');
}
