/** The standard streams and `node:readline`. They are Node's own classes, with shortcuts for whole lines. */
import type readline from 'node:readline';
import { Readable, Writable } from 'node:stream';
import { StringDecoder } from 'node:string_decoder';
import { perProcess, running, type StandardInput } from '../simulated-process.ts';

class InputStream extends Readable implements StandardInput {
  readonly fd = 0;
  /** The readline interface that was created first. */
  lineReader: readline.Interface | undefined;
  private isReferenced = true;

  get isReading(): boolean {
    if (this.destroyed || !this.isReferenced) return false;
    return this.readableFlowing === true || this.listenerCount('readable') > 0;
  }

  deliver(line: string): void {
    const { lineReader } = this;
    const isOnlyConsumer =
      this.readableFlowing === true && this.readableLength === 0 && this.listenerCount('data') === 1;
    // Encoding the line only for readline to decode and split it would double the cost of a step.
    if (lineReader !== undefined && isOnlyConsumer) lineReader.emit('line', line);
    else this.push(`${line}\n`);
  }

  override _read(): void {}

  ref(): this {
    this.isReferenced = true;
    return this;
  }

  unref(): this {
    this.isReferenced = false;
    return this;
  }
}

class OutputStream extends Writable {
  readonly fd: 1 | 2;

  constructor(fd: 1 | 2) {
    super();
    this.fd = fd;
  }

  override write(chunk: unknown, ...rest: unknown[]): boolean {
    if (typeof chunk !== 'string' || rest.length > 0 || this.writableCorked > 0 || this.writableEnded) {
      return super.write(chunk, ...(rest as []));
    }
    running().write(this.fd, chunk);
    return true;
  }

  override _write(chunk: Buffer, _encoding: string, done: () => void): void {
    writeBytes(this.fd, chunk);
    done();
  }
}

const decoders = perProcess(() => ({ 1: new StringDecoder(), 2: new StringDecoder() }));

export function writeBytes(descriptor: 1 | 2, bytes: Buffer): void {
  running().write(descriptor, decoders()[descriptor].write(bytes));
}

export const stdin = perProcess((owner) => {
  const stream = new InputStream();
  for (const line of owner.unreadLines.splice(0)) stream.push(`${line}\n`);
  owner.stdin = stream;
  return stream;
});

/** The output streams that the program has used, by descriptor. */
const outputs = perProcess((): { 1?: OutputStream; 2?: OutputStream } => ({}));

export function output(descriptor: 1 | 2): OutputStream {
  const streams = outputs();
  streams[descriptor] ??= new OutputStream(descriptor);
  return streams[descriptor];
}

/** Writes a line as `console` does: through the stream's `write` method, if the program has replaced or corked it. */
export function printLine(descriptor: 1 | 2, text: string): void {
  const stream = outputs()[descriptor];
  if (stream === undefined || (stream.write === OutputStream.prototype.write && stream.writableCorked === 0)) {
    running().writeLine(descriptor, text);
  } else stream.write(`${text}\n`);
}

/** Wraps `createInterface` to enable the shortcut in {@link InputStream.deliver}. */
export function withLineShortcut<Reader extends readline.Interface>(create: (...args: never[]) => Reader): unknown {
  return (...args: never[]): Reader => {
    const reader = create(...args);
    const { input } = reader as { input?: unknown };
    if (input instanceof InputStream && !reader.terminal && input.listenerCount('data') === 1) {
      const disable = (): void => {
        input.lineReader = undefined;
      };
      const { question } = reader as { question: (...args: unknown[]) => unknown };
      input.lineReader = reader;
      reader.on('close', disable);
      // The answer to a question is not emitted as a line.
      reader.question = (...questionArgs: unknown[]): unknown => {
        disable();
        return question.apply(reader, questionArgs);
      };
    }
    return reader;
  };
}
