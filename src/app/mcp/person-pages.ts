/**
 * Pages for the person, in hosts that announce MCP Apps (`io.modelcontextprotocol/ui`): the tools that draw one name the
 * viewer, which the host shows beside the answer, and the page goes to the viewer in the `_meta` of the result. All other
 * hosts see nothing of this.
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
import type { ToolRegistry } from '../../runtime/registry/tool-registry.ts';
import type { CallOptions } from '../../runtime/runs/tool-executor.ts';
import { SESSION_HEADER } from './http/cancellations.ts';

const EXTENSION = 'io.modelcontextprotocol/ui';
const VIEWER_TYPE = 'text/html;profile=mcp-app';
/** Hosts keep the results of a conversation, and pass them on as one message. */
const PAGE_LENGTH_MAX = 10_000_000;
const TOO_LARGE = '<p>The picture is too large for a conversation. A shorter run has a smaller one.</p>';

export const VIEWER: Resource = {
  uri: 'ui://quorate/viewer',
  name: 'viewer',
  title: 'Pictures',
  description: 'Shows what a tool drew, for the person.',
  mimeType: VIEWER_TYPE,
  _meta: { ui: { prefersBorder: true, availableDisplayModes: ['inline', 'fullscreen'] } },
};

/** Protocol 2026-07-28 sends the client's capabilities with every request; earlier ones only in `initialize`. */
export function showsPages(server: Server, { http, mcpReq }: ServerContext): boolean {
  const envelope: Readonly<Record<string, unknown>> = mcpReq.envelope ?? {};
  const perRequest = envelope[CLIENT_CAPABILITIES_META_KEY] as ClientCapabilities | undefined;
  if (perRequest !== undefined) return announcesPages(perRequest);
  const session = http?.req?.headers.get(SESSION_HEADER);
  return session?.endsWith(PAGES_MARK) === true || announcesPages(server.getClientCapabilities());
}

/**
 * Over HTTP a client of the 2025 protocols says only once what it can show, and the server keeps nothing between
 * requests: the session id, which such clients repeat, ends in this.
 */
const PAGES_MARK = '-apps';

/** What to append to the session id that answers this message. */
export function sessionMark(initialize: unknown): string {
  const { params } = initialize as { readonly params?: { readonly capabilities?: ClientCapabilities } };
  return announcesPages(params?.capabilities) ? PAGES_MARK : '';
}

function announcesPages(capabilities: ClientCapabilities | undefined): boolean {
  const types = capabilities?.extensions?.[EXTENSION]?.mimeTypes;
  return Array.isArray(types) && types.includes(VIEWER_TYPE);
}

export function withViews(tools: readonly Tool[], { tools: all }: ToolRegistry): Tool[] {
  const drawing = new Set(all.filter(({ showsPage }) => showsPage === true).map(({ name }) => name));
  return tools.map((tool) => (drawing.has(tool.name) ? { ...tool, _meta: { ui: { resourceUri: VIEWER.uri } } } : tool));
}

interface PageReceiver {
  readonly showPage: NonNullable<CallOptions['showPage']>;
  /** What to add to the result. */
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
