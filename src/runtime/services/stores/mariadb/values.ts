/** Reads the values of MySQL's text and binary protocols, as text for a trace. */
import { printable } from '../../proxy/printable.ts';

const NULL = 0xfb;
const LENGTH_BYTES: Readonly<Record<number, number>> = { 252: 2, 253: 3, 254: 8 };
/** The sizes of the integer types. */
const INTEGER_BYTES: Readonly<Record<number, number>> = { 1: 1, 2: 2, 13: 2, 3: 4, 9: 4, 8: 8 };
const FLOAT = 4;
const DOUBLE = 5;
/** Node.js reads integers of at most this size, which is enough for a trace. */
const READ_BYTES_MAX = 6;

/** Past the end of its packet, it reads zeros, so a value that was sent separately cannot make it throw. */
export class PacketReader {
  private readonly packet: Buffer;
  private offset = 0;

  constructor(packet: Buffer) {
    this.packet = packet;
  }

  bytes(length: number): Buffer {
    this.offset += length;
    return this.packet.subarray(this.offset - length, this.offset);
  }

  unsigned(length: number): number {
    return this.padded(length).readUIntLE(0, Math.min(length, READ_BYTES_MAX));
  }

  lengthEncoded(): number {
    const first = this.unsigned(1);
    const length = LENGTH_BYTES[first];
    return length === undefined ? first : this.unsigned(length);
  }

  text(): string {
    if (this.packet[this.offset] !== NULL) return printable(this.bytes(this.lengthEncoded()));
    this.offset += 1;
    return 'NULL';
  }

  /** The bits of `nulls` start at `firstBit`. */
  binaryValues(types: readonly number[], nulls: Buffer, firstBit: number): string[] {
    return types.map((type, index) => {
      const bit = firstBit + index;
      if ((nulls[bit >> 3] ?? 0) & (1 << (bit & 7))) return 'NULL';
      if (type === FLOAT) return String(this.padded(4).readFloatLE());
      if (type === DOUBLE) return String(this.padded(8).readDoubleLE());
      const length = INTEGER_BYTES[type];
      return length === undefined
        ? this.text()
        : String(this.padded(length).readIntLE(0, Math.min(length, READ_BYTES_MAX)));
    });
  }

  private padded(length: number): Buffer {
    return Buffer.concat([this.bytes(length)], length);
  }
}
