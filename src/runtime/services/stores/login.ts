/** Relays a connection whose client has the credentials of another server, and logs it in to the private store. */
import type { Duplex } from 'node:stream';

/** Translates the handshake. Once it resolves, all bytes that it has not read pass unchanged. */
export type Login = (client: Peer, server: Peer) => Promise<void>;

export function relayLogin(client: Duplex, server: Duplex, login: Login): void {
  const peers = [new Peer(client, server), new Peer(server, client)] as const;
  login(...peers).then(
    () => {
      for (const peer of peers) peer.forward();
    },
    // The handshake was malformed.
    () => {
      for (const stream of [client, server]) stream.destroy();
    },
  );
}

/** One side of a connection. */
export class Peer {
  private readonly stream: Duplex;
  private readonly other: Duplex;
  private unread: Buffer | undefined = Buffer.alloc(0);
  private onData = (): void => {};

  constructor(stream: Duplex, other: Duplex) {
    this.stream = stream;
    this.other = other;
    stream.on('data', (bytes: Buffer) => {
      if (this.unread === undefined) other.write(bytes);
      else this.unread = Buffer.concat([this.unread, bytes]);
      this.onData();
    });
    stream.on('error', () => {});
    for (const event of ['end', 'close']) stream.on(event, () => other.end());
  }

  /** Waits for a whole message. `lengthOf` returns undefined until it has enough bytes. */
  async read(lengthOf: (bytes: Buffer) => number | undefined): Promise<Buffer> {
    for (;;) {
      const { unread = Buffer.alloc(0) } = this;
      const length = lengthOf(unread) ?? Infinity;
      if (length <= unread.length) {
        this.unread = unread.subarray(length);
        return unread.subarray(0, length);
      }
      await new Promise<void>((resolve) => {
        this.onData = resolve;
      });
    }
  }

  write(bytes: Buffer): void {
    this.stream.write(bytes);
  }

  forward(): void {
    if (this.unread?.length) this.other.write(this.unread);
    this.unread = undefined;
  }
}
