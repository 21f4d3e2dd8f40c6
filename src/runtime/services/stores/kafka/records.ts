/** Kafka's record batches of version 2, and its default partitioner. */
import { frame, int, Reader, zigzag } from './bytes.ts';

export interface KafkaRecord {
  readonly key: Buffer | null;
  readonly value: Buffer | null;
  readonly headers: readonly (readonly [name: Buffer | null, value: Buffer | null])[];
  readonly timestampMs: number;
}

/** Byte offsets within a batch, after its base offset and length. */
const BATCH = { prefixBytes: 12, attributes: 9, timestamp: 15, count: 45 };
const COMPRESSION_MASK = 7;
const MAGIC = 2;

/** Skips compressed batches, which the private broker never returns, and a truncated last one. */
export function decodeRecords(bytes: Buffer | null): (KafkaRecord & { readonly offset: number })[] {
  const reader = new Reader(bytes ?? Buffer.alloc(0));
  const records = [];
  while (reader.remaining >= BATCH.prefixBytes) {
    const [baseOffset, length] = [reader.int(8), reader.int(4)];
    if (length > reader.remaining) break;
    const batch = reader.take(length);
    if (batch.readInt16BE(BATCH.attributes) & COMPRESSION_MASK) continue;
    const baseMs = Number(batch.readBigInt64BE(BATCH.timestamp));
    const items = new Reader(batch.subarray(BATCH.count));
    for (let count = items.int(4); count > 0; count--) {
      const item = new Reader(items.take(items.zigzag()).subarray(1));
      const [timestampMs, offset] = [baseMs + item.zigzag(), baseOffset + item.zigzag()];
      const [key, value] = [readBytes(item), readBytes(item)];
      const headers = Array.from({ length: item.zigzag() }, () => [readBytes(item), readBytes(item)] as const);
      records.push({ offset, timestampMs, key, value, headers });
    }
  }
  return records;
}

/** Returns a batch of one record, without a producer id. */
export function encodeRecord({ key, value, headers, timestampMs }: KafkaRecord): Buffer {
  const record = Buffer.concat([
    Buffer.alloc(3),
    writeBytes(key),
    writeBytes(value),
    zigzag(headers.length),
    ...headers.flat().map(writeBytes),
  ]);
  const timestamp = int(8, timestampMs);
  const noProducer = [int(8, -1), int(2, -1), int(4, -1)];
  const checked = Buffer.concat([
    int(2, 0),
    int(4, 0),
    timestamp,
    timestamp,
    ...noProducer,
    int(4, 1),
    writeBytes(record),
  ]);
  return Buffer.concat([int(8, 0), frame(int(4, -1), int(1, MAGIC), int(4, crc32c(checked)), checked)]);
}

/** MurmurHash2 with Kafka's seed. */
export function partitionOf(key: Buffer, partitions: number): number {
  const mix = (value: number): number => Math.imul(value, 0x5bd1e995);
  const tail = key.length % 4;
  let hash = 0x9747b28c ^ key.length;
  for (let offset = 0; offset < key.length - tail; offset += 4) {
    const word = mix(key.readInt32LE(offset));
    hash = mix(hash) ^ mix(word ^ (word >>> 24));
  }
  if (tail > 0) hash = mix(hash ^ key.readUIntLE(key.length - tail, tail));
  hash = mix(hash ^ (hash >>> 13));
  return ((hash ^ (hash >>> 15)) & 0x7fffffff) % partitions;
}

function readBytes(reader: Reader): Buffer | null {
  const length = reader.zigzag();
  return length < 0 ? null : reader.take(length);
}

function writeBytes(bytes: Buffer | null): Buffer {
  return bytes === null ? zigzag(-1) : Buffer.concat([zigzag(bytes.length), bytes]);
}

function crc32c(bytes: Buffer): number {
  let crc = -1;
  for (const byte of bytes) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? 0x82f63b78 : 0);
  }
  return ~crc;
}
