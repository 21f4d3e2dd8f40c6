/**
 * Keys of a Redis Cluster, some with hash tags: which slot has each? CRC-16/XMODEM is computed bit by bit here, and
 * tags are found as the cluster specification says.
 */
import type { Prng } from '../../../kernel/prng.ts';
import { type Family, type Instance, pick, upTo } from './family.ts';

export const hashSlots: Family = { name: 'hash-slots', unit: 'keys', sizeMin: 1, sizeMax: 200, write };

const SLOTS = 16_384;
const SHAPES = [
  (user: string, what: string) => `${user}:${what}`,
  (user: string, what: string) => `{${user}}:${what}`,
  (user: string, what: string) => `{}${user}:${what}`,
  (user: string, what: string) => `${what}{{${user}}}`,
  (user: string, what: string) => `${what}{${user}}{x}`,
] as const;

function write(size: number, random: Prng): Instance {
  const keys = [
    ...new Set(
      upTo(size).map((index) =>
        pick(SHAPES, random)(
          `user${1000 + random.nextInt(9000)}`,
          `${pick(['cart', 'orders', 'session'], random)}${index}`,
        ),
      ),
    ),
  ];
  return {
    question: `Give slots, a map from each of these keys to its hash slot in Redis Cluster:\n${keys.map((key) => JSON.stringify(key)).join('\n')}`,
    answer: { slots: Object.fromEntries(keys.map((key) => [key, slotOf(key)])) },
    grading: { slots: { map: 'exact' } },
    calls: [
      {
        tool: 'plan_partitions',
        input: { algorithm: 'redis', keys },
        finds: { slots: Object.fromEntries(keys.map((key, index) => [key, `lookups[${index}].slot`])) },
      },
    ],
  };
}

function slotOf(key: string): number {
  const open = key.indexOf('{');
  const close = open === -1 ? -1 : key.indexOf('}', open + 1);
  const hashed = close > open + 1 ? key.slice(open + 1, close) : key;
  let crc = 0;
  for (const byte of new TextEncoder().encode(hashed)) {
    crc ^= byte << 8;
    for (let bit = 0; bit < 8; bit += 1) crc = ((crc << 1) ^ ((crc & 0x8000) === 0 ? 0 : 0x1021)) & 0xffff;
  }
  return crc % SLOTS;
}
