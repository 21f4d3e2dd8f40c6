/** One proxied connection from an actor to a store. It holds each statement, and forwards the rest of the protocol. */
import { connect, type Socket } from 'node:net';
import type { Fate, OnReply, RoundTrip, Statement } from '../../../kernel/testbed.ts';
import type { Activity } from '../host/activity.ts';

export const LOOPBACK = '127.0.0.1';
const TLS_HANDSHAKE = Buffer.of(0x16, 0x03);

export interface Request {
  readonly bytes: Buffer;
  /** The number of replies that end it. */
  readonly replies: number;
  /** Absent if the request cannot affect other actors, and is forwarded at once. */
  readonly statement?: Statement | undefined;
  /** The request blocks without a timeout, so its sender does not expect an empty reply. */
  readonly waitsForever?: boolean;
}

export interface ServerMessage {
  readonly length: number;
  /** A summary, present if the message ends a reply. */
  readonly reply?: string | undefined;
  /** The message must reach the client even if the reply is lost. */
  readonly isPrompt?: boolean;
  readonly isEmpty?: boolean;
}

/** The state of a wire protocol on one connection. The readers return undefined until they have enough bytes. */
export interface Protocol {
  readRequest(bytes: Buffer): Request | undefined;
  readMessage(bytes: Buffer): ServerMessage | undefined;
  /** Joins the first queued requests into one round trip. */
  batch?(queue: readonly Request[]): { readonly request: Request; readonly count: number };
  /** Returns a request that makes the server answer with a transient error. */
  failing(request: Request): Buffer;
  /** The server process of the connection. */
  readonly backend?: number | undefined;
  readonly isInTransaction?: boolean;
  readonly hasTableLocks?: boolean;
  /** The client asked for TLS, and has not continued without it. */
  readonly wantsTls?: boolean;
}

interface Forwarded {
  readonly request: Request;
  readonly replies: string[];
  readonly isLost?: boolean;
  readonly onReply?: OnReply;
}

interface LinkOptions {
  readonly actor: string;
  readonly target: string;
  readonly connection: number;
  readonly port: number;
  readonly protocol: Protocol;
  readonly activity: Activity;
  readonly onClose: (wantedTls: boolean) => void;
}

export function isTlsHandshake(bytes: Buffer): boolean {
  return bytes.subarray(0, TLS_HANDSHAKE.length).equals(TLS_HANDSHAKE);
}

export class Link {
  readonly options: LinkOptions;
  private readonly client: Socket;
  private readonly server: Socket;
  private fromClient: Buffer = Buffer.alloc(0);
  private fromServer: Buffer = Buffer.alloc(0);
  private readonly queue: Request[] = [];
  private readonly forwarded: Forwarded[] = [];
  private head: RoundTrip | undefined;

  constructor(client: Socket, options: LinkOptions) {
    const { activity, port, target } = options;
    this.options = options;
    this.client = client;
    this.server = activity.watch(connect(port, LOOPBACK), target);
    client.on('data', (bytes: Buffer) => this.onClientData(bytes));
    client.on('close', () => {
      activity.incomplete.delete(this);
      this.forwardUnheld();
    });
    this.server.on('data', (bytes: Buffer) => this.onServerData(bytes));
    this.server.on('close', () => this.cut());
  }

  /** The request that the server has not answered. */
  get unanswered(): Request | undefined {
    return this.forwarded[0]?.request;
  }

  held(): RoundTrip | undefined {
    const [first] = this.queue;
    if (first === undefined || this.forwarded.length > 0) return undefined;
    if (this.head !== undefined) return this.head;
    const { actor, target, connection, protocol } = this.options;
    const { request, count } = protocol.batch?.(this.queue) ?? { request: first, count: 1 };
    const release: RoundTrip['release'] = (fate, onReply) => {
      this.head = undefined;
      this.queue.splice(0, count);
      this.release(request, fate, onReply);
    };
    this.head = request.statement && { ...request.statement, actor, target, connection, release };
    return this.head;
  }

  cut(wantedTls = this.options.protocol.wantsTls === true): void {
    this.client.destroy();
    this.server.destroy();
    this.options.onClose(wantedTls);
  }

  private release(request: Request, fate: Fate, onReply: OnReply): void {
    if (fate === 'lose-request') {
      this.cut();
      return;
    }
    const sent = fate === 'error' ? { bytes: this.options.protocol.failing(request), replies: 1 } : request;
    this.forward({ request: sent, replies: [], isLost: fate === 'lose-response', onReply });
    this.forwardUnheld();
  }

  private forward(entry: Forwarded): void {
    this.server.write(entry.request.bytes);
    if (entry.request.replies > 0) this.forwarded.push(entry);
  }

  /** A request that was sent before the client closed its connection still reaches the server. */
  private forwardUnheld(): void {
    for (let [request] = this.queue; request !== undefined && request.statement === undefined; [request] = this.queue) {
      this.queue.shift();
      this.forward({ request, replies: [] });
    }
    if (this.client.destroyed && this.queue.length === 0) this.server.end();
  }

  private onClientData(bytes: Buffer): void {
    const { protocol, activity } = this.options;
    if (this.client.bytesRead === bytes.length && isTlsHandshake(bytes)) {
      this.cut(true);
      return;
    }
    this.fromClient = Buffer.concat([this.fromClient, bytes]);
    for (
      let request = protocol.readRequest(this.fromClient);
      request;
      request = protocol.readRequest(this.fromClient)
    ) {
      this.queue.push(request);
      this.fromClient = this.fromClient.subarray(request.bytes.length);
    }
    if (this.fromClient.length > 0) activity.incomplete.add(this);
    else activity.incomplete.delete(this);
    this.forwardUnheld();
  }

  private onServerData(bytes: Buffer): void {
    const { protocol } = this.options;
    this.fromServer = Buffer.concat([this.fromServer, bytes]);
    this.client.cork();
    for (
      let message = protocol.readMessage(this.fromServer);
      message;
      message = protocol.readMessage(this.fromServer)
    ) {
      if (this.receive(message) && this.client.writable) this.client.write(this.fromServer.subarray(0, message.length));
      this.fromServer = this.fromServer.subarray(message.length);
    }
    this.client.uncork();
  }

  /** Returns whether the client gets the message. */
  private receive({ reply, isPrompt, isEmpty }: ServerMessage): boolean {
    const [entry] = this.forwarded;
    if (entry === undefined || isPrompt) return true;
    if (reply !== undefined) entry.replies.push(reply);
    if (entry.replies.length < entry.request.replies) return !entry.isLost;
    this.forwarded.shift();
    if (isEmpty && entry.request.waitsForever) {
      // quorate unblocked the request between two schedules.
      this.queue.unshift(entry.request);
      return false;
    }
    const { canFail, isRead } = entry.request.statement ?? {};
    // A SELECT may call a function that writes, so in SQL only an open transaction counts.
    const isTransient = canFail && (this.options.protocol.isInTransaction ?? isRead);
    const text = entry.replies.filter((each) => each !== '').join('; ');
    entry.onReply?.({
      text,
      isTransient: isTransient === true,
      isError: text.startsWith('ERR'),
      isDeadlock: /^ERROR: deadlock/i.test(text),
      hasEffect: !isRead,
      isInTransaction: this.options.protocol.isInTransaction === true,
    });
    if (entry.isLost) this.cut();
    return !entry.isLost;
  }
}
