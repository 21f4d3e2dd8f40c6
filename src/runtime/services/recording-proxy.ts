/** Listens on loopback, and passes the HTTP requests of a recorded client to a handler one at a time. */
import { isUtf8 } from 'node:buffer';
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo, Socket } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { fail } from '../../kernel/failure.ts';
import type { HttpRequest, RequestHandler, TestbedSpec } from '../../kernel/services/testbed.ts';
import { LOOPBACK } from './proxy/link.ts';
import { fixedPortOf, sharedOriginOf } from './shared-origin.ts';

const FRAMING_HEADER = /^(?:connection|keep-alive|content-length|transfer-encoding|set-cookie)$/;

export class RecordingProxy {
  private readonly spec: TestbedSpec;
  private readonly handle: RequestHandler;
  private readonly onConnection: (socket: Socket) => void;
  private readonly closing = new AbortController();
  private readonly sockets = new Set<Socket>();
  private queue = Promise.resolve();

  constructor(spec: TestbedSpec, handle: RequestHandler, onConnection: (socket: Socket) => void = () => {}) {
    this.spec = spec;
    this.handle = handle;
    this.onConnection = onConnection;
  }

  /** Returns the origin that leads to the service. The port 0 is any free one. */
  async listen(service: string | undefined, port = 0): Promise<string> {
    const server = createServer((request, response) => {
      const [fixedPort, shared] = [fixedPortOf(this.spec, service), sharedOriginOf(this.spec, service)];
      // A client that is slow to send its body must not block the others.
      void buffer(request).then(
        (body) => {
          this.queue = this.queue.then(() =>
            forward({ request, body, response, fixedPort, shared }, (each) => this.handle(each, service)),
          );
          this.queue.catch(() => response.destroy());
        },
        () => response.destroy(),
      );
    }).on('connection', (socket) => {
      this.sockets.add(socket.on('close', () => this.sockets.delete(socket)));
      this.onConnection(socket);
    });
    await once(server.listen({ port, host: LOOPBACK, signal: this.closing.signal }), 'listening').catch(
      (error: NodeJS.ErrnoException) => failToListen(port, error),
    );
    return `http://${LOOPBACK}:${(server.address() as AddressInfo).port}`;
  }

  /** Waits for the requests that have arrived. Rejects if the handler has thrown. */
  drain(): Promise<void> {
    return this.queue;
  }

  close(): void {
    this.closing.abort();
    for (const socket of this.sockets) socket.destroy();
  }
}

interface Received {
  readonly request: IncomingMessage;
  readonly body: Buffer;
  readonly response: ServerResponse;
  readonly fixedPort: number | undefined;
  readonly shared: URL | undefined;
}

/** The service sees its own origin in the request, and the client sees the proxy's in the response. */
async function forward(
  { request: incoming, body, response: outgoing, fixedPort, shared }: Received,
  handle: (request: HttpRequest) => ReturnType<RequestHandler>,
): Promise<void> {
  const { host = '' } = incoming.headers;
  const origin = new URL(
    `http://${/^(?:localhost|127\.0\.0\.1):\d+$/.test(host) ? host : `${LOOPBACK}:${incoming.socket.localPort}`}`,
  );
  const toService = (text: string): string => (shared ? relocate(text, [origin.port], shared) : text);
  const headers = Object.entries(incoming.headers).map(([name, value]) => [
    name,
    String(value).replace(origin.origin, '$$SERVICE_URL'),
  ]);
  const response = await handle({
    method: incoming.method ?? '',
    path: toService((incoming.url ?? '').replace(/^(?:\w+:\/\/[^/]*)?\/?/, '/')),
    headers: Object.fromEntries(headers),
    ...(isUtf8(body) ? { body: toService(body.toString()) } : { body: '', chunks: [body] }),
  });
  if (response === undefined) return void outgoing.destroy();
  // A link to the fixed port would lead the client to the user's real server.
  const ports = [response.replicaPort, fixedPort, shared?.port].flatMap((port) => port ?? []).map(String);
  const toClient = (text: string): string => relocate(text, ports, origin);
  for (const [name, value] of Object.entries(response.headers ?? {}))
    if (!FRAMING_HEADER.test(name)) outgoing.setHeader(name, toClient(value));
  outgoing
    .setHeader('set-cookie', response.cookies)
    .writeHead(response.status)
    .end(response.bytes ?? toClient(response.body));
}

/** Moves the URLs with a local host and one of the ports, also where JSON or a query string escapes them. */
function relocate(text: string, ports: readonly string[], { hostname, port }: URL): string {
  const url = `(//|\\\\/\\\\/|%2F%2F)(?:localhost|127\\.0\\.0\\.1|\\[::1\\])(:|%3A)(?:${ports.join('|') || '0'})(?!\\d)`;
  return text.replace(new RegExp(url, 'gi'), (_, slashes, colon) => `${slashes}${hostname}${colon}${port}`);
}

export function failToListen(port: number, { code }: NodeJS.ErrnoException): never {
  return fail('input/invalid', {
    message: `the recorder cannot listen on this port (${code})`,
    path: '--port',
    received: String(port),
    expected: 'a free port',
    nextStep: 'Stop the server that uses it, or omit --port.',
  });
}
