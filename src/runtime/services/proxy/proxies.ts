/** The listening sockets of a testbed. Each actor has its own port per store and stub, so the port identifies the sender. */
import { once } from 'node:events';
import { createServer as createHttpServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import type { HttpRequest, RoundTrip, StubSpec } from '../../../kernel/testbed.ts';
import type { Activity } from '../host/activity.ts';
import { StubLog, type StubResponse } from '../stubs/stub-log.ts';
import { isTlsHandshake, Link, LOOPBACK, type Protocol } from './link.ts';
import { Outages } from './outages.ts';

const UNAVAILABLE: StubResponse = {
  status: 503,
  headers: { 'content-type': 'application/json' },
  body: '{"error":"injected by quorate"}',
};

export class Proxies {
  readonly links = new Set<Link>();
  readonly stubLog = new StubLog();
  readonly ports = new Set<number>();
  readonly outages = new Outages();
  demandsTls = false;
  private connections = 0;
  private readonly servers: Server[] = [];
  private readonly stubCalls = new Set<RoundTrip>();
  private readonly activity: Activity;

  constructor(activity: Activity) {
    this.activity = activity;
  }

  /** Returns the port. */
  openProxy(actor: string, target: string, port: number, createProtocol: () => Protocol): Promise<number> {
    const accept = (client: Socket): void => {
      const onClose = (wantedTls: boolean): void => {
        this.links.delete(link);
        this.demandsTls ||= wantedTls;
      };
      const link = new Link(client, {
        actor,
        target,
        connection: ++this.connections,
        port,
        protocol: createProtocol(),
        activity: this.activity,
        onClose,
      });
      this.links.add(link);
    };
    return this.listen(
      createServer((client) => this.outages.admit(actor, target, this.activity.watch(client, actor), accept)),
    );
  }

  /** Returns the port. The server has no timeouts, because they would run in real time. */
  openStub(actor: string, stub: string, spec: StubSpec): Promise<number> {
    const { incomplete } = this.activity;
    const server = createHttpServer(
      { keepAliveTimeout: 0, requestTimeout: 0, headersTimeout: 0 },
      (message, response) => {
        const chunks: Buffer[] = [];
        incomplete.add(message);
        message.on('data', (chunk: Buffer) => chunks.push(chunk));
        message.on('close', () => incomplete.delete(message));
        message.on('end', () => this.holdCall(actor, stub, spec, requestOf(message, chunks), response));
      },
    );
    server.on('connection', (socket) =>
      this.activity.watch(socket, actor).once('data', (bytes: Buffer) => {
        this.demandsTls ||= isTlsHandshake(bytes);
      }),
    );
    return this.listen(server);
  }

  held(): RoundTrip[] {
    return [...[...this.links].flatMap((link) => link.held() ?? []), ...this.stubCalls];
  }

  /** Closes the actor's connections, and drops its held requests. */
  disconnect(actor: string): void {
    for (const link of this.links) if (link.options.actor === actor) link.cut(false);
    for (const call of this.stubCalls) if (call.actor === actor) this.stubCalls.delete(call);
  }

  setAvailable(target: string, isAvailable: boolean): void {
    if (isAvailable) this.outages.end(target);
    else {
      this.outages.begin(target);
      for (const link of this.links) if (link.options.target === target) link.cut(false);
    }
  }

  close(): void {
    for (const server of this.servers) server.close();
  }

  private holdCall(actor: string, stub: string, spec: StubSpec, request: HttpRequest, response: ServerResponse): void {
    const { method, path, headers, body } = request;
    const key = headers['idempotency-key'];
    const call: RoundTrip = {
      actor,
      target: stub,
      connection: ++this.connections,
      template: `${method} ${path.replace(/\?.*/, '')}`,
      text: [method, path, key && `(key ${key})`, body].filter(Boolean).join(' '),
      isRead: method === 'GET',
      isStubCall: true,
      canFail: true,
      release: (fate, onReply) => {
        this.stubCalls.delete(call);
        if (fate === 'lose-request') return void response.destroy();
        const answer = fate === 'error' ? UNAVAILABLE : this.stubLog.answer(stub, spec, actor, request);
        onReply({
          text: `${answer.status} ${answer.body}`,
          isTransient: false,
          isError: answer.status >= 400,
          isDeadlock: false,
          hasEffect: fate !== 'error',
          isInTransaction: false,
        });
        if (fate === 'lose-response') return void response.destroy();
        response.statusCode = answer.status;
        for (const [name, value] of Object.entries(answer.headers)) response.setHeader(name, value);
        response.end(answer.body);
      },
    };
    this.stubCalls.add(call);
  }

  private async listen(server: Server): Promise<number> {
    this.activity.throwIfClosed();
    await once(server.listen(0, LOOPBACK), 'listening');
    this.servers.push(server);
    const { port } = server.address() as AddressInfo;
    this.ports.add(port);
    return port;
  }
}

function requestOf({ method = '', url = '', headers }: IncomingMessage, chunks: readonly Buffer[]): HttpRequest {
  return {
    method,
    path: url,
    headers: Object.fromEntries(Object.entries(headers).map(([name, value]) => [name, String(value)])),
    body: Buffer.concat(chunks).toString(),
  };
}
