/**
 * Redis Cluster hash slots: CRC-16/XMODEM of the key modulo 16384. If the key has a non-empty hash tag (between the
 * first `{` and the next `}`), only the tag is hashed. Slots are assigned to nodes in ranges, as by `redis-cli
 * --cluster create`.
 */
import { crc16 } from '../hashes/crc.ts';
import type { PlacementAlgorithm } from '../placement.ts';

const SLOTS = 16384;
const OPENING = 0x7b;
const CLOSING = 0x7d;

export const redisCluster: PlacementAlgorithm = (nodes) => {
  const owners = Uint16Array.from({ length: SLOTS }, (_, slot) => ownerOf(slot, nodes.length));
  return {
    nodes,
    place: (bytes, start, end) => owners[keySlot(bytes, start, end)] as number,
    table: owners,
    isReassigned: true,
    assumption:
      'All nodes are assumed to be masters with the slots that redis-cli --cluster create assigns. CLUSTER SLOTS shows the actual owners.',
    lookup: (key) => {
      const crc = keyCrc(key, 0, key.length);
      return { slot: crc % SLOTS, crc16: `0x${crc.toString(16).toUpperCase().padStart(4, '0')}` };
    },
  };
};

export function keySlot(bytes: Uint8Array, start: number, end: number): number {
  return keyCrc(bytes, start, end) % SLOTS;
}

/** The CRC of the hash tag, or of the entire key if it has none. */
function keyCrc(bytes: Uint8Array, start: number, end: number): number {
  let from = start;
  let to = end;
  let opening = start;
  while (opening < end && bytes[opening] !== OPENING) opening += 1;
  if (opening < end) {
    const closing = bytes.subarray(opening + 1, end).indexOf(CLOSING);
    if (closing > 0) {
      from = opening + 1;
      to = opening + 1 + closing;
    }
  }
  return crc16(bytes, from, to);
}

/** Node i has the slots up to round((i + 1) · 16384/n - 1). */
function ownerOf(slot: number, nodes: number): number {
  const share = SLOTS / Math.max(1, nodes);
  const guess = Math.floor(slot / share);
  return slot > Math.round((guess + 1) * share - 1) ? guess + 1 : guess;
}
