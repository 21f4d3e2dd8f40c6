/** An MCP client of the server behind the prefix. */
import { Client, type JSONRPCMessage, type Transport } from '@modelcontextprotocol/client';
import packageJson from '../../../package.json' with { type: 'json' };
import type { Failure, Result } from '../../kernel/failure.ts';
import { PAGE_KEY } from '../../render/viewer/viewer-script.ts';
import type { RunDescription, ToolResult } from '../../runtime/registry/define-tool.ts';
import type { CallOptions } from '../../runtime/threads/tool-executor.ts';
import { FAILURE_KEY, FORWARDED_KEY } from '../mcp/tool-requests.ts';
import { linuxPath } from './paths.ts';
import { type Channel, HEARTBEAT_MS, type PoolOptions } from './protocol.ts';
import { REPLY_TIMEOUT_MS, Session } from './session.ts';
import type { Target } from './target.ts';

/** The remote pool enforces the time limit of a call, and the heartbeat detects a dead connection. */
const NO_TIMEOUT_MS = 2 ** 31 - 1;

export class RemoteServer {
  private readonly client = new Client({ name: 'quorate', version: packageJson.version });
  private readonly session: Session;

  static async open(target: Target, folder: string, options: PoolOptions, signal: AbortSignal): Promise<RemoteServer> {
    const fileRoots = (options.fileRoots ?? []).map((root) => linuxPath(root, target.mount));
    const session = await Session.open(target, folder, { pool: { ...options, fileRoots } }, signal);
    const server = new RemoteServer(session);
    await server.client.connect(transportOf(session), { timeout: REPLY_TIMEOUT_MS }).catch(() => session.fail('start'));
    return server;
  }

  private constructor(session: Session) {
    this.session = session;
  }

  get isConnected(): boolean {
    return this.client.transport !== undefined;
  }

  async call(
    name: string,
    args: object,
    { client, credential, signal, progress, showPage }: CallOptions,
  ): Promise<Result<ToolResult>> {
    const heartbeat = setInterval(() => {
      this.client.ping({ timeout: REPLY_TIMEOUT_MS }).catch(() => this.isConnected && this.session.timeOut());
    }, HEARTBEAT_MS);
    const params = {
      name,
      arguments: { ...args },
      _meta: { [FORWARDED_KEY]: { client, credential, showsPages: showPage !== undefined } },
    };
    try {
      const { structuredContent, _meta: meta = {} } = await this.client.request(
        { method: 'tools/call', params },
        {
          timeout: NO_TIMEOUT_MS,
          onprogress: ({ progress: done, total = 0, message = '' }) => progress?.(done, total, message),
          ...(signal && { signal }),
        },
      );
      if (PAGE_KEY in meta) showPage?.(meta[PAGE_KEY] as string);
      if (FAILURE_KEY in meta) return { ok: false, failure: meta[FAILURE_KEY] as Failure };
      return { ok: true, value: structuredContent as ToolResult };
    } catch (error) {
      if (this.isConnected) throw error;
      return await this.session.fail('lost');
    } finally {
      clearInterval(heartbeat);
    }
  }

  async describeRun(id: string): Promise<RunDescription> {
    const { contents } = await this.client.readResource({ uri: `quorate://runs/${id}` }, { timeout: REPLY_TIMEOUT_MS });
    return JSON.parse((contents[0] as { readonly text: string }).text);
  }

  close(): Promise<void> {
    return this.session.close();
  }
}

/** The SDK's stdio transport starts its own process, which leaves no room for the handshake. */
function transportOf(session: Session): Transport {
  const { send, messages } = session.channel as unknown as Channel<JSONRPCMessage>;
  const receive = async (): Promise<void> => {
    for await (const message of messages) transport.onmessage?.(message);
    transport.onclose?.();
  };
  const transport: Transport = {
    start: async () => void receive(),
    send: async (message) => send(message),
    close: () => session.close(),
  };
  return transport;
}
