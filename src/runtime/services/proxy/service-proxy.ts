/** The HTTP proxy between one process and a service. It holds each call, even after its sender has closed the connection. */
import { type IncomingMessage, type Server, type ServerResponse, request as sendRequest } from 'node:http';
import type { Socket } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { invariant } from '../../../kernel/invariant.ts';
import type { Fate, OnReply, RoundTrip } from '../../../kernel/services/statement.ts';
import type { HttpRequest } from '../../../kernel/services/testbed.ts';
import type { Activity } from '../host/activity.ts';
import { BAD_GATEWAY, describeCall, replyOf, UNAVAILABLE } from '../stubs/held-call.ts';
import { createCallServer, decodeBody } from '../stubs/stub-server.ts';
import { isTlsHandshake } from './link.ts';

const HOP_BY_HOP = /^(?:connection|keep-alive|transfer-encoding|expect|upgrade|http2-settings)$/i;
const HTTP2_PREFACE = 'PRI * HTTP/2';

interface ServiceProxyOptions {
  readonly actor: string;
  readonly service: string;
  readonly activity: Activity;
  /** A call is in this set until its release. */
  readonly held: Set<RoundTrip>;
  readonly connectionOf: (socket: Socket) => number;
  readonly connect: (replica: string) => Socket;
}

interface Response {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>> | string[];
  /** The decoded body, for the report. */
  readonly body: string;
  readonly bytes?: Buffer;
}

export function createServiceProxy(options: ServiceProxyOptions): Server {
  const { actor, service, activity } = options;
  const refuse = (protocol: string): void =>
    activity.abort(
      'service/unsupported',
      `${actor} called ${service} over ${protocol}, and only plain HTTP/1.1 calls can be scheduled: switch this call to HTTP/1.1, or leave it untested by running ${service} under workers with its fixed port in external_ports.`,
    );
  const server = createCallServer(activity, (request, outgoing, bytes) => {
    if (request.headers.upgrade?.toLowerCase() === 'websocket') refuse('WebSocket');
    else holdCall(options, request, bytes, outgoing);
  });
  server.on('connection', (socket) => activity.watch(socket, actor));
  return server.on('clientError', ({ rawPacket }: Error & { rawPacket?: Buffer }, socket) => {
    if (rawPacket?.length) refuse(protocolOf(rawPacket));
    socket.destroy();
  });
}

function protocolOf(bytes: Buffer): string {
  if (bytes.includes(HTTP2_PREFACE)) return 'HTTP/2, as gRPC does';
  return isTlsHandshake(bytes) ? 'TLS' : 'an unknown protocol';
}

function holdCall(options: ServiceProxyOptions, request: HttpRequest, bytes: Buffer, outgoing: ServerResponse): void {
  const { actor, service, held } = options;
  const finish = (fate: Fate, onReply: OnReply, response: Response | undefined): void => {
    const hasEffect = fate !== 'error' && !call.isRead;
    onReply(response ? replyOf(response, hasEffect) : { ...replyOf(BAD_GATEWAY, hasEffect), text: 'connection error' });
    if (response === undefined || fate === 'lose-response') outgoing.destroy();
    else outgoing.writeHead(response.status, response.headers).end(response.bytes ?? response.body);
  };
  const call: RoundTrip = {
    // A service often has a table with its own name.
    ...describeCall(request, `the service ${service}`),
    actor,
    target: service,
    connection: options.connectionOf(outgoing.req.socket),
    release: (fate, onReply, _caller, callee) => {
      invariant(callee !== undefined, 'the scheduler chooses the replica');
      held.delete(call);
      if (fate === 'lose-request') outgoing.destroy();
      else if (fate === 'error') finish(fate, onReply, UNAVAILABLE);
      else
        void forward(outgoing.req, bytes, options.activity.watch(options.connect(callee), callee))
          .catch(() => undefined)
          .then((response) => finish(fate, onReply, fate === 'error-after-effect' ? BAD_GATEWAY : response));
    },
  };
  held.add(call);
}

/** Each call has its own connection, so none meets one that the callee has closed. */
async function forward(message: IncomingMessage, body: Buffer, socket: Socket): Promise<Response> {
  const headers = [...endToEndHeaders(message, body), 'Connection', 'close'];
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    sendRequest({ method: message.method, path: message.url, headers, createConnection: () => socket }, resolve)
      .on('error', reject)
      .end(body);
  });
  const bytes = await buffer(response);
  return {
    status: response.statusCode ?? 0,
    headers: endToEndHeaders(response, bytes),
    body: decodeBody(response, bytes),
    bytes,
  };
}

/** Keeps the case, order and repetitions of the headers, and replaces chunked encoding by a length. */
function endToEndHeaders({ rawHeaders, headers, method }: IncomingMessage, body: Buffer): string[] {
  const kept = rawHeaders.filter((_, index) => !HOP_BY_HOP.test(rawHeaders[index - (index % 2)] ?? ''));
  const needsLength =
    headers['content-length'] === undefined && (body.length > 0 || /^(?:POST|PUT|PATCH)$/.test(method ?? ''));
  return needsLength ? [...kept, 'Content-Length', String(body.length)] : kept;
}
