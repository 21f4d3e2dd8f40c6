/**
 * HTML pages for the user, in hosts that support MCP Apps (`io.modelcontextprotocol/ui`). Tools that render a page
 * reference the viewer, which the host displays next to the result, and the page reaches the viewer in the result's
 * `_meta`. Other hosts see none of this.
 */
import {
  type CallToolResult,
  CLIENT_CAPABILITIES_META_KEY,
  type ClientCapabilities,
  type Resource,
  type Server,
  type ServerContext,
  type Tool,
} from '@modelcontextprotocol/server';
import { PAGE_KEY } from '../../render/viewer/viewer-script.ts';
import type { ToolListing } from '../../runtime/registry/tool-registry.ts';
import type { CallOptions } from '../../runtime/threads/tool-executor.ts';
import { SESSION_HEADER } from './http/cancellations.ts';

const EXTENSION = 'io.modelcontextprotocol/ui';
const VIEWER_TYPE = 'text/html;profile=mcp-app';
/** Hosts store a conversation's results and forward them as a single message. */
const PAGE_LENGTH_MAX = 10_000_000;
const TOO_LARGE = '<p>The diagram is too large to display in a conversation. Try a shorter run.</p>';

export const VIEWER: Resource = {
  uri: 'ui://quorate/viewer',
  name: 'viewer',
  title: 'Diagrams',
  description: 'Displays the diagram that a tool rendered for the user.',
  mimeType: VIEWER_TYPE,
  _meta: { ui: { prefersBorder: true, availableDisplayModes: ['inline', 'fullscreen'] } },
};

/** Protocol 2026-07-28 sends the client's capabilities with every request; earlier ones only in `initialize`. */
export function showsPages(server: Server, { http, mcpReq }: ServerContext): boolean {
  const envelope: Readonly<Record<string, unknown>> = mcpReq.envelope ?? {};
  const perRequest = envelope[CLIENT_CAPABILITIES_META_KEY] as ClientCapabilities | undefined;
  if (perRequest !== undefined) return supportsPages(perRequest);
  const session = http?.req?.headers.get(SESSION_HEADER);
  return session?.endsWith(PAGES_SUFFIX) === true || supportsPages(server.getClientCapabilities());
}

/**
 * Over HTTP, a 2025 client sends its capabilities only once, and the server is stateless. Page support is therefore
 * encoded as this suffix of the session id, which such clients send with every request.
 */
const PAGES_SUFFIX = '-apps';

/** The suffix for the session id in the response to this `initialize` message. */
export function sessionSuffix(initialize: unknown): string {
  const { params } = initialize as { readonly params?: { readonly capabilities?: ClientCapabilities } };
  return supportsPages(params?.capabilities) ? PAGES_SUFFIX : '';
}

function supportsPages(capabilities: ClientCapabilities | undefined): boolean {
  const types = capabilities?.extensions?.[EXTENSION]?.mimeTypes;
  return Array.isArray(types) && types.includes(VIEWER_TYPE);
}

export function withViews(tools: readonly Tool[], { tools: registryTools }: ToolListing): Tool[] {
  const withPage = new Set(registryTools.filter(({ showsPage }) => showsPage === true).map(({ name }) => name));
  return tools.map((tool) =>
    withPage.has(tool.name) ? { ...tool, _meta: { ui: { resourceUri: VIEWER.uri } } } : tool,
  );
}

interface PageReceiver {
  readonly showPage: NonNullable<CallOptions['showPage']>;
  /** The fields to add to the result. */
  readonly meta: () => Pick<CallToolResult, '_meta'>;
}

export function pageReceiver(): PageReceiver {
  let page: string | undefined;
  return {
    showPage: (html) => {
      page = html;
    },
    meta: () => {
      if (page === undefined) return {};
      return { _meta: { [PAGE_KEY]: page.length > PAGE_LENGTH_MAX ? TOO_LARGE : page } };
    },
  };
}
