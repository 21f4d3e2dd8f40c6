/**
 * The state shared by all requests to one HTTP server. Invalid configuration fails here, before any socket is opened.
 */
import type { McpServerFactory } from '@modelcontextprotocol/server';
import type { Logger } from 'pino';
import { fail, renderReceived } from '../../../kernel/failure.ts';
import { accessTokenVerifier, type IssuerOptions } from './access-token.ts';
import { type Authenticate, bearerAuth } from './bearer-auth.ts';
import { type CallsInFlight, callsInFlight } from './calls-in-flight.ts';
import { type Cancellations, cancellations } from './cancellations.ts';
import { type HostGuard, hostGuard } from './host-guard.ts';
import { HTTP_LIMITS, type HttpLimits } from './http-limits.ts';
import { type McpHandler, mcpHandler } from './mcp-handler.ts';
import { createRateLimiter, type RateLimiter } from './rate-limiter.ts';
import type { BodiesInFlight } from './request-body.ts';
import { type ResourceMetadata, resourceMetadata } from './resource-metadata.ts';

export interface HttpOptions {
  /** Address to listen on; defaults to 127.0.0.1. A non-loopback address requires a token or an issuer. */
  readonly host?: string;
  /** 0 selects any free port. */
  readonly port: number;
  /** The endpoint URL as seen by clients, if the server is behind a proxy. */
  readonly publicUrl?: string;
  /** Host names to accept in addition to loopback, the bound address and the host of the public URL. */
  readonly allowedHosts?: readonly string[];
  /** Origins allowed by CORS, each as a host, a host and port, or a full origin. */
  readonly allowedOrigins?: readonly string[];
  /** At least {@link BEARER_TOKEN_LENGTH_MIN} characters. */
  readonly bearerToken?: string;
  /** Issuer of access tokens; needs `publicUrl`. */
  readonly oauth?: IssuerOptions;
  readonly limits?: Partial<HttpLimits>;
  /** Cancels running calls when the server must stop before they finish. */
  readonly cancelCalls?: () => Promise<void>;
  /** Requests and reached limits are logged; tokens, arguments and results are not. */
  readonly logger: Logger;
}

export interface Service {
  readonly limits: HttpLimits;
  readonly logger: Logger;
  readonly guard: HostGuard;
  readonly authenticate: Authenticate;
  readonly metadata: ResourceMetadata | undefined;
  readonly rate: RateLimiter;
  readonly calls: CallsInFlight;
  readonly bodies: BodiesInFlight;
  readonly cancellations: Cancellations;
  readonly handler: McpHandler;
  readonly cancelCalls: () => Promise<void>;
  draining: boolean;
}

export function openService(factory: McpServerFactory, host: string, options: HttpOptions): Service {
  const { logger, oauth, bearerToken, allowedHosts = [], allowedOrigins = [] } = options;
  const limits: HttpLimits = { ...HTTP_LIMITS, ...options.limits };
  const publicUrl = parsePublicUrl(options);
  const metadata = oauth && resourceMetadata(publicUrl ?? missingPublicUrl(), oauth.issuer);
  const verifyAccessToken = oauth && accessTokenVerifier(oauth, publicUrl ?? missingPublicUrl());
  return {
    limits,
    logger,
    guard: hostGuard(host, publicUrl, allowedHosts, allowedOrigins),
    authenticate: bearerAuth({ host, bearerToken, verifyAccessToken, metadataUrl: metadata?.url }),
    metadata,
    rate: createRateLimiter(limits.burstRequests, limits.requestsPerSecond, limits.clientsTrackedMax),
    calls: callsInFlight(limits),
    bodies: { bytes: 0 },
    cancellations: cancellations(),
    handler: mcpHandler(factory, limits, logger),
    cancelCalls: options.cancelCalls ?? (() => Promise.resolve()),
    draining: false,
  };
}

function parsePublicUrl({ publicUrl }: HttpOptions): URL | undefined {
  if (publicUrl === undefined) return undefined;
  const url = URL.canParse(publicUrl) ? new URL(publicUrl) : undefined;
  if (url !== undefined && /^https?:$/.test(url.protocol) && url.hash === '' && url.search === '') return url;
  return fail('input/invalid', {
    message: 'the public URL must be an http(s) URL without a query or fragment',
    path: '--public-url',
    received: renderReceived(publicUrl),
    expected: 'the URL of the endpoint as clients see it',
    nextStep: 'For example: --public-url https://quorate.example.com/mcp',
  });
}

function missingPublicUrl(): never {
  return fail('input/missing', {
    message: 'access tokens are issued for a resource, so the public URL of the server is required',
    path: '--public-url',
    expected: 'the URL of the endpoint as clients see it',
    nextStep: 'For example: --public-url https://quorate.example.com/mcp',
  });
}
