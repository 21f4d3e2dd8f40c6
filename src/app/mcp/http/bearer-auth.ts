/**
 * Authenticates requests with a bearer token (RFC 6750): either the configured static token or an access token from the
 * configured issuer.
 *
 * The static token is compared by hash in constant time, so timing reveals neither its content nor its length. On a
 * non-loopback address, the server does not start unless a token or an issuer is configured. Error responses reveal no
 * more than RFC 6750 requires, and tokens never appear in messages or logs.
 */
import { createHash, timingSafeEqual } from 'node:crypto';
import { fail } from '../../../kernel/failure.ts';
import type { AccessTokenVerifier } from './access-token.ts';
import { isLoopback } from './host-guard.ts';
import { rejectRequest } from './rejection.ts';

/** Returns an id of the credential in a valid `Authorization` header; rejects the request otherwise. */
export type Authenticate = (authorization: string | undefined) => Promise<string>;

export interface BearerAuthOptions {
  readonly host: string;
  readonly bearerToken?: string | undefined;
  readonly verifyAccessToken?: AccessTokenVerifier | undefined;
  /** URL of the resource metadata (RFC 9728), if an issuer is configured. */
  readonly metadataUrl?: string | undefined;
}

/** 128 bits take 32 hexadecimal or 22 base64 characters. A shorter token is guessable or was chosen by hand. */
export const BEARER_TOKEN_LENGTH_MIN = 22;

/** The environment variable that holds the token, unless --token-env specifies another. */
const TOKEN_VARIABLE = 'QUORATE_TOKEN';
const GENERATE_TOKEN_HINT = `Generate a token: export ${TOKEN_VARIABLE}=$(openssl rand -hex 32)`;

export function bearerAuth({ host, bearerToken, verifyAccessToken, metadataUrl }: BearerAuthOptions): Authenticate {
  checkProtection(host, bearerToken, verifyAccessToken !== undefined);
  // A proxy may have authenticated the request, so an unchecked header still separates users.
  if (bearerToken === undefined && verifyAccessToken === undefined)
    return (authorization) => Promise.resolve(credentialId({ authorization }));
  const expected = bearerToken === undefined ? undefined : digest(bearerToken);
  return async (authorization) => {
    const token = /^Bearer +([\w.~+/=-]+)$/i.exec(authorization ?? '')?.[1];
    if (token === undefined)
      return rejectUnauthorized(metadataUrl, authorization === undefined ? undefined : 'invalid_request');
    if (expected !== undefined && timingSafeEqual(digest(token), expected)) return credentialId({ token });
    const claims = (await verifyAccessToken?.(token)) ?? rejectUnauthorized(metadataUrl, 'invalid_token');
    // A refreshed token has the same user and application, and must join the jobs of the expired one.
    return credentialId(claims.sub ? { user: claims.sub, application: claims.client_id ?? claims.azp } : { token });
  };
}

function credentialId(credential: object): string {
  return digest(JSON.stringify(credential)).toString('base64');
}

function checkProtection(host: string, bearerToken: string | undefined, hasIssuer: boolean): void {
  if (bearerToken === undefined && !hasIssuer && !isLoopback(host)) {
    fail('http/unprotected', {
      message: 'other machines could call this server without a token',
      path: '--http',
      received: JSON.stringify(host),
      expected: `127.0.0.1, ::1 or localhost, or a bearer token in ${TOKEN_VARIABLE}, or an issuer of access tokens (--issuer)`,
      nextStep: `Bind to 127.0.0.1, or require a token. ${GENERATE_TOKEN_HINT}`,
    });
  }
  if (bearerToken !== undefined && !/^[\w.~+/=-]+$/.test(bearerToken)) {
    fail('input/invalid', {
      message: 'the bearer token is empty, or has characters that an Authorization header cannot carry',
      path: TOKEN_VARIABLE,
      expected: 'letters, digits and - . _ ~ + / =',
      nextStep: GENERATE_TOKEN_HINT,
    });
  }
  if (bearerToken !== undefined && bearerToken.length < BEARER_TOKEN_LENGTH_MIN) {
    fail('input/invalid', {
      message: 'the bearer token is short enough to be guessed',
      path: TOKEN_VARIABLE,
      received: `${bearerToken.length} characters`,
      expected: `at least ${BEARER_TOKEN_LENGTH_MIN} characters`,
      nextStep: GENERATE_TOKEN_HINT,
    });
  }
}

function digest(text: string): Buffer {
  return createHash('sha256').update(text).digest();
}

/** RFC 6750 section 3: the error code is omitted if the request had no credentials. */
function rejectUnauthorized(
  metadataUrl: string | undefined,
  error: 'invalid_request' | 'invalid_token' | undefined,
): never {
  const challenge = [
    ...(error === undefined ? [] : [`error="${error}"`]),
    ...(metadataUrl === undefined ? ['realm="quorate"'] : [`resource_metadata="${metadataUrl}"`]),
  ];
  rejectRequest(
    401,
    {
      code: 'http/unauthorized',
      message: error === undefined ? 'a bearer token is required' : 'the bearer token is not valid for this server',
      expected: 'Authorization: Bearer TOKEN',
      nextStep:
        metadataUrl === undefined
          ? 'Send the token with which the server was started.'
          : `Get an access token for this resource from the authorization server named in ${metadataUrl}.`,
    },
    { 'www-authenticate': `Bearer ${challenge.join(', ')}` },
  );
}
