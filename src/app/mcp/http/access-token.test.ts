/** Tests access token verification against a local issuer, including metadata discovery and key fetching. */
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { exportJWK, generateKeyPair, type JWTPayload, SignJWT } from 'jose';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { FailureError } from '../../../kernel/failure.ts';
import type { HttpOptions } from './http-service.ts';
import { type Probe, startProbe } from './testdata/probe-server.ts';
import { post, readResponse, type TestResponse } from './testdata/test-clients.ts';

const AUDIENCE = 'https://quorate.example.com/mcp';
const METADATA_URL = 'https://quorate.example.com/.well-known/oauth-protected-resource/mcp';

const signer = await generateKeyPair('ES256', { extractable: true });
const untrustedSigner = await generateKeyPair('ES256', { extractable: true });

/** Documents by path; anything else is 404. */
const documents = new Map<string, unknown>();
let requests: string[] = [];
let issuerServer: Server;
let issuer: string;
const open: Probe[] = [];

beforeAll(async () => {
  issuerServer = createServer((request, response) => {
    requests.push(request.url ?? '');
    const document = documents.get(request.url ?? '');
    response.writeHead(document === undefined ? 404 : 200, { 'content-type': 'application/json' });
    response.end(typeof document === 'string' ? document : JSON.stringify(document ?? {}));
  });
  await new Promise<void>((resolve) => issuerServer.listen(0, '127.0.0.1', resolve));
  issuer = `http://127.0.0.1:${(issuerServer.address() as AddressInfo).port}`;
});

beforeEach(async () => {
  requests = [];
  documents.clear();
  documents.set('/keys', { keys: [{ ...(await exportJWK(signer.publicKey)), kid: 'one', alg: 'ES256', use: 'sig' }] });
  documents.set('/.well-known/oauth-authorization-server', { issuer, jwks_uri: `${issuer}/keys` });
});

afterEach(async () => {
  await Promise.all(open.splice(0).map(({ service }) => service.close()));
});

afterAll(() => {
  issuerServer.closeAllConnections();
  issuerServer.close();
});

async function start(oauth: Partial<HttpOptions['oauth']> = {}): Promise<Probe> {
  const probe = await startProbe({ publicUrl: AUDIENCE, oauth: { issuer, ...oauth } });
  open.push(probe);
  return probe;
}

interface TokenChanges {
  readonly claims?: JWTPayload;
  readonly without?: string;
  readonly key?: typeof signer.privateKey;
  readonly kid?: string;
  readonly typ?: string;
}

async function token({
  claims = {},
  without,
  key = signer.privateKey,
  kid = 'one',
  typ,
}: TokenChanges = {}): Promise<string> {
  const nowS = Math.floor(Date.now() / 1000);
  const payload: JWTPayload = { iss: issuer, aud: AUDIENCE, sub: 'agent', iat: nowS, exp: nowS + 60, ...claims };
  const kept = Object.fromEntries(Object.entries(payload).filter(([name]) => name !== without));
  return new SignJWT(kept).setProtectedHeader({ alg: 'ES256', kid, ...(typ !== undefined && { typ }) }).sign(key);
}

const call = ({ service }: Probe, bearer: string): Promise<TestResponse> =>
  post(service.url, undefined, { authorization: `Bearer ${bearer}` });

test('accepts a token from the issuer, discovering its keys through metadata and fetching them once', async () => {
  const probe = await start();
  for (const claims of [{}, { aud: ['other', AUDIENCE] }]) {
    expect((await call(probe, await token({ claims }))).status).toBe(200);
  }
  expect(requests).toEqual(['/.well-known/oauth-authorization-server', '/keys']);
});

test.each(['at+jwt', 'application/at+jwt', 'AT+JWT', 'JWT'])('a token of type %s is accepted', async (typ) => {
  expect((await call(await start(), await token({ typ }))).status).toBe(200);
});

const PAST_S = 1_700_000_000;

test.each<[string, () => Promise<string> | string]>([
  ['expired', () => token({ claims: { exp: PAST_S } })],
  ['without expiry', () => token({ without: 'exp' })],
  ['not valid yet', () => token({ claims: { nbf: PAST_S * 2 } })],
  ['from another issuer', () => token({ claims: { iss: 'https://evil.example' } })],
  ['without issuer', () => token({ without: 'iss' })],
  ['for another audience', () => token({ claims: { aud: 'https://other.example.com/mcp' } })],
  ['for an audience that has this audience as a prefix', () => token({ claims: { aud: `${AUDIENCE}/more` } })],
  ['without audience', () => token({ without: 'aud' })],
  ['of type logout+jwt', () => token({ typ: 'logout+jwt' })],
  ['of type dpop+jwt', () => token({ typ: 'dpop+jwt' })],
  ['whose type is a number', () => token({ typ: 5 as never })],
  ['whose type is a list', () => token({ typ: ['JWT'] as never })],
  ['signed with an untrusted key', () => token({ key: untrustedSigner.privateKey })],
  ['with an unknown key id', () => token({ kid: 'two' })],
  [
    'with a changed payload',
    async () => {
      const [header, , signature] = (await token()).split('.');
      return [
        header,
        btoa(JSON.stringify({ iss: issuer, aud: AUDIENCE, exp: PAST_S * 2 })).replace(/=/g, ''),
        signature,
      ].join('.');
    },
  ],
  [
    'without signature (alg none)',
    () => `${btoa('{"alg":"none"}').replace(/=/g, '')}.${btoa('{}').replace(/=/g, '')}.`,
  ],
  [
    'signed with the public key as a shared secret',
    async () => {
      const secret = new TextEncoder().encode(JSON.stringify(await exportJWK(signer.publicKey)));
      return new SignJWT({ iss: issuer, aud: AUDIENCE, exp: PAST_S * 2 })
        .setProtectedHeader({ alg: 'HS256' })
        .sign(secret);
    },
  ],
  ['that is not a JWT', () => 'opaque-token-of-some-length'],
])('rejects a token %s', async (_, make) => {
  const response = await call(await start(), await make());
  expect([response.status, response.data.code]).toEqual([401, 'http/unauthorized']);
  expect(response.headers.get('www-authenticate')).toBe(
    `Bearer error="invalid_token", resource_metadata="${METADATA_URL}"`,
  );
});

