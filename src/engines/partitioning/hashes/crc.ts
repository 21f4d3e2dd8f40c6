/**
 * Table-driven cyclic redundancy checks (Sarwate, 1988): CRC-16/XMODEM for Redis Cluster, CRC-32 for librdkafka, and
 * the two reflected CRC-64 variants of Go's standard library.
 */
import { littleEndian, Word64 } from './word64.ts';

const XMODEM_POLYNOMIAL = 0x1021;
const CRC32_POLYNOMIAL = 0xedb88320;

/** Slicing-by-4 tables: the table at offset 256 · n holds the contribution of a byte followed by n more bytes. */
const XMODEM = new Uint16Array(4 * 256);
const CRC32 = new Int32Array(4 * 256);

for (let byte = 0; byte < 256; byte++) {
  XMODEM[byte] = bitByBit(byte << 8, (crc) => (crc << 1) ^ (crc & 0x8000 ? XMODEM_POLYNOMIAL : 0));
  CRC32[byte] = bitByBit(byte, (crc) => (crc >>> 1) ^ (crc & 1 ? CRC32_POLYNOMIAL : 0));
}
for (let offset = 256; offset < 4 * 256; offset++) {
  const crc16Before = XMODEM[offset - 256] as number;
  const crc32Before = CRC32[offset - 256] as number;
  XMODEM[offset] = (XMODEM[crc16Before >>> 8] as number) ^ (crc16Before << 8);
  CRC32[offset] = (CRC32[crc32Before & 0xff] as number) ^ (crc32Before >>> 8);
}

function bitByBit(start: number, next: (crc: number) => number): number {
  let crc = start;
  for (let bit = 0; bit < 8; bit++) crc = next(crc);
  return crc;
}

export function crc16(bytes: Uint8Array, start: number, end: number): number {
  let crc = 0;
  let offset = start;
  for (; offset + 4 <= end; offset += 4) {
    crc =
      (XMODEM[768 + ((bytes[offset] as number) ^ (crc >>> 8))] as number) ^
      (XMODEM[512 + ((bytes[offset + 1] as number) ^ (crc & 0xff))] as number) ^
      (XMODEM[256 + (bytes[offset + 2] as number)] as number) ^
      (XMODEM[bytes[offset + 3] as number] as number);
  }
  for (; offset < end; offset++)
    crc = ((crc << 8) & 0xff00) ^ (XMODEM[(crc >>> 8) ^ (bytes[offset] as number)] as number);
  return crc;
}

export function crc32(bytes: Uint8Array, start: number, end: number): number {
  let crc = -1;
  let offset = start;
  for (; offset + 4 <= end; offset += 4) {
    crc ^= littleEndian(bytes, offset);
    crc =
      (CRC32[768 + (crc & 0xff)] as number) ^
      (CRC32[512 + ((crc >>> 8) & 0xff)] as number) ^
      (CRC32[256 + ((crc >>> 16) & 0xff)] as number) ^
      (CRC32[crc >>> 24] as number);
  }
  for (; offset < end; offset++) crc = (crc >>> 8) ^ (CRC32[(crc ^ (bytes[offset] as number)) & 0xff] as number);
  return ~crc >>> 0;
}

export type Crc64Table = readonly Word64[];

export const ECMA = crc64Table(Word64.of(0xc96c5795d7870f42n));
export const ISO = crc64Table(Word64.of(0xd800000000000000n));

function crc64Table(polynomial: Word64): Crc64Table {
  return Array.from({ length: 256 }, (_, byte) => {
    const crc = new Word64(0, byte);
    for (let bit = 0; bit < 8; bit++) {
      const isOdd = (crc.low & 1) === 1;
      crc.set(crc.high >>> 1, (crc.low >>> 1) | (crc.high << 31));
      if (isOdd) crc.xor(polynomial);
    }
    return crc;
  });
}

/** Writes the checksum to `into`. */
export function crc64(bytes: Uint8Array, start: number, end: number, table: Crc64Table, into: Word64): void {
  into.set(-1, -1);
  for (let offset = start; offset < end; offset++) {
    const entry = table[(into.low ^ (bytes[offset] as number)) & 0xff] as Word64;
    into.set(into.high >>> 8, (into.low >>> 8) | (into.high << 24));
    into.xor(entry);
  }
  into.set(~into.high, ~into.low);
}
