/**
 * Verifies OAuth 2 access tokens: unexpired JWTs that the issuer signed for this resource.
 *
 * `jose` checks the signature against the issuer's key set, that the algorithm is asymmetric, and the `iss`, `aud` and
 * (required) `exp` claims. This module checks the `typ` header, more leniently than RFC 9068; see {@link
 * isAccessToken}. The key set is fetched with the first token, cached for ten minutes, and refetched for an unknown key
 * at most every thirty seconds. Its URL is configured or discovered from the issuer's metadata (RFC 8414, or OpenID
 * Connect Discovery). Scopes are ignored: a valid token grants access to every tool. Opaque tokens (RFC 7662) are not
 * supported.
 */
import { createRemoteJWKSet, errors, type JWTPayload, jwtVerify, type RemoteJWKSet } from 'jose';
import { fail } from '../../../kernel/failure.ts';
import { isLoopback } from './host-guard.ts';
import { rejectRequest } from './rejection.ts';

export interface IssuerOptions {
  /** Exactly as in the tokens' `iss`. HTTPS, except on loopback. */
  readonly issuer: string;
  /** URL of the issuer's key set; discovered from its metadata if absent. */
  readonly jwksUrl?: string;
  /** The value that the `aud` claim must equal or contain; defaults to the server's public URL. */
  readonly audience?: string;
}

/** Returns the claims of a token that is valid for this server. Rejects the request if that cannot be determined. */
export type AccessTokenVerifier = (token: string) => Promise<JWTPayload | undefined>;

/** Symmetric algorithms are excluded, since the server would need the signing key. */
const ALGORITHMS = [
  'RS256',
  'RS384',
  'RS512',
  'PS256',
  'PS384',
  'PS512',
  'ES256',
  'ES384',
  'ES512',
  'EdDSA',
  'Ed25519',
];
const CLOCK_TOLERANCE_S = 5;
const FETCH_TIMEOUT_MS = 5_000;
const METADATA_BYTES_MAX = 65_536;

export function accessTokenVerifier({ issuer, jwksUrl, audience }: IssuerOptions, publicUrl: URL): AccessTokenVerifier {
  const issuerUrl = trustedUrl(issuer, '--issuer');
  const configured = jwksUrl === undefined ? undefined : trustedUrl(jwksUrl, '--jwks-url');
  let keys: RemoteJWKSet | undefined;
  return async (token) => {
    if (!/^[\w-]+\.[\w-]+\.[\w-]+$/.test(token)) return undefined;
    try {
      keys ??= createRemoteJWKSet(configured ?? (await discoverKeys(issuer, issuerUrl)), {
        timeoutDuration: FETCH_TIMEOUT_MS,
      });
      const { protectedHeader, payload } = await jwtVerify(token, keys, {
        issuer,
        audience: audience ?? publicUrl.href,
        algorithms: ALGORITHMS,
        requiredClaims: ['exp'],
        clockTolerance: CLOCK_TOLERANCE_S,
      });
      return isAccessToken(protectedHeader.typ) ? payload : undefined;
    } catch (error) {
      return handleVerificationError(error);
    }
  };
}

/**
 * RFC 9068 section 4 accepts only `at+jwt`, but many issuers write `JWT` or nothing. Any other type was signed for
 * another purpose, such as `logout+jwt`.
 */
function isAccessToken(type: unknown): boolean {
  return type === undefined || (typeof type === 'string' && /^(?:application\/)?(?:at\+)?jwt$/i.test(type));
}

/** Returns undefined for an invalid token, and rejects the request with 503 if the issuer's keys are unavailable. */
function handleVerificationError(error: unknown): undefined {
  const unreachable = error instanceof errors.JWKSTimeout || error instanceof errors.JWKSInvalid;
  if (error instanceof errors.JOSEError && !unreachable && error.code !== 'ERR_JOSE_GENERIC') return undefined;
  return rejectRequest(
    503,
    {
      code: 'http/issuer_unreachable',
      message: 'the keys of the token issuer cannot be fetched, so the access token cannot be verified',
      nextStep: "Retry in a few seconds; if this persists, check the server's --issuer and --jwks-url.",
    },
    { 'retry-after': '5' },
  );
}

function trustedUrl(text: string, path: string): URL {
  const url = URL.canParse(text) ? new URL(text) : undefined;
  if (url?.protocol === 'https:' || (url?.protocol === 'http:' && isLoopback(url.hostname))) return url;
  return fail('input/invalid', {
    message: 'the issuer and its keys must be reached over HTTPS',
    path,
    received: JSON.stringify(text),
    expected: 'an https: URL, or http: on loopback',
    nextStep: 'Specify --issuer exactly as it appears in the "iss" of its tokens, e.g. https://login.example.com.',
  });
}

/** RFC 8414 section 3.1 inserts the well-known path before the issuer's path; OpenID Connect Discovery appends it. */
async function discoverKeys(issuer: string, issuerUrl: URL): Promise<URL> {
  const path = issuerUrl.pathname.replace(/\/$/, '');
  const metadataPaths = [`/.well-known/oauth-authorization-server${path}`, `${path}/.well-known/openid-configuration`];
  for (const metadataPath of metadataPaths) {
    const metadata = await fetchMetadata(new URL(metadataPath, issuerUrl));
    // RFC 8414 section 3.3: metadata that names another issuer must not be used.
    if (metadata?.issuer === issuer && typeof metadata.jwks_uri === 'string')
      return trustedUrl(metadata.jwks_uri, 'jwks_uri');
  }
  throw new Error('the issuer metadata does not contain a jwks_uri');
}

interface IssuerMetadata {
  readonly issuer?: unknown;
  readonly jwks_uri?: unknown;
}

async function fetchMetadata(url: URL): Promise<IssuerMetadata | undefined> {
  const response = await fetch(url, { redirect: 'error', signal: AbortSignal.timeout(FETCH_TIMEOUT_MS) });
  if (!response.ok) {
    await response.body?.cancel();
    return undefined;
  }
  const text = await response.text();
  if (text.length > METADATA_BYTES_MAX) return undefined;
  const parsed: unknown = JSON.parse(text);
  return typeof parsed === 'object' && parsed !== null ? parsed : undefined;
}
