/** quorate's own connection to MongoDB. The official driver would add monitoring traffic and timers. */
import { connect, type Socket } from 'node:net';
import { type Document, Long } from 'bson';
import { Inconclusive } from '../../../../kernel/services/testbed.ts';
import { LOOPBACK } from '../../proxy/link.ts';
import { decode, encodeCommand } from './wire.ts';

const RAW_BATCHES = { fieldsAsRaw: { firstBatch: true, nextBatch: true } };

export class MongoClient {
  private readonly socket: Socket;
  private readonly waiting: ((reply: Document | undefined) => void)[] = [];
  private buffered = Buffer.alloc(0);

  constructor(port: number) {
    this.socket = connect(port, LOOPBACK)
      .setNoDelay()
      .on('data', (bytes: Buffer) => this.onData(bytes))
      .on('error', () => {})
      .on('close', () => {
        for (const resolve of this.waiting.splice(0)) resolve(undefined);
      });
  }

  async run(database: string, command: Document, documents?: readonly Uint8Array[]): Promise<Document> {
    const reply = await new Promise<Document | undefined>((resolve) => {
      if (this.socket.destroyed) return resolve(undefined);
      this.waiting.push(resolve);
      return this.socket.write(encodeCommand({ ...command, $db: database }, 0, documents));
    });
    if (reply?.ok && reply.writeErrors === undefined) return reply;
    const reason = (reply?.writeErrors?.[0] ?? reply)?.errmsg ?? 'the server has stopped';
    throw new Inconclusive(
      'store/failed',
      `MongoDB failed quorate's own ${Object.keys(command)[0]} command: ${reason}.`,
    );
  }

  /** Reads the whole cursor of a command, and leaves its documents in BSON. */
  async readAll(database: string, command: Document): Promise<Uint8Array[]> {
    let { cursor } = await this.run(database, command);
    const batches: Uint8Array[][] = [cursor.firstBatch];
    while (cursor.id !== 0) {
      const collection = cursor.ns.slice(database.length + 1);
      ({ cursor } = await this.run(database, { getMore: Long.fromValue(cursor.id), collection }));
      batches.push(cursor.nextBatch);
    }
    return batches.flat();
  }

  close(): void {
    this.socket.destroy();
  }

  private onData(bytes: Buffer): void {
    this.buffered = Buffer.concat([this.buffered, bytes]);
    for (let reply = decode(this.buffered, RAW_BATCHES); reply; reply = decode(this.buffered, RAW_BATCHES)) {
      this.buffered = this.buffered.subarray(reply.bytes.length);
      this.waiting.shift()?.(reply.body);
    }
  }
}
