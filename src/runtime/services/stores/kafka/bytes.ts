/** The primitive types of Kafka's wire format. */

export class Reader {
  offset = 0;
  private readonly bytes: Buffer;

  constructor(bytes: Buffer) {
    this.bytes = bytes;
  }

  get remaining(): number {
    return this.bytes.length - this.offset;
  }

  take(length: number): Buffer {
    if (length > this.remaining) throw new RangeError('the message is truncated');
    this.offset += length;
    return this.bytes.subarray(this.offset - length, this.offset);
  }

  since(start: number): Buffer {
    return this.bytes.subarray(start, this.offset);
  }

  int(size: number): number {
    return size === 8 ? Number(this.take(size).readBigInt64BE()) : this.take(size).readIntBE(0, size);
  }

  varint(): number {
    const byte = this.take(1).readUInt8();
    return byte < 128 ? byte : byte - 128 + 128 * this.varint();
  }

  zigzag(): number {
    const value = this.varint();
    return value % 2 === 0 ? value / 2 : -(value + 1) / 2;
  }
}

export function int(size: number, value: number): Buffer {
  const bytes = Buffer.allocUnsafe(8);
  bytes.writeBigInt64BE(BigInt(value));
  return bytes.subarray(8 - size);
}

export function varint(value: number): Buffer {
  return value < 128 ? Buffer.of(value) : Buffer.of(128 + (value % 128), ...varint(Math.floor(value / 128)));
}

export function zigzag(value: number): Buffer {
  return varint(value < 0 ? -2 * value - 1 : 2 * value);
}

/** Prefixes the parts with their length. */
export function frame(...parts: readonly Buffer[]): Buffer {
  const body = Buffer.concat(parts);
  return Buffer.concat([int(4, body.length), body]);
}

export function firstFrame(bytes: Buffer): Buffer | undefined {
  const length = bytes.length < 4 ? Infinity : 4 + bytes.readUInt32BE();
  return bytes.length < length ? undefined : bytes.subarray(0, length);
}

/** Returns a listener for the chunks of a stream. */
export function splitFrames(onFrame: (bytes: Buffer) => void): (chunk: Buffer) => void {
  let unread = Buffer.alloc(0);
  return (chunk) => {
    unread = Buffer.concat([unread, chunk]);
    for (let next = firstFrame(unread); next !== undefined; next = firstFrame(unread)) {
      unread = unread.subarray(next.length);
      onFrame(next);
    }
  };
}
