/**
 * The MCP server factory. Both transports use it to create one instance per connection (per request over HTTP). It
 * serves both protocol generations: 2026-07-28 and the earlier handshake-based versions.
 *
 * It uses the SDK's low-level server. The high-level server would validate arguments and results with its own messages;
 * here the registry validates them, so that every caller gets the same messages.
 */
import { type McpServerFactory, Server } from '@modelcontextprotocol/server';
import { invariant } from '../../kernel/invariant.ts';
import { serveCompletions } from './completions.ts';
import { servePrompts } from './prompt-requests.ts';
import { createResourceCatalog } from './resource-catalog.ts';
import { serveResources } from './resource-requests.ts';
import { INSTRUCTIONS_LENGTH_MAX, type ServerDependencies } from './server-dependencies.ts';
import { describeTools, serveTools } from './tool-requests.ts';

/** Lists change only with the version, and are the same for every client. */
const LIST_CACHE = { ttlMs: 5 * 60 * 1000, cacheScope: 'public' } as const;
/** The tool and resource lists vary by host, because they mention the viewer only to hosts that support it. */
const HOST_LIST_CACHE = { ...LIST_CACHE, cacheScope: 'private' } as const;

export function createServerFactory(dependencies: ServerDependencies): McpServerFactory {
  const { registry, instructions, version, logger } = dependencies;
  invariant(instructions.length <= INSTRUCTIONS_LENGTH_MAX, 'instructions are short enough to be shown in full');
  // Created once, since an instance lives for only one request over HTTP.
  const listedTools = describeTools(registry);
  const catalog = createResourceCatalog(dependencies);

  return () => {
    const server = new Server(
      { name: 'quorate', title: 'quorate', version },
      {
        instructions,
        capabilities: { tools: {}, prompts: {}, resources: {}, completions: {} },
        cacheHints: {
          'tools/list': HOST_LIST_CACHE,
          'prompts/list': LIST_CACHE,
          'resources/list': HOST_LIST_CACHE,
          'resources/templates/list': LIST_CACHE,
          'server/discover': LIST_CACHE,
        },
      },
    );
    server.onerror = (error) => logger.warn({ error: error.message.slice(0, 500) }, 'protocol error');
    serveTools(server, listedTools, dependencies);
    servePrompts(server, dependencies.prompts);
    serveResources(server, catalog);
    serveCompletions(server, dependencies.prompts, catalog);
    return server;
  };
}
