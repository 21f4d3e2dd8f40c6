/** The listening sockets of a testbed. Each actor has its own port per store and stub, so the port identifies the sender. */
import { once } from 'node:events';
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import type { RoundTrip } from '../../../kernel/services/statement.ts';
import type { UnheldError } from '../../../kernel/services/testbed.ts';
import type { Activity } from '../host/activity.ts';
import type { StubEndpoint } from '../stubs/held-call.ts';
import type { Stub } from '../stubs/stub.ts';
import { StubLog } from '../stubs/stub-log.ts';
import { createStubServer } from '../stubs/stub-server.ts';
import { isTlsHandshake, Link, LOOPBACK } from './link.ts';
import { Outages } from './outages.ts';
import type { CreateProtocol, StandbyFilter } from './protocol.ts';
import { createServiceProxy } from './service-proxy.ts';

export class Proxies {
  readonly links = new Set<Link>();
  readonly stubLog: StubLog;
  readonly errors: UnheldError[] = [];
  readonly ports = new Set<number>();
  readonly outages: Outages;
  demandsTls = false;
  private connections = 0;
  private readonly connectionIds = new WeakMap<object, number>();
  private readonly servers: Server[] = [];
  private readonly stubCalls = new Set<RoundTrip>();
  private readonly activity: Activity;

  constructor(activity: Activity, wallMs: () => number) {
    this.stubLog = new StubLog(wallMs);
    this.activity = activity;
    this.outages = new Outages(activity);
  }

  /** Returns the port. */
  openProxy(
    actor: string,
    target: string,
    port: number,
    createProtocol: CreateProtocol,
    wrapServer?: Link['options']['wrapServer'],
    createReplica?: () => StandbyFilter,
  ): Promise<number> {
    const accept = (client: Socket): void => {
      const onClose = (wantedTls: boolean): void => {
        this.links.delete(link);
        this.demandsTls ||= wantedTls;
      };
      const link = new Link(client, {
        actor,
        target,
        connection: this.connectionOf(client),
        port,
        protocol: createProtocol({ actor, port: client.localPort ?? 0 }),
        wrapServer,
        replica: createReplica?.(),
        activity: this.activity,
        hasWaiters: () => [...this.links].some((each) => each.options.target === target && each.unanswered),
        onError: (error) => this.errors.push(error),
        onClose,
      });
      this.links.add(link);
    };
    return this.listen(
      createServer((client) => this.outages.admit(actor, target, this.activity.watch(client, actor), accept)),
    );
  }

  /** Returns the port. */
  openStub(actor: string, stub: Stub): Promise<number> {
    const server = createStubServer(this.stubEndpoint(actor, stub));
    server.on('connection', (socket) =>
      this.activity.watch(socket, actor).once('data', (bytes: Buffer) => {
        this.demandsTls ||= isTlsHandshake(bytes);
      }),
    );
    return this.listen(server);
  }

  /** Returns the port. */
  openService(actor: string, service: string, connect: (replica: string) => Socket): Promise<number> {
    const { activity, stubCalls: held } = this;
    return this.listen(
      createServiceProxy({
        actor,
        service,
        activity,
        held,
        connect,
        connectionOf: (socket) => this.connectionOf(socket),
      }),
    );
  }

  stubEndpoint(actor: string, stub: Stub): StubEndpoint {
    return {
      actor,
      stub: stub.name,
      isStripe: stub.options.type === 'stripe',
      activity: this.activity,
      held: this.stubCalls,
      connectionOf: (socket) => this.connectionOf(socket),
      answer: (...call) => stub.answer(...call),
    };
  }

  held(): RoundTrip[] {
    return [...[...this.links].flatMap((link) => link.held()), ...this.stubCalls];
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

  /** Sends the heartbeats and ends the stalled connection attempts. Returns whether that woke an actor. */
  async onClockAdvance(suspended: readonly string[]): Promise<boolean> {
    const woken = [...this.links].filter((link) => !suspended.includes(link.options.actor) && link.sendHeartbeat());
    if (!this.outages.onClockAdvance() && woken.length === 0) return false;
    await this.activity.idle();
    return true;
  }

  close(): void {
    for (const server of this.servers) server.close();
  }

  private connectionOf(socket: object): number {
    const id = this.connectionIds.get(socket) ?? ++this.connections;
    this.connectionIds.set(socket, id);
    return id;
  }

  async listen(server: Server): Promise<number> {
    this.activity.throwIfClosed();
    await once(server.listen(0, LOOPBACK), 'listening');
    this.servers.push(server);
    const { port } = server.address() as AddressInfo;
    this.ports.add(port);
    return port;
  }
}
