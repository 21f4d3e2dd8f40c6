/**
 * Partitions of Kafka. Java clients take MurmurHash2 without its sign bit, librdkafka takes CRC-32 unless told
 * otherwise: producers of both kinds put the same key into different partitions. Keys that are empty or absent
 * librdkafka spreads at random.
 */
import { crc32 } from '../hashes/crc.ts';
import { murmur2 } from '../hashes/murmur2.ts';
import { shareOf } from '../hashes/word64.ts';
import type { PlacementAlgorithm } from '../placement.ts';
import { dealtPartitions } from './dealt-partitions.ts';

const SEED = 0x9747b28c;
const WITHOUT_SIGN = 0x7fffffff;

export const kafkaPartitions: PlacementAlgorithm = (nodes, { partitions }) =>
  dealtPartitions({
    nodes,
    partitions,
    name: 'partition',
    partitionAmong: (count) => (bytes, start, end) => (murmur2(bytes, start, end, SEED) & WITHOUT_SIGN) % count,
    hashesOf: (key) => ({ murmur2: murmur2(key, 0, key.length, SEED) }),
  });

export const librdkafkaPartitions: PlacementAlgorithm = (nodes, { partitions }) =>
  dealtPartitions({
    nodes,
    partitions,
    name: 'partition',
    partitionAmong: (count) => (bytes, start, end) => shareOf(crc32(bytes, start, end), count),
    hashesOf: (key) => ({ crc32: crc32(key, 0, key.length) }),
  });