test('a request without a token gets a challenge that points to the issuer', async () => {
  const { service } = await start();
  const response = await post(service.url);
  expect(response.headers.get('www-authenticate')).toBe(`Bearer resource_metadata="${METADATA_URL}"`);
  for (const path of ['/.well-known/oauth-protected-resource', '/.well-known/oauth-protected-resource/mcp']) {
    const metadata = await readResponse(await fetch(new URL(path, service.url)));
    expect(JSON.parse(metadata.text)).toEqual({
      resource: AUDIENCE,
      authorization_servers: [issuer],
      bearer_methods_supported: ['header'],
      resource_name: 'quorate',
    });
  }
});

describe('the keys', () => {
  test('may be configured', async () => {
    documents.delete('/.well-known/oauth-authorization-server');
    expect((await call(await start({ jwksUrl: `${issuer}/keys` }), await token())).status).toBe(200);
    expect(requests).toEqual(['/keys']);
  });

  test('are found through OpenID Connect Discovery', async () => {
    documents.delete('/.well-known/oauth-authorization-server');
    documents.set('/.well-known/openid-configuration', { issuer, jwks_uri: `${issuer}/keys` });
    expect((await call(await start(), await token())).status).toBe(200);
  });

  test.each<[string, () => void]>([
    [
      'listed in the metadata of another issuer',
      () =>
        documents.set('/.well-known/oauth-authorization-server', {
          issuer: 'https://evil.example',
          jwks_uri: `${issuer}/keys`,
        }),
    ],
    [
      'served over plain HTTP from a remote host',
      () => documents.set('/.well-known/oauth-authorization-server', { issuer, jwks_uri: 'http://192.0.2.1/keys' }),
    ],
    ['that are missing', () => documents.delete('/keys')],
    ['that are not a key set', () => documents.set('/keys', '<html>')],
  ])('%s are not used, and the token cannot be checked', async (_, misconfigure) => {
    misconfigure();
    const probe = await start();
    const response = await call(probe, await token());
    expect([response.status, response.data.code, response.headers.get('retry-after')]).toEqual([
      503,
      'http/issuer_unreachable',
      '5',
    ]);
    // Once the keys are available again, verification succeeds without a restart.
    documents.set('/.well-known/oauth-authorization-server', { issuer, jwks_uri: `${issuer}/keys` });
    documents.set('/keys', { keys: [{ ...(await exportJWK(signer.publicKey)), kid: 'one', alg: 'ES256' }] });
    expect((await call(probe, await token())).status).toBe(200);
  });
});

test('a configured audience and a configured token work together with the issuer', async () => {
  const bearerToken = 'a-token-of-at-least-22-characters';
  const probe = await startProbe({ publicUrl: AUDIENCE, bearerToken, oauth: { issuer, audience: 'quorate' } });
  open.push(probe);
  expect((await call(probe, bearerToken)).status).toBe(200);
  expect((await call(probe, await token({ claims: { aud: 'quorate' } }))).status).toBe(200);
  expect((await call(probe, await token())).status).toBe(401);
});

test.each<[Partial<HttpOptions>, string, string]>([
  [{ oauth: { issuer: 'https://login.example.com' } }, 'input/missing', '--public-url'],
  [{ oauth: { issuer: 'http://login.example.com' }, publicUrl: AUDIENCE }, 'input/invalid', '--issuer'],
  [{ oauth: { issuer: 'login.example.com' }, publicUrl: AUDIENCE }, 'input/invalid', '--issuer'],
  [{ publicUrl: 'quorate.example.com' }, 'input/invalid', '--public-url'],
  [{ publicUrl: 'ftp://quorate.example.com/' }, 'input/invalid', '--public-url'],
])('rejects %j at startup', async (options, code, path) => {
  const failure = await startProbe(options).then(
    () => 'it started',
    (error: unknown) => (error instanceof FailureError ? error.failure : error),
  );
  expect(failure).toMatchObject({ code, path });
});
