/** Multiplexes byte streams over a channel: the standard input of a command, and the connections to its recorder. */
import type { Socket } from 'node:net';
import type { Writable } from 'node:stream';
import type { Channel, Message } from './protocol.ts';

export const STDIN_STREAM = 0;

export class Streams {
  private readonly channel: Channel;
  private readonly sinks = new Map<number, Writable>();

  constructor(channel: Channel) {
    this.channel = channel;
  }

  addSocket(stream: number, socket: Socket): void {
    this.addSink(stream, socket);
    void this.sendAll(stream, socket.iterator({ destroyOnReturn: false }));
  }

  addSink(stream: number, sink: Writable): void {
    this.sinks.set(stream, sink);
    sink.on('error', () => {}).on('close', () => this.sinks.delete(stream));
  }

  async sendAll(stream: number, chunks: AsyncIterable<Uint8Array>): Promise<void> {
    try {
      for await (const chunk of chunks)
        this.channel.send({ type: 'data', stream, base64: Buffer.from(chunk).toString('base64') });
    } catch {
      // The peer sees a reset connection as a closed one.
    }
    this.channel.send({ type: 'data', stream });
  }

  receive({ stream, base64 }: Extract<Message, { type: 'data' }>): void {
    if (base64 === undefined) this.sinks.get(stream)?.end();
    else this.sinks.get(stream)?.write(base64, 'base64');
  }

  close(): void {
    for (const sink of this.sinks.values()) sink.destroy();
  }
}
