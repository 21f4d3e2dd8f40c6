/**
 * Checks the Host and Origin headers, against DNS rebinding.
 *
 * A web page may resolve its own name to 127.0.0.1 and so reach a server on the visitor's machine; the browser then
 * still sends the page's name as Host and as Origin. So both must be configured names. A request without Origin does
 * not come from a page, and passes. To read answers, pages of other origins also need the headers of `cors.ts`.
 */
import type { IncomingMessage } from 'node:http';
import { isIPv6 } from 'node:net';
import { localhostAllowedHostnames, validateHostHeader, validateOriginHeader } from '@modelcontextprotocol/server';
import { renderReceived } from '../../../kernel/failure.ts';
import { refuse } from './refusal.ts';

export interface HostGuard {
  readonly hosts: readonly string[];
  /** Pages from elsewhere that may call: by host, by host and port, or by whole origin. */
  readonly pages: readonly string[];
}

const WILDCARD_ADDRESSES = new Set(['0.0.0.0', '::', '[::]', '']);

export function hostGuard(
  boundHost: string,
  publicUrl: URL | undefined,
  allowedHosts: readonly string[],
  allowedOrigins: readonly string[],
): HostGuard {
  const bound = WILDCARD_ADDRESSES.has(boundHost) ? [] : [urlHostname(boundHost)];
  const named = publicUrl === undefined ? [] : [publicUrl.hostname];
  const hosts = [...localhostAllowedHostnames(), ...bound, ...named, ...allowedHosts.map(urlHostname)];
  return {
    hosts,
    pages: allowedOrigins.map((page) =>
      /^https?:/.test(page) && URL.canParse(page) ? new URL(page).origin : urlHostname(page),
    ),
  };
}

/** Whether the operator allowed the page that sends `origin`. */
export function isAllowedPage({ pages }: HostGuard, origin: string | undefined): boolean {
  const url = origin !== undefined && /^https?:/.test(origin) && URL.canParse(origin) ? new URL(origin) : undefined;
  return url !== undefined && [url.hostname, url.host, url.origin].some((name) => pages.includes(name));
}

export function checkHostAndOrigin(guard: HostGuard, request: IncomingMessage): void {
  const host = request.headers.host;
  if (!validateHostHeader(host, [...guard.hosts]).ok) {
    refuse(403, {
      code: 'http/forbidden_host',
      message: 'this server does not answer requests for this host',
      received: renderReceived(host ?? null),
      nextStep:
        'Use the address that the server printed when it started, or start it with --allowed-host and this host.',
    });
  }
  const origin = request.headers.origin;
  if (!isAllowedPage(guard, origin) && !validateOriginHeader(origin, [...guard.hosts]).ok) {
    refuse(403, {
      code: 'http/forbidden_origin',
      message: 'web pages from this origin may not use this server',
      received: renderReceived(origin ?? null),
      nextStep: 'If you trust the page, start the server with --allowed-origin and its host.',
    });
  }
}

/**
 * Whether only processes of this machine can connect to `host`. A name other than `localhost` may resolve to anything.
 */
export function isLoopback(host: string): boolean {
  const bare = host.replace(/^\[|\]$/g, '').toLowerCase();
  return bare === 'localhost' || bare === '::1' || /^127(?:\.\d{1,3}){3}$/.test(bare);
}

/** A host as it stands in a URL: IPv6 addresses in brackets, names in lower case. */
export function urlHostname(host: string): string {
  return isIPv6(host) ? `[${host}]` : host.toLowerCase();
}
