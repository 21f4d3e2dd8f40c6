/** Listens on loopback, and passes the HTTP requests of a recorded client to a handler one at a time. */
import { isUtf8 } from 'node:buffer';
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo, Socket } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { fail } from '../../kernel/failure.ts';
import type { HttpRequest, RequestHandler, TestbedSpec } from '../../kernel/testbed.ts';
import { LOOPBACK } from './proxy/link.ts';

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
      const fixedPort = fixedPortOf(this.spec, service);
      // A client that is slow to send its body must not block the others.
      void buffer(request).then(
        (body) => {
          this.queue = this.queue.then(() =>
            forward({ request, body, response, fixedPort }, (each) => this.handle(each, service)),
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

/** The HTTP port that is fixed in the source of the service. */
export function fixedPortOf(spec: TestbedSpec, service: string | undefined): number | undefined {
  return (service === undefined ? spec : spec.services?.[service])?.fixedPorts?.[0];
}

interface Received {
  readonly request: IncomingMessage;
  readonly body: Buffer;
  readonly response: ServerResponse;
  readonly fixedPort: number | undefined;
}

/** The service sees its own origin in the request, and the client sees the proxy's in the response. */
async function forward(
  { request: incoming, body, response: outgoing, fixedPort }: Received,
  handle: (request: HttpRequest) => ReturnType<RequestHandler>,
): Promise<void> {
  const { host = '' } = incoming.headers;
  const origin = `http://${/^(?:localhost|127\.0\.0\.1):\d+$/.test(host) ? host : `${LOOPBACK}:${incoming.socket.localPort}`}`;
  const headers = Object.entries(incoming.headers).map(([name, value]) => [
    name,
    String(value).replace(origin, '$$SERVICE_URL'),
  ]);
  const response = await handle({
    method: incoming.method ?? '',
    path: (incoming.url ?? '').replace(/^(?:\w+:\/\/[^/]*)?\/?/, '/'),
    headers: Object.fromEntries(headers),
    ...(isUtf8(body) ? { body: body.toString() } : { body: '', chunks: [body] }),
  });
  if (response === undefined) return void outgoing.destroy();
  // A link to the fixed port would lead the client to the user's real server.
  const ports = [response.origin?.replace(/.*:/, '') ?? [], fixedPort ?? []].flat();
  const own = new RegExp(`http://(?:localhost|127\\.0\\.0\\.1|\\[::1\\]):(?:${ports.join('|') || '0'})(?!\\d)`, 'g');
  const relocate = (text: string): string => text.replace(own, origin);
  for (const [name, value] of Object.entries(response.headers ?? {}))
    if (!FRAMING_HEADER.test(name)) outgoing.setHeader(name, relocate(value));
  outgoing
    .setHeader('set-cookie', response.cookies)
    .writeHead(response.status)
    .end(response.bytes ?? relocate(response.body));
}

function failToListen(port: number, { code }: NodeJS.ErrnoException): never {
  return fail('input/invalid', {
    message: `the recorder cannot listen on this port (${code})`,
    path: '--port',
    received: String(port),
    expected: 'a free port',
    nextStep: 'Stop the server that uses it, or omit --port.',
  });
}
