/** An HTTP server on loopback that stands in for a store, or stands before one and injects faults. */
import { createServer, type IncomingMessage, type ServerResponse, type IncomingHttpHeaders } from 'node:http';
import type { AddressInfo } from 'node:net';
import { Agent, request } from 'undici';

export interface SeenRequest {
  readonly method: string;
  readonly url: URL;
  readonly headers: IncomingHttpHeaders;
  readonly body: string;
}

export interface TestReply {
  readonly status?: number;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
}

export type Handler = (request: SeenRequest) => TestReply | Promise<TestReply>;

export interface TestServer extends AsyncDisposable {
  readonly url: string;
  readonly requests: readonly (SeenRequest & { readonly atMs: number })[];
  readonly mostInFlight: () => number;
  readonly connections: () => Promise<number>;
}

export async function startTestServer(handle: Handler): Promise<TestServer> {
  const requests: TestServer['requests'][number][] = [];
  let [inFlight, most] = [0, 0];
  const serve = async (incoming: IncomingMessage, response: ServerResponse): Promise<void> => {
    most = Math.max(most, ++inFlight);
    const { method = '', url = '', headers } = incoming;
    const body = Buffer.concat(await incoming.toArray().catch(() => [])).toString();
    const seen = { method, url: new URL(url, 'http://store'), headers, body, atMs: performance.now() };
    requests.push(seen);
    const reply = await handle(seen);
    inFlight--;
    response.writeHead(reply.status ?? 200, reply.headers).end(reply.body);
  };
  const server = createServer((incoming, response) => void serve(incoming, response));
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    requests,
    mostInFlight: () => most,
    connections: () => new Promise((resolve) => server.getConnections((_, count) => resolve(count))),
    [Symbol.asyncDispose]: async () => {
      server.closeAllConnections();
      await server[Symbol.asyncDispose]();
    },
  };
}

export function forwardTo(origin: string, ca?: string): Handler {
  const dispatcher = new Agent({ connect: { ca }, keepAliveMaxTimeout: 1000 });
  return async ({ method, url, headers: all, body }) => {
    const headers = { ...all, host: undefined, connection: undefined, 'accept-encoding': undefined };
    const reply = await request(origin + url.pathname + url.search, { method, headers, body: body || null, dispatcher });
    return { status: reply.statusCode, body: await reply.body.text() };
  };
}

export const NEVER: Promise<TestReply> = new Promise(() => {});

/** From the request that `isHit` selects for the `count`th time on, each selected request gets the fault. */
export function withFault(
  handle: Handler,
  fault: TestReply | Promise<TestReply>,
  { isHit = () => true, count = 1, times = Infinity }: { isHit?: (request: SeenRequest) => boolean; count?: number; times?: number } = {},
): Handler {
  let hits = 0;
  return (seen) => (isHit(seen) && ++hits >= count && hits < count + times ? fault : handle(seen));
}
