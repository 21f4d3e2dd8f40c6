/**
 * Handles `tools/list` and `tools/call`.
 *
 * A result is returned as structured content, and repeated as text for hosts that ignore structured content. A failure
 * is returned as text with `isError`, which hosts display. Only an unknown tool is a protocol error.
 */

import { createHash } from 'node:crypto';
import { performance } from 'node:perf_hooks';
import {
  type CallToolResult,
  CLIENT_INFO_META_KEY,
  ProtocolError,
  ProtocolErrorCode,
  type Server,
  type ServerContext,
  type Tool,
} from '@modelcontextprotocol/server';
import { attempt, renderFailure } from '../../kernel/failure.ts';
import { renderOutcome } from '../../runtime/registry/call-tool.ts';
import { describeTool } from '../../runtime/registry/define-tool.ts';
import { listedInputOf } from '../../runtime/registry/tool-groups.ts';
import type { ListedTool, ToolListing } from '../../runtime/registry/tool-registry.ts';
import type { CallOptions } from '../../runtime/threads/tool-executor.ts';
import { requestClientRoots } from './client-roots.ts';
import { SESSION_HEADER } from './http/cancellations.ts';
import { pageReceiver, showsPages, withViews } from './mcp-apps.ts';
import type { ServerDependencies, ServerLogger } from './server-dependencies.ts';

/** These headers carry the sender of an HTTP request. The server overwrites them, so clients cannot spoof them. */
export const CLIENT_HEADER = 'x-quorate-client';
export const CREDENTIAL_HEADER = 'x-quorate-credential';

/** Keys of `_meta`. A quorate that forwards a call describes its own client, and receives a failure as data. */
export const FORWARDED_KEY = 'quorate/forwarded';
export const FAILURE_KEY = 'quorate/failure';

interface Forwarded {
  readonly showsPages?: boolean;
  readonly client?: string;
  readonly credential?: string;
}

/** The `tools/list` entries, in registry order. */
export function describeTools(registry: ToolListing): Tool[] {
  return registry.tools.map((tool: ListedTool) => ({
    name: tool.name,
    title: tool.title,
    description: describeTool(tool),
    inputSchema: { ...listedInputOf(tool) } as Tool['inputSchema'],
    // The list has a token budget, so the schema of each format is in the resource `quorate://schemas/{tool}`.
    outputSchema: { type: 'object' },
    annotations: { ...tool.annotations },
  }));
}

export function serveTools(
  server: Server,
  tools: Tool[],
  { registry, executor, logger, usesClientRoots }: ServerDependencies,
): void {
  server.setRequestHandler('tools/list', (_, context) => ({
    tools: showsPages(server, context) ? withViews(tools, registry) : tools,
  }));
  server.setRequestHandler('tools/call', async ({ params }, context): Promise<CallToolResult> => {
    const tool = attempt(() => registry.find(params.name));
    if (!tool.ok) throw new ProtocolError(ProtocolErrorCode.InvalidParams, renderFailure(tool.failure));
    const startMs = performance.now();
    const forwarded = context.mcpReq._meta?.[FORWARDED_KEY] as Forwarded | undefined;
    const { client = '', credential = '' } = httpSenderOf(context) ?? forwarded ?? {};
    const wantsPage = forwarded?.showsPages ?? showsPages(server, context);
    const view = tool.value.showsPage === true && wantsPage ? pageReceiver() : undefined;
    const { signal } = context.mcpReq;
    const options = { client, credential, signal, ...progressOf(context, logger), showPage: view?.showPage };
    const roots = usesClientRoots === true && { fileRoots: await requestClientRoots(server, logger) };
    const outcome = await executor.call(params.name, params.arguments ?? {}, { ...options, ...roots });
    const code = outcome.ok ? 'ok' : outcome.failure.code;
    logger.info({ tool: params.name, outcome: code, ms: Math.round(performance.now() - startMs) }, 'tool call');
    // The caller sees a notice in the result, but only the operator can fix the store.
    if (outcome.storeFailure !== undefined)
      logger.warn(
        { tool: params.name, notice: renderFailure(outcome.storeFailure).slice(0, 500) },
        'details not stored',
      );
    const content: CallToolResult['content'] = [{ type: 'text', text: renderOutcome(outcome) }];
    if (!outcome.ok) return { content, isError: true, ...(forwarded && { _meta: { [FAILURE_KEY]: outcome.failure } }) };
    return { content, structuredContent: { ...outcome.value }, ...view?.meta() };
  });
}

/** Protocol 2026-07-28 has no sessions, so the credential and the name of a client also count for fair scheduling. */
function httpSenderOf({ http, mcpReq }: ServerContext): Required<Pick<Forwarded, 'client' | 'credential'>> | undefined {
  const headers = http?.req?.headers;
  if (headers === undefined) return undefined;
  const credential = headers.get(CREDENTIAL_HEADER) ?? '';
  const envelope: Readonly<Record<string, unknown>> = mcpReq.envelope ?? {};
  const name = headers.has(SESSION_HEADER) ? undefined : envelope[CLIENT_INFO_META_KEY];
  const client = JSON.stringify([headers.get(CLIENT_HEADER), credential, name]);
  return { client: createHash('sha256').update(client).digest('base64'), credential };
}

/**
 * Sends progress notifications if the client requested them. The protocol requires progress to increase with each
 * notification.
 */
function progressOf({ mcpReq }: ServerContext, logger: ServerLogger): Pick<CallOptions, 'progress'> {
  const progressToken = mcpReq._meta?.progressToken;
  if (progressToken === undefined) return {};
  let reported = Number.NEGATIVE_INFINITY;
  return {
    progress: (progress, total, message) => {
      if (progress <= reported) return;
      reported = progress;
      mcpReq
        .notify({ method: 'notifications/progress', params: { progressToken, progress, total, message } })
        .catch((error) => logger.debug({ error: String(error) }, 'progress was not delivered'));
    },
  };
}
