/**
 * Validates the Host and Origin headers to prevent DNS rebinding.
 *
 * A malicious page can resolve its own domain to 127.0.0.1 and so reach a server on the visitor's machine, but the
 * browser still sends that domain as Host and Origin. Both must therefore be on the allowlist. A request without Origin
 * does not come from a web page and is accepted. To read responses, cross-origin pages also need the headers from
 * `cors.ts`.
 */
import type { IncomingMessage } from 'node:http';
import { isIPv6 } from 'node:net';
import { localhostAllowedHostnames, validateHostHeader, validateOriginHeader } from '@modelcontextprotocol/server';
import { renderReceived } from '../../../kernel/failure.ts';
import { rejectRequest } from './rejection.ts';

export interface HostGuard {
  readonly hosts: readonly string[];
  /** Allowed cross-origin callers, each as a host, a host and port, or a full origin. */
  readonly origins: readonly string[];
}

const WILDCARD_ADDRESSES = new Set(['0.0.0.0', '::', '[::]', '']);

export function hostGuard(
  boundHost: string,
  publicUrl: URL | undefined,
  allowedHosts: readonly string[],
  allowedOrigins: readonly string[],
): HostGuard {
  const bound = WILDCARD_ADDRESSES.has(boundHost) ? [] : [urlHostname(boundHost)];
  const publicHosts = publicUrl === undefined ? [] : [publicUrl.hostname];
  const hosts = [...localhostAllowedHostnames(), ...bound, ...publicHosts, ...allowedHosts.map(urlHostname)];
  return {
    hosts,
    origins: allowedOrigins.map((entry) =>
      /^https?:/.test(entry) && URL.canParse(entry) ? new URL(entry).origin : urlHostname(entry),
    ),
  };
}

/** Whether the operator allowed this origin. */
export function isAllowedOrigin({ origins }: HostGuard, origin: string | undefined): boolean {
  const url = origin !== undefined && /^https?:/.test(origin) && URL.canParse(origin) ? new URL(origin) : undefined;
  return url !== undefined && [url.hostname, url.host, url.origin].some((name) => origins.includes(name));
}

export function checkHostAndOrigin(guard: HostGuard, request: IncomingMessage): void {
  const host = request.headers.host;
  if (!validateHostHeader(host, [...guard.hosts]).ok) {
    rejectRequest(403, {
      code: 'http/forbidden_host',
      message: 'this server does not accept requests for this host',
      received: renderReceived(host ?? null),
      nextStep:
        'Use the address that the server printed when it started, or start it with --allowed-host and this host.',
    });
  }
  const origin = request.headers.origin;
  if (!isAllowedOrigin(guard, origin) && !validateOriginHeader(origin, [...guard.hosts]).ok) {
    rejectRequest(403, {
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

/** Formats a host for a URL: IPv6 addresses in brackets, names in lowercase. */
export function urlHostname(host: string): string {
  return isIPv6(host) ? `[${host}]` : host.toLowerCase();
}
