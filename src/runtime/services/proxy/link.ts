/**
 * One proxied connection from an actor to a store. It holds the requests and server messages to which the codec gives a
 * statement, and forwards the rest of the protocol.
 */
import { connect, type Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { crc32 } from 'node:zlib';
import { invariant } from '../../../kernel/invariant.ts';
import { parseStoreName } from '../../../kernel/services/service-names.ts';
import type { Fate, OnReply, Reply, RoundTrip, Statement } from '../../../kernel/services/statement.ts';
import type { UnheldError } from '../../../kernel/services/testbed.ts';
import type { Activity } from '../host/activity.ts';
import type {
  DeferredCommit,
  Protocol,
  Request,
  Result,
  ServerMessage,
  SplitBatch,
  StandbyFilter,
} from './protocol.ts';
import { joinStatements, NO_ACCESS, withWritesOf } from './statements.ts';

export const LOOPBACK = '127.0.0.1';
const TLS_HANDSHAKE = Buffer.of(0x16, 0x03);
const IMPLICIT_COMMIT: Statement = {
  template: 'implicit commit',
  text: 'implicit commit',
  isRead: false,
  canFail: false,
  verb: 'commit',
  ...NO_ACCESS,
};
const LATE_REPLY: Statement = {
  template: 'late reply',
  text: 'late reply',
  isRead: true,
  canFail: false,
  verb: 'query',
  ...NO_ACCESS,
};
const DELIVERED: Reply = {
  text: '',
  isTransient: false,
  isError: false,
  isDeadlock: false,
  hasEffect: true,
  isInTransaction: false,
};

interface Queued extends Request {
  /** Present for the tail of a batch: the requests that are sent with it. */
  readonly followers?: readonly Request[];
}

interface Forwarded {
  readonly request: Queued;
  /** If present, it collects the messages of the reply instead of the client. */
  readonly withheld?: Buffer[] | undefined;
  readonly onResult?: (result: Result) => void;
}

interface Incoming extends ServerMessage {
  readonly bytes: Buffer;
}

interface LinkOptions {
  readonly actor: string;
  readonly target: string;
  readonly connection: number;
  readonly port: number;
  readonly protocol: Protocol;
  /** Returns the stream that replaces the connection to the store. */
  readonly wrapServer?: ((server: Duplex) => Duplex) | undefined;
  /** Present for a connection to the read replica. */
  readonly replica?: StandbyFilter | undefined;
  readonly activity: Activity;
  /** Whether any connection to the store awaits a reply. */
  readonly hasWaiters: () => boolean;
  readonly onError: (error: UnheldError) => void;
  readonly onClose: (wantedTls: boolean) => void;
}

export function isTlsHandshake(bytes: Buffer): boolean {
  return bytes.subarray(0, TLS_HANDSHAKE.length).equals(TLS_HANDSHAKE);
}

export class Link {
  readonly options: LinkOptions;
  private readonly client: Socket;
  private readonly server: Duplex;
  private fromClient: Buffer = Buffer.alloc(0);
  private fromServer: Buffer = Buffer.alloc(0);
  private standby: StandbyFilter | undefined;
  private unfiltered: Buffer = Buffer.alloc(0);
  /** Messages for the client, which are sent in one write. */
  private output: Buffer[] = [];
  private readonly queue: Queued[] = [];
  private readonly forwarded: Forwarded[] = [];
  /** The first of these messages is held, and the others wait behind it. */
  private readonly incoming: Incoming[] = [];
  /** The checksum of the messages of the current reply. */
  private digest = 0;
  private lastForwarded: Forwarded | undefined;
  private heldRequest: RoundTrip | undefined;
  private heldMessage: RoundTrip | undefined;
  /** While this is present, the client gets no output. */
  private heldReply: RoundTrip | undefined;
  private transaction: { readonly statements: Statement[]; hasEffect: boolean } = { statements: [], hasEffect: false };

  constructor(client: Socket, options: LinkOptions) {
    const { activity, port, target, protocol } = options;
    this.options = options;
    this.client = client;
    this.standby = options.replica;
    const server = protocol.server ?? activity.watch(connect(port, LOOPBACK), parseStoreName(target).kind);
    this.server = options.wrapServer?.(server) ?? server;
    client.on('data', (bytes: Buffer) => this.onClientData(bytes));
    client.on('close', () => {
      activity.incomplete.delete(this);
      this.forwardUnheld();
    });
    this.server.on('data', (bytes: Buffer) => {
      this.fromServer = append(this.fromServer, this.filter(bytes));
      this.readMessages();
    });
    this.server.on('close', () => this.onServerClose());
  }

  /** The request that the server has not answered. */
  get unanswered(): Request | undefined {
    return this.forwarded[0]?.request;
  }

  /** At most one round trip per direction, and a late reply. */
  held(): RoundTrip[] {
    this.heldRequest ??= this.holdRequest();
    return [this.heldReply, this.heldMessage, this.heldRequest].filter((each) => each !== undefined);
  }

  cut(wantedTls = this.options.protocol.wantsTls === true): void {
    this.client.destroy();
    this.server.destroy();
    this.options.onClose(wantedTls);
  }

  /** A failover ends a blocked statement or an uncommitted write together with its connection. */
  demote(): void {
    if (this.unanswered !== undefined || this.transaction.hasEffect) this.cut(false);
    else this.standby = this.options.protocol.demote?.();
    this.heldRequest = undefined;
  }

  /** Undoes `demote`. */
  promote(): void {
    if (this.standby === this.options.replica) return;
    this.standby = undefined;
    this.heldRequest = undefined;
  }

  /** Returns whether the protocol has a heartbeat. */
  sendHeartbeat(): boolean {
    const { heartbeat } = this.options.protocol;
    if (heartbeat !== undefined && this.client.writable) this.client.write(heartbeat);
    return heartbeat !== undefined;
  }

  private filter(bytes: Buffer): Buffer {
    if (this.standby === undefined) return bytes;
    const messages: Buffer[] = [];
    this.unfiltered = append(this.unfiltered, bytes);
    while (this.unfiltered.length > 0) {
      const message = this.standby.receive(this.unfiltered);
      if (message === undefined) break;
      this.unfiltered = this.unfiltered.subarray(message.length);
      messages.push(message.toClient);
      if (message.toServer?.length && this.server.writable) this.server.write(message.toServer);
    }
    return Buffer.concat(messages);
  }

  private onServerClose(): void {
    const { heldClose } = this.options.protocol;
    if (heldClose === undefined) this.cut();
    else
      this.heldMessage = this.roundTrip(heldClose, (_fate, onReply) => {
        onReply({ ...DELIVERED, isError: true });
        this.cut();
      });
  }

  /** No request is in flight at this point, so the codec knows the state of the transaction. */
  private holdRequest(): RoundTrip | undefined {
    const [first] = this.queue;
    if (first?.statement === undefined || this.forwarded.length > 0) return undefined;
    const { protocol } = this.options;
    const requests = this.queue.slice(0, protocol.batchSize?.(this.queue) ?? 1);
    const own =
      requests.length === 1 ? first.statement : joinStatements(requests.flatMap((each) => each.statement ?? []));
    const statement = first.endsTransaction ? withWritesOf(this.transaction.statements, own) : own;
    const isTail = first.followers !== undefined;
    const deferred = isTail ? undefined : protocol.deferCommit?.(first);
    const splitPoints = isTail ? [] : protocol.batchOf?.(first)?.points;
    const offered: Statement = {
      ...statement,
      ...(deferred && { canDeferCommit: true }),
      ...(splitPoints && { splitPoints }),
    };
    return this.roundTrip(offered, (fate, onReply) => {
      if (fate === 'admit-readers') return void this.client.write(protocol.admitReaders ?? '');
      this.heldRequest = undefined;
      this.queue.splice(0, requests.length);
      if (fate === 'lose-request') return this.cut();
      // An earlier statement of a pipeline may have failed during the hold.
      const split = typeof fate === 'object' && protocol.batchOf?.(first)?.split(fate.splitAfter);
      if (split) return this.executeHead(split, onReply);
      this.transaction.statements.push(own);
      // Without a reply, the effect is unknown.
      this.transaction.hasEffect ||= !first.expectsReply && !own.isRead;
      const onResults = (results: readonly Result[]): void =>
        onReply(this.replyOf(fate === 'error' ? { ...own, canFail: false } : own, results, isTail));
      if (fate === 'hold-response') this.holdReply();
      if (fate === 'defer-commit') {
        invariant(deferred !== undefined, 'only a statement with canDeferCommit is deferred');
        this.executeUncommitted(deferred, onResults);
      } else if (fate === 'error') {
        const failing = first.failing ?? protocol.failing;
        invariant(failing !== undefined, 'only a statement with canFail gets an error');
        this.execute([failing], false, onResults);
      } else this.execute([...requests, ...(first.followers ?? [])], fate === 'lose-response', onResults);
      return this.forwardUnheld();
    });
  }

  private roundTrip(statement: Statement, release: (fate: Fate, onReply: OnReply) => void): RoundTrip {
    const { actor, target, connection, replica } = this.options;
    return {
      ...statement,
      ...(this.standby && { standby: replica ? 'replica' : 'old primary' }),
      actor,
      target,
      connection,
      release,
    };
  }

  private execute(requests: readonly Queued[], isLost: boolean, onResults: (results: readonly Result[]) => void): void {
    const results: Result[] = [];
    const expected = requests.filter(({ expectsReply }) => expectsReply).length;
    const rewrite = requests[0]?.rewrite;
    const withheld = isLost || rewrite ? [] : undefined;
    const onResult = (result: Result): void => {
      if (results.push(result) < expected) return;
      onResults(results);
      if (isLost) this.cut();
      else if (rewrite && withheld) this.output.push(Buffer.concat(rewrite(withheld)));
    };
    this.forward(requests.map((request) => ({ request, withheld, onResult })));
    if (expected === 0) onResult({ text: '', isError: false, hasEffect: true });
  }

  /** A failed statement has nothing to commit, so its transaction ends at once. */
  private executeUncommitted(deferred: DeferredCommit, onResults: (results: readonly Result[]) => void): void {
    const { begin, execute } = deferred;
    const executed: Buffer[] = [];
    this.queue.unshift({
      ...deferred.commit,
      statement: { ...IMPLICIT_COMMIT, ...(deferred.isLocal && { isLocal: true }) },
      endsTransaction: true,
      rewrite: (committed) => deferred.merge(executed, committed),
    });
    const onResult = (result: Result): void => {
      if (result.isError) this.execute(this.queue.splice(0, 1), false, () => onResults([result]));
      else onResults([result]);
      this.forwardUnheld();
    };
    this.forward([
      ...(begin ? [{ request: begin, withheld: [] }] : []),
      { request: execute, withheld: executed, onResult },
    ]);
  }

  /** The server would already have the whole batch, so its tail gets no errors or network faults. */
  private executeHead(split: SplitBatch, onReply: OnReply): void {
    const { head, tail, commit } = split;
    const { statement } = head;
    invariant(statement !== undefined && tail.statement !== undefined, 'a batch is split between held statements');
    const withheld: Buffer[] = [];
    this.transaction.statements.push(statement);
    this.queue.unshift({
      ...tail,
      statement: {
        ...withWritesOf([statement], tail.statement),
        isRead: statement.isRead && tail.statement.isRead,
        canFail: false,
        isLocal: true,
      },
      followers: commit ? [commit] : [],
      rewrite: (rest) => split.merge(withheld, rest),
    });
    const onResult = (result: Result): void => {
      const reply = (): void => onReply(this.replyOf(statement, [result]));
      if (!result.isError) reply();
      else if (split.skipsTailOnError) {
        this.queue.shift();
        this.output.push(Buffer.concat(withheld));
        reply();
      } else this.execute(this.queue.splice(0, 1), false, reply);
      this.forwardUnheld();
    };
    this.forward([{ request: head, withheld, onResult }]);
  }

  private replyOf({ canFail, isRead, verb, isLocal }: Statement, results: readonly Result[], isTail = false): Reply {
    const { isInTransaction } = this.options.protocol;
    const isError = results.some((result) => result.isError);
    const commitsEffect = (verb === 'commit' || (isTail && !isInTransaction)) && !isError && this.transaction.hasEffect;
    return {
      text: results
        .map(({ text }) => text)
        .filter(Boolean)
        .join('; '),
      ...(!isLocal && { digest: crc32(results.map(({ digest }) => digest).join()) }),
      ...(results.length === 1 && { content: results[0]?.content, parents: results[0]?.parents }),
      // A view may call a function that writes, so in SQL only an open transaction counts.
      isTransient: canFail && (isInTransaction ?? isRead),
      isError,
      isDeadlock: results.some(({ isDeadlock }) => isDeadlock),
      ...(results.length === 1 && results[0]?.isEmpty && { isEmpty: true }),
      hasEffect: commitsEffect || results.some(({ hasEffect }) => hasEffect),
      isInTransaction: isInTransaction === true,
      ...(results[0]?.writes && { writes: results[0].writes }),
    };
  }

  /** One write keeps a pipeline together. */
  private forward(entries: readonly Forwarded[]): void {
    this.server.write(Buffer.concat(entries.map(({ request }) => this.standby?.send(request) ?? request.bytes)));
    this.lastForwarded = entries.at(-1);
    for (const { request } of entries) request.onForward?.();
    for (const entry of entries) if (entry.request.expectsReply) this.forwarded.push(entry);
  }

  /** A request that was sent before the client closed its connection still reaches the server. */
  private forwardUnheld(): void {
    const firstHeld = this.queue.findIndex(({ statement }) => statement !== undefined);
    const unheld = this.queue.splice(0, firstHeld < 0 ? this.queue.length : firstHeld);
    if (unheld.length > 0)
      this.forward(unheld.map((request) => ({ request, onResult: (result) => this.reportError(request, result) })));
    if (this.client.destroyed && this.queue.length === 0) this.server.end();
  }

  private reportError({ description }: Request, { isError, text }: Result): void {
    const { actor, target, onError } = this.options;
    if (isError && description) onError({ actor, target, text: description, reply: text });
  }

  private onClientData(bytes: Buffer): void {
    const { protocol, activity } = this.options;
    if (this.client.bytesRead === bytes.length && isTlsHandshake(bytes)) {
      this.cut(true);
      return;
    }
    this.fromClient = append(this.fromClient, bytes);
    while (this.fromClient.length > 0) {
      const request = protocol.readRequest(this.fromClient);
      if (request === undefined) break;
      this.queue.push(request);
      this.fromClient = this.fromClient.subarray(request.length ?? request.bytes.length);
    }
    if (this.fromClient.length > 0) activity.incomplete.add(this);
    else activity.incomplete.delete(this);
    this.forwardUnheld();
  }

  private readMessages(): void {
    while (this.fromServer.length > 0) {
      const message = this.options.protocol.readMessage(this.fromServer, this.unanswered);
      if (message === undefined) break;
      const bytes = message.replacement ?? this.fromServer.subarray(0, message.length);
      this.fromServer = this.fromServer.subarray(message.length);
      const waits = message.statement !== undefined || (this.incoming.length > 0 && !message.overtakes);
      if (waits) this.incoming.push({ ...message, bytes });
      else this.receive(message, bytes);
    }
    this.flush();
  }

  /** Sends the client all messages before the first held one. */
  private flush(): void {
    for (let [next] = this.incoming; next !== undefined && this.heldMessage === undefined; [next] = this.incoming) {
      if (next.statement === undefined) {
        this.incoming.shift();
        this.receive(next, next.bytes);
      } else this.holdMessage(next.statement, next);
    }
    if (this.heldReply !== undefined) return;
    if (this.output.length > 0 && this.client.writable) this.client.write(Buffer.concat(this.output));
    this.output = [];
  }

  /** The later replies of the connection wait behind this one. */
  private holdReply(): void {
    this.heldReply ??= this.roundTrip(LATE_REPLY, (fate, onReply) => {
      this.heldReply = undefined;
      if (fate !== 'lose-request')
        onReply({ ...DELIVERED, hasEffect: false, isInTransaction: this.options.protocol.isInTransaction === true });
      if (fate === 'hold-response') this.holdReply();
      return fate === 'lose-request' || fate === 'lose-response' ? this.cut() : this.flush();
    });
  }

  /** TCP loses a message only together with its connection. */
  private holdMessage(statement: Statement, { bytes, onReceived }: Incoming): void {
    this.heldMessage = this.roundTrip(statement, (fate, onReply) => {
      this.heldMessage = undefined;
      this.incoming.shift();
      if (fate !== 'lose-request') onReply(DELIVERED);
      if (fate !== 'deliver') return this.cut();
      onReceived?.();
      this.output.push(bytes);
      return this.flush();
    });
  }

  private receive({ result, isPrompt, error, onReceived }: ServerMessage, bytes: Buffer): void {
    const { actor, target, onError } = this.options;
    if (error !== undefined) onError({ actor, target, ...error });
    const entry = isPrompt ? undefined : this.forwarded[0];
    if (result?.isEmpty && entry?.request.waitsForever) {
      // quorate unblocked the request between two schedules.
      this.forwarded.shift();
      this.queue.unshift(entry.request);
      return;
    }
    (entry?.withheld ?? this.output).push(bytes);
    if (entry?.withheld === undefined) onReceived?.();
    if (entry === undefined) return;
    const digest = crc32(bytes, this.digest);
    this.digest = result === undefined ? digest : 0;
    if (result === undefined) return;
    this.forwarded.shift();
    entry.onResult?.({ digest, ...result });
    if (this.leavesServerIdle(entry)) this.options.activity.dismiss(this.server);
    if (this.options.protocol.isInTransaction) this.transaction.hasEffect ||= result.hasEffect;
    else this.transaction = { statements: [], hasEffect: false };
  }

  /** A SQL server has nothing left to do after its reply to a read, unless another statement awaited the read's locks. */
  private leavesServerIdle(answered: Forwarded): boolean {
    const { protocol, hasWaiters } = this.options;
    const isRead = protocol.hasPassiveReads === true && answered.request.statement?.isRead === true;
    return isRead && answered === this.lastForwarded && this.server.writable && !hasWaiters();
  }
}

function append(buffered: Buffer, bytes: Buffer): Buffer {
  return buffered.length === 0 ? bytes : Buffer.concat([buffered, bytes]);
}
