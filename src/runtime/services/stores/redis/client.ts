/** quorate's own connection to its Redis server. Strings are in Latin-1, which preserves any bytes. */
import { connect, type Socket } from 'node:net';
import { type RespValue, readResp, writeCommand } from '../../../../kernel/resp.ts';
import { Inconclusive } from '../../../../kernel/services/testbed.ts';
import { LOOPBACK } from '../../proxy/link.ts';

export type Command = readonly string[];

const PUSH = '>'.charCodeAt(0);
const BATCH = 1_000;

export class RedisClient {
  onPush: ((message: RespValue) => void) | undefined;
  private readonly socket: Socket;
  private readonly waiting: ((reply: RespValue) => void)[] = [];

  constructor(port: number) {
    this.socket = connect(port, LOOPBACK)
      .setNoDelay()
      .on('error', () => {});
    let received: Buffer = Buffer.alloc(0);
    this.socket.on('data', (bytes: Buffer) => {
      received = Buffer.concat([received, bytes]);
      for (let reply = readResp(received); reply !== undefined; reply = readResp(received)) {
        (received[0] === PUSH ? this.onPush : this.waiting.shift())?.(reply.value);
        received = received.subarray(reply.end);
      }
    });
    this.socket.on('close', () => {
      for (const resolve of this.waiting.splice(0)) resolve(new Error('the connection was closed'));
    });
  }

  async call(command: Command): Promise<RespValue> {
    const reply = await this.attempt(command);
    if (reply instanceof Error)
      throw new Inconclusive('store/failed', `The private Redis server failed: ${reply.message}.`);
    return reply;
  }

  /** Returns an error instead of throwing it, for a command that older servers lack. */
  attempt(command: Command): Promise<RespValue> {
    return new Promise((resolve) => {
      this.waiting.push(resolve);
      this.socket.write(
        writeCommand(command.map((word) => Buffer.from(word, 'latin1'))),
        (error) => error && resolve(error),
      );
    });
  }

  async pipeline(commands: readonly Command[]): Promise<void> {
    for (let start = 0; start < commands.length; start += BATCH) {
      this.socket.cork();
      const replies = commands.slice(start, start + BATCH).map((command) => this.call(command));
      this.socket.uncork();
      await Promise.all(replies);
    }
  }

  close(): void {
    this.socket.destroy();
  }
}

/** The strings in a reply, at any depth. */
export function stringsOf(reply: RespValue | undefined): string[] {
  if (Array.isArray(reply)) return reply.flatMap(stringsOf);
  return Buffer.isBuffer(reply) ? [reply.toString('latin1')] : [];
}
