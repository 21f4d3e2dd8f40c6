/**
 * OAuth 2 protected resource metadata (RFC 9728), which names the issuer of access tokens for this server.
 *
 * It is served without authentication at `/.well-known/oauth-protected-resource`, with and without the endpoint path
 * (section 3.1).
 */
import { getOAuthProtectedResourceMetadataUrl } from '@modelcontextprotocol/server';

export const METADATA_PATH = '/.well-known/oauth-protected-resource';

export interface ResourceMetadata {
  /** Used in the `WWW-Authenticate` challenge. */
  readonly url: string;
  readonly document: string;
}

export function resourceMetadata(publicUrl: URL, issuer: string): ResourceMetadata {
  return {
    url: getOAuthProtectedResourceMetadataUrl(publicUrl),
    document: JSON.stringify({
      resource: publicUrl.href,
      authorization_servers: [issuer],
      bearer_methods_supported: ['header'],
      resource_name: 'quorate',
    }),
  };
}
